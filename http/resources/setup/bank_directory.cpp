// The directory of banks, for all who send orders. The house changes it as a record.
#include "domain/beneficiaries/bank_directory.hpp"

#include "http/call.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
Task show_directory(Call& call) {
  query_of(call);
  const std::string country(call.slot());
  if (auto wrong = check_country_code(country)) {
    wrong->field = "path:country_code";
    call.errors.push_back(std::move(*wrong));
  }
  return ask<RecordsFound>(&FrontActors::ledger, ReadRecords{std::string(bank_directory_type.name), country},
                           [country, now = call.now](PendingRequest& asker, const RecordsFound& found) {
                             const Record* record =
                                 found.records.in_force(bank_directory_type.name, country, now);
                             answer_json(asker, 200, record ? record->value : BankDirectory(country).json());
                           });
}
}  // namespace

Resource bank_directory_resource() {
  return {.schemas = R"json({
"BankDirectory": {"type": "object", "required": ["banks"], "properties": {"banks": {"type": "array", "description": "Empty: the institution has loaded none.",
  "items": {"type": "object", "required": ["code", "bic"], "properties": {
    "code": {"type": "string", "description": "A national account number or clearing number begins with it. The longest one that fits counts."},
    "bic": {"$ref": "#/components/schemas/Bic"}, "name": {"type": "string"}}}}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/bank-directory/{country_code}",
               .summary = "The banks of a country, by their national codes",
               .needs = Scope::windows_read,
               .answer = "BankDirectory",
               .read = show_directory},
          }};
}
}  // namespace settled
