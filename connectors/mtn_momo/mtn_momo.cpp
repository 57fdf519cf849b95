#include "connectors/mtn_momo/mtn_momo.hpp"

#include "connectors/operators/operator_answer.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/settlements/kinds.hpp"
#include "security/digest.hpp"
#include "text/encoding/base64.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace settled {
namespace {
/// In the table of codes, this stands before a code of HTTP 500. The same code may prove less there than as
/// the reason of a payment that is FAILED.
constexpr std::string_view with_500 = "500:";
constexpr std::string_view low_balance_or_other = "LOW_BALANCE_OR_PAYEE_LIMIT_REACHED_OR_NOT_ALLOWED";

const Declines& declines(OrderKind kind) {
  using enum Decline;
  static const Declines of_collections{
      {"NOT_ENOUGH_FUNDS", no_funds},
      {low_balance_or_other, no_funds},
      {"PAYER_LIMIT_REACHED", limit},
      {"PAYEE_NOT_FOUND", no_wallet},
      {"PAYER_NOT_FOUND", no_wallet},
      {"APPROVAL_REJECTED", refused_by_customer},
      {"COULD_NOT_PERFORM_TRANSACTION", not_approved_in_time},
      {"EXPIRED", not_approved_in_time},
      {"SERVICE_UNAVAILABLE", operator_closed},
  };
  // We are the payer here. The long code does not say whether the cause is our money or the payee's limit.
  static const Declines of_payouts{
      {"NOT_ENOUGH_FUNDS", no_funds},
      {"PAYEE_NOT_FOUND", no_wallet},
      {"SERVICE_UNAVAILABLE", operator_closed},
  };
  return kind == OrderKind::collection ? of_collections : of_payouts;
}

/// What HTTP 500 with this code means. It never says that a payment was made, or that there is none.
CodeMeaning meaning_of_error(const HttpResponse& response, const std::string& code,
                             const OperatorCodes& codes) {
  using enum CodeMeaning;
  const auto meaning = response.status == 500 ? meaning_of(codes, std::string(with_500) + code) : unknown;
  return meaning == completed || meaning == not_found ? unknown : meaning;
}

/// What the reason of a FAILED payment means. MTN has used up its reference, so it cannot be sent again.
CodeMeaning meaning_of_reason(const std::string& code, const OperatorCodes& codes) {
  using enum CodeMeaning;
  const auto meaning = codes.contains(code) ? meaning_of(codes, code) : rejected;
  if (meaning == about_us || meaning == not_sent) return elsewhere;
  return meaning == completed || meaning == not_found ? unknown : meaning;
}

std::optional<AccessToken> momo_token_in(const std::string& body) {
  const OperatorAnswer said(body);
  const auto lasts = said.at("expires_in");
  std::int64_t seconds = 0;
  if (std::from_chars(lasts.data(), lasts.data() + lasts.size(), seconds).ec != std::errc{})
    return std::nullopt;
  return AccessToken{said.at("access_token"), std::chrono::seconds(seconds)};
}

/// {"code":"EXPIRED","message":"…"} in MTN's schema, and "EXPIRED" from its sandbox.
std::pair<std::string, std::string> reason_in(const OperatorAnswer& said) {
  auto plain = said.at("reason");
  if (!plain.empty()) return {std::move(plain), ""};
  return {said.at("reason.code"), said.at("reason.message")};
}

RailAnswer failed(const OperatorAnswer& said, OrderKind kind, const OperatorCodes& codes) {
  auto [code, message] = reason_in(said);
  const auto meaning = meaning_of_reason(code, codes);
  return with_decline(answer_for(meaning, code.empty() ? "FAILED" : std::move(code), std::move(message)),
                      declines(kind));
}

/// The ledger gives this connector no such payment. One may be left from a start that had the keys.
RailAnswer without_keys() {
  return {.outcome = Outcome::not_sent,
          .code = "no_keys",
          .detail = "this connector has no keys of the product that the payment needs. Set them again",
          .reached = Reached::held_back};
}
}  // namespace

const OperatorCodes& MtnMomo::usual_codes() {
  using enum CodeMeaning;
  static const OperatorCodes table{
      // Reasons of a payment that is FAILED. One that is not here is final as well.
      {"PAYEE_NOT_FOUND", elsewhere},
      {"PAYER_NOT_FOUND", elsewhere},
      {"SERVICE_UNAVAILABLE", elsewhere},  // closed: it has not paid
      {"ONGOING", unknown},
      {"PAYER_DELAYED", unknown},
      {"PAYEE_DELAYED", unknown},
      // Codes of HTTP 500 that say that MTN has not taken the payment. One that is not here is a doubt.
      {"500:PAYEE_NOT_FOUND", elsewhere},
      {"500:PAYER_NOT_FOUND", elsewhere},
      {"500:INVALID_CURRENCY", rejected},
      {"500:NOT_ALLOWED", about_us},
      {"500:NOT_ALLOWED_TARGET_ENVIRONMENT", about_us},
      {"500:INVALID_CALLBACK_URL_HOST", about_us},
  };
  return table;
}

Uuid MtnMomo::reference_id(std::string_view reference) {
  Uuid id;
  const Digest digest = sha256(reference);
  std::copy_n(digest.begin(), id.bytes.size(), id.bytes.begin());
  id.bytes[6] = static_cast<std::uint8_t>((id.bytes[6] & 0x0FU) | 0x40U);
  id.bytes[8] = static_cast<std::uint8_t>((id.bytes[8] & 0x3FU) | 0x80U);
  return id;
}

std::string MtnMomo::encode(const Settlement& settlement) {
  const Money& amount = settlement.order.amount;
  const auto party = JsonObject{}
                         .text("partyIdType", "MSISDN")
                         .text("partyId", written(wallet_of(settlement.order), NumberForm::international))
                         .done();
  const auto message = plain_message(settlement);
  return JsonObject{}
      .text("amount", format_amount(amount.minor, amount.currency))
      .text("currency", amount.currency.code())
      .text("externalId", settlement.reference)
      .raw(collects(settlement.order) ? "payer" : "payee", party)
      .text("payerMessage", message)
      .text("payeeNote", message)
      .done();
}

RailAnswer MtnMomo::read_send(const HttpResponse& response, OrderKind kind, const OperatorCodes& codes) {
  if (is_turned_away(response)) return turned_away(response);
  const OperatorAnswer said(response.body);
  auto code = said.at("code");
  switch (response.status) {
    case 202:
      return operator_says(Outcome::accepted);
    case 409:
      if (code == "RESOURCE_ALREADY_EXIST") return operator_says(Outcome::accepted);
      return not_understood(response);
    case 400:
      // MTN sends it without a body. A page of a proxy proves nothing.
      if (!response.body.empty() && !said) return not_understood(response);
      return operator_says(Outcome::rejected, code.empty() ? "http_400" : std::move(code),
                           "MTN refused the form of the payment: " + said.at("message"));
    default:
      const auto meaning = meaning_of_error(response, code, codes);
      if (meaning == CodeMeaning::unknown) return not_understood(response);
      return with_decline(answer_for(meaning, std::move(code), said.at("message")), declines(kind));
  }
}

RailAnswer MtnMomo::read_inquiry(const HttpResponse& response, const Settlement& settlement,
                                 const OperatorCodes& codes) {
  if (is_about_us(response)) return as_inquiry(turned_away(response));
  const OperatorAnswer said(response.body);
  if (meaning_of_error(response, said.at("code"), codes) == CodeMeaning::about_us)
    return as_inquiry(answer_for(CodeMeaning::about_us, said.at("code"), said.at("message")));
  // A wrong path or a proxy's page must never prove that a payment does not exist.
  if (response.status == 404 && said.at("code") == "RESOURCE_NOT_FOUND")
    return operator_says(Outcome::not_found, "RESOURCE_NOT_FOUND",
                         "MTN does not know the payment, or not yet");
  if (response.status != 200) return not_understood(response);
  const auto status = said.at("status"), id = said.at("externalId");
  if (status.empty()) return not_understood(response, "without the status of a payment");
  if (!id.empty() && id != settlement.reference)
    return operator_says(Outcome::unknown, "wrong_reference", "MTN answered about another payment");
  if (!same_money(said.at("amount"), said.at("currency"), settlement.order.amount))
    return operator_says(Outcome::unknown, "wrong_amount", "MTN answered about another amount");
  if (status == "SUCCESSFUL")
    return operator_says(Outcome::completed, "", "", said.at("financialTransactionId"));
  if (status == "PENDING" || status == "CREATED" || status == "ONGOING")
    return operator_says(Outcome::accepted);
  if (status == "FAILED") return failed(said, settlement.order.kind(), codes);
  return operator_says(Outcome::unknown, "unknown_status", "MTN says status " + status);
}

MtnMomo::MtnMomo(MtnMomoSettings settings, std::shared_ptr<HttpClient> client)
    : settings_(std::move(settings)),
      codes_(changed_codes(usual_codes(), settings_.codes)),
      client_(std::move(client)),
      collection_(*client_, tokens_of("collection", settings_.collection)),
      disbursement_(*client_, tokens_of("disbursement", settings_.disbursement)) {}

TokenSettings MtnMomo::tokens_of(std::string_view product, const MomoProduct& keys) const {
  HttpRequest request{.method = "POST",
                      .url = settings_.base_url + '/' + std::string(product) + "/token/",
                      .headers = {"Authorization: Basic " + base64_text(keys.user + ':' + keys.key.reveal()),
                                  "Ocp-Apim-Subscription-Key: " + keys.subscription_key.reveal()},
                      .body = {},
                      .total_max = settings_.line.inquiry_max};
  return {.request = [request = std::move(request)] { return request; }, .read = momo_token_in};
}

MtnMomo::Product MtnMomo::product_for(const Settlement& settlement) const {
  // A health check asks about no payment, so it takes a product whose keys we have.
  const bool checks_collection = !settlement.id && !settings_.disbursement.given();
  if (collects(settlement.order) || checks_collection)
    return {settings_.collection, "/collection/v1_0/requesttopay", collection_};
  return {settings_.disbursement, "/disbursement/v1_0/transfer", disbursement_};
}

HttpRequest MtnMomo::request_to(const Product& product, std::string path) const {
  HttpRequest request;
  request.url = settings_.base_url + std::move(path);
  request.headers = {"Ocp-Apim-Subscription-Key: " + product.keys.subscription_key.reveal(),
                     "X-Target-Environment: " + settings_.target_environment};
  return request;
}

void MtnMomo::ask_holder(const Party& wallet, Told told) {
  const Product product{settings_.disbursement, "/disbursement/v1_0/accountholder/msisdn/", disbursement_};
  if (!product.keys.given() || !wallet.phone) return told(std::nullopt);
  auto request = request_to(product, product.path + wallet.phone.text().substr(1) + "/basicuserinfo");
  request.total_max = holder_answer_max;
  product.client.perform(std::move(request), [told = std::move(told)](const HttpResponse& response) {
    if (response.status == 404) return told("");
    if (response.status != 200) return told(std::nullopt);
    const auto said = json_value_from(response.body).value_or(JsonValue{});
    const std::string parts(trimmed(text_of(said, "given_name") + ' ' + text_of(said, "family_name")));
    told(parts.empty() ? text_of(said, "name") : parts);
  });
}

void MtnMomo::send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) {
  const Product product = product_for(settlement);
  if (!product.keys.given()) return done(without_keys());
  auto request = request_to(product, product.path);
  request.headers.push_back("X-Reference-Id: " + to_string(reference_id(settlement->reference)));
  auto callbacks = settings_.callback_url;
  if (callbacks.empty() && settings_.own_callback_url) callbacks = settings_.own_callback_url();
  // The reference cannot be guessed. So it proves that MTN calls, or somebody whom MTN has told.
  if (!callbacks.empty())
    request.headers.push_back("X-Callback-Url: " + callbacks + '/' + settlement->id.text() + '/' +
                              settlement->reference);
  request.body = encode(settlement);
  send_to_operator(settings_.line, product.client, settlement, attempt, not_after, std::move(request),
                   std::move(done),
                   [kind = settlement->order.kind(), codes = codes_](const HttpResponse& response) {
                     return read_send(response, kind, *codes);
                   });
}

void MtnMomo::inquire(const SettlementPtr& settlement, Done done) {
  const Product product = product_for(settlement);
  if (!product.keys.given()) {
    auto answer = without_keys();
    answer.outcome = Outcome::unknown;
    return done(std::move(answer));
  }
  ask_operator(settings_.line, product.client, settlement,
               request_to(product, product.path + '/' + to_string(reference_id(settlement->reference))),
               std::move(done), [settlement, codes = codes_](const HttpResponse& response) {
                 return read_inquiry(response, settlement, *codes);
               });
}
}  // namespace settled
