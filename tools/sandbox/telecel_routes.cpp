// Telecel Cash in the manner of the M-Pesa OpenAPI. This operator encrypts nothing: the API key and the
// session come as they are.
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"
#include "tools/sandbox/customer.hpp"
#include "tools/sandbox/operators.hpp"

#include <memory>

namespace settled::sandbox {
namespace {
constexpr FailureCodes codes{"", "INS-2006", "INS-6", "INS-990", "INS-2051", "INS-9", "INS-5", "INS-16", ""};

int http_status_of(std::string_view code) {
  if (code == "INS-0") return 201;
  if (code == "INS-2" || code == "INS-5" || code == "INS-6") return 401;
  if (code == "INS-9") return 408;
  if (code == "INS-10") return 409;
  if (code == "INS-16") return 503;
  return code == "INS-2006" ? 422 : 400;
}

/// Without a payment, only the code and its description.
Answer said(std::string_view code, std::string_view description, const Payment* payment = nullptr) {
  JsonObject out;
  out.text("output_ResponseCode", code).text("output_ResponseDesc", description);
  if (payment)
    out.text("output_TransactionID", payment->id.substr(3, 12))
        .text("output_ThirdPartyConversationID", payment->reference);
  return {http_status_of(code), out.done()};
}

std::string_view state_of(const Payment& payment) {
  if (payment.standing == Standing::COMPLETED) return "Completed";
  if (payment.standing != Standing::REJECTED) return "Pending";
  return payment.code == "INS-9" ? "Expired" : payment.code == "INS-5" ? "Cancelled" : "Failed";
}

class TelecelRoutes {
 public:
  TelecelRoutes(HttpServer& server, Bank& bank, FaultBook& faults, OperatorAccess access)
      : bank_(bank),
        teller_(server, bank, faults, access.answer_delay),
        sessions_(access.token_lasts),
        access_(std::move(access)) {}

  Answer session(const Request& request) {
    if (request.header("authorization") != "Bearer " + access_.key) return said("INS-2", "Invalid API Key");
    return {200, JsonObject{}
                     .text("output_ResponseCode", "INS-0")
                     .text("output_ResponseDesc", "Request processed successfully")
                     .text("output_SessionID", sessions_.issue())
                     .done()};
  }

  Answer pay(const Request& request, bool collects) {
    if (!sessions_.accepts(request)) return said("INS-2", "Invalid API Key");
    const auto body = json_value_from(request.body);
    if (!body) return said("INS-21", "Parameter validations failed");
    const auto phone = text_at(*body, "input_CustomerMSISDN"),
               short_one = text_at(*body, "input_TransactionReference");
    const auto order =
        wallet_order("TELECEL", text_at(*body, "input_ThirdPartyConversationID"), phone, collects,
                     text_at(*body, "input_Amount"), text_at(*body, "input_Currency"));
    if (!order) return said("INS-15", "Invalid Amount Used");
    if (phone.empty()) return said("INS-2051", "MSISDN invalid");
    if (order->reference.empty() || short_one.empty() || short_one.size() > 20)
      return said("INS-17", "Invalid Transaction Reference");
    const auto customer = customer_of(phone);
    const auto usual = treatment_of(customer, codes);
    if (customer.does == CustomerDoes::gets_it_twice) bank_.submit(*order, delivered_twice(usual));
    return teller_.send(*order, usual, [](const Verdict& verdict) {
      const Payment& p = verdict.payment;
      if (verdict.kind != Verdict::Kind::first) return said("INS-10", "Duplicate Transaction", &p);
      if (p.standing == Standing::REJECTED) return said(p.code, p.reason, &p);
      return said("INS-0", "Request processed successfully", &p);
    });
  }

  Answer show(const Request& request) const {
    if (!sessions_.accepts(request)) return said("INS-2", "Invalid API Key");
    const auto asked = request.query.find("input_QueryReference");
    if (asked == request.query.end()) return said("INS-20", "Not All Parameters Provided");
    return teller_.inquire(asked->second, false, [](const std::optional<Payment>& payment) {
      return Answer{200, JsonObject{}
                             .text("output_ResponseCode", "INS-0")
                             .text("output_ResponseDesc", "Request processed successfully")
                             .text("output_ResponseTransactionStatus", payment ? state_of(*payment) : "N/A")
                             .text("output_TransactionID", payment ? payment->id.substr(3, 12) : "")
                             .done()};
    });
  }

 private:
  Bank& bank_;
  Teller teller_;
  Tokens sessions_;
  OperatorAccess access_;
};
}  // namespace

void add_telecel_routes(HttpServer& server, Bank& bank, FaultBook& faults, const OperatorAccess& access) {
  const auto routes = std::make_shared<TelecelRoutes>(server, bank, faults, access);
  const std::string path = "/telecel";
  server.route("GET", path + "/getSession/", [routes](const Request& r) { return routes->session(r); });
  server.route("POST", path + "/c2bPayment/singleStage/",
               written(bank, [routes](const Request& r) { return routes->pay(r, true); }));
  server.route("POST", path + "/b2cPayment/",
               written(bank, [routes](const Request& r) { return routes->pay(r, false); }));
  server.route("GET", path + "/queryTransactionStatus/",
               written(bank, [routes](const Request& r) { return routes->show(r); }));
}
}  // namespace settled::sandbox
