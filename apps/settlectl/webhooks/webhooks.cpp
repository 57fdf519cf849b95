// settlectl webhook: addresses that events are sent to, and their deliveries.
#include "text/catalogue/webhooks.hpp"

#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <thread>

namespace settled::ctl {
namespace {
struct WebhookFlags {
  std::string id, state;
  json body = json::object();
  std::size_t limit = 50;

  std::string path() const { return "/api/v1/webhooks/" + percent_encoded(id); }
};

void print_webhooks(const Context& context, const std::vector<json>& all) {
  if (context.json) return print_json(all);
  if (all.empty()) return print(say_ctl("ctl_empty_list"));
  print_table(all, {{"id", "id"},
                    {"participant", "participant"},
                    {"URL", "url"},
                    {"types",
                     [](const json& one) {
                       return fmt::format("{}",
                                          fmt::join(one.at("types").get<std::vector<std::string>>(), ","));
                     }},
                    {heading("col_state"), "state"},
                    {heading("col_by"), "created_by"},
                    {say_webhook("col_failing_since"), "failing_since", moment}});
  if (all.front().contains("secret"))
    print_line(say_webhook("ctl_webhook_secret", text(all.front(), "secret")));
}

void print_deliveries(const Context& context, const std::vector<json>& all) {
  print_list(context, all, say_ctl("ctl_empty_list"),
             {{"#", "number"},
              {"type", "type"},
              {"id", "subject"},
              {heading("col_state"), "state"},
              {right(say_webhook("col_tries")), "attempts"},
              {say_webhook("col_last_answer"),
               [&](const json& one) { return text(one, one.at("error").is_null() ? "status" : "error"); }},
              {say_webhook("col_next_try"), "next_at", moment}});
}

int print_changed(const Context& context, const ApiClient& client, const Answer& answer) {
  print_webhooks(context, std::vector<json>(1, parsed(answer, client.url())));
  return exit_ok;
}

int make_webhook(const Context& context, ApiClient& client, const WebhookFlags& o) {
  return print_changed(context, client, client.post("/api/v1/webhooks", dumped(o.body)));
}
int set_webhook(const Context& context, ApiClient& client, const WebhookFlags& o) {
  return print_changed(context, client, client.send("PATCH", o.path(), dumped(o.body)));
}
int rotate_webhook(const Context& context, ApiClient& client, const WebhookFlags& o) {
  return print_changed(context, client, client.post(o.path() + "/rotate", dumped(o.body)));
}

int remove_webhook(const Context& context, ApiClient& client, const WebhookFlags& o) {
  require(client.send("DELETE", o.path(), ""), client.url());
  if (!context.json) print(say_webhook("ctl_webhook_removed", o.id));
  return exit_ok;
}

int list_webhooks(const Context& context, ApiClient& client, const WebhookFlags&) {
  print_webhooks(context, all_pages(client, "/api/v1/webhooks?limit=200"));
  return exit_ok;
}

int list_deliveries(const Context& context, ApiClient& client, const WebhookFlags& o) {
  print_deliveries(context,
                   all_pages(client, o.path() + "/deliveries?limit=200" + filter("state", o.state), o.limit));
  return exit_ok;
}

int test_webhook(const Context& context, ApiClient& client, const WebhookFlags& o) {
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(context.timeout_seconds);
  json delivery = parsed(client.post(o.path() + "/test", "{}"), client.url());
  const auto path = o.path() + "/deliveries?limit=1&cursor=" +
                    std::to_string(delivery.at("number").get<std::int64_t>() + 1);
  while (delivery.at("attempts") == 0 && std::chrono::steady_clock::now() < until) {
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
    delivery = fetch(client, path).at("data").at(0);
  }
  print_deliveries(context, std::vector<json>(1, delivery));
  return text(delivery, "state") == "delivered" ? exit_ok : exit_failed;
}

int resend_deliveries(const Context& context, ApiClient& client, const WebhookFlags& o) {
  const json done = parsed(client.post(o.path() + "/resend", dumped(o.body)), client.url());
  if (context.json)
    print_json({&done, &done + 1});
  else
    print(say_webhook("ctl_deliveries_queued", text(done, "queued")));
  return exit_ok;
}

template <class Value>
CLI::Option* add_member(CLI::App* c, const char* flag, json& body, const char* name, const char* what) {
  return c->add_option_function<Value>(
      flag, [&body, name](const Value& value) { body[name] = value; }, what);
}
}  // namespace

void add_webhooks(CLI::App& app, Line& line) {
  constexpr const char* example =
      "  settlectl webhook add https://shop.example/events --types 'payment.*,refund.*'\n";
  const auto o = std::make_shared<WebhookFlags>();
  auto* webhook = command(app, "webhook", "Have events sent to an address", example)->require_subcommand(1);
  const auto add = [&](const char* name, const char* what, const char* examples, auto run) {
    return command(*webhook, name, what, examples)->callback([&line, o, run] {
      line.run = [&line, o, run] {
        ApiClient client(line.context);
        return run(line.context, client, *o);
      };
    });
  };
  auto* make = add("add", "Make a webhook; its secret is shown once", example, make_webhook);
  add("list", "List the webhooks", "  settlectl webhook list\n", list_webhooks);
  auto* set = add("set", "Change a webhook's address or types, or switch it off and on",
                  "  settlectl webhook set whk_01j9… --enabled true\n", set_webhook);
  auto* rotate = add("rotate", "Make a new secret for a webhook",
                     "  settlectl webhook rotate whk_01j9… --overlap-hours 1\n", rotate_webhook);
  auto* test = add("test", "Send a test event, and show the answer",
                   "  settlectl webhook test whk_01j9…\n\nExit codes: 0 delivered, 1 not.\n", test_webhook);
  auto* deliveries = add("deliveries", "List a webhook's newest deliveries",
                         "  settlectl webhook deliveries whk_01j9… --state failed\n", list_deliveries);
  auto* resend =
      add("resend", "Send a delivery again", "  settlectl webhook resend whk_01j9… 117\n", resend_deliveries);
  auto* remove = add("remove", "Remove a webhook with its deliveries",
                     "  settlectl webhook remove whk_01j9…\n", remove_webhook);

  for (CLI::App* one : {set, rotate, test, deliveries, resend, remove})
    one->add_option("ID", o->id, "The webhook's id, whk_…")->required();
  add_member<std::string>(make, "URL", o->body, "url", "The address that receives the events")->required();
  add_member<std::string>(set, "--to", o->body, "url", "Another URL");
  add_member<bool>(set, "--enabled", o->body, "enabled", "true or false. While it is off, its events wait");
  for (CLI::App* one : {make, set}) {
    add_member<std::vector<std::string>>(one, "--types", o->body, "types",
                                         "The types of event, with commas between them (default: all)")
        ->delimiter(',')
        ->allow_extra_args(false);
    add_member<std::string>(one, "--description", o->body, "description",
                            "A note on what the webhook is for");
  }
  add_member<int>(rotate, "--overlap-hours", o->body, "overlap_hours",
                  "How long the old secret also signs (default: 24)");
  add_member<std::int64_t>(resend, "NUMBER", o->body, "delivery",
                           "The delivery's number (default: all that have failed)");
  deliveries->add_option("--state", o->state, "pending, delivered or failed");
  deliveries->add_option("--limit", o->limit, "The largest number to list")->capture_default_str();
}
}  // namespace settled::ctl
