#include "ledger/books/own_transfers.hpp"

#include "domain/books/own_account.hpp"
#include "domain/input.hpp"
#include "domain/rules/funding.hpp"
#include "domain/settlements/reasons.hpp"
#include "text/catalogue/house/books.hpp"

namespace settled {

namespace {
/// A statement may show the transfer already: people have made it, or a restored backup has lost it.
std::optional<Refusal> shown_already(const Settlement& s, std::span<const StrayLine> strays) {
  const SettlementOrder& order = s.order;
  for (const StrayLine& line : strays) {
    const bool is_debit = line.account == s.credit_account && line.amount == -order.amount.minor,
               is_named = !line.reference.empty() && same_reference(line.reference, order.obligation_id),
               is_meant = order.allow_repeat && (order.own.needed_by == 0 || line.is_booked);
    if (line.id && line.is_booked && (is_named || (is_debit && !is_meant)))
      return Refusal{Errc::obligation_exists, input::amount, say_books("own_line_is_booked", line.id.text()),
                     is_named ? say_books("book_both_to_cost") : say_books("own_say_again")};
    // Under its old key, the file sender keeps it from leaving.
    if (is_debit && !is_meant && !needs_no_rail(order) &&
        !line.reference.starts_with(s.reference.substr(0, 16)))
      return Refusal{Errc::obligation_exists, input::amount, say_books("own_debit_is_shown", line.id.text()),
                     say_books("outside_or_again")};
  }
  return std::nullopt;
}

/// Recorded transfers of its amount whose debit no statement has shown.
std::ptrdiff_t rivals_for_debit(const Settlement& s, std::span<const OwnTransfer> all) {
  return std::ranges::count_if(all, [&](const OwnTransfer& other) {
    return other.from() == s.credit_account && amount_gone(other.settlement) == s.order.amount.minor &&
           !other.debit_shown;
  });
}
}  // namespace

TreasuryFacts OwnTransfers::facts_about(const Settlement& s) const {
  SettlementOrder order = s.order;
  order.payer.account = s.credit_account;  // a stored order has only its payee's
  return look_up(order);
}

bool OwnTransfers::safeguards(AccountId account) const {
  return own_account_at(records_.records(), account, settings_.clock()).safeguarding;
}

bool OwnTransfers::leaves_cover(const Settlement& s) const {
  return is_own_transfer(s.order) && safeguards(s.credit_account) && !safeguards(s.order.payee.account);
}

bool OwnTransfers::explains_a_debit(const Settlement& s) const {
  return needs_no_rail(s.order) &&
         std::ranges::count(breaks_.unbooked_debits(s.credit_account), s.order.amount.minor) > 0;
}

std::optional<Refusal> OwnTransfers::cannot_open(const Settlement& s) const {
  const TreasuryFacts known = facts_about(s);
  if (auto refusal = repeats_one_of(s, known.transfers)) return refusal;
  if (auto refusal = shown_already(s, known.strays)) return refusal;
  if (auto refusal = s.order.own.type == OwnType::sweep ? beyond_fees(s, known) : std::nullopt)
    return refusal;
  return beyond_cover(s, known);
}

std::optional<Refusal> OwnTransfers::cannot_leave(const Settlement& s) const {
  const auto number_at = [&](Micros at) {
    return own_account_at(records_.records(), s.order.payee.account, at).pay_in.id.id;
  };
  if (const auto number = number_at(settings_.clock());
      !needs_no_rail(s.order) && number != number_at(s.created_at) && number != s.order.payee.id.id)
    return Refusal{Errc::cancelled, "", say_books("pay_in_has_changed")};
  const TreasuryFacts known = facts_about(s);
  if (auto refusal = shown_already(s, known.strays)) return refusal;
  return beyond_cover(s, known);
}

// The fee account keeps its balance, because it is the house's income, and refunds take from it.
std::optional<Refusal> OwnTransfers::beyond_fees(const Settlement& sweep, const TreasuryFacts& known) const {
  const auto& [amount, currency] = sweep.order.amount;
  if (safeguards(sweep.order.payee.account))
    return Refusal{Errc::invalid_value, input::to, say_books("sweep_to_safeguarding"),
                   say_books("an_operating_account")};
  const auto fees = core_.house_account(AccountKind::fee, currency);
  const auto left =
      std::max<std::int64_t>(0, as_balance((fees ? core_.accounts().at(*fees).balance : 0) - known.swept));
  if (amount <= left) return std::nullopt;
  return Refusal{Errc::amount_above_max, input::amount,
                 say_books("fees_left", format_for_people(left, currency)), say_books("a_smaller_amount")};
}

Total OwnTransfers::stated_surplus(const Settlement& s, const TreasuryFacts& known) const {
  const Cover& proved = known.proved.value();
  Total surplus = proved.surplus();
  // No bank says that it has this money.
  for (const Cover::InTransit& one : proved.in_transit) surplus -= std::max<std::int64_t>(0, one.amount);
  for (const StatedBalance& one : proved.accounts)
    if (!safeguards(one.account.id)) surplus -= std::max<Total>(0, one.balance.value());
  for (const OwnTransfer& other : known.transfers) {
    const Settlement& was = other.settlement;
    const StatedBalance* payer = proved.stated(other.from());
    const bool by_bare_balance =
        payer && payer->statement.empty() && was.finalized_at != 0 && was.finalized_at < payer->stated_at;
    const bool is_debited = by_bare_balance || (other.debit_shown && *other.debit_shown <= proved.day);
    if (was.id != s.id && leaves_cover(was) && !is_debited) surplus -= other.committed();
  }
  return surplus;
}

Total OwnTransfers::surplus_in_books(const Settlement& s, const TreasuryFacts& known) const {
  const Currency currency = s.order.amount.currency;
  Total surplus = -known.unshown, suspense = 0;
  for (const AccountRow& a : core_.accounts().rows()) {
    if (a.currency != currency) continue;
    if (of_a_customer(a.kind) || a.kind == AccountKind::transit)
      surplus -= std::max<std::int64_t>(0, a.balance);
    if (a.kind == AccountKind::suspense) suspense += a.balance;
    if (!has_statements(a.kind) || !safeguards(a.id)) continue;
    surplus += a.balance;
    for (const std::int64_t loss : breaks_.unbooked_debits(a.id)) surplus -= loss;
  }
  for (const auto& [id, other] : open_.all())
    if (id != s.id && other->order.amount.currency == currency && leaves_cover(other))
      surplus -= other->order.amount.minor;
  return surplus - std::max(suspense, known.unclaimed);
}

// The statements do not know what has happened since, and the books may have money that no bank has. So both
// must allow it.
std::optional<Refusal> OwnTransfers::beyond_cover(const Settlement& s, const TreasuryFacts& known) const {
  const auto& [amount, currency] = s.order.amount;
  // The books must be able to follow a debit that has happened.
  const auto debits = std::ranges::count(breaks_.unbooked_debits(s.credit_account), amount);
  if (!leaves_cover(s) || (needs_no_rail(s.order) && debits > rivals_for_debit(s, known.transfers)))
    return std::nullopt;
  if (!known.proved)
    return Refusal{Errc::cover_short, input::from,
                   say_books("cover_unproved", currency.code(), cover_age_max.count()),
                   say_books("accept_statements")};
  const auto stated = as_balance(stated_surplus(s, known)), booked = as_balance(surplus_in_books(s, known));
  if (amount <= std::min(stated, booked)) return std::nullopt;
  return Refusal{Errc::cover_short, input::amount,
                 say_books("beyond_surplus", format_for_people(stated, currency),
                           to_string(known.proved->day), format_for_people(booked, currency)),
                 say_books("the_lower_surplus")};
}

std::optional<DailySums::Limit> OwnTransfers::limit_of(const Caller& caller, Currency currency) const {
  const auto most = settings_.own_transfer_max(currency);
  if (most == largest_balance) return std::nullopt;
  return DailySums::Limit{caller.counts_for(), DailySums::own_transfer, most};
}

FoundReasons OwnTransfers::reasons_for_review(const Caller& caller, const Settlement& s) const {
  const auto& [amount, currency] = s.order.amount;
  const Micros now = settings_.clock();
  FoundReasons all;
  const auto add = [&](const char* subject, Text why) {
    all.push_back(found_reason(ReasonKind::treasury_transfer, subject, std::move(why)));
  };
  if (const Micros by = s.order.own.needed_by; by != 0)
    add("refill", say_books("refill_proposed", to_string(utc_day_of(by)), clock_time(by)));
  else if (const auto limit = limit_of(caller, currency); limit && amount > sums_.left(*limit, currency, now))
    add("daily_limit", say_books("own_daily_sum", caller.client,
                                 format_for_people(sums_.left(*limit, currency, now), currency)));

  if (needs_no_rail(s.order)) {
    const bool may_end_a_break = !breaks_.unbooked_debits(s.credit_account).empty() ||
                                 breaks_.has_unbooked_credit(s.order.payee.account);
    if (may_end_a_break && (settings_.two_people || (leaves_cover(s) && explains_a_debit(s))))
      add("open_break", say_books("own_ends_break"));
  } else if (settings_.two_people &&
             !own_account_at(records_.records(), s.order.payee.account, now).pay_in.id) {
    add("account_number",
        say_books("number_not_approved"));  // One person can open an account with any number.
  }
  return all;
}

void OwnTransfers::note_opened(const Caller& caller, const SettlementPtr& s, LedgerBatch& batch) {
  batch.own_transfers.push_back(s);
  if (s->status == Status::FAILED || s->waiting == Waiting::compliance) return;
  if (const auto limit = limit_of(caller, s->order.amount.currency))
    sums_.add(*limit, s->order.amount, settings_.clock(), batch);
}
}  // namespace settled
