// transfers, payments, many-wallets: money of people and shops, against orders between banks.
#include "ledger/ledger_book.hpp"
#include "runtime/clock.hpp"
#include "tools/bench/cases.hpp"

#include <pqxx/pqxx>

#include <csignal>

namespace settled::bench {
namespace {
/// Microseconds that the ledger writer needs to decide a collection: its way among three operators, four
/// rules against fraud, and all the rest.
double decision_us() {
  LedgerSnapshot books;
  for (const std::string by : {"payer", "payee", "pair", "device"})
    books.records.add({.kind = "risk_rule",
                       .name = by,
                       .version = 1,
                       .value = R"({"check":"count","by":")" + by +
                                R"(","window_s":3600,"above":100000,"action":"hold","text":"often"})"});
  const std::vector<WalletRail> rails{{"mtn", {"MTN-GH"}}, {"at", {"AT-GH"}}, {"telecel", {"TELECEL-GH"}}};
  const Ids ids = system_ids();
  LedgerBook book(std::move(books),
                  {.clock = now_us, .ids = ids, .wallet_rails = [&] { return std::vector(rails); }});
  const Currency ghs = *currency_from("GHS");
  LedgerBatch batch;
  const auto open = [&](const Account& account) {
    return book.accounts.open_account({ids()}, {.account = account}, batch).account.id;
  };
  for (const WalletRail& rail : rails)
    open({.kind = AccountKind::nostro, .bank = rail.operators[0], .currency = ghs});
  OpenSettlements::Item item{.connector = "mtn"};
  item.order.order = {
      .payee = {.account = open(
                    {.kind = AccountKind::wallet, .phone = PhoneNumber(233'551'112'223), .currency = ghs})},
      .amount = {500, ghs},
      .metadata = R"({"device":"till-3"})",
      .flow = Flow::collection};
  constexpr unsigned decided = 50'000;
  const auto begun = now_us();
  for (unsigned i = 0; i < decided; ++i) {
    item.id = {ids()};
    item.order.order.payer.phone = PhoneNumber(233'240'000'000 + i % 10'000);
    ensure(book.orders.open("bench", item, batch).settlement->status == Status::EXECUTING,
           "the payment is taken");
    if (i % 1'000 == 0) batch = {};
  }
  return static_cast<double>(now_us() - begun) / decided;
}
}  // namespace

void open_transfer_wallets(Stand& stand) {
  for (std::int64_t i = 0; i < 1'000; ++i) {
    stand.open_account("wallet", std::to_string(221'770'000'000 + i), "XOF");
    stand.open_account("wallet", std::to_string(221'780'000'000 + i), "XOF");
  }
}

RequestText transfer_request(Stand& stand) {
  return {
      stand.server().api_key(), "/api/v1/transfers",
      R"({"sender_msisdn":"+221770000###","receiver_msisdn":"+221780000###","amount":"1###","currency":"XOF"})"};
}

std::vector<Result> transfers(Lab& lab) {
  Stand stand(lab, "transfers");
  open_transfer_wallets(stand);
  const auto load = stand.load(stand.best_connections(), lab.options.seconds);
  auto orders = stand.orders();
  auto transfer = transfer_request(stand);
  const auto rounds = lab.rounds([&] {
    const auto reference = stand.drive(load, orders), ours = stand.drive(load, orders, transfer);
    return Round{
        {"reference", reference.completed_per_s}, {"ours", ours.completed_per_s}, {"cpu_us", ours.cpu_us}};
  });
  auto result = compared("transfers", "transfers/s", rounds);
  result.bar = 0.9;
  result.broken = stand.faults();
  result.note = "between 2,000 wallets; reference: http-single";
  return {result.settle()};
}

std::string open_floats_and_shop(Stand& stand) {
  for (const char* code : {"MTN-GH", "TELECEL-GH"}) stand.open_account("nostro", code, "GHS");
  return stand.open_account("wallet", "+233551112223", "GHS");
}

Stand::Run drive_payments(Stand& stand, const Load& load, Orders& orders, PaymentKind kind,
                          const std::string& shop) {
  const unsigned legs = kind == PaymentKind::collection ? 1 : 2;
  const std::string parties =
      kind == PaymentKind::collection
          ? R"("payer_msisdn":"+23324##0####","type":"collect","account":")" + shop + '"'
          : R"("payer_msisdn":"+23320##0####","type":"transfer","payee_msisdn":"+23324##0####")";
  RequestText text(stand.server().api_key(), "/api/v1/payments/initiate",
                   R"({"amount":"1##","currency":"GHS",)" + parties + '}');
  auto run = stand.drive(load, orders, text);
  stand.acknowledged += (legs - 1) * run.traffic.acknowledged;
  run.completed_per_s /= legs;
  run.cpu_us *= legs;
  return run;
}

std::vector<Result> payments(Lab& lab) {
  const Bank bank(lab.options.program_folder, lab.options.folder / "operators",
                  {"--response-delay-ms", "50"});
  Stand stand(lab, "payments",
              bank.connector("bank", 1'000) + bank.wallet_connectors(1'000) +
                  "[settlement]\nmax_in_flight = 10000\n");
  const auto shop = open_floats_and_shop(stand);
  struct Kind {
    const char *name, *note;
    PaymentKind kind;
    double bar;
  };
  constexpr Kind kinds[] = {
      {"payments", "collections at MTN, which answers 202 and is asked later", PaymentKind::collection, 0.8},
      {"payments.two-operators", "from Telecel to MTN", PaymentKind::two_operators, 0.4}};
  auto orders = stand.orders();
  stand.drive(stand.load(256, 1.5), orders);  // warm up
  // What is still in flight at the end has cost its work and does not count. That is up to four seconds of
  // payments over two operators, so a run must be much longer.
  const auto load = stand.load(256, std::max(12.0, lab.options.seconds));
  const auto rounds = lab.rounds([&] {
    const auto reference = stand.drive(load, orders);
    Round round{{"reference", reference.completed_per_s}, {"reference_us", reference.cpu_us}};
    for (const Kind& kind : kinds) {
      const auto run = drive_payments(stand, load, orders, kind.kind, shop);
      round[kind.name] = run.completed_per_s;
      round[kind.name + std::string("_us")] = run.cpu_us;
    }
    return round;
  });
  const auto broken = stand.faults();
  std::vector<Result> results;
  for (const Kind& kind : kinds) {
    auto result = compared(kind.name, "payments/s", rounds, kind.name);
    result.cpu_us = median(column(rounds, kind.name + std::string("_us")));
    result.bar = kind.bar;
    result.broken = broken;
    result.note = kind.note + std::string("; reference: two-phase");
    results.push_back(result.settle());
  }
  results.push_back(figure("payments.decision", decision_us(), "us", 50, 20));
  results.back().note = "routing, four rules against fraud, and the rest of the ledger's decision";
  return results;
}

std::vector<Result> many_wallets(Lab& lab) {
  Stand stand(lab, "many-wallets");
  stand.server().end(SIGTERM);
  pqxx::connection db(lab.cluster().owner_url(stand.database()));
  pqxx::nontransaction session(db);
  session.exec(R"(
    insert into accounts(id, kind, msisdn, currency)
    select ('00000000-0008-7000-8000-' || lpad(to_hex(n), 12, '0'))::uuid, 'wallet', 221770000000 + n, 'XOF'
    from generate_series(1, 5000000) n)");
  session.exec("vacuum analyze accounts");
  const double took = stand.server().start_timed();
  std::vector results{
      figure("many-wallets", took, "s", 10, 5),
      figure("many-wallets.memory", static_cast<double>(stand.server().resident_bytes()) / 1'048'576, "MiB",
             std::nullopt, 640)};
  results[0].note = "from the start until it is ready, with 5,000,000 wallets";
  return results;
}

}  // namespace settled::bench
