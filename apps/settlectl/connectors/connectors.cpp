// settlectl connector: how connectors are set up, and what they have said to their banks.
#include "text/catalogue/banks/connectors.hpp"

#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/connectors/connector_commands.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/banks/channels.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct ConnectorFlags {
  std::string name, reason;
  std::size_t limit = 20;
};

int print_connectors(const Context& context, const std::vector<json>& all) {
  const bool work = std::all_of(all.begin(), all.end(), [](const json& c) {
    return text(c, "state") == "working" && text(c, "trouble").empty();
  });
  if (context.json) {
    print_json(all);
    return work ? exit_ok : exit_failed;
  }
  print_table(
      all, {{heading("col_name"), "name"},
            {"type", "type"},
            {say_connector("head_banks"),
             [&](const json& c) { return setting_text(c.at("banks").empty() ? json("*") : c.at("banks")); }},
            {say_channel("head_carries"),
             [&](const json& c) { return setting_text(c.value("carries", json::array())); }},
            {say_connector("head_status"), "status"},
            {right(say_connector("head_priority")), "priority"},
            {heading("col_state"), "state"},
            {"source", "source"}});
  for (const json& c : all)
    for (const char* words : {"trouble", "text"})
      if (!text(c, words).empty()) print_line(text(c, "name") + ": " + text(c, words));
  return work ? exit_ok : exit_failed;
}

int list_connectors(const Context& context, const ConnectorFlags&) {
  ApiClient client(context);
  print_connectors(context, fetch(client, "/api/v1/connectors").at("data"));
  return exit_ok;
}

int show_connector(const Context& context, const ConnectorFlags& o) {
  ApiClient client(context);
  const auto c = fetch(client, connector_path(o.name));
  print_connectors(context, std::vector(1, c));
  if (context.json) return exit_ok;
  Table table({say_connector("head_setting"), heading("col_value"), heading("col_since"),
               say_connector("head_ends")});
  for (const auto& [name, value] : c.at("settings").items()) {
    auto known = json::object();
    for (const json& secret : c.at("secrets"))
      if (text(secret, "setting") == name) known = secret;
    table.add({name, setting_text(value), moment(known, "rotated_at"), moment(known, "expires_at")});
  }
  std::puts("");
  table.print();
  return exit_ok;
}

int check_connector(const Context& context, const ConnectorFlags& o) {
  ApiClient client(context);
  return print_connectors(
      context, std::vector(1, parsed(client.post(connector_path(o.name) + "/health", ""), client.url())));
}

int reset_breakers(const Context& context, const ConnectorFlags& o) {
  ApiClient client(context);
  const auto path = (o.name.empty() ? "/api/v1/connectors" : connector_path(o.name)) + "/reset-circuit";
  const auto answer =
      parsed(client.post(path, o.reason.empty() ? "" : dumped({{"reason", o.reason}})), client.url());
  print(context.json ? verbatim(dumped(answer)) : say_connector("breakers_reset"));
  return exit_ok;
}

int show_logs(const Context& context, const ConnectorFlags& o) {
  ApiClient client(context);
  const auto all = all_pages(
      client, connector_path(o.name) + "/logs?limit=" + std::to_string(std::min<std::size_t>(o.limit, 200)),
      o.limit);
  if (context.json)
    print_json(all);
  else
    std::for_each(all.rbegin(), all.rend(), print_exchange);
  return exit_ok;
}

int show_stats(const Context& context, const ConnectorFlags& o) {
  ApiClient client(context);
  const auto stats = fetch(client, connector_path(o.name) + "/stats");
  if (context.json)
    print(verbatim(dumped(stats)));
  else
    print_table(stats.at("operations"), {{say_connector("head_operation"), "operation"},
                                         {heading("col_since"), "since", moment},
                                         {right(say_connector("head_calls")), "calls"},
                                         {right(say_connector("head_failures")), "failures"},
                                         {right("p50 ms"), "p50_ms"},
                                         {right("p95 ms"), "p95_ms"},
                                         {heading("col_state"), [&](const json& one) {
                                            return text(stats.at("breakers"), text(one, "operation").c_str());
                                          }}});
  return exit_ok;
}
}  // namespace

std::string setting_text(const json& value) {
  if (!value.is_array())
    return value.is_string() ? value.get<std::string>() : value.is_null() ? "" : dumped(value);
  std::string items;
  for (const json& item : value) items += (items.empty() ? "" : ",") + setting_text(item);
  return items;
}

void print_exchange(const json& exchange) {
  std::string head;
  for (const char* fact : {"at", "connector", "operation", "outcome", "code", "settlement", "trace_id"})
    if (!text(exchange, fact).empty()) head += text(exchange, fact) + "  ";
  std::printf("%s%s ms\n    > %s %s\n", head.c_str(), text(exchange, "duration_ms").c_str(),
              text(exchange, "request_line").c_str(), text(exchange, "request").c_str());
  if (exchange.at("http_status") != 0)
    std::printf("    < %s %s\n", text(exchange, "http_status").c_str(), text(exchange, "response").c_str());
}

void add_connectors(CLI::App& app, Line& line) {
  auto* connector = command(app, "connector", "Add, change, certify and watch the connectors to banks",
                            "  settlectl connector list\n  settlectl connector types rest_bank\n  settlectl "
                            "connector certify sandbox\n");
  connector->require_subcommand(0, 1);
  connector->callback([&line, connector] {
    if (connector->get_subcommands().empty())
      line.run = [&line] { return list_connectors(line.context, {}); };
  });
  const auto o = std::make_shared<ConnectorFlags>();
  const auto add = [&](const char* name, const char* what, const char* example, auto run) {
    return command(*connector, name, what, "  settlectl connector " + (name + std::string(example)) + '\n')
        ->callback([&line, o, run] { line.run = [&line, o, run] { return run(line.context, *o); }; });
  };
  const auto named = [&](CLI::App* one) {
    one->add_option("NAME", o->name, "The connector's name")->required();
    return one;
  };
  add("list", "List the connectors", "", list_connectors);
  named(add("show", "Show a connector's settings, and the age of its secrets", " dakar", show_connector));
  add_connector_changes(*connector, line);
  add_certify(*connector, line);
  named(add("health", "Check its bank now; exit code 1 if it does not work", " dakar", check_connector));
  named(add("logs", "List a connector's last calls to its bank", " dakar --limit 100", show_logs))
      ->add_option("--limit", o->limit, "The largest number of calls to list")
      ->check(CLI::Range(1, 100'000));
  named(add("stats", "Show a connector's calls, failures and answer times", " dakar", show_stats));
  auto* reset = add("reset", "Close a connector's circuit breakers, so that it tries its bank at once",
                    " dakar --reason \"the bank is back\"", reset_breakers);
  auto* which = reset->add_option_group("which")->require_option(1);
  which->add_option("NAME", o->name, "The connector's name");
  which->add_flag("--all")->description("Close the breakers of all connectors");
  reset->add_option("--reason", o->reason, "Why, for the audit log");
}
}  // namespace settled::ctl
