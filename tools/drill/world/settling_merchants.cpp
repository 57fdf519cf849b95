#include "tools/drill/plan.hpp"
#include "tools/drill/world/settling.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace settled::drill::world {
namespace {
constexpr std::int64_t shop_reserve = 3'000, net_of_a_thousand = 976;  // 2 % of fee, and 20 % of tax on it
}

MerchantPlay::MerchantPlay(House& house, sandbox::Bank& bank, std::uint64_t seed)
    : house_(house), bank_(bank), chance_(chance_of(seed, 0, 3)) {
  const auto treasury = house_.insist(
      "/accounts",
      {{"kind", "treasury"}, {"bank", "FILASNDA"}, {"currency", "XOF"}, {"external_id", "SBX-FILASNDA-XOF"}});
  house_.fund(text_in(treasury, "id"), 1'000'000'000);
  house_.set_record("fee_tax/XOF", {{"percent", "20"}});
  for (int number = 0; Shop & shop : shops_) {
    house_.set_record("participant/" + shop.name, {{"kind", "merchant"}, {"name", shop.name}});
    house_.set_record("fee_schedule/XOF-collect@" + shop.name,
                      R"({"paid_by":"receiver","bands":[{"percent":"2"}]})"_json);
    shop.wallet = text_in(house_.insist("/accounts", {{"kind", "wallet"},
                                                      {"msisdn", fmt::format("+22177200000{}", ++number)},
                                                      {"currency", "XOF"},
                                                      {"owner", shop.name}}),
                          "id");
    const json account{{"name", shop.name},
                       {"account_number", "001234567890"},
                       {"bank", shop.bank},
                       {"town", "Thies"},
                       {"country", "SN"}};
    house_.set_record("merchant_plan/" + shop.wallet, {{"merchant", shop.name},
                                                       {"currency", "XOF"},
                                                       {"bank_account", account},
                                                       {"delay_days", 0},
                                                       {"at", "00:00"},
                                                       {"reserve", std::to_string(shop_reserve)}});
  }
}

void MerchantPlay::sell(Shop& shop, int thousands) {
  const auto sale = house_.insist("/payments/initiate", {{"type", "collect"},
                                                         {"account", shop.wallet},
                                                         {"payer_msisdn", "+221773000001"},
                                                         {"amount", std::to_string(thousands * 1'000)},
                                                         {"currency", "XOF"}});
  shop.sales[text_in(sale, "id")] = thousands * net_of_a_thousand;
}

void MerchantPlay::turn(int number) {
  for (Shop& shop : shops_) {
    sell(shop, between(chance_, 1, 50));
    const auto& [sale, net] =
        *std::next(shop.sales.begin(), between(chance_, 1, static_cast<int>(shop.sales.size())) - 1);
    if (one_in(chance_, 2))
      if (const auto refund = house_.post("/refunds", {{"payment", sale}}); accepted(refund))
        shop.sales[refund.text("id")] = -net;
    if (one_in(chance_, 3)) house_.post("/merchants/" + shop.name + "/settle");
  }
  if (number % 3 == 0) house_.post("/jobs/merchants/run");
}

std::string MerchantPlay::difference_of(const Shop& shop) {
  const auto answer = house_.post("/merchants/" + shop.name + "/settle");
  std::int64_t earned = 0;
  for (const auto& [id, net] : shop.sales) earned += net;
  const auto paid = bank_.given_to(shop.bank, *currency_from("XOF")),
             has = francs_in(house_.get("/accounts/" + shop.wallet), "balance");
  if (paid != earned - shop_reserve || has != shop_reserve)
    return fmt::format("{} has earned {}; its bank has {} and its wallet {}: {}", shop.name, earned, paid,
                       has, answer.body);
  decltype(shop.sales) stated;
  for (const json& one : house_.list("/merchants/" + shop.name + "/settlements?"))
    for (const json& line : house_.list("/merchant-settlements/" + text_in(one, "id") + "/lines?"))
      if (line.at("kind") != "payout") stated[text_in(line, "id")] += francs_in(line, "net");
  return stated == shop.sales ? ""
                              : "the statements of " + shop.name + " do not have each sale and refund once";
}

std::string MerchantPlay::difference() {
  for (const char* path : {"/activity?outcome=pending", "/refunds?outcome=pending"})
    if (const auto open = house_.list(path); !open.empty()) return "a payment stays: " + open.front().dump();
  // A last sale fills each reserve, so that a settlement covers the last refund, too.
  if (!std::exchange(has_closed_, true))
    for (Shop& shop : shops_) sell(shop, 100);
  std::string wrong;
  for (const Shop& shop : shops_) wrong += difference_of(shop);
  return wrong;
}

}  // namespace settled::drill::world
