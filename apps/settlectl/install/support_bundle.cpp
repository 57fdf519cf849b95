// settlectl doctor --bundle. Any sentence may have a name, a number or an address in it. So the file has only
// members that are listed here, and whose values the program itself has chosen.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/install/checkup.hpp"
#include "config/schema.hpp"
#include "telemetry/version.hpp"
#include "text/catalogue/install.hpp"

#include <nlohmann/json.hpp>

#include <filesystem>
#include <fstream>
#include <sstream>
#include <sys/utsname.h>
#include <thread>

namespace settled::ctl {
namespace {
json only_members(const json& object, std::initializer_list<const char*> names) {
  auto kept = json::object();
  for (const char* name : names)
    if (object.contains(name)) kept[name] = object.at(name);
  return kept;
}

json settings_without_texts(const Config& config) {
  json shown{{"environment", to_string(config.environment)}};
  for (const auto& key : config_settings())
    if (key.kind == SettingKind::number || key.kind == SettingKind::on_off)
      shown[key.name] = key.show(config);
    else if (!shown.contains(key.name))
      shown[key.name] = key.show(config) == key.show(Config()) ? "default" : "changed";
  return shown;
}

/// Labels name connectors and banks, and each sum of money has one.
json metrics_without_labels(const std::string& exposition) {
  auto values = json::object();
  std::istringstream lines(exposition);
  for (std::string line; std::getline(lines, line);)
    if (const auto end = line.find_first_of(" {#"); end != line.npos && line[end] == ' ')
      values[line.substr(0, end)] = line.substr(end + 1);
  return values;
}

/// What the server does not answer is left out, and named under "unanswered".
void add_server(const Context& context, json& bundle) {
  const auto add = [&](const std::string& name, const auto& ask) {
    try {
      ApiClient client(context);
      bundle[name] = ask(client);
    } catch (const Stop&) {
      bundle["unanswered"].push_back(name);
    }
  };
  const auto add_list = [&](const std::string& name, std::initializer_list<const char*> members) {
    add(name, [&](ApiClient& client) {
      auto items = fetch(client, "/api/v1/" + name).at("data");
      for (json& one : items) one = only_members(one, members);
      return items;
    });
  };
  add("server", [](ApiClient& client) {
    return only_members(
        fetch(client, "/api/v1/health/detailed"),
        {"version", "commit", "schema", "status", "ready", "in_flight", "unknown", "recovering"});
  });
  add_list("concerns", {"kind", "severity", "since", "count"});
  add_list("jobs", {"name", "every_seconds", "last_started", "last_ended", "last_ok", "runs", "running"});
  add_list("connectors", {"type", "state", "status", "source", "since", "room", "failed_calls"});
  add("metrics", [](ApiClient& client) {
    const auto answer = client.get("/metrics");
    require(answer, client.url());
    return metrics_without_labels(answer.body);
  });
}
}  // namespace

void write_support_bundle(const Context& context, const std::optional<LoadedConfig>& local,
                          const Checkup& found, const std::string& file) {
  utsname machine{};
  ::uname(&machine);
  json bundle{{"made_at", rfc3339(wall_time())},
              {"settlectl", {{"version", this_build.version}, {"commit", this_build.commit}}},
              {"machine",
               {{"kernel", machine.release},
                {"processor", machine.machine},
                {"cores", std::thread::hardware_concurrency()}}}};
  for (const auto& one : found.results)
    bundle["checks"].push_back({{"check", one.check}, {"result", one.verdict()}});
  if (local) bundle["settings"] = settings_without_texts(local->config);
  add_server(context, bundle);
  if (std::filesystem::exists(file) || !(std::ofstream(file) << bundle.dump(2) << std::endl))
    throw Stop(exit_cannot_write, say_install("bundle_unwritten", file));
}

}  // namespace settled::ctl
