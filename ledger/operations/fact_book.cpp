#include "ledger/operations/fact_book.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/records/decisions.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/checks/account_checks.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {

void FactBook::add(PastPayment& past, PaymentFact fact, LedgerBatch& batch) {
  const Settlement& s = past.settlement;
  fact.at = settings_.clock();
  // A booking has its own event.
  if (!fact.journal) {
    JsonObject json;
    json.text("fact", to_string(fact.kind))
        .text("channel", to_string(fact.channel))
        .text("amount", format_amount(fact.amount, s.order.amount.currency))
        .text("currency", s.order.amount.currency.code());
    if (!fact.code.empty()) json.text("code", fact.code);
    core_.event(batch, fact.at, "settlement.noted", s.id.uuid, json.done());
  }
  batch.facts.push_back({s.id, fact});
  past.history.facts.push_back(std::move(fact));
}

std::optional<Posting> FactBook::outside_posting(const Settlement& s) const {
  for (const Posting& posting : postings(s))
    if (has_statements(core_.accounts().at(posting.account).kind)) return posting;
  return std::nullopt;
}

std::string FactBook::in_words(const Posting& posting, AccountId other) const {
  if (!posting.account) return "nothing is posted";
  const auto name_of = [&](AccountId id) {
    if (!id) return std::string(to_suspense);
    const AccountRow& a = core_.accounts().at(id);
    const auto holder = a.kind == AccountKind::wallet ? a.phone().masked() : a.bank();
    return std::string(to_string(a.kind)) + ' ' + (holder.empty() ? "" : holder + ' ') + id.text();
  };
  auto debit = name_of(posting.account), credit = name_of(other);
  if (posting.amount < 0) std::swap(debit, credit);
  return format_for_people(size_of(posting), core_.accounts().at(posting.account).currency) + ": debit " +
         debit + ", credit " + credit;
}

JournalId FactBook::adjust(const Posting& posting, AccountId other, const BookedFor& cause,
                           LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const Money amount{size_of(posting), core_.accounts().at(posting.account).currency};
  const auto words = in_words(posting, other);
  if (!other) other = core_.own_account(AccountKind::suspense, amount.currency, settings_.ids, now, batch);
  const JournalId journal{settings_.ids()};
  core_.transfer(posting.account, other, journal.uuid, posting.amount, now, batch);
  batch.fundings.push_back({.journal = journal,
                            .caller = std::string(runtime_client),
                            .idempotency_key = cause.key,
                            .account = posting.account,
                            .amount = amount,
                            .at = now,
                            .kind = "adjustment",
                            .booked_for = cause});
  core_.event(batch, now, "account.adjusted", posting.account.uuid,
              JsonObject{}
                  .text("journal", journal.text())
                  .text("amount", format_amount(amount.minor, amount.currency))
                  .text("currency", amount.currency.code())
                  .text("booking", words)
                  .text("for", cause.key)
                  .done());
  return journal;
}

void FactBook::set_aside(PastPayment& past, PaymentFact fact, const BookedFor& cause, LedgerBatch& batch) {
  fact.kind = FactKind::set_aside;
  fact.journal =
      adjust({outside_posting(past.settlement).value().account, fact.amount}, fact.account, cause, batch);
  add(past, std::move(fact), batch);
}

std::int64_t FactBook::in_suspense(const PastPayment& past, const Posting& outside) {
  std::int64_t differed = 0;
  if (past.position(Reliance::with_lines).is_exact)
    for (const PaymentFact& fact : past.history.facts)
      if (fact.kind == FactKind::differed && !fact.account) differed += fact.amount;
  return std::clamp(settled::set_aside(past.history.facts) + std::min<std::int64_t>(0, differed),
                    std::min<std::int64_t>(0, outside.amount), std::max<std::int64_t>(0, outside.amount));
}

std::optional<Refusal> FactBook::cannot_give_back(const Settlement& s, std::int64_t amount) const {
  for (const AccountId id : {s.debit_account, s.credit_account}) {
    const AccountRow& account = core_.accounts().at(id);
    if (account.status != AccountStatus::open)
      return Refusal{Errc::account_closed, "", say_account("this_account_closed", id.text())};
    if (auto refusal = amount > 0 ? too_much_for(account, {amount, account.currency}) : std::nullopt)
      return refusal;
  }
  return std::nullopt;
}

BookedFor FactBook::next_correction(std::string_view what, const PastPayment& past) {
  const auto booked =
      std::ranges::count_if(past.history.facts, [](const PaymentFact& one) { return bool(one.journal); });
  return correction_of(past.settlement->id,
                       std::string(what) + (booked == 0 ? "" : ' ' + std::to_string(booked + 1)));
}

void FactBook::give_back(PastPayment& past, PaymentFact fact, const BookedFor& cause, LedgerBatch& batch) {
  Settlement s = past.settlement;
  const Currency currency = s.order.amount.currency;
  const Micros now = settings_.clock();
  s.returned += fact.amount;
  ensure(s.status == Status::COMPLETED && !s.compensated_by && s.returned >= 0 &&
             s.returned <= s.order.amount.minor,
         "a payer gets back no more than it has paid");
  if (fact.amount > 0 || s.returned == 0) s.return_reason = s.returned == 0 ? "" : fact.code;
  if (!fact.journal && fact.amount < 0) {
    fact.journal = adjust({s.credit_account, fact.amount}, s.debit_account, cause, batch);
  } else if (!fact.journal) {
    fact.journal = {settings_.ids()};
    core_.transfer(s.credit_account, s.debit_account, fact.journal.uuid, fact.amount, now, batch);
    batch.fundings.push_back({.journal = fact.journal,
                              .caller = std::string(runtime_client),
                              .idempotency_key = cause.key,
                              .account = s.credit_account,
                              .amount = {fact.amount, currency},
                              .at = now,
                              .kind = "return",
                              .booked_for = cause});
  }
  JsonObject json;
  json.text("journal", fact.journal.text())
      .text("amount", format_amount(std::abs(fact.amount), currency))
      .text("currency", currency.code())
      .number("rest_minor", refundable(s));
  if (fact.amount > 0) json.text("code", fact.code).text("detail", reason_in_words(fact.code).in(Lang::en));
  core_.event(batch, now, fact.amount > 0 ? "settlement.returned" : "settlement.return_undone", s.id.uuid,
              json.done());
  past.settlement = batch.returned.emplace_back(std::move(s));
  fact.kind = FactKind::credited;
  add(past, std::move(fact), batch);
  steps_.end_doubt(past.settlement, batch);
}

void FactBook::end_differences(SettlementId payment, const std::string& by, const std::string& why,
                               LedgerBatch& batch) {
  for (const char* kind : difference::of_facts)
    for (const Uuid& subject : breaks_.subjects_with(kind, payment))
      if (subject != payment.uuid) steps_.end_break(kind, subject, by, why, batch);
}

}  // namespace settled
