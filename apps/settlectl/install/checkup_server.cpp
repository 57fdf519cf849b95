#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/install/checkup.hpp"
#include "apps/settlectl/operating/signatures.hpp"
#include "apps/settlectl/terminal.hpp"
#include "domain/bank.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/house/setup.hpp"
#include "text/catalogue/install.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <set>

namespace settled::ctl {
namespace {
/// Returns whether it is ready.
bool examine_health(ApiClient& client, Checkup& found) {
  const auto health = fetch(client, "/api/v1/health/detailed");
  const bool ready = health.value("ready", false);
  if (ready)
    found.ok("server", say_install("server_ok", client.url(), text(health, "version")));
  else
    found.fail("server", say_install("server_not_ready", client.url()));
  const auto concerns = fetch(client, "/api/v1/concerns");
  for (const json& one : concerns.at("data")) {
    if (text(one, "subject").starts_with("rail:")) continue;  // connectors have their own check
    found.results.push_back(
        {"server", text(one, "severity") == "page" ? Checkup::Level::failure : Checkup::Level::warning,
         verbatim(concern_in_words(one))});
  }
  return ready;
}

/// Asks each bank now, because one that got no payment yet has never failed.
void examine_connectors(ApiClient& client, const json& connectors, Checkup& found) {
  constexpr std::string_view check = "connectors";
  for (const json& listed : connectors) {
    const auto name = text(listed, "name");
    const auto asked = client.post("/api/v1/connectors/" + percent_encoded(name) + "/check", "{}");
    const auto now = asked.ok() ? parsed(asked, client.url()) : listed;
    const auto state = text(now, "state");
    if (state == "held")
      found.warn(check, say_install("connector_held", name));
    else if (state != "working")
      found.fail(check, say_install("connector_fails", name, text(now, "text"),
                                    text(now.value("last_error", json()), "text")));
    else if (text(now, "last_answer_at").empty())
      found.warn(check, say_install("connector_untried", name));
    else
      found.ok(check, say_install("connector_ok", name));
  }
}

bool has_money(const json& account) {
  const auto available = text(account, "available");
  return !available.starts_with('-') && available.find_first_of("123456789") != std::string::npos;
}

void examine_accounts(const json& connectors, const std::vector<json>& nostros,
                      const std::vector<json>& payers, Checkup& found) {
  constexpr std::string_view check = "accounts";
  const auto before = found.results.size();
  const bool has_default =
      std::ranges::any_of(nostros, [](const json& one) { return one.value("default", false); });
  for (const json& connector : connectors)
    for (const auto& bank : connector.at("banks").get<std::vector<std::string>>()) {
      const bool has_own =
          std::ranges::any_of(nostros, [&](const json& one) { return one_bank(text(one, "bank"), bank); });
      const bool is_operator = bank.find('-') != std::string::npos;  // only its own account pays there
      if (!has_own && (is_operator || !has_default))
        found.warn(check, say_install("no_nostro_at", bank, text(connector, "name")));
    }
  if (nostros.empty() && found.results.size() == before) found.warn(check, say_install("nostros_none"));
  for (const json& one : nostros)
    if (!has_money(one))
      found.warn(check,
                 say_install("nostro_empty", text(one, "bank"), text(one, "currency"), text(one, "id")));
  if (payers.empty()) found.warn(check, say_install("no_payer"));
  if (found.results.size() == before) found.ok(check, say_install("accounts_ok", nostros.size()));
}

void examine_windows(ApiClient& client, const std::vector<json>& nostros, Checkup& found) {
  constexpr std::string_view check = "windows";
  std::set<std::string> currencies;
  for (const json& one : nostros)
    if (text(one, "bank").find('-') == std::string::npos) currencies.insert(text(one, "currency"));
  for (const auto& currency : currencies) {
    const auto next = fetch(client, "/api/v1/windows/next?currency=" + currency);
    const auto state = text(next, "state");
    if (state == "open")
      found.ok(check, say_install("window_open", currency, moment(next, "next_cut_off")));
    else if (state == "none")
      found.fail(check, say_install("window_none", currency));
    else
      found.warn(check,
                 say_install("window_closed", currency, moment(next, "opens_at"), text(next, "reason")));
  }
}

void examine_controls(ApiClient& client, Checkup& found) {
  constexpr std::string_view check = "controls";
  const auto controls = ask_if_there(client, "/api/v1/controls");
  if (!controls.is_object()) return found.warn(check, say_control("controls_unchecked"));
  if (text(controls, "environment") == "development") return;
  if (controls.at("findings").empty()) found.ok(check, say_control("controls_hold"));
  for (const json& one : controls.at("findings")) found.warn(check, verbatim(text(one, "detail")));
}

/// A step that an alert has reported is not repeated.
void examine_setup(ApiClient& client, Checkup& found) {
  const auto setup = ask_if_there(client, "/api/v1/setup");
  if (!setup.is_object() || text(setup, "environment") == "development") return;
  for (const json& step : setup.at("steps"))
    if (const auto state = text(step, "state");
        (state == "open" || state == "waiting") && text(step, "alert").empty())
      found.warn("set-up", verbatim(text(step, "title") + ". " + text(step, "text")));
  if (setup.value("done", false))
    found.ok("set-up", say_setup("setup_is_done"));
  else
    found.warn("set-up", say_setup("setup_in_console", client.url()));
}

std::vector<json> open_accounts(ApiClient& client, const std::string& kind, std::size_t most) {
  auto all = all_pages(client, "/api/v1/accounts?limit=200&kind=" + kind, most);
  std::erase_if(all, [](const json& one) { return text(one, "status") == "closed"; });
  return all;
}
}  // namespace

void examine_server(const Context& context, Checkup& found) {
  try {
    ApiClient client(context);
    const bool ready = examine_health(client, found);
    std::vector<json> connectors = fetch(client, "/api/v1/connectors").at("data");
    // These have no bank and need no nostro. With one of them, a server is ready.
    std::erase_if(connectors, [](const json& one) { return text(one, "type") == "on_us"; });
    if (connectors.empty() && !ready) found.fail("connectors", say_install("connectors_none"));
    examine_connectors(client, connectors, found);
    const auto nostros = open_accounts(client, "nostro", 10'000);
    auto payers = open_accounts(client, "vostro", 200);
    if (payers.empty()) payers = open_accounts(client, "wallet", 200);
    examine_accounts(connectors, nostros, payers, found);
    examine_windows(client, nostros, found);
    examine_controls(client, found);
    examine_setup(client, found);
  } catch (const Stop& why) {
    found.fail("server", say_install("server_unchecked", why.what()));
  }
}

}  // namespace settled::ctl
