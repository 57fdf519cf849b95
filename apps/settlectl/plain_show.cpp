// The verb "show" for things that need no view of their own: each field on a line.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct PlainShow {
  const char *noun, *thing, *example;
  /// Before the id. With a query, it is a list that has the thing.
  std::string_view path;
};
constexpr PlainShow plain_shows[] = {
    {"transfer", "a transfer", "set_01j9…", "transfers/"},
    {"doubt", "a payment in doubt", "set_01j9…", "settlements/"},
    {"action", "a requested decision", "act_01j9…", "actions?state=all&limit=200"},
    {"break", "a break", "brk_01j9…", "breaks?state=all&limit=200"},
    {"bank", "the connection to a bank", "sandbox", "connectors/"},
    {"bank incident", "an outage", "inc_01j9…", "incidents/"},
    {"participant", "a participant", "bookshop", "records/participant/"},
    {"client", "a client", "awa", "records/client/"},
    {"key", "a key, without its secret", "06j8zb5s", "keys?"},
    {"webhook", "a webhook", "whk_01j9…", "webhooks/"},
};

json fetch_shown(ApiClient& client, const PlainShow& show, const std::string& id) {
  const auto address = "/api/v1/" + std::string(show.path);
  if (address.ends_with('/')) return fetch(client, address + percent_encoded(id));
  for (json& one : all_pages(client, address))
    if (text(one, "id") == id) return std::move(one);
  throw Stop(exit_data, say_ctl("ctl_not_in_list", id, show.noun));
}

int show_fields(const Context& context, const PlainShow& show, const std::string& id) {
  ApiClient client(context);
  const auto thing = fetch_shown(client, show, id);
  if (context.json) {
    print_json(std::vector<json>(1, thing));
    return exit_ok;
  }
  Table table({heading("col_field"), heading("col_value")});
  const auto fields = thing.flatten();
  for (const auto& field : fields.items())
    if (const auto value = text(fields, field.key().c_str()); !value.empty())
      table.add({field.key().substr(1), value});
  table.print();
  return exit_ok;
}
}  // namespace

void add_plain_shows(CLI::App& app, Line& line) {
  const auto id = std::make_shared<std::string>();
  for (const PlainShow& show : plain_shows) {
    const auto name = std::string(show.noun) + " show";
    const auto what = std::string("Show all fields of ") + show.thing;
    auto* c = command(app, name.c_str(), what.c_str(), "  settlectl " + name + ' ' + show.example + '\n');
    c->add_option("ID", *id, "Its id or its name, as the list shows it")->required();
    run_with(c, line, id, [&show](const Context& context, const std::string& one) {
      return show_fields(context, show, one);
    });
  }
}
}  // namespace settled::ctl
