#include "apps/settlectl/install/demo_bakery.hpp"

#include "apps/settlectl/install/demo_clerk.hpp"

#include <nlohmann/json.hpp>

#include <thread>

namespace settled::ctl {
namespace {
void await_end_of(const Context& context, ApiClient& client, const std::string& path) {
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(context.timeout_seconds);
  while (text(fetch(client, path), "outcome") == "pending" && std::chrono::steady_clock::now() < until)
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
}
}  // namespace

void open_bakery_with_takings(const Context& context) {
  DemoClerk clerk(context);
  ApiClient& client = clerk.client();
  const std::string id = demo_bakery, name = "Fournil de Cocody";
  const auto record_once = [&](const std::string& kind, const std::string& key, const json& value) {
    const auto known = client.get("/api/v1/records/" + kind + '/' + key);
    if (known.status == 404 || parsed(known, client.url()).at("current").is_null())
      clerk.record(kind, key, value);
  };
  record_once("participant", id, {{"kind", "merchant"}, {"name", name}});
  record_once("fee_schedule", "XOF-collect@" + id,
              R"({"paid_by": "receiver", "bands": [{"percent": "1.2"}]})"_json);
  const auto wallets = fetch(client, "/api/v1/merchants/" + id).at("wallets");
  const json terms{
      {"kind", "wallet"}, {"msisdn", "+2250755501010"}, {"currency", "XOF"}, {"name", name}, {"owner", id}};
  const auto wallet = text(wallets.empty() ? clerk.post("/accounts", terms) : wallets.front(), "id");
  for (const std::string amount : {"12500", "40000", "7500"}) {
    const json sale{{"type", "collect"},
                    {"account", wallet},
                    {"payer_msisdn", "+2250555501234"},
                    {"amount", amount},
                    {"currency", "XOF"}};
    const auto made =
        parsed(client.post("/api/v1/payments/initiate", dumped(sale), "demo-1-sale-" + amount), client.url());
    await_end_of(context, client, "/api/v1/payments/" + text(made, "id"));
  }
  const json account{
      {"name", name}, {"account_number", "CI93CI0080111301134291200589"}, {"bank", "ABIDCIAB"}};
  record_once("merchant_plan", wallet,
              {{"merchant", id},
               {"currency", "XOF"},
               {"bank_account", account},
               {"delay_days", 0},
               {"reserve", "5000"}});
}

std::string await_bakerys_payout(const Context& context) {
  ApiClient client(context);
  auto id = text(
      fetch(client, std::string("/api/v1/merchants/") + demo_bakery + "/settlements").at("data").at(0), "id");
  await_end_of(context, client, "/api/v1/payouts/" + id);
  return id;
}

}  // namespace settled::ctl
