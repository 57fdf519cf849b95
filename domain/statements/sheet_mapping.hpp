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
/// The first two are lines whose direction a person has given.
enum class RowKind : std::uint8_t { debit, credit, line, balance, total, remark };
/// Whether a spreadsheet has swapped day and month in the cells that it took for dates.
enum class DateCells : std::uint8_t { right, swapped };
std::string_view to_string(RowKind kind);

struct SheetMapping {
  FileChoices table = {};
  std::optional<DebitSign> debits = {};
  std::optional<FeePlace> fees = {};
  // By the word_key of a cell.
  std::map<std::string, EntryStatus, std::less<>> statuses = {};
  std::map<std::string, Direction, std::less<>> directions = {};
  // These are about one file, so a saved mapping never answers them.
  std::map<std::size_t, RowKind> rows = {};
  std::optional<Direction> all_rows = {};  // of a sheet without signs
  std::optional<DateCells> date_cells = {};
  /// The layout to which it belongs, as layout_with gives it. A mapping that was written by hand, or saved by
  /// an earlier release, has none.
  std::string titles = {};
};

/// Returns what two sheets of one layout have in common: their titles without digits, in their order.
std::string layout_with(const std::vector<std::string>& titles);
/// Returns the mapping without its answers about one file.
SheetMapping for_further_files(SheetMapping mapping);

/// Without capitals, accents, blanks and signs. "none" for an empty cell.
std::string word_key(std::string_view cell);

/// The fields that a mapping can give a column.
std::span<const std::string_view> statement_fields();
/// Its other choices, such as "debits" and "statuses".
std::span<const std::string_view> mapping_choices();

/// Returns the answers to a question if they change what a sheet adds up to. `name` is a choice, or "sides"
/// for the direction of one row, which is answered in "rows".
std::span<const std::string_view> answers_that_change_sums(std::string_view name);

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
