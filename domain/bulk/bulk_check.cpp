#include "domain/bulk/bulk_check.hpp"

#include "domain/account.hpp"
#include "domain/bank.hpp"
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/bulk/row_payee.hpp"
#include "domain/wallets/providers.hpp"
#include "domain/written/written_amount.hpp"
#include "domain/written/written_date.hpp"
#include "domain/written/written_phone.hpp"
#include "text/card_numbers.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/order_files.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/utf8.hpp"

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

/// True if the operator pays the row's number at the provider that the row names, or at any if it names none.
bool pays_row(const ReachedOperator& reached, const BulkRow& row) {
  if (const WalletProvider* named = provider_in(row.provider))
    return reaches(reached.one, row.payee, named->code);
  return !reached.provider_of || reached.provider_of(row.payee) != "";
}

/// A result file says in its column of operators how we have tried to pay, which is no choice of the clerk.
bool is_from_result_file(std::string_view cell) {
  if (cell.empty()) return false;
  const Text inside = say_file("in_the_house");
  return operator_code(cell) || cell == in_house || cell == at_a_bank || cell == inside.in(Lang::en) ||
         cell == inside.in(Lang::fr);
}

/// The method says where a wallet is paid, or else the provider's own column does. Words that we do not
/// understand may name another provider than the one that we would choose, so they make the row wrong.
void read_provider(const BulkCells& cells, BulkRow& row) {
  const std::string_view own_column =
      is_from_result_file(cells.provider) ? std::string_view() : cells.provider;
  for (const std::string_view text : {std::string_view(cells.method), own_column}) {
    if (names_any_wallet(text)) continue;
    row.provider = provider_named(text);
    if (row.provider.empty())
      refuse(
          row, "provider", text,
          {Errc::invalid_value, "", say_file("provider_unclear", excerpt(text)), say_file("one_provider")});
    return;
  }
}

/// The reviewer of a sanctions match reads it, so a date that is unclear stays as it is written.
std::string stated_birth_date(const std::string& cell) {
  const auto day = written_date(cell);
  const auto known = day.day_first.empty() ? day.month_first : day.day_first;
  const bool has_its_century = cell.find(known.substr(0, 4)) != cell.npos;
  return known.empty() || day.has_two_meanings() || !has_its_century ? excerpt(cell) : known;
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

void BulkCheck::read_bank_account(const std::string& number, const BulkCells& cells, BulkRow& row) const {
  row.operator_code = at_a_bank;
  if (auto account = account_to_pay(number, cells))
    row.party = std::move(*account);
  else
    refuse(row, "bank_account", number, account.refusal());
  if (auto bank = bank_to_pay(cells.bank, row.party, facts_.country, facts_.currency))
    row.bank = std::move(*bank);
  else
    refuse(row, "bic", cells.bank, bank.refusal());
  if (cells.name.empty())
    refuse(row, "name", "", {Errc::missing_field, "", say_file("cell_empty"), say_payout("name_for_bank")});
}

void BulkCheck::read_payee(const BulkCells& cells, BulkRow& row) const {
  const std::string& cell = cells.payee;
  const auto to_bank = is_paid_at_bank(cells, facts_.pay_to);
  if (!to_bank) {
    const std::string& cause = cells.method.empty() ? cells.bank_account : cells.method;
    // The result file has one cell for it, and must not be read as the choice of the phone.
    row.given_payee = excerpt(cell.empty() ? cells.bank_account : cell) + " / " + excerpt(cause);
    return refuse(row, to_bank.refusal().field, cause, to_bank.refusal());
  }
  if (*to_bank) return read_bank_account(cells.bank_account, cells, row);
  if (cell.empty())
    return refuse(row, "msisdn", "",
                  {Errc::missing_field, "", say_file("cell_empty"), say_account("phone_form")});
  // Our own result names a party with its type.
  PartyId named = cells.id_type ? PartyId{} : recorded_party_id(cell);
  if (cells.id_type) {
    const auto type = id_type_from(*cells.id_type);
    if (!type) return refuse(row, "id_type", *cells.id_type, type.refusal());
    if (*type != IdType::MSISDN) named = {*type, cell};
  }
  if (named) {
    auto party = party_id_from(named.type, named.id);
    if (!party) return refuse(row, "msisdn", cell, party.refusal());
    row.party = std::move(*party);
    if (named.type == IdType::IBAN &&
        std::ranges::none_of(facts_.operators, std::bind_front(&BulkCheck::is_scheme_for_ids, this)))
      read_bank_account(named.id, cells, row);
    return;
  }
  auto phone = phone_from(cell, facts_.plans, {facts_.country, facts_.currency.code()});
  if (phone) {
    row.payee = *phone;
    return read_provider(cells, row);
  }
  const auto readable_in = [&](const NumberPlan& plan) {
    return !!phone_from(cell, facts_.plans, {plan.code});
  };

  if (facts_.country.empty() &&
      std::ranges::count(facts_.plans, facts_.currency.code(), &NumberPlan::currency) == 0 &&
      std::ranges::any_of(facts_.plans, readable_in))
    phone = Refusal{Errc::invalid_value, "", say_account("phone_country", excerpt(cell)),
                    say_file("choose_country")};
  refuse(row, "msisdn", cell, phone.refusal());
}

void BulkCheck::read_amount(const BulkCells& cells, BulkRow& row) const {
  const std::string& cell = cells.amount;
  if (cell.empty())
    return refuse(row, "amount", "",
                  {Errc::missing_field, "", say_file("cell_empty"), say_file("an_amount_or_no_row")});
  const auto money = amount_in_cell(cell, facts_.currency, cells.decimal, cells.unit);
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
    read_payee(cells, row);
    if (!cells.currency.empty() && !can_mean(cells.currency, facts_.currency))
      refuse(row, "currency", cells.currency,
             is_currency_word(cells.currency)
                 ? Refusal{Errc::currency_mismatch, "",
                           say_payment("payment_account_currency", facts_.currency.code()),
                           verbatim(std::string(facts_.currency.code()))}
                 : currency_from(cells.currency).refusal());
    read_amount(cells, row);
  }
  // Also of a row that cannot be read: the clerk finds it by its name.
  const auto errors = row.errors.size();
  row.reference = checked_text("reference", std::move(cells.reference), 64, row);
  row.purpose = checked_text("purpose", without_card_numbers(std::move(cells.purpose)), 140, row);
  row.name = checked_text("name", std::move(cells.name), 140, row);
  if (!cells.birth_date.empty()) row.birth_date = stated_birth_date(cells.birth_date);
  if (unreadable) row.errors.resize(errors);
  if (row.payee_number() == 0 && row.given_payee.empty())
    row.given_payee = excerpt(cells.payee.empty() ? cells.bank_account : cells.payee);
  if (row.amount == 0) row.given_amount = excerpt(cells.amount);
  return row;
}

void BulkCheck::check_payer_tier(BulkRow& row) const {
  if (!facts_.payer_tier) return;
  const auto& limits = facts_.tiers.at(static_cast<std::size_t>(*facts_.payer_tier));
  if (auto refusal = sends_too_much(limits, *facts_.payer_tier, {row.amount, facts_.currency}))
    refuse(row, "amount", format_amount(row.amount, facts_.currency), *refusal);
}

void BulkCheck::check_payee_tier(BulkRow& row, const BulkPayee& payee) {
  const auto& limits = facts_.tiers.at(static_cast<std::size_t>(payee.tier));
  if (limits.balance_max == largest_balance || row.amount == 0) return;
  auto& credited = credited_[payee.shares_ceiling_with != 0 ? payee.shares_ceiling_with : row.payee.digits()];
  if (auto refusal = holds_too_much(limits, payee.tier, payee.balance + credited, row.amount))
    refuse(row, "amount", format_amount(row.amount, facts_.currency), *refusal);
  const auto& fees = facts_.in_house_fees;
  if (row.errors.empty())
    credited += row.amount - (fees && fees->payee_pays ? std::min(row.amount, fee_of(*fees, row.amount)) : 0);
}

/// Null: the row is refused.
const Operator* BulkCheck::operator_of_number(BulkRow& row) const {
  if (const auto why = cannot_exist(row.payee, facts_.plans)) {
    refuse(row, "msisdn", row.payee.text(), *why);
    return nullptr;
  }
  int best = -1;
  const Operator* chosen = nullptr;
  std::string names;
  for (const ReachedOperator& reached : facts_.operators) {
    const Operator& one = reached.one;
    if (one.currency != facts_.currency) continue;
    names += (names.empty() ? "" : ", ") + one.code;
    if (const int how = fit(one, row.payee).value_or(-1); how > best && pays_row(reached, row)) {
      best = how;
      chosen = &one;
    }
  }
  if (!chosen && !row.provider.empty())
    refuse(row, "provider", row.provider,
           {Errc::no_operator, "", say_file("provider_not_reached", row.provider, row.payee.text()),
            say_file("number_of_provider", row.provider)});
  else if (!chosen)
    refuse(row, "msisdn", row.payee.text(),
           {Errc::no_operator, "", say_bulk("bulk_not_reached", row.payee.text(), facts_.currency.code()),
            names.empty() ? say_account("number_with_wallet") : say_bulk("bulk_wallet_or_operator", names)});
  return chosen;
}

bool BulkCheck::is_scheme_for_ids(const ReachedOperator& reached) const {
  const Operator& one = reached.one;
  return reached.any_party && one.currency == facts_.currency &&
         (facts_.country.empty() || one.country.empty() || one.country == facts_.country);
}

/// Null: the row is refused. An id does not say its country, so only one scheme may be meant.
const Operator* BulkCheck::scheme_of_party(BulkRow& row) const {
  const Operator* chosen = nullptr;
  const auto type = to_string(row.party.type);
  for (const ReachedOperator& reached : facts_.operators) {
    const Operator& one = reached.one;
    if (!is_scheme_for_ids(reached)) continue;
    if (chosen && chosen->code != one.code) {
      refuse(row, "id_type", type,
             {Errc::no_operator, "", say_file("schemes_compete", type, chosen->code, one.code),
              say_file("choose_country")});
      return nullptr;
    }
    chosen = &one;
  }
  if (!chosen)
    refuse(row, "id_type", type,
           {Errc::no_operator, "", say_file("no_scheme", type, facts_.currency.code()),
            say_file("number_or_scheme")});
  return chosen;
}

void BulkCheck::place(BulkRow& row, const BulkPayee& payee) {
  check_payer_tier(row);
  if (row.payee && payee.wallet == PayeeWallet::payer) {
    refuse(row, "msisdn", row.payee.text(),
           {Errc::same_bank, "", say_account("same_wallet", row.payee.text()), say_account("two_numbers")});
  } else if (row.payee && payee.wallet == PayeeWallet::here && row.provider.empty()) {
    row.operator_code = in_house;
    row.holder_here = payee.name;
    const bool is_own = payee.owner == facts_.payer_owner;
    if (!is_own) row.other_owner = payee.owner;
    if (is_own || !facts_.is_shown_to_owner) check_payee_tier(row, payee);
  } else if (row.payee_number() != 0 && row.operator_code != at_a_bank) {
    const Operator* chosen = row.party ? scheme_of_party(row) : operator_of_number(row);
    if (chosen) row.operator_code = chosen->code;
    if (chosen && row.amount > 0 && (row.amount < chosen->min || row.amount > chosen->max)) {
      const bool below = row.amount < chosen->min;
      const auto limit = format_for_people(below ? chosen->min : chosen->max, facts_.currency);
      refuse(row, "amount", format_amount(row.amount, facts_.currency),
             {below ? Errc::amount_below_min : Errc::amount_above_max, "",
              say_bulk("bulk_operator_amount", chosen->code),
              below ? say("at_least", limit) : say("at_most", limit)});
    }
  }
}

void BulkCheck::count(BulkRow& row) {
  ++rows_;
  if (row.errors.empty()) add(row);
  if (!row.errors.empty()) {
    ++wrong_;
    return;
  }
  const auto [first, fresh] = first_.try_emplace({row.payee_number(), row.amount}, row.number);
  if (fresh) return;
  row.same_as = first->second;
  ++repeated_;
}

void BulkCheck::add(BulkRow& row) {
  const bool inside = row.operator_code == in_house;
  const auto fee = fee_on_top(inside ? facts_.in_house_fees : facts_.payout_fees, row.amount);
  // The payer could not have so much money.
  if (fee > largest_balance - row.amount || row.amount + fee > largest_balance - sum_)
    return refuse(
        row, "amount", format_amount(row.amount, facts_.currency),
        {Errc::amount_overflow, "", say_account("this_balance_too_large"), say_order_file("split_file")});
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
    for (const ReachedOperator& reached : facts_.operators)
      if (reached.one.code == total.operator_code) per_second = std::max<std::int64_t>(1, reached.per_second);
    job.expected_seconds += 1 + total.payments / per_second;
  }
}
}  // namespace settled
