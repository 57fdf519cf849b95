#include "apps/settlectl/command_line.hpp"

#include <CLI/CLI.hpp>

#include <string>

namespace settled::ctl {
CLI::App* command(CLI::App& parent, const char* name, const char* what, const std::string& examples) {
  CLI::App* app = &parent;
  for (const auto& word : CLI::detail::split(name, ' '))
    app = command_named(*app, word) ? app->get_subcommand(word) : app->add_subcommand(word);
  app->description(what)->footer(examples.empty() ? "" : "Examples:\n" + examples);
  return app->fallthrough();
}

void add_list(CLI::App& noun, Line& line, const char* what, const std::function<int()>& list) {
  auto* verb = command(noun, "list", what, "  " + full_name(noun) + " list\n");
  noun.require_subcommand(0, 1)->callback([&noun, &line, list, verb] {
    if (noun.get_subcommands().empty() || verb->parsed()) line.run = list;
  });
}

std::vector<const CLI::App*> commands_below(const CLI::App& parent) {
  // A group of options is a command without a name.
  return parent.get_subcommands([](const CLI::App* one) { return !one->get_name().empty(); });
}

const CLI::App* command_named(const CLI::App& parent, const std::string& name) {
  const auto named = parent.get_subcommands([&](const CLI::App* one) { return one->get_name() == name; });
  return named.empty() ? nullptr : named.front();
}

std::string full_name(const CLI::App& command) {
  auto name = command.get_name();
  for (const auto* above = command.get_parent(); above; above = above->get_parent())
    name.insert(0, above->get_name() + ' ');
  return name;
}
}  // namespace settled::ctl
