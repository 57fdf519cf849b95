#include "connectors/mtn_momo/mtn_momo.hpp"

#include "connectors/operators/operator_answer.hpp"
#include "connectors/operators/operator_codes.hpp"
#include "security/digest.hpp"
#include "text/base64.hpp"
#include "text/json_text.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace settled {
namespace {
/// Reasons of a payment that is FAILED. One that is not here is final as well.
const OperatorCodes& reasons() {
  static const OperatorCodes table{
      {"PAYEE_NOT_FOUND", CodeMeaning::elsewhere},
      {"PAYER_NOT_FOUND", CodeMeaning::elsewhere},
      {"SERVICE_UNAVAILABLE", CodeMeaning::elsewhere},  // closed: it has not paid
      {"ONGOING", CodeMeaning::unknown},
      {"PAYER_DELAYED", CodeMeaning::unknown},
      {"PAYEE_DELAYED", CodeMeaning::unknown},
  };
  return table;
}

/// Codes of HTTP 500 that say that MTN has not taken the payment.
const OperatorCodes& refusals() {
  static const OperatorCodes table{
      {"PAYEE_NOT_FOUND", CodeMeaning::elsewhere},
      {"PAYER_NOT_FOUND", CodeMeaning::elsewhere},
      {"NOT_ALLOWED", CodeMeaning::rejected},
      {"NOT_ALLOWED_TARGET_ENVIRONMENT", CodeMeaning::rejected},
      {"INVALID_CALLBACK_URL_HOST", CodeMeaning::rejected},
      {"INVALID_CURRENCY", CodeMeaning::rejected},
  };
  return table;
}

const Declines& declines() {
  using enum Decline;
  static const Declines table{
      {"NOT_ENOUGH_FUNDS", no_funds},
      {"PAYER_LIMIT_REACHED", limit},
      {"PAYEE_NOT_FOUND", no_wallet},
      {"PAYER_NOT_FOUND", no_wallet},
      {"APPROVAL_REJECTED", refused_by_customer},
      {"COULD_NOT_PERFORM_TRANSACTION", not_approved_in_time},
      {"EXPIRED", not_approved_in_time},
      {"SERVICE_UNAVAILABLE", operator_closed},
  };
  return table;
}

std::optional<AccessToken> token_in(const std::string& body) {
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

RailAnswer failed(const OperatorAnswer& said) {
  auto [code, message] = reason_in(said);
  const auto known = reasons().find(code);
  const auto meaning = known == reasons().end() ? CodeMeaning::rejected : known->second;
  return with_decline(answer_for(meaning, code.empty() ? "FAILED" : std::move(code), std::move(message)),
                      declines());
}
}  // namespace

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
      .raw(settlement.order.kind == OrderKind::collection ? "payer" : "payee", party)
      .text("payerMessage", message)
      .text("payeeNote", message)
      .done();
}

RailAnswer MtnMomo::read_send(const HttpResponse& response) {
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
    case 401:
    case 403:
    case 429:
      return turned_away(response);
    default:
      if (response.status != 500 || !refusals().contains(code)) return not_understood(response);
      return with_decline(answer_for(meaning_of(refusals(), code), code, said.at("message")), declines());
  }
}

RailAnswer MtnMomo::read_inquiry(const HttpResponse& response, const Settlement& settlement) {
  const OperatorAnswer said(response.body);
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
  if (status == "FAILED") return failed(said);
  return operator_says(Outcome::unknown, "unknown_status", "MTN says status " + status);
}

MtnMomo::MtnMomo(MtnMomoSettings settings, std::shared_ptr<HttpClient> client)
    : settings_(std::move(settings)),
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
  return {.request = [request = std::move(request)] { return request; }, .read = token_in};
}

MtnMomo::Product MtnMomo::product_for(const Settlement& settlement) const {
  if (settlement.order.kind == OrderKind::collection)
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

void MtnMomo::send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) {
  const Product product = product_for(settlement);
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
                   std::move(done), read_send);
}

void MtnMomo::inquire(const SettlementPtr& settlement, Done done) {
  const Product product = product_for(settlement);
  ask_operator(settings_.line, product.client, settlement,
               request_to(product, product.path + '/' + to_string(reference_id(settlement->reference))),
               std::move(done),
               [settlement](const HttpResponse& response) { return read_inquiry(response, settlement); });
}
}  // namespace settled
