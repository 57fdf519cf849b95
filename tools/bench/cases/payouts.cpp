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
banks = ["*"]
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
  open_paying_treasury(stand, currency);
  return {
      stand.server().api_key(), "/api/v1/payouts",
      fmt::format(
          R"({{"account":"{}","amount":"1###","currency":"{}","purpose":"Facture ######","beneficiary":)"
          R"({{"name":"Aïssatou Ndiaye","account_number":"0###########","bank":"{}","town":"Thiès","country":"SN"}}}})",
          stand.open_account("vostro", "PAYESNDA", currency), currency, bank)};
}

constexpr const char* room = "[settlement]\nmax_in_flight = 10000\n";

void run_tool(std::vector<std::string> command) {
  if (const auto done = run_to_end({.command = std::move(command)}); done.code != 0)
    throw std::runtime_error(done.said);
}

std::filesystem::path new_signing_key(const std::filesystem::path& folder) {
  run_tool({"/usr/bin/openssl", "genrsa", "-out", folder / "signing.key", "2048"});
  return folder / "signing.key";
}

/// house.sec, house.pub, bank.sec and bank.pub, of RSA 3072.
void make_pgp_keys(const std::filesystem::path& folder) {
  run_tool({"/bin/sh", "-ec", R"sh(umask 077; export GNUPGHOME=$(mktemp -d)
      for name in house bank; do
        gpg --batch --passphrase '' --quick-gen-key $name default default
        gpg -a --export $name >"$0/$name.pub"; gpg -a --export-secret-keys $name >"$0/$name.sec"
      done; gpgconf --kill all; rm -rf "$GNUPGHOME")sh",
            folder});
}

/// Payouts a second, and the CPU of each.
std::pair<double, double> rate_into_files(Lab& lab, Stand& stand, Orders& keys, RequestText& text) {
  Load load = stand.load(256, 300);
  load.stop_after = 100'000;
  const auto run = stand.drive(load, keys, text);
  const auto delivered = lab.cluster().count(
      stand.database(), "select (1e6 * extract(epoch from max(delivered_at)))::bigint from bank_files");
  return {run.completed * 1e6 / static_cast<double>(delivered - run.traffic.begun_us), run.cpu_us};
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

std::string domestic_file_connector(const Bank& bank, const std::filesystem::path& folder) {
  return file_connector(bank, new_signing_key(folder), "LOCAL_ACH", "pain.001.001.09");
}

void open_paying_treasury(Stand& stand, const std::string& currency) {
  must(stand.server().web()->send(
           "PATCH", "/api/v1/accounts/" + stand.open_account("treasury", "SANDSNDA", currency),
           {{"X-API-Key", stand.server().api_key()}, {"Content-Type", "application/json"}},
           R"({"external_id":"SBX-SANDSNDA-)" + currency + "\"}"),
       200);
}

std::vector<Result> payouts(Lab& lab) {
  const auto &programs = lab.options.program_folder, &folder = lab.options.folder;
  const Bank slow(programs, folder / "bank-of-calls", {"--response-delay-ms", "50"}),
      home(programs, folder / "bank-at-home"), abroad(programs, folder / "bank-abroad");
  const auto key = new_signing_key(folder);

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
    std::tie(round["ours"], round["cpu_us"]) = rate_into_files(lab, stand, keys, domestic);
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
std::vector<Result> payouts_with_pgp(Lab& lab) {
  const auto &programs = lab.options.program_folder, &folder = lab.options.folder;
  make_pgp_keys(folder);
  const auto key = new_signing_key(folder);
  const Bank plain_bank(programs, folder / "bank-plain"),
      pgp_bank(programs, folder / "bank-pgp",
               {"--pgp-key", folder / "bank.sec", "--pgp-client-key", folder / "house.pub"});
  lab.by_turns = true;
  Stand plain(lab, "plain", file_connector(plain_bank, key, "LOCAL_ACH", "pain.001.001.09") + room);
  Stand sealed(lab, "sealed",
               file_connector(pgp_bank, key, "LOCAL_ACH", "pain.001.001.09") +
                   fmt::format("pgp_key = \"file:{0}/house.sec\"\npgp_bank_key = \"file:{0}/bank.pub\"\n",
                               folder.string()) +
                   room);
  auto of_plain = payout_request(plain, "XOF", "DAKRSNDA"),
       of_sealed = payout_request(sealed, "XOF", "DAKRSNDA");
  auto keys = plain.orders();
  auto rate = compared("payouts-pgp", "payouts/s", lab.rounds([&] {
    return Round{{"reference", rate_into_files(lab, plain, keys, of_plain).first},
                 {"ours", rate_into_files(lab, sealed, keys, of_sealed).first}};
  }));
  rate.bar = 0.8;
  rate.note = "RSA 3072; the bank's own OpenPGP shares the cores. Reference: without OpenPGP";
  rate.broken = sealed.miscounted();
  return {rate.settle(),
          figure("payouts-pgp.memory", sealed.server().take_peak_mib() * 1.048576, "MB", 500, std::nullopt)};
}

}  // namespace settled::bench
