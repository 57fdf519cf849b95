#include "connectors/telecel_cash/telecel_cash.hpp"

#include "connectors/operators/operator_answer.hpp"
#include "domain/settlements/kinds.hpp"
#include "security/hmac.hpp"
#include "security/rsa.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>
#include <utility>

namespace settled {
namespace {
constexpr std::string_view telecel_code_at = "output_ResponseCode",
                           telecel_state_at = "output_ResponseTransactionStatus";

std::string locked(const std::string& text, const std::string& public_key) {
  return public_key.empty() ? text : rsa_encrypted(text, public_key);
}

/// HTTP 401 is also the status of payments that a customer has refused.
bool refuses_session(const HttpResponse& response) {
  return response.status == 401 && OperatorAnswer(response.body).at(telecel_code_at) == "INS-2";
}

TokenSettings sessions_of(const TelecelCashSettings& settings) {
  const auto request = [url = settings.base_url + settings.session_path, origin = settings.origin,
                        key = settings.api_key, lock = settings.public_key,
                        longest = settings.line.inquiry_max] {
    return HttpRequest{
        .url = url,
        .headers = {"Authorization: Bearer " + locked(key.reveal(), lock), "Origin: " + origin},
        .body = {},
        .total_max = longest};
  };
  const auto read = [lock = settings.public_key,
                     lasts = settings.session](const std::string& body) -> std::optional<AccessToken> {
    const auto session = OperatorAnswer(body).at("output_SessionID");
    if (session.empty()) return std::nullopt;
    return AccessToken{locked(session, lock), lasts};
  };
  return {.request = request, .read = read, .refuses_token = refuses_session};
}

const Declines& telecel_declines() {
  using enum Decline;
  static const Declines table{
      {"INS-2006", no_funds},
      {"INS-990", limit},
      {"INS-991", limit},
      {"INS-992", limit},
      {"INS-993", limit},
      {"INS-994", limit},
      {"INS-995", limit},
      {"INS-996", limit},
      {"INS-2002", no_wallet},
      {"INS-2051", no_wallet},
      {"INS-5", refused_by_customer},
      {"Cancelled", refused_by_customer},
      {"Expired", not_approved_in_time},
  };
  return table;
}
}  // namespace

const OperatorCodes& TelecelCash::usual_codes() {
  using enum CodeMeaning;
  static const OperatorCodes table{
      // The states of a payment.
      {"Completed", completed},
      {"Pending", accepted},
      {"Cancelled", rejected},
      {"Expired", rejected},
      {"Failed", rejected},
      {"N/A", not_found},
      // The answers to requests.
      {"INS-0", accepted},
      {"INS-1", unknown},
      {"INS-2", about_us},  // the API key or the session
      {"INS-4", about_us},  // our user is not active
      {"INS-5", rejected},  // cancelled by the customer
      {"INS-6", rejected},
      {"INS-9", unknown},    // timed out
      {"INS-10", accepted},  // the operator has this payment already
      {"INS-13", about_us},  // our short code
      {"INS-14", rejected},
      {"INS-15", rejected},  // amount
      {"INS-16", not_sent},  // overload
      {"INS-17", rejected},
      {"INS-18", rejected},
      {"INS-19", rejected},
      {"INS-20", rejected},
      {"INS-21", rejected},
      {"INS-26", about_us},   // we are not authorised
      {"INS-990", rejected},  // a limit, as the next six
      {"INS-991", rejected},
      {"INS-992", rejected},
      {"INS-993", rejected},
      {"INS-994", rejected},
      {"INS-995", rejected},
      {"INS-996", rejected},
      {"INS-997", about_us},  // this API is not enabled for us
      {"INS-998", about_us},  // the market in our url
      {"INS-2001", rejected},
      {"INS-2002", elsewhere},  // the receiver
      {"INS-2006", rejected},   // not enough money
      {"INS-2051", elsewhere},  // the number
  };
  return table;
}

RailAnswer TelecelCash::read_send(const HttpResponse& response, const OperatorCodes& codes) {
  const OperatorAnswer said(response.body);
  auto code = said.at(telecel_code_at);
  if (code.empty() && is_turned_away(response)) return turned_away(response);
  const auto meaning = meaning_of(codes, code);
  if (meaning == CodeMeaning::unknown || meaning == CodeMeaning::not_found) return not_understood(response);
  // No code of the first answer says more than this.
  if (meaning == CodeMeaning::accepted || meaning == CodeMeaning::completed)
    return operator_says(Outcome::accepted, "", "", said.at("output_TransactionID"));
  return with_decline(answer_for(meaning, std::move(code), said.at("output_ResponseDesc")),
                      telecel_declines());
}

RailAnswer TelecelCash::read_inquiry(const HttpResponse& response, const OperatorCodes& codes) {
  const OperatorAnswer said(response.body);
  auto state = said.at(telecel_state_at);
  auto code = said.at(telecel_code_at);
  if (code.empty() && is_about_us(response)) return as_inquiry(turned_away(response));
  if (meaning_of(codes, code) == CodeMeaning::about_us)
    return as_inquiry(answer_for(CodeMeaning::about_us, std::move(code), said.at("output_ResponseDesc")));
  if (code != "INS-0" || state.empty()) return not_understood(response, "without the state of a payment");
  const auto meaning = meaning_of(codes, state);
  const bool good = meaning == CodeMeaning::completed || meaning == CodeMeaning::accepted;
  return with_decline(
      answer_for(meaning, good ? std::string() : std::move(state), "", said.at("output_TransactionID")),
      telecel_declines());
}

TelecelCash::TelecelCash(TelecelCashSettings settings, std::shared_ptr<HttpClient> client)
    : settings_(std::move(settings)),
      codes_(changed_codes(usual_codes(), settings_.codes)),
      client_(std::move(client)),
      sessions_(*client_, sessions_of(settings_)) {}

HttpRequest TelecelCash::request_to(const std::string& path) const {
  HttpRequest request;
  request.url = settings_.base_url + path;
  request.headers = {"Origin: " + settings_.origin};
  return request;
}

std::string TelecelCash::encode(const Settlement& settlement) const {
  const SettlementOrder& order = settlement.order;
  const std::string& reference = settlement.reference;
  constexpr std::size_t reference_max = 20;
  const bool comes_in = collects(order);
  return JsonObject{}
      .text("input_Amount", format_amount(order.amount.minor, order.amount.currency))
      .text("input_CustomerMSISDN", written(wallet_of(order), settings_.number_form))
      .text("input_Country", settings_.country)
      .text("input_Currency", order.amount.currency.code())
      .text("input_ServiceProviderCode", settings_.service_provider_code)
      .text("input_TransactionReference",
            reference.substr(reference.size() - std::min(reference.size(), reference_max)))
      .text("input_ThirdPartyConversationID", reference)
      .text(comes_in ? "input_PurchasedItemsDesc" : "input_PaymentItemsDesc", plain_message(settlement))
      .done();
}

void TelecelCash::send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) {
  const bool comes_in = collects(settlement->order);
  auto request = request_to(comes_in ? settings_.collect_path : settings_.pay_path);
  request.body = encode(settlement);
  send_to_operator(settings_.line, sessions_, settlement, attempt, not_after, std::move(request),
                   std::move(done),
                   [codes = codes_](const HttpResponse& response) { return read_send(response, *codes); });
}

void TelecelCash::inquire(const SettlementPtr& settlement, Done done) {
  // The question has an id of its own.
  const auto query = "?input_QueryReference=" + percent_encoded(settlement->reference) +
                     "&input_ServiceProviderCode=" + percent_encoded(settings_.service_provider_code) +
                     "&input_ThirdPartyConversationID=" + random_hex(16) +
                     "&input_Country=" + percent_encoded(settings_.country);
  ask_operator(settings_.line, sessions_, settlement, request_to(settings_.status_path + query),
               std::move(done),
               [codes = codes_](const HttpResponse& response) { return read_inquiry(response, *codes); });
}
}  // namespace settled
