// settlectl participant, client, key, record: who may use the API, and other settings that are records.
#include "apps/settlectl/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdio>
#include <fstream>
#include <iostream>
#include <iterator>
#include <memory>
#include <string>
#include <vector>

namespace settled::ctl {
namespace {
struct RecordFlags {
  std::string kind, name, title, bic, dfsp, participant, role, file, from, reason, digest, client;
  std::string participant_kind = "bank";
  std::vector<std::string> scopes;
  bool person = false;
  int days = 0, overlap_hours = 24;
};

std::string path_of(const std::string& kind, const std::string& name) {
  return "/api/v1/records/" + percent_encoded(kind) + '/' + percent_encoded(name);
}

/// What became of a change.
int told(const Context& context, const json& story, const Text& what) {
  if (context.json) {
    std::puts(dumped(story).c_str());
    return exit_ok;
  }
  if (story.contains("second_half")) {  // alone on stdout, as a key is
    print_err(say_control("second_half"));
    std::puts(text(story, "second_half").c_str());
  } else if (story.at("proposal").is_null()) {
    print(what);
  } else {
    print_proposal(story);
  }
  return exit_ok;
}

int put(const Context& context, const RecordFlags& o, const std::string& kind, const json& value) {
  ApiClient api(context);
  json change{{"value", value}};
  if (!o.reason.empty()) change["reason"] = o.reason;
  if (!o.from.empty()) change["valid_from"] = o.from;
  return told(context, parsed(api.send("PUT", path_of(kind, o.name), dumped(change)), api.url()),
              say_ctl("ctl_record_set", kind, o.name));
}

int remove(const Context& context, const std::string& kind, const std::string& name) {
  ApiClient api(context);
  return told(context, parsed(api.send("DELETE", path_of(kind, name), ""), api.url()),
              say_ctl("ctl_record_removed", kind, name));
}

std::vector<json> records(const Context& context, const std::string& kind) {
  ApiClient api(context);
  return fetch(api, "/api/v1/records/" + percent_encoded(kind)).at("records").get<std::vector<json>>();
}

int list(const Context& context, const std::string& kind) {
  const auto found = records(context, kind);
  if (context.json) {
    print_json(found);
    return exit_ok;
  }
  Table table(
      {verbatim(kind), heading("col_value"), "version", heading("col_since"), heading("col_changed_by")});
  for (const json& one : found)
    table.add({text(one, "name"), dumped(one.at("value")), text(one, "version"), moment(one, "valid_from"),
               text(one, "changed_by")});
  table.print();
  return exit_ok;
}

int list_participants(const Context& context) {
  if (context.json) return list(context, "participant");
  Table table({"participant", heading("col_kind"), "BIC", heading("col_name")});
  for (const json& one : records(context, "participant")) {
    const auto& value = one.at("value");
    table.add({text(one, "name"), text(value, "kind"), text(value, "bic"), text(value, "name")});
  }
  table.print();
  return exit_ok;
}

int list_clients(const Context& context) {
  if (context.json) return list(context, "client");
  Table table({"client", "participant", heading("col_role"), heading("col_scopes"), heading("col_person"),
               heading("col_name")});
  for (const json& one : records(context, "client")) {
    const auto& value = one.at("value");
    std::string scopes;
    for (const auto& scope : value.value("scopes", json::array())) scopes += scope.get<std::string>() + ' ';
    table.add({text(one, "name"), text(value, "participant"), text(value, "role"),
               scopes.empty() ? in_own(say_ctl("ctl_all_of_role")) : scopes,
               in_own(value.value("person", false) ? say_ctl("ctl_yes") : say_ctl("ctl_no")),
               text(value, "name")});
  }
  table.print();
  return exit_ok;
}

int set_participant(const Context& context, const RecordFlags& o) {
  json value{{"kind", o.participant_kind}, {"name", o.title.empty() ? o.name : o.title}};
  if (!o.bic.empty()) value["bic"] = o.bic;
  if (!o.dfsp.empty()) value["dfsp"] = o.dfsp;
  return put(context, o, "participant", value);
}

int set_client(const Context& context, const RecordFlags& o) {
  json value{{"participant", o.participant}, {"role", o.role}, {"person", o.person}};
  if (!o.scopes.empty()) value["scopes"] = o.scopes;
  if (!o.title.empty()) value["name"] = o.title;
  return put(context, o, "client", value);
}

/// The key alone on stdout, so that a script can store it.
int told_key(const Context& context, const json& key) {
  if (context.json) {
    std::puts(dumped(key).c_str());
    return exit_ok;
  }
  const auto ends = moment(key, "expires_at");
  const auto id = text(key, "id"), client = text(key, "client");
  if (key.contains("first_half")) {
    print_err(say_control("first_half", id, client));
    std::puts(text(key, "first_half").c_str());
    return exit_ok;
  }
  print_err(ends.empty() ? say_ctl("ctl_new_key", id, client)
                         : say_ctl("ctl_new_key_until", id, client, ends));
  std::puts(text(key, "key").c_str());
  return exit_ok;
}

int create_key(const Context& context, const RecordFlags& o) {
  ApiClient api(context);
  json body{{"client", o.client}};
  if (o.days > 0) body["expires_in_days"] = o.days;
  return told_key(context, parsed(api.post("/api/v1/keys", dumped(body)), api.url()));
}

int rotate_key(const Context& context, const RecordFlags& o) {
  ApiClient api(context);
  const auto path = "/api/v1/keys/" + percent_encoded(o.name) + "/rotate";
  const int code =
      told_key(context, parsed(api.post(path, dumped({{"overlap_hours", o.overlap_hours}})), api.url()));
  if (!context.json) print_err(say_ctl("ctl_old_key_ends", o.overlap_hours));
  return code;
}

int revoke_key(const Context& context, const RecordFlags& o) {
  ApiClient api(context);
  require(api.send("DELETE", "/api/v1/keys/" + percent_encoded(o.name), ""), api.url());
  if (!context.json) print(say_ctl("ctl_key_revoked", o.name));
  return exit_ok;
}

int list_keys(const Context& context, const RecordFlags& o) {
  ApiClient api(context);
  const auto found =
      fetch(api, "/api/v1/keys" + (o.client.empty() ? "" : "?client=" + percent_encoded(o.client)))
          .at("keys")
          .get<std::vector<json>>();
  if (context.json) {
    print_json(found);
    return exit_ok;
  }
  Table table({heading("col_key"), "client", heading("col_begins_with"), heading("col_state"),
               heading("col_made"), heading("col_by"), heading("col_ends"), heading("col_last_used")});
  for (const json& key : found)
    table.add({text(key, "id"), text(key, "client"), text(key, "begins_with"), text(key, "state"),
               moment(key, "created_at"), text(key, "created_by"), moment(key, "expires_at"),
               moment(key, "last_used_at")});
  table.print();
  return exit_ok;
}

int set_record(const Context& context, const RecordFlags& o) {
  std::ifstream file(o.file, std::ios::binary);
  if (o.file != "-" && !file) throw Stop(exit_data, say_ctl("ctl_setting_unreadable", o.file));
  std::istream& in = o.file == "-" ? std::cin : file;
  const std::string content{std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
  const auto value = json::parse(content, nullptr, false);
  if (value.is_discarded()) throw Stop(exit_data, say_ctl("ctl_setting_not_json", o.file));
  return put(context, o, o.kind, value);
}

int show_record(const Context& context, const RecordFlags& o) {
  ApiClient api(context);
  std::puts(fetch(api, path_of(o.kind, o.name)).dump(2).c_str());
  return exit_ok;
}

int approve_record(const Context& context, const RecordFlags& o) {
  ApiClient api(context);
  const auto path = path_of(o.kind, o.name);
  auto digest = o.digest;
  if (digest.empty()) {
    const auto proposal = fetch(api, path).at("proposal");
    if (proposal.is_null()) throw Stop(exit_data, say_ctl("ctl_no_proposal"));
    digest = text(proposal, "digest");
    print_err(say_ctl("ctl_change_to_approve", text(proposal, "shown"), digest));
    if (!confirmed(say_ctl("ctl_approve_this"), say_ctl("ctl_give_digest", digest))) return exit_failed;
  }
  return told(context, parsed(api.post(path + "/approve", dumped({{"digest", digest}})), api.url()),
              say_ctl("ctl_approved"));
}

/// `verb` is "reject" or "withdraw".
auto end_proposal(const char* verb) {
  return [verb](const Context& context, const RecordFlags& o) {
    ApiClient api(context);
    return told(
        context,
        parsed(api.post(path_of(o.kind, o.name) + '/' + verb, dumped({{"reason", o.reason}})), api.url()),
        say_ctl("ctl_rejected"));
  };
}

template <class Run>
void run_with(CLI::App* c, Line& line, const std::shared_ptr<RecordFlags>& o, Run run) {
  c->callback([&line, o, run] { line.run = [&line, o, run] { return run(line.context, *o); }; });
}

void add_participant(CLI::App& app, Line& line) {
  const auto o = std::make_shared<RecordFlags>();
  auto* group = app.add_subcommand("participant", "Banks, wallet operators and merchants that use the API");
  group->require_subcommand(1)->fallthrough();
  auto* set = command(*group, "set", "Add or change one",
                      "  settlectl participant set abidjan --bic ABIDCIAB --title \"Banque d'Abidjan\"\n");
  set->add_option("NAME", o->name)->required();
  set->add_option("--bic", o->bic, "Whose settlements and accounts its clients see");
  set->add_option("--dfsp", o->dfsp, "Its name at the payment scheme's hub, if it has another one there");
  set->add_option("--kind", o->participant_kind, "bank, wallet_operator or merchant")->capture_default_str();
  set->add_option("--title", o->title, "For people");
  run_with(set, line, o, set_participant);
  run_with(command(*group, "list", "List them", "  settlectl participant list\n"), line, o,
           [](const Context& context, const RecordFlags&) { return list_participants(context); });
  auto* drop = command(*group, "remove", "Remove one: the keys of its clients end at once",
                       "  settlectl participant remove abidjan\n");
  drop->add_option("NAME", o->name)->required();
  run_with(drop, line, o, [](const Context& context, const RecordFlags& given) {
    return remove(context, "participant", given.name);
  });
}

void add_client(CLI::App& app, Line& line) {
  const auto o = std::make_shared<RecordFlags>();
  auto* group = app.add_subcommand("client", "Systems and people that use the API, with their roles");
  group->require_subcommand(1)->fallthrough();
  auto* set =
      command(*group, "set", "Add or change one",
              "  settlectl client set abidjan-erp --participant abidjan --role operator\n"
              "  settlectl client set awa --participant house --role approver --person --title 'Awa Diop'\n");
  set->add_option("NAME", o->name)->required();
  set->add_option("--participant", o->participant, "A name of settlectl participant list, or house")
      ->required();
  set->add_option("--role", o->role, "viewer, operator, approver or admin")->required();
  set->add_option("--scope", o->scopes,
                  "Only this scope of the role, such as settlements:read; once for each")
      ->allow_extra_args(false);
  set->add_flag("--person", o->person, "Can be one of the two people who decide");
  set->add_option("--title", o->title, "For people");
  run_with(set, line, o, set_client);
  run_with(command(*group, "list", "List them", "  settlectl client list\n"), line, o,
           [](const Context& context, const RecordFlags&) { return list_clients(context); });
  auto* drop = command(*group, "remove", "Remove one: its keys end at once",
                       "  settlectl client remove abidjan-erp\n");
  drop->add_option("NAME", o->name)->required();
  run_with(drop, line, o, [](const Context& context, const RecordFlags& given) {
    return remove(context, "client", given.name);
  });
}

void add_key(CLI::App& app, Line& line) {
  const auto o = std::make_shared<RecordFlags>();
  auto* group = app.add_subcommand("key", "Keys that prove a client to the API");
  group->require_subcommand(1)->fallthrough();
  auto* create = command(*group, "create", "Make a key; it is shown once",
                         "  settlectl key create abidjan-erp\n"
                         "  settlectl key create abidjan-erp --days 90 >abidjan.key\n");
  create->add_option("CLIENT", o->client, "A name of settlectl client list")->required();
  create->add_option("--days", o->days, "It ends after so many days (default: never)")
      ->check(CLI::Range(1, 3650));
  run_with(create, line, o, create_key);
  auto* all = command(*group, "list", "List keys, without the keys themselves", "  settlectl key list\n");
  all->add_option("--client", o->client, "Only of this client");
  run_with(all, line, o, list_keys);
  auto* rotate = command(*group, "rotate", "Make a new key for the same client; the old one ends later",
                         "  settlectl key rotate a1b2c3d4 --overlap-hours 48\n");
  rotate->add_option("ID", o->name)->required();
  rotate->add_option("--overlap-hours", o->overlap_hours, "How long the old key stays valid")
      ->check(CLI::Range(0, 2160))
      ->capture_default_str();
  run_with(rotate, line, o, rotate_key);
  auto* revoke = command(*group, "revoke", "End a key at once", "  settlectl key revoke a1b2c3d4\n");
  revoke->add_option("ID", o->name)->required();
  run_with(revoke, line, o, revoke_key);
}

void add_record(CLI::App& app, Line& line) {
  const auto o = std::make_shared<RecordFlags>();
  auto* group = app.add_subcommand("record", "Any setting that is a record, with its history");
  group->require_subcommand(1)->fallthrough();
  const auto add = [&](const char* name, const char* what, const std::string& example, auto run) {
    auto* c = command(*group, name, what, "  settlectl record " + std::string(name) + ' ' + example + '\n');
    c->add_option("KIND", o->kind, "Such as client")->required();
    run_with(c, line, o, run);
    return c;
  };
  const auto named = [&](CLI::App* c) {
    c->add_option("NAME", o->name)->required();
    return c;
  };
  add("list", "Those that hold now", "client",
      [](const Context& context, const RecordFlags& given) { return list(context, given.kind); });
  named(add("show", "One with its history, as JSON", "client abidjan-erp", show_record));
  auto* set = named(add("set", "Set one from a file with its value as JSON",
                        "participant abidjan abidjan.json", set_record));
  set->add_option("FILE", o->file, "- is stdin")->required();
  set->add_option("--from", o->from, "The first day, such as 2027-01-01 (default: at once)");
  set->add_option("--reason", o->reason);
  named(add("remove", "Remove one; its history stays", "participant abidjan",
            [](const Context& context, const RecordFlags& given) {
              return remove(context, given.kind, given.name);
            }));
  named(add("approve", "Approve a change, as the second person", "KIND NAME", approve_record))
      ->add_option("--digest", o->digest, "Of what you have read: approves without asking");
  for (const auto& [verb, about] :
       {std::pair("reject", "Reject a change"), {"withdraw", "Withdraw a change that you have proposed"}})
    named(add(verb, about, "KIND NAME --reason 'wrong rate'", end_proposal(verb)))
        ->add_option("--reason", o->reason)
        ->required();
}
}  // namespace

void add_records(CLI::App& app, Line& line) {
  add_participant(app, line);
  add_client(app, line);
  add_key(app, line);
  add_record(app, line);
}
}  // namespace settled::ctl
