// work: a long work queue, and one signature for 1,000 of its items.
#include "tools/bench/cases.hpp"

#include <nlohmann/json.hpp>
#include <pqxx/pqxx>

#include <csignal>
#include <future>

namespace settled::bench {
namespace {
void open_wallets_that_match(Lab& lab, Stand& stand) {
  stand.server().end(SIGTERM);
  pqxx::connection db(lab.cluster().owner_url(stand.database()));
  pqxx::nontransaction(db).exec(R"(
      insert into accounts(id, kind, msisdn, currency, name)
      select ('00000000-0009-7000-8000-' || lpad(to_hex(k), 12, '0'))::uuid, 'wallet', 221760000000 + k, 'XOF',
             'Uthman Exemplaire'
      from generate_series(1, 10000) k)");
  stand.server().start();
  const auto web = stand.server().web(std::chrono::minutes(1));
  must(web->post("/api/v1/screening-lists/own", "name\nUthman Exemplaire\n"), 202);
  // A list that matches so many wallets needs a second person.
  tools::Web approver(web->url(), stand.server().approver_key(), std::chrono::minutes(1));
  const std::string request = "/api/v1/approval-requests/screening_list:own";
  const nlohmann::json approval{{"digest", must(approver.get(request), 200).json().at("digest")}};
  must(approver.post(request + "/approve", approval.dump()), 200);
  must(web->get("/api/v1/screening-hits"), 200);
}

nlohmann::json member_of_each(const nlohmann::json& list, const char* member) {
  auto all = nlohmann::json::array();
  for (const auto& one : list) all.push_back(one.at(member));
  return all;
}

/// Requests that 1,000 matches are cleared. Returns the body that approves all of it.
std::string signature_for_clearings(tools::Web& officer, tools::Web& approver) {
  const auto page = must(officer.get("/api/v1/work?kind=match&limit=1000"), 200).json();
  const nlohmann::json decision{
      {"decision", "clear"}, {"reason", "Born in another year"}, {"ids", member_of_each(page["data"], "id")}};
  const auto requested = must(officer.post("/api/v1/work/decide", decision.dump()), 200).json();
  const nlohmann::json choice{{"ids", member_of_each(requested["results"], "approval")}};
  const auto preview = must(approver.post("/api/v1/approval-requests/preview", choice.dump()), 200).json();
  nlohmann::json signature{{"sums", preview["sums"]}, {"digest", preview["digest"]}};
  for (const auto& item : preview["items"])
    signature["items"].push_back({{"id", item["id"]}, {"digest", item["digest"]}});
  return signature.dump();
}
}  // namespace

std::vector<Result> long_work_queue(Lab& lab) {
  Stand stand(lab, "work", lab.rail());
  open_wallets_that_match(lab, stand);
  const auto officer = stand.server().web(std::chrono::minutes(1));
  tools::Web approver(officer->url(), stand.server().approver_key(), std::chrono::minutes(1));
  const auto page_ms = [&] { return ms_of_answer(*officer, "work?limit=200", R"("count":10000)"); };
  const double page = median({page_ms(), page_ms(), page_ms(), page_ms(), page_ms()});

  const auto signature = signature_for_clearings(*officer, approver);
  auto orders = stand.orders();
  auto load = stand.load(16, 6);
  load.rate = 100;
  load.connections_max = 256;
  auto others = std::async(std::launch::async, [&] { return stand.drive(load, orders).traffic; });
  const auto began = now_us();
  const auto approved = must(approver.post("/api/v1/approval-requests/approve", signature), 200);
  const double seconds = static_cast<double>(now_us() - began) / 1e6;
  if (approved.json()["done"] != 1000) throw std::runtime_error("Not all requests were approved.");
  return {figure("work.page", page, "ms", 200, {}), figure("work.approve", seconds, "s", 5, {}),
          figure("work.others", others.get().accepted.ms(100), "ms", 500, {})};
}

}  // namespace settled::bench
