#include "tools/drill/plan.hpp"
#include "tools/drill/world/settling.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace settled::drill::world {
namespace {
constexpr std::int64_t shop_reserve = 3'000, net_of_a_thousand = 976;  // 2 % of fee, and 20 % of tax on it
constexpr int window_closes_in_turn = 11, window_opens_in_turn = 15;
}  // namespace

MerchantPlay::MerchantPlay(House& house, sandbox::Bank& bank, std::uint64_t first_seed, int seeds)
    : house_(house), bank_(bank) {
  const auto treasury = house_.insist(
      "/accounts",
      {{"kind", "treasury"}, {"bank", "FILASNDA"}, {"currency", "XOF"}, {"external_id", "SBX-FILASNDA-XOF"}});
  house_.fund(text_in(treasury, "id"), 1'000'000'000);
  house_.set_record("fee_tax/XOF", {{"percent", "20"}});
  operator_ = text_in(house_.list("/accounts?kind=nostro&bank=PAWA-SN").at(0), "id");
  set_window(true);
  for (int number = 0; number < std::clamp(seeds, 2, 26); ++number) {
    const auto seed = first_seed + static_cast<std::uint64_t>(number);
    Shop& shop = shops_.emplace_back(Shop{.name = fmt::format("shop-{}", seed),
                                          .bank = fmt::format("SHO{:c}SNDA", 'A' + number),
                                          .customer = fmt::format("2217730001{:02}", number),
                                          .chance = chance_of(seed, 0, 3)});
    house_.set_record("participant/" + shop.name, {{"kind", "merchant"}, {"name", shop.name}});
    house_.set_record("fee_schedule/XOF-collect@" + shop.name,
                      R"({"paid_by":"receiver","bands":[{"percent":"2"}]})"_json);
    shop.wallet = text_in(house_.insist("/accounts", {{"kind", "wallet"},
                                                      {"msisdn", fmt::format("+2217720000{:02}", number)},
                                                      {"currency", "XOF"},
                                                      {"owner", shop.name}}),
                          "id");
    set_plan(shop, shop.bank);
  }
}

void MerchantPlay::set_plan(const Shop& shop, const std::string& bank) {
  const json account{{"name", shop.name},
                     {"account_number", "001234567890"},
                     {"bank", bank},
                     {"town", "Thies"},
                     {"country", "SN"}};
  house_.set_record("merchant_plan/" + shop.wallet, {{"merchant", shop.name},
                                                     {"currency", "XOF"},
                                                     {"bank_account", account},
                                                     {"delay_days", 0},
                                                     {"at", "00:00"},
                                                     {"reserve", std::to_string(shop_reserve)}});
}

void MerchantPlay::set_window(bool is_open) {
  const auto in_three_days = std::chrono::weekday(utc_day_of(wall_time() + 3 * one_day)).iso_encoding();
  auto window =
      R"({"zone":"UTC","currency":"XOF","sessions":[{"opens":"00:00","cut_off":"23:59","closes":"23:59"}]})"_json;
  window["weekdays"] = is_open ? json{1, 2, 3, 4, 5, 6, 7} : json::array({in_three_days});
  house_.set_window("STAR-UEMOA", window);
}

void MerchantPlay::sell(Shop& shop, int thousands) {
  const auto sale = house_.insist("/payments/initiate", {{"type", "collect"},
                                                         {"account", shop.wallet},
                                                         {"payer_msisdn", '+' + shop.customer},
                                                         {"amount", std::to_string(thousands * 1'000)},
                                                         {"currency", "XOF"}});
  shop.sales[text_in(sale, "id")] = thousands * net_of_a_thousand;
  shop.untouched.push_back(text_in(sale, "id"));
}

std::string MerchantPlay::take_a_sale(Shop& shop) {
  const auto one =
      shop.untouched.begin() + between(shop.chance, 1, static_cast<int>(shop.untouched.size())) - 1;
  auto sale = *one;
  shop.untouched.erase(one);
  return sale;
}

void MerchantPlay::refund(Shop& shop, const std::string& sale) {
  if (const auto answer = house_.post("/refunds", {{"payment", sale}}); accepted(answer))
    shop.sales[answer.text("id")] = -shop.sales.at(sale);
}

void MerchantPlay::tell_reversal(const sandbox::BookedLine& line, StatementFormat format) {
  const sandbox::DayStatement advice{.account = "SBX-PAWA-SN-XOF",
                                     .currency = *currency_from("XOF"),
                                     .day = utc_day_of(wall_time()),
                                     .lines = {line},
                                     .number = ++advices_};
  const auto file =
      house_.upload("/bank-statements?account=" + operator_, sandbox::written_as(format, advice));
  if (!accepted(file)) throw Broken("the operator's advice is " + answer_in_words(file));
  // A kill may have taken the answer to any of these requests, so their refusals say nothing.
  const auto acceptance = "/records/statement_acceptance/" + file.text("id");
  house_.post("/bank-statements/" + file.text("id") + "/accept", {{"reason", "as in the portal"}});
  if (const auto asked = house_.get(acceptance).at("proposal"); !asked.is_null())
    house_.post_as_approver(acceptance + "/approve", {{"digest", asked.at("digest")}});
  house_.insist("/reconciliations", {{"account", operator_}});
}

// The merchant then tries to refund what is left, which may be nothing.
void MerchantPlay::reverse(Shop& shop, const std::string& sale) {
  const auto whole = static_cast<int>(shop.sales.at(sale) / net_of_a_thousand);
  const int thousands = one_in(shop.chance, 3) ? between(shop.chance, 1, whole) : whole;
  const sandbox::BookedLine line{.amount = -thousands * std::int64_t{1'000},
                                 .reference = text_in(house_.get("/settlements/" + sale), "reference"),
                                 .bank_reference = fmt::format("REV{:08}", advices_),
                                 .kind = sandbox::BookedLine::Kind::reversal};
  shop.reversed -= line.amount;
  shop.sales.at(sale) -= thousands * net_of_a_thousand;
  tell_reversal(line, StatementFormat::camt054);
  if (one_in(shop.chance, 3)) tell_reversal(line, StatementFormat::camt052);
  refund(shop, sale);
}

void MerchantPlay::turn(int number) {
  if (number == window_closes_in_turn || number == window_opens_in_turn)
    set_window(number == window_opens_in_turn);
  for (Shop& shop : shops_) {
    sell(shop, between(shop.chance, 1, 50));
    if (one_in(shop.chance, 3))
      refund(shop, take_a_sale(shop));
    else if (one_in(shop.chance, 5))
      reverse(shop, take_a_sale(shop));
    if (one_in(shop.chance, 3)) house_.post("/merchants/" + shop.name + "/settle");
    if (shop.new_bank.empty() && one_in(shop.chance, 80))
      set_plan(shop, shop.new_bank = "NEW" + shop.bank.substr(3));
  }
  if (number % 3 == 0) house_.post("/jobs/merchants/run");
}

json MerchantPlay::wallet_of(const Shop& shop) {
  return house_.get("/merchants/" + shop.name).at("wallets").at(0);
}

std::string MerchantPlay::difference_of(const Shop& shop) {
  const Currency francs = *currency_from("XOF");
  const auto answer = house_.post("/merchants/" + shop.name + "/settle");
  std::int64_t taken = -shop.reversed;
  for (const sandbox::Payment& one :
       bank_.executed([&](const auto& any) { return any.wallet.ends_with(shop.customer); }))
    taken -= one.amount.minor;
  const auto wallet = wallet_of(shop);
  const auto earned = taken / 1'000 * net_of_a_thousand, paid = bank_.given_to(shop.bank, francs),
             has = francs_in(wallet, "balance") - francs_in(wallet, "debt");
  if (paid + has != earned || (shop.new_bank.empty() && has != shop_reserve))
    return fmt::format("{} has earned {}; its bank has {} and its wallet {}: {}", shop.name, earned, paid,
                       has, answer.body);
  if (!shop.new_bank.empty())
    return bank_.given_to(shop.new_bank, francs) == 0
               ? ""
               : "the new bank account of " + shop.name + " did not wait";
  decltype(shop.sales) stated;
  for (const json& one : house_.list("/merchants/" + shop.name + "/settlements?"))
    for (const json& line : house_.list("/merchant-settlements/" + text_in(one, "id") + "/lines?"))
      if (line.at("kind") != "payout" && line.at("kind") != "debt")
        stated[text_in(line, "id")] += francs_in(line, "net");
  return stated == shop.sales
             ? ""
             : "the statements of " + shop.name + " do not have each sale, refund and reversal once";
}

std::string MerchantPlay::difference() {
  for (const char* path : {"/activity?outcome=pending", "/refunds?outcome=pending"})
    if (const auto open = house_.list(path); !open.empty()) return "a payment stays: " + open.front().dump();
  // A last sale repays each debt and fills each reserve, so that a settlement covers the last refund, too.
  if (!std::exchange(has_closed_, true)) {
    house_.insist("/reconciliations", {{"account", operator_}});
    for (Shop& shop : shops_)
      sell(shop, 100 + static_cast<int>(francs_in(wallet_of(shop), "debt") / net_of_a_thousand));
  }
  std::string wrong;
  for (const json& open : house_.list("/breaks?"))
    if (open.at("kind") == "returned") wrong += "a reversal is not booked: " + open.dump();
  for (const Shop& shop : shops_) wrong += difference_of(shop);
  return wrong;
}

}  // namespace settled::drill::world
