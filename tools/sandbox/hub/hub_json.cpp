#include "tools/sandbox/hub/hub_books.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace settled::sandbox {
namespace {
using Json = nlohmann::ordered_json;

/// Their numbers are the places, from 1 on.
constexpr std::array<std::string_view, 5> names{"Hub", "mtn-ci", "wave-sn", "orange-sn", "moov-tg"};
const std::array<Currency, 2>& currencies() {
  static const std::array all{*currency_from("XOF"), *currency_from("GHS")};
  return all;
}

/// 125000 is "12.5000".
std::string decimal_text(Decimal4 value) {
  const auto size = value < 0 ? -value : value;
  const auto fraction = std::to_string(size % 10'000);
  return (value < 0 ? "-" : "") + std::to_string(size / 10'000) + '.' +
         std::string(4 - fraction.size(), '0') + fraction;
}
/// The same without zeros at the end, as a JSON number.
Json decimal_number(Decimal4 value) {
  auto text = decimal_text(value);
  while (text.ends_with('0')) text.pop_back();
  if (text.ends_with('.')) text.pop_back();
  return Json::parse(text);
}

Json to_json(const HubContent& content, const HubWindow& window, WindowIn in) {
  Json out{{"id", content.id}};
  if (in == WindowIn::settlement_list) out["settlementWindowId"] = window.id;
  out["state"] = content.state;
  out["ledgerAccountType"] = "POSITION";
  out["currencyId"] = content.currency.code();
  out["createdDate"] = stored_time(content.created);
  out["changedDate"] = stored_time(content.changed);
  if (in == WindowIn::list) out["settlementId"] = content.settlement == 0 ? Json() : Json(content.settlement);
  return out;
}

Json windows_of(const SettlementAtHub& settlement, const std::vector<HubWindow>& windows, WindowIn in) {
  Json out = Json::array();
  for (const auto id : settlement.windows)
    out.push_back(to_json(windows.at(static_cast<std::size_t>(id) - 1), in, settlement.id));
  return out;
}
}  // namespace

std::string fresh_time(Micros at) {
  auto text = rfc3339(at).substr(0, 23);
  text[10] = ' ';
  return text;
}
std::string stored_time(Micros at) { return rfc3339(at).substr(0, 19) + ".000Z"; }

Json net_of(const AccountAtHub& account, bool text) {
  return {{"amount", text ? Json(decimal_text(account.net)) : decimal_number(account.net)},
          {"currency", account.currency.code()}};
}

Json to_json(const HubWindow& window, WindowIn in, std::int64_t settlement) {
  const bool alone = in == WindowIn::list || in == WindowIn::closing;
  Json out{{alone ? "settlementWindowId" : "id", window.id},
           {"state", window.state},
           {"reason", window.reason},
           {"createdDate", stored_time(window.created)},
           {"changedDate", stored_time(window.changed)}};
  if (in == WindowIn::closing) return out;
  out["content"] = Json::array();
  for (const HubContent& one : window.content)
    if (settlement == 0 || one.settlement == settlement) out["content"].push_back(to_json(one, window, in));
  return out;
}

Json participants_of(const std::vector<AccountAtHub>& accounts) {
  Json out = Json::array();
  for (const AccountAtHub& one : accounts) {
    if (out.empty() || out.back().at("id") != one.participant)
      out.push_back({{"id", one.participant}, {"accounts", Json::array()}});
    out.back()["accounts"].push_back({{"id", one.id},
                                      {"state", one.state},
                                      {"reason", one.reason ? Json(*one.reason) : Json()},
                                      {"netSettlementAmount", net_of(one, false)}});
  }
  return out;
}

Json to_json(const SettlementAtHub& settlement, const std::vector<HubWindow>& windows, bool created) {
  Json out{{"id", settlement.id}};
  if (created) out["settlementModel"] = settlement.model;
  out["state"] = settlement.state;
  out["reason"] = settlement.reason;
  out["createdDate"] = stored_time(settlement.created);
  out["changedDate"] = stored_time(settlement.changed);
  out["settlementWindows"] = windows_of(settlement, windows, WindowIn::settlement);
  out["participants"] = participants_of(settlement.accounts);
  return out;
}

Json listed(const SettlementAtHub& settlement, const std::vector<HubWindow>& windows) {
  const HubWindow& first = windows.at(static_cast<std::size_t>(settlement.windows.front()) - 1);
  return {{"id", settlement.id},
          {"state", settlement.state},
          {"reason", first.reason},
          {"createdDate", stored_time(first.created)},
          {"changedDate", stored_time(first.changed)},
          {"settlementWindows", windows_of(settlement, windows, WindowIn::settlement_list)},
          {"participants", participants_of(settlement.accounts)}};
}

Json all_participants() {
  Json out = Json::array();
  for (std::size_t i = 0; i < names.size(); ++i) {
    const auto number = static_cast<std::int64_t>(i) + 1;
    const auto url = "http://central-ledger/participants/" + std::string(names.at(i));
    Json accounts = Json::array();
    for (const Currency currency : currencies())
      for (int settles = 0; settles < 2; ++settles)
        accounts.push_back(
            {{"id", position_account(number, currency) + settles},
             {"ledgerAccountType", i == 0 ? (settles ? "HUB_MULTILATERAL_SETTLEMENT" : "HUB_RECONCILIATION")
                                          : (settles ? "SETTLEMENT" : "POSITION")},
             {"currency", currency.code()},
             {"isActive", 1},
             {"createdDate", nullptr},
             {"createdBy", "unknown"}});
    out.push_back({{"name", names.at(i)},
                   {"id", url},
                   {"created", "\"2026-01-01T00:00:00.000Z\""},
                   {"isActive", 1},
                   {"links", {{"self", url}}},
                   {"accounts", std::move(accounts)},
                   {"isProxy", 0}});
  }
  return out;
}

std::int64_t participant_of(std::string_view name) {
  const auto at = std::find(names.begin() + 1, names.end(), name);  // the hub itself settles nothing
  return at == names.end() ? 0 : at - names.begin() + 1;
}

std::int64_t position_account(std::int64_t participant, Currency currency) {
  const auto at = std::find(currencies().begin(), currencies().end(), currency) - currencies().begin();
  return 100 * at + 2 * participant - 1;
}
}  // namespace settled::sandbox
