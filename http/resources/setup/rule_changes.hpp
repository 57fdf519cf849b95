// Windows, calendars and banks are rules. The ledger keeps them; the intake checks each change and applies
// it.
#pragma once
#include "domain/bank.hpp"
#include "domain/rules/rule_records.hpp"
#include "http/call.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"

namespace settled {

/// `show(request, rules)` answers.
template <class Show>
Task ask_rules(Show show) {
  return ask_for_much<RulesFound>(&FrontActors::ledger, ReadRules{},
                                  [show](PendingRequest& asker, const RulesFound& found) {
                                    if (!refused(asker, found.refusal)) show(asker, found.rules);
                                  });
}

/// `show(request, rules)` answers with the rules as they are after the change. If the change waits for a
/// second person, the answer is the proposal instead.
template <class Show>
Task change_rules(const Call& call, const RecordType& type, const std::string& name, ChangeRules change,
                  Show show) {
  change.caller = call.acting();
  return ask<RulesFound>(
      &FrontActors::intake, std::move(change),
      [show, kind = type.name, name, now = call.now](PendingRequest& asker, const RulesFound& found) {
        if (refused(asker, found.refusal)) return;
        // The record of a bank may have the other spelling of its BIC.
        for (const std::string& recorded : {name, other_spelling(name)})
          if (found.changed.proposed(kind, recorded))
            return answer_changed_record(asker, found.changed, kind, recorded, now);
        show(asker, found.rules);
      });
}

/// 204: it is gone.
inline void show_gone(PendingRequest& asker, const Rules&) { asker.answer(json_response(204)); }

}  // namespace settled
