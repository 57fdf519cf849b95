#include "ledger/operations/fact_operations.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/settlements/payer_charge.hpp"
#include "telemetry/mutant.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/catalogue/tries.hpp"

#include <algorithm>

namespace settled {
namespace {
bool is_reported_return(const PaymentFact& fact) {
  return fact.kind == FactKind::returned && fact.channel == FactChannel::report;
}

bool is_same_report(const PaymentFact& a, const PaymentFact& b) {
  return a.bank_id == b.bank_id && (!a.bank_id.empty() || (a.message == b.message && a.amount == b.amount));
}

/// The newest return. Its channel and its reason are those of a booking.
PaymentFact last_return(const PastPayment& past) {
  PaymentFact last;
  for (const PaymentFact& fact : past.history.facts)
    if (fact.kind == FactKind::returned && fact.channel != FactChannel::people && fact.at >= last.at)
      last = {.channel = fact.channel, .code = fact.code, .at = fact.at};
  return last;
}
}  // namespace

std::optional<Refusal> FactOperations::take_return(PaymentFact fact, PastPayment& past,
                                                   const WasTold& was_told, LedgerBatch& batch) {
  const SettlementPtr s = past.settlement;
  const auto money = [&](std::int64_t minor) { return format_for_people(minor, s->order.amount.currency); };
  if (!can_come_back(s))
    return Refusal{Errc::illegal_transition, "", say_try("cannot_come_back", s->id.text())};
  if (s->status != Status::COMPLETED && s->status != Status::CONFIRMING && s->status != Status::ROLLED_BACK)
    return Refusal{Errc::illegal_transition, "",
                   say_payout("return_of_unpaid", s->id.text(), to_string(s->status))};
  if (fact.amount <= 0 || fact.amount > s->order.amount.minor)
    return Refusal{
        Errc::invalid_value, "",
        say_payout("return_too_large", money(fact.amount), s->id.text(), money(s->order.amount.minor))};
  for (const PaymentFact& known : past.history.facts) {
    if (!is_reported_return(known)) continue;
    if (is_same_report(known, fact) && known.amount == fact.amount) return std::nullopt;
    if (is_same_report(known, fact))
      return Refusal{Errc::invalid_value, "",
                     say_try("return_id_reused", fact.bank_id, s->id.text(), money(known.amount))};
    // Without an id, a second part cannot be told from a second telling.
    if (known.amount == fact.amount && (known.bank_id.empty() || fact.bank_id.empty())) fact.certain = false;
  }
  if (std::ranges::count(past.unnamed_credits, fact.amount, &UnnamedCredit::amount) > 0 &&
      !mutant("return_credited_twice"))
    fact.certain = false;

  // From here on it cannot fail.
  if (s->status == Status::ROLLED_BACK && !past.history.may_be_paid)
    take_other({.kind = FactKind::debited}, past, was_told, batch);
  facts_.add(past, std::move(fact), batch);
  facts_.end_differences(s->id, std::string(runtime_client), "the bank has reported a return", batch);
  return std::nullopt;
}

void FactOperations::take_other(const PaymentFact& fact, PastPayment& past, const WasTold& was_told,
                                LedgerBatch& batch) {
  if (fact.kind == FactKind::barred) return break_operations_.bar(past, batch);
  if (fact.kind == FactKind::debited) {
    const RailAnswer paid{.outcome = Outcome::completed, .bank_reference = fact.bank_id};
    break_operations_.compare_late_answer({settings_.ids()}, past, {.answer = paid}, was_told, batch);
    return;
  }
  if (std::ranges::count(past.history.facts, fact.kind, &PaymentFact::kind) > 0) return;
  facts_.add(past, fact, batch);
  if (fact.kind == FactKind::accepted) steps_.stop_rivals(past.settlement, past.rivals, batch);
}

ActionAnswered::Part FactOperations::take(const ToldFacts& told, PastPayment past, const WasTold& was_told,
                                          LedgerBatch& batch) {
  Refusal first;
  for (const PaymentFact& fact : told.facts) {
    if (fact.kind != FactKind::returned)
      take_other(fact, past, was_told, batch);
    else if (auto refusal = take_return(fact, past, was_told, batch); refusal && first.code == Errc::ok)
      first = std::move(*refusal);
  }
  if (const auto words = told.notice.in(Lang::en); !words.empty() && !was_told(Breaks::bank_notice, words))
    breaks_.open({settings_.ids()}, Breaks::bank_notice, subject_of(past.settlement), words,
                 settings_.clock(), core_, batch);

  const auto proves = [](const PaymentFact& fact) {
    return fact.kind == FactKind::returned && (fact.certain || fact.channel == FactChannel::report);
  };
  if (const SettlementPtr s = past.settlement;
      s->status == Status::CONFIRMING && can_come_back(s) && std::ranges::any_of(past.history.facts, proves))
    past.settlement = steps_.advance({.id = s->id, .path = {Event::confirm}}, batch).value().settlement;
  settle(past, batch);
  return {past.settlement, std::move(first)};
}

void FactOperations::settle(PastPayment& past, LedgerBatch& batch) {
  const SettlementPtr s = past.settlement;
  if (!final_status(s->status) || !can_come_back(s)) return;
  const std::string runtime(runtime_client);
  Position now = past.position(Reliance::certain);
  if (mutant("return_ignores_surplus") && s->status == Status::COMPLETED && !s->compensated_by)
    now.to_payer = std::min(now.came_back, s->order.amount.minor) - s->returned;
  const auto due = now.recovered + std::max<std::int64_t>(0, now.to_payer);

  if (due > 0 && !facts_.cannot_give_back(s, due)) {
    PaymentFact booking = last_return(past);
    for (const auto& [bearer, part] : recoveries_of(now.recovered, s, past.history.facts))
      facts_.set_aside(past, {.channel = booking.channel, .amount = part, .account = bearer},
                       FactBook::next_correction("recovery", past), batch);
    booking.amount = now.to_payer;
    if (now.to_payer > 0) facts_.give_back(past, booking, FactBook::next_correction("return", past), batch);
    constexpr auto booked = "what has come back was booked";
    facts_.end_differences(s->id, runtime, booked, batch);
    if (came_back_whole(past.settlement))
      steps_.end_break(Breaks::late_refusal, s->id.uuid, runtime, booked, batch);
  }
  follow_late_success(past, batch);
  call_people(past, batch);
}

void FactOperations::follow_late_success(PastPayment& past, LedgerBatch& batch) {
  const SettlementPtr s = past.settlement;
  const BreakId* open = breaks_.find(Breaks::late_success, s->id);
  if (!open || s->status == Status::COMPLETED) return;
  const Position now = past.position(Reliance::with_lines);
  if (now.lost > 0 && now.lost == breaks_.find(*open).value().subject.amount.minor) return;
  // The loss is written off, and the bank names another payment.
  if (now.lost == 0 && now.surplus > 0 && now.came_back == 0) return;
  steps_.end_break(Breaks::late_success, s->id.uuid, std::string(runtime_client),
                   now.surplus == 0 ? "the final statement does not have the debit"
                   : now.lost == 0  ? "the money has come back"
                                    : "the bank has debited or returned more",
                   batch);
  if (now.lost > 0)
    break_operations_.open_late_success({settings_.ids()}, past,
                                        BreakOperations::late_success_in_words(s, s->reference), batch);
}

void FactOperations::call_people(const PastPayment& past, LedgerBatch& batch) {
  const Settlement& s = past.settlement;
  const auto* credit = BreakOperations::credit_like_report(past);
  const auto unbooked = std::max(BreakOperations::unbooked_report(past), credit ? credit->amount : 0);
  if (unbooked == 0)
    return steps_.end_break(difference::returned, s.id.uuid, std::string(runtime_client),
                            "the statements have decided what has come back", batch);
  std::string why = "It is more than the payer is owed, or an account is closed.";
  if (credit)
    why = "We have booked a credit of " + format_for_people(credit->amount, s.order.amount.currency) +
          " without a reference, " + credit->line + ". It may be the same money.";
  else if (class_of_reason(last_return(past).code) == ReasonClass::duplicate)
    why = "It may be of a second debit, which the statement will show.";
  else if (undecided(past.history.facts) > 0)
    why = "It has no id, and may repeat an earlier report. The statement will show that.";
  BreakSubject subject = subject_of(s);
  subject.amount.minor = unbooked;
  subject.difference.booking = break_operations_.proposal_for_report(past);
  breaks_.open({settings_.ids()}, difference::returned, std::move(subject),
               "the bank reports that " + format_for_people(unbooked, s.order.amount.currency) + " of " +
                   s.reference + " has come back, and that is not booked. " + why,
               settings_.clock(), core_, batch);
}

}  // namespace settled
