#include "domain/bulk_check.hpp"

#include "domain/account.hpp"
#include "text/catalogue.hpp"
#include "text/catalogue_bulk.hpp"
#include "text/catalogue_payments.hpp"
#include "text/plain_text.hpp"
#include "text/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Payments inside the ledger that go in a second, about.
constexpr std::int64_t in_house_per_second = 3'000;

bool has_error(const BulkRow& row, std::string_view column) {
  return std::any_of(row.errors.begin(), row.errors.end(),
                     [&](const BulkError& error) { return error.column == column; });
}

void refuse(BulkRow& row, std::string_view column, std::string_view value, const Refusal& why) {
  row.errors.push_back(cell_error(column, value, why));
}

/// A text for people with at most `most` characters.
std::string checked_text(std::string_view column, std::string text, std::size_t most, BulkRow& row) {
  if (auto hidden = hidden_in(text); !hidden.empty()) {
    refuse(row, column, text, {Errc::invalid_value, "", std::move(hidden), say("any_other_character")});
    return {};
  }
  if (const auto count = character_count(text); count > most) {
    refuse(row, column, text,
           {Errc::invalid_value, "", say("text_length", count), say("characters", 1, most)});
    return {};
  }
  return text;
}

/// "77 123 45 67" with the country code 221, or "024 123 4567" with 233: some countries drop the first zero.
std::optional<PhoneNumber> in_country(std::string_view number, const std::string& country) {
  if (country.empty()) return std::nullopt;
  if (const auto phone = phone_from(country + std::string(number))) return *phone;
  const auto first = number.find_first_not_of("0 ");
  if (first == number.npos || first == 0) return std::nullopt;
  const auto phone = phone_from(country + std::string(number.substr(first)));
  return phone ? std::optional(*phone) : std::nullopt;
}

std::int64_t fee_on_top(const std::optional<FeeSchedule>& schedule, std::int64_t amount) {
  return schedule && !schedule->payee_pays ? fee_of(*schedule, amount) : 0;
}
}  // namespace

BulkError cell_error(std::string_view column, std::string_view value, const Refusal& why) {
  return {.column = std::string(column),
          .value = excerpt(value),
          .code = why.code,
          .reason = why.detail,
          .suggestion = why.allowed};
}

void BulkCheck::read_payee(const std::string& cell, BulkRow& row) const {
  if (has_error(row, "msisdn")) return;
  if (cell.empty())
    return refuse(row, "msisdn", "", {Errc::missing_field, "", say("field_missing"), say("phone_form")});
  auto phone = phone_from(cell);
  if (phone)
    row.payee = *phone;
  else if (const auto national = in_country(cell, facts_.country))
    row.payee = *national;
  else
    refuse(row, "msisdn", cell, phone.refusal());
}

void BulkCheck::read_amount(const std::string& cell, BulkRow& row) const {
  if (has_error(row, "amount")) return;
  if (cell.empty())
    return refuse(row, "amount", "", {Errc::missing_field, "", say("field_missing"), say("amount_form")});
  const auto money = positive_amount(cell, facts_.currency);
  if (!money) return refuse(row, "amount", cell, money.refusal());
  if (money->minor > largest_balance)
    return refuse(row, "amount", cell,
                  {Errc::amount_overflow, "", say("amount_too_large", excerpt(cell)),
                   say("at_most", format_amount(largest_balance, facts_.currency))});
  if (const auto breach = facts_.limits.check(*money)) {
    const bool below = breach->side == LimitBreach::Side::below_min;
    const auto limit = format_for_people(breach->limit, facts_.currency);
    return refuse(row, "amount", cell,
                  {below ? Errc::amount_below_min : Errc::amount_above_max, "", breach->detail,
                   below ? say("at_least", limit) : say("at_most", limit)});
  }
  row.amount = money->minor;
}

BulkRow BulkCheck::read(BulkCells cells) const {
  BulkRow row;
  row.number = cells.number;
  row.errors = std::move(cells.errors);
  // Without its cells, the row has one error, and that is enough.
  const bool unreadable = has_error(row, "");
  if (!unreadable) {
    read_payee(cells.payee, row);
    if (!cells.currency.empty() && cells.currency != facts_.currency.code()) {
      const auto known = currency_from(cells.currency);
      refuse(row, "currency", cells.currency,
             known ? Refusal{Errc::currency_mismatch, "",
                             say_payment("payment_account_currency", facts_.currency.code()),
                             verbatim(std::string(facts_.currency.code()))}
                   : known.refusal());
    }
    read_amount(cells.amount, row);
    row.reference = checked_text("reference", std::move(cells.reference), 64, row);
    row.purpose = checked_text("purpose", std::move(cells.purpose), 140, row);
    row.name = checked_text("name", std::move(cells.name), 140, row);
  }
  if (!row.payee) row.given_payee = excerpt(cells.payee);
  if (row.amount == 0) row.given_amount = excerpt(cells.amount);
  return row;
}

void BulkCheck::check_payer_tier(BulkRow& row) const {
  if (!facts_.payer_tier) return;
  const auto most = facts_.tiers.at(static_cast<std::size_t>(*facts_.payer_tier)).transfer_max;
  if (row.amount > most)
    refuse(row, "amount", format_amount(row.amount, facts_.currency),
           {Errc::amount_above_max, "",
            say("tier_sends_less", format_for_people(row.amount, facts_.currency), *facts_.payer_tier),
            say("at_most", format_for_people(most, facts_.currency))});
}

void BulkCheck::check_payee_tier(BulkRow& row, const BulkPayee& payee) {
  const auto most = facts_.tiers.at(static_cast<std::size_t>(payee.tier)).balance_max;
  if (most == largest_balance || row.amount == 0) return;
  auto& credited = credited_[row.payee.digits()];
  if (payee.balance + credited > most - row.amount)
    refuse(row, "amount", format_amount(row.amount, facts_.currency),
           {Errc::amount_above_max, "", say("tier_holds_less", payee.tier), say("smaller_amount_or_tier")});
  const auto& fees = facts_.in_house_fees;
  if (row.errors.empty())
    credited += row.amount - (fees && fees->payee_pays ? std::min(row.amount, fee_of(*fees, row.amount)) : 0);
}

void BulkCheck::place(BulkRow& row, const BulkPayee& payee) {
  check_payer_tier(row);
  if (row.payee && payee.wallet == PayeeWallet::payer) {
    refuse(row, "msisdn", row.payee.text(),
           {Errc::same_bank, "", say("same_wallet", row.payee.text()), say("two_numbers")});
  } else if (row.payee && payee.wallet == PayeeWallet::here) {
    row.operator_code = in_house;
    check_payee_tier(row, payee);
  } else if (row.payee) {
    int best = -1;
    const Operator* chosen = nullptr;
    std::string names;
    for (const auto& [one, per_second] : facts_.operators) {
      if (one.currency != facts_.currency) continue;
      names += (names.empty() ? "" : ", ") + one.code;
      const int how = fit(one, row.payee).value_or(-1);
      if (how <= best) continue;
      best = how;
      chosen = &one;
      row.operator_code = one.code;
    }
    if (chosen && row.amount > 0 && (row.amount < chosen->min || row.amount > chosen->max)) {
      const bool below = row.amount < chosen->min;
      const auto limit = format_for_people(below ? chosen->min : chosen->max, facts_.currency);
      refuse(row, "amount", format_amount(row.amount, facts_.currency),
             {below ? Errc::amount_below_min : Errc::amount_above_max, "",
              say_bulk("bulk_operator_amount", chosen->code),
              below ? say("at_least", limit) : say("at_most", limit)});
    }
    if (best < 0)
      refuse(row, "msisdn", row.payee.text(),
             {Errc::no_operator, "", say_bulk("bulk_not_reached", row.payee.text(), facts_.currency.code()),
              names.empty() ? say("number_with_wallet") : say_bulk("bulk_wallet_or_operator", names)});
  }
}

void BulkCheck::count(BulkRow& row) {
  ++rows_;
  if (row.errors.empty()) add(row);
  if (!row.errors.empty()) {
    ++wrong_;
    return;
  }
  const auto [first, fresh] = first_.try_emplace({row.payee.digits(), row.amount}, row.number);
  if (fresh) return;
  row.same_as = first->second;
  ++repeated_;
}

void BulkCheck::add(BulkRow& row) {
  const bool inside = row.operator_code == in_house;
  const auto fee = fee_on_top(inside ? facts_.in_house_fees : facts_.payout_fees, row.amount);
  // The payer could not have so much money.
  if (fee > largest_balance - row.amount || row.amount + fee > largest_balance - sum_)
    return refuse(row, "amount", format_amount(row.amount, facts_.currency),
                  {Errc::amount_overflow, "", say("this_balance_too_large"), say("split_file")});
  sum_ += row.amount + fee;
  auto total = std::find_if(totals_.begin(), totals_.end(),
                            [&](const BulkTotal& one) { return one.operator_code == row.operator_code; });
  if (total == totals_.end()) total = totals_.insert(total, BulkTotal{.operator_code = row.operator_code});
  ++total->payments;
  total->amount += row.amount;
  total->fee += fee;
}

void BulkCheck::sum_up(BulkJob& job) const {
  job.rows = rows_;
  job.wrong = wrong_;
  job.repeated = repeated_;
  job.totals = totals_;
  std::sort(job.totals.begin(), job.totals.end(),
            [](const BulkTotal& a, const BulkTotal& b) { return a.operator_code < b.operator_code; });
  job.expected_seconds = 0;
  for (const BulkTotal& total : totals_) {
    std::int64_t per_second = in_house_per_second;
    for (const auto& [one, its] : facts_.operators)
      if (one.code == total.operator_code) per_second = std::max<std::int64_t>(1, its);
    job.expected_seconds += 1 + total.payments / per_second;
  }
}
}  // namespace settled
