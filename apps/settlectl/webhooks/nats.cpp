// settlectl server nats: the bridge to NATS.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/access.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <iostream>

namespace settled::ctl {
namespace {
int resend_to_nats(const Context& context, const std::string& from) {
  ApiClient client(context);
  const auto resent = parsed(client.post("/api/v1/nats/resend", json{{"from", from}}.dump()), client.url());
  if (context.json)
    print_json(resent);
  else
    std::cout << in_own(say_access("nats_resent", text(resent, "from"), text(resent, "count"))) << '\n';
  return exit_ok;
}
}  // namespace

void add_nats(CLI::App& app, Line& line) {
  constexpr const char* example = "  settlectl server nats resend 0-1200\n";
  auto* nats = command(app, "server nats", "The events that go to NATS", example);
  nats->require_subcommand(1);
  auto* resend = command(*nats, "resend", "Publish the events again, from this one on", example);
  const auto from = std::make_shared<std::string>();
  resend->add_option("event", *from, "Its id or its number; 1 is the first")->required();
  resend->callback(
      [&line, from] { line.run = [&line, from] { return resend_to_nats(line.context, *from); }; });
}
}  // namespace settled::ctl
