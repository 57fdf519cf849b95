// A decision that needs two people: one proposes it, another one approves exactly the text that was shown.
#pragma once
#include "domain/digest.hpp"
#include "domain/ids.hpp"
#include "domain/settlements/reason.hpp"
#include "domain/sums.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

enum class ActionKind : std::uint8_t {
  resolve,     // did the bank pay? for a payment in doubt, or one that the bank does not finish
  compensate,  // gives the money of a completed settlement back
  decide,      // release or reject an order that is held for compliance
  recall,      // asks the bank to send a payment back; the verdict is the reason's code in ISO 20022
};
std::string_view to_string(ActionKind kind);
std::optional<ActionKind> action_kind_from(std::string_view text);

enum class ActionState : std::uint8_t { pending, approved, superseded, rejected };
std::string_view to_string(ActionState state);

struct OperatorAction {
  ActionId id;
  ActionKind kind = ActionKind::resolve;
  ActionState state = ActionState::pending;
  SettlementId settlement;
  std::string verdict;
  std::string reason;
  std::string bank_reference;
  std::string shown;                               // one line per fact; the second person reads it
  Digest digest{};                                 // SHA-256 of `shown`
  std::string requested_by, approved_by;           // approved_by: also the person who rejected it
  std::int64_t requested_at = 0, approved_at = 0;  // microseconds since 1970
  /// Of a decision about a list: all its settlements, in the order of `shown`. `settlement` is then none.
  std::vector<SettlementId> settlements = {};
  Sums totals = {};     // of these settlements
  Reasons covers = {};  // of a decision about an order in review: the reasons that were shown
};

/// The verdicts that a kind allows, for an error text: "executed, not_executed". Empty if it has none.
std::string_view allowed_verdicts(ActionKind kind);
bool verdict_allowed(ActionKind kind, std::string_view verdict);

}  // namespace settled
