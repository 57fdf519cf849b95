#include "formats/orders/payroll_accounts.hpp"

#include "domain/beneficiaries/bank_account.hpp"
#include "formats/sheets/titles.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/unicode.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
std::optional<std::string> rib_from_column(const SheetRow& row, std::size_t first) {
  constexpr std::array<std::size_t, rib_parts> sizes{5, 5, 12, 2};
  if (first + rib_parts - 1 > row.cells.size()) return std::nullopt;
  std::string number = compact_number(plain_cell(row.cells[first].text));
  if (number.size() != sizes[0] || !in_uemoa(number.substr(0, 2))) return std::nullopt;
  for (std::size_t n = 1; n < rib_parts; ++n) {
    const auto part =
        first + n < row.cells.size() ? compact_number(plain_cell(row.cells[first + n].text)) : "";
    if (part.empty() || part.size() > sizes.at(n))
      return n + 1 == rib_parts ? std::optional(number) : std::nullopt;
    number.append(sizes.at(n) - part.size(), '0').append(part);
  }
  return number;
}

/// An IBAN and its RIB are one account, whatever the row says of the bank.
std::uint64_t account_key(const BulkCells& row) {
  constexpr std::size_t bank_size = 8;
  if (const auto iban = iban_from(row.bank_account)) return stable_hash(iban->text);
  return stable_hash(compact_number(row.bank).substr(0, bank_size) + ' ' + compact_number(row.bank_account));
}

/// The order of a person's names makes no difference.
std::uint64_t name_key(const BulkCells& row) {
  std::uint64_t key = 0;
  for (const std::string& word : folded_words(row.name)) key += stable_hash(word);
  return key;
}
}  // namespace

std::optional<JoinedRib> rib_around(const SheetRow& row, std::size_t column) {
  for (std::size_t first = column - std::min(column, rib_parts - 1); first <= column; ++first)
    if (auto number = rib_from_column(row, first)) return JoinedRib{std::move(*number), first};
  return std::nullopt;
}

std::string_view field_of_number(std::string_view title, std::string_view cell, std::string_view payee) {
  constexpr std::size_t phone_digits_min = 8, account_digits_min = 10;
  const auto digits_of = [](std::string_view text) {
    std::string digits;
    std::ranges::copy_if(text, std::back_inserter(digits), [](char c) { return c >= '0' && c <= '9'; });
    return digits;
  };
  const auto number = digits_of(cell);
  if (number.size() < phone_digits_min ||
      digits_of(payee).ends_with(number.substr(number.size() - phone_digits_min)))
    return {};
  const auto words = folded_words(title);
  const bool names_wallet =
      any_listed("airtel flooz momo money moov mtn om orange telecel tmoney wallet wave", words) ||
      (any_listed("paiement payment nouveau new corrige corrected", words) &&
       (any_listed("n no num number numero", words) || any_listed(phone_titles, words)));
  if (names_wallet && cell.find_first_not_of("0123456789+ .") == cell.npos) return "msisdn";
  const bool names_account = any_listed("acc account acct bank banque compte cpte domiciliation", words) ||
                             (any_listed("a", words) && any_listed("c", words));
  return number.size() >= account_digits_min && names_account &&
                 !any_listed("analytique comptable gl ledger", words)
             ? "bank_account"
             : "";
}

void AccountHolders::note(const BulkCells& row) {
  if (row.bank_account.empty() || row.name.empty()) return;
  Holder& first = by_account_.try_emplace(account_key(row), Holder{name_key(row), row.number}).first->second;
  if (first.other_row == 0 && first.name != name_key(row)) first.other_row = row.number;
}

std::int64_t AccountHolders::rival_of(const BulkCells& row) const {
  const auto known = row.bank_account.empty() ? by_account_.end() : by_account_.find(account_key(row));
  if (known == by_account_.end() || known->second.other_row == 0) return 0;
  return known->second.name == name_key(row) ? known->second.other_row : known->second.row;
}

}  // namespace settled
