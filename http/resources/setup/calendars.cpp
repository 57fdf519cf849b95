// Holiday calendars.
#include "http/json/json_in_operating.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/rule_changes.hpp"
#include "text/catalogue/orders.hpp"

namespace settled {
namespace {
/// With its holidays of `year` and the next one.
void calendar_shape(Shape out, const Calendar& calendar, int year) {
  auto next = holidays_in(calendar, year);
  std::ranges::copy(holidays_in(calendar, year + 1), std::back_inserter(next));
  stored_shape(out, value_of(calendar));
  out.list("next", next, [&](const Holiday& holiday) {
    out.text("date", to_string(holiday.date));
    out.text("name", holiday.name);
    out.flag("substitute", holiday.substitute);
    out.flag("provisional", holiday.provisional);
  });
}

Task list_calendars(Call& call) {
  query_of(call);
  return ask_rules([year = call.year()](PendingRequest& asker, const Rules& rules) {
    answer_list(asker, rules.calendars, with(calendar_shape, year));
  });
}

Task put_calendar(Call& call) {
  auto name = new_name_in_path(call);
  if (!call.errors.empty()) return {};
  const auto calendar = body_of(call, parse_calendar(call.request.body, std::move(name)));
  if (!calendar) return {};
  return change_rules(call, calendar_type, calendar->name, {.put_calendar = *calendar},
                      [calendar = *calendar, year = call.year()](PendingRequest& asker, const Rules&) {
                        answer_with(asker, 200, calendar_shape, calendar, year);
                      });
}

Task add_holiday(Call& call) {
  const auto name = name_in_path(call);
  if (!call.errors.empty()) return {};
  const auto holiday = read_body<holiday_body>(call);
  if (!holiday) return {};
  return change_rules(
      call, calendar_type, name, {.calendar = name, .put_holiday = *holiday},
      [name, year = call.year()](PendingRequest& asker, const Rules& rules) {
        const auto* calendar = find_calendar(rules.calendars, name);
        answer_with(asker, 201, calendar_shape, calendar ? *calendar : Calendar{name, {}}, year);
      });
}

Task drop_holiday(Call& call) {
  const auto name = name_in_path(call);
  if (!call.errors.empty()) return {};
  const auto query = query_of(call, {"date"});
  if (!query) return {};
  const auto date = date_from((*query)["date"]);
  if (!date) call.errors.push_back(not_allowed("date", (*query)["date"], say_order("day_form")));
  return change_rules(call, calendar_type, name, {.calendar = name, .drop_holiday = date}, show_gone);
}
}  // namespace

Resource calendar_resource() {
  return {.schemas = R"json({
"HolidayRule": {"type": "object", "additionalProperties": false, "required": ["name", "kind"], "properties": {
  "name": {"type": "string", "minLength": 1, "maxLength": 140}, "kind": {"enum": ["fixed", "easter", "nth_weekday", "last_weekday", "single"], "description": "A kind takes its own fields of these and no others."},
  "month": {"type": "integer", "minimum": 1, "maximum": 12, "description": "fixed, nth_weekday, last_weekday"}, "day": {"type": "integer", "minimum": 1, "maximum": 31, "description": "fixed"},
  "days": {"type": "integer", "minimum": -80, "maximum": 200, "description": "easter: days after Easter Sunday"}, "nth": {"type": "integer", "minimum": 1, "maximum": 5, "description": "nth_weekday"},
  "weekday": {"type": "integer", "minimum": 1, "maximum": 7, "description": "nth_weekday, last_weekday: 1 Monday to 7 Sunday"}, "date": {"type": "string", "format": "date", "description": "single"},
  "observance": {"enum": ["as_it_falls", "sunday_to_monday", "weekend_to_next_weekday"], "default": "as_it_falls"},
  "first_year": {"type": "integer"}, "last_year": {"type": "integer"}, "provisional": {"type": "boolean", "default": false, "description": "Subject to an announcement: look again."}}},
"CalendarRules": {"type": "object", "additionalProperties": false, "required": ["rules"], "properties": {
  "name": {"type": "string", "description": "That of the path."}, "rules": {"type": "array", "minItems": 1, "maxItems": 400, "items": {"$ref": "#/components/schemas/HolidayRule"}},
  "next": {"type": "array", "items": {"type": "object"}, "description": "As it was shown; read over."}}},
"Calendar": {"type": "object", "required": ["name", "rules", "next"], "properties": {
  "name": {"type": "string"}, "rules": {"type": "array", "items": {"$ref": "#/components/schemas/HolidayRule"}},
  "next": {"type": "array", "description": "The holidays of this and the next year.", "items": {"type": "object", "properties": {
    "date": {"type": "string", "format": "date"}, "name": {"type": "string"},
    "substitute": {"type": "boolean", "description": "The day given for a holiday on a weekend."},
    "provisional": {"type": "boolean", "description": "Subject to an announcement: look again."}}}}}}
})json",
          .shapes = {described<holiday_body>},
          .lists = {{"Calendars", "Calendar"}},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/calendars",
               .summary = "Holiday calendars with the days of this and the next year",
               .needs = Scope::windows_read,
               .answer = "Calendars",
               .read = list_calendars,
               .whole_list = true},
              {.method = "PUT",
               .pattern = "/api/v1/calendars/{name}",
               .summary = "Set all rules of a holiday calendar",
               .needs = Scope::settings_write,
               .control = Control::two_people,
               .body = "CalendarRules",
               .answer = "Calendar",
               .other_answers = {waits_for_second_person()},
               .read = put_calendar},
              {.method = "POST",
               .pattern = "/api/v1/calendars/{name}/holidays",
               .summary = "Add a single holiday to a calendar",
               .needs = Scope::settings_write,
               .control = Control::two_people,
               .body = "Holiday",
               .status = 201,
               .answer = "Calendar",
               .refusals = {Errc::not_found},
               .other_answers = {waits_for_second_person()},
               .read = add_holiday},
              {.method = "DELETE",
               .pattern = "/api/v1/calendars/{name}/holidays",
               .summary = "Remove a single holiday from a calendar",
               .needs = Scope::settings_write,
               .control = Control::two_people,
               .status = 204,
               .parameters = {"date"},
               .refusals = {Errc::not_found},
               .other_answers = {waits_for_second_person()},
               .read = drop_holiday},
          }};
}
}  // namespace settled
