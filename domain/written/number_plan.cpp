#include "domain/written/number_plan.hpp"

#include "domain/money.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <limits>

namespace settled {
namespace {
constexpr std::size_t plan_list_max = 100;

/// The items of a list that has at least one.
std::span<const JsonValue> plan_list(JsonFields& fields, std::string_view name) {
  const JsonValue* list = fields.find(name, true, JsonValue::Kind::array);
  if (!list) return {};
  if (!list->below.empty() && list->below.size() <= plan_list_max) return list->below;
  fields.refuse(name, Errc::invalid_value, say("out_of_range", list->below.size()),
                say_file("plan_items", plan_list_max));
  return {};
}

NumberPlan plan_from(const std::string& code, const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::number_plan), problems);
  NumberPlan plan{.code = code,
                  .country = fields.text("country", true, 64),
                  .lengths = {},
                  .starts = {},
                  .trunk_zero = fields.flag("trunk_zero"),
                  .currency = fields.text("currency", false, 3)};
  // E.164 allows 15 digits with the country code.
  for (const JsonValue& one : plan_list(fields, "lengths"))
    if (const auto length = fields.whole(one, "lengths", 6, 12))
      plan.lengths.push_back(static_cast<std::size_t>(*length));
  for (const JsonValue& one : plan_list(fields, "starts")) {
    if (one.kind != JsonValue::Kind::text || !all_digits(one.text) || one.text.size() > 4)
      fields.refuse_word("starts", one.text, say_file("plan_start_form"));
    plan.starts.push_back(one.text);
  }
  if (const auto known = currency_from(plan.currency); !known && !plan.currency.empty())
    fields.refuse("currency", known.refusal());
  return plan;
}

void check_plan(const RecordCheck& check) {
  const std::string& code = check.name;
  // As all codes in Africa but two. Masks and connectors rely on it.
  if (!all_digits(code) || code.size() != 3 || code[0] == '0')
    check.problems.push_back(
        {Errc::invalid_value, "path:name", say("not_allowed", code), say_file("plan_code_form")});
  plan_from(code, check.value, check.problems);
}
}  // namespace

// The franc zone and its neighbours, with their fixed lines.
const NumberPlans& known_number_plans() {
  static const NumberPlans plans{
      {"220", "Gambia", {7, 9}, {"2", "3", "4", "5", "6", "7", "8", "9"}, false, "GMD"},
      {"221", "Senegal", {9}, {"3", "7"}},
      {"222", "Mauritania", {8}, {"2", "3", "4"}, false, "MRU"},
      {"223", "Mali", {8}, {"2", "4", "5", "6", "7", "8", "9"}},
      {"224", "Guinea", {9}, {"3", "6", "7"}, false, "GNF"},
      {"225", "Côte d'Ivoire", {10}, {"01", "05", "07", "21", "25", "27"}},
      {"226", "Burkina Faso", {8}, {"0", "2", "4", "5", "6", "7"}},
      {"227", "Niger", {8}, {"2", "7", "8", "9"}},
      {"228", "Togo", {8}, {"2", "7", "9"}},
      {"229", "Benin", {10}, {"01"}},
      {"231", "Liberia", {9}, {"2", "3", "4", "5", "7", "8"}, true, "LRD"},
      {"232", "Sierra Leone", {8}, {"2", "3", "4", "5", "6", "7", "8", "9"}, true, "SLE"},
      {"233", "Ghana", {9}, {"2", "3", "5"}, true, "GHS"},
      {"234", "Nigeria", {10}, {"2", "7", "8", "9"}, true, "NGN"},
      {"235", "Chad", {8}, {"2", "3", "6", "7", "8", "9"}},
      {"236", "Central Africa", {8}, {"2", "6", "7", "8"}},
      {"237", "Cameroon", {9}, {"2", "6"}},
      {"238", "Cape Verde", {7}, {"2", "3", "4", "5", "9"}, false, "CVE"},
      {"240", "Equatorial Guinea", {9}, {"2", "3", "5", "6"}},
      {"241", "Gabon", {8}, {"0", "1", "6", "7"}, true},
      {"242", "Congo", {9}, {"01", "02", "04", "05", "06", "22"}},
      {"245", "Guinea-Bissau", {9}, {"4", "9"}},
  };
  return plans;
}

const RecordType number_plan_type{.name = "number_plan",
                                  .purpose = "the lengths and first digits of a country's phone numbers",
                                  .check = check_plan,
                                  .fields = record_fields::number_plan,
                                  .two_people = true,
                                  .at_once = true};

NumberPlans number_plans(const Records& records) {
  auto plans = known_number_plans();
  for (const Record* record : records.in_force(number_plan_type.name, std::numeric_limits<Micros>::max())) {
    std::vector<Refusal> problems;
    auto changed = plan_from(record->name, json_value_from(record->value).value_or(JsonValue{}), problems);
    ensure(problems.empty(), "a recorded number plan was checked");
    std::erase_if(plans, [&](const NumberPlan& one) { return one.code == changed.code; });
    plans.push_back(std::move(changed));
  }
  return plans;
}
}  // namespace settled
