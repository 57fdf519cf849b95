// Why a journal entry cannot be posted. The same checks run for its preview, its proposal and its approval.
#include "domain/input.hpp"
#include "domain/settlements/payer_charge.hpp"
#include "ledger/books/journal_operations.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/tries.hpp"

namespace settled {
namespace {
using Line = JournalEntry::Line;

std::string field_of_line(std::ptrdiff_t place) {
  return std::string(input::lines) + '/' + std::to_string(place);
}

bool credits_a_customer(const Line& line) { return of_a_customer(line.kind) && line.amount < 0; }

/// Refuses what has a route of its own.
std::optional<Refusal> check_purpose(const JournalEntry& entry, const EntryFacts& known) {
  if (entry.payment || known.undoes_entry_without_line) return std::nullopt;
  const auto& lines = entry.lines;
  if (std::ranges::count_if(lines, has_statements, &Line::kind) > 1)
    return Refusal{Errc::invalid_value, input::lines, say_books("entry_is_transfer"),
                   verbatim("POST /api/v1/own-transfers")};
  const auto brings_money_in = [](const Line& line) {
    return line.amount > 0 && (has_statements(line.kind) || line.kind == AccountKind::clearing);
  };
  if (std::ranges::any_of(lines, credits_a_customer) && std::ranges::any_of(lines, brings_money_in))
    return Refusal{Errc::invalid_value, input::lines, say_books("entry_is_funding"),
                   say_books("fund_or_break")};
  if (entry.reverses) return std::nullopt;
  const auto is_write_off = [](const Line& line) {
    return line.kind == AccountKind::own_transit || line.kind == AccountKind::cost ||
           line.kind == AccountKind::suspense;
  };
  if (std::ranges::count(lines, AccountKind::own_transit, &Line::kind) > 0 &&
      !std::ranges::all_of(lines, is_write_off))
    return Refusal{Errc::invalid_value, input::lines, say_books("entry_on_own_transit"),
                   say_books("confirm_its_arrival")};
  if (known.like_refund_of && !entry.unrelated)
    return Refusal{Errc::missing_field, input::payment,
                   say_books("entry_like_refund", known.like_refund_of.text()),
                   say_books("payment_or_unrelated")};
  auto taken = known.reference_taken;
  if (taken) taken->allowed = say_books("reference_with_suffix", entry.reference);
  return taken;
}
}  // namespace

Result<JournalEntry> JournalOperations::reversal(const JournalEntry& asked) const {
  const auto name = asked.reverses.text();
  const Record* posted = records_.records().in_force(journal_entry_type.name, name, settings_.clock());
  if (!posted) return Refusal{Errc::not_found, input::subject, say_books("no_posted_entry", name)};
  const JournalEntry first = journal_entry_from(*posted);
  if (first.item || first.payment)
    return Refusal{Errc::illegal_transition, input::subject, say_books("entry_stays", name),
                   say_books("entry_to_right_account")};
  JournalEntry back{.currency = first.currency,
                    .lines = first.lines,
                    .date = asked.date,
                    .value_date = first.date.value_or(utc_day_of(posted->at)),
                    .reverses = asked.reverses};
  if (back.date && back.date < back.value_date)
    return Refusal{Errc::invalid_value, input::date,
                   say_books("reversal_before_entry", name, to_string(back.value_date.value())),
                   say_books("that_day_or_later", to_string(back.value_date.value()))};
  for (Line& line : back.lines) line.amount = -line.amount;
  return back;
}

Result<JournalEntry> JournalOperations::completed(JournalEntry entry) const {
  if (entry.reverses) return reversal(entry);
  for (auto line = entry.lines.begin(); line != entry.lines.end(); ++line) {
    const auto field = field_of_line(line - entry.lines.begin()) + input::account;
    if (!line->account) line->account = core_.house_account(line->kind, entry.currency).value_or(AccountId{});
    if (line->account) {
      const AccountRow* a = core_.accounts().find(line->account);
      if (!a) return Refusal{Errc::unknown_account, field, say_account("no_account", line->account.text())};
      if (a->currency != entry.currency)
        return Refusal{Errc::currency_mismatch, field,
                       say_account("another_currency", a->currency.code(), entry.currency.code()),
                       say_books("accounts_alike")};
      line->kind = a->kind;
    }
    if (line->kind == AccountKind::transit)
      return Refusal{Errc::invalid_value, field, say_books("entry_on_transit"),
                     say_account("another_account")};
    if (line->kind == AccountKind::fee)
      return Refusal{Errc::invalid_value, field, say_books("entry_on_fees"), verbatim("income, cost")};
    if (std::any_of(entry.lines.begin(), line,
                    [&](const Line& one) { return one.account == line->account && one.kind == line->kind; }))
      return Refusal{Errc::invalid_value, field, say_books("account_twice"), say_books("one_line_each")};
  }
  if (auto refusal = check_balanced(entry)) return std::move(*refusal);
  return entry;
}

std::optional<Refusal> JournalOperations::check_days(const JournalEntry& entry) const {
  constexpr std::chrono::days back_max{366};
  const Date today = utc_day_of(settings_.clock()), day = entry.date.value_or(today);
  if (is_closed(records_.records(), day))
    return Refusal{Errc::period_closed, input::date,
                   say_books("day_is_closed", to_string(day), last_closing(records_.records())->name),
                   say_books("book_in_open_period")};
  if (day > today || day < today - back_max)
    return Refusal{Errc::invalid_value, input::date, say("not_allowed", to_string(day)),
                   say("from_to", to_string(today - back_max), to_string(today))};
  if (entry.value_date > today + back_max)
    return Refusal{Errc::invalid_value, "/value_date", say("not_allowed", to_string(*entry.value_date)),
                   say("at_most", to_string(today + back_max))};
  return std::nullopt;
}

std::optional<Refusal> JournalOperations::check_line(const Line& line) const {
  const AccountRow* a = core_.accounts().find(line.account);

  if (!a) return std::nullopt;
  if (a->status != AccountStatus::open)
    return Refusal{Errc::account_closed, "", say_account("this_account_closed", a->id.text())};
  Postings one;
  one.add({a->id, line.amount});
  if (auto refusal = funds_.cannot_post(one)) return refusal;
  if (lowers(a->kind, line.amount)) {
    const auto free = a->floor == no_floor ? a->balance + largest_balance
                                           : funds_.spendable(*a, {}) - open_.slices().promised(a->id);
    if (free < std::abs(line.amount))
      return Refusal{Errc::insufficient_funds, "",
                     say_books("own_account_has", a->id.text(),
                               format_for_people(std::max<std::int64_t>(0, free), a->currency)),
                     say_books("a_smaller_amount")};
  }
  return of_a_customer(a->kind) ? breaks_.barred({{}, -line.amount}, a->id) : std::nullopt;
}

bool JournalOperations::is_suspense(const Line& line, Currency currency) const {
  return line.kind == AccountKind::suspense &&
         line.account == core_.house_account(AccountKind::suspense, currency).value_or(AccountId{});
}

std::optional<Refusal> JournalOperations::check_suspense(const JournalEntry& entry,
                                                         const EntryFacts& known) const {
  const auto& lines = entry.lines;
  const auto suspense =
      std::ranges::find_if(lines, [&](const Line& line) { return is_suspense(line, entry.currency); });
  if (!entry.item) {
    if (suspense == lines.end() || entry.reverses) return std::nullopt;
    // Nobody knows whose that rest is, so only the house can take it.
    const auto rest = known.suspense_rest, amount = suspense->amount;
    if ((amount > 0 ? amount <= rest : amount >= rest) &&
        std::ranges::none_of(lines, of_a_customer, &Line::kind))
      return std::nullopt;
    return Refusal{Errc::missing_field, input::item, say_books("suspense_needs_item"),
                   verbatim("GET /api/v1/suspense")};
  }
  if (!known.item.closed)
    return Refusal{Errc::already_resolved, input::item, say_try("nothing_in_suspense", entry.item.text())};
  if (lines.size() != 2 || suspense == lines.end() ||
      known.item.closed->subject.amount.currency != entry.currency)
    return Refusal{Errc::invalid_value, input::lines,
                   say_books("item_has_two_lines", known.item.closed->subject.amount.currency.code())};
  const Line& owner = suspense == lines.begin() ? lines.back() : lines.front();
  return breaks_.cannot_clear(known.item, {owner.account, owner.amount}, known.payment);
}

std::optional<Refusal> JournalOperations::check_payment(const JournalEntry& entry,
                                                        const PastPayment& past) const {
  const Settlement& s = past.settlement;
  if (!can_come_back(s) || is_own_transfer(s.order) || s.status != Status::COMPLETED)
    return Refusal{Errc::illegal_transition, input::payment, say_books("payment_not_by_entry", s.id.text()),
                   say_books("refund_or_cancel")};
  if (entry.item) return std::nullopt;
  const auto sides = std::ranges::minmax(entry.lines, {}, &Line::amount);
  const Line &credit = sides.min, &debit = sides.max;
  const bool from_bank = debit.account == s.credit_account;
  if (entry.lines.size() != 2 || credit.account != s.debit_account ||
      (!from_bank && debit.kind != AccountKind::cost))
    return Refusal{Errc::invalid_value, input::lines,
                   say_books("refund_has_two_lines", s.debit_account.text(), s.credit_account.text())};

  const auto refused_beyond = [&](std::int64_t owed) -> std::optional<Refusal> {
    if (debit.amount <= owed) return facts_.cannot_give_back(s, debit.amount);
    return Refusal{Errc::illegal_transition, input::payment,
                   say_try("payer_is_owed", s.id.text(),
                           format_for_people(std::max<std::int64_t>(0, owed), entry.currency),
                           format_for_people(debit.amount, entry.currency))};
  };
  if (s.compensated_by) return refused_beyond(0);
  if (from_bank) {
    auto refusal = refused_beyond(past.position(Reliance::with_lines).to_payer);
    if (refusal && refusal->field == input::payment) refusal->allowed = say_books("shown_or_advanced");
    return refusal;
  }
  // The house advances it. So nothing may be on its way to the payer, or have reached it under another name.
  if (past.position(Reliance::all).open() != 0 || undecided(past.history.facts) > 0)
    return Refusal{Errc::illegal_transition, input::payment, say_books("payment_has_difference", s.id.text()),
                   say_try("close_its_break")};
  for (const UnnamedCredit& other : past.unnamed_credits)
    if (other.amount == debit.amount || other.amount == s.order.amount.minor)
      return Refusal{Errc::illegal_transition, input::payment,
                     say_books("may_have_come_back", s.id.text(), other.line),
                     say_books("clear_that_credit")};
  return refused_beyond(s.order.amount.minor - uncharged(past, {}));
}

std::optional<Refusal> JournalOperations::cannot_post(const JournalEntry& entry,
                                                      const EntryFacts& known) const {
  // The books of a restored backup may lack this very entry, and what was paid with it.
  if (settings_.quarantined()) return Refusal{Errc::illegal_transition, "", say_books("not_in_quarantine")};
  if (auto refusal = check_days(entry)) return refusal;
  if (known.payment.settlement->id) {
    if (auto refusal = check_payment(entry, known.payment)) return refusal;
  } else if (entry.payment && entry.payment != known.item.payment.settlement->id) {
    return Refusal{Errc::not_found, input::payment, say_decision("no_settlement", entry.payment.text())};
  }
  if (auto refusal = check_suspense(entry, known)) return refusal;
  for (const Line& line : entry.lines)
    if (auto refusal = check_line(line))
      return about_field(field_of_line(&line - entry.lines.data()), std::move(*refusal));
  // Freezes and ceilings count over all wallets of a customer, so its lines count together.
  for (const auto& line : entry.lines) {
    std::int64_t together = 0;
    for (const auto& other : entry.lines)
      if ((other.amount < 0) == (line.amount < 0) &&
          funds_.customers().have_one_customer(line.account, other.account))
        together = must_add(together, other.amount);
    if (together == 0 || together == line.amount) continue;
    if (auto refusal = breaks_.barred({{}, -together}, line.account))
      return about_field("/lines", std::move(*refusal));
  }
  return check_purpose(entry, known);
}
}  // namespace settled
