// settlectl status without an id, find, report: what people at the desk ask first.
#include "apps/settlectl/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/commands.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue_ctl.hpp"
#include "text/time.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cstdio>
#include <ctime>
#include <memory>

namespace settled::ctl {
namespace {

/// A time of the server on the clock of this machine: "06:26", and with its day if that is not today.
std::string local(const std::string& time) {
  const auto at = time_from(time);
  if (!at) return {};
  const std::time_t seconds = *at / 1'000'000, now = std::time(nullptr);
  std::tm then{}, today{};
  localtime_r(&seconds, &then);
  localtime_r(&now, &today);
  std::array<char, 32> text{};
  const bool same_day = then.tm_year == today.tm_year && then.tm_yday == today.tm_yday;
  std::strftime(text.data(), text.size(), same_day ? "%H:%M" : "%Y-%m-%d %H:%M", &then);
  return text.data();
}

/// "20:00" is the last time that this machine's clock showed it. Anything else goes to the server as it is.
std::string moment_of(const std::string& given) {
  int hour = 0, minute = 0;
  char rest = 0;
  if (given.size() > 5 || std::sscanf(given.c_str(), "%d:%d%c", &hour, &minute, &rest) != 2 || hour < 0 ||
      hour > 23 || minute < 0 || minute > 59)
    return given;
  const std::time_t now = std::time(nullptr);
  std::tm then{};
  localtime_r(&now, &then);
  then.tm_hour = hour;
  then.tm_min = minute;
  then.tm_sec = 0;
  then.tm_isdst = -1;
  auto seconds = std::mktime(&then);
  if (seconds > now) {
    --then.tm_mday;
    seconds = std::mktime(&then);
  }
  return rfc3339(static_cast<Micros>(seconds) * 1'000'000);
}

/// The answer, or nothing if this server has no such route, or this key may not ask.
json ask_if_there(ApiClient& client, const std::string& path) {
  const auto answer = client.get(path);
  if (answer.status == 403 || answer.status == 404) return json();
  return parsed(answer, client.url());
}

std::string count_of(const json& sum) { return grouped(sum.value("count", 0LL)); }

/// "in doubt  209 payments  58 425 175 XOF  may be paid: do not send again"
void print_open(const json& payments, const std::string& connector, const char* group, const Text& what,
                const Text& advice) {
  for (const auto& one : payments) {
    const auto& sum = one.at(group);
    if (text(one, "connector") != connector || sum.value("count", 0LL) == 0) continue;
    const auto amount = grouped(text(sum, "amount")) + ' ' + text(one, "currency");
    const auto words = sum.value("count", 0LL) == 1
                           ? say_ctl("ctl_open_payment", what, amount, advice)
                           : say_ctl("ctl_open_payments", what, count_of(sum), amount, advice);
    print_line("  " + in_own(words), 4);
  }
}

bool has_open(const json& payments, const std::string& connector) {
  return std::any_of(payments.begin(), payments.end(), [&](const json& one) {
    return text(one, "connector") == connector && one.at("in_doubt").value("count", 0LL) > 0;
  });
}

/// What the server says about itself, gathered.
struct Situation {
  json connectors, payments, invariants, health;
  long long signatures = 0, breaks = 0;

  bool books_wrong() const { return invariants.is_object() && invariants.value("ok", json()) == json(false); }
  bool well() const {
    const auto bad = [&](const json& c) { return text(c, "state") != "working"; };
    const auto doubt = [](const json& one) { return one.at("in_doubt").value("count", 0LL) > 0; };
    return !books_wrong() && health.value("ready", true) && breaks == 0 && signatures == 0 &&
           std::none_of(connectors.begin(), connectors.end(), bad) &&
           std::none_of(payments.begin(), payments.end(), doubt);
  }
};

Situation ask_situation(ApiClient& client) {
  Situation now;
  now.health = fetch(client, "/api/v1/health/detailed");
  const auto connectors = ask_if_there(client, "/api/v1/connectors");
  now.connectors = connectors.is_object() ? connectors.value("data", json::array()) : json::array();
  // The report of a moment has what is open now.
  const auto since = rfc3339((static_cast<Micros>(std::time(nullptr)) - 60) * 1'000'000);
  now.payments = fetch(client, "/api/v1/report?since=" + percent_encoded(since)).at("payments");
  now.invariants = ask_if_there(client, "/api/v1/invariants");
  now.signatures = static_cast<long long>(all_pages(client, "/api/v1/actions?limit=200").size());
  now.breaks = fetch(client, "/api/v1/breaks/summary").value("count", 0LL);
  return now;
}

void print_connectors(const Situation& now) {
  std::vector<std::string> names;
  for (const auto& c : now.connectors) names.push_back(text(c, "name"));
  for (const auto& p : now.payments) names.push_back(text(p, "connector"));
  std::sort(names.begin(), names.end());
  names.erase(std::unique(names.begin(), names.end()), names.end());
  std::size_t quiet = 0;
  for (const auto& name : names) {
    const auto at = std::find_if(now.connectors.begin(), now.connectors.end(),
                                 [&](const json& c) { return text(c, "name") == name; });
    const bool working = at == now.connectors.end() || text(*at, "state") == "working";
    const auto waits = [&](const json& one) {
      return text(one, "connector") == name && one.at("waiting").value("count", 0LL) > 0;
    };
    if (working && !has_open(now.payments, name) &&
        std::none_of(now.payments.begin(), now.payments.end(), waits)) {
      ++quiet;
      continue;
    }
    const auto said = at == now.connectors.end() ? std::string() : text(*at, "text");
    print_line(coloured(name, working ? Colour::plain : Colour::red) + (said.empty() ? "" : "  " + said), 2);
    const auto fails = at == now.connectors.end() || !at->contains("waiting")
                           ? std::string()
                           : local(text(at->at("waiting"), "first_fails_at"));
    print_open(now.payments, name, "in_doubt", say_ctl("ctl_in_doubt"), say_ctl("ctl_may_be_paid"));
    print_open(now.payments, name, "waiting", say_ctl("ctl_waiting"),
               fails.empty() ? say_ctl("ctl_not_sent") : say_ctl("ctl_fails_at", fails));
  }
  if (quiet > 0) print_line(quiet == names.size() ? say_ctl("ctl_all_work") : say_ctl("ctl_others_work"));
}
}  // namespace

int situation(const Context& context) {
  ApiClient client(context);
  const auto now = ask_situation(client);
  if (context.json) {
    std::puts(dumped({{"ok", now.well()},
                      {"connectors", now.connectors},
                      {"payments", now.payments},
                      {"books_ok", !now.books_wrong()},
                      {"signatures_missing", now.signatures},
                      {"breaks_open", now.breaks}})
                  .c_str());
    return now.well() ? exit_ok : exit_failed;
  }
  const auto state = in_own(now.well() ? say_ctl("ctl_all_well") : say_ctl("ctl_needs_attention"));
  print_line(local(rfc3339(static_cast<Micros>(std::time(nullptr)) * 1'000'000)) + "  " + client.url() +
             "  " + coloured(state, now.well() ? Colour::green : Colour::yellow));
  print_connectors(now);
  for (const auto& item : now.health.value("items", json::array()))
    if (!item.value("ok", true)) print_line(text(item, "name") + ": " + text(item, "detail"));
  if (now.invariants.is_object())
    print_line(now.books_wrong() ? say_ctl("ctl_books_wrong") : say_ctl("ctl_books_right"));
  print_line(now.signatures > 0 ? say_ctl("ctl_signatures", now.signatures) : say_ctl("ctl_no_signature"));
  if (now.breaks > 0) print_line(say_ctl("ctl_breaks_open", now.breaks));
  return now.well() ? exit_ok : exit_failed;
}

namespace {
struct DeskFlags {
  std::vector<std::string> words;
  std::string since, until;
};

int find(const Context& context, const DeskFlags& o) {
  std::string wanted;
  for (const auto& word : o.words) wanted += (wanted.empty() ? "" : " ") + word;
  ApiClient client(context);
  const auto found = fetch(client, "/api/v1/find?text=" + percent_encoded(wanted));
  const auto things = found.value("data", json::array());
  if (context.json) {
    print_json({things.begin(), things.end()});
    return things.empty() ? exit_failed : exit_ok;
  }
  if (things.empty()) print_line(say_ctl("ctl_nothing_found", wanted));
  if (!things.empty()) {
    Table table({"id", say_ctl("ctl_status"), say_ctl("ctl_when"), say_ctl("ctl_what")});
    for (const auto& thing : things)
      table.add({text(thing, "id"), shown_status(text(thing, "status")), local(text(thing, "at")),
                 text(thing, "title") + " (" + text(thing, "matched") + ')'});
    table.print();
  }
  if (found.value("more", false)) print_line(say_ctl("ctl_find_more"));
  return things.empty() ? exit_failed : exit_ok;
}

/// "06:26  awa  action.approved  set_…: reason"
void print_events(const json& events, const Text& title) {
  if (events.empty()) return;
  print_line('\n' + in_own(title));
  for (const auto& event : events) {
    const auto& payload = event.at("payload");
    auto line = local(text(event, "at")) + "  " + text(event, "kind");
    for (const char* who : {"by", "approved_by", "requested_by"})
      if (const auto name = text(payload, who); !name.empty()) {
        line += "  " + name;
        break;
      }
    line += "  " + text(event, "subject");
    for (const char* what : {"name", "text", "reason", "detail", "amount", "status"})
      if (const auto words = text(payload, what); !words.empty()) line += "  " + words;
    print_line(line, 7);
  }
}

int report(const Context& context, const DeskFlags& o) {
  ApiClient client(context);
  std::string path = "/api/v1/report?";
  path += filter("since", moment_of(o.since)) + filter("until", moment_of(o.until));
  const auto shift = fetch(client, path);
  if (context.json) {
    std::puts(dumped(shift).c_str());
    return exit_ok;
  }
  print_line(say_ctl("ctl_report", local(text(shift, "since")), local(text(shift, "until"))));
  const auto& payments = shift.at("payments");
  if (payments.empty()) print_line(say_ctl("ctl_no_payments"));
  if (!payments.empty()) {
    Table table({say_ctl("ctl_connector"), say_ctl("ctl_what"), right(say_ctl("ctl_payments")),
                 right(say_ctl("ctl_amount"))});
    const std::array<std::pair<const char*, Text>, 6> groups{{{"completed", say_ctl("ctl_completed")},
                                                              {"failed", say_ctl("ctl_failed")},
                                                              {"expired", say_ctl("ctl_expired")},
                                                              {"cancelled", say_ctl("ctl_cancelled")},
                                                              {"in_doubt", say_ctl("ctl_in_doubt_now")},
                                                              {"waiting", say_ctl("ctl_waiting_now")}}};
    for (const auto& one : payments)
      for (const auto& [group, name] : groups)
        if (const auto& sum = one.at(group); sum.value("count", 0LL) > 0)
          table.add({text(one, "connector"), in_own(name), count_of(sum),
                     grouped(text(sum, "amount")) + ' ' + text(one, "currency")});
    table.print();
  }
  if (const auto& breaks = shift.at("open_breaks"); !breaks.empty()) {
    print_line('\n' + in_own(say_ctl("ctl_open_breaks")));
    for (const auto& one : breaks)
      print_line("  " + text(one, "kind") + "  " + text(one, "connector") + "  " + count_of(one) + "  " +
                     grouped(text(one, "amount")) + ' ' + text(one, "currency"),
                 4);
  }
  print_events(shift.at("incidents"), say_ctl("ctl_incidents"));
  print_events(shift.at("decisions"), say_ctl("ctl_decisions"));
  print_events(shift.at("notes"), say_ctl("ctl_notes"));
  if (shift.value("more", false)) print_line(say_ctl("ctl_report_more"));
  return exit_ok;
}
}  // namespace

void add_desk(CLI::App& app, Line& line) {
  const auto o = std::make_shared<DeskFlags>();
  auto* c =
      command(app, "find", "Find anything by an id, reference, obligation, amount, phone number or name",
              "  settlectl find 1 250 041\n"
              "  settlectl find bp_b46ad189143512acb91fc393\n"
              "  settlectl find +221771234567\n\n"
              "Exit codes: 0 found, 1 nothing found.\n");
  c->add_option("TEXT", o->words, "What a customer, a statement or the log says")->required();
  c->callback([&line, o] { line.run = [&line, o] { return find(line.context, *o); }; });
  auto* r = command(app, "report", "What happened in a shift, and what is open now",
                    "  settlectl report --since 20:00\n"
                    "  settlectl report --since 2026-12-17T06:00 --until 2026-12-17T14:00 --json\n");
  r->add_option("--since", o->since,
                "A time of today or yesterday, or a day and a time (default: 12 hours ago)");
  r->add_option("--until", o->until, "The same (default: now)");
  r->callback([&line, o] { line.run = [&line, o] { return report(line.context, *o); }; });
}
}  // namespace settled::ctl
