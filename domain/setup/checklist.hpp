// The set-up checklist: what a new installation still needs until a merchant's first payment is settled. The
// console and `settlectl doctor` show this one list. An outage is an alert, and opens no step again.
#pragma once
#include "domain/account.hpp"
#include "domain/concerns.hpp"
#include "domain/records/record.hpp"

namespace settled {

/// The record has the name of a step, and says whether that step is skipped.
extern const RecordType setup_step_type;

struct SetupFacts {
  /// An active connector.
  struct Connection {
    std::string name;
    bool reaches_wallets = false;
  };
  /// The wallet of the oldest settlement plan.
  struct Merchant {
    std::string id, name;
    AccountId wallet;
    bool has_collected = false;
    Money payable_now = {};
  };

  bool in_development = false, has_two_people = false;
  std::vector<Concern> alerts = {};
  std::vector<Connection> connections = {};
  std::vector<Account> accounts = {};  // ours at banks and operators, if they are open
  Records records = {};                // the proposals, and the kinds own_account and setup_step
  std::optional<Merchant> merchant = {};
  bool has_settled = false;
  std::string open_settlement = {};  // the id of a merchant's payout that has not ended
  Micros now = 0;
};

enum class StepState : std::uint8_t { open, waiting, done, skipped };
std::string_view to_string(StepState state);

/// What a person can do next. The console has a button for each.
enum class StepAction : std::uint8_t {
  none,
  invite,
  read_manual,
  connect,
  open_account,
  give_number,
  approve,
  mark_account,
  load_list,
  add_merchant,
  collect,
  record_deposit,
  settle,
  show_merchant,
  show_payout
};
std::string_view to_string(StepAction action);

struct StepFinding {
  StepState state = StepState::open;
  Text text;
  StepAction action = StepAction::none;
  std::string subject = {};     // of the action: KIND:NAME of a record, an account, a merchant or a payout
  std::string_view alert = {};  // that reports the same
};
struct SetupStep : StepFinding {
  std::string_view name;
  Text title;

  bool is_left() const { return state == StepState::open || state == StepState::waiting; }
};

std::vector<SetupStep> setup_checklist(const SetupFacts& facts);

}  // namespace settled
