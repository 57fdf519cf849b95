#include "tools/drill/world/play.hpp"

#include "tools/drill/plan.hpp"
#include "tools/drill/world/audit.hpp"
#include "tools/drill/world/staff.hpp"
#include "tools/drill/world/treasurer.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace settled::drill::world {
namespace {
using namespace std::chrono_literals;

class Play {
 public:
  Play(Scene& scene, House& house)
      : scene_(scene),
        house_(house),
        staff_(scene, house),
        treasurer_(scene, house),
        chance_(chance_of(scene.seed, 0, for_banks)) {}

  /// Returns false if neither a bank nor the staff has anything left to do.
  bool turn() {
    const auto began = std::chrono::steady_clock::now();
    for (Scene::Branch& branch : scene_.branches) branch.bank->take_files();
    for (Scene::Branch& branch : scene_.branches) {
      branch.bank->turn(chance_);
      if (one_in(chance_, scene_.habits.statement_one_in) || scene_.calm) branch.bank->send_statements();
    }
    await_reading();
    note_stops();
    treasurer_.work();
    const bool busy = staff_.work();
    ++scene_.turn;
    std::this_thread::sleep_until(began + 500ms);
    return busy || !std::ranges::all_of(scene_.branches, [](const auto& one) { return one.bank->idle(); });
  }

  /// The statements of some days later make each entry overdue that the banks lack.
  void close_books() {
    for (Scene::Branch& branch : scene_.branches) branch.bank->close_books(std::chrono::days(3));
  }

  void audit_own_transfers() { treasurer_.audit(); }

  void compare() {
    for (const Scene::Branch& branch : scene_.branches)
      for (const std::string& account : branch.accounts)
        house_.insist("/reconciliations", {{"account", account}});
    // The first may join a run that another seed has begun earlier.
    for (int n = 0; n < 2; ++n) house_.post("/jobs/retry/run");
  }

 private:
  static constexpr int for_banks = 101;

  void await_reading() const {
    const auto read = [](const Scene::Branch& one) { return one.mailbox.all_read(); };
    if (!eventually([&] { return std::ranges::all_of(scene_.branches, read); }))
      throw Broken("settled has not read the files of a bank for two minutes");
  }

  /// REQUIRES: settled has read all that the banks have sent.
  void note_stops() {
    for (Obligation& obligation : scene_.obligations)
      for (const Transfer* one : obligation.transfers) {
        const bool barred = one->told_refused && one->fate.code == "RR04";
        if ((!one->told_paid && !barred) || !noted_.insert(one).second) continue;
        const auto& reference = one->order.reference;
        if (barred)
          scene_.stop(house_, obligation, "the refusal of " + reference + " for compliance");
        else
          scene_.stop(house_, obligation, "settled had read that " + reference + " was paid", one);
      }
  }

  Scene& scene_;
  House& house_;
  Staff staff_;
  Treasurer treasurer_;
  std::mt19937_64 chance_;
  std::set<const Transfer*> noted_;
};
}  // namespace

std::int64_t play(Scene& scene, House& house, std::atomic<int>& turns) {
  constexpr int calm_turns_max = 25;
  Play play(scene, house);
  for (; scene.turn < wild_turns; ++turns) play.turn();
  scene.calm = true;
  // What is not at rest by then is a finding of the audit.
  const auto come_to_rest = [&] {
    for (int n = 0; n < calm_turns_max; ++n) {
      if (play.turn()) continue;
      play.compare();
      if (!play.turn()) return;
    }
  };
  come_to_rest();
  play.close_books();
  come_to_rest();
  play.audit_own_transfers();
  return audit(scene, house);
}

}  // namespace settled::drill::world
