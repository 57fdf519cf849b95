// The fields of an order, each described once. JSON, CSV files and settlectl read and write orders with this
// table. The OpenAPI schemas, the digest of a request and the names of differing fields come from it, too.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct OrderField {
  /// The form in JSON. An `amount` is a string or a number. An `object` is kept as JSON text. A `flag` is
  /// true or false, and its text is "true" or empty.
  enum class Form : std::uint8_t { text, amount, object, flag };
  /// Whether receipts and lists show the field. Each new field is `if_given`, because receipts that clients
  /// already have must not change.
  enum class Shown : std::uint8_t { always, if_given, never };

  std::string_view name;         // in JSON, in the first row of a CSV file, in settlectl
  const char* schema = nullptr;  // JSON Schema of the field in a request
  Form form = Form::text;
  Shown shown = Shown::always;
  bool required = false;
  bool screened = false;  // compared with the blocked parties
  /// Checks the text and writes the value into the order. The refusal has no `field`; the caller adds it,
  /// because it knows where the text was. REQUIRES, for `amount`: the order has its currency.
  std::optional<Refusal> (*read)(SettlementOrder& order, std::string_view text) = nullptr;
  /// The value as text; empty if it was not given.
  std::string (*text)(const SettlementOrder& order) = nullptr;
};

/// In the order of the fields in a receipt.
std::span<const OrderField> order_fields();
/// REQUIRES: there is such a field.
const OrderField& order_field(std::string_view name);

/// The value as text, for comparing two orders. Amounts are in minor units, so 150 XOF and 1.50 EUR differ
/// only in their currency.
std::string compared(const OrderField& field, const SettlementOrder& order);
/// Names the fields in which two orders with the same key differ: "amount, to_bank". For people.
Text order_difference(const SettlementOrder& recorded, const SettlementOrder& asked);

/// Refuses a text with fewer than `least` or more than `most` characters, or with invisible ones.
std::optional<Refusal> check_line(std::string_view text, std::size_t least, std::size_t most);

/// An order whose fields are still text, as in a file.
class OrderText {
 public:
  OrderText() : values_(order_fields().size()) {}
  /// REQUIRES: there is such a field.
  std::string& operator[](std::string_view name);
  const std::string& operator[](std::string_view name) const { return const_cast<OrderText&>(*this)[name]; }
  std::string& at(std::size_t field) { return values_.at(field); }
  /// Checks all fields. The refusal names the first one that is wrong.
  Result<SettlementOrder> order() const;
  /// Writes the fields into the order, and returns everything that is wrong with them.
  std::vector<Refusal> read(SettlementOrder& order) const;

 private:
  std::vector<std::string> values_;
};

}  // namespace settled
