// The JSON answer of an operator, read as from a stranger: short texts in printable characters.
#pragma once
#include "domain/money.hpp"
#include "text/json/json_value.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace settled {

class OperatorAnswer {
 public:
  explicit OperatorAnswer(std::string_view body);
  explicit OperatorAnswer(JsonValue object) : root_(std::move(object)) {}
  /// The body is a JSON object.
  explicit operator bool() const { return root_.has_value(); }
  /// The text or the number at "data.transaction.id". Empty if there is none, if it stands there twice, or if
  /// it is too long for a log.
  std::string at(std::string_view path) const;

  /// There is a text that `at` does not give, and that would pass the screening unseen.
  bool hides(std::string_view path) const;
  /// The items of a list. Nothing: there is no such list.
  std::optional<std::vector<OperatorAnswer>> list(std::string_view name) const;

 private:
  const JsonValue* find(std::string_view path) const;

  std::optional<JsonValue> root_;
};

/// Without zeros at the end of its fraction, which some rails refuse.
std::string shortest_amount(const Money& money);
/// Reads "1500.00" also where the currency has no decimals. It may be negative.
Result<std::int64_t> minor_units_of(std::string amount, Currency currency);
/// True if the texts mean this money. Some operators write "150.5" or "1500.00" where we write "150.50" and
/// "1500".
bool same_money(std::string amount, std::string_view currency, const Money& money);

}  // namespace settled
