#include "connectors/operators/operator_answer.hpp"

#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::size_t longest_word = 512;

/// Null if there is no such member, or if there are two.
const JsonValue* only_member(const JsonValue& object, std::string_view name) {
  const JsonValue* found = object.member(name);
  const auto same = [name](const JsonValue& one) { return one.name == name; };
  return found && std::count_if(object.below.begin(), object.below.end(), same) == 1 ? found : nullptr;
}

std::string without_last_zeros(std::string amount) {
  if (amount.find('.') == std::string::npos) return amount;
  amount.erase(amount.find_last_not_of('0') + 1);
  if (amount.ends_with('.')) amount.pop_back();
  return amount;
}
}  // namespace

OperatorAnswer::OperatorAnswer(std::string_view body) : root_(json_value_from(body)) {
  if (root_ && root_->kind != JsonValue::Kind::object) root_.reset();
}

const JsonValue* OperatorAnswer::find(std::string_view path) const {
  const JsonValue* value = root_ ? &*root_ : nullptr;
  while (value && !path.empty()) {
    const auto name = path.substr(0, path.find('.'));
    path.remove_prefix(std::min(name.size() + 1, path.size()));
    value = only_member(*value, name);
  }
  return value;
}

bool OperatorAnswer::hides(std::string_view path) const {
  return find(path) && find(path)->kind == JsonValue::Kind::text && find(path)->text != at(path);
}

std::string OperatorAnswer::at(std::string_view path) const {
  const JsonValue* value = find(path);
  const bool simple =
      value && (value->kind == JsonValue::Kind::text || value->kind == JsonValue::Kind::number);
  return simple && value->text.size() <= longest_word && !has_control(value->text) ? value->text
                                                                                   : std::string();
}

std::optional<std::vector<OperatorAnswer>> OperatorAnswer::list(std::string_view name) const {
  const JsonValue* found = root_ ? only_member(*root_, name) : nullptr;
  if (!found || found->kind != JsonValue::Kind::array) return std::nullopt;
  return std::vector<OperatorAnswer>(found->below.begin(), found->below.end());
}

std::string shortest_amount(const Money& money) {
  return without_last_zeros(format_amount(money.minor, money.currency));
}

Result<std::int64_t> minor_units_of(std::string amount, Currency currency) {
  return parse_signed_amount(without_last_zeros(std::move(amount)), currency);
}

bool same_money(std::string amount, std::string_view currency, const Money& money) {
  const auto minor = minor_units_of(std::move(amount), money.currency);
  return minor && *minor == money.minor && currency == money.currency.code();
}
}  // namespace settled
