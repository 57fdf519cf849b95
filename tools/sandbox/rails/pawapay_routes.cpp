// pawaPay's Merchant API v2. As there, a refusal and "not found" come under HTTP 200.
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"
#include "tools/sandbox/customer.hpp"
#include "tools/sandbox/operators.hpp"
#include "tools/sandbox/rails/pawapay_wallets.hpp"

#include <algorithm>

namespace settled::sandbox {
namespace {
constexpr FailureCodes deposit_codes{"",
                                     "INSUFFICIENT_BALANCE",
                                     "PAYMENT_NOT_APPROVED",
                                     "PAYER_LIMIT_REACHED",
                                     "PAYER_NOT_FOUND",
                                     "PAYMENT_NOT_APPROVED",
                                     "PAYMENT_NOT_APPROVED",
                                     "PROVIDER_TEMPORARILY_UNAVAILABLE",
                                     ""};
constexpr FailureCodes payout_codes{"",
                                    "PAWAPAY_WALLET_OUT_OF_FUNDS",
                                    "UNKNOWN_ERROR",
                                    "WALLET_LIMIT_REACHED",
                                    "RECIPIENT_NOT_FOUND",
                                    "UNSPECIFIED_FAILURE",
                                    "UNSPECIFIED_FAILURE",
                                    "PROVIDER_TEMPORARILY_UNAVAILABLE",
                                    ""};

/// The provider that each payment has named, by its id. A restart forgets them.
using Providers = std::map<std::string, std::string>;

const char* id_member(bool collects) { return collects ? "depositId" : "payoutId"; }

JsonObject with_status(bool collects, const std::string& id, const char* status,
                       const std::string& failure = {}) {
  JsonObject json;
  json.text(id_member(collects), id).text("status", status);
  if (!failure.empty()) json.raw("failureReason", JsonObject{}.text("failureCode", failure).done());
  return json;
}

Answer pawapay_takes(const Teller& teller, Providers& providers, const Request& request, bool collects) {
  const auto body = json_value_from(request.body).value_or(JsonValue{});
  const std::string party = collects ? "payer.accountDetails." : "recipient.accountDetails.";
  const auto id = text_at(body, id_member(collects)), amount = text_at(body, "amount"),
             phone = text_at(body, party + "phoneNumber"), provider = text_at(body, party + "provider");
  if (provider == "MOOV_BEN" && !collects)
    return {403, with_status(collects, id, "REJECTED", "PAYOUTS_NOT_ALLOWED").done()};
  auto order = wallet_order("PAWA", text_at(body, "clientReferenceId"), phone, collects, amount,
                            text_at(body, "currency"));
  const auto* wallet =
      std::ranges::find_if(country_wallets, [&](const auto& one) { return provider.ends_with(one.country); });
  if (!order || (amount.find('.') != amount.npos && amount.ends_with('0')))
    return {200, with_status(collects, id, "REJECTED", "INVALID_AMOUNT").done()};
  if (wallet == country_wallets.end())
    return {200, with_status(collects, id, "REJECTED", "INVALID_PROVIDER").done()};
  if (id.size() != 36 || id[14] != '4' || order->reference.empty() ||
      text_at(body, "customerMessage").size() > 22)
    return {400, with_status(collects, id, "REJECTED", "INVALID_PARAMETER").done()};
  order->id = id;
  providers.try_emplace(id, provider);
  (collects ? order->debtor_bank : order->creditor_bank) = wallet->code;
  return teller.send(
      *order, treatment_of(customer_of(phone), collects ? deposit_codes : payout_codes),
      [=](const Verdict& verdict) {
        if (verdict.kind != Verdict::Kind::first)
          return Answer{200, with_status(collects, id, "DUPLICATE_IGNORED").done()};
        if (verdict.payment.standing == Standing::REJECTED)
          return Answer{200, with_status(collects, id, "REJECTED", verdict.payment.code).done()};
        return Answer{200, with_status(collects, id, "ACCEPTED").done()};
      });
}

Answer pawapay_shows(bool collects, const std::string& provider, const std::optional<Payment>& found) {
  if (!found) return {200, R"({"status":"NOT_FOUND"})"};
  auto data = found->standing == Standing::REJECTED
                  ? with_status(collects, found->id, "FAILED", found->code)
                  : with_status(collects, found->id,
                                found->standing == Standing::COMPLETED ? "COMPLETED" : "PROCESSING");
  const Currency currency = found->amount.currency;
  data.text("amount",
            format_amount(std::abs(found->amount.minor), currency) + (currency.exponent() == 0 ? ".00" : ""))
      .text("currency", currency.code());
  const auto account = JsonObject{}.text("phoneNumber", found->wallet).text("provider", provider).done();
  data.raw(collects ? "payer" : "recipient", JsonObject{}.raw("accountDetails", account).done());
  if (found->standing == Standing::COMPLETED)
    data.text("providerTransactionId",
              provider.substr(0, provider.find('_')) + '.' + found->id.substr(0, found->id.find('-')));
  return {200, JsonObject{}.text("status", "FOUND").raw("data", data.done()).done()};
}
}  // namespace

void add_pawapay_routes(HttpServer& server, Bank& bank, FaultBook& faults, const OperatorAccess& access) {
  const auto teller = std::make_shared<Teller>(server, bank, faults, access.answer_delay);
  const auto providers = std::make_shared<Providers>();
  const auto wallets = std::make_shared<PawaPayWallets>(bank);
  const auto route = [&](const char* method, const std::string& path, const HttpServer::Handler& handler) {
    server.route(method, "/pawapay/v2/" + path,
                 written(bank, [handler, token = "Bearer " + access.key](const Request& r) {
                   return r.header("authorization") == token ? handler(r)
                                                             : problem(401, "AUTHENTICATION_ERROR");
                 }));
  };
  for (const bool collects : {true, false}) {
    const std::string path = collects ? "deposits" : "payouts";
    route("POST", path, [=](const Request& r) { return pawapay_takes(*teller, *providers, r, collects); });
    route("GET", path + "/{id}", [=](const Request& r) {
      const auto provider = providers->contains(r.id) ? providers->at(r.id) : "";
      return teller->inquire(r.id, true, std::bind_front(pawapay_shows, collects, provider));
    });
  }
  route("GET", "wallet-balances", [=](const Request&) { return wallets->balances(); });
  route("POST", "statements", [=](const Request& r) { return wallets->order_statement(r); });
  route("GET", "statements/{id}",
        [=, scheme = std::string(access.is_tls ? "https://" : "http://")](const Request& r) {
          return wallets->show_statement(r, scheme + std::string(r.header("host")));
        });
  server.route("GET", "/pawapay/downloads/{id}", [=](const Request& r) { return wallets->download(r); });
}

}  // namespace settled::sandbox
