// The booking that ends a break about money.
#include "domain/records/decisions.hpp"
#include "ledger/operations/break_desk.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/reconciliation.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {

std::optional<Posting> BreakDesk::outside_posting(const Settlement& s) const {
  for (const Posting& posting : postings(s))
    if (debit_normal(core_.accounts().at(posting.account).kind)) return posting;
  return std::nullopt;
}

Result<BreakDesk::Difference> BreakDesk::difference_in_transit(SettlementId first,
                                                               const std::string& book_to) const {
  const SettlementId leg = transit_.leg_of(first);
  const Settlement& s = open_.at(leg);
  if (auto refusal = steps_.ends_blindly()) return std::move(*refusal);
  if (!holds_nothing(s.status))
    return Refusal{Errc::illegal_transition, "path:id",
                   say_control("transit_under_way", leg.text(), to_string(s.status)),
                   say_control("after_its_outcome")};
  Difference found{.posting = {s.debit_account, gross_amount(s)}, .leg = leg};
  if (book_to == to_suspense) return found;
  const AccountRow* to = core_.accounts().find(AccountId::from(book_to).value_or(AccountId{}));
  if (!to || to->currency != s.order.amount.currency || to->status != AccountStatus::open ||
      (to->kind != AccountKind::wallet && to->kind != AccountKind::vostro && to->kind != AccountKind::nostro))
    return Refusal{Errc::invalid_value, "/book_to", say("not_allowed", excerpt(book_to)),
                   say_control("places_for_transit", s.order.amount.currency.code())};
  const Settlement elsewhere{
      .order = {.amount = s.order.amount}, .debit_account = s.debit_account, .credit_account = to->id};
  if (auto refusal = screener_.suspended_party(elsewhere)) return std::move(*refusal);
  if (auto why = screener_.held_because(elsewhere); !why.empty())
    return Refusal{Errc::blocked_party, "/book_to", std::move(why)};
  found.other = to->id;
  return found;
}

std::optional<Refusal> BreakDesk::barred(const Posting& posting, AccountId other,
                                         const std::string& payer) const {
  const Settlement s{
      .order = {.payer = {.name = payer}, .amount = {size_of(posting), core_.accounts().at(other).currency}},
      .debit_account = posting.account,
      .credit_account = other};
  if (auto refusal = screener_.suspended_party(s)) return refusal;
  if (auto why = screener_.held_because(s); !why.empty())
    return Refusal{Errc::blocked_party, "/book_to", std::move(why)};
  return posting.amount > 0 ? funds_.beyond_receivers_tier(s, "/book_to") : std::nullopt;
}

Result<BreakDesk::Difference> BreakDesk::difference_of_statement(const OpenBreak& open,
                                                                 const std::string& book_to,
                                                                 const PastSettlement& past) const {
  if (book_to == to_nothing) return Difference{};
  const auto& proposed = open.subject.difference;
  const AccountRow& ours = core_.accounts().at(proposed.account);
  if (ours.status != AccountStatus::open)
    return Refusal{Errc::account_closed, "path:id", say("this_account_closed", ours.id.text())};
  Difference found{.posting = {ours.id, proposed.posting}};
  if (book_to == to_suspense) return found;
  const AccountRow* to = core_.accounts().find(AccountId::from(book_to).value_or(AccountId{}));
  if (!to || to == &ours || to->currency != ours.currency || to->status != AccountStatus::open ||
      to->kind == AccountKind::transit)
    return Refusal{Errc::invalid_value, "/book_to", say("not_allowed", excerpt(book_to)),
                   say_reconciliation("places_for_difference", ours.currency.code())};
  if (auto refusal = barred(found.posting, to->id)) return std::move(*refusal);
  found.other = to->id;
  found.is_funding = open.kind == difference::unknown_to_us && proposed.posting > 0 &&
                     (to->kind == AccountKind::wallet || to->kind == AccountKind::vostro);
  if (found.is_funding && past.funded_before)
    if (auto refusal = past.funded_before(to->id, open.subject.reference)) {
      refusal->field = "/book_to";
      refusal->allowed = say_reconciliation("book_to_clearing");
      return std::move(*refusal);
    }
  return found;
}

Result<BreakDesk::Difference> BreakDesk::difference_of(const OpenBreak& open, const std::string& book_to,
                                                       const PastSettlement& past) const {
  const bool of_statement = open.subject.kind == BreakSubject::Kind::statement;
  auto found = of_statement ? difference_of_statement(open, book_to, past)
               : open.kind == Breaks::stuck_in_transit
                   ? difference_in_transit(open.subject.settlement(), book_to)
                   : Difference{};
  if (!found) return found;
  if (!of_statement && open.kind != Breaks::stuck_in_transit && book_to != to_suspense &&
      book_to != to_nothing)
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
  if (auto refusal = funds_.cannot_post(both)) {
    refusal->field = "/book_to";
    return std::move(*refusal);
  }
  return found;
}

std::string BreakDesk::in_words(const Posting& posting, AccountId other) const {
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

std::string BreakDesk::closing_value(const OpenBreak& open, const std::string& book_to,
                                     const Difference& difference) const {
  return break_closing_value(open.kind, open.subject.settlement(), book_to,
                             in_words(difference.posting, difference.other));
}

void BreakDesk::post_funding(const Posting& ours, AccountId beneficiary, const std::string& key,
                             const std::string& reference, const std::string& value_date,
                             LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const Money amount{ours.amount, core_.accounts().at(ours.account).currency};
  const JournalId journal{settings_.ids()};
  core_.transfer(ours.account, beneficiary, journal.uuid, ours.amount, now, batch);
  batch.fundings.push_back({.journal = journal,
                            .caller = std::string(runtime_client),
                            .idempotency_key = key,
                            .account = beneficiary,
                            .amount = amount,
                            .at = now,
                            .reference = reference,
                            .value_date = value_date});
  core_.event(batch, now, "account.funded", beneficiary.uuid,
              JsonObject{}
                  .text("journal", journal.text())
                  .text("amount", format_amount(amount.minor, amount.currency))
                  .text("currency", amount.currency.code())
                  .text("reference", reference)
                  .done());
}

void BreakDesk::adjust(const Difference& difference, const std::string& key, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const Money amount{size_of(difference.posting), core_.accounts().at(difference.posting.account).currency};
  const auto words = in_words(difference.posting, difference.other);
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

void BreakDesk::close_with(const OpenBreak& open, const Difference& difference, const std::string& by,
                           const std::string& reason, LedgerBatch& batch) {
  if (difference.leg) {
    steps_.end_waiting(open_.at(difference.leg),
                       {Errc::booked_elsewhere, "", say_control("booked_elsewhere", reason)}, batch);
    transit_.take(difference.leg);
  }
  // Matching finds the item by the key. Money can be in transit again after a compensation, so that key names
  // the settlement that had it last.
  const auto key =
      open.subject.kind == BreakSubject::Kind::statement
          ? open.subject.difference.item + " of " + open.id.text()
          : adjustment_key(open.kind, difference.leg ? difference.leg : open.subject.settlement());
  if (difference.is_funding)
    post_funding(difference.posting, difference.other, key, open.subject.reference, "", batch);
  else if (difference.posting.account)
    adjust(difference, key, batch);
  steps_.end_break(open.kind.c_str(), open.subject.id, by, reason, batch);
}

ActionAnswered BreakDesk::close_break(const CloseBreak& request, LedgerBatch& batch,
                                      const PastSettlement& past) {
  const auto open = breaks_.find(request.id);
  if (!open) return {.refusal = Breaks::not_open(request.id)};
  const AccountId proposed = open->subject.difference.book_to;
  auto book_to = request.book_to;
  if (book_to.empty()) book_to = proposed ? proposed.text() : to_suspense;
  auto difference = difference_of(*open, book_to, past);
  if (!difference) return {.refusal = std::move(difference.refusal())};
  if (open->subject.kind == BreakSubject::Kind::statement ||
      (settings_.two_people && Breaks::about_money(open->kind))) {
    auto asked = records_.change({.caller = request.caller,
                                  .kind = std::string(break_closing_type.name),
                                  .name = open->id.text(),
                                  .value = closing_value(*open, book_to, *difference),
                                  .reason = request.reason},
                                 settings_.clock(), core_, batch);
    if (!asked.refusals.empty()) return {.refusal = std::move(asked.refusals.front())};
    return {.proposal = std::move(asked.records)};
  }

  // From here on it cannot fail.
  close_with(*open, *difference, request.caller.client, request.reason, batch);
  return {};
}

RecordsFound BreakDesk::approve_closing(const DecideRecord& request, const Record& proposal,
                                        const PastSettlement& past, LedgerBatch& batch) {
  const auto open = breaks_.find(BreakId::from(proposal.name).value());
  ensure(open.has_value(), "the proposal to close a break ends with its break");
  const auto book_to = book_to_of(proposal);
  auto difference = difference_of(*open, book_to, past);
  if (!difference) return {.records = {}, .refusals = {std::move(difference.refusal())}};
  if (closing_value(*open, book_to, *difference) != proposal.value)
    return {.records = {}, .refusals = {{Errc::digest_mismatch, "/digest", say("changed_since")}}};
  auto decided = records_.decide(request, settings_.clock(), core_, batch);
  if (decided.refusals.empty()) close_with(*open, *difference, request.caller.client, proposal.reason, batch);
  return decided;
}

Postings BreakDesk::without_outside(const Postings& all) const {
  Postings inside;
  for (const Posting& posting : all)
    if (!debit_normal(core_.accounts().at(posting.account).kind)) inside.add(posting);
  return inside;
}

void BreakDesk::post_after_suspense(const Postings& all, const Uuid& journal, SettlementId in_suspense,
                                    LedgerBatch& batch) {
  const auto outside = std::find_if(all.begin(), all.end(), [&](const Posting& one) {
    return debit_normal(core_.accounts().at(one.account).kind);
  });
  if (in_suspense && outside != all.end())
    adjust({.posting = {outside->account, -outside->amount}},
           adjustment_key(journal == in_suspense.uuid ? "booking" : "compensation", in_suspense), batch);
  core_.post(all, journal, settings_.clock(), batch);
}
}  // namespace settled
