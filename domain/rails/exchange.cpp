#include "domain/rails/exchange.hpp"

#include "domain/access/masking.hpp"
#include "text/card_numbers.hpp"
#include "text/json/json_rewrite.hpp"

#include <algorithm>
#include <cctype>

namespace settled {
namespace {
constexpr const char* decimal_digits = "0123456789";

bool ends_with_any(std::string_view name, std::initializer_list<std::string_view> endings) {
  const auto same = [](char small, char any) {
    return small == std::tolower(static_cast<unsigned char>(any));
  };
  return std::any_of(endings.begin(), endings.end(), [&](std::string_view ending) {
    return name.size() >= ending.size() && std::equal(ending.rbegin(), ending.rend(), name.rbegin(), same);
  });
}

void keep_last_four(std::string& text, std::size_t from, std::size_t to) {
  for (; from + 4 < to; ++from) text[from] = '*';
}

/// A bank's sentence may quote a number of 9 to 13 digits.
void mask_phones(std::string& text) {
  for (auto from = text.find_first_of(decimal_digits); from != std::string::npos;) {
    const auto to = std::min(text.find_first_not_of(decimal_digits, from), text.size());
    if (to - from >= 9 && to - from <= 13) keep_last_four(text, from, to);
    from = text.find_first_of(decimal_digits, to);
  }
}

void redact_member(std::string_view name, std::string& value) {
  if (ends_with_any(name, {"pin", "secret", "token", "key", "password", "authorization", "sessionid", "birth",
                           "ilppacket"}) ||
      value.find("Bearer ") != std::string::npos) {
    value = "***";
  } else if (ends_with_any(name, {"name"})) {
    value = masked_name(value);
  } else if (ends_with_any(name, {"msisdn", "phone", "partyid", "idvalue", "partyidentifier"})) {
    keep_last_four(value, 0, value.size());
  } else if (value.size() >= 9) {
    auto masked = without_card_numbers(value);
    mask_phones(masked);
    if (masked != value && !names_an_id(name)) value = std::move(masked);
  }
}
}  // namespace

std::string redacted_body(const std::string& body, const std::vector<std::string>& secrets) {
  if (body.empty()) return {};
  auto json = rewritten_json(body, [&](std::string_view name, std::string& value) {
    // A short secret would be found in any id.
    const auto is_quoted = [&](const std::string& secret) {
      return secret.size() < 6 ? value == secret : value.find(secret) != std::string::npos;
    };
    if (std::any_of(secrets.begin(), secrets.end(), is_quoted))
      value = "***";
    else
      redact_member(name, value);
  });
  if (!json) return '(' + std::to_string(body.size()) + " bytes, not JSON)";
  if (json->size() <= exchange_body_max) return std::move(*json);
  auto cut = exchange_body_max;
  while ((static_cast<unsigned char>((*json)[cut]) & 0xC0U) == 0x80U) --cut;
  return json->substr(0, cut) + "…";
}
}  // namespace settled
