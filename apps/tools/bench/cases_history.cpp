// history: what a restart and the everyday questions take, and again with ten times the settlements.
#include "apps/tools/bench/cases.hpp"

#include <csignal>

namespace settled::bench {
namespace {
double ms_taken_by(const std::function<void()>& work) {
  const auto began = std::chrono::steady_clock::now();
  work();
  return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - began).count();
}

/// The orders of a day have come in a minute, so the check needs time to catch up. Then a period is left half
/// full.
void grow_old(Lab& lab, Stand& stand, Orders& orders, std::uint64_t settlements) {
  const auto grow_to = [&](std::uint64_t count) {
    Load load = stand.load(1, 3'600);
    load.stop_after = count - stand.acknowledged;
    stand.drive(load, orders, 1'000);
  };
  grow_to(settlements - 5'000);
  const double sealing = ms_taken_by([&] {
    stand.server().end(SIGKILL);
    stand.server().start();
  });
  lab.say("  " + std::to_string(settlements) + " settlements; a start right after them took " +
          whole(sealing) + " ms");
  grow_to(settlements);
}

Round everyday_times(Lab& lab, Stand& stand, std::map<std::string, std::string>& refused) {
  stand.server().end(SIGKILL);
  Round round{{"restart", ms_taken_by([&] { stand.server().start(); })}};
  const auto today = lab.cluster().ask(stand.database(), "select (now() at time zone 'UTC')::date");
  const std::map<std::string, std::string> questions{{"day", "reports/daily/" + today},
                                                     {"shift", "report"},
                                                     {"transfers", "transfers"},
                                                     {"find", "find?text=987654321"}};
  const auto web = stand.server().web();
  for (const auto& question : questions)
    round[question.first] = ms_taken_by([&] {
      if (const auto reply = web->get("/api/v1/" + question.second); reply.status != 200)
        refused[question.first] = reply.body;
    });
  return round;
}
}  // namespace

std::vector<Result> long_history(Lab& lab) {
  constexpr std::uint64_t young = 150'000, old = 10 * young;
  Stand stand(lab, "history");
  auto orders = stand.orders();
  std::map<std::string, std::string> refused;
  const auto rounds_at = [&](std::uint64_t settlements) {
    grow_old(lab, stand, orders, settlements);
    std::vector<Round> rounds(static_cast<std::size_t>(lab.options.rounds));
    for (Round& round : rounds) round = everyday_times(lab, stand, refused);
    return rounds;
  };
  const auto before = rounds_at(young), after = rounds_at(old);
  const auto broken = stand.faults();
  std::vector<Result> results;
  for (const std::string name : {"restart", "day", "shift", "transfers", "find"}) {
    auto result =
        figure("history." + name, median(column(after, name)), "ms", name == "restart" ? 3'000 : 250, {});
    result.reference = median(column(before, name));
    result.broken = broken + refused[name];
    results.push_back(result.settle());
  }
  return results;
}
}  // namespace settled::bench
