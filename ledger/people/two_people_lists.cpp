// One decision of two people about a list of payments in doubt. The second person approves exactly the list
// that both have seen. A payment that has changed since then is left out.
#include "domain/settlements/allowed.hpp"
#include "ledger/people/two_people.hpp"
#include "security/digest.hpp"
#include "text/catalogue/decisions.hpp"

namespace settled {
namespace {
/// Facts that cannot change while the payment stays in doubt, unless it is sent again.
std::string line_of(const Settlement& s) {
  return s.id.text() + "  " + format_for_people(s.order.amount.minor, s.order.amount.currency) + " from " +
         s.order.payer.bank + " to " + s.order.payee.bank + "\n  " + s.order.obligation_id + ", sent " +
         std::to_string(s.attempts) + (s.attempts == 1 ? " time" : " times") + ", reference " + s.reference;
}

std::string payments(std::int64_t count) {
  return std::to_string(count) + (count == 1 ? " payment" : " payments");
}

/// What the second person reads and approves by its digest.
std::string shown_list(const OperatorAction& a, const std::vector<SettlementPtr>& rows) {
  std::string text = "resolve " + payments(a.totals.count()) + " as " + a.verdict;
  for (const Sum& sum : a.totals.amounts)
    text += "\n" + format_for_people(sum.minor, sum.currency) + " in " + payments(sum.count);
  text += "\nreason: " + a.reason + "\nasked for by " + a.requested_by + "\n";
  for (const Settlement& s : rows) text += "\n" + line_of(s);
  return text;
}

Sums totals_of(const std::vector<SettlementPtr>& rows) {
  Sums totals;
  for (const Settlement& s : rows) totals.add({s.order.amount.currency, s.order.amount.minor, 1});
  return totals;
}

/// Why a payment is in no doubt that people could end.
std::optional<Refusal> no_doubt(const Settlement& s) {
  auto refusal = cannot_decide(ActionKind::resolve, "", s, {});
  if (refusal) refusal->field.clear();
  return refusal;
}
}  // namespace

ActionAnswered TwoPeople::propose_list(ActionId id, const ProposeAction& request,
                                       const std::vector<SettlementPtr>& rows, LedgerBatch& batch) {
  ActionAnswered answer;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    auto refusal = no_doubt(rows[i]);
    if (!refusal) continue;
    refusal->field = std::string(input::settlements) + '/' + std::to_string(i);
    if (answer.parts.empty()) answer.refusal = *refusal;
    answer.parts.push_back({rows[i], std::move(*refusal)});
  }
  if (!answer.parts.empty()) return answer;

  // From here on it cannot fail.
  OperatorAction a{.id = id,
                   .kind = request.kind,
                   .settlement = {},
                   .verdict = request.verdict,
                   .reason = request.reason,
                   .bank_reference = {},
                   .shown = {},
                   .requested_by = request.caller.client,
                   .approved_by = {},
                   .requested_at = settings_.clock(),
                   .settlements = request.settlements,
                   .totals = totals_of(rows)};
  a.shown = shown_list(a, rows);
  a.digest = sha256(a.shown);
  if (const OperatorAction* oldest = actions_.list_to_drop())
    actions_.supersede(*oldest, a.requested_at, core_, batch);
  actions_.add(a, core_, batch);
  answer.action = std::move(a);
  return answer;
}

ActionAnswered TwoPeople::approve_list(const ApproveAction& request, const std::vector<SettlementPtr>& rows,
                                       LedgerBatch& batch) {
  OperatorAction a = *pending_action(request);
  if (auto refusal = cannot_approve(request, a))
    return {.action = std::move(a), .refusal = std::move(*refusal)};
  ActionAnswered answer;
  bool any = false;
  for (const SettlementPtr& s : rows) {
    Refusal refusal = no_doubt(s).value_or(Refusal{});
    if (refusal.code == Errc::ok && a.shown.find('\n' + line_of(s)) == std::string::npos)
      refusal = {Errc::digest_mismatch, "", say_decision("list_changed", s->id.text())};
    any = any || refusal.code == Errc::ok;
    answer.parts.push_back({s, std::move(refusal)});
  }
  if (!any) {
    answer.action = std::move(a);
    answer.refusal = {Errc::already_resolved, "", say_decision("list_is_over")};
    return answer;
  }

  // From here on it cannot fail.
  a.totals = totals_of(rows);
  record_approval(a, request.caller.client, batch);
  for (auto& [settlement, refusal] : answer.parts)
    if (refusal.code == Errc::ok) settlement = end_as_decided(a, settlement, batch);
  answer.action = std::move(a);
  return answer;
}
}  // namespace settled
