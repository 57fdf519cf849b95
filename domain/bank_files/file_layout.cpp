#include "domain/bank_files/file_layout.hpp"

#include "domain/reconciliation/open_items.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "text/catalogue/banks/bank_files.hpp"
#include "text/closest_name.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {

constexpr auto layout_values = std::to_array<std::string_view>(
    {"message_id",       "date",     "count",           "total",    "total_minor",
     "currency",         "our_name", "our_account",     "our_bank", "number",
     "reference",        "amount",   "amount_minor",    "name",     "account",
     "national_account", "bank",     "clearing_number", "purpose",  "payer_name"});
static_assert(layout_values.size() == static_cast<std::size_t>(LayoutValue::payer_name) + 1);

/// The first of `words` if the field is absent.
std::string one_word_of(JsonFields& fields, std::string_view name,
                        const std::vector<std::string_view>& words) {
  const JsonValue* given = fields.find(name, false, JsonValue::Kind::text);
  if (given && std::ranges::count(words, given->text) == 0)
    fields.refuse_word(name, given->text, verbatim(listed(words)));
  return given ? given->text : std::string(words.front());
}

LayoutField field_from(JsonFields& fields, bool of_row, bool fixed) {
  LayoutField field{.zeros = fields.flag("zeros")};
  if (fields.given("value") == fields.given("text"))
    fields.refuse("value", Errc::invalid_value, say_bank_file("value_or_text"), {});
  if (fields.given("value")) {
    const auto* const end =
        of_row ? layout_values.end() : layout_values.begin() + static_cast<int>(LayoutValue::number);
    field.value =
        named<LayoutValue>(layout_values, one_word_of(fields, "value", {layout_values.begin(), end}));
  }
  if (const JsonValue* text = fields.find("text", false, JsonValue::Kind::text)) field.text = text->text;
  if (!std::ranges::all_of(field.text, [](char c) { return c >= ' ' && c <= '~'; }))
    fields.refuse_word("text", field.text, verbatim("ASCII"));
  // A shorter reference would not be found on a statement.
  const auto least = field.value == LayoutValue::reference || field.value == LayoutValue::message_id
                         ? short_reference_size
                         : std::max<std::size_t>(1, field.text.size());
  field.width = static_cast<std::size_t>(
      fields.whole("width", field.zeros || (fixed && field.value), static_cast<int>(least), 500).value_or(0));
  return field;
}

void check_layout(const RecordCheck& check) { layout_from(check.value, check.problems); }

}  // namespace

const RecordType file_layout_type{.name = "file_layout",
                                  .purpose = "the fields of a bank's own payment file",
                                  .check = check_layout,
                                  .fields = record_fields::file_layout,
                                  .two_people = true};

std::string_view to_string(LayoutValue value) { return layout_values.at(static_cast<std::size_t>(value)); }

PaymentLayout layout_from(const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields whole(value, "", names_of(record_fields::file_layout), problems);
  PaymentLayout layout{
      .separator = whole.given("separator") ? one_word_of(whole, "separator", {";", ",", "|", "\t"}) : "",
      .line_end = one_word_of(whole, "line_end", {"CRLF", "LF"}) == "LF" ? "\n" : "\r\n",
      .date = one_word_of(whole, "date",
                          {"YYYYMMDD", "YYMMDD", "DDMMYYYY", "DDMMYY", "YYYY-MM-DD", "DD/MM/YYYY"}),
      .decimal = one_word_of(whole, "decimal", {".", ","})};
  if (layout.decimal == layout.separator) whole.refuse_word("decimal", layout.decimal, verbatim("."));

  for (const auto& [name, line] :
       {std::pair("header", &layout.header), {"row", &layout.row}, {"trailer", &layout.trailer}}) {
    const JsonValue* list = whole.find(name, line == &layout.row, JsonValue::Kind::array);
    for (std::size_t i = 0; list && i < list->below.size(); ++i) {
      const auto place = std::string(name) + '/' + std::to_string(i);
      if (!whole.is(list->below[i], place, JsonValue::Kind::object)) continue;
      JsonFields fields(list->below[i], '/' + place, names_of(record_fields::layout_field), problems);
      line->push_back(field_from(fields, line == &layout.row, layout.separator.empty()));
    }
  }
  const auto needs = [&](LayoutValue one, LayoutValue other) {
    if (std::ranges::none_of(
            layout.row, [&](const LayoutField& field) { return field.value == one || field.value == other; }))
      whole.refuse("row", Errc::missing_field, say_bank_file("layout_lacks", to_string(one)), {});
  };
  needs(LayoutValue::reference, LayoutValue::reference);
  needs(LayoutValue::amount, LayoutValue::amount_minor);
  needs(LayoutValue::account, LayoutValue::national_account);
  return layout;
}
}  // namespace settled
