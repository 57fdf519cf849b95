#include "domain/nettings/restored_nettings.hpp"

#include "domain/compliance/compliance_records.hpp"
#include "domain/nettings/netting_decision.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/restore_hold.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/house/nettings.hpp"

#include <algorithm>

namespace settled {

constinit const RecordType netting_hold_type = restore_hold_type(
    "netting_hold", "nothing is sent until a settlement bank has named the nettings that a restore has lost");

std::optional<Refusal> netting_hold(const Records& records) {
  const auto holds = records.in_force(netting_hold_type.name, at_any_time);
  if (holds.empty()) return std::nullopt;
  return Refusal{Errc::account_unavailable, "", say_netting("nettings_may_be_lost", holds.front()->name),
                 say_compliance("same_key_later")};
}

bool is_from_before_a_hold_ended(const Record& proposal, const Records& records) {
  return std::ranges::any_of(records.names(netting_hold_type.name), [&](std::string_view name) {
    const Record& last = records.history(netting_hold_type.name, name).back();
    return last.state == RecordState::in_force && last.at > proposal.at;
  });
}

bool may_have_instructed(const Record& record) {
  return record.kind == netting_decision_type.name &&
         !text_of(json_value_from(record.value).value_or(JsonValue{}), "settlement_bank").empty();
}

void stop_after_restore(NettingRun& run) {
  run.bank.connector.clear();
  for (NettingInstruction& one : run.instructions)
    if (one.state == InstructionState::waiting) one.state = InstructionState::sent;
  run.stop("a backup was restored: ask the bank");
}

bool sends_nothing(const NettingRun& run) {
  return run.at_a_bank() && run.bank.message != NettingMessage::sheet && run.bank.connector.empty();
}

}  // namespace settled
