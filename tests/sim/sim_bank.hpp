// A simulated bank with its own records, and an unreliable connection to it. Requests and answers may be lost
// or late, but only within the limits of the bank's Capability. Code that relies on no more than the
// Capability promises is safe. Code that relies on more fails in some runs. One fault goes beyond these
// limits: the bank may hide a payment that it has accepted.
#pragma once
#include "connectors/connector.hpp"
#include "tests/sim/verdict.hpp"
#include "tests/sim/virtual_actors.hpp"

#include <functional>
#include <map>
#include <string>

namespace settled::tests {

/// How often each fault happens, per thousand calls.
struct BankTrouble {
  int request_lost = 0;     // the bank gets no request, and we get no answer
  int answer_lost = 0;      // the bank gets the request and decides, but we get no answer
  int effect_late = 0;      // our call has ended, but its request arrives later
  int server_error = 0;     // 5xx, before or after executing
  int not_sent = 0;         // connection refused
  int refused = 0;          // the bank refuses the payment
  int accepted = 0;         // the bank accepts it, and executes it a while later
  int delivered_twice = 0;  // only if the bank is idempotent
  int slow = 0;             // the answer comes shortly before our time limit
  int inquiry_lost = 0;
  int hidden = 0;  // of the accepted ones: inquiries do not find it, for up to ten minutes
  int poisoned =
      0;  // of the payments: each send of it fails and pays nothing, also after the trouble is over
  bool down = false;  // every connection is refused
};

struct SimBankSettings {
  Capability capability;
  std::chrono::milliseconds send_begins_max{5'000}, send_lasts_max{5'000};
  /// True if the ledger has recorded that the bank accepted this settlement. Only then the bank hides it. An
  /// `accepted` that got lost on its way is no answer, and then the bank's promise must hold.
  std::function<bool(SettlementId)> knows_accepted = [](SettlementId) { return false; };
};

class SimBank final : public Connector {
 public:
  SimBank(VirtualActors& world, Verdict& verdict, SimBankSettings settings);

  std::string_view name() const override { return "bank"; }
  Capability capability() const override { return settings_.capability; }
  void send(const SettlementPtr& order, int attempt, std::int64_t not_after, Done done) override;
  void inquire(const SettlementPtr& order, Done done) override;

  /// What the bank knows about one of our references.
  struct Record {
    enum class State : std::uint8_t { unknown, working, executed, refused };
    State state = State::unknown;
    int arrivals = 0, executions = 0;
    Money amount;
    std::string creditor;
    int sends = 0;
    /// Until this time, an earlier send may still take effect.
    Micros doubtful_until = 0;
    Micros hidden_until = 0;
    enum class Poison : std::uint8_t { none, error, turned_away };
    Poison poison = Poison::none;
  };
  const std::map<std::string, Record>& records() const { return records_; }
  void execute(const std::string& reference, const Money& amount, const std::string& creditor);

  BankTrouble trouble;
  /// Effects that have left us and not arrived yet.
  int on_the_way = 0;

 private:
  struct Plan;
  Plan plan_send(Record::Poison poison);
  void arrive(const SettlementPtr& order, bool refuse, bool work_first);
  RailAnswer answer_of(const Record& record) const;

  VirtualActors& world_;
  Verdict& verdict_;
  SimBankSettings settings_;
  std::map<std::string, Record> records_;
};

}  // namespace settled::tests
