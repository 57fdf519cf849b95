// Breaks: what opens one, and the booking that ends it.
//
//   kind              the books and the outside           two people can
//   late_success      not paid here, paid there           book the payment, or close with the difference
//   late_refusal      paid here, not paid there           compensate it, or close with the difference
//   stuck_in_transit  collected, and arrives nowhere      close, and say where the money goes
//   no_verdict        given up here, no answer there      book the payment, or close
//
// The others move no money when they are closed: a doubt ends by its decision, and its break comes back.
#include "domain/records/decisions.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/ledger_book.hpp"
#include "ledger/settlement_events.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/general.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <algorithm>

namespace settled {
namespace {
Refusal no_open_break(BreakId id) {
  return {Errc::already_resolved, "path:id", say("no_open_break", id.text()), say("a_break")};
}

bool is_verdict(Outcome outcome, const Settlement& s) {
  return outcome == Outcome::completed || outcome == Outcome::rejected ||
         (outcome == Outcome::not_found && s.accepted_at == 0 && !abandoned(s));
}
}  // namespace

// Opening.

EventNoted LedgerBook::note_event(const NoteEvent& request, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  core_.event(batch, now, request.kind, Uuid{}, request.payload);
  const auto& notice = request.conflict;
  if (!notice || breaks_.has_conflict(notice->participant, notice->reference)) return {};
  const Uuid id = settings_.ids();
  const Settlement about{.id = {id},
                         .order = {.to_bank = notice->participant, .amount = notice->amount},
                         .connector = "hub",
                         .reference = notice->reference};
  breaks_.open({id}, Breaks::notice_conflict, about, notice->why.in(Lang::en), now, core_, batch);
  return {};
}

void LedgerBook::warn_of_failure(BreakId id, const SettlementPtr& settlement, const Text& warning,
                                 LedgerBatch& batch) {
  breaks_.open(id, Breaks::failure_ahead, settlement, warning.in(Lang::en), settings_.clock(), core_, batch);
}

SettlementPtr LedgerBook::compare_late_answer(
    BreakId id, const SettlementPtr& settlement, const Attempt& attempt,
    const std::function<bool(const std::string& kind, const std::string& detail)>& told_before,
    LedgerBatch& batch) {
  const Settlement& s = settlement;
  const auto& answer = attempt.answer;
  const Micros now = settings_.clock();
  if (answer.outcome == Outcome::completed && s.status == Status::ROLLED_BACK && needs_approval(s.order))
    return send_back_late_money(settlement, attempt, batch);
  const auto words = s.reference + " (bank reference " +
                     (answer.bank_reference.empty() ? "unknown" : answer.bank_reference) + ")";
  const auto open = [&](const char* kind, std::string detail) {
    if (!told_before(kind, detail)) breaks_.open(id, kind, settlement, std::move(detail), now, core_, batch);
  };
  const bool charged = s.status == Status::COMPLETED && !s.compensated_by;
  if (answer.outcome == Outcome::completed && s.status != Status::COMPLETED)
    open(Breaks::late_success, "the bank says that it executed " + words + ", which ended here as " +
                                   std::string(to_string(s.status)) + ". No money was moved in the books.");
  if (answer.outcome == Outcome::rejected && charged)
    open(Breaks::late_refusal, "the bank says that it refused " + words + ", which is COMPLETED here.");
  if (answer.outcome == Outcome::not_found && charged)
    open(Breaks::late_refusal, "the bank does not know " + s.reference + ", which is COMPLETED here.");
  return {};
}

void LedgerBook::end_watch(const Settlement& s, const Attempt& attempt, LedgerBatch& batch) {
  if (!is_verdict(attempt.answer.outcome, s)) return;
  batch.attempts.push_back({s.id, attempt, {}});
  core_.event(batch, settings_.clock(), "settlement.inquired", s.id.uuid,
              advanced_payload(s, {.attempt = attempt}, "[]"));
  end_break(Breaks::no_verdict, s.id, std::string(runtime_client), "the operator has given its verdict",
            batch);
}

std::int64_t LedgerBook::escalate_unknowns(const EscalateUnknowns& request,
                                           const std::function<BreakId()>& next_id, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const auto before = breaks_.size();
  // A payment in doubt counts from the first missing answer. One that the bank has accepted counts from its
  // send.
  const auto since = [](const Settlement& s) {
    return s.unknown_since != 0 ? s.unknown_since : s.last_sent_at;
  };
  std::vector<SettlementPtr> late;
  for (const auto& [id, s] : open_)
    if (s->status == Status::CONFIRMING && since(s) < request.unknown_before &&
        !incidents_.open_for(s->connector) && !breaks_.find(Breaks::unknown_outcome, id) &&
        !breaks_.find(Breaks::contradiction, id))
      late.push_back(s);
  std::sort(late.begin(), late.end(), [](const auto& a, const auto& b) { return a->id < b->id; });
  for (const SettlementPtr& s : late)
    breaks_.open(
        next_id(), Breaks::unknown_outcome, s,
        (s->unknown_since != 0 ? "no word from the bank about " + s->reference + " since "
                               : "the bank works on " + s->reference + " and has not ended it; sent at ") +
            clock_time(since(s)) + ". The funds stay held; nothing is sent again.",
        now, core_, batch);

  std::map<SettlementId, InTransit> stuck;
  for (const auto& [leg, money] : transit_.legs())
    if (money.since < request.unknown_before && !breaks_.find(Breaks::stuck_in_transit, money.first))
      stuck.emplace(leg, money);
  for (const auto& [leg, money] : stuck) {
    // The break belongs to the payment, because the settlement that carries its money changes.
    Settlement about = open_.at(leg);
    about.id = money.first;
    breaks_.open(next_id(), Breaks::stuck_in_transit, about,
                 "the money of " + money.first.text() + " has been in transit since " + rfc3339(money.since) +
                     ". Its " + std::string(to_string(about.order.kind)) + " " + leg.text() + " is " +
                     std::string(to_string(about.status)) +
                     (about.waiting_detail.empty() ? "." : ": " + about.waiting_detail),
                 now, core_, batch);
  }

  for (const SettlementPtr& s : request.without_verdict)
    breaks_.open(next_id(), Breaks::no_verdict, s,
                 "we gave " + s->reference + " up at " + rfc3339(s->finalized_at) + ", and " + s->connector +
                     " has not said since whether the customer paid. It is still asked.",
                 now, core_, batch);
  return static_cast<std::int64_t>(breaks_.size() - before);
}

// Ending.

void LedgerBook::end_break(const char* kind, SettlementId settlement, const std::string& by,
                           const std::string& reason, LedgerBatch& batch) {
  const BreakId* open = breaks_.find(kind, settlement);
  if (!open) return;
  const Micros now = settings_.clock();
  records_.withdraw(break_closing_type.name, open->text(), reason, now, core_, batch);
  breaks_.close(*open, by, reason, now, core_, batch);
}

ActionAnswered LedgerBook::note_break(const NoteBreak& request, LedgerBatch& batch) {
  if (!breaks_.contains(request.id)) return {.refusal = no_open_break(request.id)};

  // From here on it cannot fail.
  breaks_.note(request.id, request.caller.client, request.text, settings_.clock(), core_, batch);
  return {};
}

std::optional<Posting> LedgerBook::outside_posting(const Settlement& s) const {
  for (const Posting& posting : postings(s))
    if (debit_normal(accounts().at(posting.account).kind)) return posting;
  return std::nullopt;
}

Result<LedgerBook::Difference> LedgerBook::difference_in_transit(SettlementId first,
                                                                 const std::string& book_to) const {
  const SettlementId leg = transit_.leg_of(first);
  const Settlement& s = open_.at(leg);
  if (auto refusal = ends_blindly()) return std::move(*refusal);
  if (!holds_nothing(s.status))
    return Refusal{Errc::illegal_transition, "path:id",
                   say_control("transit_under_way", leg.text(), to_string(s.status)),
                   say_control("after_its_outcome")};
  Difference found{.posting = {s.debit_account, s.order.amount.minor}, .leg = leg};
  if (book_to == to_suspense) return found;
  const AccountRow* to = accounts().find(AccountId::from(book_to).value_or(AccountId{}));
  if (!to || to->currency != s.order.amount.currency || to->status != AccountStatus::open ||
      (to->kind != AccountKind::wallet && to->kind != AccountKind::vostro && to->kind != AccountKind::nostro))
    return Refusal{Errc::invalid_value, "/book_to", say("not_allowed", excerpt(book_to)),
                   say_control("places_for_transit", s.order.amount.currency.code())};
  const Settlement elsewhere{
      .order = {.amount = s.order.amount}, .debit_account = s.debit_account, .credit_account = to->id};
  if (auto refusal = suspended_party(elsewhere)) return std::move(*refusal);
  if (auto why = held_because(elsewhere); !why.empty())
    return Refusal{Errc::blocked_party, "/book_to", std::move(why)};
  found.other = to->id;
  return found;
}

Result<LedgerBook::Difference> LedgerBook::difference_of(const OpenBreak& open, const std::string& book_to,
                                                         const PastSettlement& past) const {
  auto found =
      open.kind == Breaks::stuck_in_transit ? difference_in_transit(open.settlement, book_to) : Difference{};
  if (!found) return found;
  if (open.kind != Breaks::stuck_in_transit && book_to != to_suspense && book_to != to_nothing)
    return Refusal{Errc::invalid_value, "/book_to", say("not_allowed", excerpt(book_to)),
                   verbatim("suspense, nothing")};
  const Settlement& s = past.settlement;
  const bool paid_there = open.kind == Breaks::late_success && !past.breaks.paid_to_suspense;
  const bool unpaid_there =
      open.kind == Breaks::late_refusal && !past.breaks.unpaid_to_suspense && !s.compensated_by;
  if ((paid_there || unpaid_there) && book_to == to_suspense)
    if (const auto posting = outside_posting(s))
      found->posting = {posting->account, paid_there ? posting->amount : -posting->amount};
  Postings both;
  both.add(found->posting);
  if (found->other) both.add({found->other, -found->posting.amount});
  if (auto refusal = cannot_post(both)) {
    refusal->field = "/book_to";
    return std::move(*refusal);
  }
  return found;
}

std::string LedgerBook::in_words(const Difference& difference) const {
  if (!difference.posting.account) return "nothing is posted";
  const auto name_of = [&](AccountId id) {
    if (!id) return std::string(to_suspense);
    const AccountRow& a = accounts().at(id);
    const auto holder = a.kind == AccountKind::wallet ? a.phone().masked() : a.bank();
    return std::string(to_string(a.kind)) + ' ' + (holder.empty() ? "" : holder + ' ') + id.text();
  };
  auto debit = name_of(difference.posting.account), credit = name_of(difference.other);
  if (difference.posting.amount < 0) std::swap(debit, credit);
  return format_for_people(size_of(difference.posting), accounts().at(difference.posting.account).currency) +
         ": debit " + debit + ", credit " + credit;
}

void LedgerBook::adjust(const Difference& difference, const std::string& key, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const Money amount{size_of(difference.posting), accounts().at(difference.posting.account).currency};
  const auto words = in_words(difference);
  const AccountId other =
      difference.other ? difference.other
                       : core_.own_account(AccountKind::suspense, amount.currency, settings_.ids, now, batch);
  const JournalId journal{settings_.ids()};
  core_.transfer(difference.posting.account, other, journal.uuid, difference.posting.amount, now, batch);
  batch.fundings.push_back({.journal = journal,
                            .caller = std::string(runtime_client),
                            .idempotency_key = key,
                            .account = difference.posting.account,
                            .amount = amount,
                            .at = now,
                            .kind = "adjustment"});
  core_.event(batch, now, "account.adjusted", difference.posting.account.uuid,
              JsonObject{}
                  .text("journal", journal.text())
                  .text("amount", format_amount(amount.minor, amount.currency))
                  .text("currency", amount.currency.code())
                  .text("booking", words)
                  .text("for", key)
                  .done());
}

void LedgerBook::close_with(const OpenBreak& open, const Difference& difference, const std::string& by,
                            const std::string& reason, LedgerBatch& batch) {
  if (difference.leg) {
    end_waiting(open_.at(difference.leg),
                {Errc::booked_elsewhere, "", say_control("booked_elsewhere", reason)}, batch);
    transit_.take(difference.leg);
  }
  // Money can be in transit again after a compensation, so the key names the settlement that had it last.
  if (difference.posting.account)
    adjust(difference, adjustment_key(open.kind, difference.leg ? difference.leg : open.settlement), batch);
  end_break(open.kind.c_str(), open.settlement, by, reason, batch);
}

ActionAnswered LedgerBook::close_break(const CloseBreak& request, LedgerBatch& batch,
                                       const PastSettlement& past) {
  const auto open = breaks_.find(request.id);
  if (!open) return {.refusal = no_open_break(request.id)};
  const auto book_to = request.book_to.empty() ? std::string(to_suspense) : request.book_to;
  auto difference = difference_of(*open, book_to, past);
  if (!difference) return {.refusal = std::move(difference.refusal())};
  if (settings_.two_people && Breaks::about_money(open->kind)) {
    auto asked = records_.change(
        {.caller = request.caller,
         .kind = std::string(break_closing_type.name),
         .name = open->id.text(),
         .value = break_closing_value(open->kind, open->settlement, book_to, in_words(*difference)),
         .reason = request.reason},
        settings_.clock(), core_, batch);
    if (!asked.refusals.empty()) return {.refusal = std::move(asked.refusals.front())};
    return {.proposal = std::move(asked.records)};
  }

  // From here on it cannot fail.
  close_with(*open, *difference, request.caller.client, request.reason, batch);
  return {};
}

RecordsFound LedgerBook::approve_closing(const DecideRecord& request, const Record& proposal,
                                         const PastSettlement& past, LedgerBatch& batch) {
  const auto open = breaks_.find(BreakId::from(proposal.name).value());
  ensure(open.has_value(), "the proposal to close a break ends with its break");
  const auto book_to = book_to_of(proposal);
  auto difference = difference_of(*open, book_to, past);
  if (!difference) return {.records = {}, .refusals = {std::move(difference.refusal())}};
  if (break_closing_value(open->kind, open->settlement, book_to, in_words(*difference)) != proposal.value)
    return {.records = {}, .refusals = {{Errc::digest_mismatch, "/digest", say("changed_since")}}};
  auto decided = records_.decide(request, settings_.clock(), core_, batch);
  if (decided.refusals.empty()) close_with(*open, *difference, request.caller.client, proposal.reason, batch);
  return decided;
}
}  // namespace settled
