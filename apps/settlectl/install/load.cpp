// settlectl server load: a load test of a running installation. This file plans it and reports; load_run.hpp
// sends.
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/install/load_run.hpp"
#include "apps/settlectl/install/practice.hpp"
#include "apps/settlectl/terminal.hpp"
#include "config/setting.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/install.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>

namespace settled::ctl {
namespace {
struct LoadFlags {
  std::vector<std::string> mix{"settlement"};
  std::size_t clients = 0;
  double rate = 0, seconds = 10;
  bool production = false;
  std::string amount = "1000", currency = "XOF";
  std::string from_bank, to_bank, from_wallet, to_wallet, account, customer;
};

/// Makes the requests of each kind. In development it opens the accounts that were not named.
class LoadPlanner {
 public:
  LoadPlanner(const Context& context, ApiClient& client, const LoadFlags& flags, bool development)
      : context_(context), client_(client), o_(flags), development_(development) {}

  /// "transfer", or "transfer=30".
  LoadKind kind_of(const std::string& part) {
    const auto equals = part.find('=');
    const auto name = part.substr(0, equals);
    const auto weight =
        equals == std::string::npos ? 1 : setting::whole_number(part.substr(equals + 1)).value_or(0);
    if (weight < 1 || weight > 1'000'000) throw Stop(exit_usage, say_install("load_mix", part));
    json body{{"amount", o_.amount}, {"currency", o_.currency}};
    const auto kind = [&](const char* path, const char* own_name) {
      return LoadKind{name, static_cast<unsigned>(weight), path, [body, own_name](const std::string& key) {
                        auto one = body;
                        one[own_name] = key;
                        return dumped(one);
                      }};
    };
    if (name == "settlement") {
      body["from_bank"] = holder(o_.from_bank, "--from-bank", "vostro", "LOADCIAB");
      body["to_bank"] = holder(o_.to_bank, "--to-bank", "nostro", "LOADSNDA");
      return kind("/api/v1/settlements", "obligation_id");
    }
    if (name == "transfer") {
      body["sender_msisdn"] = holder(o_.from_wallet, "--from-wallet", "wallet", "+221775559001");
      body["receiver_msisdn"] = holder(o_.to_wallet, "--to-wallet", "wallet", "+221775559002");
      return kind("/api/v1/transfers", "purpose");
    }
    if (name != "collect" && name != "disburse") throw Stop(exit_usage, say_install("load_mix", part));
    body["type"] = name;
    body["account"] = o_.account.empty() ? open("--account", "wallet", "+221775559003") : o_.account;
    if (o_.customer.empty()) open("--customer", "nostro", "MTN-CI");
    body[name == "collect" ? "payer_msisdn" : "payee_msisdn"] =
        o_.customer.empty() ? "+2250555509004" : o_.customer;
    return kind("/api/v1/payments/initiate", "reference");
  }

 private:
  std::string open(const char* flag, const char* kind, const char* holder) {
    if (!development_) throw Stop(exit_usage, say_install("load_name_account", flag));
    return open_and_fund(context_, client_, {kind, holder, o_.currency, "10000000000", "load test"},
                         fresh_key());
  }
  std::string holder(const std::string& named, const char* flag, const char* kind, const char* invented) {
    if (!named.empty()) return named;
    open(flag, kind, invented);
    return invented;
  }

  const Context& context_;
  ApiClient& client_;
  const LoadFlags& o_;
  const bool development_;
};

constexpr std::array<std::pair<const char*, double>, 4> percentiles{
    {{"p50", 50}, {"p95", 95}, {"p99", 99}, {"max", 100}}};

double to_tenths(double value) { return std::round(value * 10) / 10; }

json figures_of(LoadTally tally, double seconds) {
  json out{{"sent", tally.sent},
           {"acknowledged", tally.acknowledged.size()},
           {"per_second", to_tenths(static_cast<double>(tally.acknowledged.size()) / seconds)},
           {"errors", json::object()}};
  auto& times = tally.answer_ms;
  std::ranges::sort(times);
  for (const auto& [name, percent] : percentiles) {
    const auto rank = static_cast<std::size_t>(std::ceil(percent / 100 * static_cast<double>(times.size())));
    out["answer_ms"][name] = times.empty() ? json() : json(to_tenths(times.at(rank - 1)));
  }
  for (const auto& [code, error] : tally.errors)
    out["errors"][code] = {{"count", error.count}, {"example", error.example}};
  return out;
}

void print_load(const json& report) {
  std::vector<Column> titles{say_install("head_kind_of_load"), right(say_install("head_acknowledged")),
                             right(say_install("head_errors")), right("/s")};
  for (const auto& [name, percent] : percentiles)
    titles.push_back(right(verbatim(std::string(name) + " ms")));
  Table table(titles);
  const auto add = [&](const std::string& kind, const json& of) {
    const auto acknowledged = of.at("acknowledged").get<long long>();
    std::vector<std::string> cells{kind, grouped(acknowledged),
                                   grouped(of.at("sent").get<long long>() - acknowledged),
                                   grouped(text(of, "per_second"))};
    for (const auto& [name, percent] : percentiles) cells.push_back(text(of.at("answer_ms"), name));
    table.add(std::move(cells));
  };
  for (const auto& [kind, figures] : report.at("kinds").items()) add(kind, figures);
  if (report.at("kinds").size() > 1) add(in_own(say_install("load_all")), report);
  table.print();
  for (const auto& [code, error] : report.at("errors").items())
    print_line(grouped(text(error, "count")) + " × " + code + ": " + text(error, "example"));
  if (report.at("unsent") != 0) print_line(say_install("load_unsent", grouped(text(report, "unsent"))));
  const json& booked = report.at("booked");
  print(say_install("load_booked", grouped(text(report, "acknowledged")), grouped(text(booked, "completed")),
                    grouped(text(booked, "failed")), grouped(text(booked, "open")),
                    booked.at("missing").size()));
  for (const json& id : booked.at("missing"))
    print(say_install("load_missing", id.get<std::string>()), Colour::red);
  const json& balanced = report.at("books_balance");
  if (balanced.is_null()) return print(say_install("load_books_unchecked"), Colour::yellow);
  print(balanced == true ? say_ctl("ctl_books_right") : say_ctl("ctl_books_wrong"),
        balanced == true ? Colour::green : Colour::red);
}

/// True, false, or null if this key may not have them checked.
json books_balance(ApiClient& client) {
  if (!client.post("/api/v1/jobs/check_invariants/run", "{}").ok()) return nullptr;
  return fetch(client, "/api/v1/invariants").value("ok", json());
}

int load(const Context& context, const LoadFlags& o) {
  ApiClient client(context);
  const auto environment = environment_of(context, client);
  if (environment == "production" && !o.production)
    throw Stop(exit_not_allowed, say_install("load_refused", client.url()));
  constexpr std::size_t usual_clients = 16, clients_for_a_rate = 128;
  LoadPlan plan{.clients = o.clients > 0 ? o.clients
                           : o.rate > 0  ? clients_for_a_rate
                                         : usual_clients,
                .rate = o.rate,
                .duration = std::chrono::duration<double>(o.seconds)};
  LoadPlanner planner(context, client, o, environment == "development");
  for (const auto& part : o.mix) {
    auto kind = planner.kind_of(part);
    if (std::ranges::count(plan.kinds, kind.name, &LoadKind::name) > 0)
      throw Stop(exit_usage, say_install("load_mix", part));
    plan.kinds.push_back(std::move(kind));
  }

  const auto outcome = send_load(context, plan);
  LoadTally all;
  for (const LoadTally& one : outcome.kinds) all.add(one);
  const auto booked = follow_bookings(context, all.acknowledged, plan.clients);
  auto report = figures_of(all, outcome.seconds);
  for (std::size_t n = 0; n < plan.kinds.size(); ++n)
    report["kinds"][plan.kinds[n].name] = figures_of(outcome.kinds[n], outcome.seconds);
  client.look_again();
  report.update({{"seconds", to_tenths(outcome.seconds)},
                 {"clients", plan.clients},
                 {"unsent", outcome.unsent},
                 {"booked",
                  {{"completed", booked.completed},
                   {"failed", booked.failed},
                   {"open", booked.open},
                   {"missing", booked.missing}}},
                 {"books_balance", books_balance(client)}});
  if (context.json)
    print_json({report});
  else
    print_load(report);
  if (!booked.missing.empty() || report["books_balance"] == false || booked.failed > 0 || !all.errors.empty())
    return exit_failed;
  return booked.open > 0 ? exit_pending : exit_ok;
}
}  // namespace

void add_load(CLI::App& app, Line& line) {
  const auto o = std::make_shared<LoadFlags>();
  auto* c = command(
      app, "server load", "Load test: send payments for a while, then check that each one is booked",
      "  settlectl server load --clients 64 --duration 30\n"
      "  settlectl server load --rate 200 --mix settlement=60,transfer=30,collect=5,disburse=5 --json\n"
      "  settlectl server load --rate 20 --from-bank ABIDCIAB --to-bank DAKRSNDA\n\n"
      "The payments are real. In development it opens and funds accounts of its own; elsewhere name them.\n"
      "Exit codes: 0 all are paid; 1 an error, a failed or missing payment, or wrong books; 2 some are "
      "open.\n");
  c->add_option("--mix", o->mix,
                "Kinds with their shares: settlement, transfer, collect, disburse (default: settlement)")
      ->delimiter(',');
  c->add_option("--rate", o->rate, "Requests per second; without it, each client sends as fast as it can")
      ->check(CLI::Range(0.01, 1e6));
  c->add_option("--clients", o->clients, "Requests at a time (default: 16, or up to 128 for a rate)")
      ->check(CLI::Range(1, 1'000));
  c->add_option("--duration", o->seconds, "How long to send, in seconds")
      ->check(CLI::Range(0.1, 86'400.0))
      ->capture_default_str();
  c->add_option("--amount", o->amount, "The amount of each payment")->capture_default_str();
  c->add_option("--currency", o->currency, "The currency of the payments")->capture_default_str();
  c->add_option("--from-bank", o->from_bank, "settlement: the bank whose vostro pays");
  c->add_option("--to-bank", o->to_bank, "settlement: the payee's bank");
  c->add_option("--from-wallet", o->from_wallet, "transfer: the sender's number");
  c->add_option("--to-wallet", o->to_wallet, "transfer: the receiver's number");
  c->add_option("--account", o->account, "collect, disburse: the account here");
  c->add_option("--customer", o->customer, "collect, disburse: the number at an operator");
  c->add_flag("--production", o->production, "Run although the server is in production, and move real money");
  c->callback([&line, o] { line.run = [&line, o] { return load(line.context, *o); }; });
}
}  // namespace settled::ctl
