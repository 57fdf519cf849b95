// AT Money in the manner of Airtel Africa's open API. The first answer to a payment only says that it was
// taken.
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"
#include "tools/sandbox/customer.hpp"
#include "tools/sandbox/operators.hpp"

#include <memory>

namespace settled::sandbox {
namespace {
constexpr FailureCodes at_collect_codes{"",
                                        "DP00800001007",
                                        "DP00800001002",
                                        "DP00800001003",
                                        "DP00800001010",
                                        "DP00800001029",
                                        "DP00800001008",
                                        "ROUTER005",
                                        ""};
constexpr FailureCodes at_pay_codes{"",
                                    "DP00900001007",
                                    "DP00900001005",
                                    "DP00900001003",
                                    "DP00900001009",
                                    "DP00900001005",
                                    "DP00900001013",
                                    "ROUTER005",
                                    ""};
/// Codes that differ between the two services.
struct Service {
  std::string_view in_progress, done, not_found, duplicate;
};
constexpr Service collecting{"DP00800001006", "DP00800001001", "DP00800001025", "DP00800001006"};
constexpr Service paying{"DP00900001006", "DP00900001001", "DP00900001015", "DP00900001017"};

Answer said(std::string_view code, std::string_view message, const std::string& transaction) {
  const bool good = code.ends_with("1001") || code.ends_with("1006");
  JsonObject out;
  if (!transaction.empty()) out.raw("data", JsonObject{}.raw("transaction", transaction).done());
  return {200, out.raw("status", JsonObject{}
                                     .text("code", "200")
                                     .text("message", message)
                                     .text("response_code", code)
                                     .flag("success", good)
                                     .done())
                   .done()};
}

class AtRoutes {
 public:
  AtRoutes(HttpServer& server, Bank& bank, FaultBook& faults, OperatorAccess access)
      : bank_(bank),
        teller_(server, bank, faults, access.answer_delay),
        tokens_(access.token_lasts),
        access_(std::move(access)) {}

  Answer token(const Request& request) {
    const auto body = json_value_from(request.body);
    if (!body || text_at(*body, "client_id") != access_.user ||
        text_at(*body, "client_secret") != access_.key)
      return {401, R"({"error":"invalid_client","error_description":"Invalid client authentication"})"};
    return {200, JsonObject{}
                     .text("token_type", "bearer")
                     .number("expires_in", tokens_.lasts().count())
                     .text("access_token", tokens_.issue())
                     .done()};
  }

  Answer pay(const Request& request, bool collects) {
    if (!tokens_.accepts(request)) return {401, R"({"error":"invalid_token"})"};
    const auto body = json_value_from(request.body);
    if (!body) return {400, R"({"error":"invalid_request"})"};
    const std::string party = collects ? "subscriber" : "payee";
    const auto phone = text_at(*body, party + ".msisdn");
    // Numbers come without the country code.
    const auto order =
        wallet_order("AT", text_at(*body, "transaction.id"), phone, collects,
                     text_at(*body, "transaction.amount"), std::string(request.header("x-currency")));
    const Service& service = collects ? collecting : paying;
    if (!order || phone.empty() || order->reference.empty() || (!collects && text_at(*body, "pin").empty()))
      return said(collects ? "DP00800001004" : "DP00900001004", "Invalid amount", "");
    const auto customer = customer_of(phone);
    const auto usual = treatment_of(customer, collects ? at_collect_codes : at_pay_codes);
    if (customer.does == CustomerDoes::gets_it_twice) bank_.submit(*order, delivered_twice(usual));
    return teller_.send(*order, usual, [&service](const Verdict& verdict) {
      const Payment& p = verdict.payment;
      const auto shown = JsonObject{}.text("id", p.reference).text("status", "Success.").done();
      if (verdict.kind != Verdict::Kind::first)
        return said(service.duplicate, "Duplicate transaction", shown);
      if (p.standing == Standing::REJECTED) return said(p.code, p.reason, "");
      return said(service.in_progress, "Success.", shown);
    });
  }

  Answer show(const Request& request, bool collects) {
    if (!tokens_.accepts(request)) return {401, R"({"error":"invalid_token"})"};
    const Service& service = collects ? collecting : paying;
    return teller_.inquire(request.id, false, [&service](const std::optional<Payment>& payment) {
      if (!payment) return said(service.not_found, "Transaction not found", "");
      const bool over = payment->standing == Standing::COMPLETED,
                 refused = payment->standing == Standing::REJECTED;
      const auto shown = JsonObject{}
                             .text("airtel_money_id", "MP" + payment->id.substr(3, 12))
                             .text("id", payment->reference)
                             .text("message", refused ? payment->reason : "")
                             .text("status", over      ? "TS"
                                             : refused ? "TF"
                                                       : "TIP")
                             .done();
      return said(over      ? service.done
                  : refused ? std::string_view(payment->code)
                            : service.in_progress,
                  "SUCCESS", shown);
    });
  }

  Answer balance(const Request& request) const {
    if (!tokens_.accepts(request)) return {401, R"({"error":"invalid_token"})"};
    const auto money = money_at(bank_, "AT-GH", *currency_from("GHS"));
    return {
        200,
        JsonObject{}.raw("data", JsonObject{}.text("balance", money).text("currency", "GHS").done()).done()};
  }

 private:
  Bank& bank_;
  Teller teller_;
  Tokens tokens_;
  OperatorAccess access_;
};
}  // namespace

void add_at_routes(HttpServer& server, Bank& bank, FaultBook& faults, const OperatorAccess& access) {
  const auto routes = std::make_shared<AtRoutes>(server, bank, faults, access);
  server.route("POST", "/at/auth/oauth2/token", [routes](const Request& r) { return routes->token(r); });
  const auto add = [&](const std::string& pay, const std::string& show, bool collects) {
    server.route("POST", pay, written(bank, [=](const Request& r) { return routes->pay(r, collects); }));
    server.route("GET", show + "{id}",
                 written(bank, [=](const Request& r) { return routes->show(r, collects); }));
  };
  add("/at/merchant/v1/payments/", "/at/standard/v1/payments/", true);
  add("/at/standard/v1/disbursements/", "/at/standard/v1/disbursements/", false);
  server.route("GET", "/at/standard/v1/users/balance",
               [routes](const Request& r) { return routes->balance(r); });
}
}  // namespace settled::sandbox
