// The rounds of a drill. Load, faults and kills are drawn from the seed. Then all faults end, every order
// must become final, and the result is checked.
#pragma once
#include "tools/drill/judge.hpp"
#include "tools/drill/load.hpp"
#include "tools/drill/options.hpp"
#include "tools/drill/plan.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace settled::drill {

/// The clients that send orders while something happens. They have more orders than can be answered in that
/// time.
struct Crowd {
  int orders = 20'000, batch_max = 3, connections = 4;
  std::chrono::milliseconds pause{25};  // between the calls of a connection
};

struct Tally {
  int rounds = 0;
  std::map<std::string, int> kills;  // by kind
  std::int64_t orders = 0, completed = 0, failed = 0, rolled_back = 0, replays = 0, by_inquiry = 0,
               proofs = 0;
  std::int64_t bad = 0, pending = 0;
  int restarts = 0;
  std::chrono::milliseconds longest_gap{0};
  int longest_gap_round = 0;
  double seconds = 0;
  std::map<std::string, double> spent;  // seconds for each part of the rounds
};

struct Failure {
  int round = 0;
  std::string plan;
  std::string what;  // empty: see the findings
  std::vector<Finding> findings;
};

/// One ledger from its start to its end. Any test can use it for load, strikes and checks.
class Drill {
 public:
  explicit Drill(const SiteSettings& settings);

  Site& site() { return site_; }
  const Site& site() const { return site_; }
  History& history() { return history_; }
  const Town& town() const { return town_; }
  Tally& tally() { return tally_; }
  /// Starts all programs and opens the accounts.
  void open();
  /// For a row that counts what one bank and its connector do.
  void leave_out_operators() { town_.shop.clear(); }
  /// The load of a round: sends its orders while `strikes` happen. Returns when every order has a definite
  /// answer. Throws Broken after 30 s without progress.
  void load(const Plan& plan, std::mt19937_64 chance, int round, int orders);
  /// Sends orders until `action` has returned and every order has a definite answer.
  void under_load(int round, const std::function<void()>& action, const Crowd& crowd = {});
  /// Ends all faults, starts all programs, and waits until every order is final.
  void heal();
  /// Sends each key of this round once more. The id and the answer must be the same.
  void replay(int round, std::mt19937_64 chance);
  Judgement judge();
  /// Calls heal, replay and judge. Throws Broken if there are findings.
  void settle_up(int round);
  /// Ends settled normally. Throws Broken if this fails, or if a sanitizer has reported an error.
  void close();

  /// Starts settled with a failpoint, such as "before_commit1:kill@2". When this has ended the process, the
  /// next function that waits for it starts it again without the failpoint. `struck` is then true.
  void start_failing(const std::string& failpoint);
  bool struck() const { return struck_; }
  int struck_code() const { return struck_code_; }
  /// Waits until the failpoint has ended the process, and starts it again. Throws Broken after `most`.
  void await_struck(std::chrono::seconds most);
  /// Every other restart uses one of these failpoints.
  void use_failpoints(std::vector<std::string> names) { failpoints_ = std::move(names); }
  void strike(const Strike& strike, const Plan& plan, std::mt19937_64& chance);
  void set_faults(const Plan& plan);

 private:
  void await_progress();
  /// True if settled runs. False if its failpoint had ended it; it was started again. Throws Broken in all
  /// other cases.
  bool still_running();

  Site site_;
  History history_;
  Town town_;
  BankLog bank_;
  Tally tally_;
  std::vector<std::string> failpoints_;
  bool failing_ = false, struck_ = false;
  int struck_code_ = 0;
  Plan plan_;  // its faults are set again when the bank restarts
};

/// The names that `settled failpoints` prints. None if this build does not have the command.
std::vector<std::string> failpoints_of(const std::filesystem::path& program_folder);

int run_rounds(const Options& options);

}  // namespace settled::drill
