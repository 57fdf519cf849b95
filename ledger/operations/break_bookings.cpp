// The booking that ends a break about money.
#include "domain/records/decisions.hpp"
#include "ledger/operations/break_desk.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/general.hpp"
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
  Difference found{.posting = {s.debit_account, s.order.amount.minor}, .leg = leg};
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

Result<BreakDesk::Difference> BreakDesk::difference_of(const OpenBreak& open, const std::string& book_to,
                                                       const PastSettlement& past) const {
  auto found = open.kind == Breaks::stuck_in_transit
                   ? difference_in_transit(open.subject.settlement(), book_to)
                   : Difference{};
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
  if (auto refusal = funds_.cannot_post(both)) {
    refusal->field = "/book_to";
    return std::move(*refusal);
  }
  return found;
}

std::string BreakDesk::in_words(const Difference& difference) const {
  if (!difference.posting.account) return "nothing is posted";
  const auto name_of = [&](AccountId id) {
    if (!id) return std::string(to_suspense);
    const AccountRow& a = core_.accounts().at(id);
    const auto holder = a.kind == AccountKind::wallet ? a.phone().masked() : a.bank();
    return std::string(to_string(a.kind)) + ' ' + (holder.empty() ? "" : holder + ' ') + id.text();
  };
  auto debit = name_of(difference.posting.account), credit = name_of(difference.other);
  if (difference.posting.amount < 0) std::swap(debit, credit);
  return format_for_people(size_of(difference.posting),
                           core_.accounts().at(difference.posting.account).currency) +
         ": debit " + debit + ", credit " + credit;
}

void BreakDesk::adjust(const Difference& difference, const std::string& key, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const Money amount{size_of(difference.posting), core_.accounts().at(difference.posting.account).currency};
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

void BreakDesk::close_with(const OpenBreak& open, const Difference& difference, const std::string& by,
                           const std::string& reason, LedgerBatch& batch) {
  if (difference.leg) {
    steps_.end_waiting(open_.at(difference.leg),
                       {Errc::booked_elsewhere, "", say_control("booked_elsewhere", reason)}, batch);
    transit_.take(difference.leg);
  }
  // Money can be in transit again after a compensation, so the key names the settlement that had it last.
  if (difference.posting.account)
    adjust(difference, adjustment_key(open.kind, difference.leg ? difference.leg : open.subject.settlement()),
           batch);
  steps_.end_break(open.kind.c_str(), open.subject.id, by, reason, batch);
}

ActionAnswered BreakDesk::close_break(const CloseBreak& request, LedgerBatch& batch,
                                      const PastSettlement& past) {
  const auto open = breaks_.find(request.id);
  if (!open) return {.refusal = Breaks::not_open(request.id)};
  const auto book_to = request.book_to.empty() ? std::string(to_suspense) : request.book_to;
  auto difference = difference_of(*open, book_to, past);
  if (!difference) return {.refusal = std::move(difference.refusal())};
  if (settings_.two_people && Breaks::about_money(open->kind)) {
    auto asked = records_.change(
        {.caller = request.caller,
         .kind = std::string(break_closing_type.name),
         .name = open->id.text(),
         .value = break_closing_value(open->kind, open->subject.settlement(), book_to, in_words(*difference)),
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
  if (break_closing_value(open->kind, open->subject.settlement(), book_to, in_words(*difference)) !=
      proposal.value)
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
