// settlectl participant, client, record: who may use the API, and other settings that are records.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <iostream>
#include <iterator>
#include <memory>
#include <string>
#include <unistd.h>
#include <vector>

namespace settled::ctl {
namespace {
struct RecordFlags {
  std::string kind, name, title, bic, dfsp, participant, role, file, from, reason, digest;
  std::string participant_kind = "bank";
  std::vector<std::string> scopes, keep_keys;
  bool person = false, dry_run = false, yes = false;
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
  return fetch(api, "/api/v1/records/" + percent_encoded(kind)).at("data").get<std::vector<json>>();
}

int list(const Context& context, const std::string& kind) {
  const auto found = records(context, kind);
  if (context.json) {
    print_json(found);
    return exit_ok;
  }
  print_table(found, {{verbatim(kind), "name"},
                      {heading("col_value"), [&](const json& one) { return dumped(one.at("value")); }},
                      {"version", "version"},
                      {heading("col_since"), "valid_from", moment},
                      {heading("col_changed_by"), "changed_by"}});
  return exit_ok;
}

int list_participants(const Context& context) {
  if (context.json) return list(context, "participant");
  print_table(records(context, "participant"),
              {{"participant", "name"},
               {heading("col_kind"), [](const json& one) { return text(one.at("value"), "kind"); }},
               {"BIC", [](const json& one) { return text(one.at("value"), "bic"); }},
               {heading("col_name"), [](const json& one) { return text(one.at("value"), "name"); }}});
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

/// Taking a right away is immediate, so the warning follows the change. Only the institution's people get it.
void warn_of_too_few_people(const Context& context) {
  ApiClient api(context);
  const auto answer = api.get("/api/v1/controls");
  if (answer.status != 200) return;
  const json controls = parsed(answer, api.url());
  for (const json& finding : controls.at("findings"))
    if (text(finding, "kind") == "people") print_err(say_control("too_few_people"));
}

int set_client(const Context& context, const RecordFlags& o) {
  json value{{"participant", o.participant}, {"role", o.role}, {"person", o.person}};
  if (!o.scopes.empty()) value["scopes"] = o.scopes;
  if (!o.title.empty()) value["name"] = o.title;
  const int code = put(context, o, "client", value);
  warn_of_too_few_people(context);
  return code;
}

void print_removal(const json& removal) {
  const auto client = text(removal, "client");
  print_err(say_access("leaver_requests", client));
  for (const json& key : removal.at("keys")) {
    const auto id = text(key, "id"), holder = text(key, "client");
    if (key.value("revoked", false))
      print_err(say_access("leaver_key_revoked", id, holder, client));
    else if (key.value("seen_whole", false))
      print_err(say_access("leaver_key_kept", id, holder, client));
    else
      print_err(say_access("leaver_key_in_halves", id, holder, client));
  }
  for (const json& one : removal.at("webhooks"))
    print_err(say_access("leaver_webhook", text(one, "origin"), text(one, "id")));
}

/// A script is never asked, because a removal that waits for an answer would leave the rights in place.
int remove_client(const Context& context, const RecordFlags& o) {
  ApiClient api(context);
  const auto ask = [&](bool dry_run) {
    return parsed(api.post("/api/v1/clients/" + percent_encoded(o.name) + "/remove",
                           dumped({{"keep_keys", o.keep_keys}, {"dry_run", dry_run}})),
                  api.url());
  };
  if (!o.dry_run && !o.yes && isatty(STDIN_FILENO) != 0)
    if (const json plan = ask(true);
        std::ranges::any_of(plan.at("keys"), [](const json& key) { return key.value("revoked", false); })) {
      print_removal(plan);
      if (!confirmed(say_access("leaver_confirm"), say_control("theft_give_yes"))) return exit_failed;
    }
  const json removal = ask(o.dry_run);
  warn_of_too_few_people(context);
  if (context.json) {
    std::puts(dumped(removal).c_str());
    return exit_ok;
  }
  print_removal(removal);
  if (!o.dry_run) print(say_ctl("ctl_record_removed", "client", o.name));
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
    print_words(proposal);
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

void add_participant(CLI::App& app, Line& line) {
  const auto o = std::make_shared<RecordFlags>();
  auto* group = command(app, "participant", "Banks, wallet operators and merchants that use the API");
  group->require_subcommand(1)->fallthrough();
  auto* set = command(*group, "set", "Add or change a participant",
                      "  settlectl participant set abidjan --bic ABIDCIAB --title \"Banque d'Abidjan\"\n");
  set->add_option("NAME", o->name, "The participant's name")->required();
  set->add_option("--bic", o->bic, "The bank whose settlements and accounts its clients see");
  set->add_option("--dfsp", o->dfsp, "Its name at the payment scheme's hub, if it has another one there");
  set->add_option("--kind", o->participant_kind, "bank, wallet_operator or merchant")->capture_default_str();
  set->add_option("--title", o->title, "A name that lists and statements show");
  run_with(set, line, o, set_participant);
  run_with(command(*group, "list", "List the participants", "  settlectl participant list\n"), line, o,
           [](const Context& context, const RecordFlags&) { return list_participants(context); });
  auto* drop = command(*group, "remove", "Remove a participant; the keys of its clients stop working at once",
                       "  settlectl participant remove abidjan\n");
  drop->add_option("NAME", o->name, "The participant's name")->required();
  run_with(drop, line, o, [](const Context& context, const RecordFlags& given) {
    return remove(context, "participant", given.name);
  });
}

void add_client(CLI::App& app, Line& line) {
  const auto o = std::make_shared<RecordFlags>();
  auto* group = command(app, "client", "Systems and people that use the API, with their roles");
  group->require_subcommand(1)->fallthrough();
  auto* set =
      command(*group, "set", "Add or change a client",
              "  settlectl client set abidjan-erp --participant abidjan --role operator\n"
              "  settlectl client set awa --participant house --role approver --person --title 'Awa Diop'\n");
  set->add_option("NAME", o->name, "The client's name")->required();
  set->add_option("--participant", o->participant, "A name of settlectl participant list, or house")
      ->required();
  set->add_option("--role", o->role,
                  "viewer, operator, approver or admin; in the institution also payroll, accounting, "
                  "compliance or treasurer")
      ->required();
  set->add_option("--scope", o->scopes,
                  "Only this scope of the role, such as settlements:read; once for each")
      ->allow_extra_args(false);
  set->add_flag("--person", o->person, "The client is a person, who can request and approve changes");
  set->add_option("--title", o->title, "A name that lists and statements show");
  run_with(set, line, o, set_client);
  run_with(command(*group, "list", "List the clients", "  settlectl client list\n"), line, o,
           [](const Context& context, const RecordFlags&) { return list_clients(context); });
  auto* drop =
      command(*group, "remove",
              "Remove a client with its open requests and the keys that it has seen; its webhooks pause",
              "  settlectl client remove abidjan-erp\n"
              "  settlectl client remove awa --dry-run\n"
              "  settlectl client remove awa --keep-key a1b2c3d4\n");
  drop->add_option("NAME", o->name, "The client's name")->required();
  drop->add_option("--keep-key", o->keep_keys,
                   "Keep this key valid, although the client has seen it; once for each")
      ->allow_extra_args(false);
  drop->add_flag("--dry-run", o->dry_run, "Only list the keys and webhooks that the client has made");
  drop->add_flag("--yes", o->yes, "Do not ask before other clients' keys are revoked");
  run_with(drop, line, o, remove_client);
}

void add_record(CLI::App& app, Line& line) {
  const auto o = std::make_shared<RecordFlags>();
  auto* group =
      command(app, "record", "Records: settings that change while the server runs, such as fees and limits");
  group->require_subcommand(1)->fallthrough();
  const auto add = [&](const char* name, const char* what, const std::string& example, auto run) {
    auto* c = command(*group, name, what, "  settlectl record " + std::string(name) + ' ' + example + '\n');
    c->add_option("KIND", o->kind, "The kind of record, such as fee_schedule")->required();
    run_with(c, line, o, run);
    return c;
  };
  const auto named = [&](CLI::App* c) {
    c->add_option("NAME", o->name, "The record's name, such as XOF for a fee schedule")->required();
    return c;
  };
  add("list", "List the records of a kind that are in force, or without a kind all kinds", "client",
      [](const Context& context, const RecordFlags& given) { return list(context, given.kind); });
  named(add("show", "Show a record with its history, as JSON", "client abidjan-erp", show_record));
  auto* set =
      named(add("set", "Set a record from a JSON file. If money depends on it, it needs dual approval",
                "participant abidjan abidjan.json", set_record));
  set->add_option("FILE", o->file, "A file with the value as JSON, or - for standard input")->required();
  set->add_option("--from", o->from, "The first day, such as 2027-01-01 (default: at once)");
  set->add_option("--reason", o->reason, "Why, for the approver and the audit log");
  named(add("remove", "Remove a record; its history stays", "participant abidjan",
            [](const Context& context, const RecordFlags& given) {
              return remove(context, given.kind, given.name);
            }));
  named(add("approve", "Approve a change that another person has requested", "KIND NAME", approve_record))
      ->add_option("--digest", o->digest,
                   "The digest of the request that you have read. With it, nothing is asked");
  for (const auto& [verb, about] :
       {std::pair("reject", "Reject a change"), {"withdraw", "Withdraw a change that you have proposed"}})
    named(add(verb, about, "KIND NAME --reason 'wrong rate'", end_proposal(verb)))
        ->add_option("--reason", o->reason, "Why, for the audit log")
        ->required();
}
}  // namespace

void add_records(CLI::App& app, Line& line) {
  add_participant(app, line);
  add_client(app, line);
  add_record(app, line);
}
}  // namespace settled::ctl
