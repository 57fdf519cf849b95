#include "ledger/operations/return_desk.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/settlements/allowed.hpp"
#include "ledger/checks/account_checks.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {

std::optional<Refusal> ReturnDesk::cannot_book(const ReturnedPayment& back, const Settlement& s,
                                               const BreakHistory& past) const {
  const Money& paid = s.order.amount;
  if (s.status != Status::COMPLETED && s.status != Status::CONFIRMING)
    return Refusal{Errc::illegal_transition, "",
                   say_payout("return_of_unpaid", s.id.text(), to_string(s.status))};
  if (back.amount.currency != paid.currency || back.amount.minor <= 0 || back.amount.minor > paid.minor)
    return Refusal{Errc::invalid_value, "",
                   say_payout("return_too_large", format_for_people(back.amount.minor, back.amount.currency),
                              s.id.text(), format_for_people(paid.minor, paid.currency))};
  if (auto refusal = given_back_before(s)) return refusal;
  if (past.return_booked || past.unpaid_to_suspense)
    return Refusal{Errc::already_resolved, "", say_payout("return_booked_by_people", s.id.text())};
  if (std::ranges::count(past.credits_booked, back.amount.minor) > 0)
    return Refusal{Errc::already_resolved, "",
                   say_payout("credit_booked_by_people", format_for_people(back.amount.minor, paid.currency),
                              s.id.text())};
  for (const AccountId id : {s.debit_account, s.credit_account}) {
    const AccountRow& account = core_.accounts().at(id);
    if (account.status != AccountStatus::open)
      return Refusal{Errc::account_closed, "", say("this_account_closed", id.text())};
    if (auto refusal = too_much_for(account, back.amount)) return refusal;
  }
  return std::nullopt;
}

ActionAnswered::Part ReturnDesk::book(const ReturnedPayment& back, const SettlementPtr& s,
                                      const BreakHistory& past, LedgerBatch& batch) {
  if (s->returned != 0 && back.amount == Money{s->returned, s->order.amount.currency}) return {s, {}};
  if (auto refusal = cannot_book(back, s, past)) return {s, std::move(*refusal)};

  // From here on it cannot fail.
  Settlement paid = s->status == Status::COMPLETED
                        ? s
                        : steps_.advance({.id = s->id, .path = {Event::confirm}}, batch).value().settlement;
  paid.returned = back.amount.minor;
  paid.return_reason = back.reason;
  const Micros now = settings_.clock();
  const JournalId journal{settings_.ids()};
  const std::string runtime(runtime_client);
  core_.transfer(s->credit_account, s->debit_account, journal.uuid, paid.returned, now, batch);
  batch.fundings.push_back({.journal = journal,
                            .caller = runtime,
                            .idempotency_key = adjustment_key("return", s->id),
                            .account = s->credit_account,
                            .amount = back.amount,
                            .at = now,
                            .kind = "return"});
  core_.event(batch, now, "settlement.returned", s->id.uuid,
              JsonObject{}
                  .text("journal", journal.text())
                  .text("amount", format_amount(paid.returned, back.amount.currency))
                  .text("currency", back.amount.currency.code())
                  .text("code", back.reason)
                  .text("detail", reason_in_words(back.reason).in(Lang::en))
                  .done());
  steps_.end_doubt(paid, batch);
  constexpr auto booked = "the return was booked to the payer";
  steps_.end_break(Breaks::late_refusal, s->id.uuid, runtime, booked, batch);
  for (const Uuid& line : breaks_.subjects_with(difference::returned, s->id))
    steps_.end_break(difference::returned, line, runtime, booked, batch);
  return {batch.returned.emplace_back(std::move(paid)), {}};
}
}  // namespace settled
