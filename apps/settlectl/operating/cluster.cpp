// settlectl server cluster: the nodes, and the hand-over of the ledger.
#include "text/catalogue/cluster.hpp"

#include "apps/settlectl/client/api_client.hpp"
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/commands.hpp"
#include "apps/settlectl/terminal.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <thread>

namespace settled::ctl {
namespace {
std::string role_of(const json& node) {
  const auto role = text(node, "role");
  if (role == "away") return coloured(in_own(say_cluster("role_away")), Colour::red);
  return in_own(role == "owner" ? say_cluster("role_owner") : say_cluster("role_standby"));
}

void print_cluster(const json& cluster) {
  if (cluster.at("answered_by").is_null()) return print(say_cluster("cluster_none"));
  print_table(cluster.at("nodes"),
              {{say_cluster("col_node"), "name"},
               {say_cluster("col_node_role"), [&](const json& node) { return role_of(node); }},
               {say_cluster("col_node_address"), "address"},
               {say_cluster("col_node_version"), "version"},
               {right(say_cluster("col_node_schema")), "schema"},
               {right(say_cluster("col_node_lag")), "lag_events"}});
  for (const auto& node : cluster.at("nodes"))
    if (!node.at("trouble").is_null())
      print(say_cluster("node_has_trouble", text(node, "name"), text(node, "trouble")));
  if (cluster.at("reaches_owner") == false)
    print(say_cluster("node_reaches_none", text(cluster, "answered_by")));
  if (!cluster.at("database_trouble").is_null())
    return print(say_cluster("cluster_list_is_old", text(cluster, "database_trouble")));
  print(cluster.at("synchronous") == true ? say_cluster("database_synchronous")
                                          : say_cluster("database_asynchronous"));
  for (const auto& one : cluster.at("replicas"))
    print(one.contains("state") ? say_cluster("replica_lag", text(one, "name"), text(one, "state"),
                                              text(one, "lag_ms"), text(one, "lag_bytes"))
                                : say_cluster("replica_hidden", text(one, "name")));
}

int show_cluster(const Context& context) {
  ApiClient client(context);
  const auto cluster = fetch(client, "/api/v1/cluster");
  if (context.json)
    print_json(std::vector<json>(1, cluster));
  else
    print_cluster(cluster);
  const json& nodes = cluster.at("nodes");
  const bool has_standby = std::any_of(nodes.begin(), nodes.end(),
                                       [](const json& node) { return node.at("can_take_over") == true; });
  if (cluster.at("answered_by").is_null()) return exit_ok;
  const bool can_commit = cluster.at("database_trouble").is_null() &&
                          (cluster.at("synchronous") != true || !cluster.at("replicas").empty());
  return cluster.at("reaches_owner") == true && has_standby && can_commit ? exit_ok : exit_failed;
}

int hand_ledger_over(const Context& context, const std::string& to) {
  using namespace std::chrono_literals;
  ApiClient client(context);
  const auto begun = parsed(
      client.post("/api/v1/cluster/handover", to.empty() ? "{}" : json{{"to", to}}.dump()), client.url());
  for (const auto until = std::chrono::steady_clock::now() + 90s; std::chrono::steady_clock::now() < until;
       std::this_thread::sleep_for(100ms)) {
    const auto now = fetch(client, "/api/v1/cluster");
    const auto is_owner = [&](const json& node) {
      return node.at("name") == begun.at("to") && node.at("role") == "owner";
    };
    if (now.at("reaches_owner") == false ||
        std::none_of(now.at("nodes").begin(), now.at("nodes").end(), is_owner))
      continue;
    if (context.json)
      print_json(std::vector<json>(1, begun));
    else
      print(say_cluster("handed_over", text(begun, "from"), text(begun, "to")));
    return exit_ok;
  }
  throw Stop(exit_failed, say_cluster("not_handed_over", text(begun, "to")));
}
}  // namespace

void add_cluster(CLI::App& app, Line& line) {
  auto* cluster = command(app, "server cluster", "List the nodes with their roles, versions and lag",
                          "  settlectl server cluster\n"
                          "  settlectl server cluster handover\n\n"
                          "Exit codes: 0 there are an owner and a standby, 1 one of them is missing.\n");
  cluster->require_subcommand(0, 1);
  cluster->callback([&line, cluster] {
    if (cluster->get_subcommands().empty()) line.run = [&line] { return show_cluster(line.context); };
  });
  auto* handover = command(*cluster, "handover", "Pass the ledger to another node; requests wait meanwhile",
                           "  settlectl server cluster handover --to node2\n");
  const auto to = std::make_shared<std::string>();
  handover->add_option("--to", *to, "A node's name. Default: the fittest standby");
  handover->callback([&line, to] { line.run = [&line, to] { return hand_ledger_over(line.context, *to); }; });
}
}  // namespace settled::ctl
