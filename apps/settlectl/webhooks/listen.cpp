// settlectl webhook listen: fetches the client's events, and posts them to a program on this machine as a
// webhook would.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "security/webhook_signature.hpp"
#include "text/catalogue/webhooks.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <ctime>
#include <thread>

namespace settled::ctl {
namespace {
struct ListenFlags {
  std::string to, types, after;
  std::size_t count = 0;
};

/// Returns the program's answer.
std::string forward_event(const Context& context, std::string to, const json& event,
                          const std::string& secret) {
  if (to.find_first_not_of("0123456789") == to.find('/')) to.insert(0, "localhost:");
  if (to.find("://") == to.npos) to.insert(0, "http://");
  const auto path = to.find('/', std::string_view("https://").size());
  const auto body = dumped(event);
  const auto answer = call_url(context, to.substr(0, path), path == to.npos ? "/" : to.substr(path), body,
                               webhook_headers(text(event, "id"), std::time(nullptr), body, {secret}));
  return answer.status == 0 ? in_own(say_webhook("ctl_not_forwarded", to, answer.error))
                            : std::to_string(answer.status);
}

int listen_to_events(const Context& context, const ListenFlags& o) {
  ApiClient client(context);
  const auto path = "/api/v1/webhook-events?limit=200" + filter("types", o.types);
  json page = fetch(client, path + filter("cursor", o.after));
  // The same each time, so that the program can keep it in its settings.
  const auto secret = webhook_secret(find_server(context).api_key, "listen");
  print_err(say_webhook("ctl_listening", secret));
  for (std::size_t seen = 0;;) {
    for (const json& event : page.at("data")) {
      const auto answer = o.to.empty() ? "" : "  → " + forward_event(context, o.to, event, secret);
      if (context.json)
        print_json({&event, &event + 1});
      else
        print_line(moment(event, "timestamp")
                       .append("  ")
                       .append(text(event, "type"))
                       .append("  ")
                       .append(text(event.at("data"), "id"))
                       .append(answer));
      std::fflush(stdout);
      if (++seen == o.count) return exit_ok;
    }
    if (!page.value("more", false)) std::this_thread::sleep_for(std::chrono::milliseconds(300));
    page =
        parsed(with_patience(context, client,
                             [&] { return client.get(path + filter("cursor", text(page, "next_cursor"))); }),
               client.url());
  }
}
}  // namespace

void add_listen(CLI::App& app, Line& line) {
  const auto o = std::make_shared<ListenFlags>();
  auto* c = command(app, "webhook listen",
                    "Forward your events to a program on this machine, signed as webhooks are",
                    "  settlectl webhook listen 3000/events --types 'payment.*'\n\nEach event is posted "
                    "once, without retries.\n");
  c->add_option("TO,--forward-to", o->to, "A port with a path, or a URL. Without it, events are only shown");
  c->add_option("--types", o->types, "The types of event, with commas between them");
  c->add_option("--after", o->after, "Begin after this event of the log; 0 is its beginning");
  c->add_option("--count", o->count, "End after so many events");
  c->callback([&line, o] { line.run = [&line, o] { return listen_to_events(line.context, *o); }; });
}
}  // namespace settled::ctl
