// settlectl calendar, bank status: the rules that operators change while the service runs.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdio>
#include <fstream>
#include <iterator>
#include <memory>
#include <string_view>

namespace settled::ctl {
namespace {
struct WindowFlags {
  std::string file, name, currency, method, date, bic, status;
};

/// "08:00", "21:00 the day before".
std::string clock(const json& session, const std::string& name) {
  const auto day = session.value(name + "_day", 0);
  auto time = text(session, name.c_str());
  if (day == 0) return time;
  return in_own(day < 0 ? say_ctl("ctl_day_before", time) : say_ctl("ctl_day_after", time));
}

std::string days(const json& window) {
  const Text names[] = {say_ctl("ctl_monday"),   say_ctl("ctl_tuesday"), say_ctl("ctl_wednesday"),
                        say_ctl("ctl_thursday"), say_ctl("ctl_friday"),  say_ctl("ctl_saturday"),
                        say_ctl("ctl_sunday")};
  std::string out;
  for (const auto& day : window.value("weekdays", json::array()))
    if (day.is_number_integer() && day.get<int>() >= 1 && day.get<int>() <= 7)
      out.append(out.empty() ? "" : " ").append(in_own(names[day.get<int>() - 1]));
  return out;
}

void print_windows(const std::vector<json>& windows) {
  Table table({heading("col_window"), heading("col_for"), heading("col_zone"), heading("col_days"),
               heading("col_opens"), heading("col_cut_off"), heading("col_closes"), heading("col_calendar"),
               heading("col_in_force")});
  for (const auto& w : windows) {
    const auto of = [&](const char* key, const Text& every) {
      return text(w, key).empty() ? in_own(every) : text(w, key);
    };
    const auto orders =
        of("currency", say_ctl("ctl_every_currency")) + ", " + of("method", say_ctl("ctl_every_method"));
    auto force = text(w, "effective_from");
    if (!text(w, "effective_to").empty())
      force = in_own(say_ctl("ctl_in_force", force, text(w, "effective_to")));
    bool first = true;
    for (const auto& s : w.value("sessions", json::array())) {
      const auto once = [&](std::string value) { return first ? std::move(value) : std::string{}; };
      table.add({once(text(w, "name")), once(orders), once(text(w, "zone")), once(days(w)), clock(s, "opens"),
                 clock(s, "cut_off"), clock(s, "closes"), once(text(w, "calendar")),
                 once(force.empty() ? in_own(say_ctl("ctl_always")) : force)});
      first = false;
    }
  }
  table.print();
}

int list_windows(const Context& context) {
  ApiClient client(context);
  const auto windows = fetch(client, "/api/v1/windows").at("data");
  if (context.json)
    print_json(windows.get<std::vector<json>>());
  else if (windows.empty())
    print(say_ctl("ctl_no_windows"));
  else
    print_windows(windows.get<std::vector<json>>());
  return exit_ok;
}

int next_window(const Context& context, const WindowFlags& o) {
  ApiClient client(context);
  const auto next = fetch(
      client, "/api/v1/windows/next?currency=" + percent_encoded(o.currency) + filter("method", o.method));
  const auto state = text(next, "state");
  const int code = state == "open" ? exit_ok : state == "none" ? exit_failed : exit_pending;
  if (context.json) {
    std::puts(dumped(next).c_str());
    return code;
  }
  if (state == "none") {
    print(say_ctl("ctl_window_never", text(next, "reason")));
  } else if (state == "open") {
    print(say_ctl("ctl_window_open", text(next, "window"), coloured(say_ctl("ctl_open"), Colour::green),
                  moment(next, "next_cut_off"), text(next, "value_date")));
  } else {
    print(say_ctl("ctl_window_shut", coloured(say_ctl("ctl_shut"), Colour::yellow), text(next, "reason"),
                  moment(next, "opens_at"), moment(next, "next_cut_off"), text(next, "value_date")));
  }
  return code;
}

/// The result is `discarded` if the file is not JSON.
json file_of(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  if (!in) throw Stop(exit_data, say_ctl("ctl_setting_unreadable", path));
  const std::string content{std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
  return json::parse(content, nullptr, false);
}

/// Accepts one window, an array of windows, and the output of `settlectl calendar window --json` and of GET
/// /api/v1/windows.
std::vector<json> windows_of(const std::string& path) {
  auto file = file_of(path);
  std::vector<json> windows;
  if (file.is_object() && file.contains("data")) file = file["data"];
  if (file.is_object())
    windows.push_back(std::move(file));
  else if (file.is_array())
    windows.assign(file.begin(), file.end());
  if (windows.empty()) throw Stop(exit_data, say_ctl("ctl_not_a_window", path));
  return windows;
}

/// True if the change waits for a second person. Then this says so.
bool only_proposed(const Context& context, const Answer& answer) {
  if (answer.status != 202) return false;
  if (context.json)
    std::puts(answer.body.c_str());
  else
    print_proposal(json::parse(answer.body));
  return true;
}

int set_windows(const Context& context, const WindowFlags& o) {
  auto windows = windows_of(o.file);
  if (!o.name.empty() && windows.size() != 1) throw Stop(exit_usage, say_ctl("ctl_name_for_one"));
  for (auto& window : windows) {
    if (!o.name.empty() && window.is_object()) window["name"] = o.name;
    if (text(window, "name").empty()) throw Stop(exit_data, say_ctl("ctl_window_unnamed", o.file));
  }
  ApiClient client(context);
  std::vector<json> set;
  for (const auto& window : windows) {
    const auto answer =
        client.send("PUT", "/api/v1/windows/" + percent_encoded(text(window, "name")), dumped(window));
    if (!answer.ok() && !set.empty())
      print_err(say_ctl("ctl_windows_partly_set", set.size(), windows.size(), text(window, "name")));
    if (!only_proposed(context, answer)) set.push_back(parsed(answer, client.url()));
  }
  if (context.json)
    print_json(set);
  else if (!set.empty())
    print_windows(set);
  return exit_ok;
}

int drop_window(const Context& context, const WindowFlags& o) {
  ApiClient client(context);
  const auto answer = client.send("DELETE", "/api/v1/windows/" + percent_encoded(o.name), "");
  if (only_proposed(context, answer)) return exit_ok;
  require(answer, client.url());
  if (!context.json) print(say_ctl("ctl_window_dropped", o.name));
  return exit_ok;
}

void print_holidays(const std::vector<json>& calendars) {
  Table table({heading("col_calendar"), "date", heading("col_holiday"), ""});
  for (const auto& calendar : calendars)
    for (const auto& day : calendar.value("next", json::array()))
      table.add({text(calendar, "name"), text(day, "date"), text(day, "name"),
                 day.value("provisional", false)  ? coloured(say_ctl("ctl_provisional"), Colour::yellow)
                 : day.value("substitute", false) ? in_own(say_ctl("ctl_substitute"))
                                                  : ""});
  table.print();
}

int list_calendars(const Context& context, const WindowFlags& o) {
  ApiClient client(context);
  const auto calendars = fetch(client, "/api/v1/calendars").at("data");
  std::vector<json> shown;
  for (const auto& calendar : calendars)
    if (o.name.empty() || text(calendar, "name") == o.name) shown.push_back(calendar);
  if (shown.empty() && !o.name.empty()) throw Stop(exit_data, say_ctl("ctl_no_calendar", o.name));
  if (context.json)
    print_json(shown);
  else
    print_holidays(shown);
  return exit_ok;
}

/// Accepts one calendar as `settlectl calendar --name NAME --json` shows it, only its rules, or the output
/// of GET /api/v1/calendars, which must have a calendar of this name.
json rules_of(const std::string& path, const std::string& name) {
  auto file = file_of(path);
  if (file.is_object() && file.contains("data"))
    for (const auto& one : json(file["data"]))
      if (text(one, "name") == name) file = one;
  if (file.is_object() && file.contains("rules")) file = file["rules"];
  if (!file.is_array()) throw Stop(exit_data, say_ctl("ctl_no_rules", path, "{\"rules\":[…]}"));
  return file;
}

int put_calendar(const Context& context, const WindowFlags& o) {
  const auto rules = rules_of(o.file, o.name);
  ApiClient client(context);
  const auto answer =
      client.send("PUT", "/api/v1/calendars/" + percent_encoded(o.name), dumped({{"rules", rules}}));
  if (only_proposed(context, answer)) return exit_ok;
  const auto calendar = parsed(answer, client.url());
  if (context.json) {
    std::puts(dumped(calendar).c_str());
    return exit_ok;
  }
  print(say_ctl("ctl_calendar_set", o.name, calendar.value("rules", json::array()).size()));
  print_holidays({calendar});
  return exit_ok;
}

int add_holiday(const Context& context, const WindowFlags& o, const std::string& name) {
  ApiClient client(context);
  const auto answer = client.post("/api/v1/calendars/" + percent_encoded(o.name) + "/holidays",
                                  dumped({{"date", o.date}, {"name", name}}));
  if (only_proposed(context, answer)) return exit_ok;
  const auto calendar = parsed(answer, client.url());
  if (context.json)
    std::puts(dumped(calendar).c_str());
  else
    print(say_ctl("ctl_holiday_added", o.date, o.name));
  return exit_ok;
}

int drop_holiday(const Context& context, const WindowFlags& o) {
  ApiClient client(context);
  const auto answer = client.send(
      "DELETE", "/api/v1/calendars/" + percent_encoded(o.name) + "/holidays?date=" + percent_encoded(o.date),
      "");
  if (only_proposed(context, answer)) return exit_ok;
  require(answer, client.url());
  if (!context.json) print(say_ctl("ctl_holiday_dropped", o.date, o.name));
  return exit_ok;
}

void print_banks(const std::vector<json>& banks) {
  print_table(banks, {{heading("col_bank"), "bic"},
                      {heading("col_status"),
                       [](const json& b) {
                         return coloured(text(b, "status"),
                                         text(b, "status") == "active" ? Colour::plain : Colour::red);
                       }},
                      {heading("col_name"), "name"}});
}

int list_banks(const Context& context) {
  ApiClient client(context);
  const auto banks = fetch(client, "/api/v1/banks").at("data");
  if (context.json)
    print_json(banks.get<std::vector<json>>());
  else if (banks.empty())
    print(say_ctl("ctl_no_banks"));
  else
    print_banks(banks.get<std::vector<json>>());
  return exit_ok;
}

int set_bank(const Context& context, const WindowFlags& o) {
  ApiClient client(context);
  auto name = o.name;
  // Without --name, the bank keeps its name.
  if (name.empty())
    for (const auto& bank : fetch(client, "/api/v1/banks").value("data", json::array()))
      if (text(bank, "bic") == o.bic) name = text(bank, "name");
  const auto answer = client.send("PUT", "/api/v1/banks/" + percent_encoded(o.bic),
                                  dumped({{"name", name}, {"status", o.status}}));
  if (only_proposed(context, answer)) return exit_ok;
  const auto bank = parsed(answer, client.url());
  if (context.json)
    std::puts(dumped(bank).c_str());
  else
    print_banks({bank});
  return exit_ok;
}

void add_calendars(CLI::App& app, Line& line) {
  const auto o = std::make_shared<WindowFlags>();
  const auto title = std::make_shared<std::string>();
  auto* calendars = command(app, "calendar", "Holidays of this and the next year; change them",
                            "  settlectl calendar --name UEMOA\n"
                            "  settlectl calendar set UEMOA uemoa.json\n"
                            "  settlectl calendar add UEMOA 2026-05-27 --title Tabaski\n"
                            "  settlectl calendar remove UEMOA 2026-05-27\n");
  calendars->add_option("--name", o->name, "Only this calendar");
  add_list(*calendars, line, "List the holidays of this year and the next",
           [&line, o] { return list_calendars(line.context, *o); });
  auto* show = command(*calendars, "show", "Show a calendar's holidays, and with --json its rules",
                       "  settlectl calendar show UEMOA --json >uemoa.json\n");
  show->add_option("CALENDAR", o->name, "The calendar's name")->required();
  run_with(show, line, o, list_calendars);
  auto* put = command(*calendars, "set", "Replace all rules of a calendar, or make a new one",
                      "  settlectl calendar set UEMOA uemoa.json\n\n"
                      "The file has what `settlectl calendar show NAME --json` prints, or the rules alone:\n"
                      "  {\"rules\":[{\"name\":\"New Year\",\"kind\":\"fixed\",\"month\":1,\"day\":1},\n"
                      "   {\"name\":\"Good Friday\",\"kind\":\"easter\",\"days\":-2}]}\n"
                      "Exit codes: 0 set, 65 refused (each field by name).\n");
  put->add_option("CALENDAR", o->name, "The calendar's name")->required();
  put->add_option("FILE", o->file, "A JSON file with the calendar's rules")->required();
  put->callback([&line, o] { line.run = [&line, o] { return put_calendar(line.context, *o); }; });
  auto* add = command(*calendars, "add", "Add a holiday on one day",
                      "  settlectl calendar add \"Federal Reserve\" 2026-12-24 --title 'Closed by decree'\n");
  auto* drop = command(*calendars, "remove", "Remove a holiday that was added on one day",
                       "  settlectl calendar remove UEMOA 2026-05-27\n");
  for (auto* c : {add, drop}) {
    c->add_option("CALENDAR", o->name, "The calendar's name")->required();
    c->add_option("DATE", o->date, "YYYY-MM-DD")->required();
  }
  add->add_option("--title", *title, "What the holiday is called")->required();
  add->callback(
      [&line, o, title] { line.run = [&line, o, title] { return add_holiday(line.context, *o, *title); }; });
  drop->callback([&line, o] { line.run = [&line, o] { return drop_holiday(line.context, *o); }; });
}

void add_banks(CLI::App& app, Line& line) {
  const auto o = std::make_shared<WindowFlags>();
  auto* banks = command(app, "bank status", "The names and statuses of banks; suspend a bank",
                        "  settlectl bank status\n"
                        "  settlectl bank status set DAKRSNDA --status suspended --name 'Banque de Dakar'\n");
  add_list(*banks, line, "List the banks that have a name or a status",
           [&line] { return list_banks(line.context); });
  auto* set = command(*banks, "set", "Suspend a bank or let it take part again",
                      "  settlectl bank status set DAKRSNDA --status suspended\n\n"
                      "New orders from or to a suspended bank are refused; orders on their way go on.\n");
  set->add_option("BIC", o->bic, "The bank")->required();
  set->add_option("--status", o->status, "active or suspended")->required();
  set->add_option("--name", o->name, "A name that lists and statements show");
  set->callback([&line, o] { line.run = [&line, o] { return set_bank(line.context, *o); }; });
}
}  // namespace

void add_rules(CLI::App& app, Line& line) {
  add_calendars(app, line);
  const auto o = std::make_shared<WindowFlags>();
  auto* windows =
      command(app, "calendar window", "Settlement windows: the hours in which orders are sent to banks",
              "  settlectl calendar window\n"
              "  settlectl calendar window next --currency XOF --method SWIFT\n"
              "  settlectl calendar window set star-uemoa.json\n");
  add_list(*windows, line, "List the settlement windows", [&line] { return list_windows(line.context); });
  auto* next =
      command(*windows, "next", "Show the session, cut-off and value date that an order would get now",
              "  settlectl calendar window next --currency XOF\n\n"
              "Exit codes: 0 open, 2 shut for now, 1 no window is defined.\n");
  next->add_option("--currency", o->currency, "The currency, such as XOF")->required();
  next->add_option("--method", o->method, "LOCAL_ACH (default), SWIFT, SEPA or MOCK");
  next->callback([&line, o] { line.run = [&line, o] { return next_window(line.context, *o); }; });
  auto* set = command(
      *windows, "set", "Set windows from a file of JSON",
      "  settlectl calendar window set star-uemoa.json\n\n"
      "The file has one window or an array of them:\n"
      "  "
      "{\"name\":\"STAR-UEMOA\",\"currency\":\"XOF\",\"zone\":\"Africa/Abidjan\",\"weekdays\":[1,2,3,4,5],\n"
      "   "
      "\"calendar\":\"UEMOA\",\"sessions\":[{\"opens\":\"08:00\",\"closes\":\"15:30\",\"cut_off\":\"15:00\"}]"
      "}\n"
      "Exit codes: 0 set, 65 refused (each field by name).\n");
  set->add_option("FILE", o->file, "A JSON file with the windows")->required();
  set->add_option("--name", o->name, "The window's name, where the file has none");
  set->callback([&line, o] { line.run = [&line, o] { return set_windows(line.context, *o); }; });
  auto* drop =
      command(*windows, "remove", "Remove a window", "  settlectl calendar window remove STAR-UEMOA\n");
  drop->add_option("NAME", o->name, "The window")->required();
  drop->callback([&line, o] { line.run = [&line, o] { return drop_window(line.context, *o); }; });
  add_banks(app, line);
}
}  // namespace settled::ctl
