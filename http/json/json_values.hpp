// The values that bodies are made of, read from a field each: what is wrong is noted with the field's name.
#pragma once
#include "domain/calendars/calendar.hpp"
#include "domain/ids.hpp"
#include "domain/money.hpp"
#include "domain/phone.hpp"
#include "domain/written/number_plan.hpp"
#include "http/json/json_fields.hpp"
#include "http/json/json_in.hpp"
#include "text/catalogue/general.hpp"
#include "text/encoding/utf8.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

Refusal not_an_object(JsonKind kind, std::string pointer);
/// The tree whose root is an object, or null with what is wrong in `errors`. `body` may move in memory.
const JsonTree* object_of(std::string& body, std::vector<Refusal>& errors);

/// A body that is an object with the fields `known`. `read(fields, tree, errors)` returns the value.
template <class T, class Read>
Parsed<T> parse_object(std::string& body, const std::vector<std::string_view>& known, Read read) {
  Parsed<T> parsed;
  const auto* tree = object_of(body, parsed.errors);
  if (!tree) return parsed;
  JsonFields fields(*tree, 0, "", known, parsed.errors);
  T value = read(fields, *tree, parsed.errors);
  if (parsed.errors.empty()) parsed.value = std::move(value);
  return parsed;
}

/// A BIC; empty when it is absent or wrong.
std::string read_bic(JsonFields& fields, std::string_view name, bool required);
std::optional<Currency> read_currency(JsonFields& fields, bool required = true);
/// None if it is absent or wrong. The field "currency" may say which country a number without a code is of.
PhoneNumber read_phone(JsonFields& fields, std::string_view name, bool required, const NumberPlans& plans);
/// The same for a wallet of this ledger, which may be older than the plan of its country.
PhoneNumber read_wallet_number(JsonFields& fields, std::string_view name, bool required,
                               const NumberPlans& plans);
/// More than zero. Without its currency only the form is checked.
std::optional<Money> read_amount(JsonFields& fields, std::optional<Currency> in);
/// None if it is absent or wrong.
AccountId read_account_id(JsonFields& fields, std::string_view name, bool required);

/// YYYY-MM-DD of a day that exists.
std::optional<Date> read_date(JsonFields& fields, std::string_view name, bool required);
/// A whole number written as a JSON number.
std::optional<int> read_whole(JsonFields& fields, std::string_view name, bool required, int least, int most);
/// As read_whole, for an element of an array, whose pointer is given.
std::optional<int> whole_of(const JsonNode& node, const std::string& pointer, int least, int most,
                            std::vector<Refusal>& errors);
/// The index of an array's node, or nothing with the error noted. `allowed` says what it holds.
std::optional<std::uint32_t> read_array(JsonFields& fields, std::string_view name, bool required,
                                        Text allowed);

/// One of a list of words.
template <class Enum>
void read_choice(JsonFields& fields, std::string_view name, bool required,
                 std::optional<Enum> (*from)(std::string_view), std::string_view allowed, Enum& value) {
  const auto text = fields.text(name, required);
  if (!text) return;
  if (const auto found = from(*text)) {
    value = *found;
  } else {
    fields.refuse(
        name, {Errc::invalid_value, "", say("not_allowed", excerpt(*text)), verbatim(std::string(allowed))});
  }
}

}  // namespace settled
