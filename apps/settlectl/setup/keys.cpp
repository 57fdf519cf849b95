// settlectl key: what proves a client to the API.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/house/people.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdio>

namespace settled::ctl {
namespace {
struct KeyFlags {
  std::string id, client, stolen_since;
  int days = 0, overlap_hours = 24;
  bool two_people = false, yes = false;
};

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

int create_key(const Context& context, const KeyFlags& o) {
  ApiClient api(context);
  json body{{"client", o.client}};
  if (o.days > 0) body["expires_in_days"] = o.days;
  if (o.two_people) body["two_people"] = true;
  return told_key(context, parsed(api.post("/api/v1/keys", dumped(body)), api.url()));
}

int rotate_key(const Context& context, const KeyFlags& o) {
  ApiClient api(context);
  const auto path = "/api/v1/keys/" + percent_encoded(o.id) + "/rotate";
  json body{{"overlap_hours", o.overlap_hours}};
  if (o.two_people) body["two_people"] = true;
  const int code = told_key(context, parsed(api.post(path, dumped(body)), api.url()));
  if (!context.json) print_err(say_ctl("ctl_old_key_ends", o.overlap_hours));
  return code;
}

void print_made_with_key(const json& made) {
  for (const json& key : made.at("keys"))
    print_err(say_control("theft_key", text(key, "id"), text(key, "client")));
  for (const json& one : made.at("webhooks"))
    print_err(say_control("theft_webhook", text(one, "id"), text(one, "origin")));
  for (const json& name : made.at("identities"))
    print_err(say_control("theft_identity", name.get<std::string>()));
  for (const json& id : made.value("invitations", json::array()))
    print_err(say_people("theft_invitation", id.get<std::string>()));
  for (const json& one : made.at("proposals"))
    print_err(say_control("theft_proposal", text(one, "kind"), text(one, "name")));
  for (const json& id : made.at("actions")) print_err(say_control("theft_action", id.get<std::string>()));
  for (const json& id : made.at("files")) print_err(say_control("theft_file", id.get<std::string>()));
  for (const json& id : made.at("waiting_orders"))
    print_err(say_control("theft_order", id.get<std::string>()));
  for (const json& id : made.at("paid_orders")) print_err(say_control("theft_paid", id.get<std::string>()));
  for (const json& one : made.at("changes"))
    print_err(say_control("theft_change", text(one, "kind"), text(one, "name")));
}

int revoke_key(const Context& context, const KeyFlags& o) {
  ApiClient api(context);
  const auto revoke = [&](const json& request) {
    return parsed(api.post("/api/v1/keys/" + percent_encoded(o.id) + "/revoke", dumped(request)), api.url());
  };
  if (o.stolen_since.empty()) {
    const json left = revoke(json::object());
    if (!context.json) print(say_ctl("ctl_key_revoked", o.id));
    if (left.at("keys").empty() && left.at("webhooks").empty()) return exit_ok;
    print_err(say_control("left_after_revocation", o.id));
    print_made_with_key(left);
    return exit_ok;
  }
  const auto show = [&](bool dry_run) {
    json made = revoke({{"stolen_since", o.stolen_since}, {"dry_run", dry_run}});
    print_err(say_control("theft_list", o.id));
    print_made_with_key(made);
    return made;
  };
  if (!o.yes) {
    show(true);
    if (!confirmed(say_control("theft_confirm"), say_control("theft_give_yes"))) return exit_failed;
  }
  const json ended = show(false);
  const json& sent = ended.at("sent_orders");
  for (const json& id : sent) print_err(say_control("theft_sent", id.get<std::string>()));
  const auto outcome = sent.empty() ? say_control("theft_ended", o.id) : say_ctl("ctl_key_revoked", o.id);
  print(context.json ? verbatim(dumped(ended)) : outcome);
  return exit_ok;
}

int list_keys(const Context& context, const KeyFlags& o) {
  ApiClient api(context);
  const auto found =
      fetch(api, "/api/v1/keys" + (o.client.empty() ? "" : "?client=" + percent_encoded(o.client)))
          .at("data")
          .get<std::vector<json>>();
  if (context.json) {
    print_json(found);
    return exit_ok;
  }
  print_table(
      found,
      {{heading("col_key"), "id"},
       {"client", "client"},
       {heading("col_begins_with"),
        [](const json& key) { return key.value("passkey", false) ? "passkey" : text(key, "begins_with"); }},
       {heading("col_state"), "state"},
       {heading("col_made"), "created_at", moment},
       {heading("col_by"), "created_by"},
       {heading("col_ends"), "expires_at", moment},
       {heading("col_last_used"), "last_used_at", moment}});
  return exit_ok;
}
}  // namespace

void add_keys(CLI::App& app, Line& line) {
  const auto o = std::make_shared<KeyFlags>();
  auto* group = command(app, "key", "Keys that prove a client to the API");
  group->require_subcommand(1)->fallthrough();
  auto* create = command(*group, "add", "Make a key; it is shown once",
                         "  settlectl key add abidjan-erp\n"
                         "  settlectl key add abidjan-erp --days 90 >abidjan.key\n");
  create->add_option("CLIENT", o->client, "A name of settlectl client list")->required();
  create->add_option("--days", o->days, "The key expires after so many days (default: never)")
      ->check(CLI::Range(1, 3650));
  run_with(create, line, o, create_key);
  auto* all = command(*group, "list", "List keys, without the keys themselves", "  settlectl key list\n");
  all->add_option("--client", o->client, "Only of this client");
  run_with(all, line, o, list_keys);
  auto* rotate = command(*group, "rotate", "Make a new key for the same client; the old one expires later",
                         "  settlectl key rotate a1b2c3d4 --overlap-hours 48\n");
  rotate->add_option("ID", o->id, "The key's id, as settlectl key list shows it")->required();
  rotate->add_option("--overlap-hours", o->overlap_hours, "How long the old key stays valid")
      ->check(CLI::Range(0, 2160))
      ->capture_default_str();
  run_with(rotate, line, o, rotate_key);
  for (auto* makes : {create, rotate})
    makes->add_flag("--two-people", o->two_people, "Ask for dual approval, even where it is not required");
  auto* revoke = command(*group, "revoke", "Revoke a key at once",
                         "  settlectl key revoke a1b2c3d4\n"
                         "  settlectl key revoke a1b2c3d4 --stolen-since 2026-12-24T18:00:00Z\n");
  revoke->add_option("ID", o->id, "The key's id, as settlectl key list shows it")->required();
  revoke->add_option(
      "--stolen-since", o->stolen_since,
      "Also revoke or cancel what the key has made since this day or time; shows the list first");
  revoke->add_flag("--yes", o->yes, "Do not ask");
  run_with(revoke, line, o, revoke_key);
}

}  // namespace settled::ctl
