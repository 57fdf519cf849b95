#include "ledger/operations/break_operations.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/settlement_events.hpp"
#include "telemetry/mutant.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/time.hpp"

#include <algorithm>
#include <map>

namespace settled {
namespace {
/// By a report or by people. A line of an advice may still be taken back.
bool is_told_as_debited(const std::vector<PaymentFact>& facts) {
  std::int64_t told = 0;
  for (const PaymentFact& fact : facts)
    if (fact.kind == FactKind::debited &&
        (fact.channel == FactChannel::report || fact.channel == FactChannel::people))
      told += fact.amount;
  return told > 0;
}

bool is_verdict(Outcome outcome, const Settlement& s) {
  return outcome == Outcome::completed || outcome == Outcome::rejected ||
         (outcome == Outcome::not_found && s.accepted_at == 0 && !abandoned(s));
}
}  // namespace

EventNoted BreakOperations::note_event(const NoteEvent& request, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  core_.event(batch, now, request.kind, Uuid{}, request.payload);
  if (const auto& file = request.faulty_file)
    for (std::size_t n = 0; n < file->faults.size(); ++n) {
      // The same for a fault each time its file is read.
      Uuid fault = file->id.uuid;
      fault.bytes[14] ^= static_cast<std::uint8_t>(n >> 8U);
      fault.bytes[15] ^= static_cast<std::uint8_t>(n);
      breaks_.open({settings_.ids()}, Breaks::faulty_file,
                   {BreakSubject::Kind::bank_file, fault, file->bank, file->id.text(), file->connector},
                   file->faults[n], now, core_, batch);
    }
  const auto& notice = request.conflict;
  if (!notice || breaks_.has_conflict(notice->participant, notice->reference)) return {};
  const Uuid id = settings_.ids();
  const BreakSubject about{
      BreakSubject::Kind::hub_notice, id, notice->participant, notice->reference, "hub", notice->amount};
  breaks_.open({id}, Breaks::notice_conflict, about, notice->why.in(Lang::en), now, core_, batch);
  return {};
}

void BreakOperations::warn_of_failure(BreakId id, const SettlementPtr& settlement, const Text& warning,
                                      LedgerBatch& batch) {
  breaks_.open(id, Breaks::failure_ahead, subject_of(settlement), warning.in(Lang::en), settings_.clock(),
               core_, batch);
}

SettlementPtr BreakOperations::compare_late_answer(BreakId id, PastPayment& past, const Attempt& attempt,
                                                   const WasTold& was_told, LedgerBatch& batch) {
  const SettlementPtr settlement = past.settlement;
  const Settlement& s = settlement;
  const auto& answer = attempt.answer;
  const Micros now = settings_.clock();
  if (answer.outcome == Outcome::completed && s.status == Status::ROLLED_BACK && fills_a_float(s.order))
    return steps_.send_back_late_money(settlement, attempt, batch);
  const auto words = s.reference + " (bank reference " +
                     (answer.bank_reference.empty() ? "unknown" : answer.bank_reference) + ")";
  const auto open = [&](const char* kind, std::string detail) {
    if (!was_told(kind, detail)) breaks_.open(id, kind, subject_of(s), std::move(detail), now, core_, batch);
  };
  const bool charged = s.status == Status::COMPLETED && !s.compensated_by && s.returned == 0;
  if (answer.outcome == Outcome::completed && final_status(s.status) && s.status != Status::COMPLETED) {
    const auto detail = late_success_in_words(s, words);
    if (was_told(Breaks::late_success, detail)) return {};
    const Position known = past.position(Reliance::with_lines);
    const bool is_another = std::ranges::any_of(past.history.facts, [&](const PaymentFact& fact) {
      return fact.kind == FactKind::debited && fact.channel == FactChannel::report &&
             fact.bank_id != answer.bank_reference;
    });
    const bool is_settled = past.history.may_be_paid && known.surplus > 0 && known.lost == 0 &&
                            (known.came_back > 0 || !is_another);
    if (!is_told_as_debited(past.history.facts))
      facts_.add(
          past, {.kind = FactKind::debited, .amount = s.order.amount.minor, .bank_id = answer.bank_reference},
          batch);
    if (!is_settled) open_late_success(id, past, detail, batch);
  }
  if (answer.outcome == Outcome::rejected && s.status == Status::ROLLED_BACK &&
      (answer.decline == Decline::compliance || class_of_reason(answer.code) == ReasonClass::compliance))
    bar(past, batch);
  if (answer.outcome == Outcome::rejected && charged)
    open(Breaks::late_refusal, "the bank says that it refused " + words + ", which is COMPLETED here.");
  if (answer.outcome == Outcome::not_found && charged)
    open(Breaks::late_refusal, "the bank does not know " + s.reference + ", which is COMPLETED here.");
  return {};
}

void BreakOperations::open_late_success(BreakId id, PastPayment& past, std::string detail,
                                        LedgerBatch& batch) {
  const Settlement& s = past.settlement;
  BreakSubject subject = subject_of(s);
  if (const Position now = past.position(Reliance::with_lines); can_come_back(s) && now.lost > 0) {
    const auto money = [&](std::int64_t minor) { return format_for_people(minor, s.order.amount.currency); };
    if (now.lost != std::exchange(subject.amount.minor, now.lost))
      detail += " It has debited " + money(now.surplus) + ", and " + money(now.came_back) + " has come back.";
  }
  for (const PaymentFact& fact : past.history.facts)
    if (fact.kind == FactKind::debited && fact.bank_id.starts_with("line ") &&
        fact.amount != s.order.amount.minor)
      detail += " Its " + fact.bank_id + " is a debit of " +
                format_for_people(fact.amount, s.order.amount.currency) +
                ". That difference gets a break after this one.";
  breaks_.open(id, Breaks::late_success, std::move(subject), std::move(detail), settings_.clock(), core_,
               batch);
  past.history.may_be_paid = true;
  if (!mutant("second_try_after_late_success")) steps_.stop_rivals(past.settlement, past.rivals, batch);
}

std::string BreakOperations::late_success_in_words(const Settlement& s, const std::string& payment) {
  return "the bank says that it executed " + payment + ", which ended here as " +
         std::string(to_string(s.status)) + ". No money was moved in the books.";
}

void BreakOperations::bar(PastPayment& past, LedgerBatch& batch) {
  const SettlementPtr s = past.settlement;
  if (s->decline == Decline::compliance ||
      std::ranges::count(past.history.facts, FactKind::barred, &PaymentFact::kind) > 0)
    return;
  facts_.add(past, {.kind = FactKind::barred, .amount = s->order.amount.minor}, batch);
  steps_.stop_rivals(past.settlement, past.rivals, batch, Stop::compliance);
  if (pays_beneficiary(s->order)) steps_.hold_beneficiary(s, batch);
}

void BreakOperations::end_watch(const Settlement& s, const Attempt& attempt, LedgerBatch& batch) {
  if (!is_verdict(attempt.answer.outcome, s)) return;
  batch.attempts.push_back({s.id, attempt, {}});
  core_.event(batch, settings_.clock(), "settlement.inquired", s.id.uuid,
              advanced_payload(s, {.attempt = attempt}, "[]"));
  steps_.end_break(Breaks::no_verdict, s.id.uuid, std::string(runtime_client),
                   "the operator has given its verdict", batch);
}

std::int64_t BreakOperations::escalate_unknowns(const EscalateUnknowns& request,
                                                const std::function<BreakId()>& next_id, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  for (const PayersDebt& debt : request.debts)
    steps_.end_break(Breaks::payer_owes, debt.payment->id.uuid, std::string(runtime_client),
                     debt.amount == 0 ? "the payer owes nothing any more" : "the payer owes another sum",
                     batch);
  const auto before = breaks_.size();
  for (const PayersDebt& debt : request.debts) {
    BreakSubject subject = subject_of(debt.payment);
    subject.amount.minor = debt.amount;
    if (debt.amount > 0)
      breaks_.open(next_id(), Breaks::payer_owes, std::move(subject), debt.detail, now, core_, batch);
  }
  // A payment in doubt counts from the first missing answer. One that the bank has accepted counts from its
  // send.
  const auto since = [](const Settlement& s) {
    return s.unknown_since != 0 ? s.unknown_since : s.last_sent_at;
  };
  // A bank of files may take days. Its connector says when that has become a doubt.
  const auto has_time = [&](const Settlement& s) {
    return s.unknown_since == 0 && settings_.terms_of(s.connector)->takes_files;
  };
  std::vector<SettlementPtr> late;
  for (const auto& [id, s] : open_.all())
    if (s->status == Status::CONFIRMING && since(s) < request.unknown_before && !has_time(s) &&
        !incidents_.open_for(s->connector) && !breaks_.find(Breaks::unknown_outcome, id) &&
        !breaks_.find(Breaks::contradiction, id))
      late.push_back(s);
  std::sort(late.begin(), late.end(), [](const auto& a, const auto& b) { return a->id < b->id; });
  for (const SettlementPtr& s : late)
    breaks_.open(
        next_id(), Breaks::unknown_outcome, subject_of(s),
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
    const Settlement& about = open_.at(leg);
    BreakSubject payment = subject_of(about);
    payment.id = money.first.uuid;
    breaks_.open(next_id(), Breaks::stuck_in_transit, std::move(payment),
                 "the money of " + money.first.text() + " has been in transit since " + rfc3339(money.since) +
                     ". Its " + std::string(to_string(about.order.kind())) + " " + leg.text() + " is " +
                     std::string(to_string(about.status)) +
                     (about.waiting_detail.empty() ? "." : ": " + about.waiting_detail),
                 now, core_, batch);
  }

  for (const SettlementPtr& s : request.without_verdict)
    breaks_.open(next_id(), Breaks::no_verdict, subject_of(s),
                 "we gave " + s->reference + " up at " + rfc3339(s->finalized_at) + ", and " + s->connector +
                     " has not said since whether the customer paid. It is still asked.",
                 now, core_, batch);
  return static_cast<std::int64_t>(breaks_.size() - before);
}

ActionAnswered BreakOperations::note_break(const NoteBreak& request, LedgerBatch& batch) {
  if (!breaks_.contains(request.id)) return {.refusal = Breaks::not_open(request.id)};

  // From here on it cannot fail.
  breaks_.note(request.id, request.caller.client, request.text, settings_.clock(), core_, batch);
  return {};
}
}  // namespace settled
