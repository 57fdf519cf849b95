// A settlement window as JSON, in both directions.
#include "domain/records/json_fields.hpp"
#include "domain/rules/rule_records.hpp"
#include "text/catalogue/windows.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr int minutes_of_day = 24 * 60;
constexpr std::size_t sessions_max = 24;

// "08:00" of the business day, or of a day around it.
int read_time(JsonFields& fields, std::string_view name, std::string_view day_name, int first_day,
              int last_day) {
  const int day = fields.whole(day_name, false, first_day, last_day).value_or(0);
  const JsonValue* time = fields.find(name, true, JsonValue::Kind::text);
  if (!time) return 0;
  const auto minutes = minutes_from(time->text);
  if (!minutes)
    fields.refuse(name, Errc::invalid_value, say_window("not_a_time", excerpt(time->text)),
                  say_window("time_form", last_day > 0 ? day_name : "closes_day"));
  return minutes.value_or(0) + day * minutes_of_day;
}

std::vector<Session> read_sessions(JsonFields& window, std::vector<Refusal>& problems) {
  const JsonValue* list = window.find("sessions", true, JsonValue::Kind::array);
  if (!list) return {};
  if (list->below.empty() || list->below.size() > sessions_max) {
    window.refuse("sessions", Errc::invalid_value,
                  list->below.empty() ? say_window("no_session") : say_window("too_many_sessions"),
                  say_window("sessions_count", sessions_max));
    return {};
  }
  std::vector<Session> sessions;
  for (std::size_t i = 0; i < list->below.size(); ++i) {
    const auto place = "sessions/" + std::to_string(i);
    if (!window.is(list->below[i], place, JsonValue::Kind::object)) continue;
    JsonFields fields(list->below[i], '/' + place,
                      {"opens", "closes", "cut_off", "opens_day", "closes_day", "cut_off_day"}, problems);
    sessions.push_back({.opens = read_time(fields, "opens", "opens_day", -1, 0),
                        .closes = read_time(fields, "closes", "closes_day", 0, 1),
                        .cut_off = read_time(fields, "cut_off", "cut_off_day", -1, 1)});
  }
  return sessions;
}

std::vector<int> read_weekdays(JsonFields& fields) {
  const JsonValue* list = fields.find("weekdays", true, JsonValue::Kind::array);
  if (!list) return {};
  if (list->below.empty())
    fields.refuse("weekdays", Errc::invalid_value, say_window("no_weekday"), say_window("weekdays_form"));
  std::vector<int> days;
  for (std::size_t i = 0; i < list->below.size() && i < 8; ++i) {
    const auto place = "weekdays/" + std::to_string(i);
    const auto day = fields.whole(list->below[i], place, 1, 7);
    if (!day) continue;
    if (std::find(days.begin(), days.end(), *day) != days.end())
      fields.refuse(place, Errc::invalid_value, say_window("weekday_twice", *day),
                    say_window("weekdays_form"));
    days.push_back(*day);
  }
  return days;
}

std::optional<Currency> read_currency(JsonFields& fields) {
  const JsonValue* code = fields.find("currency", true, JsonValue::Kind::text);
  if (!code) return std::nullopt;
  auto currency = currency_from(code->text);
  if (currency) return *currency;
  fields.refuse("currency", std::move(currency.refusal()));
  return std::nullopt;
}

std::string two_digits(int number) { return (number < 10 ? "0" : "") + std::to_string(number); }

void append_time(JsonObject& out, std::string_view name, int minutes) {
  const int day = minutes < 0 ? -1 : minutes / minutes_of_day;
  const int of_day = minutes - day * minutes_of_day;
  out.text(name, two_digits(of_day / 60) + ':' + two_digits(of_day % 60));
  out.number(std::string(name) + "_day", day);
}
}  // namespace

WindowDefinition read_window(const JsonValue& object, std::string name, std::vector<Refusal>& problems) {
  JsonFields fields(object, "",
                    {"name", "currency", "method", "zone", "weekdays", "calendar", "effective_from",
                     "effective_to", "sessions", "resolves_gridlock"},
                    problems);
  fields.expect_name(name);
  WindowDefinition window{.name = std::move(name)};
  window.resolves_gridlock = fields.flag("resolves_gridlock");
  if (fields.given("currency") || window.resolves_gridlock) window.currency = read_currency(fields);
  if (fields.given("method"))
    window.method = fields.choice("method", true, method_from, "SWIFT, SEPA, LOCAL_ACH, MOCK");
  window.zone = fields.text("zone", true, 64);
  window.weekdays = read_weekdays(fields);
  if (fields.given("calendar")) window.calendar = fields.text("calendar", true, 64);
  if (fields.given("effective_from")) window.effective_from = fields.date("effective_from", true);
  if (fields.given("effective_to")) window.effective_to = fields.date("effective_to", true);
  window.sessions = read_sessions(fields, problems);
  return window;
}

std::string value_of(const WindowDefinition& window) {
  JsonObject out;
  out.text("name", window.name);
  out.text_or_null("currency", window.currency ? window.currency->code() : std::string_view());
  out.text_or_null("method", window.method ? to_string(*window.method) : std::string_view());
  out.text("zone", window.zone);
  out.raw("weekdays", json_array(window.weekdays, [](int day) { return std::to_string(day); }));
  out.text_or_null("calendar", window.calendar);
  out.text_or_null("effective_from", window.effective_from ? to_string(*window.effective_from) : "");
  out.text_or_null("effective_to", window.effective_to ? to_string(*window.effective_to) : "");
  out.list("sessions", window.sessions, [&](const Session& session) {
    append_time(out, "opens", session.opens);
    append_time(out, "closes", session.closes);
    append_time(out, "cut_off", session.cut_off);
  });
  if (window.resolves_gridlock) out.flag("resolves_gridlock", true);
  return out.done();
}
}  // namespace settled
