#include "http/json/json_in.hpp"

#include "domain/rules/funding.hpp"
#include "domain/settlements/order_fields.hpp"
#include "http/json/body.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/requests.hpp"

#include <algorithm>

namespace settled {
namespace {
/// The value of a field as text; nothing if it is absent or of the wrong type, which is then among the
/// errors.
std::optional<std::string> text_of(Body& in, const OrderField& field) {
  if (field.form == OrderField::Form::object) {
    const JsonValue* own = in.json(field.name, field.required);
    if (own && own->kind == JsonKind::object) return json_text(*own);
    if (own) in.refuse(field.name, wrong_kind(own->kind, JsonKind::object, say_request("own_object")));
    return std::nullopt;
  }
  if (field.form == OrderField::Form::flag) {
    const auto given = in.boolean(field.name);
    return given ? std::optional<std::string>(*given ? "true" : "false") : std::nullopt;
  }
  const auto text = field.form == OrderField::Form::amount ? in.digits(field.name, field.required)
                                                           : in.text(field.name, field.required);
  return text ? std::optional<std::string>(*text) : std::nullopt;
}

void read_order(Body& in, SettlementOrder& order) {
  static const OrderField& currency = order_field("currency");
  bool has_currency = false;
  const auto read = [&](const OrderField& field) {
    const auto text = text_of(in, field);
    if (!text) return false;
    auto wrong = field.read(order, *text);
    // Without its currency we can say only whether it is an amount at all.
    const bool cannot_say = field.form == OrderField::Form::amount && !has_currency;
    if (wrong && (!cannot_say || wrong->code == Errc::invalid_value))
      in.refuse(field.name, std::move(*wrong));
    return !wrong;
  };
  for (const OrderField& field : order_fields()) {
    if (in.is_described()) in.json(field.name, field.required, {.more = field.schema});
    if (in.is_described() || &field == &currency) continue;
    if (field.form == OrderField::Form::amount) has_currency = read(currency);
    read(field);
  }
}

std::string read_key(Body& in, std::string_view name, const char* says) {
  const auto key = in.text(name, false, {.says = says, .more = R"({"minLength":1,"maxLength":255})"});
  if (key && !valid_idempotency_key(*key))
    in.refuse(name, Errc::invalid_value, say_order("not_a_key"), say_order("key_form"));
  return std::string(key.value_or(""));
}

OrderIn order_rows(Body& in, std::string_view today, bool has_keys) {
  OrderIn asked;
  SettlementOrder& order = asked.order;
  read_order(in, order);
  note_as_asked(asked, in.peek("obligation_id"), today);
  const auto past_date = in.word("past_date", false, "refuse, today",
                                 {"What happens to a settlement_date that is over. Not part of what makes "
                                  "two requests the same. Left out: refuse."});
  // A file names the earliest day. A past one is as if it named none: its day is that of its window's zone.
  if (past_date == "today" && order.settlement_date < today) order.settlement_date.clear();
  if (has_keys) {
    asked.idempotency_key =
        read_key(in, "idempotency_key", "The header's key, a slash and the index when left out.");
    asked.former_key = read_key(
        in, "former_key",
        "A key under which this order may have been sent before. If it was, that order is the answer.");
  }
  if (auto refusal = in.error_count() == 0 ? check_order(order) : std::nullopt)
    in.refuse_whole(std::move(*refusal));
  return asked;
}

const std::vector<JsonValue>* orders_body(Body& in) {
  return in.array("orders", true, say_request("array_of_orders"));
}
}  // namespace

OrderIn order_body(Body& in, std::string_view today) {
  in.named("Order",
           {.more = R"({"examples": [{"obligation_id": "OB-1", "from_bank": "ABIDCIAB", "to_bank": "DAKRSNDA",
                                                "amount": "150000", "currency": "XOF"}]})"});
  return order_rows(in, today, false);
}

OrderIn batch_order_body(Body& in, std::string_view today) {
  in.named("BatchOrder");
  return order_rows(in, today, true);
}

Parsed<BatchIn> parse_batch(std::string& body, std::string_view today) {
  Parsed<BatchIn> parsed;
  const auto root = parse_json(body, parsed.errors);
  if (!root) return parsed;
  const bool is_bare = root->kind == JsonKind::array;
  const auto* list =
      is_bare ? &root->below : Body::read<orders_body>(&*root, "", parsed.errors).value_or(nullptr);
  if (!list) return parsed;
  if (list->empty() || list->size() > batch_orders_max) {
    parsed.errors.push_back({Errc::invalid_value, is_bare ? "" : "/orders",
                             list->empty() ? say_request("no_orders") : say_request("too_many_orders"),
                             say_request("orders_count", batch_orders_max)});
    return parsed;
  }
  auto& orders = parsed.value.emplace().orders;
  orders.resize(list->size());
  for (std::size_t n = 0; n < orders.size(); ++n)
    orders[n].value = Body::read<batch_order_body>(&(*list)[n], order_pointer(n), orders[n].errors, today);
  return parsed;
}

FundingIn funding_body(Body& in) {
  in.named("Funding");
  const auto money = in.money();
  const auto reference = in.line("reference", false, 1, funding_reference_max,
                                 {"Of the payment, as in the bank's statement. An account gets the money of "
                                  "a reference once. Required in production."});
  const auto value_date = in.date("value_date", false);
  return {money, reference.value_or(""), value_date ? to_string(*value_date) : ""};
}
}  // namespace settled
