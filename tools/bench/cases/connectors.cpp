// connectors: twenty connectors that people change under load, while five of their banks are sick.
#include "tools/bench/cases.hpp"
#include "tools/bench/cluster.hpp"

#include <nlohmann/json.hpp>

#include <csignal>
#include <fstream>
#include <future>
#include <set>

namespace settled::bench {
namespace {
constexpr int managed_banks = 20;
constexpr std::array sicknesses{R"("hang","ms":30000)", R"("error")", R"("error","status":401)",
                                R"("drop_answer")", R"("delay","ms":3000)"};
constexpr int sick_banks = sicknesses.size();

std::string bic_text(int bank) { return {bank_bic(static_cast<std::uint32_t>(bank)).data(), 8}; }

/// Two people who change the connectors of a stand.
struct ConnectorDesk {
  Stand& stand;
  const Bank& bank;
  std::filesystem::path folder;  // the bank's

  void set(const std::string& method, const std::string& name, int to,
           const nlohmann::json& more = nlohmann::json::object()) const {
    nlohmann::json settings{{"url", bank.url()},
                            {"key_id", "settled"},
                            {"secret", "file:" + (folder / "hmac_key").string()},
                            {"banks", {bic_text(to)}},
                            {"in_flight_max", 40},
                            {"send_timeout_ms", 5'000},
                            {"not_found_final_after_ms", 1'000},
                            {"timeout_ms", 1'000},
                            {"max_attempts", 1'000}};
    settings.update(more);
    must(agree(method, name,
               nlohmann::json{{"name", name}, {"type", "rest_bank"}, {"settings", settings}}.dump()),
         200);
  }

  tools::Reply agree(const std::string& method, const std::string& name, const std::string& body = {}) const {
    const auto web = stand.server().web();
    const auto as = [](const std::string& key) {
      return tools::Headers{{"X-API-Key", key}, {"Content-Type", "application/json"}};
    };
    auto asked = web->send(method, "/api/v1/connectors" + (method == "POST" ? "" : '/' + name),
                           as(stand.server().api_key()), body);
    if (asked.status != 202) return asked;
    return web->send("POST", "/api/v1/records/connector/" + name + "/approve",
                     as(stand.server().approver_key()),
                     R"({"digest":")" + asked.text("proposal/digest") + "\"}");
  }

  /// Each is changed. One healthy bank moves to a new connector, which is then drained and removed.
  void change_all(int round) const {
    const auto spare = "spare" + std::to_string(round);
    set("POST", spare, sick_banks, {{"priority", 1}});
    for (int i = 0; i < managed_banks; ++i) set("PUT", bic_text(i), i, {{"send_timeout_ms", 5'000 + round}});
    set("PUT", spare, sick_banks, {{"status", "draining"}});
    if (!tools::eventually([&] { return agree("DELETE", spare).status == 200; }))
      throw std::runtime_error(spare + " does not drain");
  }

  /// Empty if the bank has executed each acknowledged order once.
  std::string miscounted_at_bank() const {
    std::set<std::string> paid;
    std::ifstream log(folder / "bank.jsonl");
    for (std::string line; std::getline(log, line);)
      if (const auto one = nlohmann::json::parse(line);
          one.at("effect") == true && !paid.insert(one.at("e2e").get<std::string>()).second)
        return "paid twice: " + line;
    return paid.size() == stand.acknowledged ? ""
                                             : "the bank has paid " + std::to_string(paid.size()) + " of " +
                                                   std::to_string(stand.acknowledged);
  }
};
}  // namespace

std::vector<Result> managed_connectors(Lab& lab) {
  const auto folder = lab.options.folder / "twenty-banks";
  Bank bank(lab.options.program_folder, folder, {"--response-delay-ms", "50"});
  Stand stand(lab, "connectors", bank.connector("others", 100) + "[settlement]\ninquiry_max_ms = 1000\n");
  const ConnectorDesk desk{stand, bank, folder};
  Orders to_healthy({.seed = 601,
                     .counterparties = lab.town.counterparties,
                     .banks = managed_banks - sick_banks,
                     .first_bank = sick_banks,
                     .uniform = true});
  Orders to_sick(
      {.seed = 602, .counterparties = lab.town.counterparties, .banks = sick_banks, .uniform = true});
  const double seconds = std::max(10.0, lab.options.seconds);

  // Clients of the healthy banks wait for the final answer. Orders for the sick banks come at a constant
  // rate.
  const auto rate_during = [&](const std::function<void()>& work) {
    RequestText waiting(stand.server().api_key(), 0, "Prefer: wait=60\r\n"),
        plain(stand.server().api_key(), 0);
    Load slow = stand.load(16, seconds);
    slow.rate = 200;
    slow.connections_max = 200;
    auto others = std::async(std::launch::async, [&] { return drive(slow, to_sick, plain); });
    auto people = std::async(std::launch::async, work);
    const auto healthy = drive(stand.load(300, seconds), to_healthy, waiting);
    people.get();
    stand.acknowledged += healthy.acknowledged + others.get().acknowledged;
    return static_cast<double>(healthy.answers) / seconds;
  };
  rate_during([&] {
    for (int i = 0; i < managed_banks; ++i) desk.set("POST", bic_text(i), i);
  });

  int number = 0;
  const auto rounds = lab.rounds([&] {
    Round round{{"reference", rate_during([] {})}};
    for (int i = 0; const std::string sickness : sicknesses)
      must(bank.fault(R"({"rate":1,"op":"ANY","kind":)" + sickness + R"(,"bank":")" + bic_text(i++) + "\"}"),
           201);
    round["ours"] = rate_during([&] { desk.change_all(++number); });
    if (number == 1) {  // with the sick banks' payments in flight
      stand.server().end(SIGKILL);
      stand.server().start();
    }
    bank.heal();
    stand.drain();
    return round;
  });
  auto result = compared("connectors", "settlements/s", rounds);
  result.bar = 0.85;
  result.broken = stand.faults();
  if (result.broken.empty()) result.broken = desk.miscounted_at_bank();
  result.note =
      "final answers of 15 healthy banks while 5 are sick and all connectors are changed; reference: neither";
  return {result.settle()};
}
}  // namespace settled::bench
