// A holiday calendar as JSON, in both directions.
#include "domain/records/json_fields.hpp"
#include "domain/rules/rule_records.hpp"
#include "text/catalogue/windows.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
/// A kind of holiday has fields of its own; the others have no meaning with it.
std::vector<std::string_view> fields_of(HolidayKind kind) {
  std::vector<std::string_view> known{"name", "kind", "observance", "first_year", "last_year", "provisional"};
  const auto also = [&known](std::initializer_list<std::string_view> more) {
    known.insert(known.end(), more);
  };
  switch (kind) {
    case HolidayKind::fixed:
      also({"month", "day"});
      break;
    case HolidayKind::easter:
      also({"days"});
      break;
    case HolidayKind::nth_weekday:
      also({"nth", "weekday", "month"});
      break;
    case HolidayKind::last_weekday:
      also({"weekday", "month"});
      break;
    case HolidayKind::single:
      also({"date"});
      break;
  }
  return known;
}

std::optional<HolidayKind> kind_in(const JsonValue& object, const std::string& pointer,
                                   std::vector<Refusal>& errors) {
  static const std::vector<std::string_view> every{"name",       "kind",       "month",     "day",
                                                   "days",       "nth",        "weekday",   "date",
                                                   "observance", "first_year", "last_year", "provisional"};
  const auto before = errors.size();
  JsonFields fields(object, pointer, every, errors);
  const auto kind =
      fields.choice("kind", true, holiday_kind_from, "fixed, easter, nth_weekday, last_weekday, single");
  return errors.size() == before ? kind : std::nullopt;
}

HolidayRule read_rule(const JsonValue& object, const std::string& pointer, std::vector<Refusal>& errors) {
  HolidayRule rule;
  const auto kind = kind_in(object, pointer, errors);
  if (!kind) return rule;
  rule.kind = *kind;
  JsonFields fields(object, pointer, fields_of(*kind), errors);
  // How large each may be is the calendar's own rule (domain/calendars/calendar.cpp).
  const auto whole = [&fields](std::string_view name, bool required, int& value) {
    value = fields.whole(name, required, -9'999, 9'999).value_or(0);
  };
  rule.name = fields.text("name", true);
  switch (*kind) {
    case HolidayKind::fixed:
      whole("month", true, rule.month);
      whole("day", true, rule.day);
      break;
    case HolidayKind::easter:
      whole("days", true, rule.days);
      break;
    case HolidayKind::nth_weekday:
      whole("nth", true, rule.nth);
      [[fallthrough]];
    case HolidayKind::last_weekday:
      whole("weekday", true, rule.weekday);
      whole("month", true, rule.month);
      break;
    case HolidayKind::single:
      rule.date = fields.date("date", true);
      break;
  }
  rule.observance = fields
                        .choice("observance", false, observance_from,
                                "as_it_falls, sunday_to_monday, weekend_to_next_weekday")
                        .value_or(rule.observance);
  whole("first_year", false, rule.first_year);
  whole("last_year", false, rule.last_year);
  rule.provisional = fields.flag("provisional");
  return rule;
}

void append_rule(JsonObject& out, const HolidayRule& rule) {
  out.text("name", rule.name);
  out.text("kind", to_string(rule.kind));
  const auto number = [&](std::string_view name, int value) { out.number(name, value); };
  switch (rule.kind) {
    case HolidayKind::fixed:
      number("month", rule.month);
      number("day", rule.day);
      break;
    case HolidayKind::easter:
      number("days", rule.days);
      break;
    case HolidayKind::nth_weekday:
      number("nth", rule.nth);
      [[fallthrough]];
    case HolidayKind::last_weekday:
      number("weekday", rule.weekday);
      number("month", rule.month);
      break;
    case HolidayKind::single:
      out.text_or_null("date", rule.date ? to_string(*rule.date) : "");
      break;
  }
  out.text("observance", to_string(rule.observance));
  if (rule.first_year != 0) number("first_year", rule.first_year);
  if (rule.last_year != 0) number("last_year", rule.last_year);
  out.flag("provisional", rule.provisional);
}
}  // namespace

Calendar read_calendar(const JsonValue& object, std::string name, std::vector<Refusal>& problems) {
  JsonFields fields(object, "", {"name", "rules", "next"}, problems);  // "next" is shown, and ignored here
  fields.expect_name(name);
  Calendar calendar{std::move(name), {}};
  const JsonValue* list = fields.find("rules", true, JsonValue::Kind::array);
  if (!list) return calendar;
  if (list->below.size() > calendar_rules_max) {
    fields.refuse("rules", Errc::invalid_value, say_window("too_many_rules"),
                  say_window("rules_count", calendar_rules_max));
    return calendar;
  }
  for (std::size_t i = 0; i < list->below.size(); ++i)
    if (const auto place = "rules/" + std::to_string(i);
        fields.is(list->below[i], place, JsonValue::Kind::object))
      calendar.rules.push_back(read_rule(list->below[i], '/' + place, problems));
  return calendar;
}

std::string value_of(const Calendar& calendar) {
  JsonObject out;
  out.text("name", calendar.name);
  return out.list("rules", calendar.rules, [&](const HolidayRule& rule) { append_rule(out, rule); }).done();
}
}  // namespace settled
