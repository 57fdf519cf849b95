// merchants: from the start of the job until the bank has paid each of them.
#include "tools/bench/cases.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <csignal>

namespace settled::bench {
namespace {
/// The last four signs of each wallet's id are the digits of its number.
constexpr const char* merchants_with_wallets = R"(
    insert into accounts(id, kind, msisdn, currency, name, owner)
    select ('00000000-0009-7000-8000-' || lpad(to_hex(n % 10 + n / 10 % 10 * 32 + n / 100 % 10 * 1024 + n / 1000 * 32768), 12, '0'))::uuid,
           'wallet', 233550000000 + n, 'GHS', 'Shop ' || n, 'shop-' || n
    from generate_series(0, 9999) n;
    insert into records
    select 'participant', owner, 1, 'in_force', json_build_object('kind', 'merchant', 'name', name), now(), 'a', 'b', '', now()
    from accounts where kind = 'wallet')";
constexpr const char* plans_of_merchants = R"(
    insert into records
    select 'merchant_plan', type_id('acc', id), 1, 'in_force',
           json_build_object('merchant', owner, 'currency', currency, 'delay_days', 0, 'at', '00:00', 'bank_account',
             json_build_object('name', name, 'account_number', msisdn::text, 'bank', 'ACCRGHAC', 'town', 'Accra', 'country', 'GH')),
           now(), 'a', 'b', '', now()
    from accounts where kind = 'wallet')";

void restart_with(Lab& lab, Stand& stand, const char* sql) {
  stand.server().end(SIGTERM);
  pqxx::connection db(lab.cluster().owner_url(stand.database()));
  pqxx::nontransaction(db).exec(sql);
  stand.server().start();
}

void collect_for_merchants(Lab& lab, Stand& stand) {
  stand.open_account("nostro", "MTN-GH", "GHS");
  put_record(stand, "records/fee_tax/GHS", "fee_tax/GHS", R"({"value":{"percent":"15"}})");
  put_record(stand, "records/fee_schedule/GHS-collect", "fee_schedule/GHS-collect",
             R"({"value":{"paid_by":"receiver","bands":[{"percent":"1.5"}]}})");
  const auto wallet = lab.cluster().ask(
      stand.database(), "select left(type_id('acc', id), -4) from accounts where owner = 'shop-0'");
  Load load = stand.load(256, lab.options.quick ? 60 : 1'800);
  load.stop_after = lab.options.quick ? 100'000 : 1'000'000;
  auto keys = stand.orders();
  drive_payments(stand, load, keys, PaymentKind::collection, wallet + "####");
}
}  // namespace

std::vector<Result> merchants(Lab& lab) {
  const Bank bank(lab.options.program_folder, lab.options.folder / "bank-of-merchants");
  Stand stand(lab, "merchants",
              bank.wallet_connectors(1'000) + domestic_file_connector(bank, lab.options.folder) +
                  "[settlement]\nmax_in_flight = 10000\n");
  restart_with(lab, stand, merchants_with_wallets);
  open_paying_treasury(stand, "GHS");
  collect_for_merchants(lab, stand);
  const auto count = [&](const char* sql) { return lab.cluster().count(stand.database(), sql); };
  // The job may begin by itself, so the restart counts.
  const auto began = now_us();
  restart_with(lab, stand, plans_of_merchants);
  const auto started_s = static_cast<double>(now_us() - began) / 1e6;
  lab.say(run_job(stand, "merchants"));
  while (count("select count(*) from accounts where kind = 'wallet' and balance <> 0") > 0 &&
         now_us() < began + 300'000'000)
    sleep_ms(500);
  auto result = figure("merchants", static_cast<double>(now_us() - began) / 1e6, "s", 120, {});
  const auto made = count("select count(*) from merchant_settlements"),
             covered = count("select sum(collections) from merchant_settlements");
  result.note =
      fmt::format("until the bank has paid {} settlements of {} collections; {:.0f} s of it for a restart",
                  made, covered, started_s);
  const bool covers_all = std::cmp_equal(covered, stand.acknowledged);
  stand.acknowledged += static_cast<std::uint64_t>(made);
  result.broken = covers_all ? stand.miscounted() : "the settlements do not cover each collection once";
  return {result.settle()};
}

}  // namespace settled::bench
