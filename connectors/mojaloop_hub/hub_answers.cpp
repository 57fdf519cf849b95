#include "connectors/mojaloop_hub/hub_answers.hpp"

#include "domain/hub/hub_amount.hpp"
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"

#include <algorithm>
#include <charconv>

namespace settled {
namespace {

/// A number or a text as written; empty if it is absent or something else.
std::string_view word(const JsonValue& object, std::string_view name) {
  const JsonValue* found = object.member(name);
  if (!found || (found->kind != JsonKind::number && found->kind != JsonKind::text)) return {};
  return found->text;
}

/// 0: there is no such number.
std::int64_t number(const JsonValue& object, std::string_view name) {
  const auto text = word(object, name);
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  return error == std::errc{} && end == text.data() + text.size() ? value : 0;
}

/// The items of a member that is an array; none if it is absent.
const std::vector<JsonValue>& items(const JsonValue& object, std::string_view name) {
  static const std::vector<JsonValue> none;
  const JsonValue* found = object.member(name);
  return found && found->kind == JsonKind::array ? found->below : none;
}

bool is_currency_code(std::string_view text) {
  return text.size() == 3 &&
         std::all_of(text.begin(), text.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
}

/// False: the amount cannot be read.
bool read_net(const JsonValue& net, HubAccount& account) {
  const auto code = word(net, "currency"), amount = word(net, "amount");
  const auto currency = currency_from(code);
  // The decimals of a currency that we do not know do not matter: we only look whether the amount is zero.
  const auto exact = hub_amount_from(amount, currency ? *currency : Currency());
  if (!exact || !is_currency_code(code)) return false;
  if (!currency) {
    account.unknown = UnknownMoney{format_exactly(*exact), std::string(code)};
    return true;
  }
  account.net = exact->money;
  account.rest = exact->rest;
  return true;
}

/// Nothing: a part of it cannot be read, and the rest would be a wrong picture.
std::optional<HubAccount> account_from(const JsonValue& account, std::int64_t participant) {
  const auto state = hub_state_from(word(account, "state"));
  const JsonValue* net = account.member("netSettlementAmount");
  HubAccount one{.id = number(account, "id"), .participant = participant, .name = {}};
  if (!state || !net || !read_net(*net, one) || one.id <= 0 || participant <= 0) return std::nullopt;
  one.state = *state;
  return one;
}
}  // namespace

std::optional<HubSettlement> hub_settlement_from(std::string_view json) {
  const auto in = json_value_from(json);
  const auto state = in ? hub_state_from(word(*in, "state")) : std::nullopt;
  if (!state) return std::nullopt;
  HubSettlement settlement{.id = number(*in, "id"),
                           .state = *state,
                           .created_at = time_from(word(*in, "createdDate")).value_or(0),
                           .accounts = {}};
  for (const JsonValue& participant : items(*in, "participants"))
    for (const JsonValue& account : items(participant, "accounts")) {
      auto one = account_from(account, number(participant, "id"));
      if (!one) return std::nullopt;
      settlement.accounts.push_back(std::move(*one));
    }
  if (settlement.id <= 0 || settlement.accounts.empty()) return std::nullopt;
  return settlement;
}

std::optional<std::vector<std::int64_t>> hub_ids_from(std::string_view json) {
  const auto in = json_value_from(json);
  if (!in || in->kind != JsonKind::array) return std::nullopt;
  std::vector<std::int64_t> ids;
  for (const JsonValue& one : in->below)
    if (const auto id = number(one, "id"); id > 0) ids.push_back(id);
  return ids;
}

std::optional<HubNames> hub_names_from(std::string_view json) {
  const auto in = json_value_from(json);
  if (!in || in->kind != JsonKind::array) return std::nullopt;
  HubNames names;
  for (const JsonValue& participant : in->below)
    for (const JsonValue& account : items(participant, "accounts"))
      if (const auto id = number(account, "id"); id > 0) names.emplace(id, word(participant, "name"));
  return names;
}

std::optional<HubError> hub_error_from(std::string_view json) {
  const auto in = json_value_from(json);
  const JsonValue* error = in ? in->member("errorInformation") : nullptr;
  if (!error) return std::nullopt;
  return HubError{std::string(word(*error, "errorCode")), std::string(word(*error, "errorDescription"))};
}

std::string refused_accounts(std::string_view json) {
  std::string all;
  const auto in = json_value_from(json);
  if (!in) return all;
  for (const JsonValue& participant : items(*in, "participants"))
    for (const JsonValue& account : items(participant, "accounts"))
      if (const JsonValue* error = account.member("errorInformation"))
        all.append(all.empty() ? "account " : ", account ")
            .append(word(account, "id"))
            .append(": ")
            .append(word(*error, "errorDescription"));
  return all;
}

std::string to_json(const HubStep& step) {
  std::vector<std::int64_t> participants;
  for (const auto& one : step.accounts)
    if (std::find(participants.begin(), participants.end(), one.participant) == participants.end())
      participants.push_back(one.participant);
  JsonObject out;
  out.list("participants", participants, [&](std::int64_t participant) {
    auto own = step.accounts;
    std::erase_if(own, [&](const auto& one) { return one.participant != participant; });
    out.number("id", participant).list("accounts", own, [&](const auto& one) {
      out.number("id", one.id).text("state", to_string(step.to));
      out.text("reason", one.reference.empty() ? "nothing to settle" : "settled outside the hub");
      out.text_if_given("externalReference", one.reference);
    });
  });
  return out.done();
}
}  // namespace settled
