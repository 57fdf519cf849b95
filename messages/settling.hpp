// Messages about settlements. The API hands orders to actors/intake/intake, and ledger/commit/ledger_writer
// records them. actors/settlement then takes each one to its end, and the ledger writer records every step.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/account.hpp"
#include "domain/digest.hpp"
#include "domain/rails/rail.hpp"
#include "domain/rules/rules.hpp"
#include "domain/settlements/action.hpp"
#include "domain/settlements/allowed.hpp"
#include "domain/settlements/incoming.hpp"
#include "domain/settlements/settlement.hpp"
#include "messages/views.hpp"

#include <chrono>
#include <functional>
#include <optional>

namespace settled {

struct MerchantSettlement;  // domain/merchants/merchant_settlement.hpp

/// What the ledger needs to compare a row of a payroll with single payments.
struct PayrollRow {
  /// The payroll was compared with the single payments up to this event. 0: not yet. If a later one may have
  /// paid a row, the ledger refuses the whole request with `changed_meanwhile`, and the job compares again.
  std::int64_t compared_up_to = 0;
  std::string own_reference = {};  // It is empty if another row of the request has the same reference.
  bool is_of_staff = false;        // A merchant cannot see a payroll that staff have uploaded.
};

/// One order as the API received it. Its form is checked. Nothing is decided yet.
struct NewSettlement {
  std::string idempotency_key;
  Digest request_digest{};  // of the canonical request: the same key with another digest is refused
  SettlementOrder order;
  std::string trace_id;  // 32 hex digits
  /// A key that an earlier version of the client has made for this order. If it was used, nothing is paid.
  std::string former_key = {};
  SettlementId earlier_try = {};  // of a retry or a re-run: the settlement that it repeats
  /// It is a transfer of a pain.001, which may also have come as an order between banks.
  bool of_order_file = false;
  std::optional<PayrollRow> payroll_row = {};
  /// What `request_digest` would be with this metadata. It may be empty if the metadata has one member at
  /// most.
  std::function<Digest(const std::string& metadata)> digest_with = {};
  std::shared_ptr<const Arrival> arrival = {};            // if it comes unasked
  std::shared_ptr<const MerchantSettlement> covers = {};  // if it is the payout of one
};

/// The orders of one request. The API sends them to actors/intake/intake, which answers with one Submission
/// per order, in the same order.
struct SubmitSettlements {
  Caller caller;
  std::vector<NewSettlement> orders;
  /// For sealing that is behind. What people decide about an earlier payment never does.
  bool may_wait = false;
};

/// The result for one order, durable when the answer arrives. `accepted` and `replayed` have the recorded
/// settlement, which may be FAILED: recorded, but refused for lack of funds. `refused` recorded nothing.
struct Submission {
  enum class Kind : std::uint8_t { accepted, replayed, refused };
  Kind kind = Kind::refused;
  SettlementPtr settlement;
  Refusal refusal;
  std::vector<SettlementPtr> other_slices = {};  // of a payout that was accepted
};
inline std::string to_string(Submission::Kind kind) {
  return kind == Submission::Kind::accepted   ? "accepted"
         : kind == Submission::Kind::replayed ? "replayed"
                                              : "refused";
}
struct Submissions {
  std::vector<Submission> results;
};

/// Waits until the settlement is final or `patience` is over. Answered with SettlementFound: the settlement
/// as it is then. The API sends it to actors/intake/intake.
struct AwaitSettlement {
  SettlementId id;
  std::chrono::milliseconds patience{0};
};

/// Records orders. The key, the accounts, the hold and the intent to send are written in one commit. Sent by
/// actors/intake/intake to ledger/commit/ledger_writer. Answered with Submissions.
struct OpenSettlements {
  struct Item {
    SettlementId id;
    NewSettlement order;
    std::string connector;  // the connector that will send it
    Admission admission;    // the result of the rules; a refusal counts only if the key is new
    bool on_us = false;     // the payee's bank has its vostro here, too: the ledger settles the order
    /// If the ledger chooses the way: connectors that have no room for a new order.
    std::vector<std::string> full_rails = {};
  };
  Caller caller;
  std::vector<Item> items;
};

class RiskBook;  // ledger/state/risk_book.hpp

/// Asks what the ledger's rules would say of these orders now: suspended banks, blocked parties, rules
/// against fraud. Funds are not looked at, and nothing is recorded. Each order counts for those after it. A
/// long list comes in portions, each with the `tried` of the answer before. Answered by
/// ledger/commit/ledger_writer with OrdersTried.
struct TryOrders {
  std::vector<SettlementOrder> orders;
  std::shared_ptr<RiskBook> tried = {};
  bool of_order_file = false;  // as in NewSettlement
  /// The participant that reads the verdicts; empty: the house. The wallets of others are then not checked.
  std::string shown_to = {};
};
struct OrdersTried {
  struct Verdict {
    Refusal refusal;  // ok: it would not be refused
    Text held;        // why it would wait for two people; empty: it would not
  };
  std::vector<Verdict> verdicts;  // one for each order
  std::shared_ptr<RiskBook> tried;
};

/// A send or an inquiry that was made, for the record.
struct Attempt {
  enum class Kind : std::uint8_t { none, send, inquiry };
  Kind kind = Kind::none;
  RailAnswer answer;
  Micros started_at = 0, ended_at = 0;
};
inline std::string to_string(Attempt::Kind kind) {
  return kind == Attempt::Kind::send ? "SEND" : kind == Attempt::Kind::inquiry ? "INQUIRY" : "";
}

/// Moves one settlement along `path`, from its current state, in one commit. If the state machine has no such
/// path, nothing changes. The hold is posted if the path ends in COMPLETED, and released if it ends in
/// ROLLED_BACK. With `postpone` the order waits on for its bank and keeps its hold: until another cut-off, or
/// with a warning.
///
/// Sent by actors/settlement to ledger/commit/ledger_writer. Answered with SettlementFound: the settlement as
/// recorded. `advanced` is true if this request has moved it.
struct AdvanceSettlement {
  SettlementId id;
  std::vector<Event> path;
  Attempt attempt;
  std::string proof;         // with `absent`: why a resend cannot pay twice
  std::string failure_code;  // with `reject` and `expire`
  Text failure_detail;
  Decline decline = Decline::none;
  Micros next_cut_off = 0;  // with `postpone`: cut-off of the order's new session; 0: no change
  std::string value_date;   // value date of that session
  Text warning;             // with `postpone`: when and why the order will fail; opens a break
  /// With `doubt`: the rail has accepted the payment, and now says finally that it does not know it; or its
  /// answer needs a person. Opens a break.
  bool contradicts = false;
  bool ends_watch = false;  // of a settlement that has ended: see WatchEnded::need_verdict
  ActionId booked_by = {};  // with `confirm`: two people say so, not the bank
};

struct SettlementFound {
  bool found = false;
  SettlementPtr settlement;
  bool advanced = false;  // only in answers to AdvanceSettlement
  /// Also only there: the settlement that the same commit has opened to move the money on. It may have no id:
  /// there is none.
  SettlementPtr next = {};
  Aftermath after = {};  // only from the database
};

/// Asks for all settlements that are not final, oldest first. actors/intake/intake sends it when it starts,
/// and whenever an answer of the ledger writer was lost. Answered by ledger/commit/ledger_writer with
/// InFlight.
struct ReadInFlight {};
struct InFlight {
  std::vector<SettlementPtr> settlements;
};

/// After a start, a settlement has asked its bank for the first time, with or without an answer. Sent by
/// actors/settlement to actors/intake/intake, which counts how many still have to ask and lets the next one
/// begin. `done` is false if the answer decided nothing, so that the settlement will ask again. With an empty
/// id, the intake reminds itself to read the settlements in flight again.
struct AskedOnce {
  SettlementId id;
  bool done = true;
};
/// A settlement has ended, and the same commit has opened the next one of its chain. Sent by
/// actors/settlement to actors/intake/intake. If `next` has no id, the answer of the ledger writer was lost,
/// and the intake looks there.
struct SettlementFollows {
  SettlementPtr next;
};
/// Two people decided, so the ledger has moved the settlement without its actor. Sent by actors/intake/intake
/// to actors/settlement.
struct SettlementMoved {
  SettlementPtr settlement;
};
/// Intake to itself: look at the waiting orders.
struct LookAtQueue {};
/// Intake to itself: do not wait any longer for the banks, and report that the process is ready.
struct RecoveryWaited {};

/// Starts the next send or inquiry. A settlement sends it to itself. After a start, the intake sends it.
struct NextStep {
  std::uint32_t pause = 0;  // the number of the pause that has ended; 0: do not wait for one
};
/// Settlement to itself: the client that waits as number `waiter` has waited long enough.
struct PatienceOver {
  std::uint64_t waiter = 0;
};

/// Ledger writer to itself: write the waiting requests as the next batch. Or, with `written`: the commit of
/// that number, which ran on its own thread, has ended.
struct WriteBatch {
  std::int64_t written = 0;
};
/// Ledger writer to itself: check that this process still owns the ledger. Every commit proves it, but an
/// idle writer has to ask.
struct ProveBooks {};

/// A commit has made all events up to `last_seq` visible. Sent to the API for its event streams.
struct EventsCommitted {
  int stream = 0;
  std::int64_t last_seq = 0;
  bool only_settlements = false;  // each event of this commit is of a settlement
  Micros database_time = 0;       // only in the answer to ReadLastEvent: what the database's clock showed
};

}  // namespace settled
