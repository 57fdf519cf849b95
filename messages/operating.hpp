// Messages for operators: decisions that need two people, accounts, banks, settlement windows, netting, jobs
// and work lists. The API sends them to actors/intake/intake, ledger/commit/ledger_writer or
// actors/scheduler.
#pragma once
#include "domain/records/record.hpp"
#include "domain/rules/rules.hpp"
#include "domain/settlements/netting.hpp"
#include "messages/accounts.hpp"
#include "messages/page.hpp"

#include <set>

namespace settled {

/// One person proposes a decision. The settlement does not change until a second person approves it. A new
/// proposal replaces an open one for the same settlement. The verdicts of each kind are:
///
///   resolve     executed or not_executed; after a ROLLED_BACK with an open late_success break only executed
///   decide      release or reject, for an order that is held for compliance
///   compensate  none
///
/// With `settlements`, the decision is about this list, and its kind is resolve. Then nothing is replaced.
///
/// Answered with ActionAnswered. Refusals: not_found, already_resolved, illegal_transition, invalid_value.
struct ProposeAction {
  Caller caller;
  ActionKind kind = ActionKind::resolve;
  SettlementId settlement;
  std::string verdict;
  std::string reason;
  std::string bank_reference;  // only for resolve as executed; empty if the bank gave none
  std::vector<SettlementId> settlements = {};
};
/// A second person approves. `digest` is the digest of the text that this person has read. Either the action
/// or its settlement is named. Refusals: already_resolved, illegal_transition, same_person, digest_mismatch
/// (also if the settlement has changed since), and those of the accounts that the decision would change.
struct ApproveAction {
  Caller caller;
  ActionId action;
  SettlementId settlement;
  Digest digest{};
  /// A participant's person names a payment that waits for its own second person, and may end it with a
  /// reason.
  std::string declined_because = {};
  /// The approver of a false positive names its match, and a payment in review that nothing else stops.
  std::string cleared_match = {};
};
/// The oldest payments that wait for this participant's own second person. Answered with OwnApprovals.
struct ReadOwnApprovals {
  std::string participant;  // empty: of all
  SettlementId after = {};  // the cursor
  int limit = 50;
};
struct OwnApprovals {
  struct One {
    SettlementPtr settlement;  // of a payout, its first slice
    OperatorAction action;     // as it would be recorded
    std::vector<Text> words;
  };
  std::vector<One> all;
  SettlementId next = {};  // none on the last page
};
/// The blocked list may have changed. Answered with Count: how many payments it has stopped.
struct ScreenAgain {};
/// The second person says no, or the first one withdraws the request. The settlement does not change.
/// Refusal: already_resolved.
struct RejectAction {
  Caller caller;
  ActionId action;
  std::string reason;
};
struct ActionAnswered {
  OperatorAction action;
  SettlementPtr settlement;
  Refusal refusal;
  /// Of a list: what became of each settlement, in the order of the list. With a refusal it was left out.
  struct Part {
    SettlementPtr settlement;
    Refusal refusal;
  };
  std::vector<Part> parts = {};
  /// What the same commit has opened to move the money on, or back.
  std::vector<SettlementPtr> successors = {};
  /// Of CloseBreak: the history of the record, if the closing waits for a second person.
  Records proposal = {};
};

/// Cancels an order that waits without a hold, or that holds money and of which nothing ever left. The API
/// sends it to actors/intake/intake, which passes it on to ledger/commit/ledger_writer and tells the order's
/// actor. Answered with ActionAnswered, without an action. Refusals: not_found, already_resolved,
/// illegal_transition (also in quarantine).
struct CancelSettlement {
  Caller caller;
  SettlementId id;
  std::string reason;
  bool dismisses = false;      // it is a dead letter, which is not to be paid
  bool with_its_file = false;  // its file of payments was stopped
};

/// Tries to start every order that waits without a hold, the most urgent first, then the oldest. Sent by
/// actors/intake/intake to ledger/commit/ledger_writer. Answered with Released.
struct ReleaseWaiting {
  /// The state of the windows for every currency and method of a waiting order.
  struct Gate {
    Currency currency;
    Method method = Method::LOCAL_ACH;
    bool open = false;
    Micros opens_at = 0, next_cut_off = 0;
    std::string value_date;
    Text reason;                  // why it is closed
    std::string settlement_date;  // only with `plan`: the settlement date of the orders that this is for
  };
  std::vector<Gate> gates;
  /// How many more payments a bank takes now. The other orders wait on, without a hold.
  struct Room {
    std::string connector;
    std::int64_t payments = 0;
  };
  std::vector<Room> rooms;
  /// The windows have changed. No order is started; each one only gets the new time at which it may go.
  bool plan = false;
};
using WindowGates = std::vector<ReleaseWaiting::Gate>;
struct Released {
  std::vector<SettlementPtr> started;  // their intent to send is durable; each one needs an actor
  std::vector<SettlementPtr> ended;    // now FAILED, or settled in our own ledger
  std::int64_t still_waiting = 0;      // all orders without a hold, also those held for compliance
  bool bank_is_full = false;           // some orders could go, but their bank takes no more payments now
  /// What the same commit has opened to move the money of an ended one on, or back.
  std::vector<SettlementPtr> successors = {};
};

/// A loss in suspense that its payer owes by now, because another try of its obligation charges less.
struct PayersDebt {
  SettlementPtr payment;
  std::int64_t amount = 0;  // 0: it owes nothing any more
  std::string detail = {};  // of its break payer_owes
};
/// Opens a break for each payment that has been in doubt since before `unknown_before`. Does the same for
/// each payment that was sent before then, was accepted by the bank and has not ended. A payment gets no
/// second break, and none while its connector has an open incident. Also opens one for money that has been in
/// transit since before then. Sent by actors/scheduler to
/// ledger/commit/ledger_writer. Answered with Count.
struct EscalateUnknowns {
  Micros unknown_before = 0;
  /// Collections that we gave up, and about which their operators have said nothing for too long.
  std::vector<SettlementPtr> without_verdict = {};
  std::vector<PayersDebt> debts = {};
};
/// Closes a break, and posts its difference. A break that a statement has opened needs a second person, and
/// in production each one about money does. Answered with ActionAnswered. It has an action if the booking is
/// a compensation. For a break that is closed, it asks to give what that has in suspense to `book_to`.
/// Refusals: already_resolved, forbidden, invalid_value, illegal_transition,
/// insufficient_funds.
struct CloseBreak {
  Caller caller;
  BreakId id;
  std::string reason;
  std::string book_to = {};  // "suspense", "nothing" or an account's id; empty: as proposed
};
/// Adds an operator's note to an open break: an event of its settlement. Answered with ActionAnswered without
/// an action; refusal: already_resolved.
struct NoteBreak {
  Caller caller;
  BreakId id;
  std::string text;
};
struct Count {
  std::int64_t value = 0;
};

/// Changes only the members that are set. Answered with AccountChanged. Refusals: unknown_account,
/// invalid_value (for example: closing an account with money or holds, or a floor above balance − held).
struct ChangeAccount {
  Caller caller;
  AccountId id;
  std::string status;  // "open", "closed", or empty: no change
  bool set_floor = false, set_low = false, set_high = false;
  std::int64_t floor = 0, low = no_threshold, high = no_threshold;
  std::optional<int> tier;  // of a wallet
  std::optional<std::string> external_id = {};
};

/// Selects waiting orders (PENDING) for a netting. Both banks of an order must be active and have an open
/// vostro here in this currency.
struct NettingWindow {
  Currency currency;
  std::string value_date;  // YYYY-MM-DD; empty: orders whose settlement date is today (UTC) or earlier
  bool one_method = false;
  Method method = Method::LOCAL_ACH;    // only if `one_method`
  std::vector<std::string> banks;       // both banks of an order must be in this list; empty: all banks
  std::vector<Method> for_funds = {};   // unless empty: only orders of these methods that wait for funds
  Micros since = 0;                     // only later orders
  std::vector<SettlementId> only = {};  // unless empty: only these, of whichever day
};
/// Books the net positions of obligations between the vostros of their banks: all of them or none. With
/// `by_window` it settles waiting orders instead: all selected ones or none. Their banks need funds for the
/// net amount only.
///
/// The API sends it to actors/intake/intake, which checks the blocked list and passes it on to
/// ledger/commit/ledger_writer. Answered with NettingBooked. Refusals: unknown_bank, account_closed,
/// netting_infeasible, idempotency_mismatch, amount_overflow; for obligations also bank_suspended,
/// blocked_party, already_resolved (netted before); with `by_window` also nothing_to_net, illegal_transition
/// (in quarantine).
struct BookNetting {
  Caller caller;
  std::string idempotency_key;
  Digest request_digest{};
  std::vector<Obligation> obligations;
  bool by_window = false;
  NettingWindow window;   // in place of `obligations`
  bool of_a_run = false;  // which has taken the obligations
};
struct NettingBooked {
  JournalId journal;
  Micros at = 0;
  bool replayed = false;
  Refusal refusal;
  std::vector<Obligation> obligations;  // as they were booked; a replay repeats them
  std::vector<SettlementPtr> ended;     // with `by_window`: the orders that this request settled
};
/// Asks which obligations the selected orders are, and what every bank can pay. Changes nothing. Answered by
/// ledger/commit/ledger_writer with NettingWindowFound. Refusal: nothing_to_net.
struct ReadNettingWindow {
  NettingWindow window;
  /// Unless 0: it looks at so many orders after this one, and is not refused.
  std::size_t page = 0;
  SettlementPtr after = {};
};
struct NettingWindowFound {
  std::vector<Obligation> obligations;
  std::vector<Means> means;
  Refusal refusal;
  SettlementPtr next = {};  // for the next page; without an id there is none
};
/// Asks what every bank can pay now. Answered by ledger/commit/ledger_writer with MeansFound.
struct ReadMeans {};
struct MeansFound {
  std::vector<Means> means;
};

/// Asks for the rules that the ledger has recorded. Sent by actors/intake/intake to
/// ledger/commit/ledger_writer. Answered with RulesFound.
struct ReadRules {};
struct RulesFound {
  Rules rules;
  Refusal refusal;       // why a change was not made
  Records changed = {};  // the versions of the changed rule; the newest may wait for a second person
};
/// Changes one rule: exactly one member is set. The API sends it to actors/intake/intake, which checks it and
/// passes it on to ledger/commit/ledger_writer. Answered with RulesFound: all rules after the change.
struct ChangeRules {
  Caller caller;
  std::optional<WindowDefinition> put_window;
  std::string drop_window;
  std::optional<BankProfile> put_bank;
  std::optional<Calendar> put_calendar;  // replaces the calendar with all its rules
  std::string calendar;                  // the calendar of put_holiday or drop_holiday
  std::optional<HolidayRule> put_holiday;
  std::optional<Date> drop_holiday;
};
/// Asks which session an order would go into. Answered by actors/intake/intake with WindowFound.
struct ReadWindow {
  Currency currency;
  Method method = Method::LOCAL_ACH;
  Micros at = 0;  // 0: now
};
struct WindowFound {
  WindowAnswer answer;
};

/// Asks about the recovery after the last start. Answered by actors/intake/intake with RecoveryReport.
struct ReadRecovery {};
struct RecoveryReport {
  bool done = false;
  Micros started_at = 0, ended_at = 0;
  std::int64_t taken_up = 0;
  /// Of those taken up: how many were in which state at the start.
  std::int64_t funds_locked = 0, executing = 0, confirming = 0, waiting = 0;
  std::int64_t resolved = 0;  // of those taken up, the ones that are final now
  std::int64_t left = 0;      // not final yet
  std::int64_t parked = 0;
};

/// Gives parked settlements an actor again. Sent by actors/scheduler to actors/intake/intake. Answered with
/// Count.
struct RetryParked {};
/// Finds holds in FUNDS_LOCKED that were placed before `locked_before` and whose settlement has no actor.
/// Each one gets an actor, which lets the hold expire. Sent by actors/scheduler to actors/intake/intake.
/// Answered with Count.
struct LookAfterLocks {
  Micros locked_before = 0;
};
/// Asks the banks again about settlements that have ended, in case a bank sees them differently: for example,
/// it has paid after a ROLLED_BACK. Sent by actors/scheduler to actors/intake/intake. Answered with Count:
/// how many are asked about.
struct WatchEnded {
  std::vector<Settlement> settlements;
  /// Those of them about which no bank has given a verdict since their end. The verdict is recorded, and ends
  /// the watch.
  std::set<SettlementId> need_verdict = {};
  /// Those of them that are past the time of the watch, and have no break for it yet.
  std::vector<SettlementPtr> overdue = {};
  std::vector<PayersDebt> debts = {};  // that differ from their breaks
};

/// Asks for the jobs and their last runs. Answered by actors/scheduler with JobsReport.
struct ReadJobs {};
/// Runs a job now. Answered by actors/scheduler with JobsReport after the run. Refusal: not_found.
struct RunJob {
  Caller caller;
  std::string name;
};
struct JobView {
  std::string name;
  std::string purpose;
  std::int64_t every_s = 0;
  Micros last_started = 0, last_ended = 0;
  std::string last_result;
  bool last_ok = true;
  std::int64_t runs = 0;
  bool running = false;
  std::string last_phrase = {};  // the result as a stored Text
};
struct JobsReport {
  std::vector<JobView> jobs;
  Refusal refusal;
};

/// One rule of the ledger, and whether it holds.
struct InvariantView {
  std::string name;
  std::int64_t violations = 0;
  std::string example;  // one violation: the subject, the expected value and the found one
};
/// Checks all rules of the ledger, which takes a while. Answered by storage/check/pg_books_checker with
/// InvariantReport. The error `database_away` is no sign of a wrong ledger: without the database no process
/// can write to it.
struct CheckInvariants {
  bool at_once = false;  // the caller waits for the result; otherwise the check makes pauses, to leave CPU
                         // time to payments
};
/// Asks for the last check. Answered by actors/scheduler with InvariantReport.
struct ReadInvariants {};
struct InvariantReport {
  bool checked = false;
  bool ok = false;
  Micros at = 0;
  double seconds = 0;
  std::vector<InvariantView> invariants;
  std::string failure;  // why the last check could not run; the other members are then from the one before
  bool stale = false;   // three checks should have run since the last one
};

/// Moves holds that ended before `before` to the archive. Answered by storage/check/pg_books_checker with
/// Count.
struct ArchiveFinished {
  Micros before = 0;
};
/// Asks for ended settlements that the bank may see differently: all that two people resolved since `since`,
/// and up to 200 others that were rolled back after a send since then. Whatever their age, also those that
/// still need a verdict: up to 2,000 that a customer may still approve, and up to 200 that two people
/// resolved. Answered by storage/check/pg_books_checker with WatchEnded.
struct ReadEnded {
  Micros since = 0;
};
/// Records the run of a job. Sent by actors/scheduler to storage/check/pg_books_checker. Answered with Count.
struct KeepJob {
  JobView job;
};
/// Asks for the recorded runs of all jobs. Answered by storage/check/pg_books_checker with JobsReport.
struct ReadKeptJobs {};

/// The work lists in the database.
enum class RecordKind : std::uint8_t {
  fund_locks,
  unknowns,
  breaks,
  actions,
  compensations,
  nettings,
  held_orders,
};
std::string_view to_string(RecordKind kind);
/// Asks for a page of a work list, newest first. `state` and `subject` are filters, unless they are empty.
/// The subject is a settlement, or with `by_account` an account.
struct ListWorkItems {  // answer: WorkItemPage, by storage/read/pg_reader
  RecordKind kind = RecordKind::fund_locks;
  std::string state;
  Uuid subject;
  Uuid before;
  int limit = 50;
  bool by_account = false;                // only for fund_locks
  std::string connector = {}, bank = {};  // only for fund_locks, unknowns, breaks and held_orders
};
/// How many items match, and how much money they are about, by currency.
struct SumRecords {  // answer: GroupSums, by storage/read/pg_reader
  ListWorkItems list;
};
/// The fundings that were booked while the ledger ran outside production. Answered with GroupSums.
struct SumPlayMoney {};
/// Each item is a JSON object.
using WorkItemPage = Page<std::string>;

}  // namespace settled
