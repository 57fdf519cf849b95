// settlectl doctor, server ready: can this installation pay, and if not, what is to be done.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/install/checkup.hpp"
#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/install.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace settled::ctl {
namespace {
/// Libraries end their messages with a line end, or have several lines.
std::string on_one_line(const Text& words) {
  std::string line;
  for (const char c : in_own(words))
    if (const bool blank = c == ' ' || c == '\n' || c == '\t'; !blank || !line.ends_with(' '))
      line += blank ? ' ' : c;
  return line;
}

void print_result(const Context& context, const Checkup::Result& result) {
  constexpr std::array colours{Colour::green, Colour::yellow, Colour::red};
  const auto level = static_cast<std::size_t>(result.level);
  if (context.json)
    return print_json(
        {json{{"check", result.check}, {"result", result.verdict()}, {"text", on_one_line(result.words)}}});
  const auto padded = [](std::string_view word, std::size_t columns) {
    return std::string(word).append(columns - word.size(), ' ');
  };
  print_line(coloured(padded(result.verdict(), 9), colours.at(level)) + padded(result.check, 15) +
                 on_one_line(result.words),
             24);
}

int doctor(Context context, const std::string& bundle) {
  std::optional<LoadedConfig> local;
  Checkup found;
  const auto endpoint = read_endpoint(context);
  if (context.url.empty() || (endpoint && endpoint->http == context.url)) {
    local = local_config(context);
    examine_machine(context, local, found);
    if (local && context.api_key.empty()) context.api_key = local->config.security.api_key.reveal();
  } else {
    found.warn("configuration", say_install("not_this_machine"));
  }
  examine_server(context, found);
  for (const auto& result : found.results) print_result(context, result);
  const auto count = [&](Checkup::Level level) {
    return std::ranges::count(found.results, level, &Checkup::Result::level);
  };
  const auto failures = count(Checkup::Level::failure);
  if (!context.json) print(say_install("doctor_sum", failures, count(Checkup::Level::warning)));
  if (!bundle.empty()) {
    write_support_bundle(context, local, found, bundle);
    print_err(say_install("bundle_written", bundle));
  }
  return failures == 0 ? exit_ok : exit_failed;
}

int ready(const Context& context) {
  try {
    ApiClient client(context);
    const auto answer = client.get("/api/v1/health/ready");
    print(verbatim(answer.status == 0 ? sentences_of(answer, client.url()) : answer.body));
    return answer.ok() ? exit_ok : exit_failed;
  } catch (const Stop& why) {
    print(verbatim(why.what()));
    return exit_failed;
  }
}
}  // namespace

void add_doctor(CLI::App& app, Line& line) {
  const auto bundle = std::make_shared<std::string>();
  auto* c =
      command(app, "doctor", "Check an installation, and say what to do",
              "  sudo settlectl doctor\n"
              "  settlectl --config ./settled.toml doctor --json\n\n"
              "Checks configuration, database, clock, disk, certificates, connectors, accounts, windows and "
              "controls.\n"
              "It asks each bank whether it answers, and changes nothing. Without a key it takes the "
              "configuration's.\n"
              "Exit codes: 0 no failure, perhaps warnings; 1 a failure.\n");
  run_with(c, line, bundle, doctor)
      ->add_option("--bundle", *bundle,
                   "Also write a report for support to this file, without secrets, names or numbers")
      ->expected(0, 1)
      ->default_str("settled-support.json");
  command(app, "server ready",
          "Ask once whether the server takes orders; for the health check of a container",
          "  settlectl server ready\n\nIt needs no key. Exit codes: 0 ready, 1 not ready or away.\n")
      ->callback([&line] { line.run = [&line] { return ready(line.context); }; });
}
}  // namespace settled::ctl
