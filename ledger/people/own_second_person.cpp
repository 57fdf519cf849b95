// A payment above the sum of its participant's own rule waits for a second person of that participant. The
// decision is recorded as an action, but it is no release by the house: it covers no hit of the blocked list.
#include "domain/records/words.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/people/two_people.hpp"
#include "security/digest.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/orders.hpp"

#include <set>

namespace settled {
namespace {
bool waits_for(const Settlement& s, const std::string& participant) {
  return waits_only_for(s, ReasonKind::participant_limit) &&
         (participant.empty() || s.reasons.front().subject == participant);
}
}  // namespace

OperatorAction TwoPeople::own_action(const Settlement& s) {
  OperatorAction a{.id = {},
                   .kind = ActionKind::decide,
                   .settlement = s.id,
                   .verdict = "confirm",
                   .reason = "the participant's own rule",
                   .requested_by = s.caller,
                   .requested_at = s.created_at,
                   .covers = s.reasons};
  a.shown = shown_text(a, s);
  a.digest = sha256(a.shown);
  return a;
}

OwnApprovals TwoPeople::own_approvals(const ReadOwnApprovals& question) const {
  std::set<SettlementId> waiting;
  for (const SettlementId id : open_.waiting().under_review())
    if (waits_for(open_.at(id), question.participant)) waiting.insert(id);
  const auto account_of = [this](AccountId id) -> std::optional<Account> {
    const AccountRow* row = core_.accounts().find(id);
    return row ? std::optional(core_.accounts().whole(*row)) : std::nullopt;
  };
  OwnApprovals found;
  while (!waiting.empty()) {
    const SettlementPtr& s = open_.at(*waiting.begin());
    for (const SettlementPtr& slice : open_.reviewed_with(s)) waiting.erase(slice->id);
    if (s->id <= question.after) continue;
    if (std::ssize(found.all) == question.limit) {
      found.next = found.all.back().settlement->id;
      break;
    }
    // The receiver's name is not the participant's to read.
    const auto only_payer = [&](AccountId id) {
      return id == s->debit_account ? account_of(id) : std::nullopt;
    };
    found.all.push_back({s, own_action(s), payment_in_words(s, only_payer)});
  }
  return found;
}

ActionAnswered TwoPeople::decide_own(ActionId id, const ApproveAction& request, LedgerBatch& batch) {
  const SettlementPtr* found = open_.find(request.settlement);
  if (!found || !waits_for(*found, request.caller.participant))
    return {.refusal = {Errc::already_resolved, input::subject,
                        say_control("no_own_approval", request.settlement.text())}};
  auto all = open_.reviewed_with(*found);
  OperatorAction a = own_action(all.front());
  const bool declines = !request.declined_because.empty();
  if (auto refusal = declines ? steps_.ends_blindly() : cannot_approve(request, a))
    return {.refusal = std::move(*refusal)};

  // From here on it cannot fail.
  if (declines) {
    const Refusal why{Errc::cancelled, "",
                      say_order("cancelled_by", request.caller.client, request.declined_because)};
    for (SettlementPtr& one : all) one = steps_.fail_waiting(one, why, batch);
    return {.action = std::move(a), .settlement = all.front()};
  }
  a.id = id;
  a.state = ActionState::approved;
  a.approved_by = request.caller.client;
  a.approved_at = settings_.clock();
  PendingActions::add_approved(a, core_, batch);
  for (SettlementPtr& one : all) one = release(a, one, batch);
  return {.action = std::move(a), .settlement = all.front()};
}
}  // namespace settled
