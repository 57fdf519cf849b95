#include "domain/rules/rule_records.hpp"

#include "domain/calendars/default_windows.hpp"
#include "domain/records/json_fields.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
template <auto read>
void check_form(const RecordCheck& check) {
  read(check.value, check.name, check.problems);
}

BankProfile name_and_status(JsonFields& fields, std::string bic) {
  BankProfile bank;
  bank.bic = std::move(bic);
  if (const auto* name = fields.find("name", false, JsonValue::Kind::text); name && !name->text.empty())
    bank.name = fields.text("name", false);
  bank.status = fields.choice("status", true, bank_status_from, "active, suspended").value_or(bank.status);
  return bank;
}

/// A rule holds at once. So its newest version counts, even if the clock was set back.
template <class Take>
void for_each_rule(const Records& records, const RecordType& type, Take take) {
  for (const auto name : records.names(type.name)) {
    const auto versions = records.history(type.name, name);
    const auto newest = std::find_if(versions.rbegin(), versions.rend(),
                                     [](const Record& one) { return one.state == RecordState::in_force; });
    if (newest != versions.rend() && !newest->removed()) take(*newest);
  }
}
}  // namespace

const RecordType window_type{.name = "window",
                             .purpose = "when orders of a currency and method are sent",
                             .check = check_form<read_window>,
                             .two_people = true,
                             .at_once = true,
                             .changed_at = "/api/v1/windows/{name}"};
const RecordType calendar_type{.name = "calendar",
                               .purpose = "the holidays on which a window is closed",
                               .check = check_form<read_calendar>,
                               .two_people = true,
                               .at_once = true,
                               .changed_at = "/api/v1/calendars/{name}"};
const RecordType bank_type{.name = "bank",
                           .purpose = "the name of a bank, what it takes, and whether it is suspended",
                           .check = check_form<read_bank_profile>,
                           .two_people = true,
                           .at_once = true,
                           .changed_at = "/api/v1/banks/{bic}"};

bool is_rule(std::string_view kind) {
  return kind == window_type.name || kind == calendar_type.name || kind == bank_type.name;
}

Rules rules_from(const Records& records) {
  Rules rules;
  for_each_rule(records, window_type,
                [&](const Record& one) { rules.windows.push_back(read_recorded(one, read_window)); });
  for_each_rule(records, calendar_type,
                [&](const Record& one) { rules.calendars.push_back(read_recorded(one, read_calendar)); });
  for_each_rule(records, bank_type, [&](const Record& one) {
    rules.banks.emplace(one.name, read_recorded(one, read_bank_profile));
  });
  return rules;
}

std::vector<Record> default_rule_records(Micros now) {
  std::vector<Record> all;
  const auto add = [&](const RecordType& type, const auto& rule) {
    all.push_back({.kind = std::string(type.name),
                   .name = rule.name,
                   .version = 1,
                   .value = value_of(rule),
                   .valid_from = now,
                   .changed_by = "settled",
                   .reason = "comes with the program",
                   .at = now});
  };
  for (const auto& window : default_windows()) add(window_type, window);
  for (const auto& calendar : default_calendars()) add(calendar_type, calendar);
  return all;
}

BankProfile read_bank(const JsonValue& object, std::string bic, std::vector<Refusal>& problems) {
  JsonFields fields(object, "", {"name", "status"}, problems);
  return name_and_status(fields, std::move(bic));
}

BankProfile read_bank_profile(const JsonValue& object, std::string bic, std::vector<Refusal>& problems) {
  JsonFields fields(object, "", {"name", "status", "supported_rails", "currencies"}, problems);
  auto bank = name_and_status(fields, std::move(bic));
  if (const auto* rails = fields.find("supported_rails", false, JsonValue::Kind::array))
    for (const JsonValue& one : rails->below) {
      if (const auto method = method_from(one.text))
        bank.supported_rails.emplace_back(to_string(*method));
      else
        fields.refuse_word("supported_rails", one.text, verbatim("SWIFT, SEPA, LOCAL_ACH, MOCK"));
    }
  if (const auto* currencies = fields.find("currencies", false, JsonValue::Kind::array))
    for (const JsonValue& one : currencies->below) {
      if (const auto currency = currency_from(one.text))
        bank.currencies.emplace_back(currency->code());
      else
        fields.refuse("currencies", currency.refusal());
    }
  return bank;
}

std::string value_of(const BankProfile& bank) {
  JsonObject value;
  value.text("name", bank.name).text("status", to_string(bank.status));
  if (!bank.supported_rails.empty()) value.raw("supported_rails", json_strings(bank.supported_rails));
  if (!bank.currencies.empty()) value.raw("currencies", json_strings(bank.currencies));
  return value.done();
}
}  // namespace settled
