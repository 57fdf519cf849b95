// settlectl bank, doubt resolve-all: the connections to banks, what can be done about them, and their
// outages.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/banks/rails.hpp"
#include "text/catalogue/ctl.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <memory>

namespace settled::ctl {
namespace {
constexpr std::size_t columns = 80;

/// Prints a text below a title, in lines that fit the terminal.
void print_below(const std::string& words) {
  std::string line = " ";
  for (std::size_t at = 0; at < words.size();) {
    const auto end = std::min(words.find(' ', at), words.size());
    if (line.size() + 1 + (end - at) > columns) {
      std::puts(line.c_str());
      line = " ";
    }
    line += ' ' + words.substr(at, end - at);
    at = end + 1;
  }
  if (line.size() > 1) std::puts(line.c_str());
}

/// "  in doubt    209 payments  58 425 175 XOF  remark": a line for each currency, and nothing for no
/// payment.
void print_sums(const Text& title, const json& sums, const Text& remark = {}) {
  const auto widest = std::max(width(in_own(say_ctl("ctl_in_doubt"))), width(in_own(say_ctl("ctl_waiting"))));
  auto label = in_own(title);
  label.append(widest - std::min(widest, width(label)), ' ');
  for (const auto& sum : sums.value("amounts", json::array())) {
    const auto count = sum.value("count", 0LL);
    auto number = grouped(count);
    number.insert(0, 7 - std::min<std::size_t>(7, number.size()), ' ');
    const auto amount = sums.value("more", false) ? say_ctl("ctl_or_more", money(sum)) : verbatim(money(sum));
    const auto payments =
        count == 1 ? say_ctl("ctl_sum_of_one", number, amount) : say_ctl("ctl_sum_of_many", number, amount);
    std::printf("  %s %s%s%s\n", label.c_str(), in_own(payments).c_str(), remark.empty() ? "" : "  ",
                in_own(remark).c_str());
  }
}

/// "12-17 06:20:32" of an RFC 3339 time.
std::string clock_of(const json& object, const char* key) {
  const auto at = moment(object, key);
  return at.size() == 19 ? at.substr(5) : at;
}

Colour colour_of_bank(const std::string& state) {
  if (state == "working") return Colour::green;
  return state == "recovering" || state == "held" ? Colour::yellow : Colour::red;
}

void print_connector(const json& c) {
  const auto state = text(c, "state"), since = clock_of(c, "since");
  // Nothing has failed, but nothing shows that it works.
  const bool untried = state == "working" && text(c, "last_answer_at").empty();
  const auto head = text(c, "name") + "  " +
                    (untried ? in_own(say_rail("not_reached_yet")) : coloured(state, colour_of_bank(state)));
  print(since.empty() ? verbatim(head) : say_ctl("ctl_state_since", head, since));
  print_below(text(c, "text"));
  print_sums(say_ctl("ctl_in_doubt"), c.at("in_doubt"), say_ctl("ctl_do_not_resend"));
  const auto fails = clock_of(c.at("waiting"), "first_fails_at");
  print_sums(say_ctl("ctl_waiting"), c.at("waiting"),
             fails.empty() ? Text() : say_ctl("ctl_fail_from", fails));
  if (const auto n = c.value("in_progress", 0LL); n > 0)
    print(say_ctl("ctl_at_the_bank", grouped(n), text(c, "room")));
  if (const auto incident = text(c, "incident"); !incident.empty())
    std::printf("  incident  %s\n", incident.c_str());
}

int show_connector(const Context& context, const std::vector<json>& connectors) {
  if (context.json) {
    print_json(connectors);
    return exit_ok;
  }
  if (connectors.empty()) print(say_ctl("ctl_no_connectors"));
  for (const json& one : connectors) print_connector(one);
  return exit_ok;
}

int list_connectors(const Context& context) {
  ApiClient client(context);
  return show_connector(context, fetch(client, "/api/v1/connectors").at("data").get<std::vector<json>>());
}

int use_lever(const Context& context, const char* lever, const std::string& name, const std::string& reason) {
  ApiClient client(context);
  const json body = reason.empty() ? json::object() : json{{"reason", reason}};
  const auto path = "/api/v1/connectors/" + percent_encoded(name) + '/' + lever;
  return show_connector(context, {parsed(client.post(path, dumped(body)), client.url())});
}

void print_incident(const json& i) {
  const auto owner = text(i, "owner");
  const bool open = text(i, "state") == "open";
  std::printf("%s  %s  %s\n", text(i, "id").c_str(), text(i, "connector").c_str(),
              coloured(text(i, "state"), open ? Colour::red : Colour::plain).c_str());
  const auto from = clock_of(i, "opened_at");
  const auto who = owner.empty() ? say_ctl("ctl_no_owner") : say_ctl("ctl_owner", owner);
  print(open ? say_ctl("ctl_incident_open", from, who)
             : say_ctl("ctl_incident_closed", from, clock_of(i, "closed_at"), who));
  print_below(text(i, "cause"));
  print_sums(say_ctl("ctl_in_doubt"), i.at("in_doubt"));
  print_sums(say_ctl("ctl_waiting"), i.at("waiting"));
  print_sums(say_ctl("ctl_failed"), i.at("failed"));
  print(say_ctl("ctl_most_in_doubt", text(i, "most_in_doubt")));
  for (const auto& note : i.at("notes"))
    print_below(clock_of(note, "at") + ' ' + text(note, "by") + ": " + text(note, "text"));
}

int show_incidents(const Context& context, const std::vector<json>& incidents) {
  if (context.json) {
    print_json(incidents);
    return exit_ok;
  }
  if (incidents.empty()) print(say_ctl("ctl_no_incident"));
  for (const json& one : incidents) print_incident(one);
  return exit_ok;
}

struct OutageFlags {
  std::string name, reason, state, id, owner, note, file, outcome;
};

int list_incidents(const Context& context, const OutageFlags& o) {
  ApiClient client(context);
  return show_incidents(context, all_pages(client, "/api/v1/incidents?limit=200" + filter("state", o.state) +
                                                       filter("connector", o.name)));
}

int change_incident(const Context& context, const std::string& id, const char* what, const json& body) {
  ApiClient client(context);
  const auto path = "/api/v1/incidents/" + percent_encoded(id) + '/' + what;
  return show_incidents(context, {parsed(client.post(path, dumped(body)), client.url())});
}

/// The ids of payments in a file: one per line, or a CSV that has them in any column.
std::vector<std::string> ids_in(const std::string& file) {
  std::ifstream in(file);
  if (!in) throw Stop(exit_data, say_ctl("ctl_list_unreadable", file));
  std::vector<std::string> ids;
  for (std::string line; std::getline(in, line);) {
    const auto at = line.find("set_");
    if (at != std::string::npos) ids.push_back(line.substr(at, 30));
  }
  if (ids.empty()) throw Stop(exit_data, say_ctl("ctl_list_empty", file));
  return ids;
}

std::vector<std::string> in_doubt_at(ApiClient& client, const std::string& connector) {
  std::vector<std::string> ids;
  for (const auto& one : all_pages(client, "/api/v1/unknowns?limit=200"))
    if (text(one, "owner") == connector && text(one, "kind") == "doubt")
      ids.push_back(text(one, "settlement"));
  if (ids.empty()) throw Stop(exit_data, say_ctl("ctl_none_in_doubt", connector));
  return ids;
}

int resolve(const Context& context, const OutageFlags& o) {
  if (o.name.empty() == o.file.empty()) throw Stop(exit_usage, say_ctl("ctl_connector_or_list"));
  constexpr std::size_t most = 1'000;
  ApiClient client(context);
  auto ids = o.file.empty() ? in_doubt_at(client, o.name) : ids_in(o.file);
  const auto left = ids.size() - std::min(ids.size(), most);
  ids.resize(ids.size() - left);
  const auto action = parsed(client.post("/api/v1/actions", dumped({{"operation", "resolve"},
                                                                    {"outcome", o.outcome},
                                                                    {"settlements", ids},
                                                                    {"reason", o.reason}})),
                             client.url());
  if (context.json) {
    std::puts(dumped(action).c_str());
    return exit_ok;
  }
  const auto shown = text(action, "shown"), id = text(action, "id");
  print(say_ctl("ctl_list_with_digest", shown.substr(0, shown.find("\n\n")), text(action, "digest")));
  std::puts("");
  print(say_ctl("ctl_list_waits", id));
  if (left > 0) print(say_ctl("ctl_more_in_doubt", grouped(static_cast<long long>(left))));
  return exit_ok;
}

void add_resolve(CLI::App& app, Line& line) {
  const auto o = std::make_shared<OutageFlags>();
  auto* c = command(
      app, "doubt resolve-all", "Record a bank's answer about many payments in doubt, with one approval",
      "  settlectl doubt resolve-all --connector DAKAR --outcome executed --reason 'statement, page 3'\n"
      "  settlectl doubt resolve-all --list unpaid.txt --outcome not_executed --reason 'letter of 17 Dec'\n\n"
      "Takes effect when another person approves the list. A payment that has changed by then is\n"
      "left out. Exit codes: 0 asked for, 65 refused (one of them is in no doubt).\n");
  c->add_option("--connector", o->name, "All that are in doubt over this connector");
  c->add_option("--list", o->file, "A file with their ids, one per line");
  c->add_option("--outcome", o->outcome, "executed or not_executed")->required();
  c->add_option("--reason", o->reason, "Why, for the approver and the audit log; 1 to 500 characters")
      ->required();
  c->callback([&line, o] { line.run = [&line, o] { return resolve(line.context, *o); }; });
}

void add_bank(CLI::App& app, Line& line) {
  auto* bank =
      command(app, "bank", "The connections to banks: which works, since when, how much waits",
              "  settlectl bank\n"
              "  settlectl bank check DAKAR\n"
              "  settlectl bank hold DAKAR --reason 'the bank changes its servers'\n"
              "  settlectl bank release DAKAR --reason 'the bank is ready'\n\n"
              "A name is that of the connector in settled.toml. To suspend a bank: settlectl bank status\n");
  add_list(*bank, line, "List the connections to banks, with their state and what waits",
           [&line] { return list_connectors(line.context); });
  const struct {
    const char *name, *what, *more;
    bool reason;
  } levers[] = {
      {"check", "Ask the bank now about a payment", "", false},
      {"hold", "Pause a connector: send nothing to its bank. Its orders wait; only collections expire",
       " --reason 'the bank changes its servers'", true},
      {"release", "Resume a paused connector", " --reason 'the bank is ready'", true}};
  for (const auto& lever : levers) {
    const auto o = std::make_shared<OutageFlags>();
    auto* c = command(*bank, lever.name, lever.what,
                      std::string("  settlectl bank ") + lever.name + " DAKAR" + lever.more + '\n');
    c->add_option("NAME", o->name, "The connector")->required();
    if (lever.reason)
      c->add_option("--reason", o->reason, "For the record and for colleagues; 1 to 500 characters")
          ->required();
    c->callback([&line, o, name = lever.name] {
      line.run = [&line, o, name] { return use_lever(line.context, name, o->name, o->reason); };
    });
  }
}

void add_incidents(CLI::App& app, Line& line) {
  const auto o = std::make_shared<OutageFlags>();
  auto* incidents = command(app, "bank incident", "Outages of banks, with their owner and notes",
                            "  settlectl bank incident\n"
                            "  settlectl bank incident --state all --connector DAKAR\n"
                            "  settlectl bank incident own inc_01j9… --owner awa\n"
                            "  settlectl bank incident note inc_01j9… --text 'called the bank, case 7719'\n");
  incidents->add_option("--state", o->state, "open (default), closed or all");
  incidents->add_option("--connector", o->name, "Only of this connector");
  add_list(*incidents, line, "List the outages of banks",
           [&line, o] { return list_incidents(line.context, *o); });
  auto* own = command(*incidents, "own", "Name the person who looks after an outage",
                      "  settlectl bank incident own inc_01j9… --owner awa\n");
  own->add_option("ID", o->id, "inc_…")->required();
  own->add_option("--owner", o->owner, "The person's name. Without it, the outage has no owner");
  own->callback([&line, o] {
    line.run = [&line, o] { return change_incident(line.context, o->id, "owner", {{"owner", o->owner}}); };
  });
  auto* note = command(*incidents, "note", "Add a note for colleagues",
                       "  settlectl bank incident note inc_01j9… --text 'called the bank, case 7719'\n");
  note->add_option("ID", o->id, "inc_…")->required();
  note->add_option("--text", o->note, "The note, 1 to 500 characters")->required();
  note->callback([&line, o] {
    line.run = [&line, o] { return change_incident(line.context, o->id, "notes", {{"text", o->note}}); };
  });
}
}  // namespace

void add_outages(CLI::App& app, Line& line) {
  add_bank(app, line);
  add_incidents(app, line);
  add_resolve(app, line);
}
}  // namespace settled::ctl
