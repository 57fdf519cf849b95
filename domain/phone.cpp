#include "domain/phone.hpp"

#include "text/words.hpp"

namespace settled {
std::string PhoneNumber::text() const { return '+' + std::to_string(digits_); }

std::string PhoneNumber::masked() const {
  auto all = text();
  // The country code and the last four digits stay.
  for (std::size_t i = 4; i + 4 < all.size(); ++i) all[i] = '*';
  return all;
}

PhoneNumber recorded_phone(std::string_view text) {
  constexpr std::size_t shortest = 8, longest = 16;  // with the plus
  if (!text.starts_with('+') || text.size() < shortest || text.size() > longest || text[1] == '0' ||
      !all_digits(text.substr(1)))
    return {};
  return PhoneNumber(std::stoull(std::string(text.substr(1))));
}
}  // namespace settled
