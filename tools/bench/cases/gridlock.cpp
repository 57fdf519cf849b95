// gridlock: a partial netting of a list, and a window that resolves the orders that wait.
#include "tools/bench/cases.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <atomic>
#include <csignal>
#include <future>

namespace settled::bench {
namespace {
using nlohmann::json;
constexpr std::uint64_t locked_banks = 200;

/// Each bank has ten times its mean debt. Its first debt is far larger and goes to its neighbour, so nothing
/// moves alone.
class LockedBanks {
 public:
  LockedBanks(Stand& stand, std::uint32_t seed) : first_(10'000 + seed * locked_banks), random_(seed) {
    const auto web = stand.server().web();
    for (std::uint64_t n = 0; n < locked_banks; ++n) {
      const auto id =
          must(web->post("/api/v1/accounts",
                         json{{"kind", "vostro"}, {"bank", bic_of(n)}, {"currency", "XOF"}}.dump()),
               201)
              .text("id");
      must(web->post("/api/v1/accounts/" + id + "/fund", R"({"amount":"55000","currency":"XOF"})", id), 201);
    }
  }

  json next(int count) {
    json debts;
    for (int n = 0; n < count; ++n, ++made_) {
      const bool is_first = made_ < locked_banks;
      debts.push_back({{"obligation_id", fmt::format("G-{}-{}", first_, made_)},
                       {"from_bank", bic_of(made_)},
                       {"to_bank", bic_of(made_ + 1 + (is_first ? 0 : random_.below(locked_banks - 1)))},
                       {"amount", std::to_string(is_first ? 1'000'000 : 1'000 + random_.below(9'000))},
                       {"currency", "XOF"}});
    }
    return debts;
  }

 private:
  std::string bic_of(std::uint64_t n) const {
    const auto letters = bank_bic(static_cast<std::uint32_t>(first_ + n % locked_banks));
    return {letters.begin(), letters.end()};
  }

  std::uint64_t first_, made_ = 0;
  Random random_;
};

Round net_listed(Stand& stand, std::uint32_t seed, bool fair_order) {
  const auto body = json{{"partial", true},
                         {"fair_order", fair_order},
                         {"obligations", LockedBanks(stand, seed).next(10'000)}}
                        .dump();
  // A new process has no freed memory in which the work could hide.
  stand.server().end(SIGTERM);
  stand.server().start();
  stand.server().take_peak_mib();
  const double before = stand.server().take_peak_mib();
  const auto began = now_us();
  const auto run = must(stand.server().web()->post("/api/v1/nettings", body, std::to_string(seed)), 202);
  return {{"ms", static_cast<double>(now_us() - began) / 1e3},
          {"mib", stand.server().take_peak_mib() - before},
          {"settled", 10'000 - static_cast<double>(run.json().at("left_over").size())}};
}

void open_all_day(Stand& stand, bool resolves_gridlock) {
  auto window =
      R"({"zone":"UTC","weekdays":[1,2,3,4,5,6,7],"currency":"XOF","method":"LOCAL_ACH","sessions":[{"opens":"00:00","cut_off":"23:59","closes":"23:59"}]})"_json;
  window["resolves_gridlock"] = resolves_gridlock;
  put_record(stand, "windows/always", "window/always", window.dump());
}

void let_orders_wait(Stand& stand, int thousands) {
  LockedBanks banks(stand, 0);
  for (int n = 0; n < thousands; ++n) {
    json orders = banks.next(1'000);
    for (json& one : orders)
      one.update({{"idempotency_key", one.at("obligation_id")},
                  {"method", "LOCAL_ACH"},
                  {"insufficient_funds", "queue"}});
    stand.server().web()->post("/api/v1/settlements/batch", json{{"orders", orders}}.dump(),
                               "waiting-" + std::to_string(n));
  }
  if (const auto waiting = stand.count("status = 'PENDING'"); waiting != thousands * 1'000L)
    throw std::runtime_error(fmt::format("only {} orders wait", waiting));
}

std::vector<Result> net_waiting(Lab& lab, double listed_ms) {
  Stand stand(
      lab, "waiting",
      lab.rail() +
          "[settlement]\nwindows = \"scheduled\"\nmax_waiting = 200000\nmax_waiting_per_client = 200000\n");
  open_all_day(stand, false);
  let_orders_wait(stand, 100);
  std::atomic<bool> is_done = false;
  auto others = std::async(std::launch::async, [&] {
    Orders orders(
        {.seed = 2, .counterparties = lab.town.counterparties, .banks = lab.town.banks, .on_us = true});
    RequestText text(stand.server().api_key(), 0);
    return drive({.port = stand.server().port(),
                  .connections = 8,
                  .seconds = 120,
                  .rate = 100,
                  .connections_max = 200},
                 orders, text, [&](const Traffic&) { return is_done.load(); });
  });
  stand.server().take_peak_mib();
  const double before = stand.server().take_peak_mib();
  const auto began = now_us();
  open_all_day(stand, true);
  while (run_job(stand, "nettings").find("orders netted: 0") == std::string::npos) sleep_ms(1);
  auto time = figure("gridlock.waiting", static_cast<double>(now_us() - began) / 1e3, "ms", 12'000, {});
  is_done = true;
  const Traffic traffic = others.get();
  time.note =
      fmt::format("{:.1f} times the list; {} of 100,000 settled; {:.0f} MiB more", time.value / listed_ms,
                  stand.count("status = 'COMPLETED' and obligation_id like 'G-%'"),
                  stand.server().take_peak_mib() - before);
  time.broken = faults_in_books(lab.cluster(), stand.database());
  auto slowest = figure("gridlock.others", traffic.accepted.ms(100), "ms", 100, {});
  slowest.note = fmt::format("the slowest of {} other orders; p99 {:.0f} ms, median {:.0f} ms",
                             traffic.acknowledged, traffic.accepted.ms(99), traffic.accepted.ms(50));
  if (traffic.failed + traffic.refusals > 0) slowest.broken = "orders were refused: " + traffic.first_failure;
  return {time.settle(), slowest.settle()};
}
}  // namespace

void put_record(Stand& stand, const std::string& path, const std::string& record, const std::string& body) {
  const auto web = stand.server().web();
  const auto asked =
      web->send("PUT", "/api/v1/" + path,
                {{"X-API-Key", stand.server().api_key()}, {"Content-Type", "application/json"}}, body);
  if (asked.status != 200 && asked.status != 201) approve_record(stand, record, asked);
}

std::string run_job(Stand& stand, const std::string& name) {
  const auto web = stand.server().web(std::chrono::minutes(2));
  for (;;)  // a second request joins the run
    if (const auto reply = web->post("/api/v1/jobs/" + name + "/run", "{}");
        reply.body.find("still_working") == std::string::npos)
      return must(reply, 200).body;
}

void approve_record(Stand& stand, const std::string& record, const tools::Reply& asked) {
  must(tools::Web(stand.server().web()->url(), stand.server().approver_key())
           .post("/api/v1/records/" + record + "/approve",
                 json{{"digest", must(asked, 202).text("proposal/digest")}}.dump()),
       200);
}

std::vector<Result> gridlock(Lab& lab) {
  std::vector<Result> results;
  std::uint32_t seed = 0;
  for (const bool fair_order : {true, false}) {
    Stand stand(lab, "gridlock");
    const auto rounds = lab.rounds([&] { return net_listed(stand, ++seed, fair_order); });
    const std::string name = fair_order ? "gridlock.fair" : "gridlock.any-order";
    auto time = figure(name, median(column(rounds, "ms")), "ms", 1'000, {});
    time.note = whole(median(column(rounds, "settled"))) + " of 10,000 settled";
    time.broken = stand.faults();
    results.insert(results.end(),
                   {time.settle(), figure(name + ".memory", median(column(rounds, "mib")), "MiB", 95, {})});
  }
  std::ranges::move(net_waiting(lab, results.front().value), std::back_inserter(results));
  return results;
}

}  // namespace settled::bench
