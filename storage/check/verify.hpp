// Checks that the ledger is correct, and that the bank has done exactly what the ledger says. It reads only
// the database and the bank's own log, and nothing from the running program's memory. So it judges the
// program from outside.
//
// It may run at any time. It reads the database in one snapshot, and the bank's log once before and once
// after that. So payments that are made in the meantime are never reported as errors.
#pragma once
#include "storage/history/seal_anchor.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

namespace settled {

/// One thing that is wrong.
struct Finding {
  std::string check;    // stable name: "balance", "event chain", "executed twice" …
  std::string subject;  // "acc_…", "set_…", "stream 0 event 17", a currency
  std::string expected, found;
};

/// One line of the bank's log that moved money.
struct BankEffect {
  std::string reference;  // ours
  std::int64_t amount = 0;
  std::string currency;
  std::string creditor_bank;
};

/// Returns what was added to a bank's log since the last call. The first call starts at the beginning.
using NewEffects = std::function<std::vector<BankEffect>()>;

struct VerifyInput {
  std::string database_url;
  /// The log of the bank, if all connectors lead to the same one.
  NewEffects bank_log;
  /// For several banks: each log, and the connectors that lead to its bank. A payment is compared with the
  /// log of its own connector. Without that log, it is counted as not compared.
  struct BankLog {
    std::set<std::string> connectors;
    NewEffects new_effects;
  };
  std::vector<BankLog> bank_logs;
  /// Ids that a client has received ("set_…"). Each must be recorded.
  std::optional<std::vector<std::string>> acknowledged;
  bool also_replica = false;
  SealAnchor anchor = {};  // of the database's own node
};

struct Verdict {
  struct Sum {
    std::string currency;
    std::string minor_units;  // debits minus credits: "0" in a correct ledger
  };
  std::vector<Sum> sums;
  std::int64_t accounts = 0, wallets = 0, entries = 0, journals = 0, events = 0;
  std::map<std::string, std::int64_t> settlements;  // by status
  std::int64_t recorded = 0;                        // settlements in all, without the archived ones
  std::int64_t archived = 0;
  std::int64_t open_holds = 0, orphan_holds = 0;
  std::optional<std::int64_t> acknowledged, acknowledged_recorded;
  struct Bank {
    std::int64_t effects = 0;             // lines that moved money
    std::int64_t executed_completed = 0;  // COMPLETED settlements that the bank executed
    std::int64_t executed_open = 0;       // executed by the bank, not final here
    std::int64_t completed_here = 0;      // COMPLETED within our own ledger: on us, or netted
    /// Executed by the bank, but ended unpaid here. A break has reported them, which is open or was closed by
    /// a person.
    std::int64_t executed_told_open = 0, executed_told_closed = 0;
    /// By connector: payments whose bank's log we do not have, and how many of them are COMPLETED.
    struct NotCompared {
      std::int64_t payments = 0, completed = 0;
    };
    std::map<std::string, NotCompared> not_compared;
  };
  /// All logs together. Empty: there was no log.
  std::optional<Bank> bank;
  /// At most `findings_per_check` of each check; `wrong` counts them all.
  std::vector<Finding> findings;
  std::int64_t wrong = 0;
  std::map<std::string, std::int64_t> wrong_by_check;
  /// Why the service is in quarantine; empty: it is not. The books are then a restored copy. They may be
  /// right in themselves, and still lack payments.
  std::string quarantine;
  /// Nothing wrong was found.
  bool ok() const { return wrong == 0; }
};
inline constexpr std::int64_t findings_per_check = 50;

/// The database cannot be read: it is away, refuses us, or does not have our schema.
struct CannotVerify : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// A log is given for a connector that no payment and no configuration has ever named.
struct UnknownConnector : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Throws CannotVerify, UnknownConnector, and what reading a bank's log throws.
Verdict verify(const VerifyInput& input);

/// Counts the finding. Keeps it if its check still has room.
void report(Verdict& verdict, Finding finding, std::int64_t times = 1);

}  // namespace settled
