// A ledger store without a database, for tests and for the simulation. It keeps what PostgreSQL would keep,
// and has the same rules: unique keys, one epoch at a time, a hold that ends only once, available money never
// below zero. A writer that starts again takes over the same ledger.
//
// It writes a whole batch or nothing, like a transaction. The rules of the real database are in
// storage/migrations. tests/storage/ledger_store_test.cpp runs the same tests with both stores.
#pragma once
#include "ledger/commit/ledger_store.hpp"

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace settled {

/// The batch breaks a rule of the database. Nothing of it was written.
struct RuleBroken : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// What is on the disk. It outlives the stores that write to it, so a test can check it.
struct MemoryBooks {
  using Key = std::pair<std::string, std::string>;  // caller, idempotency key
  struct Hold {
    HoldRow row;
    bool ended = false;
    HoldEnd end = HoldEnd::released;
  };
  struct StoredAttempt {
    AttemptRow row;
    int n = 0;  // 1, 2, 3 … per settlement
    std::int64_t epoch = 0;
  };
  struct StoredEvent {
    EventRow row;
    std::int64_t epoch = 0;
  };
  struct Commit {
    std::int64_t number = 0;
    std::int64_t epoch = 0;        // of the writer
    std::int64_t epoch_valid = 0;  // the valid one at the time of the commit
  };

  std::int64_t epoch = 0, batch = 0, last_seq = 0;
  Digest last_hash{};
  bool chain_started = false;
  std::map<AccountId, Account> accounts;
  std::map<SettlementId, OpenedRow> settlements;  // in their current state
  std::map<Key, SettlementId> settlement_keys;
  std::map<Key, std::vector<SettlementId>> by_obligation;  // payer, obligation
  std::map<SettlementId, Hold> holds;
  std::map<std::pair<AccountId, std::int64_t>, EntryRow> entries;  // by account and version
  std::vector<StoredAttempt> attempts;
  std::map<Key, FundingRow> fundings;
  std::map<SettlementId, OwnTransfer> own_transfers;  // each with its settlement as it was opened
  std::map<ActionId, OperatorAction> actions;
  std::map<SettlementId, CompensationRow> compensations;
  struct StoredBreak {
    OpenBreakRow row;
    bool open = true;
    std::int64_t in_suspense = 0;
  };
  std::map<BreakId, StoredBreak> breaks;
  std::map<SettlementId, std::vector<PaymentFact>> facts;
  std::map<SettlementId, PartyId> refused_slices;
  std::map<Key, NettingRow> nettings;
  using Owed = std::array<std::string, 3>;  // obligation, payer, payee
  std::map<Owed, JournalId> netted_obligations;
  std::map<JournalId, NettingRun> netting_runs;
  std::vector<MerchantSettlement> merchant_settlements;
  std::vector<Record> records;  // all versions, in the order of the commits
  std::map<IncidentId, Incident> incidents;
  std::map<std::int64_t, StoredEvent> events;  // by sequence number
  std::vector<Commit> commits;

  /// Throws RuleBroken if the database would refuse the batch.
  void check(const LedgerBatch& batch) const;
  void write(const LedgerBatch& by, std::int64_t writer_epoch);
  /// Is this settlement the payment of its obligation? See LedgerStore::find_payments.
  bool pays(SettlementId id) const;
  /// As rules against fraud count it.
  RiskPayment risk_payment_of(const Settlement& s) const;
  PaymentHistory history_of(SettlementId id) const;
  TransitLegs in_transit() const;
  DailySumRows daily_sums;
  std::map<AccountId, WalletTurnover> turnovers;
  std::map<CustomerId, Customer> customers;
  std::map<std::string, std::string> list_contents;

  /// What PostgreSQL would read from statements and reconciliations. The test or the simulation plays the
  /// reconciler, and writes it.
  struct Statements {
    std::map<AccountId, std::int64_t> compared_until;  // the version of the account's last compared entry
    std::map<BreakId, BreakEvidence> of_breaks;
    std::map<BreakId, CreditEvidence> of_credits;
    std::map<BreakId, std::vector<std::string>> references;
    std::map<SettlementId, std::vector<UnnamedCredit>> unnamed_credits;
    std::set<EntryId> entries_without_line;
    std::vector<FalseArrival> false_arrivals;
    std::optional<Cover> proved;
    AfterRestore after_restore;
    LostItems lost_items;
  } statements;
  /// True if a bank's file has said that the bank has this payment. PostgreSQL reads that from the store of
  /// files.
  std::function<bool(SettlementId)> is_at_its_bank = [](SettlementId) { return false; };

 private:
  void check_accounts(const LedgerBatch& batch) const;
  void check_settlements(const LedgerBatch& batch) const;
  void check_holds(const LedgerBatch& batch) const;
  void check_rows(const LedgerBatch& batch) const;
  void check_decisions(const LedgerBatch& batch) const;
  void write_decisions(const LedgerBatch& batch);
  void write_nettings(const LedgerBatch& b);
  void write_facts(const LedgerBatch& batch);
  bool was_reversed(SettlementId id) const;
};

/// The faults that can happen to a commit.
enum class CommitFault : std::uint8_t {
  none,
  refused,       // the database refuses it: nothing is written
  request_lost,  // the session ends before COMMIT arrives: the store notices, and writes again
  answer_lost,   // the session ends after COMMIT has arrived: the store notices, and does not write again
  deposed,       // another writer takes over before the commit
};
std::string_view to_string(CommitFault fault);

struct MemoryLedgerSettings {
  std::shared_ptr<MemoryBooks> books;
  /// Called before each commit, and before the repetition of a lost one.
  std::function<CommitFault(const LedgerBatch&)> fault = [](const LedgerBatch&) { return CommitFault::none; };
  /// Called when a batch is on the disk and the writer does not know it yet. An exception ends the writer at
  /// this point.
  std::function<void()> on_durable = [] {};
  /// Called before each read and each takeover. An exception stands for a database that refuses.
  std::function<void()> on_read = [] {};
  /// As in the PostgreSQL store.
  std::function<std::int64_t()> steady = [] { return 0; };
  std::function<void(std::int64_t since)> on_proved = [](std::int64_t) {};
  /// Called when another writer has taken over.
  std::function<void(const std::string& why)> on_fenced = [](const std::string&) {};
};

std::unique_ptr<LedgerStore> make_memory_ledger_store(MemoryLedgerSettings settings);

}  // namespace settled
