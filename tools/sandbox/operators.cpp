#include "tools/sandbox/operators.hpp"

#include "domain/written/written_amount.hpp"
#include "security/hmac.hpp"
#include "text/json/json_value.hpp"
#include "tools/sandbox/customer.hpp"

#include <algorithm>
#include <utility>

namespace settled::sandbox {

std::string Tokens::issue() {
  const auto now = std::chrono::steady_clock::now();
  std::erase_if(ends_, [now](const auto& one) { return one.second < now; });
  auto token = random_hex(24);
  ends_.emplace(token, now + lasts_);
  return token;
}

bool Tokens::accepts(const Request& request) const {
  constexpr std::string_view scheme = "Bearer ";
  const auto header = request.header("authorization");
  if (!header.starts_with(scheme)) return false;
  const auto at = ends_.find(header.substr(scheme.size()));
  return at != ends_.end() && std::chrono::steady_clock::now() < at->second;
}

std::string text_at(const JsonValue& object, std::string_view path) {
  const JsonValue* value = &object;
  while (value && !path.empty()) {
    const auto name = path.substr(0, path.find('.'));
    path.remove_prefix(std::min(name.size() + 1, path.size()));
    value = value->member(name);
  }
  const bool simple =
      value && (value->kind == JsonValue::Kind::text || value->kind == JsonValue::Kind::number);
  return simple ? value->text : std::string();
}

std::optional<Order> wallet_order(std::string_view brand, std::string reference, std::string phone,
                                  bool collects, const std::string& amount, const std::string& currency) {
  const auto known = currency_from(currency);
  const auto money = known ? positive_amount(amount, *known) : Result<Money>(known.refusal());
  if (!money) return std::nullopt;
  Order order{.reference = std::move(reference),
              .amount = *money,
              .debtor_bank = {},
              .creditor_bank = {},
              .settlement_date = {},
              .method = {}};
  (collects ? order.debtor_bank : order.creditor_bank) = operator_of(brand, phone);
  order.collects = collects;
  order.wallet = std::move(phone);
  return order;
}

std::string money_at(const Bank& bank, const std::string& operator_code, Currency currency) {
  return format_amount(
      std::max<std::int64_t>(0, operator_balance_at_first - bank.given_to(operator_code, currency)),
      currency);
}
}  // namespace settled::sandbox
