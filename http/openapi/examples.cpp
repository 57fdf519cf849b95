#include "http/openapi/examples.hpp"

#include "http/routes.hpp"

#include <map>
#include <set>
#include <sstream>

namespace settled {
namespace {
struct WrittenExample {
  std::string target, key = "$KEY", sentences, body, options;
};

struct ExampleFile {
  std::string introduction;
  std::map<std::string, std::string> variables;
  std::map<const Route*, WrittenExample> examples;
};

ExampleFile read_example_file() {
  ExampleFile file;
  WrittenExample* last = nullptr;
  std::istringstream lines(api_examples_text);
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string first, rest;
    if (!(words >> first) || first == "#") continue;
    std::getline(words >> std::ws, rest);
    if (line[0] == '>') {
      file.introduction += rest + '\n';
    } else if (line[0] == '$') {
      file.variables[first] = rest;
    } else if (line[0] != ' ') {
      const Route* route = match_route(first, rest.substr(0, rest.find_first_of("? "))).route;
      ensure(route != nullptr && !file.examples.contains(route), "each example has a route of its own");
      last = &file.examples[route];
      std::istringstream(rest) >> last->target >> last->key;
    } else if (last) {
      (first[0] == '{' ? last->body : first[0] == '-' ? last->options : last->sentences) += line.substr(1);
    }
  }
  return file;
}

const ExampleFile& example_file() {
  static const ExampleFile file = read_example_file();
  return file;
}

/// Each $NAME in the text.
std::set<std::string> variables_in(const std::string& text) {
  std::set<std::string> names;
  for (auto at = text.find('$'); at != text.npos; at = text.find('$', at + 1))
    names.insert(text.substr(at, text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_", at + 1) - at));
  return names;
}

std::string curl_command(const Route& route, const WrittenExample& example) {
  auto command =
      "curl" + (route.changes() ? " -X " + std::string(route.method) : "") + " \"$URL" + example.target + '"';
  if (route.needs_key()) command += " \\\n  -H \"Authorization: Bearer " + example.key + '"';
  if (route.moves_money && !route.key_in_body) command += " -H \"Idempotency-Key: try-$RANDOM$RANDOM\"";
  if (!example.options.empty()) command += " \\\n " + example.options;
  if (!example.body.empty())
    command +=
        " \\\n  -H 'Content-Type: application/json' -d @- <<JSON\n" + example.body.substr(1) + "\nJSON";
  return command;
}
}  // namespace

RouteExample example_of(const Route& route) {
  const ExampleFile& file = example_file();
  const auto at = file.examples.find(&route);
  if (at == file.examples.end()) return {};
  const auto command = curl_command(route, at->second);
  auto description = at->second.sentences.substr(1) + "\n\n```sh\n" + command + "\n```\n";
  for (const auto& name : variables_in(command))
    if (const auto meaning = file.variables.find(name); meaning != file.variables.end())
      description += "\n- `" + name + "`: " + meaning->second;
  return {std::move(description), at->second.body};
}

std::string api_introduction() { return example_file().introduction; }
}  // namespace settled
