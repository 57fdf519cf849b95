// The booking that ends a break about money.
#include "domain/records/decisions.hpp"
#include "domain/settlements/incoming.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/operations/break_operations.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/house/incoming.hpp"
#include "text/catalogue/tries.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Returns true if this booking says that the operator has reversed a sale. A debit with the sale's reference
/// is a reversal whichever account bears it, except that a part which people book as a cost is a fee.
bool reverses_a_sale(const OpenBreak& open, const AccountRow* bearer, const Settlement& s) {
  const auto& line = open.subject.difference;
  if (open.kind != difference::returned || !comes_to_a_wallet(s.order) || line.account != s.debit_account ||
      line.posting >= 0 || s.compensated_by || (final_status(s.status) && s.status != Status::COMPLETED))
    return false;
  return !bearer || bearer->kind != AccountKind::cost || -line.posting >= s.order.amount.minor;
}
}  // namespace

Result<BreakOperations::Difference> BreakOperations::difference_in_transit(SettlementId first,
                                                                           const std::string& book_to) const {
  const SettlementId leg = transit_.leg_of(first);
  const Settlement& s = open_.at(leg);
  if (auto refusal = steps_.ends_blindly()) return std::move(*refusal);
  if (!holds_nothing(s.status))
    return Refusal{Errc::illegal_transition, input::subject,
                   say_control("transit_under_way", leg.text(), to_string(s.status)),
                   say_control("after_its_outcome")};
  Difference found{.posting = {s.debit_account, gross_amount(s)}, .leg = leg};
  if (book_to == to_suspense) return found;
  const AccountRow* to = core_.accounts().find(AccountId::from(book_to).value_or(AccountId{}));
  if (!to || to->currency != s.order.amount.currency || to->status != AccountStatus::open ||
      (to->kind != AccountKind::wallet && to->kind != AccountKind::vostro && to->kind != AccountKind::nostro))
    return Refusal{Errc::invalid_value, input::book_to, say("not_allowed", excerpt(book_to)),
                   say_control("places_for_transit", s.order.amount.currency.code())};
  const Settlement elsewhere{
      .order = {.amount = s.order.amount}, .debit_account = s.debit_account, .credit_account = to->id};
  if (auto refusal = screener_.refusal_of_parties(elsewhere, input::book_to)) return std::move(*refusal);
  found.other = to->id;
  return found;
}

Result<BreakOperations::Difference> BreakOperations::difference_not_credited(const Settlement& s,
                                                                             const std::string& book_to,
                                                                             const BreakFacts& known) const {
  if (open_.opened_after(s.id)->id || s.refunded != 0)
    return Refusal{Errc::illegal_transition, input::subject, say_incoming("is_going_back", s.id.text()),
                   say_control("after_its_outcome")};
  const AccountRow* to = core_.accounts().find(AccountId::from(book_to).value_or(AccountId{}));
  if (!to || !(of_a_customer(to->kind) || to->id == s.debit_account) ||
      to->currency != s.order.amount.currency || to->status != AccountStatus::open)
    return Refusal{Errc::invalid_value, input::book_to, say("not_allowed", excerpt(book_to)),
                   say_incoming("wallet_or_position", s.order.amount.currency.code())};
  Settlement credit = s;
  credit.credit_account = to->id;
  credit.order.metadata.clear();
  if (auto refusal = to->id == s.debit_account ? std::nullopt : steps_.cannot_credit(credit))
    return about_field(input::book_to, std::move(*refusal));
  if (auto refusal = known.funded_before(to->id, s.bank_reference);
      refusal && refusal->code == Errc::reference_exists)
    return about_field(input::book_to, std::move(*refusal));
  Difference found{.posting = {s.credit_account, s.order.amount.minor}, .other = to->id};
  if (to->id == s.debit_account)
    found = {.posting = {to->id, -s.order.amount.minor}, .other = s.credit_account};
  return found;
}

Result<BreakOperations::Difference> BreakOperations::difference_of_lost_transfer(const std::string& book_to,
                                                                                 const Settlement& s) const {
  if (amount_gone(s) == 0)
    return Refusal{Errc::already_resolved, input::subject,
                   say_books("not_on_its_way", s.id.text(), to_string(OwnState::returned))};
  const Posting lost{s.debit_account, -amount_gone(s)};
  if (book_to == to_suspense) return Difference{lost};
  const AccountRow* to = core_.accounts().find(AccountId::from(book_to).value_or(AccountId{}));
  if (!to || to->kind != AccountKind::cost || to->currency != s.order.amount.currency ||
      to->status != AccountStatus::open)
    return Refusal{Errc::invalid_value, input::book_to, say("not_allowed", excerpt(book_to)),
                   verbatim("suspense, cost")};
  return Difference{lost, to->id};
}

std::optional<Refusal> BreakOperations::barred(const Posting& posting, AccountId other,
                                               const std::string& payer) const {
  const Settlement s{
      .order = {.payer = {.name = payer}, .amount = {size_of(posting), core_.accounts().at(other).currency}},
      .debit_account = posting.amount > 0 ? posting.account : other,
      .credit_account = posting.amount > 0 ? other : posting.account};
  if (auto refusal = screener_.refusal_of_parties(s, input::book_to)) return refusal;
  return posting.amount > 0 ? funds_.beyond_receivers_tier(s, input::book_to) : std::nullopt;
}

Result<BreakOperations::Difference> BreakOperations::difference_of_statement(const OpenBreak& open,
                                                                             const std::string& book_to,
                                                                             const BreakFacts& known) const {
  if (book_to == to_nothing) return Difference{};
  const auto& proposed = open.subject.difference;
  const AccountRow& ours = core_.accounts().at(proposed.account);
  if (ours.status != AccountStatus::open)
    return Refusal{Errc::account_closed, input::subject, say_account("this_account_closed", ours.id.text())};
  if (known.undecided) return *known.undecided;
  if (known.may_be_booked)
    return Refusal{Errc::illegal_transition, input::subject,
                   say_try("may_be_a_booked_return", format_for_people(proposed.posting, ours.currency)),
                   say_try("compare_again")};
  const AccountId named = AccountId::from(book_to).value_or(AccountId{});
  Difference found{.posting = {ours.id, proposed.posting}};
  if (const Settlement& sale = known.payment.settlement;
      reverses_a_sale(open, core_.accounts().find(named), sale)) {
    const bool merchant_bears_it = named == sale.credit_account;
    if (auto refusal = merchant_bears_it ? reversals_.cannot_charge(sale, -proposed.posting)
                                         : reversals_.cannot_note(sale))
      return std::move(*refusal);
    if (merchant_bears_it) return Difference{found.posting, named};
  }
  if (book_to == to_suspense) return found;
  const AccountRow* to = core_.accounts().find(named);
  if (!to || to == &ours || to->currency != ours.currency || to->status != AccountStatus::open ||
      to->kind == AccountKind::transit)
    return Refusal{Errc::invalid_value, input::book_to, say("not_allowed", excerpt(book_to)),
                   say_reconciliation("places_for_difference", ours.currency.code())};
  // Its transfer would still be awaited.
  if (to->kind == AccountKind::own_transit && proposed.posting > 0 &&
      to->id != known.payment.settlement->debit_account)
    return Refusal{Errc::invalid_value, input::book_to, say("not_allowed", excerpt(book_to)),
                   say_books("confirm_its_arrival")};
  // Money that comes back is booked, whatever has become of its payer.
  if (const Settlement& s = known.payment.settlement; !keeps_facts(open, s) || to->id != s.debit_account)
    if (auto refusal = barred(found.posting, to->id)) return std::move(*refusal);
  found.other = to->id;
  found.is_funding = open.kind == difference::unknown_to_us && proposed.posting > 0 &&
                     (to->kind == AccountKind::wallet || to->kind == AccountKind::vostro);
  if (found.is_funding)
    if (auto refusal = known.funded_before(to->id, open.subject.reference)) {
      refusal->field = input::book_to;
      refusal->allowed = say_reconciliation("book_to_clearing");
      return std::move(*refusal);
    }
  return found;
}

Result<BreakOperations::Difference> BreakOperations::difference_of_answer(const OpenBreak& open,
                                                                          const std::string& book_to,
                                                                          const PastPayment& past) const {
  if (book_to != to_suspense && book_to != to_nothing)
    return Refusal{Errc::invalid_value, input::book_to, say("not_allowed", excerpt(book_to)),
                   verbatim("suspense, nothing")};
  const Settlement& s = past.settlement;
  const auto outside =
      book_to == to_suspense && keeps_facts(open, s) ? facts_.outside_posting(s) : std::nullopt;
  if (!outside) return Difference{};

  const auto aside = set_aside(past.history.facts) + set_aside(past.history.facts, false);
  std::int64_t amount = 0;
  if (open.kind == Breaks::late_success)
    amount = can_come_back(s) ? -past.position(Reliance::with_lines).lost : outside->amount - aside;
  else if (!s.compensated_by && aside == 0)
    amount = -outside->amount - s.returned;
  return amount == 0 ? Difference{} : Difference{.posting = {outside->account, amount}};
}

Result<BreakOperations::Difference> BreakOperations::difference_of(const OpenBreak& open,
                                                                   const std::string& book_to,
                                                                   const BreakFacts& known) const {
  const auto by_kind = [&] {
    if (known.closed) return difference_in_suspense(open, book_to, known);
    if (open.subject.kind == BreakSubject::Kind::statement)
      return difference_of_statement(open, book_to, known);
    if (open.kind == Breaks::stuck_in_transit)
      return difference_in_transit(open.subject.settlement(), book_to);
    if (open.kind == Breaks::not_credited)
      return difference_not_credited(known.payment.settlement, book_to, known);
    if (open.kind == Breaks::not_arrived)
      return difference_of_lost_transfer(book_to, known.payment.settlement);
    if (is_about_a_report(open)) return difference_of_report(book_to, known.payment);
    return difference_of_answer(open, book_to, known.payment);
  };
  auto found = by_kind();
  if (found) found = by_the_facts(open, std::move(*found), known.payment);
  if (!found) return found;
  const AccountId owner = known.closed ? found->posting.account : found->other;
  if (auto refusal = found->is_funding ? known.doubled_for(owner) : std::nullopt) return std::move(*refusal);
  // What the merchant lacks becomes its debt.
  if (const Settlement& sale = known.payment.settlement;
      !known.closed && owner == sale.credit_account &&
      reverses_a_sale(open, core_.accounts().find(owner), sale))
    return found;

  Postings both;
  for (const auto& [account, amount] : {found->posting, Posting{found->other, -found->posting.amount}})
    if (account) both.add({account, amount + (amount > 0 ? found->fee : 0)});
  if (auto refusal = funds_.cannot_post(both)) {
    refusal->field = input::book_to;
    return std::move(*refusal);
  }
  return found;
}

std::string BreakOperations::closing_value(const OpenBreak& open, const std::string& book_to,
                                           const Difference& difference, const Settlement& payment) const {
  auto words =
      difference.words.empty() ? facts_.in_words(difference.posting, difference.other) : difference.words;
  if (difference.fee > 0 && difference.fee > payment.tax)
    words +=
        "; " + facts_.in_words({payment.debit_account, difference.fee - payment.tax}, payment.fee_account);
  if (difference.fee > 0 && payment.tax > 0)
    words += "; " + facts_.in_words({payment.debit_account, payment.tax}, payment.tax_account);
  ClosingEntries entries;
  if (const Posting& posting = difference.posting; posting.account) {
    entries = {{size_of(posting), core_.accounts().at(posting.account).currency},
               posting.account,
               difference.other,
               difference.fee};
    if (posting.amount < 0) std::swap(entries.debit, entries.credit);
  }
  return break_closing_value(open.kind, open.subject.settlement(), book_to, words, entries);
}

void BreakOperations::post_funding(const Posting& ours, AccountId beneficiary, const BookedFor& cause,
                                   const std::string& reference, const std::string& value_date,
                                   LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const Money amount{ours.amount, core_.accounts().at(ours.account).currency};
  const JournalId journal{settings_.ids()};
  core_.transfer(ours.account, beneficiary, journal.uuid, ours.amount, now, batch);
  core_.count_turnover({beneficiary, -ours.amount}, now, batch);
  batch.fundings.push_back({.journal = journal,
                            .caller = std::string(runtime_client),
                            .idempotency_key = cause.key,
                            .account = beneficiary,
                            .amount = amount,
                            .at = now,
                            .reference = reference,
                            .value_date = value_date,
                            .booked_for = cause});
  core_.event(batch, now, "account.funded", beneficiary.uuid,
              JsonObject{}
                  .text("journal", journal.text())
                  .text("amount", format_amount(amount.minor, amount.currency))
                  .text("currency", amount.currency.code())
                  .text("reference", reference)
                  .done());
}

void BreakOperations::close_with(const OpenBreak& open, const Difference& difference, const std::string& by,
                                 const std::string& reason, BreakFacts& known, LedgerBatch& batch) {
  const SettlementPtr s = known.payment.settlement;
  if (difference.fee > 0 && difference.fee > s->tax)
    facts_.adjust({s->debit_account, difference.fee - s->tax}, s->fee_account, correction_of(s->id, "fee"),
                  batch);
  if (difference.fee > 0 && s->tax > 0)
    facts_.adjust({s->debit_account, s->tax}, s->tax_account, correction_of(s->id, "tax"), batch);
  if (known.closed) return give_to_owner(open, difference, known.payment, batch);
  if (open.kind == Breaks::not_arrived) batch.own_transfer_ends.push_back({s->id, {}, settings_.clock()});
  if (open.kind == Breaks::not_credited)
    core_.count_turnover({difference.other, -difference.posting.amount}, settings_.clock(), batch);
  if (difference.leg) {
    steps_.end_waiting(open_.at(difference.leg),
                       {Errc::booked_elsewhere, "", say_control("booked_elsewhere", reason)}, batch);
    transit_.take(difference.leg);
  }
  // Money can be in transit again after a compensation, so its booking names the settlement that had it last.
  const SettlementId payment = difference.leg ? difference.leg : open.subject.settlement();
  const bool is_fact = keeps_facts(open, s);
  auto cause =
      is_fact ? FactBook::next_correction(open.kind, known.payment) : correction_of(payment, open.kind);
  if (const auto item = open.subject.difference.item;
      item && open.subject.kind == BreakSubject::Kind::statement)
    cause = {is_fact ? BookedFor::As::break_of_payment : BookedFor::As::closed_break,
             item->text() + " of " + open.id.text() + (is_fact ? " for " + payment.text() : ""), item,
             open.id, is_fact ? payment : SettlementId{}};

  const bool is_reversal =
      difference.posting.account && reverses_a_sale(open, core_.accounts().find(difference.other), s);
  if (is_reversal && difference.other == s->credit_account) {
    reversals_.charge(known.payment, -difference.posting.amount, cause, batch);
  } else if (is_reversal) {
    book_as_fact(open, difference, cause, known.payment, batch);
    reversals_.note(known.payment, -difference.posting.amount, batch.fundings.back().journal, cause, batch);
  } else if (is_fact) {
    book_as_fact(open, difference, cause, known.payment, batch);
  } else if (difference.is_funding) {
    post_funding(difference.posting, difference.other, cause, open.subject.reference, "", batch);
  } else if (difference.posting.account) {
    facts_.adjust(difference.posting, difference.other, cause, batch);
  }
  steps_.end_break(open.kind.c_str(), open.subject.id, by, reason, batch);
  if (!difference.other)
    std::get<ClosedBreakRow>(batch.breaks.back()).in_suspense = difference.posting.amount;
  if (is_fact && difference.posting.account)
    facts_.end_differences(payment, std::string(runtime_client), "another break of its payment was booked",
                           batch);
}

ActionAnswered BreakOperations::close_break(const CloseBreak& request, LedgerBatch& batch, BreakFacts known) {
  const auto open = known.closed ? known.closed : breaks_.find(request.id);
  auto book_to = request.book_to;
  // An account of the house is opened when it is first named, because the checks and the proposal need it.
  if (const auto kind = account_kind_from(book_to);
      open && kind && names_house_account(*kind) && book_to != to_suspense)
    book_to = core_.own_account(*kind, open->subject.amount.currency, settings_.ids, settings_.clock(), batch)
                  .text();
  if (!open || (known.closed && !AccountId::from(book_to))) return {.refusal = Breaks::not_open(request.id)};
  const AccountId proposed = open->subject.difference.book_to;
  if (book_to.empty() && is_about_a_report(*open)) book_to = to_nothing;
  if (book_to.empty()) book_to = proposed ? proposed.text() : to_suspense;
  auto difference = difference_of(*open, book_to, known);
  if (!difference) return {.refusal = std::move(difference.refusal())};
  if (request.book_to.empty() && settings_.two_people && Breaks::has_no_bearer(open->subject))
    return {.refusal = {Errc::missing_field, input::book_to, say_reconciliation("loss_has_no_bearer"),
                        say_reconciliation("name_the_bearer")}};
  if (known.closed || is_about_a_report(*open) || open->kind == Breaks::not_arrived ||
      open->kind == Breaks::not_credited || open->subject.kind == BreakSubject::Kind::statement ||
      (settings_.two_people && (Breaks::about_money(open->kind) || difference->posting.account))) {
    auto asked =
        records_.change({.caller = request.caller,
                         .kind = std::string(break_closing_type.name),
                         .name = open->id.text(),
                         .value = closing_value(*open, book_to, *difference, known.payment.settlement),
                         .reason = request.reason},
                        settings_.clock(), core_, batch);
    if (!asked.refusals.empty()) return {.refusal = std::move(asked.refusals.front())};
    return {.proposal = std::move(asked.records)};
  }

  // From here on it cannot fail.
  close_with(*open, *difference, request.caller.client, request.reason, known, batch);
  return {};
}

std::optional<Refusal> BreakOperations::book(BreakId id, AccountId to, const std::string& by,
                                             const std::string& reason, BreakFacts known,
                                             LedgerBatch& batch) {
  const auto open = breaks_.find(id);
  if (!open) return Breaks::not_open(id);
  auto difference = difference_of(*open, to ? to.text() : std::string(to_suspense), known);
  if (!difference) return std::move(difference.refusal());

  // From here on it cannot fail.
  close_with(*open, *difference, by, reason, known, batch);
  return std::nullopt;
}

RecordsFound BreakOperations::approve_closing(const DecideRecord& request, const Record& proposal,
                                              BreakFacts known, LedgerBatch& batch) {
  const BreakId id = BreakId::from(proposal.name).value();
  const auto open = known.closed ? known.closed : breaks_.find(id);
  if (!open) return {.records = {}, .refusals = {Breaks::not_open(id)}};
  const auto book_to = book_to_of(proposal);
  auto difference = difference_of(*open, book_to, known);
  if (!difference) return {.records = {}, .refusals = {std::move(difference.refusal())}};
  if (!is_same_closing(proposal.value, closing_value(*open, book_to, *difference, known.payment.settlement)))
    return {.records = {},
            .refusals = {{Errc::digest_mismatch, input::digest, say_decision("changed_since")}}};
  auto decided = records_.decide(request, settings_.clock(), core_, batch);
  if (decided.refusals.empty())
    close_with(*open, *difference, request.caller.client, proposal.reason, known, batch);
  return decided;
}
}  // namespace settled
