// Amounts as people and programs write them: "1 250,50", "1,250.50", "150000.0", "GH₵ 50". Files and JSON
// share this reader. An amount is read as it was meant, or refused.
#pragma once
#include "domain/money.hpp"
#include "domain/written/notation.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

struct WrittenAmount {
  std::string number;  // digits and at most one point. If it is `open`: with that sign as the point
  std::string unit;    // the currency's code or sign, as written; may be empty
  char groups = 0;     // ',' or '.' if the text proves that this sign separates thousands
  char decimal = 0;    // ',' or '.' if the text proves that this sign stands before the decimals
  char open = 0;       // ',' or '.' if this sign may be either

  /// `number` for a file whose decimal sign is known, without zeros that change nothing. Nothing: it stays
  /// open.
  std::optional<std::string> decided(DecimalSign sign) const;
};
/// Nothing: the text is no amount. Blanks inside it must stand between groups of three digits.
std::optional<WrittenAmount> written_amount(std::string_view text);

/// The amount of an order. A currency beside it must be `currency`. Errors: invalid_value, amount_decimals,
/// amount_overflow, amount_not_positive, currency_mismatch.
Result<Money> positive_amount(std::string_view text, Currency currency,
                              DecimalSign sign = DecimalSign::unknown);

/// The same for a cell of a sheet. `unit` is the currency in the title of its column; it may be empty.
Result<Money> amount_in_cell(std::string_view text, Currency currency, DecimalSign sign,
                             std::string_view unit);

/// True for a number such as "6,50E+08". A spreadsheet shows large numbers so, and writes them so to a file.
/// Their other digits are lost.
bool shortened_number(std::string_view text);

/// True if this is a code or a sign of some currency: "xof", "F CFA", "GH₵".
bool is_currency_word(std::string_view word);
/// True if it can mean this one. "FCFA" can mean XOF and XAF.
bool can_mean(std::string_view word, Currency currency);

}  // namespace settled
