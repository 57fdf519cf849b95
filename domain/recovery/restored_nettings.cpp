#include "domain/recovery/restored_nettings.hpp"

#include "domain/nettings/netting_decision.hpp"
#include "domain/records/json_fields.hpp"

#include <algorithm>

namespace settled {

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
