// The layout of a bank's own payment file: lines of fixed or separated fields. The house describes it in a
// record.
#pragma once
#include "domain/records/record.hpp"

#include <string>
#include <vector>

namespace settled {

/// It decides what the bank reads as amount and account, so a change needs two people.
extern const RecordType file_layout_type;

enum class LayoutValue : std::uint8_t {
  // Of the file:
  message_id,
  date,
  count,
  total,
  total_minor,
  currency,
  our_name,
  our_account,
  our_bank,
  // Of a row:
  number,
  reference,
  amount,
  amount_minor,
  name,
  account,
  national_account,
  bank,
  clearing_number,
  purpose,
  payer_name,
};
std::string_view to_string(LayoutValue value);

struct LayoutField {
  std::optional<LayoutValue> value = {};  // nothing: `text`
  std::string text = {};
  std::size_t width = 0;  // 0: any. With a separator it is the largest one
  bool zeros = false;     // zeros stand before it, in place of blanks behind it
};

struct PaymentLayout {
  std::string separator = {};  // empty: fixed widths
  std::string line_end = "\r\n", date = "YYYYMMDD", decimal = ".";
  std::vector<LayoutField> header = {}, row = {}, trailer = {};
};

/// Reads the value of a record, and notes what is wrong with it.
PaymentLayout layout_from(const JsonValue& value, std::vector<Refusal>& problems);
}  // namespace settled
