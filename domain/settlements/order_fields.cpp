#include "domain/settlements/order_fields.hpp"

#include "domain/bank.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/written/written_amount.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
using Form = OrderField::Form;
using Shown = OrderField::Shown;
using Order = SettlementOrder;
using Wrong = std::optional<Refusal>;
constexpr std::size_t metadata_bytes_max = 4096;

Refusal not_known(std::string_view text, std::string_view allowed) {
  return {Errc::invalid_value, "", say("not_allowed", excerpt(text)), verbatim(std::string(allowed))};
}

/// Reads a line of 1 to `most` characters.
template <std::string Order::*member, std::size_t most>
Wrong read_line(Order& order, std::string_view text) {
  if (auto wrong = check_line(text, 1, most)) return wrong;
  order.*member = text;
  return std::nullopt;
}

/// "G-401 " is the obligation "G-401".
Wrong read_obligation(Order& order, std::string_view text) {
  return read_line<&Order::obligation_id, 64>(order,
                                              hidden_in(text).empty() ? without_outer_blanks(text) : text);
}

template <Party Order::*side>
Wrong read_bic(Order& order, std::string_view text) {
  auto bic = bic_from(text);
  if (!bic) return std::move(bic.refusal());
  (order.*side).bank = std::move(*bic);
  return std::nullopt;
}

/// Reads one of a list of words. `allowed` is a function, because a text cannot be a template argument.
template <auto member, auto from, std::string_view (*allowed)()>
Wrong read_word(Order& order, std::string_view text) {
  const auto found = from(text);
  if (!found) return not_known(text, allowed());
  order.*member = *found;
  return std::nullopt;
}
std::string_view priorities() { return "NORMAL, HIGH, URGENT"; }
std::string_view methods() { return "SWIFT, SEPA, LOCAL_ACH, MOCK"; }
std::string_view wishes() { return "queue, refuse"; }

/// Clients order these two kinds here. The ledger opens the others, or they have a route of their own.
Wrong read_kind(Order& order, std::string_view text) {
  if (text != "settlement" && text != "collection") return not_known(text, "settlement or collection");
  order.flow = text == "collection" ? Flow::bank_collection : Flow::between_banks;
  return std::nullopt;
}

Wrong read_amount(Order& order, std::string_view text) {
  auto amount = positive_amount(text, order.amount.currency);
  if (!amount) return std::move(amount.refusal());
  order.amount = *amount;
  return std::nullopt;
}

Wrong read_currency(Order& order, std::string_view text) {
  auto currency = currency_from(text);
  if (!currency) return std::move(currency.refusal());
  order.amount.currency = *currency;
  return std::nullopt;
}

Wrong read_date(Order& order, std::string_view text) {
  order.settlement_date = text;
  if (valid_date(text)) return std::nullopt;
  return Refusal{Errc::invalid_value, "", say_order("not_a_day", excerpt(text)), say_order("day_form")};
}

/// Spreadsheets write TRUE, and those in French VRAI.
Wrong read_repeat(Order& order, std::string_view text) {
  std::string word(text);
  for (char& c : word) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
  constexpr std::array<std::string_view, 4> yes{"true", "yes", "vrai", "oui"},
      no{"false", "no", "faux", "non"};
  order.allow_repeat = std::ranges::find(yes, word) != yes.end();
  if (order.allow_repeat || std::ranges::find(no, word) != no.end()) return std::nullopt;
  return Refusal{Errc::invalid_value, "", say("not_allowed", excerpt(text)), say_request("yes_or_no")};
}

/// REQUIRES: `text` is a JSON object.
Wrong read_metadata(Order& order, std::string_view text) {
  if (text.size() > metadata_bytes_max)
    return Refusal{Errc::invalid_value, "", say_order("metadata_size", text.size()),
                   say_order("at_most_bytes", metadata_bytes_max)};
  if (text != "{}") order.metadata = text;
  return std::nullopt;
}

template <std::string Order::*member>
std::string plain(const Order& order) {
  return order.*member;
}
template <Party Order::*side>
std::string bank_of(const Order& order) {
  return bank_field(order, order.*side);
}
template <auto member>
std::string word(const Order& order) {
  return std::string(to_string(order.*member));
}

constexpr std::array fields{
    OrderField{.name = "obligation_id",
               .schema = R"({"type": "string", "minLength": 1, "maxLength": 64})",
               .required = true,
               .read = read_obligation,
               .text = plain<&Order::obligation_id>},
    OrderField{.name = "from_bank",
               .schema = R"({"$ref": "#/components/schemas/Bic"})",
               .required = true,
               .read = read_bic<&Order::payer>,
               .text = bank_of<&Order::payer>},
    OrderField{.name = "to_bank",
               .schema = R"({"$ref": "#/components/schemas/Bic"})",
               .required = true,
               .read = read_bic<&Order::payee>,
               .text = bank_of<&Order::payee>},
    OrderField{.name = "amount",
               .schema = R"({"$ref": "#/components/schemas/Amount"})",
               .form = Form::amount,
               .required = true,
               .read = read_amount,
               .text = [](const Order& o) { return format_amount(o.amount.minor, o.amount.currency); }},
    OrderField{.name = "currency",
               .schema = R"({"$ref": "#/components/schemas/Currency"})",
               .required = true,
               .read = read_currency,
               .text = [](const Order& o) { return std::string(o.amount.currency.code()); }},
    OrderField{.name = "settlement_date",
               .schema =
                   R"({"type": "string", "format": "date", "description": "The payment goes into no session )"
                   R"(before this day. At most 365 days ahead. Without it: the next session."})",
               .read = read_date,
               .text = plain<&Order::settlement_date>},
    OrderField{.name = "priority",
               .schema = R"({"$ref": "#/components/schemas/Priority"})",
               .read = read_word<&Order::priority, priority_from, priorities>,
               .text = word<&Order::priority>},
    OrderField{.name = "method",
               .schema = R"({"$ref": "#/components/schemas/Method"})",
               .read = read_word<&Order::method, method_from, methods>,
               .text = word<&Order::method>},
    OrderField{
        .name = "metadata",
        .schema =
            R"({"type": "object", "description": "Your own data, at most 4096 bytes. All texts in it are )"
            R"(compared with the blocked parties."})",
        .form = Form::object,
        .screened = true,
        .read = read_metadata,
        .text = plain<&Order::metadata>},
    OrderField{.name = "purpose",
               .schema =
                   R"({"type": "string", "minLength": 1, "maxLength": 140, "description": "Why the money is )"
                   R"(paid. The bank passes it on to the payee."})",
               .shown = Shown::if_given,
               .screened = true,
               .read = read_line<&Order::purpose, 140>,
               .text = plain<&Order::purpose>},
    OrderField{
        .name = "kind",
        .schema =
            R"({"enum": ["settlement", "collection"], "default": "settlement", "description": )"
            R"("settlement: the payer's bank pays from its account here. collection: the money is first )"
            R"(collected at the payer's bank, and then paid to the payee's. If that fails, it goes back."})",
        .shown = Shown::if_given,
        .read = read_kind,
        .text =
            [](const Order& o) {
              return o.kind() == OrderKind::settlement ? std::string() : std::string(to_string(o.kind()));
            }},
    OrderField{
        .name = "outside_window",
        .schema = R"({"enum": ["queue", "refuse"], "description": "When the window is closed: wait until it )"
                  R"(opens, or refuse the order. Without it, the institution's policy decides."})",
        .shown = Shown::never,
        .read = read_word<&Order::outside_window, otherwise_from, wishes>,
        .text = word<&Order::outside_window>},
    OrderField{
        .name = "insufficient_funds",
        .schema =
            R"({"enum": ["queue", "refuse"], "description": "When an account cannot pay now: wait until )"
            R"(the cut-off, or fail. Without it, the institution's policy decides."})",
        .shown = Shown::never,
        .read = read_word<&Order::insufficient_funds, otherwise_from, wishes>,
        .text = word<&Order::insufficient_funds>},
    OrderField{
        .name = "allow_repeat",
        .schema = R"({"type": "boolean", "description": "True: one of several payments for its obligation. )"
                  R"(Otherwise an obligation is paid once: a second order is refused while the first one is )"
                  R"(open or paid."})",
        .form = Form::flag,
        .shown = Shown::never,
        .read = read_repeat,
        .text = [](const Order& o) { return std::string(o.allow_repeat ? "true" : ""); }},
};

std::size_t place_of(std::string_view name) {
  const auto at = std::ranges::find(fields, name, &OrderField::name);
  ensure(at != fields.end(), "an order has this field");
  return static_cast<std::size_t>(at - fields.begin());
}
}  // namespace

std::span<const OrderField> order_fields() { return fields; }
const OrderField& order_field(std::string_view name) { return fields.at(place_of(name)); }

std::string compared(const OrderField& field, const SettlementOrder& order) {
  return field.form == Form::amount ? std::to_string(order.amount.minor) : field.text(order);
}

Text order_difference(const SettlementOrder& recorded, const SettlementOrder& asked) {
  std::string names;
  for (const OrderField& field : fields) {
    // Not compared: the record has a date even if the request had none.
    if (field.shown == Shown::never || field.name == "settlement_date") continue;
    if (compared(field, recorded) != compared(field, asked))
      names.append(names.empty() ? "" : ", ").append(field.name);
  }
  return names.empty() ? say_order("date_or_wishes") : verbatim(std::move(names));
}

std::optional<Refusal> check_line(std::string_view text, std::size_t least, std::size_t most) {
  const auto refuse = [&](Text detail) {
    return Refusal{Errc::invalid_value, "", std::move(detail), say("printable_characters", least, most)};
  };
  const auto characters = character_count(text);
  if (characters < least || characters > most) return refuse(say("text_length", characters));
  if (auto hidden = hidden_in(text); !hidden.empty()) return refuse(std::move(hidden));
  return std::nullopt;
}

std::string& OrderText::operator[](std::string_view name) { return values_[place_of(name)]; }

Result<SettlementOrder> OrderText::order() const {
  SettlementOrder order;
  auto wrong = read(order);
  if (!wrong.empty()) return std::move(wrong.front());
  return order;
}

std::vector<Refusal> OrderText::read(SettlementOrder& order) const {
  std::vector<Refusal> all;
  const auto add = [&](std::string_view field, Refusal refusal) {
    refusal.field = field;
    all.push_back(std::move(refusal));
  };
  for (std::size_t i = 0; i < fields.size(); ++i)
    if (fields[i].required && values_[i].empty())
      add(fields[i].name, {Errc::missing_field, "", say("field_empty")});
  const auto read_one = [&](std::size_t i) -> std::optional<Refusal> {
    if (values_[i].empty()) return std::nullopt;
    if (!valid_utf8(values_[i])) return Refusal{Errc::invalid_value, "", say("not_utf8"), say("utf8_text")};
    return fields[i].read(order, values_[i]);
  };
  static const auto currency = place_of("currency");
  bool has_currency = !values_[currency].empty();
  if (auto wrong = read_one(currency)) {
    has_currency = false;
    add("currency", std::move(*wrong));
  }
  for (std::size_t i = 0; i < fields.size(); ++i) {
    if (i == currency) continue;
    auto wrong = read_one(i);
    // Without its currency nobody knows how many decimals an amount may have.
    if (wrong && (has_currency || fields[i].form != Form::amount || wrong->code == Errc::invalid_value))
      add(fields[i].name, std::move(*wrong));
  }
  if (all.empty())
    if (auto wrong = check_order(order)) add("to_bank", std::move(*wrong));
  return all;
}
}  // namespace settled
