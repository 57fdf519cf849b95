// Settlements of a payment scheme's hub (Mojaloop). Its participants pay one another outside the hub, for
// example by bank transfer, and say so with a notice. When enough of them have, the settlement is closed at
// the hub.
//
// These are the rules, without I/O. actors/hub/hub_settlement asks them what to do next.
#pragma once
#include "domain/hub/hub_policy.hpp"
#include "domain/ids.hpp"
#include "domain/money.hpp"
#include "domain/settlements/payment_outcome.hpp"
#include "text/time.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// As the hub spells them. Accounts have the same states, without SETTLING.
enum class HubState : std::uint8_t {
  PENDING_SETTLEMENT,
  PS_TRANSFERS_RECORDED,
  PS_TRANSFERS_RESERVED,
  PS_TRANSFERS_COMMITTED,
  SETTLING,  // some accounts are SETTLED
  SETTLED,
  ABORTED,
};
std::string_view to_string(HubState state);
constexpr PaymentOutcome outcome_of(HubState state) {
  return state == HubState::SETTLED   ? PaymentOutcome::succeeded
         : state == HubState::ABORTED ? PaymentOutcome::failed
                                      : PaymentOutcome::pending;
}
std::optional<HubState> hub_state_from(std::string_view text);
constexpr bool is_final(HubState state) { return state == HubState::SETTLED || state == HubState::ABORTED; }

/// An amount in a currency that domain/money.cpp does not have. No notice can name it.
struct UnknownMoney {
  std::string amount, currency;  // "-12.5", "XTS"
};

/// The numbers are the hub's own.
struct HubAccount {
  std::int64_t id = 0, participant = 0;
  std::string name;  // of the participant, such as mtn-ci
  HubState state = HubState::PENDING_SETTLEMENT;
  Money net;              // above zero: the participant owes it; below zero: the participant gets it
  std::int32_t rest = 0;  // what the hub has beyond `net`, as in HubAmount
  std::optional<UnknownMoney> unknown = {};  // in the place of `net`
};
struct HubSettlement {
  std::int64_t id = 0;
  HubState state = HubState::PENDING_SETTLEMENT;
  Micros created_at = 0;
  std::vector<HubAccount> accounts;
};

/// Which way the money went, from the participant's side.
enum class HubDirection : std::uint8_t { not_said, paid, received };
std::string_view to_string(HubDirection direction);
std::optional<HubDirection> hub_direction_from(std::string_view text);

enum class HubVerdict : std::uint8_t {
  unverified,  // the hub did not answer: the notice is kept, and checked when the hub does
  accepted,
  refused,
};
std::string_view to_string(HubVerdict verdict);
std::optional<HubVerdict> hub_verdict_from(std::string_view text);

/// The hub answers 500 to a longer reference.
inline constexpr std::size_t hub_reference_max = 50;

/// A participant says that it has settled.
struct HubNotice {
  Uuid id;
  std::int64_t settlement = 0;
  std::string participant;  // its name at the hub
  Money amount;             // above zero
  std::string reference;    // of the bank transfer. A participant uses each one for one notice
  HubDirection direction = HubDirection::not_said;
  std::string caller;
  Micros at = 0;
  HubVerdict verdict = HubVerdict::unverified;
  Text why = {};  // it was refused
  /// A statement that is evidence has a line with its reference and its amount.
  bool evidence = false;
};
/// True if the second one repeats the first. REQUIRES: participant and reference are the same.
bool repeats(const HubNotice& first, const HubNotice& second);

/// The notice that stands under the same reference of the same participant. Null: there is none, or it was
/// refused.
const HubNotice* standing_notice(const std::vector<HubNotice>& all, const HubNotice& asked);
/// The answer if that one is another notice. REQUIRES: it does not repeat it.
Refusal reference_taken(const HubNotice& before);
/// True if the same notice was refused already.
bool refused_before(const std::vector<HubNotice>& all, const HubNotice& asked);

/// Compares a notice with what the hub says, and with earlier notices. Errc::ok: they agree. Otherwise
/// hub_mismatch. If the hub's amount has a part of a minor unit, the notice may have it rounded up or down.
Refusal check_notice(const HubSettlement& settlement, const std::vector<HubNotice>& earlier,
                     const HubNotice& notice);

/// What one participant has to settle in one currency.
struct HubDue {
  std::string participant;
  Money net;               // as in HubAccount
  std::string reference;   // of the accepted notice
  Micros notified_at = 0;  // 0: there is no accepted notice
  bool by_itself = false;  // nothing is to be settled, so no notice is needed
  bool missing = false;    // the quorum waits for it
  std::int32_t rest = 0;   // as in HubAccount
};
struct HubProgress {
  std::vector<HubDue> dues;  // in the order of the names
  /// They have to settle in a currency that we do not know. Then there is never a quorum.
  std::vector<HubAccount> need_a_person = {};
  bool quorum = false;
};
/// Why only a person can close the settlement, a sentence for each account. Empty: notices can close it.
std::string why_a_person_is_needed(const HubSettlement& settlement);
HubProgress progress_of(const HubSettlement& settlement, const std::vector<HubNotice>& notices,
                        const HubPolicy& policy);

/// One call to the hub: all these accounts get the same state.
struct HubStep {
  struct Account {
    std::int64_t id = 0, participant = 0;
    std::string reference;  // of the notice; empty: there is none
  };
  std::int64_t settlement = 0;
  HubState to = HubState::PENDING_SETTLEMENT;
  std::vector<Account> accounts;
};
/// The hub takes all accounts to a state before the next one is allowed. Nothing: the settlement is over.
std::optional<HubStep> next_step(const HubSettlement& settlement, const std::vector<HubNotice>& notices);

/// A step for people to read.
struct HubStepTaken {
  std::int64_t number = 0;  // 1, 2, 3 …
  HubState to = HubState::PENDING_SETTLEMENT;
  Micros intended_at = 0, answered_at = 0;
  std::string answer;  // of the hub, in short
};

/// All that we know of a settlement of the hub.
struct HubCase {
  std::int64_t id = 0;
  HubSettlement hub = {};  // as it was read last
  Micros read_at = 0;      // 0: the hub has said nothing about it yet
  std::vector<HubNotice> notices = {};
  std::vector<HubStepTaken> steps = {};
  Micros quorum_at = 0;  // from then on it is closed, whatever else happens
  Micros reminded_at = 0, late_at = 0;
  std::string trouble = {};  // why it does not go on, as the hub says; empty: it does
};
/// 0: not known yet.
Micros cut_off_of(const HubCase& one, const HubPolicy& policy);

}  // namespace settled
