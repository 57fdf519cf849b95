// screening: one name, transfers, and a million wallets, against the UN's and OFAC's lists.
#include "domain/compliance/screening_list.hpp"
#include "domain/compliance/screening_lists.hpp"
#include "formats/lists/list_file.hpp"
#include "formats/zip_file.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"
#include "tools/bench/cases.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <csignal>
#include <fstream>
#include <future>
#include <sstream>
#include <unistd.h>

namespace settled::bench {
namespace {
using ScreeningClock = std::chrono::steady_clock;
double seconds_from(ScreeningClock::time_point began) {
  return std::chrono::duration<double>(ScreeningClock::now() - began).count();
}

std::string sanctions_file(const std::string& name) {
  const char* folder = std::getenv("SANCTIONS");
  const std::ifstream in(std::filesystem::path(folder ? folder : "") / name, std::ios::binary);
  if (!in) throw std::runtime_error("SANCTIONS must name a folder with " + name + " (bench/README.md)");
  std::ostringstream bytes;
  bytes << in.rdbuf();
  return bytes.str();
}

std::map<std::string, std::string> real_lists() {
  return {{"un", sanctions_file("un_consolidated.xml")},
          {"ofac", zipped({{"sdn.csv", sanctions_file("sdn.csv")}, {"alt.csv", sanctions_file("alt.csv")}})}};
}

std::vector<std::string> customer_names() {
  std::istringstream lines(sanctions_file("west_african_names.csv"));
  std::vector<std::string> all;
  for (std::string line; std::getline(lines, line);)
    all.emplace_back(trimmed(line.substr(line.find(',') + 1)));
  return {all.begin() + 1, all.end()};
}

/// Leaves the names that are not held.
std::vector<Result> screen_in_process(std::vector<std::string>& names) {
  take_peak_mib_of(getpid());
  const double before = take_peak_mib_of(getpid());
  ScreeningLists lists;
  for (const auto& [name, bytes] : real_lists())
    lists.loaded[name] =
        std::make_shared<const ScreeningList>(std::move(read_lists({FileBytes(bytes)})->at(0).entries));
  const auto mean_us = [&](std::vector<std::string>& some) {
    const auto count = static_cast<double>(some.size());
    const auto began = ScreeningClock::now();
    std::erase_if(some, [&](const std::string& name) { return lists.holds({name}); });
    return seconds_from(began) * 1e6 / count;
  };
  std::vector<std::string> listed;
  for (const ListEntry& entry : lists.loaded.at("un")->entries()) listed.push_back(entry.name);
  return {figure("screening.name", mean_us(names), "us", 100, {}),
          figure("screening.listed-name", mean_us(listed), "us", {}, {}),
          figure("screening.memory", take_peak_mib_of(getpid()) - before, "MiB", 95, {})};
}

void name_wallets(Lab& lab, Stand& stand, const std::vector<std::string>& names, int more_wallets) {
  stand.server().end(SIGTERM);
  pqxx::connection db(lab.cluster().owner_url(stand.database()));
  pqxx::nontransaction tx(db);
  tx.exec_params(
      "create temp table names as select name, n - 1 as n from json_array_elements_text($1) with ordinality "
      "t(name, n)",
      json_strings(names));
  tx.exec_params(
      "update accounts a set name = names.name from names where kind = 'wallet' and n = msisdn % $1",
      names.size());
  tx.exec_params(R"(
      insert into accounts(id, kind, msisdn, currency, name)
      select ('00000000-0008-7000-8000-' || lpad(to_hex(k), 12, '0'))::uuid, 'wallet', 221760000000 + k, 'XOF', name
      from generate_series(1, $1::int) k join names on n = k % $2)",
                 more_wallets, names.size());
  stand.server().start();
}

/// Returns when all wallets are screened against it.
void load_and_screen(Stand& stand, const std::string& name, const std::string& bytes) {
  const auto web = stand.server().web(std::chrono::minutes(15));
  must(web->post("/api/v1/screening-lists/" + name, bytes), 200);
  must(web->get("/api/v1/screening-hits"), 200);
}

void set_high_ceilings(Server& server) {
  const std::string path = "/api/v1/records/wallet_limits/XOF-0";
  const auto web = server.web();
  const auto asked = must(
      web->send(
          "PUT", path, {{"X-API-Key", server.api_key()}, {"Content-Type", "application/json"}},
          fmt::format(
              R"({{"value":{{"transfer_max":{0},"day_max":{0},"month_max":{0},"month_in_max":{0},"balance_max":{0}}}}})",
              R"("900000000000000000")")),
      202);
  must(tools::Web(web->url(), server.approver_key())
           .post(path + "/approve", JsonObject{}.text("digest", asked.text("proposal/digest")).done()),
       200);
}
}  // namespace

std::vector<Result> screening(Lab& lab) {
  auto names = customer_names();
  auto results = screen_in_process(names);
  lab.by_turns = true;
  const auto settings = lab.rail();
  Stand plain(lab, "unscreened", settings), screened(lab, "screened", settings);
  for (Stand* stand : {&plain, &screened}) {
    open_transfer_wallets(*stand);
    name_wallets(lab, *stand, names, 0);
  }
  for (const auto& [name, bytes] : real_lists()) load_and_screen(screened, name, bytes);
  set_high_ceilings(screened.server());
  auto orders = plain.orders();
  const auto rate_of = [&](Stand& stand) {
    auto request = transfer_request(stand);
    return stand.drive(stand.load(256, lab.options.seconds), orders, request).completed_per_s;
  };
  auto rate = compared("screening", "transfers/s", lab.rounds([&] {
    return Round{{"reference", rate_of(plain)}, {"ours", rate_of(screened)}};
  }));
  rate.bar = 0.85;
  rate.note = "with both lists and five ceilings; reference: without";
  rate.broken = screened.faults();
  results.push_back(rate.settle());

  name_wallets(lab, screened, names, 1'000'000);
  must(screened.server().web(std::chrono::minutes(15))->get("/api/v1/screening-hits"), 200);
  const double before = median({rate_of(screened), rate_of(screened), rate_of(screened)});
  auto again = std::async(std::launch::async, [&, began = ScreeningClock::now()] {
    load_and_screen(screened, "own", "name\nUthman Exemplaire\n");
    return seconds_from(began);
  });
  std::vector<Round> meanwhile;
  do meanwhile.push_back({{"reference", before}, {"ours", rate_of(screened)}});
  while (again.wait_for(std::chrono::seconds(0)) != std::future_status::ready);
  results.push_back(figure("screening.wallets", again.get(), "s", 180, {}));
  auto beside = compared("screening.meanwhile", "transfers/s", meanwhile);
  beside.bar = 0.6;
  beside.note = "while a list is loaded, and 1,000,000 wallets are screened again";
  beside.broken = screened.miscounted();
  results.push_back(beside.settle());
  return results;
}

}  // namespace settled::bench
