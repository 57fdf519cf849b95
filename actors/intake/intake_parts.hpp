// Functions of the intake that are in files of their own. For actors/intake*.cpp only.
#pragma once
#include "actors/intake/intake.hpp"

namespace settled {
using IntakeSelf = IntakeWithTimers::stateful_pointer<IntakeState>;

// intake_flight.cpp: the settlements in flight and their actors.

/// Takes over the rails as they are now. The intake looks by itself, because the ledger writer may choose a
/// new rail before a message about it would arrive.
void follow_rails(IntakeState& state);
/// The rail that the row names, and no other: another bank's "not found" would prove nothing. If its
/// connector is not configured any more, the index is beyond the last rail.
std::size_t rail_of(const IntakeState& state, const Settlement& s);
/// Null if its connector is not configured any more.
std::shared_ptr<const SettlementContext> context_of(const IntakeState& state, const Settlement& s);
/// How many more settlements may be in flight over this rail.
std::size_t room_on(const IntakeState& state, std::size_t rail);
/// Whose share of the places the order uses: its bank's, or its wallet's owner's.
const std::string& sharer_of(const SettlementOrder& order);
/// Gives the settlement an actor, or parks it if its connector is not configured any more. A recovered one is
/// queued. REQUIRES: it has no actor.
void start(IntakeSelf self, const SettlementPtr& s, Start how);
/// Lets queued settlements ask their banks, up to the limit.
void begin_inquiries(IntakeSelf self);
/// A settlement has heard from its bank for the first time, or has waited long enough for it.
void asked(IntakeSelf self, const AskedOnce& one);
/// Asks the ledger writer what is in flight, and starts what has no actor: after a start of the process,
/// after a restart of the ledger writer (its last answers may be lost), after a failure of a settlement's
/// actor. There is one question at a time.
void take_up(IntakeSelf self);
/// The money of a settlement that has ended goes on with `next`, which nothing has sent yet. Without an id:
/// it is not known whether there is one.
void take_up_next(IntakeSelf self, const SettlementPtr& next);
/// Tells readiness once.
void now_ready(IntakeSelf self);
/// Ends the recovery, if no settlement has to ask its bank any more.
void report_recovered(IntakeSelf self);
RecoveryReport recovery_report(const IntakeState& state);
/// The actor of a settlement has ended.
void ended(IntakeSelf self, const caf::down_msg& down);

// intake_queue.cpp: the rules, and the orders that wait without a hold.

/// Until the rules are known, the intake refuses orders.
void load_rules(IntakeSelf self);
/// True if the settlement waits without a hold. It gets no actor then, and the intake looks at the queue from
/// now on. The caller counts it if it is new.
bool note_waiting(IntakeSelf self, const Settlement& s);
/// Asks the ledger writer to hold money for the orders that can go now.
void look_at_queue(IntakeSelf self);
/// The windows have changed, perhaps while no process was running. Tells the ledger writer when waiting
/// orders may go.
void plan_queue(IntakeSelf self);
/// For orders that ended without an actor.
void ended_in_ledger(IntakeState& state, const std::vector<SettlementPtr>& settlements);
/// Orders that a netting by window has settled do not wait any more.
caf::result<NettingBooked> book_netting(IntakeSelf self, BookNetting& request);
caf::result<RulesFound> change_rules(IntakeSelf self, const ChangeRules& request);
/// A second person approves or rejects a change of the rules, or what ends a recovery.
caf::result<RecordsFound> decide_record(IntakeSelf self, const DecideRecord& request);
/// The calendars that lack next year's announced holidays, as a text for health; empty if there are none.
std::string calendars_to_look_at(const IntakeState& state);
WindowFound read_window(IntakeState& state, const ReadWindow& question);
SessionsFound read_sessions(IntakeState& state, const ReadSessions& question);

// intake_people.cpp: decisions of people, and jobs that look again at what has ended or stopped.

caf::result<ActionAnswered> approve(IntakeSelf self, const ApproveAction& request);
caf::result<ActionAnswered> cancel(IntakeSelf self, const CancelSettlement& request);
caf::result<ActionAnswered> prove(IntakeSelf self, const ProveByStatement& request);
caf::result<ActionAnswered> tell_facts(IntakeSelf self, const TellFacts& request);
Count retry_parked(IntakeSelf self);
caf::result<Count> look_after_locks(IntakeSelf self, const LookAfterLocks& request);
Count watch(IntakeSelf self, const WatchEnded& ended);
}  // namespace settled
