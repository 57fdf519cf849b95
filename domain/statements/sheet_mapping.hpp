// How the sheet of a bank or an operator is read: a person's answers to what it leaves open. A request, the
// record statement_mapping and an imported file all have them in this form.
#pragma once
#include "domain/bulk/file_choices.hpp"
#include "domain/refusal.hpp"
#include "domain/statements/bank_statement.hpp"

#include <span>

namespace settled {

struct JsonValue;

/// How money that leaves is written. An amount with the other sign is money that comes back.
enum class DebitSign : std::uint8_t { negative, positive };
/// Whether a row's amount has its fee in it, or the fee is taken besides.
enum class FeePlace : std::uint8_t { inside, beside };
enum class Direction : std::uint8_t { debit, credit };
enum class RowKind : std::uint8_t { line, balance, total, remark };
std::string_view to_string(RowKind kind);

struct SheetMapping {
  FileChoices table = {};
  std::optional<DebitSign> debits = {};
  std::optional<FeePlace> fees = {};
  // By the word_key of a cell.
  std::map<std::string, EntryStatus, std::less<>> statuses = {};
  std::map<std::string, Direction, std::less<>> directions = {};
  std::map<std::size_t, RowKind> rows = {};  // of one file, so no record has them
};

/// Without capitals, accents, blanks and signs. "none" for an empty cell.
std::string word_key(std::string_view cell);

/// The fields that a mapping can give a column.
std::span<const std::string_view> statement_fields();
/// Its other choices, such as "debits" and "statuses".
std::span<const std::string_view> mapping_choices();

/// `name` is one of mapping_choices. A list, such as "TS=booked,TF=failed", adds to the earlier ones.
std::optional<Refusal> set_choice(SheetMapping& mapping, std::string_view name, std::string_view value);
/// As set_choice takes it; empty if it is not made.
std::string choice_of(const SheetMapping& mapping, std::string_view name);
/// `later` wins where both have an answer.
SheetMapping overlaid(SheetMapping earlier, const SheetMapping& later);

/// The value of a record, and back.
std::string json_of(const SheetMapping& mapping);
SheetMapping sheet_mapping_from(const JsonValue& value, std::vector<Refusal>& problems);

}  // namespace settled
