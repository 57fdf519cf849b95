// Windows, calendars and banks are rules. The ledger keeps them; the intake checks each change and applies
// it.
#pragma once
#include "domain/bank.hpp"
#include "domain/rules/rule_records.hpp"
#include "http/call.hpp"
#include "http/desk.hpp"
#include "http/resources/setup/records.hpp"

namespace settled {

/// `show(ticket, rules)` answers.
template <class Show>
Task ask_rules(Show show) {
  return ask_for_much<RulesFound>(&FrontActors::ledger, ReadRules{},
                                  [show](Ticket& ticket, const RulesFound& found) {
                                    if (!refused(ticket, found.refusal)) show(ticket, found.rules);
                                  });
}

/// `show(ticket, rules)` answers with the rules as they are after the change. If the change waits for a
/// second person, the answer is the proposal instead.
template <class Show>
Task change_rules(const Call& call, const RecordType& type, const std::string& name, ChangeRules change,
                  Show show) {
  change.caller = call.acting();
  return ask<RulesFound>(
      &FrontActors::intake, std::move(change),
      [show, kind = type.name, name, now = call.now](Ticket& ticket, const RulesFound& found) {
        if (refused(ticket, found.refusal)) return;
        // The record of a bank may have the other spelling of its BIC.
        for (const std::string& recorded : {name, other_spelling(name)})
          if (found.changed.proposed(kind, recorded))
            return answer_changed_record(ticket, found.changed, kind, recorded, now);
        show(ticket, found.rules);
      });
}

/// 204: it is gone.
inline void show_gone(Ticket& ticket, const Rules&) { ticket.answer(json_response(204)); }

}  // namespace settled
