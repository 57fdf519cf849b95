#include "ledger/people/two_people.hpp"

#include "domain/records/decisions.hpp"
#include "domain/settlements/allowed.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/payer_charge.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/operations/break_operations.hpp"
#include "ledger/settlement_events.hpp"
#include "security/digest.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/catalogue/tries.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
/// A bank, a customer's wallet with its operator, or the account of our client.
std::string party(const SettlementOrder& order, const Party& side) {
  if (side.id && !side.account) return side.id.masked() + " at " + side.bank;
  if (side.phone && !stays_inside(order))
    return side.phone.masked() + (side.bank.empty() ? "" : " at " + side.bank);
  const auto named = bank_field(order, side);
  return named.empty() ? named_account(order).text() : named;
}

/// The payer is charged at most once for an obligation, and gets back no more than it has paid.
std::optional<Refusal> against_the_facts(const OperatorAction& a, const PastPayment& past) {
  const Settlement& s = past.settlement;
  const bool books_late = a.kind == ActionKind::resolve && final_status(s.status);
  if (!books_late && a.kind != ActionKind::compensate) return std::nullopt;
  const auto elsewhere = set_aside(past.history.facts, false);
  if (books_late ? elsewhere != 0 : elsewhere > 0)
    return Refusal{Errc::already_resolved, input::subject, say_try("given_to_another", s.id.text())};
  if (books_late) return charged_for_another(past.rivals, input::subject);
  for (const PaymentFact& fact : past.history.facts) {
    if (fact.kind == FactKind::differed && fact.account && fact.amount > 0)
      return Refusal{Errc::already_resolved, input::subject, say_try("given_to_another", s.id.text())};
    // No line of its own account has this debit: another bank has paid it, and a return comes there.
    if (fact.kind == FactKind::debited && fact.channel == FactChannel::statement && fact.bank_id.empty())
      return Refusal{Errc::illegal_transition, input::subject, say_try("bank_paid_after_all", s.id.text()),
                     say_try("close_its_break")};
  }
  const Position now = past.position(Reliance::with_lines);
  for (const UnnamedCredit& credit : past.unnamed_credits)
    if (!credit.closed && credit.amount == s.order.amount.minor && now.came_back == 0 &&
        !past.history.may_be_unpaid)
      return Refusal{Errc::illegal_transition, input::subject,
                     say_try("payer_has_such_a_credit", s.id.text(), credit.line),
                     say_try("wait_for_its_return")};
  // The money of a report that waits for people may have reached the payer another way.
  const auto waiting = std::min(undecided(past.history.facts), BreakOperations::unbooked_report(past));
  const auto back = waiting > 0 ? waiting : now.came_back - now.surplus;
  if (!can_come_back(s) || back <= 0 || (waiting <= 0 && back == s.order.amount.minor && s.fee == 0))
    return std::nullopt;
  return Refusal{
      Errc::illegal_transition, input::subject,
      say_try("return_is_no_compensation", format_for_people(back, s.order.amount.currency), s.id.text()),
      say_try("close_its_break")};
}

/// What suspense gives up when this is posted on our account at the bank. A late payment also takes its early
/// return: the facts then give that to the payer.
std::int64_t out_of_suspense(const PastPayment& past, const Posting& outside) {
  const Settlement& s = past.settlement;
  const bool books_late = s.status != Status::COMPLETED && can_come_back(s);
  return FactBook::in_suspense(past, outside) +
         (books_late ? FactBook::in_suspense(past, {outside.account, -outside.amount}) : 0);
}

ActionAnswered refused(const OperatorAction& action, const SettlementPtr& s, Refusal refusal) {
  return {.action = action, .settlement = s, .refusal = std::move(refusal)};
}
}  // namespace

std::string TwoPeople::shown_text(const OperatorAction& a, const Settlement& s) {
  std::string text = std::string(to_string(a.kind)) + ' ' + s.id.text();
  if (!a.verdict.empty()) text += " as " + a.verdict;
  if (!s.order.obligation_id.empty()) text += "\nobligation " + s.order.obligation_id;
  text += "\n" + format_amount(s.order.amount.minor, s.order.amount.currency) + ' ' +
          std::string(s.order.amount.currency.code()) + " from " + party(s.order, s.order.payer) + " to " +
          party(s.order, s.order.payee);
  if (a.kind == ActionKind::decide && is_slice(s.order))
    text += "\nfor all slices of " + s.order.payout.id.text() + " that are under review with it: up to " +
            format_for_people(s.order.payout.amount, s.order.amount.currency);
  // The bank may pay it while its recall waits for the second person.
  if (a.kind == ActionKind::recall)
    text += "\nreference " + s.reference;
  else
    text += "\nstatus " + std::string(to_string(s.status)) + ", sent " + std::to_string(s.attempts) +
            (s.attempts == 1 ? " time" : " times") + ", reference " + s.reference;
  if (!s.waiting_detail.empty()) text += "\n" + s.waiting_detail;
  if (!a.bank_reference.empty()) text += "\nbank reference " + a.bank_reference;
  text += "\nreason: " + a.reason + "\nasked for by " + a.requested_by;
  return text;
}

bool TwoPeople::can_be_recalled(const Settlement& s) const {
  if (at_operators(s.order) && !can_come_back(s)) return false;
  const auto rails = settings_.rails();
  const auto own = std::ranges::find(*rails, s.connector, &RailRule::connector);
  // Until the next start, a removed connector leaves a closed rule without terms.
  if (own != rails->end() && (own->open || own->terms.takes_files)) return own->terms.recalls;
  const auto bank = core_.accounts().at(s.credit_account).bank();
  return from_treasury(s.order) && std::ranges::any_of(*rails, [&](const RailRule& rail) {
           return rail.terms.recalls && one_bank(rail.terms.payouts.bank, bank);
         });
}

std::optional<Refusal> TwoPeople::does_not_fit(const OperatorAction& a, const PastPayment& past) const {
  const Settlement& s = past.settlement;
  if (a.kind == ActionKind::recall && !can_be_recalled(s))
    return Refusal{Errc::illegal_transition, input::subject, say_payout("cannot_recall", s.connector),
                   say_payout("ask_the_bank_yourself")};
  const Position now = final_status(s.status) ? past.position(Reliance::with_lines) : Position{};
  const Aftermath after{
      .may_be_paid = past.history.may_be_paid || breaks_.find(Breaks::late_success, s.id) ||
                     is_debited(past.history.facts),
      .may_be_unpaid = past.history.may_be_unpaid || breaks_.find(Breaks::late_refusal, s.id),
      .goes_on = (collects(s.order) || out_of_transit(s.order)) && open_.opened_after(s.id)->id,
      .has_surplus = now.surplus > 0 && now.came_back < now.surplus + s.returned};
  if (auto refusal = cannot_decide(a.kind, a.verdict, s, after)) return refusal;
  if (past.own)
    if (auto refusal = has_gone_for_good(
            *past.own,
            after.may_be_unpaid || breaks_.has_unbooked_credit(s.credit_account, s.order.amount.minor)))
      return refusal;
  return against_the_facts(a, past);
}

ActionAnswered TwoPeople::propose(ActionId id, const ProposeAction& request, const PastPayment& past,
                                  LedgerBatch& batch) {
  const SettlementPtr& settlement = past.settlement;
  const Settlement& s = settlement;
  if (!verdict_allowed(request.kind, request.verdict))
    return {.refusal = {Errc::invalid_value, input::verdict, say("not_allowed", request.verdict),
                        verbatim(std::string(allowed_verdicts(request.kind)))}};
  OperatorAction a{.id = id,
                   .kind = request.kind,
                   .settlement = s.id,
                   .verdict = request.verdict,
                   .reason = request.reason,
                   .bank_reference = request.bank_reference,
                   .requested_by = request.caller.client,
                   .requested_at = settings_.clock()};
  if (auto refusal = does_not_fit(a, past)) return {.settlement = settlement, .refusal = std::move(*refusal)};

  // From here on it cannot fail.
  if (a.kind == ActionKind::decide) a.covers = s.reasons;
  a.shown = shown_text(a, s);
  a.digest = sha256(a.shown);
  if (const OperatorAction* older = actions_.of(s.id))
    actions_.supersede(*older, a.requested_at, core_, batch);
  actions_.add(a, core_, batch);
  return {.action = std::move(a), .settlement = settlement};
}

std::optional<Refusal> TwoPeople::cannot_approve(const ApproveAction& request, const OperatorAction& a) {
  if (auto refusal = cannot_be_second(request.caller, a.requested_by, a.requested_at)) return refusal;
  if (request.digest != a.digest)
    return Refusal{Errc::digest_mismatch, input::digest, say_decision("another_digest"),
                   say_decision("digest_of_action")};
  return std::nullopt;
}

ActionAnswered TwoPeople::approve(JournalId journal, const ApproveAction& request, PastPayment past,
                                  LedgerBatch& batch) {
  const SettlementPtr settlement = past.settlement;
  const Settlement& s = settlement;
  const OperatorAction a = *pending_action(request);
  auto cannot = cannot_approve(request, a);
  if (cannot && cannot->code == Errc::same_person) return refused(a, settlement, std::move(*cannot));
  if (auto refusal = does_not_fit(a, past)) return refused(a, settlement, std::move(*refusal));
  if (cannot) return refused(a, settlement, std::move(*cannot));
  if (a.kind == ActionKind::decide ? a.covers != s.reasons : shown_text(a, s) != a.shown)
    return refused(a, settlement, {Errc::digest_mismatch, input::digest, say_decision("changed_since")});
  switch (a.kind) {
    case ActionKind::compensate:
      return compensate(journal, a, request.caller.client, past, batch);
    case ActionKind::recall:
      return recall(a, request.caller.client, settlement, batch);
    case ActionKind::decide:
      return a.verdict == "reject" ? reject_reviewed(a, request.caller.client, settlement, batch)
                                   : release_reviewed(a, request.caller.client, settlement, batch);
    case ActionKind::resolve:
      return next(s.status, Event::book) ? book_late(a, request.caller.client, past, batch)
                                         : resolve_doubt(a, request.caller.client, settlement, batch);
  }
  ensure(false, "each kind of action has its function");
  return {};
}

std::optional<Refusal> TwoPeople::closed_account_of(const Settlement& s) const {
  for (const AccountId id : {s.debit_account, s.credit_account})
    if (const AccountRow& a = core_.accounts().at(id); a.status != AccountStatus::open)
      return Refusal{Errc::account_closed, "", say_account("account_closed", id.text(), a.bank()),
                     say_account("reopen_account", id.text())};
  return std::nullopt;
}

void TwoPeople::record_approval(OperatorAction& a, const std::string& approver, LedgerBatch& batch) {
  a.state = ActionState::approved;
  a.approved_by = approver;
  a.approved_at = settings_.clock();
  actions_.end(a, a.approved_at, core_, batch);
}

std::optional<Refusal> TwoPeople::cannot_post(const Postings& all, const PastPayment& past) const {
  const AccountId outside = facts_.outside_posting(past.settlement).value_or(Posting{}).account;
  Postings rest;
  for (const Posting& one : all)
    rest.add({one.account, one.amount - (one.account == outside ? out_of_suspense(past, one) : 0)});
  return funds_.cannot_post(rest);
}

void TwoPeople::post_after_suspense(const Postings& all, const Uuid& journal, std::string_view what,
                                    PastPayment& past, LedgerBatch& batch) {
  const AccountId outside = facts_.outside_posting(past.settlement).value_or(Posting{}).account;
  for (const Posting& one : all)
    if (const auto there = one.account == outside ? out_of_suspense(past, one) : 0; there != 0)
      facts_.set_aside(past, {.channel = FactChannel::people, .amount = -there},
                       correction_of(past.settlement->id, what), batch);
  core_.post(all, journal, settings_.clock(), batch);
}

// Gives the money of a completed payment back in our ledger.
ActionAnswered TwoPeople::compensate(JournalId journal, OperatorAction a, const std::string& approver,
                                     PastPayment& past, LedgerBatch& batch) {
  const SettlementPtr settlement = past.settlement;
  const Settlement& s = settlement;
  if (auto refusal = closed_account_of(s)) return refused(a, settlement, std::move(*refusal));
  // If the payee's bank has its account here, the money must still be there.
  const Postings back = reversed(postings(s));
  for (const Posting& posting : back)
    if (auto refusal = posting.amount > 0 ? funds_.customers().frozen(posting) : std::nullopt)
      return refused(a, settlement, std::move(*refusal));
  if (auto refusal = cannot_post(back, past)) {
    refusal->field.clear();  // the approval has no field with the amount
    return refused(a, settlement, std::move(*refusal));
  }

  // From here on it cannot fail.
  record_approval(a, approver, batch);
  Settlement compensated = s;
  compensated.compensated_by = journal;
  const SettlementPtr row(std::move(compensated));
  post_after_suspense(back, journal.uuid, "compensation", past, batch);
  if (s.order.flow == Flow::repayment) batch.repaid.push_back({s.order.parent, -s.order.amount.minor});
  batch.compensations.push_back({journal, row, a.id, a.reason, a.approved_at});
  core_.event(batch, a.approved_at, "settlement.compensated", row->id.uuid,
              JsonObject{}
                  .text("journal", journal.text())
                  .text("amount", format_amount(row->order.amount.minor, row->order.amount.currency))
                  .text("currency", row->order.amount.currency.code())
                  .text("reason", a.reason)
                  .done());
  constexpr auto given_back = "the money was given back to the payer";
  for (const char* kind : {Breaks::late_refusal, difference::returned})
    steps_.end_break(kind, row->id.uuid, approver, given_back, batch);
  // Nobody has decided these, so the next comparison opens one again if more has come back.
  for (const char* kind : {difference::returned, difference::not_at_bank})
    for (const Uuid& item : breaks_.subjects_with(kind, row->id))
      steps_.end_break(kind, item, std::string(runtime_client), given_back, batch);
  steps_.open_successor(row, batch);
  return {.action = std::move(a), .settlement = row};
}

ActionAnswered TwoPeople::reject_reviewed(OperatorAction a, const std::string& approver,
                                          const SettlementPtr& s, LedgerBatch& batch) {
  if (auto refusal = steps_.ends_blindly()) return refused(a, s, std::move(*refusal));

  // From here on it cannot fail.
  record_approval(a, approver, batch);
  auto why = Text::from_stored(s->phrase).value_or(verbatim(s->waiting_detail));
  const auto code = code_after_rejection(a.covers);
  const auto rejected =
      is_own_transfer(s->order)
          ? Refusal{Errc::cancelled, "", say_order("cancelled_by", a.requested_by, a.reason)}
          : Refusal{code, "", say_order("rejected_for_compliance", std::move(why), a.reason)};
  auto all = open_.reviewed_with(s);
  for (SettlementPtr& one : all) one = steps_.fail_waiting(one, rejected, batch);
  return {.action = std::move(a), .settlement = all.front()};
}

// The order gets its turn with the next look at the queue, and is checked again then.
ActionAnswered TwoPeople::release_reviewed(OperatorAction a, const std::string& approver,
                                           const SettlementPtr& s, LedgerBatch& batch) {
  // There is nothing to check but what `approve` has checked. From here on it cannot fail.
  record_approval(a, approver, batch);
  auto all = open_.reviewed_with(s);
  // Further payouts to this beneficiary need no review once the approvers have read all its refusals.
  const auto is_covered = [&a](SettlementId id) {
    return std::ranges::count(a.covers, Reason{ReasonKind::beneficiary_refused, id.text()}) > 0;
  };
  if (const auto refusals = open_.refused_to(s->order.payee.id);
      !refusals.empty() && std::ranges::all_of(refusals, is_covered)) {
    batch.refused_slices.push_back({{}, s->order.payee.id});
    open_.forget_refused(s->order.payee.id);
  }
  for (SettlementPtr& one : all) {
    open_.note_approved(one->id, a.covers);
    one = release(a, one, batch);
  }
  return {.action = std::move(a), .settlement = all.front()};
}

// The release covers no reason. So the payment is stopped again at its turn if the clearing is revoked.
ActionAnswered TwoPeople::release_cleared(ActionId id, const Record& clearing, const SettlementPtr& s,
                                          LedgerBatch& batch) {
  OperatorAction a{.id = id,
                   .kind = ActionKind::decide,
                   .state = ActionState::approved,
                   .settlement = s->id,
                   .verdict = "release",
                   .reason = "false positive: " + clearing.reason,
                   .requested_by = clearing.changed_by,
                   .approved_by = clearing.approved_by,
                   .requested_at = clearing.at,
                   .approved_at = settings_.clock()};
  a.shown = shown_text(a, s);
  a.digest = sha256(a.shown);
  PendingActions::add_approved(a, core_, batch);
  auto released = release(a, s, batch);
  return {.action = std::move(a), .settlement = std::move(released)};
}

SettlementPtr TwoPeople::release(const OperatorAction& a, const SettlementPtr& s, LedgerBatch& batch) {
  if (const OperatorAction* other = actions_.of(s->id))
    actions_.supersede(*other, a.approved_at, core_, batch);
  Settlement released = s;
  if (expiry_of(s) != 0) released.next_cut_off = 0;
  if (const Reason* own = find_reason(s->reasons, ReasonKind::participant_limit);
      own && s->reasons.size() > 1) {
    set_reasons(released, {{*own, {.detail = say_control("own_second_person", s->caller, own->subject)}}});
    core_.event(batch, a.approved_at, "settlement.waiting", s->id.uuid, waiting_payload(released));
  } else {
    released.status = next(s->status, Event::postpone).value();
    FoundReasons reasons{found_reason(ReasonKind::next_turn, "",
                                      say_order("released_by", a.requested_by, a.approved_by, a.reason))};
    if (s->release_at > a.approved_at) reasons.insert(reasons.begin(), closed_window(s->order, {}));
    set_reasons(released, reasons);
    core_.event(
        batch, a.approved_at, event_kind(released.status), s->id.uuid,
        JsonObject{}.text("status", to_string(released.status)).raw("steps", R"(["PENDING"])").done());
  }
  SettlementPtr row(std::move(released));
  batch.change_again(row, s->status);
  open_.keep(row);
  return row;
}

/// The connector's file sender finds the approved action. If the payment has left, it asks the bank, and no
/// money moves until it comes back. Otherwise it keeps the payment out of its files.
ActionAnswered TwoPeople::recall(OperatorAction a, const std::string& approver, const SettlementPtr& s,
                                 LedgerBatch& batch) {
  // There is nothing to check but what `approve` has checked. From here on it cannot fail.
  record_approval(a, approver, batch);
  core_.event(batch, a.approved_at, "settlement.recalled", s->id.uuid,
              JsonObject{}.text("code", a.verdict).text("reason", a.reason).done());
  auto recalled = steps_.stop(s, Stop::recalled, batch);
  if (const PayoutId payout = s->order.payout.id; payout && a.verdict == "FRAD")
    steps_.stop_where([&](const Settlement& other) { return other.order.payout.id == payout; },
                      Stop::recalled, batch);
  return {.action = std::move(a), .settlement = std::move(recalled)};
}

// Two people know whether the bank has paid a payment in doubt.
ActionAnswered TwoPeople::resolve_doubt(OperatorAction a, const std::string& approver, const SettlementPtr& s,
                                        LedgerBatch& batch) {
  // There is nothing to check but what `approve` has checked. From here on it cannot fail.
  record_approval(a, approver, batch);
  auto ended = end_as_decided(a, s, batch);
  return {.action = std::move(a), .settlement = std::move(ended)};
}

SettlementPtr TwoPeople::end_as_decided(const OperatorAction& a, const SettlementPtr& s, LedgerBatch& batch) {
  const bool executed = a.verdict == "executed";
  AdvanceSettlement step{.id = s->id, .path = {executed ? Event::confirm : Event::reject}};
  if (executed) {
    step.attempt.answer.bank_reference = a.bank_reference;
    step.booked_by = a.id;
  } else {
    step.failure_code = to_string(Errc::resolved_not_executed);
    step.failure_detail = say_order("decided_not_executed", a.requested_by, a.approved_by, a.reason);
  }
  auto moved = steps_.advance(step, batch);
  ensure(moved && moved->advanced, "a doubt can be resolved");
  return std::move(moved.value().settlement);
}

// The bank has paid although the settlement was ROLLED_BACK: posts the entries after all, and closes the
// break that reported it.
ActionAnswered TwoPeople::book_late(OperatorAction a, const std::string& approver, PastPayment& past,
                                    LedgerBatch& batch) {
  const SettlementPtr settlement = past.settlement;
  const Settlement& s = settlement;
  if (fills_a_float(s.order)) {  // its client knows it as failed, so the money goes back to the customer
    record_approval(a, approver, batch);
    steps_.send_back_late_money(settlement, {.answer = {.bank_reference = a.bank_reference}}, batch);
    return {.action = std::move(a), .settlement = batch.changed.back().settlement};
  }
  if (auto refusal = closed_account_of(s)) return refused(a, settlement, std::move(*refusal));
  SettlementPtr next_try;
  if (out_of_transit(s.order)) {
    next_try = open_.opened_after(s.id);
    if (!next_try->id || !holds_nothing(next_try->status))
      return refused(a, settlement,
                     {Errc::illegal_transition, input::subject, say_decision("money_went_back", s.id.text()),
                      say_control("close_with_difference")});
  }
  if (auto refusal = cannot_post(postings(s), past)) return refused(a, settlement, std::move(*refusal));

  // From here on it cannot fail.
  record_approval(a, approver, batch);
  const Micros now = a.approved_at;
  Settlement paid = s;
  paid.status = next(s.status, Event::book).value();
  steps_.count_turnover(paid, now, batch);
  paid.confirmed_at = paid.finalized_at = now;
  paid.last_outcome = to_string(Outcome::completed);
  if (!a.bank_reference.empty()) paid.bank_reference = a.bank_reference;
  paid.failure_code.clear();
  set_failure_detail(paid, {});
  if (next_try->id) {
    steps_.end_waiting(next_try, {Errc::cancelled, "", say_decision("paid_after_all", s.id.text())}, batch);
    steps_.end_transit(next_try->id, batch);
  }
  post_after_suspense(postings(s), s.id.uuid, "booking", past, batch);
  SettlementSteps::count_repayment(s, batch);
  if (!core_.lowering(s).empty()) batch.booked_late.push_back({s.id, now});
  core_.event(batch, now, event_kind(paid.status), s.id.uuid,
              JsonObject{}
                  .text("status", to_string(paid.status))
                  .raw("steps", R"(["COMPLETED"])")
                  .text("booked_by", a.id.text())
                  .text("reason", a.reason)
                  .done());
  SettlementPtr row(std::move(paid));
  batch.changed.push_back({row, s.status});
  for (const char* kind : {Breaks::late_success, Breaks::payer_owes})
    steps_.end_break(kind, s.id.uuid, a.approved_by, "booked by " + a.id.text() + ": " + a.reason, batch);
  steps_.open_successor(row, batch, true);
  past.settlement = row;
  fact_operations_.settle(past, batch);
  return {.action = std::move(a), .settlement = past.settlement};
}

ActionAnswered TwoPeople::reject_action(const RejectAction& request, LedgerBatch& batch) {
  const OperatorAction* pending = actions_.find({.action = request.action});
  if (!pending)
    return {.refusal = {Errc::already_resolved, input::subject,
                        say_decision("nothing_to_approve", request.action.text()),
                        say_decision("a_pending_action")}};

  // From here on it cannot fail.
  OperatorAction rejected = *pending;
  rejected.state = ActionState::rejected;
  rejected.approved_by = request.caller.client;
  rejected.approved_at = settings_.clock();
  actions_.end(rejected, rejected.approved_at, core_, batch, request.reason);
  return {.action = std::move(rejected)};
}
}  // namespace settled
