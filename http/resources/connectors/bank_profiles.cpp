// Profiles of banks: the records of the kind `bank`, with the rails and currencies that each bank takes.
#include "domain/bank.hpp"
#include "domain/rules/rule_records.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/decisions.hpp"

namespace settled {
namespace {
void profile_shape(Shape out, const BankProfile& bank, const std::vector<ConnectorView>& all) {
  std::vector<std::string> connectors;
  out.named("BankProfile");
  for (const ConnectorView& c : all)
    if (c.banks.empty() ||
        std::any_of(c.banks.begin(), c.banks.end(), [&](const auto& one) { return one_bank(one, bank.bic); }))
      connectors.push_back(c.name);
  out.text("bic", bank.bic);
  out.text("name", bank.name);
  out.text("status", to_string(bank.status), {.one_of = "active|suspended"});
  out.texts("supported_rails", bank.supported_rails);
  out.texts("currencies", bank.currencies);
  out.texts("connectors", connectors, {"Those that name this bank, or every bank."});
}

std::string bic_in_path(Call& call) {
  auto bic = bank_or_operator_from(call.slot());
  if (bic) return *bic;
  bic.refusal().field = "path:bic";
  call.errors.push_back(std::move(bic.refusal()));
  return {};
}

Task show_profiles(Call& call) {
  query_of(call);
  return [bic = call.slot().empty() ? "" : bic_in_path(call)](FrontContext context, const PendingPtr& asker) {
    context.ask<RulesFound>(
        &FrontActors::ledger, ReadRules{}, asker, [=](PendingRequest&, const RulesFound& found) {
          context.ask<ConnectorsFound>(
              &FrontActors::banks, ReadConnectors{}, asker,
              [=](PendingRequest& t, const ConnectorsFound& running) {
                if (bic.empty())
                  return answer_list(t, found.rules.banks, [&](Shape out, const auto& one) {
                    profile_shape(out, one.second, running.connectors);
                  });
                const BankProfile* bank = profile_of(found.rules, bic);
                if (!bank)
                  return t.decline(
                      {Errc::not_found, "path:bic", say_decision("no_such_record", bank_type.name, bic)});
                answer_with(t, 200, profile_shape, *bank, running.connectors);
              });
        });
  };
}

Task change_profile(Call& call) {
  const auto bic = bic_in_path(call);
  const auto bank =
      call.route.takes_body() ? body_of(call, parse_bank_profile(call.request.body, bic)) : std::nullopt;
  return [=, caller = call.acting(), now = call.now](FrontContext context, const PendingPtr& asker) {
    context.ask<RulesFound>(
        &FrontActors::ledger, ReadRules{}, asker, [=](PendingRequest&, const RulesFound& found) {
          const BankProfile* known = profile_of(found.rules, bic);
          change_record(
              {caller, std::string(bank_type.name), known ? known->bic : bic, bank ? value_of(*bank) : ""},
              now)(context, asker);
        });
  };
}
}  // namespace

Resource bank_profile_resource() {
  return {.schemas = R"json({
"BankProfileChange": {"type": "object", "additionalProperties": false, "required": ["status"], "properties": {
  "name": {"type": "string", "maxLength": 140}, "status": {"enum": ["active", "suspended"]},
  "supported_rails": {"type": "array", "items": {"enum": ["SWIFT", "SEPA", "LOCAL_ACH", "MOCK"]}, "description": "An order to this bank by another method is refused. Empty: all."},
  "currencies": {"type": "array", "items": {"type": "string"}, "description": "The same for currencies."}},
  "examples": [{"name": "Banque de Dakar", "status": "active", "supported_rails": ["LOCAL_ACH"], "currencies": ["XOF"]}]}
})json",
          .shapes = {described<profile_shape>},
          .lists = {{"BankProfiles", "BankProfile"}},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/bank-profiles",
               .summary = "The profiles of banks, with their connectors",
               .needs = Scope::settings_read,
               .answer = "BankProfiles",
               .read = show_profiles,
               .whole_list = true},
              {.method = "GET",
               .pattern = "/api/v1/bank-profiles/{bic}",
               .summary = "The profile of one bank",
               .needs = Scope::settings_read,
               .answer = "BankProfile",
               .refusals = {Errc::not_found},
               .read = show_profiles},
              {.method = "PUT",
               .pattern = "/api/v1/bank-profiles/{bic}",
               .summary = "Propose a profile for a bank",
               .needs = Scope::settings_write,
               .control = Control::two_people,
               .body = "BankProfileChange",
               .status = 202,
               .answer = "RecordStory",
               .other_answers = {{200, "It has this profile already", "RecordStory"}},
               .read = change_profile,
               .by_person = true},
              {.method = "DELETE",
               .pattern = "/api/v1/bank-profiles/{bic}",
               .summary = "Propose the removal of a bank's profile",
               .needs = Scope::settings_write,
               .control = Control::two_people,
               .status = 202,
               .answer = "RecordStory",
               .refusals = {Errc::not_found, Errc::invalid_value},
               .read = change_profile,
               .by_person = true},
          }};
}
}  // namespace settled
