#include "connectors/mojaloop_sdk/sdk_inbound.hpp"

#include "domain/written/written_phone.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

namespace settled {
namespace {
Party payer_in(const OperatorAnswer& body) {
  const auto type = body.at("from.idType"), id = body.at("from.idValue");
  Party payer{.phone = sdk_number(type, id)};
  if (const auto known = id_type_from(type); known && *known != IdType::MSISDN) payer.id = {*known, id};
  for (const char* part : {"from.firstName", "from.middleName", "from.lastName"})
    if (const auto word = body.at(part); !word.empty()) payer.name += (payer.name.empty() ? "" : " ") + word;
  // Both are screened.
  if (const auto shown = body.at("from.displayName"); !shown.empty() && shown != payer.name)
    payer.name += (payer.name.empty() ? "" : ", ") + shown;
  return payer;
}
}  // namespace

PhoneNumber sdk_number(std::string_view id_type, std::string_view id) {
  for (const std::string_view plus : {"+", "%2B"})
    if (id.starts_with(plus)) id.remove_prefix(plus.size());
  return id_type == "MSISDN" && all_digits(id) && id.size() <= 15 ? any_phone_from('+' + std::string(id))
                                                                  : PhoneNumber();
}

Result<SettlementOrder> sdk_order(const OperatorAnswer& body, std::string_view id, Micros now) {
  SettlementOrder order{.obligation_id = body.at(id),
                        .payer = payer_in(body),
                        .payee = {.phone = sdk_number(body.at("to.idType"), body.at("to.idValue"))},
                        .purpose = body.at("note"),
                        .flow = Flow::from_another_house};
  const auto currency = currency_from(body.at("currency"));
  const auto minor = currency ? minor_units_of(body.at("amount"), *currency) : currency.refusal();
  const bool has_id = order.obligation_id.size() >= 26 && order.obligation_id.size() <= 36 &&
                      percent_encoded(order.obligation_id) == order.obligation_id;  // ULID, UUID
  const bool is_readable = std::ranges::none_of(
      std::array{"note", "from.displayName", "from.firstName", "from.middleName", "from.lastName"},
      [&](const char* text) { return body.hides(text); });
  if (!minor || *minor <= 0 || !has_id || !is_readable || (!order.payer.phone && !order.payer.id))
    return Refusal{Errc::invalid_value};
  if (!order.payee.phone) return Refusal{Errc::unknown_account};
  for (const char* expiry : {"expiration", "quote.expiration"})
    if (time_from(body.at(expiry)).value_or(now) < now) return Refusal{Errc::expired};
  order.amount = {*minor, *currency};
  return order;
}

std::string sdk_party(PhoneNumber phone, const std::string& name) {
  return JsonObject{}
      .text("idType", "MSISDN")
      .text("idValue", phone.text().substr(1))
      .text_if_given("displayName", name)
      .done();
}

std::string sdk_quote(const OperatorAnswer& request, const Money& amount) {
  JsonObject json;
  json.text("quoteId", request.at("quoteId")).text("transactionId", request.at("transactionId"));
  for (const std::string name : {"transferAmount", "payeeReceiveAmount"})
    json.text(name, shortest_amount(amount)).text(name + "Currency", amount.currency.code());
  return json.done();
}

SdkError sdk_error(Errc why) {
  struct Row {
    Errc why;
    int status;
    const char *code, *message;
  };
  static constexpr auto rows = std::to_array<Row>({
      {Errc::not_found, 404, "3002", "Unknown URI"},
      {Errc::unknown_account, 404, "3204", "Party not found"},
      {Errc::account_closed, 404, "3204", "Party not found"},
      {Errc::invalid_value, 400, "3100",
       "The id, the amount, the currency, the payer or the note cannot be read"},
      {Errc::idempotency_mismatch, 400, "3106", "This transferId stands for another transfer"},
      {Errc::changed_meanwhile, 400, "3100", "The transfer does not have the amount of its quote"},
      {Errc::expired, 400, "3302", "The quote has expired"},
      {Errc::already_resolved, 400, "3303", "This transfer has ended unpaid"},
      {Errc::no_rail, 400, "5106", "We have no position in this currency"},
      {Errc::amount_above_max, 400, "5200", "The amount is beyond a limit of the payee"},
      {Errc::overloaded, 500, "2003", "Service currently unavailable"},
  });
  const auto* at = std::ranges::find(rows, why, &Row::why);
  const Row row = at == rows.end() ? Row{why, 400, "5100", "The payee cannot receive this payment"} : *at;
  return {row.status, JsonObject{}.text("statusCode", row.code).text("message", row.message).done()};
}

}  // namespace settled
