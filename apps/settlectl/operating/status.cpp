// settlectl status without an id, find, report: what people at the desk ask first.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/commands.hpp"
#include "apps/settlectl/operating/signatures.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/time.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cstdio>
#include <ctime>
#include <memory>
#include <set>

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

struct Situation {
  json health, invariants, concerns;
  json connectors = json::array(), payments = json::array();
  json waiting = json::array();  // the newest orders without a hold
  std::vector<Signature> signatures;
  bool database_answers = true, sees_all_signatures = true;
  long long breaks = 0;

  bool books_wrong() const { return invariants.is_object() && invariants.value("ok", json()) == json(false); }
  bool well() const { return concerns.at("needs_a_person") == false; }
  /// The details of the parts with this name that are not well.
  std::vector<std::string> trouble_of(const std::string& name) const {
    std::vector<std::string> details;
    for (const auto& item : health.value("items", json::array()))
      if (text(item, "name") == name && !item.value("ok", true)) details.push_back(text(item, "detail"));
    return details;
  }
};

void ask_the_books(ApiClient& client, Situation& now) {
  if (const auto connectors = ask_if_there(client, "/api/v1/connectors"); connectors.is_object())
    now.connectors = connectors.value("data", json::array());
  // The report of a moment has what is open now.
  const auto since = rfc3339((static_cast<Micros>(std::time(nullptr)) - 60) * 1'000'000);
  now.payments = fetch(client, "/api/v1/report?since=" + percent_encoded(since)).at("payments");
  if (const auto page = ask_if_there(client, "/api/v1/settlements?status=PENDING,VALIDATING&limit=200");
      page.is_object())
    now.waiting = page.at("data");
  now.invariants = ask_if_there(client, "/api/v1/invariants");
  now.sees_all_signatures = ask_signatures(client, now.signatures);
  now.breaks = fetch(client, "/api/v1/breaks/summary").value("count", 0LL);
}

void ask_concerns(ApiClient& client, Situation& now) {
  now.health = fetch(client, "/api/v1/health/detailed");
  now.concerns = fetch(client, "/api/v1/concerns");
}

Situation ask_situation(ApiClient& client) {
  Situation now;
  ask_concerns(client, now);
  try {
    ask_the_books(client, now);
  } catch (const Stop&) {
    ask_concerns(client, now);  // the fault may have begun since
    // If the database, its standby or the owner is away, the list says why. That helps more than this
    // refusal.
    const auto explains = [](const json& one) {
      const auto kind = text(one, "kind");
      return kind == "database" || kind == "unread" || kind == "not_ready" || kind == "no_replica" ||
             text(one, "subject") == "replication";
    };
    if (now.trouble_of("database").empty() && now.trouble_of("ledger").empty() &&
        std::ranges::none_of(now.concerns.at("data"), explains))
      throw;
    now.database_answers = false;
  }
  return now;
}

/// One order for each kind of reason: a closed window, funds, a review.
void print_reasons_to_wait(const Situation& now) {
  std::set<std::string> shown;
  for (const auto& order : now.waiting)
    if (const auto& why = order.at("waiting"); why.is_object() && shown.insert(text(why, "for")).second)
      print_line(say_ctl("ctl_order_waits", text(order, "id"), text(why, "detail")));
}

void print_concerns(const Situation& now) {
  for (const json& one : now.concerns.at("data"))
    if (text(one, "kind") != "signatures")
      print_line(concern_in_words(one), 2);  // these are named one by one
  const auto lost = now.trouble_of("lost");
  if (!lost.empty()) print_line(say_ctl("ctl_lost_in_restore"));
  for (const auto& change : lost) print_line("  " + change, 4);
}

void print_signatures(const Situation& now) {
  if (!now.signatures.empty())
    print_line(say_ctl("ctl_signatures", static_cast<long long>(now.signatures.size())));
  for (const Signature& one : now.signatures) print_signature(one);
  if (!now.sees_all_signatures)
    print_line(say_ctl("ctl_signatures_hidden"));
  else if (now.signatures.empty())
    print_line(say_ctl("ctl_no_signature"));
}

json situation_as_json(const Situation& now) {
  auto signatures = json::array(), trouble = json::array();
  for (const Signature& one : now.signatures)
    signatures.push_back({{"type", one.type}, {"id", one.id}, {"asked_by", one.asked_by}});
  for (const auto& item : now.health.value("items", json::array()))
    if (!item.value("ok", true)) trouble.push_back(item);
  if (!now.database_answers)
    return {{"ok", false}, {"trouble", trouble}, {"concerns", now.concerns.at("data")}};
  return {{"ok", now.well()},
          {"connectors", now.connectors},
          {"payments", now.payments},
          {"books_ok", !now.books_wrong()},
          {"signatures_missing", signatures.size()},
          {"signatures", signatures},
          {"breaks_open", now.breaks},
          {"trouble", trouble},
          {"concerns", now.concerns.at("data")}};
}

std::string headline(const Situation& now) {
  if (!now.well()) return coloured(say_ctl("ctl_needs_attention"), Colour::yellow);
  // Orders wait for their window every night, so this calls no person.
  if (!now.waiting.empty()) return in_own(say_ctl("ctl_orders_wait"));
  return now.concerns.at("data").empty() ? coloured(say_ctl("ctl_all_well"), Colour::green)
                                         : in_own(say_concern("nothing_is_urgent"));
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
  const int code = now.well() ? exit_ok : exit_failed;
  if (context.json) {
    std::puts(dumped(situation_as_json(now)).c_str());
    return code;
  }
  print_line(local(rfc3339(static_cast<Micros>(std::time(nullptr)) * 1'000'000)) + "  " + client.url() +
             "  " + headline(now));
  print_connectors(now);
  print_reasons_to_wait(now);
  print_concerns(now);
  if (!now.database_answers) return code;
  if (now.invariants.is_object())
    print_line(now.books_wrong() ? say_ctl("ctl_books_wrong") : say_ctl("ctl_books_right"));
  print_signatures(now);
  if (now.breaks > 0) print_line(say_ctl("ctl_breaks_open", now.breaks));
  return code;
}

namespace {
struct StatusFlags {
  std::vector<std::string> words;
  std::string since, until;
};

int find(const Context& context, const StatusFlags& o) {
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
    print_table(things, {{"id", "id"},
                         {say_ctl("ctl_status"), shown_status},
                         {say_ctl("ctl_when"), [](const json& thing) { return local(text(thing, "at")); }},
                         {say_ctl("ctl_what"), [](const json& thing) {
                            return text(thing, "type") + ": " + text(thing, "title") + " (" +
                                   text(thing, "matched") + ')';
                          }}});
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

int report(const Context& context, const StatusFlags& o) {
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

void add_status(CLI::App& app, Line& line) {
  const auto o = std::make_shared<StatusFlags>();
  auto* c =
      command(app, "find", "Find anything by an id, reference, obligation, amount, phone number or name",
              "  settlectl find 1 250 041\n"
              "  settlectl find bp_b46ad189143512acb91fc393\n"
              "  settlectl find +221771234567\n\n"
              "Exit codes: 0 found, 1 nothing found.\n");
  c->add_option("TEXT", o->words, "An id, a reference, an amount, a phone number or a name")->required();
  c->callback([&line, o] { line.run = [&line, o] { return find(line.context, *o); }; });
  auto* r = command(app, "report shift", "Show what happened in a shift, and what is open now",
                    "  settlectl report shift --since 20:00\n"
                    "  settlectl report shift --since 2026-12-17T06:00 --until 2026-12-17T14:00 --json\n");
  r->add_option("--since", o->since,
                "A time of today or yesterday, or a day and a time (default: 12 hours ago)");
  r->add_option("--until", o->until, "The end of the shift, in the same form (default: now)");
  r->callback([&line, o] { line.run = [&line, o] { return report(line.context, *o); }; });
}
}  // namespace settled::ctl
