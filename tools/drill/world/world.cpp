// Seeds run side by side in groups. Each group has a new settled, which is killed now and then.
#include "tools/drill/world/world.hpp"

#include "postgres/child_process.hpp"
#include "tools/drill/plan.hpp"
#include "tools/drill/world/cover_audit.hpp"
#include "tools/drill/world/play.hpp"
#include "tools/drill/world/rails.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <csignal>
#include <fstream>
#include <future>
#include <list>

namespace settled::drill::world {
namespace {
using namespace std::chrono_literals;

std::string story_of(const Obligation& obligation) {
  auto text = fmt::format("  The story of {}:\n", obligation.name);
  for (const std::string& line : obligation.story) text += "    " + line + '\n';
  return text;
}

/// Empty if the seed has passed.
std::string failure_of(const Scene& scene) {
  std::string findings, stories;
  for (const Obligation& obligation : scene.obligations) {
    for (const std::string& one : obligation.findings)
      findings += fmt::format("  {}: {}\n", obligation.name, one);
    if (!obligation.findings.empty()) stories += story_of(obligation);
  }
  for (const std::string& one : scene.findings) findings += "  " + one + '\n';
  if (findings.empty()) return {};
  return fmt::format("FAILED in seed {}\n{}{}", scene.seed, findings, stories);
}

struct WorldTally {
  int seeds = 0, failed = 0, kills = 0;
  std::size_t obligations = 0, tries = 0;
};

class Group {
 public:
  Group(const Options& options, std::uint64_t first, int count)
      : options_(options), folder_(options.folder / fmt::format("seed-{}", first)) {
    std::string toml = "[settlement]\nsend_begins_max_ms = 2000\nshutdown_grace_s = 1\n";
    for (int n = 0; n < count; ++n)
      toml += scenes_.emplace_back(first + static_cast<std::uint64_t>(n), n, banks_).settings(banks_.port());
    banks_.start();
    site_.emplace(SiteSettings{.folder = folder_,
                               .program_folder = options.program_folder,
                               .program = options.program,
                               .environment = options.environment,
                               .toml = toml});
  }

  /// Prints each failure.
  void run(WorldTally& tally) {
    site_->start();
    site_->await_ready();
    const auto written_off = play_all(tally.kills);
    const int failed_before = tally.failed;
    for (const Scene& scene : scenes_) report(scene, tally);
    if (const auto wrong = check_ledger(tally.failed == failed_before, written_off); !wrong.empty()) {
      fmt::print("FAILED in seed {} to {}\n  {}\n", scenes_.front().seed, scenes_.back().seed, wrong);
      tally.failed = std::max(tally.failed, failed_before + 1);
    }
    site_.reset();
    if (tally.failed == failed_before && !options_.keep) std::filesystem::remove_all(folder_);
  }

 private:
  /// Returns what the seeds have written off.
  std::int64_t play_all(int& kills) {
    for (Scene& scene : scenes_) {
      House house(*site_, fmt::format("accounts-{}", scene.seed));
      scene.open_accounts(house);
    }
    std::vector<std::future<std::int64_t>> plays;
    for (Scene& scene : scenes_)
      plays.push_back(std::async(std::launch::async, [this, &scene]() -> std::int64_t {
        try {
          House house(*site_, fmt::format("seed-{}", scene.seed));
          return play(scene, house, turns_);
        } catch (const Broken& e) {
          scene.findings.emplace_back(e.what());
          return 0;
        }
      }));
    kills += kill_now_and_then([&] {
      return std::ranges::all_of(plays,
                                 [](auto& one) { return one.wait_for(0s) == std::future_status::ready; });
    });
    std::int64_t written_off = 0;
    for (auto& one : plays) written_off += one.get();
    return written_off;
  }

  /// Once in each equal part of the wild turns. Returns how often it has killed.
  int kill_now_and_then(const std::function<bool()>& ended) {
    constexpr int for_kills = 102;
    // Few seeds take their turns so fast that three starts would leave no time to send.
    const int kills = std::clamp(static_cast<int>(scenes_.size()) / 3, 1, 3);
    auto chance = chance_of(scenes_.front().seed, 0, for_kills);
    const int part = wild_turns * static_cast<int>(scenes_.size()) / kills;
    for (int n = 0; n < kills; ++n) {
      const int turn = n * part + between(chance, 1, part);
      while (turns_ < turn && !ended()) std::this_thread::sleep_for(10ms);
      std::this_thread::sleep_for(std::chrono::milliseconds(between(chance, 0, 500)));
      if (const auto code = site_->ended())
        throw Broken(fmt::format("settled has ended by itself with {}", *code));
      site_->end(SIGKILL);
      site_->start();
    }
    return kills;
  }

  void report(const Scene& scene, WorldTally& tally) const {
    std::ofstream stories(folder_ / fmt::format("stories-{}.txt", scene.seed));
    for (const Obligation& obligation : scene.obligations) {
      stories << story_of(obligation);
      tally.tries += obligation.transfers.size();
    }
    ++tally.seeds;
    tally.obligations += scene.obligations.size();
    const auto failure = failure_of(scene);
    tally.failed += failure.empty() ? 0 : 1;
    fmt::print("{}", failure);
  }

  auto settlectl(std::vector<std::string> words) const {
    words.insert(words.begin(), options_.program_folder / "settlectl");
    return run_to_end(
        {.command = std::move(words), .environment = {"PATH=/usr/bin:/bin"}, .log = {}, .become = {}});
  }

  std::string check_cover() try {
    House house(*site_, "cover");
    auto proof = audit_cover(scenes_, house);
    constexpr std::string_view before_key = "\nkey\t";
    const auto key_at = proof.find(before_key) + before_key.size();
    const auto key = proof.substr(key_at, proof.find('\n', key_at) - key_at);
    const auto passes = [&, file = folder_ / "cover.evidence"] {
      std::ofstream(file) << proof;
      return settlectl({"evidence", "check", file, "--key", key}).code == 0;
    };
    if (!passes()) return "the proof of cover fails its check";
    proof.insert(proof.find_first_of("123456789", proof.find("owed")), "1");
    return passes() ? "a changed proof of cover passes its check" : "";
  } catch (const Broken& e) {
    return e.what();
  }

  /// What all seeds share: the suspense account, the cover, and `settlectl verify`. Empty if all are right.
  std::string check_ledger(bool seeds_passed, std::int64_t written_off) {
    std::int64_t in_suspense = 0;
    for (const json& account : House(*site_, "audit").list("/accounts?kind=suspense"))
      in_suspense -= francs_in(account, "balance");
    if (seeds_passed && in_suspense != written_off)
      return fmt::format("suspense has a loss of {}; the seeds have written off {}", in_suspense,
                         written_off);
    if (auto wrong = seeds_passed ? check_cover() : ""; !wrong.empty()) return wrong;
    const auto verified =
        settlectl({"verify", "--sandbox", "none", "--database-url", site_->endpoint().database_url});
    return verified.code == 0 ? "" : "verify says: " + verified.said;
  }

  const Options& options_;
  const std::filesystem::path folder_;
  std::list<Scene> scenes_;
  sandbox::HttpServer banks_{{}};  // after the scenes, whose mailboxes it serves
  std::optional<Site> site_;
  std::atomic<int> turns_ = 0;  // of all seeds
};
}  // namespace
}  // namespace settled::drill::world

namespace settled::drill {

int run_world(const Options& options) {
  const auto began = std::chrono::steady_clock::now();
  const auto seconds = [began] {
    return (std::chrono::steady_clock::now() - began) / std::chrono::seconds(1);
  };
  world::WorldTally tally;
  while (tally.seeds < options.seeds && (tally.failed == 0 || options.go_on)) {
    const auto first = options.first_seed + static_cast<std::uint64_t>(tally.seeds);
    world::Group(options, first, std::min(options.together, options.seeds - tally.seeds)).run(tally);
    if (const auto wrong = world::play_rails(options, first); !wrong.empty()) {
      fmt::print("FAILED with wallets, nettings or merchants, in seed {}\n  {}\n", first, wrong);
      ++tally.failed;
    }
    if (!options.quiet) fmt::print("{} of {} seeds, {} s\n", tally.seeds, options.seeds, seconds());
    std::fflush(stdout);
  }
  fmt::print("{} seeds, {} failed: {} obligations, {} tries at banks, {} kills, {} s\n", tally.seeds,
             tally.failed, tally.obligations, tally.tries, tally.kills, seconds());
  if (tally.failed == 0) return exit_ok;
  fmt::print("Logs and all stories are in {}. One seed again: --world --seeds 1 --first SEED\n",
             options.folder.string());
  return exit_failed;
}

}  // namespace settled::drill
