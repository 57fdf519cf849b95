// payouts: single requests become signed files, which a bank takes over HTTP and answers at once.
#include "postgres/child_process.hpp"
#include "tools/bench/cases.hpp"
#include "tools/bench/cluster.hpp"

#include <fmt/format.h>

namespace settled::bench {
namespace {

std::string file_connector(const Bank& bank, const std::filesystem::path& key, const char* method,
                           const char* message) {
  return fmt::format(R"([[connector]]
name = "{0}"
type = "iso20022"
methods = ["{0}"]
message = "{1}"
url = "{2}/files"
signing_key = "file:{3}"
paying_bank = "SANDSNDA"
holder_name = "The House"
holder_town = "Dakar"
holder_country = "SN"
holder_bic = "SETLSNDA"
gather_ms = 1000
)",
                     method, message, bank.url(), key.string());
}

RequestText payout_request(Stand& stand, const std::string& currency, const char* bank) {
  const auto& key = stand.server().api_key();
  must(stand.server().web()->send("PATCH",
                                  "/api/v1/accounts/" + stand.open_account("treasury", "SANDSNDA", currency),
                                  {{"X-API-Key", key}, {"Content-Type", "application/json"}},
                                  R"({"external_id":"SBX-SANDSNDA-)" + currency + "\"}"),
       200);
  return {
      key, "/api/v1/payouts",
      fmt::format(
          R"({{"account":"{}","amount":"1###","currency":"{}","purpose":"Facture ######","beneficiary":)"
          R"({{"name":"Aïssatou Ndiaye","account_number":"0###########","bank":"{}","town":"Thiès","country":"SN"}}}})",
          stand.open_account("vostro", "PAYESNDA", currency), currency, bank)};
}

Result time_to_the_end(Lab& lab, Stand& stand, RequestText& text, const char* name, double rate, double bar) {
  auto keys = stand.orders();
  Load load = stand.load(16, 10);
  load.rate = rate;
  load.connections_max = 200;
  const auto begun = stand.drive(load, keys, text).traffic.begun_us;
  const auto p95 = lab.cluster().count(
      stand.database(), fmt::format("select (1000 * extract(epoch from percentile_disc(0.95) within group "
                                    "(order by finalized_at - created_at)))::bigint "
                                    "from payout_slices where created_at >= to_timestamp({} / 1e6)",
                                    begun));
  auto result = figure(name, static_cast<double>(p95), "ms", bar, std::nullopt);
  result.note =
      "p95 from the order to its final state, at " + whole(rate) + " a second; files gather for 1 s";
  return result;
}

}  // namespace

std::vector<Result> payouts(Lab& lab) {
  constexpr int connections = 256;
  const auto &programs = lab.options.program_folder, &folder = lab.options.folder;
  const Bank slow(programs, folder / "bank-of-calls", {"--response-delay-ms", "50"}),
      home(programs, folder / "bank-at-home"), abroad(programs, folder / "bank-abroad");
  const auto key = folder / "signing.key";
  if (const auto made = run_to_end({.command = {"/usr/bin/openssl", "genrsa", "-out", key, "2048"}});
      made.code != 0)
    throw std::runtime_error(made.said);
  const std::string room = "[settlement]\nmax_in_flight = 10000\n";
  Stand calls(lab, "calls", slow.connector("bank", 1'000) + room);
  Stand stand(lab, "payouts",
              file_connector(home, key, "LOCAL_ACH", "pain.001.001.09") +
                  file_connector(abroad, key, "SWIFT", "pacs.008.001.08") + room);
  auto domestic = payout_request(stand, "XOF", "DAKRSNDA"),
       international = payout_request(stand, "USD", "NYCBUS33");
  auto orders = calls.orders(), keys = stand.orders();
  const int of_calls = calls.best_connections();
  const auto rounds = lab.rounds([&] {
    Round round{
        {"reference",
         calls.drive(calls.load(of_calls, std::max(4.0, lab.options.seconds)), orders).completed_per_s}};
    Load load = stand.load(connections, 300);
    load.stop_after = 100'000;
    const auto run = stand.drive(load, keys, domestic);
    const auto delivered = lab.cluster().count(
        stand.database(), "select (1e6 * extract(epoch from max(delivered_at)))::bigint from bank_files");
    round["ours"] = run.completed * 1e6 / static_cast<double>(delivered - run.traffic.begun_us);
    round["cpu_us"] = run.cpu_us;
    return round;
  });
  auto rate = compared("payouts", "payouts/s", rounds);
  rate.bar = 0.5;
  rate.note =
      "from the first request until the last file is delivered, while the verdicts are booked; reference: "
      "two-phase";
  const auto peak =
      figure("payouts.memory", stand.server().take_peak_mib() * 1.048576, "MB", 500, std::nullopt);
  const auto at_home = time_to_the_end(lab, stand, domestic, "payouts.domestic", 500, 5'000);
  const auto over_swift = time_to_the_end(lab, stand, international, "payouts.international", 20, 30'000);
  rate.broken = stand.faults();
  return {rate.settle(), peak, at_home, over_swift};
}
}  // namespace settled::bench
