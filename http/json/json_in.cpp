#include "http/json/json_in.hpp"

#include "domain/rules/funding.hpp"
#include "domain/settlements/order_fields.hpp"
#include "http/json/json_values.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/requests.hpp"

#include <algorithm>

namespace settled {
namespace {
/// The fields that a request may have: those of an order, and what only a request says.
std::vector<std::string_view> order_names(std::initializer_list<std::string_view> more) {
  std::vector<std::string_view> names;
  for (const OrderField& field : order_fields()) names.push_back(field.name);
  names.insert(names.end(), more);
  return names;
}
const auto single_names = order_names({"past_date"});
const auto element_names = order_names({"past_date", "idempotency_key", "former_key"});
const std::vector<std::string_view> funding_fields{"amount", "currency", "reference", "value_date"};
const std::vector<std::string_view> batch_fields{"orders"};

/// A file of orders names the earliest day, as banks take it: what is past goes today.
enum class PastDate : std::uint8_t { refuse, today };
std::optional<PastDate> past_date_from(std::string_view text) {
  if (text == "refuse") return PastDate::refuse;
  if (text == "today") return PastDate::today;
  return std::nullopt;
}

/// The value of a field as text; nothing if it is absent or of the wrong type, which is then among the
/// errors.
std::optional<std::string> text_of(JsonFields& fields, const JsonTree& tree, const OrderField& field) {
  if (field.form == OrderField::Form::object) {
    const auto at = fields.find(field.name, field.required);
    if (!at) return std::nullopt;
    std::string text;
    if (tree[*at].kind == JsonKind::object) {
      append_json(text, tree, *at);
      return text;
    }
    fields.refuse(field.name, {Errc::wrong_type, "",
                               say_request("wrong_type", name_of(tree[*at].kind), say_request("json_object")),
                               say_request("own_object")});
    return std::nullopt;
  }
  if (field.form == OrderField::Form::flag) {
    const auto given = fields.boolean(field.name);
    return given ? std::optional<std::string>(*given ? "true" : "false") : std::nullopt;
  }
  const auto text = field.form == OrderField::Form::amount ? fields.digits(field.name, field.required)
                                                           : fields.text(field.name, field.required);
  return text ? std::optional<std::string>(*text) : std::nullopt;
}

void read_order(JsonFields& fields, const JsonTree& tree, SettlementOrder& order) {
  static const OrderField& currency = order_field("currency");
  bool has_currency = false;
  const auto read = [&](const OrderField& field) {
    const auto text = text_of(fields, tree, field);
    if (!text) return false;
    auto wrong = field.read(order, *text);
    // Without its currency we can say only whether it is an amount at all.
    const bool cannot_say = field.form == OrderField::Form::amount && !has_currency;
    if (wrong && (!cannot_say || wrong->code == Errc::invalid_value))
      fields.refuse(field.name, std::move(*wrong));
    return !wrong;
  };
  for (const OrderField& field : order_fields()) {
    if (&field == &currency) continue;
    if (field.form == OrderField::Form::amount) has_currency = read(currency);
    read(field);
  }
}

std::string read_key(JsonFields& fields, std::string_view name) {
  const auto key = fields.text(name, false);
  if (key && !valid_idempotency_key(*key))
    fields.refuse(name, {Errc::invalid_value, "", say_order("not_a_key"), say_order("key_form")});
  return std::string(key.value_or(""));
}

Parsed<OrderIn> order_at(const JsonTree& tree, std::uint32_t index, const std::string& pointer, bool element,
                         std::string_view today) {
  Parsed<OrderIn> parsed;
  if (tree[index].kind != JsonKind::object) {
    parsed.errors.push_back(not_an_object(tree[index].kind, pointer));
    return parsed;
  }
  JsonFields fields(tree, index, pointer, element ? element_names : single_names, parsed.errors);
  OrderIn in;
  SettlementOrder& order = in.order;
  read_order(fields, tree, order);
  const auto obligation = fields.find("obligation_id", false);
  note_as_asked(in, obligation ? tree[*obligation].text : "", today);
  auto past_date = PastDate::refuse;
  read_choice(fields, "past_date", false, past_date_from, "refuse, today", past_date);
  // As if it named none: its day is then that of its window's zone.
  if (past_date == PastDate::today && order.settlement_date < today) order.settlement_date.clear();
  if (element) {
    in.idempotency_key = read_key(fields, "idempotency_key");
    in.former_key = read_key(fields, "former_key");
  }
  if (parsed.errors.empty())
    if (auto refusal = check_order(order)) {
      refusal->field = pointer + refusal->field;
      parsed.errors.push_back(std::move(*refusal));
    }
  if (parsed.errors.empty()) parsed.value = std::move(in);
  return parsed;
}

}  // namespace

Parsed<OrderIn> parse_order(std::string& body, std::string_view today) {
  Parsed<OrderIn> parsed;
  if (const auto* tree = object_of(body, parsed.errors)) return order_at(*tree, 0, "", false, today);
  return parsed;
}

Parsed<BatchIn> parse_batch(std::string& body, std::string_view today) {
  Parsed<BatchIn> parsed;
  const auto parsed_tree = parse_json(body);
  if (!parsed_tree) {
    parsed.errors.push_back(parsed_tree.refusal());
    return parsed;
  }
  const JsonTree& tree = **parsed_tree;
  std::uint32_t list = 0;
  std::string pointer;
  if (tree[0].kind == JsonKind::object) {
    JsonFields fields(tree, 0, "", batch_fields, parsed.errors);
    const auto at = fields.find("orders", true);
    pointer = "/orders";
    if (at && tree[*at].kind != JsonKind::array)
      fields.refuse("orders", {Errc::wrong_type, "",
                               say_request("wrong_type", name_of(tree[*at].kind), say_request("json_array")),
                               say_request("array_of_orders")});
    if (!parsed.errors.empty()) return parsed;
    list = *at;
  }
  BatchIn batch;
  for (auto i = list + 1; i < tree[list].end; i = tree[i].end) {
    if (batch.orders.size() == batch_orders_max) {
      parsed.errors.push_back({Errc::invalid_value, pointer, say_request("too_many_orders"),
                               say_request("orders_count", batch_orders_max)});
      return parsed;
    }
    batch.orders.push_back(order_at(tree, i, order_pointer(batch.orders.size()), true, today));
  }
  if (batch.orders.empty()) {
    parsed.errors.push_back({Errc::invalid_value, pointer, say_request("no_orders"),
                             say_request("orders_count", batch_orders_max)});
    return parsed;
  }
  parsed.value = std::move(batch);
  return parsed;
}

Parsed<FundingIn> parse_funding(std::string& body) {
  Parsed<FundingIn> parsed;
  const auto* tree = object_of(body, parsed.errors);
  if (!tree) return parsed;
  JsonFields fields(*tree, 0, "", funding_fields, parsed.errors);
  const auto unit = read_currency(fields);
  const auto money = read_amount(fields, unit);
  const auto reference = fields.line("reference", false, 1, funding_reference_max);
  const auto value_date = read_date(fields, "value_date", false);
  if (parsed.errors.empty() && money)
    parsed.value = FundingIn{*money, reference.value_or(""), value_date ? to_string(*value_date) : ""};
  return parsed;
}
}  // namespace settled
