#include "formats/payroll_accounts.hpp"

#include "domain/beneficiaries/bank_account.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/unicode.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
std::optional<std::string> rib_from_column(const SheetRow& row, std::size_t first) {
  constexpr std::array<std::size_t, rib_parts> sizes{5, 5, 12, 2};
  if (first + rib_parts > row.cells.size()) return std::nullopt;
  std::string number = compact_number(plain_cell(row.cells[first].text));
  if (number.size() != sizes[0] || !in_uemoa(number.substr(0, 2))) return std::nullopt;
  for (std::size_t n = 1; n < rib_parts; ++n) {
    const auto part = compact_number(plain_cell(row.cells[first + n].text));
    if (part.empty() || part.size() > sizes.at(n)) return std::nullopt;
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
