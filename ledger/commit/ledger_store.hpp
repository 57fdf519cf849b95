// The ledger writer's database: PostgreSQL (storage/write/pg_ledger_store.hpp), or memory in tests and
// simulation.
#pragma once
#include "domain/bank.hpp"
#include "domain/books/cover.hpp"
#include "domain/books/journal_entry.hpp"
#include "domain/bulk/recent_rows.hpp"
#include "domain/reconciliation/break_evidence.hpp"
#include "domain/recovery/lost_item.hpp"
#include "domain/recovery/references.hpp"
#include "domain/rules/risk.hpp"
#include "domain/settlements/facts.hpp"
#include "domain/settlements/tries.hpp"
#include "ledger/state/account_table.hpp"
#include "ledger/state/ledger_batch.hpp"
#include "ledger/state/transit.hpp"
#include "text/encoding/plain_text.hpp"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <stdexcept>

namespace settled {

/// Another writer has taken the ledger over. Nothing was written, and this writer must not write again.
struct Fenced : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct OpenBreak {
  BreakId id;
  std::string kind;
  BreakSubject subject;
};

/// A break that people have closed, and what it still has in the suspense account.
struct SuspenseItem {
  OpenBreak closed;
  std::int64_t amount = 0;    // a credit of suspense; below zero: a loss
  std::int64_t credited = 0;  // by lines that name its payment and have breaks of their own
};

/// What the ledger knows of a restore.
struct AfterRestore {
  bool was_restored = false;
  /// Our accounts at banks whose statements do not cover the lost period yet.
  std::set<AccountId> without_statement = {};
  /// Our references that banks have shown while the books had no payment with them. None is ever taken out.
  References lost_references = {};
  /// Those of the lost payments that, as the data folder knows, have left for a bank or an operator.
  References kept_references = {};
  /// Those of the lines that people have booked without a payment.
  References used_up = {};
  /// Those of the debits that match no entry yet, each with our account that shows it.
  std::map<std::string, AccountId> open_lines = {};
};

/// How many orders may wait without a hold. One client must not use up the room of the others.
struct WaitingLimits {
  std::size_t in_all = 100'000, of_one_client = 50'000;
};

/// All that a writer needs to decide in memory.
struct LedgerSnapshot {
  std::int64_t epoch = 0, batch = 0, last_seq = 0;
  Digest last_hash{};
  bool chain_started = false;  // false: there is no event yet, and no last_hash
  AccountTable accounts;
  std::vector<SettlementPtr> open;  // not final
  std::vector<OperatorAction> pending_actions;
  std::vector<OpenBreak> open_breaks;
  /// For each approval of an order among `open`, the reasons that it covers.
  std::vector<std::pair<SettlementId, Reasons>> approved;
  Records records = {};
  std::vector<Incident> open_incidents = {};
  /// Those of the last 24 hours that rules against fraud count. Empty if there is no such rule.
  std::vector<RiskPayment> recent_payments = {};
  /// At least the retries and the replays within `RecentRetries::days`.
  std::vector<SettlementPtr> recent_retries = {};
  /// At least the rows that are unexpected, or whose first attempt is not completed.
  RecentRows recent_rows = {};
  std::vector<DailySumRow> daily_sums = {};
  TransitLegs in_transit = {};
  /// Slices that banks have refused for compliance, as long as payouts to their beneficiaries are held.
  std::vector<std::pair<PartyId, SettlementId>> refused_slices = {};
  AfterRestore after_restore = {};
  std::vector<Customer> customers = {};
  /// Of the lists that are in force or proposed, by their SHA-256.
  std::map<std::string, std::string> list_contents = {};
  /// At least those that have not ended and have released obligations.
  std::vector<NettingRun> netting_runs = {};
};

// What the database has recorded under an idempotency key.
struct KnownSettlement {
  std::string idempotency_key;
  Digest request_digest{};
  SettlementPtr settlement;
};
/// The settlement that pays what an order asks for. If none does: the last one that has tried.
struct KnownPayment {
  SettlementPtr settlement;
  /// It is open or was made, or its bank has said that it was made. Money that went back does not count.
  bool pays = false;
};

struct KnownFunding {
  Digest request_digest{};
  JournalId journal;
};
struct KnownNetting {
  Digest request_digest{};
  JournalId journal;
  std::vector<Obligation> obligations;
};

/// Which bank owes what. Refers to the text of an order.
/// The payer is a `short_bic`, and the obligation is trimmed. The store finds the other spellings, too.
struct ObligationKey {
  std::string_view payer, obligation;
  bool operator==(const ObligationKey&) const = default;
};
inline ObligationKey obligation_of(const SettlementOrder& order) {
  return {short_bic(order.payer.bank), without_outer_blanks(order.obligation_id)};
}

struct ObligationKeyHash {
  std::size_t operator()(const ObligationKey& x) const noexcept {
    return std::hash<std::string_view>{}(x.payer) * 31 + std::hash<std::string_view>{}(x.obligation);
  }
};

struct NettedBefore {
  std::size_t place = 0;  // of the obligation in the question
  JournalId journal;
};

/// The part of the store that GroupCommit uses. Two batches can be on their way at once, each in a lane of
/// its own: a connection that writes (docs/decisions/ledger-writer.md).
class BatchStore {
 public:
  virtual ~BatchStore() = default;
  /// Can a batch use this lane now? Answers at once. Lane 0 is always there for a batch that is alone.
  /// REQUIRES: no batch is in this lane.
  virtual bool lane_ready(int lane) = 0;
  /// Writes the rows of a batch that do not depend on other commits: new orders, entries, events. The batch
  /// before may still be on its way in the other lane. The rows become visible with `commit`. If they cannot
  /// be written here, `commit` writes them again and reports the error. Both are called from the batch's
  /// thread.
  virtual void write_ahead(const LedgerBatch&) = 0;
  /// Writes the batch, all or nothing, and returns when it is durable. Waits for a database that is away. If
  /// the answer to COMMIT is lost, the recorded batch number shows whether it happened. Throws Fenced. After
  /// any other exception nothing was written, and the caller must discard its ledger in memory.
  /// REQUIRES: the batch before is durable.
  virtual void commit(const LedgerBatch& batch) = 0;
};

/// The store returns facts, and the ledger judges them. No function has a default, so that no store leaves
/// out a guard unnoticed.
class LedgerStore : public BatchStore {
 public:
  /// Takes the ledger over under a new epoch, and loads it. The writer also calls this after a refused batch.
  /// Rows that were written ahead are dropped.
  virtual LedgerSnapshot take_over() = 0;
  /// Which of these keys of one client are recorded. One statement for any number of keys.
  virtual std::vector<KnownSettlement> find_keys(const std::string& caller,
                                                 std::span<const std::string_view> keys) = 0;
  /// One for each of these obligations that has any. One statement for any number of obligations.
  virtual std::vector<KnownPayment> find_payments(std::span<const ObligationKey> obligations) = 0;
  /// For each order in its place: a payment that `is_equal` to it, or an empty one. One statement for all.
  virtual std::vector<KnownPayment> find_equal(std::span<const NewOrder> orders) = 0;
  /// A later payout that pays, and may be meant in place of this dead letter: it has its account, amount and
  /// reference. Without a reference, it also has its beneficiary or that of the replay.
  virtual std::optional<SettlementPtr> payout_since(const Settlement& dead, const PartyId& corrected) = 0;
  /// A payment that pays, is no try of this one, and of which `may_pay_debt_of` is true. For a dead letter,
  /// it is no payout and has the same reference.
  virtual std::optional<SettlementPtr> payment_of_debt(const Settlement& unpaid) = 0;
  /// True if its account has given its reference to more than `payees_of_one_debt_max` payees, since a week
  /// before its first try.
  virtual bool is_reference_shared(const Settlement& s) = 0;
  /// All settlements that have this one as their first try.
  virtual std::vector<SettlementPtr> tries_of(SettlementId first) = 0;
  /// A collection between banks pays its obligation by its second leg, which names no first try. For an order
  /// these are such legs, and for such a leg also the orders. A leg has its payer's vostro as
  /// `debit_account`.
  virtual std::vector<Try> tries_over_legs(const Settlement&) = 0;
  /// The transfers that have one of these transfer_ids, of any wallet and in any state. One statement for any
  /// number of ids.
  virtual std::vector<SettlementPtr> find_transfers(std::span<const std::string_view> ids) = 0;
  /// Those of these pairs whose payer has never paid the payee, as far as their last 1,000 payments show.
  /// Only a rule against fraud asks. One statement for any number of pairs.
  virtual std::vector<RiskPair> find_new_pairs(std::span<const RiskPair> pairs) = 0;
  virtual std::optional<KnownFunding> find_funding(const std::string& caller, const std::string& key) = 0;
  /// The funding of this account, or without one of any, with the same reference (domain/rules/funding.hpp).
  virtual std::optional<KnownFunding> find_funding(AccountId account, const std::string& reference) = 0;
  virtual std::optional<KnownNetting> find_netting(const std::string& caller, const std::string& key) = 0;
  /// Those of these obligations that a netting has settled: the same id between the same banks.
  virtual std::vector<NettedBefore> find_netted(const std::vector<Obligation>& obligations) = 0;
  /// By its id, or else by its reference.
  virtual std::optional<NettingRun> find_run(JournalId, const std::string& reference) = 0;
  virtual bool is_open_run(JournalId) = 0;
  /// False: there is no netting, so orders need not ask.
  virtual bool may_have_nettings() const = 0;
  /// For an id that `find` does not know.
  virtual bool is_archived(SettlementId) = 0;
  /// Was this break ever opened with this text?
  virtual bool break_was_told(const std::string& kind, SettlementId settlement,
                              const std::string& detail) = 0;
  virtual PaymentHistory history_of(SettlementId settlement) = 0;
  virtual std::optional<SettlementPtr> find(SettlementId id) = 0;
  /// Nothing: it is open, or its difference went elsewhere.
  virtual std::optional<SuspenseItem> suspense_item(BreakId closed) = 0;

  // What the statements of banks say.

  virtual std::vector<UnnamedCredit> unnamed_credits(const Settlement&) = 0;
  /// Was a return of this amount booked on our account after its last comparison?
  virtual bool returned_since_comparison(AccountId, std::int64_t amount) = 0;
  virtual BreakEvidence evidence_of_break(AccountId ours, BreakId id) = 0;
  virtual CreditEvidence evidence_of_credit(BreakId id, AccountId owner) = 0;
  virtual void bring_up_to_date(AfterRestore&) = 0;
  virtual LostItems lost_items() = 0;
  /// The references that the booking of this break uses up.
  virtual std::vector<std::string> references_of_break(BreakId) = 0;

  // The house's own books.
  virtual TreasuryFacts treasury_facts(const SettlementOrder&, const Records&, const IsBusinessDay&,
                                       Micros now) = 0;
  /// Without an id: all that are under way.
  virtual std::vector<OwnTransfer> own_transfers(SettlementId) = 0;
  virtual std::vector<FalseArrival> false_arrivals() = 0;
  /// The part of the suspense account's balance that no item explains.
  virtual std::int64_t suspense_rest(Currency) = 0;
  /// A recent payment of this account with this amount.
  virtual SettlementId payment_like(AccountId, std::int64_t amount) = 0;
  /// True if the last comparison has found no line for this entry, and no break has booked it since.
  virtual bool lacks_its_line(EntryId) = 0;
  /// As in Closing.
  virtual std::string figures_until(Date) = 0;

  /// Is this the last batch that the database has? Waits for a database that is away. Throws Fenced.
  /// REQUIRES: nothing is being written.
  virtual bool end_with(std::int64_t batch) = 0;
};

}  // namespace settled
