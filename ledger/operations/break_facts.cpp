// The bookings of breaks that are facts of a payment, and the way out of suspense.
#include "domain/records/decisions.hpp"
#include "domain/settlements/payer_charge.hpp"
#include "ledger/operations/break_operations.hpp"
#include "telemetry/mutant.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/tries.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
/// The reason that a line or a report has given for the return.
std::string reason_of_return(const PastPayment& past) {
  std::string code;
  for (const PaymentFact& fact : past.history.facts)
    if (fact.kind == FactKind::returned && !fact.code.empty()) code = fact.code;
  return code;
}

PaymentFact by_people(FactKind kind, std::int64_t amount) {
  return {.kind = kind, .channel = FactChannel::people, .amount = amount};
}

/// A return or a compensation may have taken it out.
std::int64_t left_in_suspense(const BreakFacts& known) {
  return keeps_facts(known.closed.value(), known.payment.settlement)
             ? FactBook::in_suspense(known.payment, {{}, known.in_suspense})
             : known.in_suspense;
}

BookedFor for_owner_of(BreakId closed) {
  return {.as = BookedFor::As::owner, .key = "owner of " + closed.text(), .of_break = closed};
}

/// After a compensation, that is what was taken back from it and has come back since.
std::int64_t owed_to_payer(const PastPayment& past) {
  const Position now = past.position(Reliance::all);
  return std::max<std::int64_t>(0, now.to_payer) +
         payers_part(recoveries_of(now.recovered, past.settlement, past.history.facts), past.settlement);
}

/// True if this booking changes what the payment's row shows as returned. Otherwise it is set aside.
bool moves_returned(AccountId other, std::int64_t amount, const Settlement& s) {
  return other == s.debit_account && can_come_back(s) && s.status == Status::COMPLETED && !s.compensated_by &&
         s.returned + amount <= s.order.amount.minor;
}

/// Its line has the reference of the payment, on the payment's own account, and fits nothing that is booked.
bool is_stray_line(const OpenBreak& open, const Settlement& s) {
  return open.kind == difference::unknown_to_us && s.id && can_come_back(s) &&
         open.subject.difference.account == s.credit_account;
}

/// A debit of too much that is no charge of the bank, such as one of which a part has come back.
bool is_no_charge(const OpenBreak& open, std::int64_t too_much, const PastPayment& past) {
  const Settlement& s = past.settlement;
  if (open.kind != difference::amount_differs) return false;
  return (final_status(s.status) && past.position(Reliance::all).is_exact) ||
         (can_come_back(s) && !may_be_passed_on(too_much, past));
}

Refusal not_owed(const Settlement& s, std::int64_t owed, std::int64_t amount) {
  const Currency currency = s.order.amount.currency;
  return {Errc::illegal_transition, input::book_to,
          say_try("payer_is_owed", s.id.text(), format_for_people(owed, currency),
                  format_for_people(amount, currency)),
          verbatim("suspense, nothing")};
}

Refusal charged_once(const Settlement& s) {
  return {Errc::illegal_transition, input::book_to, say_try("payer_is_charged_once", s.id.text()),
          say_try("resolve_as_executed")};
}

/// A compensation is taken back as far as the bank has kept the money.
std::int64_t may_be_taken_from_payer(const PastPayment& past) {
  const Settlement& s = past.settlement;
  return s.compensated_by ? given_in_vain(s, past.history.facts, Reliance::lines_alone) : s.returned;
}

/// How much of a written-off loss its payer owes: the payee has that money, and no try charges it.
Result<std::int64_t> owed_by_payer(const PastPayment& past) {
  const Settlement& s = past.settlement;
  auto other = charged_for_another(past.rivals, input::book_to);
  const auto kept = is_charged_by_resolving(past, past.rivals) ? 0 : kept_for_free(past);
  if (!can_come_back(s) || kept <= 0) return charged_once(s);
  const auto owed = std::min(kept, uncharged(past, past.rivals));
  if (owed == 0 && other) return std::move(*other);
  return owed;
}

/// A FAILED order cannot be resolved, but it may have left before a restore. Then only its debit charges
/// its payer, with the bank's charges in it.
std::optional<Refusal> cannot_charge_stray_debit(std::int64_t debit, const PastPayment& past) {
  if (past.settlement->status != Status::FAILED) return charged_once(past.settlement);
  auto owed = owed_by_payer(past);
  if (!owed) return std::move(owed.refusal());
  return debit - *owed < *owed ? std::nullopt : std::optional(charged_once(past.settlement));
}

/// As `owed_by_payer`, for the second leg of a collection that has gone back to its payer. Its returns are no
/// facts.
Result<std::int64_t> owed_for_leg(const PastPayment& past, AccountId vostro, std::int64_t came_back) {
  Settlement leg = past.settlement;
  leg.debit_account = vostro;
  if (const auto owed = uncharged({leg, past.history}, past.rivals) - came_back; owed > 0) return owed;
  return charged_for_another(past.rivals, input::book_to).value_or(charged_once(leg));
}

/// Reports that are not decided may end a loss, such as a payment that ended here unpaid.
bool ends_a_loss(std::int64_t returned, const PastPayment& past) {
  const Position told = past.position(Reliance::all), known = past.position(Reliance::with_lines);
  return returned > told.to_payer && returned <= told.recovered - known.recovered + known.lost - told.lost;
}

/// True if the payer is owed this reported return, also beside other parts that have lines of their own.
bool is_owed(std::int64_t reported, const PastPayment& past) {
  if (reported <= past.position(Reliance::all).to_payer) return true;
  std::int64_t shown = 0;
  for (const PaymentFact& fact : past.history.facts) {
    if (fact.kind != FactKind::returned || fact.channel != FactChannel::statement) continue;
    if (fact.amount == reported) return false;
    shown += fact.amount;
  }
  auto facts = past.history.facts;
  facts.push_back({.channel = FactChannel::statement, .amount = reported});
  return shown != reported && reported <= position_of(past.settlement, facts, Reliance::all).to_payer;
}

/// Where such a credit belongs. A loss that is not booked yet goes to suspense first.
std::vector<Posting> bearers_of(const UnnamedCredit& credit, const PastPayment& past) {
  auto facts = past.history.facts;
  facts.push_back(by_people(FactKind::set_aside, -past.position(Reliance::with_lines).lost));
  return recoveries_of(credit.amount, past.settlement, facts);
}

/// What moves on the payer's account when the credit goes there, as a debit.
std::int64_t moved_from_payer(const UnnamedCredit& credit, const PastPayment& past) {
  return (credit.closed ? 0 : credit.amount) - payers_part(bearers_of(credit, past), past.settlement);
}

void recover_by_credit(const UnnamedCredit& credit, FactBook& facts, PastPayment& past, LedgerBatch& batch) {
  const auto bearers = bearers_of(credit, past);
  if (const auto lost = std::min(credit.amount, past.position(Reliance::with_lines).lost); lost > 0)
    facts.set_aside(past, by_people(FactKind::set_aside, -lost), FactBook::next_correction("loss", past),
                    batch);
  if (credit.closed) batch.out_of_suspense.push_back(credit.closed);
  const AccountId holder = credit.closed ? AccountId{} : past.settlement->debit_account;
  for (const auto& [bearer, part] : bearers) {
    if (bearer != holder)
      facts.adjust(holder ? Posting{holder, part} : Posting{bearer, -part}, holder ? bearer : AccountId{},
                   FactBook::next_correction("recovery", past), batch);
    PaymentFact recovery = by_people(FactKind::set_aside, part);
    recovery.journal = credit.journal;
    recovery.account = bearer;
    facts.add(past, std::move(recovery), batch);
  }
}
}  // namespace

bool needs_facts(const OpenBreak& open) {
  return open.subject.settlement() &&
         (open.kind == Breaks::late_success || open.kind == Breaks::late_refusal ||
          open.kind == difference::unknown_to_us || open.kind == difference::amount_differs ||
          std::count(difference::of_facts.begin(), difference::of_facts.end(), open.kind) > 0);
}

bool keeps_facts(const OpenBreak& open, const Settlement& payment) {
  // A stray credit is the return of a debit that no statement has shown yet.
  if (open.kind == difference::unknown_to_us)
    return is_stray_line(open, payment) && open.subject.difference.posting > 0;
  return needs_facts(open) && open.kind != difference::amount_differs;
}

Result<BreakOperations::Difference> BreakOperations::by_the_facts(const OpenBreak& open,
                                                                  Difference difference,
                                                                  const PastPayment& past) const {
  const Settlement& s = past.settlement;
  if (!s.id) return difference;
  const auto [account, amount] = difference.posting;
  const auto to_payer = account == s.debit_account            ? -amount
                        : difference.other == s.debit_account ? amount
                                                              : 0;
  if (to_payer < 0 && is_no_charge(open, -to_payer, past)) return charged_once(s);
  if (to_payer < 0 && is_stray_line(open, s))
    if (auto refusal = cannot_charge_stray_debit(-to_payer, past)) return std::move(*refusal);
  // As evidence it opens a break late_success, whose booking is a fact.
  if (account == s.credit_account && amount < 0 && is_stray_line(open, s) &&
      s.status == Status::ROLLED_BACK && !past.history.may_be_paid)
    return Refusal{Errc::illegal_transition, input::subject, say_try("debit_is_no_evidence", s.id.text()),
                   say_try("accept_its_file")};
  const bool is_fact = keeps_facts(open, s);
  if (!is_fact && open.kind != difference::amount_differs) return difference;
  if (auto refusal = is_fact ? beyond_what_is_owed(difference, past) : std::nullopt)
    return std::move(*refusal);
  if (can_come_back(s) && to_payer > charge_for(past)) return not_owed(s, charge_for(past), to_payer);
  if (is_fact && to_payer < 0) difference.fee = fee_given_back(s, past.history.facts);
  return difference;
}

std::int64_t BreakOperations::unbooked_report(const PastPayment& past) {
  const auto open = past.position(Reliance::all).open(), shown = past.position(Reliance::lines_alone).open();
  return std::max<std::int64_t>(0, open - std::max<std::int64_t>(0, shown));
}

const UnnamedCredit* BreakOperations::credit_like_report(const PastPayment& past) {
  for (const PaymentFact& fact : past.history.facts)
    if (fact.kind == FactKind::returned && fact.channel == FactChannel::report && !fact.certain &&
        (is_owed(fact.amount, past) || ends_a_loss(fact.amount, past)) &&
        fact.amount <= undecided(past.history.facts))
      if (const auto at = std::ranges::find(past.unnamed_credits, fact.amount, &UnnamedCredit::amount);
          at != past.unnamed_credits.end())
        return &*at;
  return nullptr;
}

std::string BreakOperations::proposal_for_report(const PastPayment& past) const {
  const auto* credit = credit_like_report(past);
  if (!credit) return facts_.in_words({}, {});
  if (ends_a_loss(credit->amount, past)) {
    const auto moved = moved_from_payer(*credit, past);
    return credit->line + " is this return, and ends the loss" +
           (moved == 0 ? "" : ": " + facts_.in_words({past.settlement->debit_account, moved}, {}));
  }
  return credit->line + " is this return: " +
         (!credit->closed ? "the payer has it already, and nothing is posted"
                          : facts_.in_words({past.settlement->debit_account, -credit->amount}, {}));
}

Result<BreakOperations::Difference> BreakOperations::difference_of_report(const std::string& book_to,
                                                                          const PastPayment& past) const {
  const Settlement& s = past.settlement;
  if (book_to == to_nothing) {
    const auto* credit = credit_like_report(past);
    if (credit && ends_a_loss(credit->amount, past)) {
      Postings moved;
      moved.add({s.credit_account, -std::min(credit->amount, past.position(Reliance::with_lines).lost)});
      moved.add({s.debit_account, moved_from_payer(*credit, past)});
      if (auto refusal = facts_.cannot_give_back(s, 0)) return std::move(*refusal);
      if (auto refusal = funds_.cannot_post(moved)) return about_field(input::book_to, std::move(*refusal));
    } else if (auto refusal =
                   credit && credit->closed ? facts_.cannot_give_back(s, credit->amount) : std::nullopt) {
      return std::move(*refusal);
    }
    return Difference{.words = proposal_for_report(past)};
  }
  if (book_to != to_suspense && book_to != s.debit_account.text())
    return Refusal{Errc::invalid_value, input::book_to, say("not_allowed", excerpt(book_to)),
                   say_try("payer_or_suspense", s.debit_account.text())};
  const auto unbooked = unbooked_report(past);
  if (unbooked == 0)
    return Refusal{Errc::already_resolved, input::subject, say_try("difference_has_changed", s.id.text()),
                   say_try("compare_again")};
  return Difference{.posting = {s.credit_account, unbooked},
                    .other = book_to == to_suspense ? AccountId{} : s.debit_account};
}

std::optional<Refusal> BreakOperations::beyond_what_is_owed(const Difference& difference,
                                                            const PastPayment& past) const {
  const Settlement& s = past.settlement;
  const auto amount = difference.posting.amount;
  if (!difference.other || difference.other != s.debit_account || !can_come_back(s)) return std::nullopt;
  if (auto refusal = amount < 0 ? charged_for_another(past.rivals, input::book_to) : std::nullopt)
    return refusal;
  const auto owed = amount > 0 ? owed_to_payer(past) : -may_be_taken_from_payer(past);
  if (amount > 0 ? amount <= owed : amount >= owed) return facts_.cannot_give_back(s, amount);
  return not_owed(s, owed, amount);
}

void BreakOperations::join_credit(const UnnamedCredit& credit, PastPayment& past, LedgerBatch& batch) {
  const PaymentFact line{.channel = FactChannel::statement, .amount = credit.amount, .bank_id = credit.line};
  if (ends_a_loss(credit.amount, past)) {
    recover_by_credit(credit, facts_, past, batch);
    return facts_.add(past, line, batch);
  }
  PaymentFact booking{.channel = FactChannel::people,
                      .amount = credit.amount,
                      .code = reason_of_return(past),
                      .journal = credit.journal};
  if (credit.closed) {
    booking.journal = facts_.adjust({past.settlement->debit_account, -credit.amount}, {},
                                    for_owner_of(credit.closed), batch);
    batch.out_of_suspense.push_back(credit.closed);
  }
  facts_.add(past, line, batch);
  facts_.give_back(past, std::move(booking), {}, batch);
}

void BreakOperations::decide_reports(const Difference& difference, PastPayment& past, LedgerBatch& batch) {
  if (const auto* credit = difference.posting.account ? nullptr : credit_like_report(past))
    join_credit(*credit, past, batch);
  // From now on they count only as far as people have booked them, or as statements show them.
  if (const auto waiting = undecided(past.history.facts); waiting > 0) {
    PaymentFact decided = by_people(FactKind::returned, -waiting);
    decided.certain = false;
    facts_.add(past, decided, batch);
  }
  const auto believed = past.position(Reliance::all).open();
  const auto wanted = difference.posting.amount;
  if (const auto change = wanted != 0 ? wanted - believed : -unbooked_report(past); change != 0)
    facts_.add(past, by_people(FactKind::returned, change), batch);
}

void BreakOperations::book_as_fact(const OpenBreak& open, const Difference& difference,
                                   const BookedFor& cause, PastPayment& past, LedgerBatch& batch) {
  const SettlementPtr s = past.settlement;
  const auto amount = difference.posting.amount;
  if (is_about_a_report(open)) decide_reports(difference, past, batch);
  if (open.kind == Breaks::late_success && !difference.posting.account &&
      past.position(Reliance::with_lines).lost > 0)
    facts_.add(past, by_people(FactKind::debited, -s->order.amount.minor), batch);
  if (!difference.posting.account) return;

  // The statements lack a return that was reported. So that report counts no more.
  if (const auto lapsed =
          std::min(only_reported(past.history.facts),
                   -amount + std::min<std::int64_t>(0, past.position(Reliance::with_lines).open()));
      lapsed > 0)
    facts_.add(past, by_people(FactKind::returned, -lapsed), batch);

  PaymentFact booking = by_people(FactKind::set_aside, amount);
  if (!moves_returned(difference.other, amount, s)) {
    // No debit of an unpaid payment is a second one yet.
    const bool is_late = open.kind == difference::paid_twice && s->status != Status::COMPLETED;
    booking.code = is_late ? Breaks::late_success : open.kind;
    booking.account = difference.other;
    facts_.set_aside(past, std::move(booking), cause, batch);
  } else if (mutant("return_credited_twice")) {
    facts_.adjust(difference.posting, difference.other, cause, batch);
  } else {
    booking.code = reason_of_return(past);
    facts_.give_back(past, std::move(booking), cause, batch);
  }
}

Result<BreakOperations::Difference> BreakOperations::difference_in_suspense(const OpenBreak& closed,
                                                                            const std::string& book_to,
                                                                            const BreakFacts& known) const {
  const Currency currency = closed.subject.amount.currency;
  auto amount = left_in_suspense(known);
  const bool is_fact = keeps_facts(closed, known.payment.settlement);
  if (amount == 0)
    return Refusal{Errc::already_resolved, input::subject, say_try("nothing_in_suspense", closed.id.text())};
  const AccountRow* owner = core_.accounts().find(AccountId::from(book_to).value_or(AccountId{}));
  if (!owner || owner->currency != currency || owner->status != AccountStatus::open ||
      owner->kind == AccountKind::transit || owner->kind == AccountKind::nostro ||
      owner->kind == AccountKind::treasury ||
      (owner->kind == AccountKind::own_transit && amount > 0 && !is_fact) ||
      owner->id == core_.house_account(AccountKind::suspense, currency))
    return Refusal{Errc::invalid_value, input::book_to, say("not_allowed", excerpt(book_to)),
                   say_try("owner_of_item", currency.code())};
  const auto whole = amount;
  const Settlement& s = known.payment.settlement;
  const bool is_payer_of_leg =
      s.order.flow == Flow::bank_payout && owner == core_.accounts().vostro(s.order.payer.bank, currency);
  if (amount < 0 && is_fact && (is_payer_of_leg || owner->id == s.debit_account)) {
    auto owed = is_payer_of_leg ? owed_for_leg(known.payment, owner->id, known.credited)
                                : owed_by_payer(known.payment);
    if (!owed) return std::move(owed.refusal());
    amount = std::max(amount, -*owed);
  }
  const Posting from{core_.house_account(AccountKind::suspense, currency).value(), amount};
  if (auto refusal = barred(from, owner->id)) return std::move(*refusal);
  const bool funds = closed.kind == difference::unknown_to_us && amount > 0 && of_a_customer(owner->kind);
  if (auto refusal = funds ? known.funded_before(owner->id, closed.subject.reference) : std::nullopt)
    return about_field(input::book_to, std::move(*refusal));
  return Difference{.posting = {owner->id, -amount}, .is_funding = funds, .is_part = amount != whole};
}

std::optional<Refusal> BreakOperations::cannot_clear(const BreakFacts& known, const Posting& owner,
                                                     const PastPayment& returned) const {
  const OpenBreak& closed = known.closed.value();
  auto amount = left_in_suspense(known);
  if (const Settlement& s = returned.settlement; s.id) {
    if (std::ranges::count(returned.unnamed_credits, closed.id, &UnnamedCredit::closed) == 0)
      return Refusal{Errc::invalid_value, input::payment,
                     say_books("item_is_no_return", closed.id.text(), s.id.text())};
    if (!moves_returned(owner.account, amount, s) || !is_owed(amount, returned) ||
        ends_a_loss(amount, returned))
      return Refusal{Errc::illegal_transition, input::payment,
                     not_owed(s, owed_to_payer(returned), amount).detail};
  } else if (owner.account) {
    const auto found = difference_of(closed, owner.account.text(), known);
    if (!found) return about_field(input::lines, found.refusal());
    if (found->fee != 0)
      return Refusal{Errc::illegal_transition, input::item, say_books("item_has_a_fee"),
                     verbatim("POST /api/v1/breaks/{id}/close")};
    amount = -found->posting.amount;
  }
  if (owner.amount == -amount) return std::nullopt;
  const auto size = format_for_people(std::abs(amount), closed.subject.amount.currency);
  return Refusal{Errc::invalid_value, input::lines, say_books("item_other_amount", closed.id.text()),
                 amount > 0 ? say_books("debit_suspense", size) : say_books("credit_suspense", size)};
}

void BreakOperations::clear(BreakFacts& known, AccountId owner, PastPayment& returned, LedgerBatch& batch) {
  const OpenBreak& closed = known.closed.value();
  records_.withdraw(break_closing_type.name, closed.id.text(), "an entry has cleared it", settings_.clock(),
                    core_, batch);
  if (returned.settlement->id)
    return join_credit(*std::ranges::find(returned.unnamed_credits, closed.id, &UnnamedCredit::closed),
                       returned, batch);
  give_to_owner(closed, *difference_of(closed, owner.text(), known), known.payment, batch);
}

void BreakOperations::give_to_owner(const OpenBreak& closed, const Difference& difference, PastPayment& past,
                                    LedgerBatch& batch) {
  const auto [owner, posted] = difference.posting;
  const auto amount = -posted;
  const JournalId journal = facts_.adjust(
      difference.posting, {},
      difference.is_part ? FactBook::next_correction("part", past) : for_owner_of(closed.id), batch);
  if (difference.is_funding) batch.fundings.back().reference = closed.subject.reference;
  if (!difference.is_part) batch.out_of_suspense.push_back(closed.id);
  if (!keeps_facts(closed, past.settlement)) return;

  const SettlementPtr s = past.settlement;
  steps_.end_break(Breaks::payer_owes, s->id.uuid, std::string(runtime_client), "its loss was booked", batch);
  PaymentFact booking = by_people(FactKind::set_aside, -amount);
  booking.journal = journal;
  facts_.add(past, booking, batch);
  booking.amount = amount;
  if (!moves_returned(owner, amount, s)) {
    booking.account = owner;
    if (closed.kind == difference::not_at_bank) booking.code = closed.kind;
    return facts_.add(past, std::move(booking), batch);
  }
  booking.code = reason_of_return(past);
  facts_.give_back(past, std::move(booking), {}, batch);
  // The bank has never debited it. For the payer that is a return.
  if (const auto untold = -past.position(Reliance::with_lines).to_payer; untold > 0)
    facts_.add(past, by_people(FactKind::returned, untold), batch);
}

}  // namespace settled
