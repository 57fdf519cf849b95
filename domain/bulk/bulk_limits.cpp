#include "domain/bulk/bulk_limits.hpp"

#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "text/catalogue/accounts.hpp"

namespace settled {
namespace {
std::int64_t limit_from(Currency currency, const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::bulk_limits), problems);
  const auto text = fields.text("one_person_max", true, 20);
  if (text.empty()) return 0;
  const auto minor = parse_amount(text, currency);
  if (!minor) fields.refuse("one_person_max", minor.refusal());
  return minor ? *minor : 0;
}

void check_limits(const RecordCheck& check) {
  if (const auto currency = currency_from(check.name))
    limit_from(*currency, check.value, check.problems);
  else
    check.problems.push_back(
        {currency.refusal().code, "path:name", currency.refusal().detail, say_account("schedule_currency")});
}
}  // namespace

const RecordType bulk_limits_type{
    .name = "bulk_limits",
    .purpose = "up to which sum one person may upload and approve a file of payments",
    .check = check_limits,
    .fields = record_fields::bulk_limits,
    .two_people = true};

std::optional<std::int64_t> bulk_alone_max(const Records& records, Currency currency, Micros now) {
  const Record* found = records.in_force(bulk_limits_type.name, currency.code(), now);
  if (!found) return std::nullopt;
  std::vector<Refusal> problems;
  const auto limit = limit_from(currency, json_value_from(found->value).value_or(JsonValue{}), problems);
  ensure(problems.empty(), "a recorded limit was checked");
  return limit;
}
}  // namespace settled
