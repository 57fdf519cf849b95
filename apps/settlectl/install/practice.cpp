#include "apps/settlectl/install/practice.hpp"

#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
json fetch_patiently(const Context& context, ApiClient& client, const std::string& path) {
  const auto answer = with_patience(context, client, [&] { return client.get(path); });
  return parsed(answer, client.url());
}
}  // namespace

std::string environment_of(const Context& context, ApiClient& client) {
  const auto session = fetch_patiently(context, client, "/api/v1/session");
  return session.value("environment", session.value("production", true) ? "production" : "development");
}

std::string open_and_fund(const Context& context, ApiClient& client, const PracticeAccount& account,
                          const std::string& funding_key) {
  const char* holder = account.kind == "wallet" ? "msisdn" : "bank";
  const auto list = "/api/v1/accounts?kind=" + account.kind + filter(holder, account.holder) +
                    filter("currency", account.currency);
  json wanted{{"kind", account.kind}, {holder, account.holder}, {"currency", account.currency}};
  if (!account.name.empty()) wanted["name"] = account.name;
  if (account.is_default) wanted["default"] = true;
  // An account has no idempotency key. So after a lost answer, the list says whether it was opened.
  const auto opened = with_patience(context, client, [&] {
    const auto there = fetch_patiently(context, client, list).at("data");
    return there.empty() ? client.post("/api/v1/accounts", dumped(wanted))
                         : Answer{.status = 200, .body = dumped(there.at(0))};
  });
  auto id = text(parsed(opened, client.url()), "id");
  if (account.funds.empty()) return id;
  const auto funds = dumped({{"amount", account.funds}, {"currency", account.currency}});
  const auto funded = with_patience(
      context, client, [&] { return client.post("/api/v1/accounts/" + id + "/fund", funds, funding_key); });
  require(funded, client.url());
  return id;
}

}  // namespace settled::ctl
