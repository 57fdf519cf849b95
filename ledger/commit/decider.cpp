#include "ledger/commit/decider.hpp"

#include "domain/access/access_key.hpp"
#include "domain/archived.hpp"
#include "domain/books/own_words.hpp"
#include "domain/reconciliation/differences.hpp"
#include "domain/records/decisions.hpp"
#include "domain/recovery/recovery_records.hpp"
#include "domain/rules/funding.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/commit/run_decider.hpp"
#include "ledger/compliance/stopped_payments.hpp"
#include "ledger/recovery/recovery_operations.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/tries.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace settled {
namespace {
/// Calls `decide`, and adds to its answer each settlement that it has opened and that has not ended.
auto with_successors(const LedgerBatch& batch, auto decide) {
  const auto before = batch.opened.size();
  auto answer = decide();
  for (const OpenedRow& row : std::span(batch.opened).subspan(before))
    if (!final_status(row.settlement->status)) answer.successors.push_back(row.settlement);
  return answer;
}

/// What a key stands for: in this batch, otherwise in the database.
template <class Known, class Find>
const Known* find_key(const std::string& key, std::unordered_map<std::string, Known>& here, Find find) {
  if (const auto at = here.find(key); at != here.end()) return &at->second;
  auto stored = find();
  return stored ? &here.emplace(key, *std::move(stored)).first->second : nullptr;
}
}  // namespace

QueuedRequests Decider::decide_all() {
  std::vector<const OpenSettlements*> with_orders;
  std::size_t orders = 0;
  for (const auto& request : batch_.requests)
    if (request->orders) {
      with_orders.push_back(request->orders);
      orders += request->orders->items.size();
    }
  batch_.rows.reserve(orders);
  batch_.opened.reserve(orders);
  orders_.find_known_keys(with_orders);
  std::vector<std::unique_ptr<QueuedRequest>*> waiting;
  for (auto& request : batch_.requests) {
    const auto booked = batch_.rows.fundings.size();
    if (is_closed_ || !request->decide(*this)) waiting.push_back(&request);
    for (const FundingRow& row : std::span(batch_.rows.fundings).subspan(booked))
      if (row.caller != runtime_client) book_.recovery.use_up(row.reference);
  }
  book_.reversals.collect_debts(batch_.rows);
  QueuedRequests for_next_batch;
  if (waiting.empty()) return for_next_batch;
  for (auto* request : waiting) for_next_batch.push_back(std::move(*request));
  std::erase(batch_.requests, nullptr);
  return for_next_batch;
}

std::optional<SettlementFound> Decider::advance(const AdvanceSettlement& request) {
  if (!may_step(request.id)) return std::nullopt;
  if (auto moved = book_.steps.advance(request, batch_.rows)) {
    if (!request.warning.empty())
      book_.break_operations.warn_of_failure({new_id_()}, moved->settlement, request.warning, batch_.rows);
    return moved;
  }
  auto ended = store_.find(request.id);
  if (!ended) return SettlementFound{};
  const Outcome said = request.attempt.answer.outcome;
  const bool may_be_news =
      (said == Outcome::completed || said == Outcome::rejected) && (*ended)->status != Status::COMPLETED;
  auto past = may_be_news ? past_of(*ended) : PastPayment{{*ended}};
  auto goes_back = book_.break_operations.compare_late_answer({new_id_()}, past, request.attempt,
                                                              was_told(request.id), batch_.rows);
  if (request.ends_watch && !goes_back->id)
    book_.break_operations.end_watch(*ended, request.attempt, batch_.rows);
  return SettlementFound{.found = true, .settlement = std::move(*ended), .next = std::move(goes_back)};
}

std::optional<ActionAnswered> Decider::cancel(const CancelSettlement& request) {
  if (!may_step(request.id)) return std::nullopt;
  if (request.dismisses) return dismiss(request);
  if (const auto* s = book_.open_orders().find(request.id);
      s && book_.recovery.known.was_restored && holds_nothing((*s)->status)) {
    store_.bring_up_to_date(book_.recovery.known);
    if (book_.recovery.paid_before(*s))
      return ActionAnswered{.settlement = *s,
                            .refusal = {Errc::illegal_transition, "",
                                        and_also(verbatim(request.id.text()), say_try("a_bank_shows_it"))}};
  }
  return with_successors(batch_.rows, [&] { return book_.queue.cancel(request, batch_.rows); });
}

std::optional<KeyRevoked> Decider::revoke_stolen_key(const RevokeStolenKey& request) {
  if (has_moved_settlements()) return std::nullopt;
  const auto further = recorded(request.further_orders);
  if (!further) return std::nullopt;
  return book_.rule_operations.revoke_stolen_key(request, *further, batch_.rows);
}

std::optional<Released> Decider::release_waiting(const ReleaseWaiting& request) {
  if (request.plan) return book_.queue.plan_waiting(request, batch_.rows);
  if (book_.recovery.known.was_restored) store_.bring_up_to_date(book_.recovery.known);
  return with_successors(batch_.rows, [&] { return book_.queue.release_waiting(request, batch_.rows); });
}

std::optional<ActionAnswered> Decider::propose(const ProposeAction& request) {
  if (auto refusal = revoked_meanwhile(book_.records().records(), request.caller))
    return ActionAnswered{.refusal = std::move(*refusal)};
  // People may have charged a payment by hand while a restored backup had lost it.
  if (request.kind == ActionKind::resolve && request.verdict == "executed" &&
      book_.recovery.known.was_restored)
    for (const SettlementId id :
         request.settlements.empty() ? std::vector{request.settlement} : request.settlements)
      if (book_.open_orders().find(id) && set_aside(store_.history_of(id).facts, false) != 0)
        return ActionAnswered{.refusal = {Errc::already_resolved, input::subject,
                                          say_try("debit_is_booked", id.text()), say_try("end_it_unpaid")}};
  if (!request.settlements.empty()) {
    const auto rows = recorded(request.settlements);
    if (!rows) return std::nullopt;
    for (std::size_t i = 0; i < rows->size(); ++i)
      if (!(*rows)[i]->id)
        return ActionAnswered{.refusal = {Errc::not_found,
                                          std::string(input::settlements) + '/' + std::to_string(i),
                                          say_decision("no_settlement", request.settlements[i].text())}};
    return book_.people.propose_list({new_id_()}, request, *rows, batch_.rows);
  }
  const SettlementId id = request.kind == ActionKind::decide
                              ? book_.open_orders().attempt_in_review(request.settlement)
                              : request.settlement;
  if (!may_step(id)) return std::nullopt;
  const auto s = recorded(id);
  if (!s)
    return ActionAnswered{
        .refusal = {Errc::not_found, input::subject, say_decision("no_settlement", id.text())}};
  return book_.people.propose({new_id_()}, request, past_for(request.kind, *s), batch_.rows);
}

std::optional<ActionAnswered> Decider::approve(const ApproveAction& request) {
  if (auto refusal = revoked_meanwhile(book_.records().records(), request.caller))
    return ActionAnswered{.refusal = std::move(*refusal)};
  if (book_.recovery.known.was_restored) store_.bring_up_to_date(book_.recovery.known);
  if (!request.caller.participant.empty()) {
    if (!may_step(request.settlement)) return std::nullopt;
    if (const auto* own = book_.open_orders().find(request.settlement);
        own && request.declined_because.empty())
      if (auto refusal = book_.departures.cannot_approve(**own, request.caller.participant))
        return ActionAnswered{.refusal = std::move(*refusal)};
    return book_.people.decide_own({new_id_()}, request, batch_.rows);
  }
  if (!request.cleared_match.empty()) {
    if (!may_step(request.settlement)) return std::nullopt;
    return release_after_clearing(book_, {new_id_()}, request, batch_.rows);
  }
  const auto* action = book_.people.pending_action(request);
  if (!action) {
    const auto name = request.action ? request.action.text() : request.settlement.text();
    return ActionAnswered{.refusal = {Errc::already_resolved, input::subject,
                                      say_decision("nothing_to_approve", name),
                                      say_decision("a_pending_action")}};
  }
  if (auto refusal = book_.departures.cannot_approve(*action))
    return ActionAnswered{.refusal = std::move(*refusal)};
  if (!action->settlements.empty()) {
    const auto rows = recorded(action->settlements);
    if (!rows) return std::nullopt;
    return with_successors(batch_.rows,
                           [&] { return book_.people.approve_list(request, *rows, batch_.rows); });
  }
  if (!may_step(action->settlement)) return std::nullopt;
  const auto s = recorded(action->settlement);
  if (!s) return ActionAnswered{.refusal = {Errc::archived, "", say_history("in_archive")}};
  if (const Settlement& one = *s; one.order.flow == Flow::repayment && one.status == Status::ROLLED_BACK) {
    if (repaid_just_now(one.order.parent)) return std::nullopt;
    if (auto refusal = cannot_repay_late(book_.facts, one, recorded(one.order.parent).value()))
      return ActionAnswered{.refusal = std::move(*refusal)};
  }
  if (repaid_just_now((*s)->id)) return std::nullopt;
  return with_successors(batch_.rows, [&] {
    return book_.people.approve({new_id_()}, request, past_for(action->kind, *s), batch_.rows);
  });
}

std::optional<Refusal> Decider::has_come_again(const std::vector<std::string>& references) const {
  const References of_line(references.begin(), references.end());
  for (const auto& [id, s] : book_.open_orders().all())
    if (names_payment(of_line, s->reference))
      return Refusal{Errc::illegal_transition, input::subject,
                     say_merchant("lost_order_is_booked", id.text()), say_try("compare_again")};
  return std::nullopt;
}

std::optional<BreakFacts> Decider::facts_of(BreakId id) {
  // The database does not show yet what this batch has booked.
  if (!batch_.rows.fundings.empty() || !batch_.rows.breaks.empty()) return std::nullopt;
  if (book_.recovery.known.was_restored && !batch_.rows.changed.empty()) return std::nullopt;
  BreakFacts known{.funded_before = [this](AccountId account, const std::string& reference) {
    return funded_before(account, reference);
  }};
  auto open = book_.breaks().find(id);
  if (const auto item = open ? std::nullopt : store_.suspense_item(id)) {
    open = known.closed = item->closed;
    known.in_suspense = item->amount;
    known.credited = item->credited;
  }
  if (!open) return known;
  const auto& line = open->subject.difference;
  known.may_be_booked = !known.closed && line.posting > 0 && !line.payment && line.item &&
                        line.item->of == ItemName::Of::line &&
                        store_.returned_since_comparison(line.account, line.posting);
  if (!known.closed && line.account)
    known.undecided =
        refusal_if_unsettled(store_.evidence_of_break(line.account, id), book_.settings().two_people);
  if (!known.closed && !known.undecided && book_.recovery.known.was_restored) {
    known.references = store_.references_of_break(id);
    known.undecided = has_come_again(known.references);
  }
  known.doubled_for = [this, id](AccountId owner) {
    return refusal_if_not_at_bank(store_.evidence_of_credit(id, owner), book_.settings().two_people);
  };
  const SettlementId payment = open->subject.settlement(), leg = book_.transit().leg_of(payment);
  if (!payment || (!needs_facts(*open) && (known.closed || !Breaks::about_money(open->kind)))) return known;

  // A settlement that this batch has opened cannot end in it, too.
  const auto is_leg = [&](const OpenedRow& row) { return row.settlement->id == leg; };
  if (std::any_of(batch_.rows.opened.begin(), batch_.rows.opened.end(), is_leg)) return std::nullopt;
  if (!may_step(payment) || (leg && !may_step(leg)) || repaid_just_now(payment)) return std::nullopt;
  const auto s = recorded(payment);
  if (!s) {  // it is archived, and takes no more facts
    ensure(known.closed.has_value(), "the payment of an open break is not archived");
    known.closed->subject.difference.payment = {};
    known.closed->subject.kind = BreakSubject::Kind::statement;
    return known;
  }
  known.payment = past_of(*s, false);
  if ((*s)->returned != 0 || (*s)->compensated_by || (*s)->status == Status::FAILED || known.closed)
    known.payment.rivals = rivals_now(known.payment);
  if (is_about_a_report(*open)) known.payment.unnamed_credits = store_.unnamed_credits(*s);
  return known;
}

std::optional<ActionAnswered> Decider::close_break(const CloseBreak& request) {
  if (auto refusal = revoked_meanwhile(book_.records().records(), request.caller))
    return ActionAnswered{.refusal = std::move(*refusal)};
  auto known = facts_of(request.id);
  if (!known) return std::nullopt;
  const SettlementPtr& s = known->payment.settlement;
  const auto open = book_.breaks().find(request.id);
  const AccountId proposed = open ? open->subject.difference.book_to : AccountId{};
  const AccountId to =
      request.book_to.empty() ? proposed : AccountId::from(request.book_to).value_or(AccountId{});
  if (!open || !s->id || !ends_by_compensation(open->kind, open->subject.difference.posting, to, s))
    return book_.break_operations.close_break(request, batch_.rows, std::move(*known));
  if (!request.caller.person) return ActionAnswered{.refusal = not_a_person(request.caller)};
  if (known->undecided) return ActionAnswered{.refusal = *known->undecided};
  // The second person sees the action, and not the break.
  const auto reason = request.reason + " (it closes the break " + request.id.text() + ", " + open->kind + ')';
  return book_.people.propose({new_id_()}, {request.caller, ActionKind::compensate, s->id, "", reason, ""},
                              known->payment, batch_.rows);
}

std::optional<ActionAnswered> Decider::prove(const ProveByStatement& request) {
  std::vector<SettlementId> ids;
  for (const PaidAtBank& paid : request.payments) ids.push_back(paid.settlement);
  const auto rows = recorded(ids);
  if (!rows) return std::nullopt;
  return with_successors(batch_.rows, [&] {
    ActionAnswered answer;
    for (std::size_t i = 0; i < rows->size(); ++i) {
      const SettlementPtr& s = (*rows)[i];
      if (auto ended = book_.statements.prove(request.account, request.payments[i], past_of(s), batch_.rows);
          ended->id)
        answer.parts.push_back({std::move(ended), {}});
    }
    return answer;
  });
}

std::optional<Count> Decider::fund_by_statement(const FundByStatement& request) {
  if (!batch_.rows.returned.empty()) return std::nullopt;
  Count funded;
  for (const IncomingMoney& credit : request.credits)
    if (!funded_before(credit.beneficiary, credit.reference) &&
        !store_.returned_since_comparison(request.account, credit.amount) &&
        book_.statements.fund(request.account, credit, batch_.rows))
      ++funded.value;
  return funded;
}

std::optional<Count> Decider::reverse_sales(const ReverseSales& request) {
  std::vector<SettlementId> ids(request.reversals.size());
  std::ranges::transform(request.reversals, ids.begin(), &ReversedSale::sale);
  const auto sales = recorded(ids);
  if (!sales || std::ranges::any_of(ids, [this](SettlementId id) { return repaid_just_now(id); }))
    return std::nullopt;
  Count booked;
  for (std::size_t i = 0; i < ids.size(); ++i)
    if (book_.statements.reverse(request.reversals[i], past_of((*sales)[i], false), batch_.rows))
      ++booked.value;
  return booked;
}

std::optional<Count> Decider::escalate_unknowns(const EscalateUnknowns& asked) {
  // An answer may have come since the list was read.
  auto request = asked;
  std::erase_if(request.without_verdict, [&](const SettlementPtr& s) {
    return !may_step(s->id) || !abandoned(recorded(s->id).value());
  });
  std::erase_if(request.debts, [&](const PayersDebt& debt) { return !recorded(debt.payment->id); });
  return Count{book_.break_operations.escalate_unknowns(
      request, [&] { return BreakId{new_id_()}; }, batch_.rows)};
}

std::optional<AccountChanged> Decider::open_account(const OpenAccount& request) {
  return book_.accounts.open_account({new_id_()}, request, batch_.rows);
}

std::optional<AccountChanged> Decider::fund(const FundAccount& request) {
  const auto key = key_of(request.caller.client, request.idempotency_key);
  const auto* known = find_key(
      key, fundings_, [&] { return store_.find_funding(request.caller.client, request.idempotency_key); });
  if (known) {
    AccountChanged answer{.journal = known->journal, .replayed = true};
    if (auto a = book_.accounts.account(request.account)) answer.account = std::move(*a);
    if (known->request_digest != request.request_digest)
      answer.refusal = {Errc::idempotency_mismatch, "", say_order("key_of_funding", answer.journal.text()),
                        say_order("same_funding")};
    return answer;
  }
  if (auto refusal = funded_before(request.account, request.reference))
    return AccountChanged{.refusal = std::move(*refusal)};
  auto answer = book_.accounts.fund(request, batch_.rows);
  if (answer.journal) fundings_.emplace(key, KnownFunding{request.request_digest, answer.journal});
  return answer;
}

std::optional<RecordsFound> Decider::change_record(const ChangeRecord& request) {
  if (can_take_rights(request.kind) && has_moved_settlements()) return std::nullopt;
  return book_.change_record(request, batch_.rows);
}

std::optional<RecordsFound> Decider::decide_record(const DecideRecord& request) {
  if (auto refusal = book_.departures.cannot_approve(request))
    return RecordsFound{.records = {}, .refusals = {std::move(*refusal)}};
  const Record* open =
      request.approve ? book_.records().records().proposed(request.kind, request.name) : nullptr;
  if (open && request.kind == netting_decision_type.name)
    return RunDecider(*this, *this).approve(request, *open);
  ensure(!open || !is_decided_by_recovery(request.kind), "a recovery is approved by DecideRecovery");
  // A new plan may end settlements, and so may a new role.
  if (open && (request.kind == merchant_plan_type.name || can_take_rights(request.kind)) &&
      has_moved_settlements())
    return std::nullopt;
  if (open && is_of_own_books(*open)) return approve_in_own_books(request, *open);
  if (const auto funding = book_.accounts.funding_to_approve(request))
    if (auto refusal = funded_before(funding->account, funding->reference))
      return RecordsFound{.records = {}, .refusals = {std::move(*refusal)}};
  auto known = request.kind == break_closing_type.name
                   ? facts_of(BreakId::from(request.name).value_or(BreakId{}))
                   : BreakFacts{};
  if (!known) return std::nullopt;
  const auto references = known->references;
  auto decided = book_.decide_record(request, batch_.rows, std::move(*known));
  if (open && decided.refusals.empty())
    for (const std::string& reference : references) book_.recovery.use_up(reference);
  return decided;
}

std::optional<RecoveryDecided> Decider::decide_recovery(const DecideRecovery& request) {
  if (!batch_.rows.empty()) return std::nullopt;
  batch_.rows.cause = &request.approval.caller;
  // The orders that follow must find the keys of the replayed transfers.
  is_closed_ = true;
  auto decided =
      RecoveryOperations(*this, [this](BreakId id) { return facts_of(id).value(); }).decide(request.approval);
  for (std::size_t place = 0; const OpenedRow& row : batch_.rows.opened)
    batch_.opened.emplace(ClientKey{row.settlement->caller, row.idempotency_key}, place++);
  for (const ChangedRow& row : batch_.rows.changed) batch_.stepped.insert(row.settlement->id);
  return decided;
}

std::optional<NettingBooked> Decider::book_netting(const BookNetting& request) {
  if (!batch_.rows.netting_runs.empty()) return std::nullopt;  // one of them may have its key
  const auto key = key_of(request.caller.client, request.idempotency_key);
  const auto* known = find_key(
      key, nettings_, [&] { return store_.find_netting(request.caller.client, request.idempotency_key); });
  if (known) {
    NettingBooked answer{
        .journal = known->journal, .replayed = true, .refusal = {}, .obligations = known->obligations};
    if (known->request_digest != request.request_digest)
      answer.refusal = {Errc::idempotency_mismatch, "", say_order("key_of_netting", answer.journal.text()),
                        say_order("same_netting")};
    return answer;
  }
  if (auto refusal = netted_before(request); refusal.code != Errc::ok)
    return NettingBooked{.refusal = std::move(refusal)};
  auto answer = book_.netting.book_netting({new_id_()}, request, batch_.rows);
  if (answer.refusal.code == Errc::ok)
    nettings_.emplace(key, KnownNetting{request.request_digest, answer.journal, answer.obligations});
  if (!answer.ended.empty() && !request.window.for_funds.empty())
    book_.queue.leave_to_netting(request.window.currency);
  for (const Settlement& s : answer.ended) batch_.stepped.insert(s.id);
  return answer;
}

}  // namespace settled
