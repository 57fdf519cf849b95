// MTN MoMo as its Open API describes it: two products, each with its own keys and tokens.
#include "domain/ids.hpp"
#include "text/encoding/base64.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"
#include "tools/sandbox/customer.hpp"
#include "tools/sandbox/operators.hpp"

#include <algorithm>
#include <array>
#include <memory>

namespace settled::sandbox {
namespace {

constexpr FailureCodes mtn_collect_codes{"",
                                         "NOT_ENOUGH_FUNDS",
                                         "PAYMENT_NOT_APPROVED",
                                         "PAYER_LIMIT_REACHED",
                                         "PAYER_NOT_FOUND",
                                         "EXPIRED",
                                         "APPROVAL_REJECTED",
                                         "SERVICE_UNAVAILABLE",
                                         ""};
constexpr FailureCodes mtn_pay_codes{"",
                                     "NOT_ENOUGH_FUNDS",
                                     "PAYEE_NOT_ALLOWED_TO_RECEIVE",
                                     "PAYER_LIMIT_REACHED",
                                     "PAYEE_NOT_FOUND",
                                     "EXPIRED",
                                     "NOT_ALLOWED",
                                     "SERVICE_UNAVAILABLE",
                                     ""};

// MTN's own test numbers: 46733123450 is the first one, 46733123464 the last.
constexpr std::string_view first_test_number = "46733123450";
using TestNumbers = std::array<std::string_view, 15>;
constexpr TestNumbers payers{"INTERNAL_PROCESSING_ERROR",
                             "APPROVAL_REJECTED",
                             "EXPIRED",
                             "ONGOING",
                             "PAYER_DELAYED",
                             "PAYER_NOT_FOUND",
                             "PAYEE_NOT_ALLOWED_TO_RECEIVE",
                             "NOT_ALLOWED",
                             "NOT_ALLOWED_TARGET_ENVIRONMENT",
                             "INVALID_CALLBACK_URL_HOST",
                             "INVALID_CURRENCY",
                             "INTERNAL_PROCESSING_ERROR",
                             "SERVICE_UNAVAILABLE",
                             "COULD_NOT_PERFORM_TRANSACTION",
                             "TRANSFER_TYPE_UNKNOWN"};
constexpr TestNumbers payees{"INTERNAL_PROCESSING_ERROR",
                             "APPROVAL_REJECTED",
                             "EXPIRED",
                             "ONGOING",
                             "PAYEE_DELAYED",
                             "NOT_ENOUGH_FUNDS",
                             "PAYER_LIMIT_REACHED",
                             "PAYEE_NOT_FOUND",
                             "NOT_ALLOWED",
                             "NOT_ALLOWED_TARGET_ENVIRONMENT",
                             "INVALID_CALLBACK_URL_HOST",
                             "INVALID_CURRENCY",
                             "INTERNAL_PROCESSING_ERROR",
                             "SERVICE_UNAVAILABLE",
                             "TRANSFER_TYPE_UNKNOWN"};
/// MTN finds these before it takes a payment.
constexpr std::array<std::string_view, 4> refused_at_once{"NOT_ALLOWED", "NOT_ALLOWED_TARGET_ENVIRONMENT",
                                                          "INVALID_CALLBACK_URL_HOST", "INVALID_CURRENCY"};

/// Empty if this is not one of MTN's test numbers.
std::string_view test_outcome(const TestNumbers& outcomes, std::string_view phone) {
  constexpr auto same = first_test_number.size() - 2;
  if (phone.size() != first_test_number.size() || phone.substr(0, same) != first_test_number.substr(0, same))
    return {};
  const int n = (phone[same] - '0') * 10 + phone[same + 1] - '0' - 50;
  return n >= 0 && n < static_cast<int>(outcomes.size()) ? outcomes.at(static_cast<std::size_t>(n))
                                                         : std::string_view{};
}

Treatment treatment_of_test(std::string_view outcome) {
  using namespace std::chrono_literals;
  if (outcome == "ONGOING") return {Standing::PENDING, 30s, "", "", ""};
  if (outcome.ends_with("_DELAYED")) return {Standing::PENDING, 1h, "", "", ""};
  return {Standing::REJECTED, {}, std::string(outcome), "one of MTN's test numbers", ""};
}

Answer error(int status, std::string_view code, std::string_view message) {
  return {status, JsonObject{}.text("code", code).text("message", message).done()};
}
Answer gateway_error(std::string_view message) {
  return {401, JsonObject{}.number("statusCode", 401).text("message", message).done()};
}

/// MTN refuses other characters.
bool plain(std::string_view message) {
  return message.size() <= 160 && std::all_of(message.begin(), message.end(), [](char c) {
           return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == ' ' ||
                  c == '.' || c == '-';
         });
}

/// Collections or disbursements.
class Product {
 public:
  Product(HttpServer& server, Bank& bank, FaultBook& faults, OperatorAccess access, bool collects)
      : bank_(bank),
        teller_(server, bank, faults, access.answer_delay),
        tokens_(access.token_lasts),
        access_(std::move(access)),
        collects_(collects) {}

  Answer token(const Request& request) {
    if (auto no = no_subscription(request)) return *no;
    const auto right = "Basic " + base64_text(access_.user + ':' + access_.key);
    if (request.header("authorization") != right) return {401, R"({"error":"login_failed"})"};
    return {200, JsonObject{}
                     .text("access_token", tokens_.issue())
                     .text("token_type", "access_token")
                     .number("expires_in", tokens_.lasts().count())
                     .done()};
  }

  Answer pay(const Request& request) {
    if (auto no = stranger(request)) return *no;
    const auto id = uuid_from(request.header("x-reference-id"));
    constexpr int version = 4;
    if (!id || id->bytes[6] >> 4U != version) return {400, ""};
    const auto body = json_value_from(request.body);
    if (!body) return {400, ""};
    const std::string party = collects_ ? "payer" : "payee";
    const auto phone = text_at(*body, party + ".partyId");
    auto external = text_at(*body, "externalId");
    auto order = wallet_order("MTN", external.empty() ? to_string(*id) : std::move(external), phone,
                              collects_, text_at(*body, "amount"), text_at(*body, "currency"));
    if (!order || phone.empty() || phone.starts_with('+') ||
        text_at(*body, party + ".partyIdType") != "MSISDN" || !plain(text_at(*body, "payerMessage")) ||
        !plain(text_at(*body, "payeeNote")))
      return {400, ""};
    order->id = to_string(*id);
    order->callback = request.header("x-callback-url");
    const auto outcome = test_outcome(collects_ ? payers : payees, phone);
    if (std::find(refused_at_once.begin(), refused_at_once.end(), outcome) != refused_at_once.end())
      return error(500, outcome, "one of MTN's test numbers");
    const auto customer = customer_of(phone);
    const auto usual = outcome.empty() ? treatment_of(customer, collects_ ? mtn_collect_codes : mtn_pay_codes)
                                       : treatment_of_test(outcome);
    if (customer.does == CustomerDoes::gets_it_twice) bank_.submit(*order, delivered_twice(usual));
    return teller_.send(*order, usual, [](const Verdict& verdict) {
      if (verdict.kind == Verdict::Kind::first) return Answer{202, ""};
      return error(409, "RESOURCE_ALREADY_EXIST", "Duplicated reference id. Creation of resource failed.");
    });
  }

  Answer show(const Request& request) {
    if (auto no = stranger(request)) return *no;
    return teller_.inquire(request.id, true, [](const std::optional<Payment>& payment) {
      return payment ? Answer{200, momo_json(*payment)}
                     : error(404, "RESOURCE_NOT_FOUND", "Requested resource was not found.");
    });
  }

  Answer holder(const Request& request) {
    if (auto no = stranger(request)) return *no;
    if (!request.id.ends_with("/basicuserinfo"))
      return error(404, "RESOURCE_NOT_FOUND", "Requested resource was not found.");
    return {200,
            JsonObject{}.text("name", name_of_holder(request.id.substr(0, request.id.find('/')))).done()};
  }

  Answer balance(const Request& request) {
    if (auto no = stranger(request)) return *no;
    const bool ivorian = request.header("x-target-environment") == "mtnivorycoast";
    const Currency currency = *currency_from(ivorian ? "XOF" : "GHS");
    return {200, JsonObject{}
                     .text("availableBalance", money_at(bank_, ivorian ? "MTN-CI" : "MTN-GH", currency))
                     .text("currency", currency.code())
                     .done()};
  }

 private:
  std::optional<Answer> no_subscription(const Request& request) const {
    if (request.header("ocp-apim-subscription-key") == access_.key) return std::nullopt;
    return gateway_error("Access denied due to invalid subscription key. Make sure to provide a valid key.");
  }
  std::optional<Answer> stranger(const Request& request) const {
    if (auto no = no_subscription(request)) return no;
    if (!tokens_.accepts(request)) return gateway_error("Unauthorized. The access token is not valid.");
    if (request.header("x-target-environment").empty())
      return error(500, "NOT_ALLOWED_TARGET_ENVIRONMENT", "Access to target environment is forbidden.");
    return std::nullopt;
  }

  Bank& bank_;
  Teller teller_;
  Tokens tokens_;
  OperatorAccess access_;
  bool collects_;
};
}  // namespace

std::string momo_json(const Payment& payment) {
  const bool collected = payment.amount.minor < 0;
  const Money amount{std::abs(payment.amount.minor), payment.amount.currency};
  JsonObject out;
  out.text("amount", format_amount(amount.minor, amount.currency)).text("currency", amount.currency.code());
  out.text("externalId", payment.reference);
  out.raw(collected ? "payer" : "payee",
          JsonObject{}.text("partyIdType", "MSISDN").text("partyId", payment.wallet).done());
  switch (payment.standing) {
    case Standing::PENDING:
    case Standing::LATE:
      return out.text("status", "PENDING").done();
    case Standing::COMPLETED:
      return out.text("financialTransactionId", std::to_string(stable_hash(payment.id) % 10'000'000'000))
          .text("status", "SUCCESSFUL")
          .done();
    case Standing::REJECTED:
      break;
  }
  return out.text("status", "FAILED")
      .raw("reason", JsonObject{}.text("code", payment.code).text("message", payment.reason).done())
      .done();
}

void add_mtn_routes(HttpServer& server, Bank& bank, FaultBook& faults, const OperatorAccess& access) {
  const auto add = [&](const std::string& name, const std::string& payments, bool collects) {
    const auto product = std::make_shared<Product>(server, bank, faults, access, collects);
    const auto path = "/mtn/" + name;
    const auto list = path + "/v1_0/" + payments;
    server.route("POST", path + "/token/", [product](const Request& r) { return product->token(r); });
    server.route("POST", list, written(bank, [product](const Request& r) { return product->pay(r); }));
    server.route("GET", list + "/{id}",
                 written(bank, [product](const Request& r) { return product->show(r); }));
    server.route("GET", path + "/v1_0/account/balance",
                 [product](const Request& r) { return product->balance(r); });
    server.route("GET", path + "/v1_0/accountholder/msisdn/{path}",
                 [product](const Request& r) { return product->holder(r); });
  };
  add("collection", "requesttopay", true);
  add("disbursement", "transfer", false);
}
}  // namespace settled::sandbox
