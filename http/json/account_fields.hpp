// The fields of an account, each described once. Requests, answers and the OpenAPI schemas come from this
// table.
#pragma once
#include "domain/account.hpp"
#include "domain/written/number_plan.hpp"
#include "http/json/json_fields.hpp"
#include "http/json/json_in.hpp"

#include <span>

namespace settled {

struct AccountField {
  /// A request while it is read. The fields above this one have been read.
  struct Reading {
    JsonFields& fields;
    const NumberPlans& plans;
    Account account = {};
    std::optional<Currency> currency = {};  // nothing: it is missing or wrong
  };
  std::string_view name;
  std::string_view schema;               // JSON Schema in an answer
  std::string_view request_schema = {};  // if it is another one in a request
  bool required = false;                 // in each answer and, if it has `read`, in each request
  /// Null: a request cannot have this field.
  void (*read)(Reading& in, std::string_view name) = nullptr;
  void (*write)(std::string& out, std::string_view name, const Account& account) = nullptr;
};
/// In the order of an answer.
std::span<const AccountField> account_fields();

Parsed<Account> parse_account(std::string& body, const NumberPlans& plans = known_number_plans());
std::string account_json(const Account& account);

}  // namespace settled
