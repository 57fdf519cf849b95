// Settlement windows: when orders of a currency and method are sent.
#include "http/json/json_in_operating.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/rule_changes.hpp"
#include "text/catalogue/requests.hpp"

namespace settled {
namespace {
void window_shape(Shape out, const WindowDefinition& window) { stored_shape(out, value_of(window)); }

Task list_windows(Call& call) {
  query_of(call);
  return ask_rules(
      [](PendingRequest& asker, const Rules& rules) { answer_list(asker, rules.windows, window_shape); });
}

void next_window_shape(Shape out, const WindowAnswer& answer, Lang lang) {
  constexpr std::int64_t second = 1'000'000;
  const bool none = answer.state == WindowState::none;
  out.named("NextWindow");
  out.text("state", to_string(answer.state), {.one_of = "open|after_cut_off|closed|none"});
  out.text_or_null("window", answer.window);
  out.text_or_null("zone", answer.zone);
  out.time("opens_at", none ? 0 : answer.opens_at * second);
  out.time("closes_at", none ? 0 : answer.closes_at * second);
  out.time("next_cut_off", none ? 0 : answer.next_cut_off * second);
  out.text_or_null("value_date", none ? "" : to_string(answer.value_date), {.format = "date"});
  out.text_or_null("reason", answer.reason.in(lang), {"Why it is not open."});
}

Task next(Call& call) {
  const auto query = query_of(call, {"currency", "method"});
  if (!query) return {};
  ReadWindow question;
  const auto& code = (*query)["currency"];
  if (const auto currency = currency_from(code))
    question.currency = *currency;
  else
    call.errors.push_back(not_allowed("currency", code, say_request("a_currency")));
  if (const auto& text = (*query)["method"]; !text.empty()) {
    const auto method = method_from(text);
    if (!method) call.errors.push_back(not_allowed("method", text, verbatim("SWIFT, SEPA, LOCAL_ACH, MOCK")));
    question.method = method.value_or(question.method);
  }
  return ask<WindowFound>(&FrontActors::intake, question,
                          [](PendingRequest& asker, const WindowFound& found) {
                            answer_with(asker, 200, next_window_shape, found.answer, asker.lang);
                          });
}

Task put_window(Call& call) {
  auto name = new_name_in_path(call);
  if (!call.errors.empty()) return {};
  const auto window = body_of(call, parse_window(call.request.body, std::move(name)));
  if (!window) return {};
  return change_rules(call, window_type, window->name, {.put_window = *window},
                      [window = *window](PendingRequest& asker, const Rules&) {
                        answer_with(asker, 200, window_shape, window);
                      });
}

Task drop_window(Call& call) {
  const auto name = name_in_path(call);
  return change_rules(call, window_type, name, {.drop_window = name}, show_gone);
}
}  // namespace

Resource window_resource() {
  return {.schemas = R"json({
"ClockTime": {"type": "string", "pattern": "^([01][0-9]|2[0-3]):[0-5][0-9]$"},
"Session": {"type": "object", "additionalProperties": false, "required": ["opens", "closes", "cut_off"], "description": "Times of a wall clock in the window's zone; the days count from the business day.", "properties": {
  "opens": {"$ref": "#/components/schemas/ClockTime"}, "opens_day": {"type": "integer", "minimum": -1, "maximum": 0, "default": 0},
  "closes": {"$ref": "#/components/schemas/ClockTime"}, "closes_day": {"type": "integer", "minimum": 0, "maximum": 1, "default": 0},
  "cut_off": {"$ref": "#/components/schemas/ClockTime"}, "cut_off_day": {"type": "integer", "minimum": -1, "maximum": 1, "default": 0}}},
"Window": {"type": "object", "additionalProperties": false, "required": ["zone", "weekdays", "sessions"], "properties": {
  "name": {"type": "string", "description": "That of the path."},
  "currency": {"type": ["string", "null"], "description": "Null: every currency."}, "method": {"type": ["string", "null"], "description": "Null: every method."},
  "zone": {"type": "string", "examples": ["Africa/Abidjan"]},
  "weekdays": {"type": "array", "minItems": 1, "uniqueItems": true, "items": {"type": "integer", "minimum": 1, "maximum": 7}, "description": "1 Monday to 7 Sunday."},
  "calendar": {"type": ["string", "null"], "description": "Whose holidays are no business days."},
  "resolves_gridlock": {"type": "boolean", "description": "While it is open, it nets the orders that wait for funds. It needs a currency."},
  "effective_from": {"type": ["string", "null"], "format": "date"}, "effective_to": {"type": ["string", "null"], "format": "date"},
  "sessions": {"type": "array", "minItems": 1, "maxItems": 24, "items": {"$ref": "#/components/schemas/Session"}}},
  "examples": [{"currency": "XOF", "zone": "Africa/Abidjan", "weekdays": [1, 2, 3, 4, 5], "calendar": "UEMOA", "sessions": [{"opens": "08:00", "closes": "15:30", "cut_off": "15:00"}]}]}
})json",
          .shapes = {described<next_window_shape>},
          .lists = {{"Windows", "Window"}},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/windows",
               .summary = "Settlement windows",
               .needs = Scope::windows_read,
               .answer = "Windows",
               .read = list_windows,
               .whole_list = true},
              {.method = "GET",
               .pattern = "/api/v1/windows/next",
               .summary = "Which session an order would go into now",
               .needs = Scope::windows_read,
               .answer = "NextWindow",
               .parameters = {"needed_currency", "method"},
               .read = next},
              {.method = "PUT",
               .pattern = "/api/v1/windows/{name}",
               .summary = "Set a settlement window",
               .needs = Scope::settings_write,
               .control = Control::two_people,
               .body = "Window",
               .answer = "Window",
               .refusals = {Errc::unknown_currency},
               .other_answers = {waits_for_second_person()},
               .read = put_window},
              {.method = "DELETE",
               .pattern = "/api/v1/windows/{name}",
               .summary = "Remove a settlement window",
               .needs = Scope::settings_write,
               .control = Control::two_people,
               .status = 204,
               .refusals = {Errc::not_found},
               .other_answers = {waits_for_second_person()},
               .read = drop_window},
          }};
}
}  // namespace settled
