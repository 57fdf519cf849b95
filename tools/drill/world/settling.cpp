#include "tools/drill/world/settling.hpp"

#include "tools/drill/plan.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <atomic>
#include <csignal>
#include <future>
#include <thread>

namespace settled::drill::world {
std::string play_settling(Site& site, sandbox::Server& rails, const std::filesystem::path& folder,
                          std::uint64_t seed, int seeds) {
  using std::chrono::milliseconds;
  constexpr int turns = 30, turns_per_kill = 9;
  House house(site, "settling");
  MerchantPlay merchants(house, rails.bank(), seed, seeds);
  DefaultPlay defaults(house, rails.bank(), folder / "files" / "received", seed);
  for (const char* fault : {R"("refuse","code":"AM04")", R"("silent")", R"("duplicate")", R"("out_of_order")",
                            R"("pending","ms":1500)"})
    if (!accepted(
            Web(rails.url())
                .post("/sandbox/faults", fmt::format(R"({{"op":"FILE","rate":0.15,"kind":{}}})", fault))))
      throw Broken("the sandbox refuses a fault");
  std::atomic<int> turn = 0;
  auto staff = std::async(std::launch::async, [&] {
    while (++turn <= turns) {
      defaults.turn(turn);
      merchants.turn(turn);
      std::this_thread::sleep_for(milliseconds(200));
    }
  });
  auto chance = chance_of(seed, 0, 1);
  for (int next = turns_per_kill; staff.wait_for(milliseconds(1)) != std::future_status::ready;) {
    if (turn < next) continue;
    next += turns_per_kill;
    std::this_thread::sleep_for(milliseconds(between(chance, 0, 80)));
    site.end(SIGKILL);
    site.start();
  }
  staff.get();
  rails.faults().clear();
  return lasting_difference([&] { return defaults.difference() + merchants.difference(); });
}

}  // namespace settled::drill::world
