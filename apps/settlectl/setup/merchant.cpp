// settlectl participant merchant add: a participant, its wallet, its client and a key.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/webhooks.hpp"
#include "text/encoding/hex.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace settled::ctl {
namespace {
struct MerchantFlags {
  std::string name, title, msisdn, currency;
};

/// A new merchant must not get the key to an old one's money. Only a first try that has ended at its wallet
/// may be repeated.
bool is_free_name(ApiClient& api, const std::string& name, const json& participant) {
  if (api.get("/api/v1/records/client/" + percent_encoded(name)).ok()) return false;
  const auto known = api.get("/api/v1/records/participant/" + percent_encoded(name));
  if (known.status == 404) return true;
  const json current = parsed(known, api.url()).at("current"),
             clients = fetch(api, "/api/v1/records/client").at("data");
  return !current.is_null() && current.at("value") == participant &&
         std::none_of(clients.begin(), clients.end(),
                      [&](const json& one) { return text(one.at("value"), "participant") == name; });
}

int set_up_merchant(const Context& context, const MerchantFlags& o) {
  ApiClient api(context);
  const auto title = o.title.empty() ? o.name : o.title;
  const json participant{{"kind", "merchant"}, {"name", title}};
  if (!is_free_name(api, o.name, participant))
    throw Stop(exit_data, say_webhook("ctl_merchant_exists", o.name));

  // Before anything is made.
  const auto wallets =
      fetch(api, "/api/v1/accounts?kind=wallet" + filter("msisdn", o.msisdn) + filter("currency", o.currency))
          .at("data");
  if (!wallets.empty()) throw Stop(exit_data, say_webhook("ctl_merchant_number_taken", o.msisdn, o.currency));

  const auto set_record = [&](const std::string& kind, const json& value) {
    require(api.send("PUT", "/api/v1/records/" + kind + '/' + percent_encoded(o.name),
                     dumped({{"value", value}})),
            api.url());
  };
  const auto make = [&](const char* path, const json& body) {
    return parsed(api.post(path, dumped(body)), api.url());
  };
  set_record("participant", participant);
  const auto account = text(make("/api/v1/accounts", {{"kind", "wallet"},
                                                      {"msisdn", o.msisdn},
                                                      {"currency", o.currency},
                                                      {"owner", o.name},
                                                      {"name", title}}),
                            "id");
  set_record("client", {{"participant", o.name}, {"role", "operator"}});
  const auto made = make("/api/v1/keys", {{"client", o.name}});
  const char* part = made.contains("key") ? "key" : "first_half";
  const auto key = text(made, part);

  if (context.json) {
    std::puts(
        dumped({{"url", api.url()}, {part, key}, {"key_id", made.at("id")}, {"account", account}}).c_str());
    return exit_ok;
  }
  print_err(say_webhook("ctl_merchant_ready", o.name));
  if (!made.contains("key")) print_err(say_control("merchant_key_waits", text(made, "id")));
  std::printf("export SETTLED_URL=%s\nexport SETTLED_API_KEY=%s\nexport ACCOUNT=%s\n", api.url().c_str(),
              key.c_str(), account.c_str());
  return exit_ok;
}
}  // namespace

void add_merchant(CLI::App& app, Line& line) {
  constexpr const char* example =
      "  settlectl participant merchant add bookshop --msisdn +233551112223 --currency GHS >bookshop.env\n";
  const auto o = std::make_shared<MerchantFlags>();
  auto* merchant = command(app, "participant merchant", "Set a merchant up, and settle it", example)
                       ->require_subcommand(1);
  auto* add =
      command(*merchant, "add", "Add a merchant with its wallet, its client and its API key", example);
  add->add_option("NAME", o->name, "The name of the participant and of its client")->required();
  add->add_option("--msisdn", o->msisdn, "The phone number of its wallet")->required();
  add->add_option("--currency", o->currency, "The currency of its wallet")->required();
  add->add_option("--title", o->title, "A name that lists and statements show");
  add->callback([&line, o] { line.run = [&line, o] { return set_up_merchant(line.context, *o); }; });
  add_merchant_settlements(*merchant, line);
}
}  // namespace settled::ctl
