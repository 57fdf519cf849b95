#include "connectors/at_money/at_money.hpp"

#include "connectors/operators/operator_answer.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/json/json_text.hpp"

#include <charconv>
#include <utility>

namespace settled {
namespace {
constexpr std::string_view code_at = "status.response_code", state_at = "data.transaction.status";

std::optional<AccessToken> token_in(const std::string& body) {
  const OperatorAnswer said(body);
  const auto lasts = said.at("expires_in");  // often only 180 seconds
  std::int64_t seconds = 0;
  if (std::from_chars(lasts.data(), lasts.data() + lasts.size(), seconds).ec != std::errc{})
    return std::nullopt;
  return AccessToken{said.at("access_token"), std::chrono::seconds(seconds)};
}

TokenSettings tokens_of(const AtMoneySettings& settings) {
  HttpRequest request{.method = "POST",
                      .url = settings.base_url + settings.token_path,
                      .headers = {"Content-Type: application/json"},
                      .body = JsonObject{}
                                  .text("client_id", settings.client_id)
                                  .text("client_secret", settings.client_secret.reveal())
                                  .text("grant_type", "client_credentials")
                                  .done(),
                      .total_max = settings.line.inquiry_max};
  return {.request = [request = std::move(request)] { return request; }, .read = token_in};
}

const Declines& declines() {
  using enum Decline;
  static const Declines table{
      {"DP00800001007", no_funds},
      {"DP00900001007", no_funds},
      {"DP00800001002", wrong_pin},
      {"DP00800001003", limit},
      {"DP00900001003", limit},
      {"DP00900001009", no_wallet},
      {"DP00900001012", no_wallet},
      {"DP00800001010", no_wallet},
      {"DP00800001008", refused_by_customer},
      {"DP00800001005", not_approved_in_time},
      {"DP00800001029", not_approved_in_time},
      {"ROUTER005", operator_closed},
  };
  return table;
}

/// A 5xx proves nothing, whatever its body says.
bool may_have_a_verdict(const HttpResponse& response) {
  return response.status >= 200 && response.status < 500;
}
}  // namespace

const OperatorCodes& AtMoney::usual_codes() {
  using enum CodeMeaning;
  static const OperatorCodes table{
      // The states of a payment.
      {"TS", completed},
      {"TF", rejected},
      {"TE", rejected},
      {"TIP", accepted},
      {"TA", unknown},
      // Collections.
      {"DP00800001000", unknown},
      {"DP00800001001", completed},
      {"DP00800001002", rejected},  // wrong PIN
      {"DP00800001003", rejected},  // limit
      {"DP00800001004", rejected},  // amount
      {"DP00800001005", rejected},  // no PIN entered
      {"DP00800001006", accepted},
      {"DP00800001007", rejected},   // not enough money
      {"DP00800001008", rejected},   // refused
      {"DP00800001010", elsewhere},  // the number is barred, or has no wallet
      {"DP00800001024", unknown},    // timed out
      {"DP00800001025", not_found},
      {"DP00800001026", about_us},  // signature
      {"DP00800001029", rejected},  // expired
      // Disbursements.
      {"DP00900001000", unknown},
      {"DP00900001001", completed},
      {"DP00900001003", rejected},  // limit
      {"DP00900001004", rejected},  // amount
      {"DP00900001005", rejected},  // failed
      {"DP00900001006", accepted},
      {"DP00900001007", rejected},   // not enough money
      {"DP00900001009", elsewhere},  // no such wallet
      {"DP00900001010", about_us},   // we are not allowed to pay
      {"DP00900001011", rejected},   // transaction not allowed
      {"DP00900001012", elsewhere},  // no such number
      {"DP00900001013", rejected},   // refused
      {"DP00900001014", unknown},    // timed out
      {"DP00900001015", not_found},
      {"DP00900001016", about_us},  // forbidden
      {"DP00900001017", accepted},  // AT has this id already
      {"DP00900001018", about_us},  // signature
      // The router before both.
      {"ROUTER001", about_us},   // our application has no wallet
      {"ROUTER005", elsewhere},  // the country or the currency is not served now
      {"ROUTER006", elsewhere},
      {"ROUTER007", about_us},  // we are not allowed in this country
      {"ROUTER114", about_us},  // our PIN, as the next two
      {"ROUTER115", about_us},
      {"ROUTER116", about_us},
      {"ROUTER117", unknown},
  };
  return table;
}

RailAnswer AtMoney::read_send(const HttpResponse& response, const Settlement& settlement,
                              const OperatorCodes& codes) {
  if (is_turned_away(response)) return turned_away(response);
  const OperatorAnswer said(response.body);
  if (!may_have_a_verdict(response) || !said) return not_understood(response);
  const auto id = said.at("data.transaction.id");
  if (!id.empty() && id != settlement.reference)
    return operator_says(Outcome::unknown, "wrong_reference", "AT answered about another payment");
  auto code = said.at(code_at);
  const auto meaning = meaning_of(codes, code);
  // The customer has not even seen it.
  if (meaning == CodeMeaning::completed) return operator_says(Outcome::accepted);
  if (meaning == CodeMeaning::not_found) return not_understood(response);
  return with_decline(answer_for(meaning, std::move(code), said.at("status.message"),
                                 said.at("data.transaction.airtel_money_id")),
                      declines());
}

RailAnswer AtMoney::read_inquiry(const HttpResponse& response, const Settlement& settlement,
                                 const OperatorCodes& codes) {
  if (is_about_us(response)) return as_inquiry(turned_away(response));
  const OperatorAnswer said(response.body);
  if (!may_have_a_verdict(response) || !said) return not_understood(response);
  const auto id = said.at("data.transaction.id"), state = said.at(state_at);
  auto code = said.at(code_at);
  const auto by_code = meaning_of(codes, code);
  if (state.empty()) {
    if (by_code == CodeMeaning::about_us)
      return as_inquiry(answer_for(by_code, std::move(code), said.at("status.message")));
    if (by_code != CodeMeaning::not_found) return not_understood(response, "without the state of a payment");
    return answer_for(by_code, std::move(code), "AT does not know the payment, or not yet");
  }
  if (id != settlement.reference)
    return operator_says(Outcome::unknown, "wrong_reference", "AT answered about another payment");
  auto meaning = meaning_of(codes, state);
  // The code says why it has failed. "Timed out" is no reason to believe that it has.
  const bool refused = meaning == CodeMeaning::rejected;
  if (refused && by_code == CodeMeaning::elsewhere) meaning = by_code;
  if (refused && codes.contains(code) && by_code == CodeMeaning::unknown) meaning = by_code;
  return with_decline(
      answer_for(meaning, refused ? std::move(code) : std::string(), said.at("data.transaction.message"),
                 said.at("data.transaction.airtel_money_id")),
      declines());
}

AtMoney::AtMoney(AtMoneySettings settings, std::shared_ptr<HttpClient> client)
    : settings_(std::move(settings)),
      codes_(changed_codes(usual_codes(), settings_.codes)),
      client_(std::move(client)),
      tokens_(*client_, tokens_of(settings_)) {}

HttpRequest AtMoney::request_to(const std::string& path, const Settlement& settlement) const {
  HttpRequest request;
  request.url = settings_.base_url + path;
  request.headers = {"X-Country: " + settings_.country,
                     "X-Currency: " + std::string(settlement.order.amount.currency.code())};
  return request;
}

std::string AtMoney::encode(const Settlement& settlement) const {
  const Money& money = settlement.order.amount;
  const auto currency = money.currency.code();
  const auto amount = format_amount(money.minor, money.currency);  // as a JSON number
  const auto number = written(wallet_of(settlement.order), settings_.number_form);
  if (collects(settlement.order))
    return JsonObject{}
        .text("reference", plain_message(settlement))
        .raw("subscriber", JsonObject{}
                               .text("country", settings_.country)
                               .text("currency", currency)
                               .text("msisdn", number)
                               .done())
        .raw("transaction", JsonObject{}
                                .raw("amount", amount)
                                .text("country", settings_.country)
                                .text("currency", currency)
                                .text("id", settlement.reference)
                                .done())
        .done();
  return JsonObject{}
      .raw("payee", JsonObject{}.text("msisdn", number).text("wallet_type", "NORMAL").done())
      .text("reference", plain_message(settlement))
      .text("pin", settings_.pin.reveal())
      .raw("transaction",
           JsonObject{}.raw("amount", amount).text("id", settlement.reference).text("type", "B2C").done())
      .done();
}

void AtMoney::send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) {
  const bool comes_in = collects(settlement->order);
  auto request = request_to(comes_in ? settings_.collect_path : settings_.pay_path, settlement);
  request.body = encode(settlement);
  send_to_operator(settings_.line, tokens_, settlement, attempt, not_after, std::move(request),
                   std::move(done), [settlement, codes = codes_](const HttpResponse& response) {
                     return read_send(response, settlement, *codes);
                   });
}

void AtMoney::inquire(const SettlementPtr& settlement, Done done) {
  const bool comes_in = collects(settlement->order);
  const auto& path = comes_in ? settings_.collect_status_path : settings_.pay_status_path;
  ask_operator(settings_.line, tokens_, settlement, request_to(path + settlement->reference, settlement),
               std::move(done), [settlement, codes = codes_](const HttpResponse& response) {
                 return read_inquiry(response, settlement, *codes);
               });
}
}  // namespace settled
