// What we know of banks: their names, and which are suspended.
#include "domain/bank.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/rule_changes.hpp"

namespace settled {
namespace {
void bank_shape(Shape out, const BankProfile& bank) {
  out.named("Bank");
  out.text("bic", bank.bic, {.as = "Bic"});
  out.text("name", bank.name);
  out.text("status", to_string(bank.status), {.one_of = "active|suspended"});
}

Task list_banks(Call& call) {
  query_of(call);
  return ask_rules([](PendingRequest& asker, const Rules& rules) {
    answer_list(asker, rules.banks, [](Shape out, const auto& entry) { bank_shape(out, entry.second); });
  });
}

Task put_bank(Call& call) {
  auto bic = bank_or_operator_from(call.slot());
  if (!bic) {
    bic.refusal().field = "path:bic";
    call.errors.push_back(std::move(bic.refusal()));
    return {};
  }
  const auto bank = body_of(call, parse_bank(call.request.body, std::move(*bic)));
  if (!bank) return {};
  return change_rules(
      call, bank_type, bank->bic, {.put_bank = *bank},
      [bank = *bank](PendingRequest& asker, const Rules&) { answer_with(asker, 200, bank_shape, bank); });
}
}  // namespace

Resource bank_resource() {
  return {.schemas = R"json({
"BankChange": {"type": "object", "additionalProperties": false, "required": ["status"], "properties": {
  "name": {"type": "string", "maxLength": 140}, "status": {"enum": ["active", "suspended"]}}}
})json",
          .shapes = {described<bank_shape>},
          .lists = {{"Banks", "Bank"}},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/banks",
               .summary = "What is known of banks",
               .needs = Scope::settings_read,
               .answer = "Banks",
               .read = list_banks,
               .whole_list = true},
              {.method = "PUT",
               .pattern = "/api/v1/banks/{bic}",
               .summary = "Name, suspend or admit a bank",
               .needs = Scope::settings_write,
               .control = Control::two_people,
               .body = "BankChange",
               .answer = "Bank",
               .other_answers = {waits_for_second_person()},
               .read = put_bank},
          }};
}
}  // namespace settled
