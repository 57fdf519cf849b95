// settlectl server actor: the supervision tree of the service.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <memory>

namespace settled::ctl {
namespace {
void print_actors(const Context& context, const json& actors) {
  if (context.json) return print_json(actors.get<std::vector<json>>());
  Table table({heading("col_actor"), heading("col_state"), right(heading("col_restarts")),
               heading("col_policy"), heading("col_last_error")});
  for (const auto& actor : actors) {
    const auto state = text(actor, "state"), error = text(actor, "last_error");
    const json& policy = actor.at("policy");
    table.add({(text(actor, "parent").empty() ? "" : "└ ") + text(actor, "name"),
               coloured(state, state == "running" ? Colour::plain : Colour::red), text(actor, "restarts"),
               in_own(say_ctl("ctl_restart_policy", text(policy, "restarts_max"), text(policy, "window_s"),
                              text(policy, "then"))),
               error.empty() ? "" : moment(actor, "last_error_at") + "  " + error});
  }
  table.print();
}

int list_actors(const Context& context) {
  ApiClient client(context);
  const auto actors = fetch(client, "/api/v1/actors").at("data");
  print_actors(context, actors);
  for (const auto& actor : actors)
    if (text(actor, "state") == "parked") return exit_failed;
  return exit_ok;
}

int change_actor(const Context& context, const std::string& name, const std::string& verb) {
  ApiClient client(context);
  print_actors(context,
               json::array({parsed(client.post("/api/v1/actors/" + percent_encoded(name) + '/' + verb, ""),
                                   client.url())}));
  return exit_ok;
}
}  // namespace

void add_actors(CLI::App& app, Line& line) {
  auto* actors =
      command(app, "server actor", "The actors of the service, with their restarts and last errors",
              "  settlectl server actor\n"
              "  settlectl server actor restart bank_watch\n\n"
              "Exit codes: 0 none is parked, 1 one is parked.\n");
  add_list(*actors, line, "List the actors, with their restarts and last errors",
           [&line] { return list_actors(line.context); });
  const auto add = [&](const std::string& verb, CLI::App* one) {
    const auto name = std::make_shared<std::string>();
    one->add_option("NAME", *name, "An actor of the list")->required();
    one->callback([&line, name, verb] {
      line.run = [&line, name, verb] { return change_actor(line.context, *name, verb); };
    });
  };
  add("restart", command(*actors, "restart", "Start an actor that is parked",
                         "  settlectl server actor restart bank_watch\n"));
  add("kill", command(*actors, "kill", "Make an actor fail, to rehearse its policy (development only)",
                      "  settlectl server actor kill intake\n"));
}
}  // namespace settled::ctl
