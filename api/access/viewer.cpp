#include "api/access/viewer.hpp"

#include "api/refusal_table.hpp"
#include "domain/bank.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "domain/settlements/tries.hpp"
#include "text/catalogue/banks/hub.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
/// Returns true if the sentence of this failure names balances, connectors, staff or entries of lists.
bool has_private_failure(const Settlement& s) {
  constexpr std::array codes{Errc::insufficient_funds, Errc::blocked_party,     Errc::resolved_not_executed,
                             Errc::cancelled,          Errc::risk_refused,      Errc::operator_funds,
                             Errc::booked_elsewhere,   Errc::rejected_in_review};
  const auto code = errc_from(s.failure_code);
  return code && (std::ranges::count(codes, *code) > 0 || (code == Errc::expired && has_window(s.order)));
}

bool has_private_sentence(const Reasons& reasons) {
  return std::ranges::any_of(reasons,
                             [](const Reason& one) { return row_of(one.kind).shown == ReasonRow::hidden; });
}

/// During a private review, the other reasons are left out too, because they are not what holds the order up.
Reasons without_private(Reasons reasons) {
  if (std::ranges::any_of(
          reasons, [](const Reason& one) { return row_of(one.kind).ended_by == ReasonRow::approvers; }))
    return {};
  std::erase_if(reasons, [](const Reason& one) { return row_of(one.kind).shown != ReasonRow::all; });
  return reasons;
}

/// Returns the note of a receipt (ledger/operations/order_opener.cpp) as a participant may see it. A note
/// that an earlier release has written has no reasons.
std::string without_private(const std::string& note) {
  auto object = json_value_from('{' + note + '}').value_or(JsonValue{});
  const auto waiting = std::ranges::find(object.below, "waiting", &JsonValue::name);
  if (waiting == object.below.end()) return note;
  const JsonValue* stored = waiting->member("reasons");
  const Reasons reasons = stored_reasons(stored ? json_text(*stored) : "");
  const bool is_private =
      text_of(*waiting, "for") != to_string(Waiting::window) || has_private_sentence(reasons);
  for (JsonValue& part : waiting->below) {
    if (part.name == "detail" && is_private) part.text.clear();
    if (part.name == "reasons")
      part.below = json_value_from(stored_form_of(without_private(reasons))).value_or(JsonValue{}).below;
  }
  JsonObject out;
  for (const JsonValue& member : object.below) out.raw(member.name, json_text(member));
  return std::string(out.members());
}

}  // namespace

Settlement for_partner(Settlement s, Lang lang) {
  if (has_private_failure(s) || has_private_sentence(s.reasons)) {
    const auto code = errc_from(s.failure_code);
    s.failure_detail = code ? title(*code, lang) : "";
    s.waiting_detail.clear();
    s.phrase.clear();
  }
  s.reasons = without_private(std::move(s.reasons));
  if (s.stopped == Stop::compliance) s.stopped = Stop::no;
  if (!s.opened_note.empty()) s.opened_note = without_private(s.opened_note);
  return s;
}

SettlementPtr as_seen(const Viewer& viewer, const SettlementPtr& s) {
  return viewer.of_the_house() ? s : SettlementPtr(for_partner(*s, viewer.lang));
}

PaymentView as_seen(const Viewer& viewer, PaymentView payment) {
  if (!viewer.of_the_house())
    for (Settlement& leg : payment.legs) leg = for_partner(std::move(leg), viewer.lang);
  return payment;
}

EventView for_partner(EventView event) {
  // A new member of an event is for the house, until somebody adds it here.
  constexpr std::array<std::string_view, 21> open{
      "status", "steps",   "obligation_id", "from_bank",      "to_bank",   "amount",  "currency",
      "code",   "waiting", "waited_for",    "bank_reference", "reference", "netting", "journal",
      "bank",   "kind",    "balance",       "threshold",      "floor",     "account", "payout"};
  const auto payload = json_value_from(event.payload);
  JsonObject out;
  if (payload)
    for (const JsonValue& member : payload->below)
      if (std::ranges::count(open, member.name) > 0 && member.kind != JsonKind::object)
        out.raw(member.name, json_text(member));
  event.payload = out.done();
  return event;
}

EventView without_freeze(EventView event) {
  if (!event.kind.starts_with("record.")) return event;
  const auto payload = json_value_from(event.payload).value_or(JsonValue{});
  event.about.clear();  // It names a party of a sanctions match.
  if (text_of(payload, "kind") != freeze_type.name) return event;
  JsonObject out;
  for (const JsonValue& member : payload.below)
    out.raw(member.name, member.name == "reason"                             ? R"("")"
                         : member.name == "before" || member.name == "value" ? "null"
                                                                             : json_text(member));
  event.payload = out.done();
  return event;
}

bool sees(const Viewer& viewer, const Settlement& s) {
  if (is_slice(s.order) || is_own_transfer(s.order)) return viewer.of_the_house();
  const auto& bank = viewer.bank;
  return bank.empty() || one_bank(bank, s.order.payer.bank) || one_bank(bank, s.order.payee.bank);
}

bool owns(const Viewer& viewer, const Settlement& s) {
  const auto& owner = viewer.owner;
  return owner.empty() || owner == s.order.owner ||
         (owner == s.order.payee_owner && s.status == Status::COMPLETED);
}

bool sees(const Viewer& viewer, const Account& account) {
  const auto& bank = viewer.bank;
  return bank.empty() || (one_bank(bank, account.bank) && account.kind == AccountKind::vostro) ||
         viewer.owner == account.owner;
}

bool pays(const Viewer& viewer, const SettlementOrder& order) {
  return viewer.bank.empty() || one_bank(viewer.bank, order.payer.bank);
}

bool may_disburse(const Viewer& viewer, const Settlement& s) {
  return viewer.scopes.has(Scope::transfers_write) && owns(viewer, s);
}

std::vector<std::string> parties_of(const Viewer& viewer) {
  if (viewer.of_the_house()) return {};
  return {viewer.bank, other_spelling(viewer.bank), '@' + viewer.owner};
}

void only_settlements_of(const Viewer& viewer, ListSettlements& question) {
  question.flows = flows_where([](const FlowRow& row) {
    return row.carrier != Carrier::ledger && !row.gives_back && !row.follows_refund &&
           row.kind != OrderKind::own_transfer;
  });
  question.only_bank = viewer.bank;
  // The beneficiary's bank is no party to a payout.
  if (!viewer.of_the_house()) std::erase(question.flows, Flow::payout_slice);
}

void only_transfers_of(const Viewer& viewer, ListSettlements& question) {
  question.flows = {Flow::transfer, Flow::refund, Flow::to_another_house};
  question.by_phone = true;
  question.only_owner = viewer.owner;
}

void only_activity_of(const Viewer& viewer, ListSettlements& question) {
  question.as_ordered = true;
  question.flows = flows_where([&](const FlowRow& row) {
    if (row.kind == OrderKind::own_transfer) return false;
    return row.carrier != Carrier::banks || viewer.scopes.has(Scope::settlements_read);
  });
  question.only_bank = viewer.bank;
  question.only_owner = viewer.owner;
}

void only_own(const Viewer& viewer, ListPayments& question) { question.only_owner = viewer.owner; }

void only_own(const Viewer& viewer, ListAccounts& question) {
  question.only_bank = viewer.bank;
  question.only_owner = viewer.owner;
}

void only_own(const Viewer& viewer, ReadTimeline& question) {
  question.only_bank = viewer.bank;
  question.only_owner = viewer.owner;
}

std::vector<std::string_view> allowed_actions(const Viewer& viewer, const Settlement& s,
                                              const Aftermath& after) {
  std::vector<std::string_view> allowed;
  if (viewer.scopes.has(Scope::settlements_write) && pays(viewer, s.order)) {
    if (!cannot_cancel(s)) allowed.emplace_back("cancel");
    if (!cannot_retry(s) && !after.replaced_by && !after.paid_late && !ended_as_paid_before(s) &&
        (!at_operators(s.order) || may_disburse(viewer, s)))
      allowed.emplace_back("retry");
  }
  if (viewer.scopes.has(Scope::operations_write) && !cannot_decide(ActionKind::resolve, "executed", s, after))
    allowed.emplace_back(final_status(s.status) ? "book" : "resolve");
  for (const auto& [kind, scope] : {std::pair(ActionKind::compensate, Scope::operations_write),
                                    {ActionKind::decide, Scope::compliance_write}})
    if (viewer.scopes.has(scope) && !cannot_decide(kind, "", s, after)) allowed.push_back(to_string(kind));
  return allowed;
}

std::optional<Refusal> speaks_for_another(const Client& client, const std::string& participant) {
  if (client.dfsp.empty() || client.dfsp == participant) return std::nullopt;
  return Refusal{Errc::forbidden, "/participantId",
                 say_hub("speaks_for_another", client.dfsp, excerpt(participant)), verbatim(client.dfsp)};
}
}  // namespace settled
