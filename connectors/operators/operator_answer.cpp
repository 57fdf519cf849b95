#include "connectors/operators/operator_answer.hpp"

#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::size_t longest = 512;

/// Null if there is no such member, or if there are two.
const JsonValue* only_member(const JsonValue& object, std::string_view name) {
  const JsonValue* found = object.member(name);
  const auto same = [name](const JsonValue& one) { return one.name == name; };
  return found && std::count_if(object.below.begin(), object.below.end(), same) == 1 ? found : nullptr;
}
}  // namespace

OperatorAnswer::OperatorAnswer(std::string_view body) : root_(json_value_from(body)) {
  if (root_ && root_->kind != JsonValue::Kind::object) root_.reset();
}

std::string OperatorAnswer::at(std::string_view path) const {
  const JsonValue* value = root_ ? &*root_ : nullptr;
  while (value && !path.empty()) {
    const auto name = path.substr(0, path.find('.'));
    path.remove_prefix(std::min(name.size() + 1, path.size()));
    value = only_member(*value, name);
  }
  const bool simple =
      value && (value->kind == JsonValue::Kind::text || value->kind == JsonValue::Kind::number);
  return simple && value->text.size() <= longest && !has_control(value->text) ? value->text : std::string();
}

bool same_money(std::string amount, std::string_view currency, const Money& money) {
  if (amount.find('.') != std::string::npos) {
    amount.erase(amount.find_last_not_of('0') + 1);
    if (amount.ends_with('.')) amount.pop_back();
  }
  const auto minor = parse_amount(amount, money.currency);
  return minor && *minor == money.minor && currency == money.currency.code();
}
}  // namespace settled
