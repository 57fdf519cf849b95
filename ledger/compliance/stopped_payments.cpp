#include "ledger/compliance/stopped_payments.hpp"

#include "domain/records/json_fields.hpp"
#include "domain/settlements/reasons.hpp"
#include "text/catalogue/house/work.hpp"

#include <set>

namespace settled {
namespace {
/// A payment about which somebody has requested a decision waits for that decision.
bool waits_only_for_matches(const LedgerBook& book, const Settlement& s) {
  return s.waiting == Waiting::compliance &&
         std::ranges::count(s.reasons, ReasonKind::sanctions_match, &Reason::kind) == std::ssize(s.reasons) &&
         !book.people.pending_action({.settlement = s.id});
}

/// Returns true if the payment has this match, no other one holds, and the hits explain each of its reasons.
bool is_only_match(const Settlement& s, const std::vector<PartyHit>& hits, const std::string& match) {
  const auto explains = [&](const Reason& reason) {
    return std::ranges::any_of(hits, [&](const PartyHit& one) { return one.hit.subject == reason.subject; });
  };
  return std::ranges::count(hits, match, &PartyHit::id) > 0 && std::ranges::all_of(s.reasons, explains) &&
         std::ranges::none_of(hits, [&](const PartyHit& one) { return one.holds() && one.id != match; });
}
}  // namespace

StoppedPayments stopped_payments(const LedgerBook& book, const ReadStoppedPayments& question) {
  // To screen a payment takes far longer than to compare its parties.
  std::set<std::string> matches, parties;
  for (const std::string& match : question.matches)
    if (const Record* proposal = book.records().records().proposed(namesake_type.name, match)) {
      matches.insert(match);
      parties.insert(text_of(json_value_from(proposal->value).value_or(JsonValue{}), "party"));
    }
  const Screener& screener = book.checks.screener;
  StoppedPayments found;
  for (const SettlementId id : book.open_orders().waiting().under_review()) {
    const Settlement& s = book.open_orders().at(id);
    if (!waits_only_for_matches(book, s) ||
        std::ranges::none_of(screener.names_of(s),
                             [&](const ScreenedName& name) { return parties.contains(name.party); }))
      continue;
    const HitsFound screened = screener.hits_of(s);
    const auto holding = std::ranges::find_if(screened.hits, &PartyHit::holds);
    if (holding != screened.hits.end() && matches.contains(holding->id) &&
        is_only_match(s, screened.hits, holding->id))
      found.by_match[holding->id].push_back({s.id, s.order.amount, screened.payer, screened.payee});
  }
  for (auto& [match, payments] : found.by_match) std::ranges::sort(payments, {}, &StoppedPayments::One::id);
  return found;
}

ActionAnswered release_after_clearing(LedgerBook& book, ActionId id, const ApproveAction& request,
                                      LedgerBatch& batch) {
  const Record* clearing =
      book.records().records().in_force(namesake_type.name, request.cleared_match, at_any_time);
  const SettlementPtr* s = book.open_orders().find(request.settlement);
  if (!clearing || clearing->approved_by != request.caller.client || !s ||
      !waits_only_for_matches(book, *s) ||
      !is_only_match(*s, book.checks.screener.hits_of(**s).hits, request.cleared_match))
    return {
        .refusal = {Errc::already_resolved, "", say_work("work_not_only_match", request.settlement.text())}};
  return book.people.release_cleared(id, *clearing, SettlementPtr(*s), batch);
}

}  // namespace settled
