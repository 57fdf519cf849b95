#include "domain/recovery/recovery_records.hpp"

#include "domain/compliance/compliance_records.hpp"
#include "domain/records/decisions.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/record_fields.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/house/nettings.hpp"

#include <algorithm>

namespace settled {
namespace {
/// A restore sets such a record, or one person does. Two people remove it.
constexpr RecordType hold_type(std::string_view name, std::string_view purpose) noexcept {
  return {.name = name,
          .purpose = purpose,
          .check = [](const RecordCheck&) {},
          .changed_with = Scope::operations_write,
          .widens = [](const Record& change, const Records&) { return change.removed(); },
          .is_a_limit = true,
          .at_once = true};
}

constexpr RecordType decision_type(std::string_view name, std::string_view purpose,
                                   void (*check)(const RecordCheck&), std::span<const Field> fields,
                                   Scope scope = Scope::operations_write) noexcept {
  return {.name = name,
          .purpose = purpose,
          .check = check,
          .fields = fields,
          .changed_with = scope,
          .two_people = true,
          .at_once = true};
}

/// Stored records of such a kind still waive their items. No new one is written.
constexpr RecordType stored_waiver_type(std::string_view name, std::string_view purpose) noexcept {
  RecordType type = decision_type(name, purpose, [](const RecordCheck&) {}, {});
  type.changed_at = "PUT /api/v1/records/recovery_decision/{name}";
  return type;
}

std::set<std::string> read_item_ids(JsonFields& fields, const std::string& name) {
  std::set<std::string> ids;
  const JsonValue* list = fields.find(name, false, JsonValue::Kind::array);
  for (std::size_t n = 0; list && n < list->below.size(); ++n)
    if (fields.is(list->below[n], name + '/' + std::to_string(n), JsonValue::Kind::text))
      ids.insert(list->below[n].text);
  return ids;
}

RecoveryDecision read_recovery_decision(const JsonValue& value, std::vector<Refusal>& problems) {
  JsonFields fields(value, "", names_of(record_fields::recovery_decision), problems);
  RecoveryDecision decision{.replay = read_item_ids(fields, "replay"),
                            .waive = read_item_ids(fields, "waive"),
                            .cancel = read_item_ids(fields, "cancel")};
  if (const JsonValue* bookings = fields.find("book", false, JsonValue::Kind::object))
    for (const JsonValue& one : bookings->below) {
      const auto account = AccountId::from(one.text);
      if (!account && one.text != to_suspense)
        fields.refuse_word("book/" + one.name, one.text, verbatim("acc_…, suspense"));
      decision.book[one.name] = account.value_or(AccountId{});
    }
  if (const JsonValue* skipped = fields.find("skipped", false, JsonValue::Kind::object))
    for (const JsonValue& one : skipped->below) decision.skipped[one.name] = one.text;
  return decision;
}

bool is_in_effect(const Record* hold) { return hold->value != idle_netting_hold; }
}  // namespace

constinit const RecordType merchant_hold_type =
    hold_type("merchant_hold", "customers' money stays until the recovery from a restore is signed off");
constinit const RecordType netting_hold_type = hold_type(
    "netting_hold", "nothing is sent until a settlement bank has named the nettings that a restore has lost");
constinit const RecordType recovery_decision_type = decision_type(
    "recovery_decision", "what becomes of payments that a restore has lost",
    [](const RecordCheck& check) { read_recovery_decision(check.value, check.problems); },
    record_fields::recovery_decision);
constinit const RecordType lost_transfers_type =
    stored_waiver_type("lost_transfers", "transfers that a restore has lost, and that need not come again");
constinit const RecordType lost_payment_type = stored_waiver_type(
    "lost_payment", "a payment that a restore has lost, and that people have booked by hand");
constinit const RecordType lost_request_type = decision_type(
    "lost_request", "a netting that a restore has lost, and that may be booked again",
    [](const RecordCheck&) {}, {}, Scope::compliance_write);

std::string merchant_hold(const Records& records) {
  const auto holds = records.in_force(merchant_hold_type.name, at_any_time);
  return holds.empty() ? "" : std::ranges::max(holds, {}, &Record::at)->name;
}

std::optional<Refusal> netting_hold(const Records& records) {
  const auto holds = records.in_force(netting_hold_type.name, at_any_time);
  const auto hold = std::ranges::find_if(holds, is_in_effect);
  if (hold == holds.end()) return std::nullopt;
  return Refusal{Errc::account_unavailable, "", say_netting("nettings_may_be_lost", (*hold)->name),
                 say_compliance("same_key_later")};
}

std::vector<const Record*> recovery_holds(const Records& records) {
  auto all = records.in_force(freeze_type.name, at_any_time);
  std::erase_if(all, [](const Record* freeze) { return !freeze->name.starts_with(restore_freeze_prefix); });
  for (const RecordType* type : {&netting_hold_type, &merchant_hold_type})
    std::ranges::copy(records.in_force(type->name, at_any_time), std::back_inserter(all));
  return all;
}

bool has_recovery_hold(const Records& records) {
  return !merchant_hold(records).empty() || std::ranges::any_of(recovery_holds(records), is_in_effect);
}

bool is_decided_by_recovery(std::string_view kind) {
  return kind == merchant_hold_type.name || kind == recovery_decision_type.name;
}

bool is_of_recovery(const Record& proposal) {
  return proposal.kind == (proposal.removed() ? merchant_hold_type.name : recovery_decision_type.name);
}

RecoveryDecision recovery_decision_from(const Record& record) {
  std::vector<Refusal> none;
  return read_recovery_decision(json_value_from(record.value).value(), none);
}

}  // namespace settled
