#include "domain/statements/sheet_mapping.hpp"

#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "domain/written/written_date.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/sheets.hpp"
#include "text/closest_name.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/whole_number.hpp"
#include "text/words.hpp"

namespace settled {
namespace {
constexpr std::size_t choice_characters_max = 2'000;

template <std::size_t n>
using Words = std::array<std::string_view, n>;
// Each is in the order of its enumerators.
constexpr Words<2> debit_signs{"negative", "positive"};
constexpr Words<2> fee_places{"inside", "beside"};
constexpr Words<2> direction_words{"debit", "credit"};
constexpr Words<3> status_words{"booked", "pending", "failed"};
constexpr Words<2> ways_of_money{"out", "in"};
constexpr Words<6> row_kinds{"debit", "credit", "line", "balance", "total", "remark"};
constexpr Words<2> date_cell_words{"right", "swapped"};
constexpr Words<3> decimal_words{"", "point", "comma"};
constexpr Words<3> date_orders{"", "day_first", "month_first"};

template <std::size_t n>
std::string words_allowed(const Words<n>& words) {
  return listed({words.begin() + (words.front().empty() ? 1 : 0), words.end()});
}

Refusal no_choice(std::string_view value, Text allowed) {
  return {Errc::invalid_value, "", say("not_allowed", excerpt(value)), std::move(allowed)};
}

template <class Enum, std::size_t n>
std::optional<Refusal> set_word(auto& choice, const Words<n>& words, std::string_view value) {
  const auto meant = named<Enum>(words, value);
  if (!meant) return no_choice(value, verbatim(words_allowed(words)));
  choice = *meant;
  return std::nullopt;
}

/// `key_of` gives nothing for a text that is no key.
template <class Map, std::size_t n>
std::optional<Refusal> add_pairs(Map& map, const Words<n>& words, std::string_view list,
                                 std::string_view example, const auto& key_of) {
  while (!list.empty()) {
    // A word may have a comma, and a meaning has none.
    const auto pair = list.substr(0, list.find(',', list.find('=')));
    list.remove_prefix(std::min(pair.size() + 1, list.size()));
    const auto sign = std::min(pair.find('='), pair.size());
    const auto key = key_of(trimmed(pair.substr(0, sign)));
    const auto meant =
        named<typename Map::mapped_type>(words, trimmed(pair.substr(std::min(sign + 1, pair.size()))));
    if (!key || !meant) return no_choice(pair, say_sheet("pairs_form", example, words_allowed(words)));
    map[*key] = *meant;
  }
  return std::nullopt;
}

template <std::size_t n>
std::string word_of(const Words<n>& words, auto choice) {
  return std::string(words.at(static_cast<std::size_t>(choice)));
}

template <std::size_t n>
std::string pairs_of(const auto& map, const Words<n>& words) {
  std::string list;
  for (const auto& [key, meant] : map) {
    if (!list.empty()) list += ',';
    if constexpr (std::is_integral_v<std::remove_cvref_t<decltype(key)>>)
      list += std::to_string(key);
    else
      list += key;
    list += '=' + word_of(words, meant);
  }
  return list;
}
}  // namespace

std::string_view to_string(RowKind kind) { return row_kinds.at(static_cast<std::size_t>(kind)); }

std::string word_key(std::string_view cell) {
  std::string key;
  for (const std::string& word : folded_words(cell)) key += word;
  if (key.empty()) key = trimmed(cell);
  return key.empty() ? "none" : key;
}

std::string layout_with(const std::vector<std::string>& titles) {
  std::string layout;
  for (const std::string& title : titles) {
    for (const std::string& word : folded_words(title))
      if (!month_named(word))
        std::ranges::copy_if(word, std::back_inserter(layout), [](char c) { return c >= 'a' && c <= 'z'; });
    layout += ',';
  }
  layout.erase(layout.find_last_not_of(',') + 1);
  return layout.substr(0, choice_characters_max);
}

SheetMapping for_further_files(SheetMapping mapping) {
  // A sheet that needs `all_rows` has no sign, so it has shown nothing about the sign of a debit.
  if (mapping.all_rows) mapping.debits.reset();
  mapping.rows.clear();
  mapping.all_rows.reset();
  mapping.date_cells.reset();
  return mapping;
}

std::span<const std::string_view> statement_fields() {
  static constexpr auto all = std::to_array<std::string_view>({"date",          "value_date",
                                                               "amount",        "debit",
                                                               "credit",        "direction",
                                                               "fee",           "balance",
                                                               "currency",      "account",
                                                               "reference",     "bank_reference",
                                                               "counterparty",  "counterparty_account",
                                                               "text",          "status",
                                                               "time",          "wallet",
                                                               "payer",         "payer_account",
                                                               "payer_fee",     "payee",
                                                               "payee_account", "payee_fee",
                                                               "balance_before"});
  return all;
}

std::span<const std::string_view> mapping_choices() {
  static constexpr auto all =
      std::to_array<std::string_view>({"sheet", "decimal", "dates", "debits", "fees", "statuses",
                                       "directions", "rows", "all_rows", "date_cells"});
  return all;
}

std::span<const std::string_view> answers_that_change_sums(std::string_view name) {
  if (name == "decimal") return std::span(decimal_words).subspan(1);
  if (name == "debits") return debit_signs;
  if (name == "fees") return fee_places;
  if (name == "all_rows") return ways_of_money;
  if (name == "directions" || name == "sides") return direction_words;
  if (name == "statuses") return status_words;
  if (name == "rows") return std::span(row_kinds).subspan(2, 3);
  return {};
}

std::optional<Refusal> set_choice(SheetMapping& mapping, std::string_view name, std::string_view value) {
  if (value.empty()) return std::nullopt;
  if (!valid_utf8(value) || has_control(value) || character_count(value) > choice_characters_max)
    return no_choice(value, say("characters", 1, choice_characters_max));
  const auto word = [](std::string_view text) { return std::optional(word_key(text)); };
  if (name == "decimal") return set_word<DecimalSign>(mapping.table.decimal, decimal_words, value);
  if (name == "dates") return set_word<DateOrder>(mapping.table.dates, date_orders, value);
  if (name == "debits") return set_word<DebitSign>(mapping.debits, debit_signs, value);
  if (name == "fees") return set_word<FeePlace>(mapping.fees, fee_places, value);
  if (name == "all_rows") return set_word<Direction>(mapping.all_rows, ways_of_money, value);
  if (name == "date_cells") return set_word<DateCells>(mapping.date_cells, date_cell_words, value);
  if (name == "statuses") return add_pairs(mapping.statuses, status_words, value, "TS=booked", word);
  if (name == "directions")
    return add_pairs(mapping.directions, direction_words, value, "Cash in=credit", word);
  if (name == "rows")
    return add_pairs(mapping.rows, row_kinds, value, "7=line",
                     [](std::string_view text) { return whole_number_in<std::size_t>(text); });
  mapping.table.sheet = value;
  return std::nullopt;
}

std::string choice_of(const SheetMapping& mapping, std::string_view name) {
  if (name == "decimal") return word_of(decimal_words, mapping.table.decimal);
  if (name == "dates") return word_of(date_orders, mapping.table.dates);
  if (name == "debits") return mapping.debits ? word_of(debit_signs, *mapping.debits) : "";
  if (name == "fees") return mapping.fees ? word_of(fee_places, *mapping.fees) : "";
  if (name == "all_rows") return mapping.all_rows ? word_of(ways_of_money, *mapping.all_rows) : "";
  if (name == "date_cells") return mapping.date_cells ? word_of(date_cell_words, *mapping.date_cells) : "";
  if (name == "statuses") return pairs_of(mapping.statuses, status_words);
  if (name == "directions") return pairs_of(mapping.directions, direction_words);
  if (name == "rows") return pairs_of(mapping.rows, row_kinds);
  return mapping.table.sheet;
}

SheetMapping overlaid(SheetMapping earlier, const SheetMapping& later) {
  const auto overlay = [](auto& below, const auto& above) {
    for (const auto& [key, value] : above) below.insert_or_assign(key, value);
  };
  overlay(earlier.table.columns, later.table.columns);
  overlay(earlier.statuses, later.statuses);
  overlay(earlier.directions, later.directions);
  overlay(earlier.rows, later.rows);
  if (!later.table.sheet.empty()) earlier.table.sheet = later.table.sheet;
  if (later.table.decimal != DecimalSign::unknown) earlier.table.decimal = later.table.decimal;
  if (later.table.dates != DateOrder::unknown) earlier.table.dates = later.table.dates;
  if (later.debits) earlier.debits = later.debits;
  if (later.fees) earlier.fees = later.fees;
  if (later.all_rows) earlier.all_rows = later.all_rows;
  if (later.date_cells) earlier.date_cells = later.date_cells;
  return earlier;
}

std::string json_of(const SheetMapping& mapping) {
  JsonObject columns, json;
  for (const auto& [field, title] : mapping.table.columns) columns.text(field, title);
  json.raw("columns", columns.done());
  for (const auto name : mapping_choices())
    if (const auto value = choice_of(mapping, name); !value.empty()) json.text(name, value);
  return json.text_if_given("titles", mapping.titles).done();
}

SheetMapping sheet_mapping_from(const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::statement_mapping), problems);
  SheetMapping mapping{.titles = fields.text("titles", false, choice_characters_max)};
  for (const auto name : mapping_choices())
    if (const JsonValue* said = fields.find(name, false, JsonValue::Kind::text))
      if (auto wrong = set_choice(mapping, name, said->text)) fields.refuse(name, std::move(*wrong));
  const JsonValue* columns = fields.find("columns", false, JsonValue::Kind::object);
  if (!columns) return mapping;
  JsonFields titles(*columns, "/columns", {statement_fields().begin(), statement_fields().end()}, problems);
  for (const std::string_view field : statement_fields())
    if (auto title = titles.text(field, false, choice_characters_max); !title.empty())
      mapping.table.columns.emplace(field, std::move(title));
  return mapping;
}

}  // namespace settled
