#include "domain/access/rate_limit.hpp"

#include "domain/access/access.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"

#include <limits>

namespace settled {
namespace {
constexpr std::string_view for_all_clients = "@clients", for_failed_sign_ins = "@failed-sign-ins";

RequestRate read_request_rate(const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::rate_limit), problems);
  return {fields.whole("requests", true, 1, 100'000'000).value_or(1),
          fields.whole("seconds", true, 1, 86'400).value_or(1)};
}

void check_rate_limit(const RecordCheck& check) {
  if (check.name != for_all_clients && check.name != for_failed_sign_ins && !is_built_in(check.name) &&
      !check.records.in_force(client_type.name, check.name, check.now))
    check.problems.push_back({Errc::invalid_value, "", say_request("no_client", excerpt(check.name)),
                              say_access("rate_limit_names")});
  read_request_rate(check.value, check.problems);
}
}  // namespace

const RecordType rate_limit_type{
    .name = "rate_limit",
    .purpose = "how many requests a client may send, or how many sign-ins may fail",
    .check = check_rate_limit,
    .fields = record_fields::rate_limit,
    .changed_with = Scope::clients_write,
    .at_once = true};

RateLimits rate_limits(const Records& records) {
  RateLimits limits;
  std::vector<Refusal> none;
  for (const Record* record : records.in_force(rate_limit_type.name, std::numeric_limits<Micros>::max())) {
    const auto rate = read_request_rate(json_value_from(record->value).value_or(JsonValue{}), none);
    if (record->name == for_all_clients)
      limits.of_clients = rate;
    else if (record->name == for_failed_sign_ins)
      limits.failed_sign_ins = rate;
    else
      limits.own.emplace(record->name, rate);
  }
  return limits;
}
}  // namespace settled
