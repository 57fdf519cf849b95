#include "domain/bank.hpp"

#include "text/catalogue/orders.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
Result<std::string> bic_from(std::string_view text) {
  const auto upper = [](char c) { return c >= 'A' && c <= 'Z'; };
  const auto alnum = [&](char c) { return upper(c) || (c >= '0' && c <= '9'); };
  const bool sized = text.size() == 8 || text.size() == 11;
  if (!sized || !std::all_of(text.begin(), text.end(), alnum) || !upper(text[4]) || !upper(text[5]))
    return Refusal{Errc::invalid_value, "", say_order("not_a_bic", excerpt(text)), say_order("bic_form")};
  return std::string(text);
}

std::string other_spelling(std::string_view bic) {
  return bic.size() == 8 && !operator_code(bic) ? std::string(bic) + "XXX" : std::string(short_bic(bic));
}

Result<std::string> bank_or_operator_from(std::string_view text) {
  return operator_code(text) ? std::string(text) : bic_from(text);
}

bool operator_code(std::string_view text) {
  const auto upper = [](char c) { return c >= 'A' && c <= 'Z'; };
  const auto hyphen = text.find('-');
  return hyphen >= 2 && hyphen <= 8 && text.size() == hyphen + 3 && upper(text[hyphen + 1]) &&
         upper(text[hyphen + 2]) &&
         std::all_of(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(hyphen),
                     [&](char c) { return upper(c) || (c >= '0' && c <= '9'); });
}
}  // namespace settled
