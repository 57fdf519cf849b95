// takeover: how long clients wait when a cluster loses its owner or its primary, and what a standby costs
// them.
#include "storage/pg/pg_connect.hpp"
#include "tools/bench/cases.hpp"
#include "tools/harness/local_cluster.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <algorithm>
#include <csignal>
#include <fstream>
#include <future>
#include <unistd.h>

namespace settled::bench {
namespace {
using namespace std::chrono_literals;
using tools::LocalCluster;
using tools::Web;

constexpr int kept_in_flight = 10'000;

/// Orders for DAKRSNDA go to the sandbox's bank. The ledger settles all others.
tools::LocalClusterSettings cluster_settings_for(const Options& options) {
  tools::LocalClusterSettings settings{.folder = options.folder / "takeover",
                                       .program = options.program_folder / "settled",
                                       .isolated = ::geteuid() == 0};
  std::filesystem::create_directories(settings.folder);
  std::ofstream(settings.folder / "settled.toml") << fmt::format(R"([settlement]
max_in_flight = 100000
[[connector]]
name = "bank"
url = "http://127.0.0.1:{}"
key_id = "settled"
secret = "file:sandbox/hmac_key"
banks = ["DAKRSNDA"]
not_found_final_after_ms = 30000
[[connector]]
name = "house"
type = "on_us"
banks = ["*"]
)",
                                                                 settings.sandbox_port);
  settings.flags = {"--config", settings.folder / "settled.toml", "--sandbox", "off"};
  return settings;
}

double ms_since(std::int64_t began_us) { return static_cast<double>(now_us() - began_us) / 1e3; }

class ThreeNodes {
 public:
  ThreeNodes(Lab& lab, const std::string& copy_of) : lab_(lab), cluster_(cluster_settings_for(lab.options)) {
    tools::run_shell(
        fmt::format("pg_dump --no-owner '{}' | psql -q -1 -v ON_ERROR_STOP=1 '{}' -f - -c analyze", copy_of,
                    cluster_.database_url()));
    cluster_.make_whole();
    recorded_before_ = ask("select count(*) from settlement_keys");
    auto client = web(0);
    const auto nostro =
        must(client.post("/api/v1/accounts", R"({"kind":"nostro","bank":"DAKRSNDA","currency":"XOF"})"), 201)
            .text("id");
    must(client.post("/api/v1/accounts/" + nostro + "/fund", R"({"amount":"1000000000","currency":"XOF"})",
                     nostro),
         201);
  }

  Round single_orders() {
    const auto per_s = [this](int node) {
      const auto traffic = load(node, {.connections = 256, .seconds = 2 * lab_.options.seconds});
      return static_cast<double>(traffic.answers) / traffic.seconds();
    };
    return {{"reference", per_s(cluster_.owner())}, {"ours", per_s(standby())}};
  }

  /// Returns the milliseconds from `kill -9`, straight after the load, until a bank has paid.
  double lose_owner_after(std::uint64_t settlements) {
    load(cluster_.owner(), {.connections = 4, .seconds = 3'600, .stop_after = settlements}, 1'000);
    Round round;
    lose_owner(SIGKILL, "kill", round);
    return round["kill"] + round["kill-paid"];
  }

  void leave_orders_in_flight() {
    auto client = web(0);
    must(Web(cluster_.sandbox_url())
             .post("/sandbox/faults",
                   fmt::format(R"({{"kind":"pending","count":{},"ms":3600000}})", kept_in_flight)),
         201);
    for (int sent = 0; sent < kept_in_flight; sent += 500) {
      std::string orders;
      for (int i = sent; i < sent + 500; ++i)
        orders += fmt::format(R"({}{{"idempotency_key":"slow-{}",{}}})", i == sent ? "" : ",", i,
                              bank_order(fmt::format("slow-{}", i)));
      acknowledged_ += std::stoul(must(client.post("/api/v1/settlements/batch",
                                                   R"({"orders":[)" + orders + "]}", std::to_string(sent)),
                                       200)
                                      .text("accepted"));
    }
    await_truth(fmt::format("(select count(*) from settlement_transactions where status = 'CONFIRMING') = {}",
                            kept_in_flight));
    client.post("/api/v1/jobs/check_invariants/run", "");
    await_rest();
    lab_.say(fmt::format("  {} settlements, {} of them in flight", acknowledged_.load(), kept_in_flight));
  }

  Round lose_each_part() {
    Round round;
    lose_owner(SIGKILL, "kill", round);
    lose_owner(SIGSTOP, "freeze", round);
    lose_primary(&LocalCluster::lose_primary, "failover", round);
    lose_primary(&LocalCluster::hang_primary, "hang", round);
    hand_over(round);
    return round;
  }

  std::string faults() {
    const auto recorded =
        static_cast<std::uint64_t>(ask("select count(*) from settlement_keys") - recorded_before_);
    if (recorded != acknowledged_)
      return fmt::format("{} orders were acknowledged, {} are recorded", acknowledged_.load(), recorded);
    const auto check = web(0).get("/api/v1/invariants");
    return check.text("ok") == "true" ? "" : "the books are not right: " + check.body;
  }

 private:
  Web web(int node) const { return Web(cluster_.url(node), cluster_.api_key(), 60s); }
  int standby() const { return (cluster_.owner() + 1) % LocalCluster::size; }
  std::int64_t ask(const std::string& sql) const {
    return pqxx::nontransaction(*pg_connect(cluster_.database_url())).exec1(sql)[0].as<std::int64_t>();
  }

  void await_truth(const std::string& condition) const {
    const auto holds = [&] {
      sleep_ms(500);
      return ask("select (" + condition + ")::int") == 1;
    };
    if (!tools::eventually(holds, 10min)) throw std::runtime_error("never true: " + condition);
  }

  /// As on a day with steady traffic: all but the last period is sealed, and no recovery is under way.
  void await_rest() {
    cluster_.make_whole();
    await_truth(
        "(select last_seq from ledger_writers) < 10000 + (select coalesce(max(last_seq), 0) from seals where "
        "sealed_at is not null)");
    tools::eventually([this] { return web(0).get("/api/v1/health/detailed").text("recovering") == "0"; });
  }

  Traffic load(int node, Load wanted, int batch = 0) {
    wanted.host = cluster_.machines().address(node);
    wanted.port = cluster_.port(node);
    Orders orders({.seed = ++seed_,
                   .counterparties = lab_.town.counterparties,
                   .banks = lab_.town.banks,
                   .on_us = true});
    RequestText text(cluster_.api_key(), batch);
    auto traffic = drive(wanted, orders, text);
    acknowledged_ += traffic.acknowledged;
    return traffic;
  }

  static std::string bank_order(const std::string& obligation) {
    const auto payer = bank_bic(0);
    return fmt::format(
        R"("obligation_id":"{}","from_bank":"{}","to_bank":"DAKRSNDA","amount":"100","currency":"XOF","method":"MOCK")",
        obligation, std::string_view(payer.data(), payer.size()));
  }

  /// Repeats one order for the bank until it is accepted. Returns its id.
  std::string get_accepted(int node) {
    const auto key = fmt::format("probe-{}", ++seed_);
    tools::Reply reply;
    tools::eventually([&] {
      return !(reply = web(node).post("/api/v1/settlements", '{' + bank_order(key) + '}', key)).indefinite();
    });
    ++acknowledged_;
    return must(reply, 202).text("id");
  }

  void lose_owner(int signal, const std::string& name, Round& round) {
    auto& owner = cluster_.node(cluster_.owner());
    const int other = standby();
    const auto began = now_us();
    ::kill(owner.pid(), signal);
    const auto id = get_accepted(other);
    round[name] = ms_since(began);
    auto client = web(other);
    tools::eventually([&] { return client.get("/api/v1/settlements/" + id).text("status") == "COMPLETED"; });
    round[name + "-paid"] = ms_since(began) - round[name];
    owner.end(SIGKILL);
    await_rest();
  }

  void lose_primary(void (LocalCluster::*strike)(), const std::string& name, Round& round) {
    const int node = standby();
    (cluster_.*strike)();
    auto first_commit = std::async(std::launch::async, [this] {
      tools::eventually([this] {
        try {
          return ask("select 1 from installation for key share") == 1;  // a lock is a write
        } catch (const pqxx::failure&) {
          sleep_ms(50);
          return false;
        }
      });
      return now_us();
    });
    const auto began = now_us();
    get_accepted(node);
    const double outage = round[name == "failover" ? "without database" : name + " in all"] = ms_since(began);
    round[name] = std::max(0.0, outage - static_cast<double>(first_commit.get() - began) / 1e3);
    await_rest();
  }

  /// While each node gets orders.
  void hand_over(Round& round) {
    const int before = cluster_.owner();
    std::vector<std::future<Traffic>> clients;
    clients.reserve(LocalCluster::size);
    for (int node = 0; node < LocalCluster::size; ++node)
      clients.push_back(std::async(std::launch::async, [this, node] {
        return load(node, {.connections = 8, .seconds = 6, .rate = 100, .connections_max = 800});
      }));
    sleep_ms(1'000);
    const auto began = now_us();
    must(web(before).post("/api/v1/cluster/handover", "{}"), 202);
    cluster_.owner(before);
    round["handover"] = ms_since(began);
    for (auto& client : clients) {
      const auto traffic = client.get();
      round["failed"] +=
          static_cast<double>(traffic.refusals + traffic.failed + traffic.lost + traffic.unsent);
      round["requests"] += static_cast<double>(traffic.acknowledged);
    }
    await_rest();
  }

  Lab& lab_;
  LocalCluster cluster_;
  std::int64_t recorded_before_ = 0;
  std::atomic<std::uint64_t> acknowledged_{0}, seed_{1'000'000};
};
}  // namespace

std::vector<Result> takeover(Lab& lab) {
  ThreeNodes nodes(lab, lab.cluster().url(lab.fresh_database("takeover")));
  std::vector<Result> results{
      compared("takeover.through-standby", "orders/s", lab.rounds([&] { return nodes.single_orders(); }))};
  results.back().bar = 0.6;
  results.push_back(figure("takeover.burst", nodes.lose_owner_after(lab.options.quick ? 150'000 : 1'500'000),
                           "ms", 6'000, {}));
  nodes.leave_orders_in_flight();
  const auto rounds = lab.rounds([&] { return nodes.lose_each_part(); });
  const auto add_worst = [&](const std::string& name, const char* unit, std::optional<double> bar) {
    results.push_back(figure("takeover." + name, std::ranges::max(column(rounds, name)), unit, bar, {}));
  };
  add_worst("kill", "ms", 3'000);
  add_worst("kill-paid", "ms", 2'000);
  add_worst("freeze", "ms", 10'000);
  add_worst("freeze-paid", "ms", 2'000);
  add_worst("failover", "ms", 3'000);
  add_worst("hang", "ms", 10'000);
  add_worst("handover", "ms", {});
  add_worst("failed", "requests", 0);
  for (const auto broken = nodes.faults(); Result & result : results) {
    result.broken = broken;
    result.settle();
  }
  return results;
}
}  // namespace settled::bench
