// sustained: the rate that can be kept up with the books sealed. sealing: what that costs.
#include "tools/bench/cases.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <algorithm>
#include <future>

namespace settled::bench {
namespace {
constexpr const char* unsealed_events = R"(
    select last_seq - (select last_seq from seals where sealed_at is not null order by number desc limit 1) from ledger_writers)";

struct WayIn {
  const char* name;
  int connections, batch;
};
constexpr WayIn single_orders{"single", 256, 0}, in_batches{"batch", 4, 1'000};

/// Of the other build if there is one, on a young ledger, without check and vacuum.
void add_bursts(Lab& lab, const WayIn& way, std::vector<double>& rates) {
  lab.by_turns = true;
  Stand stand(lab, "burst", {}, lab.options.against.empty() ? "" : lab.book_of_other_build(),
              lab.options.against);
  auto orders = stand.orders();
  stand.drive(stand.load(way.connections, 1), orders, way.batch);  // warm up
  for (int round = 0; round < 3; ++round)
    rates.push_back(stand.drive(stand.load(way.connections, 2), orders, way.batch).completed_per_s);
}

/// The clients send all they can, and settled slows them to what it can seal.
std::vector<Result> keep_up(Lab& lab, const WayIn& way) {
  lab.by_turns = false;
  Stand stand(lab, "sustained");
  auto orders = stand.orders();
  RequestText text(stand.server().api_key(), way.batch);
  pqxx::connection db(lab.cluster().owner_url(stand.database()));
  pqxx::nontransaction session(db);
  const auto checkpoints = [&] {
    return session.exec1("select checkpoints_timed + checkpoints_req from pg_stat_bgwriter")[0].as<int>();
  };
  const int checkpoints_before = checkpoints();

  double most_unsealed = 0, restart_ms = 0;
  auto run = stand.measure([&] {
    auto client = std::async(std::launch::async, [&] {
      return drive(stand.load(way.connections, lab.options.quick ? 40 : 300), orders, text);
    });
    while (client.wait_for(std::chrono::milliseconds(100)) != std::future_status::ready)
      most_unsealed = std::max(most_unsealed, session.exec1(unsealed_events)[0].as<double>());
    restart_ms = stand.kill_and_start();
    return client.get();
  });

  const auto name = std::string("sustained.") + way.name;
  return {{.name = name,
           .value = run.completed_per_s,
           .unit = "settlements/s",
           .bar = 0.65,
           .cpu_us = run.cpu_us,
           .note = fmt::format("{} settlements, {} checkpoints, {} refusals; p99 {:.0f} ms",
                               whole(run.completed), checkpoints() - checkpoints_before, run.traffic.refusals,
                               run.traffic.accepted.ms(99)),
           .broken = stand.miscounted()},
          figure(name + "-unsealed", most_unsealed, "events", 29'999, {}),
          figure(name + "-restart", restart_ms, "ms", 5'000, {})};
}

/// CPU for a settlement, until less than a period is unsealed; and the most memory meanwhile.
std::pair<double, double> cost_of_orders(Lab& lab, const std::string& books, bool is_sealed) {
  lab.by_turns = !is_sealed;
  Stand stand(lab, "sealing", {}, books);
  auto orders = stand.orders();
  RequestText text(stand.server().api_key(), in_batches.batch);
  auto load = stand.load(in_batches.connections, 600);
  load.stop_after = 200'000;
  stand.server().take_peak_mib();
  const auto run = stand.measure([&] {
    auto traffic = drive(load, orders, text);
    for (int tries = 0; is_sealed && lab.cluster().count(stand.database(), unsealed_events) >= 10'000;
         ++tries) {
      if (tries == 300) throw std::runtime_error("sealing does not catch up: " + stand.server().log_end());
      sleep_ms(200);
    }
    return traffic;
  });
  return {run.cpu_us, stand.server().take_peak_mib()};
}
}  // namespace

std::vector<Result> sustained(Lab& lab) {
  std::vector<Result> results;
  for (const WayIn& way : {single_orders, in_batches}) {
    std::vector<double> bursts;
    add_bursts(lab, way, bursts);
    auto figures = keep_up(lab, way);
    lab.drop_databases();
    add_bursts(lab, way, bursts);

    Result& rate = figures.front();
    rate.reference = median(bursts);
    rate.ratio = spread_of(ratios(std::vector(bursts.size(), rate.value), bursts));
    lab.say(fmt::format("  {}: {:.0f}/s, bursts {:.0f}/s", way.name, rate.value, median(bursts)));
    for (Result& one : figures) results.push_back(one.settle());
  }
  return results;
}

std::vector<Result> cost_of_sealing(Lab& lab) {
  const auto rounds = lab.rounds([&] {
    lab.by_turns = true;
    const auto without_vacuum = lab.fresh_database("no-vacuum");
    const auto [bare_us, bare_mib] = cost_of_orders(lab, without_vacuum, false);
    const auto [sealed_us, sealed_mib] = cost_of_orders(lab, without_vacuum, true);
    lab.drop_databases();
    return Round{{"reference", bare_us}, {"ours", sealed_us - bare_us}, {"memory", sealed_mib - bare_mib}};
  });
  auto cpu = at_most(compared("sealing", "us of CPU", rounds), 0.5,
                     "with the regular check; reference: a settlement in batches");
  cpu.goal = 0.25;
  return {cpu, figure("sealing.memory", std::ranges::max(column(rounds, "memory")), "MiB", 95, {})};
}

}  // namespace settled::bench
