// Banks are known by their BIC (ISO 9362).
#pragma once
#include "domain/refusal.hpp"

#include <string>
#include <string_view>

namespace settled {
/// Checks the form: 4 letters or digits, 2 letters for the country, 2 characters for the place, and 3
/// optional ones for the branch. Errors: invalid_value.
Result<std::string> bic_from(std::string_view text);

/// Without the branch code XXX, which names the bank itself. A BIC is kept as it was written, because
/// receipts repeat it. So compare BICs by this form.
constexpr std::string_view short_bic(std::string_view bic) {
  return bic.size() == 11 && bic.ends_with("XXX") ? bic.substr(0, 8) : bic;
}
constexpr bool one_bank(std::string_view a, std::string_view b) { return short_bic(a) == short_bic(b); }
/// With XXX if it has none, and without if it has. Any other text comes back as it is.
std::string other_spelling(std::string_view bic);

/// A BIC, or the code of an operator of mobile wallets (domain/wallets/operators.hpp), such as "MTN-GH".
/// Errors: invalid_value.
Result<std::string> bank_or_operator_from(std::string_view text);
/// 2 to 8 capital letters or digits, a hyphen, and the country. So it is never a BIC.
bool operator_code(std::string_view text);
}  // namespace settled
