// The rows of one group commit. LedgerBook adds them with each decision; the store writes one statement per
// table.
#pragma once
#include "domain/compliance/customer.hpp"
#include "domain/merchants/merchant_settlement.hpp"
#include "domain/nettings/netting_run.hpp"
#include "domain/rails/incident.hpp"
#include "domain/rules/wallet_limits.hpp"
#include "domain/settlements/facts.hpp"
#include "ledger/state/booked_for.hpp"
#include "ledger/state/break_subject.hpp"
#include "messages/operating.hpp"
#include "messages/records.hpp"

#include <boost/unordered/unordered_flat_map.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

namespace settled {

struct OpenedRow {
  SettlementPtr settlement;
  std::string idempotency_key;
  Digest request_digest{};
};

/// The settlement as it stands after the change, and the state that it must still be in.
struct ChangedRow {
  SettlementPtr settlement;
  Status from = Status::PENDING;
};
/// Status, floor and thresholds of an account at the end of the batch.
struct ChangedAccountRow {
  Account account;
  std::int64_t floor_before = 0;  // before the batch
};

struct HoldRow {
  SettlementId settlement;
  AccountId debit_account, credit_account;
  Money amount;
  Micros at = 0;
};
enum class HoldEnd : std::uint8_t { posted, released, expired };
std::string_view to_string(HoldEnd end);
struct HoldEndRow {
  SettlementId settlement;
  HoldEnd end = HoldEnd::released;
  Micros at = 0;
};

struct EntryRow {
  AccountId account;
  std::int64_t version = 0;
  Uuid journal;
  std::int64_t amount = 0;  // debit positive, credit negative
  std::int64_t balance_after = 0;
  Micros at = 0;
};

struct AttemptRow {
  SettlementId settlement;
  Attempt attempt;
  std::string proof;
};

/// A journal of two entries that is no settlement.
struct FundingRow {
  JournalId journal;
  std::string caller, idempotency_key;
  Digest request_digest{};
  AccountId account;
  Money amount;
  Micros at = 0;
  std::string reference = {}, value_date = {};
  std::string kind = "funding";  // or "adjustment", the difference of a break; "return"; "entry", which may
                                 // have more lines, and has their debits as its amount
  BookedFor booked_for = {};
};

/// An own transfer has arrived or, without a journal, is written off.
struct OwnTransferEndRow {
  SettlementId transfer;
  JournalId arrival;
  Micros at = 0;
};
/// A line of an entry that two people have made.
struct ManualLineRow {
  std::string entry;
  JournalId journal;
  AccountId account;
  std::int64_t amount = 0;
  std::string day;  // in whose figures it counts
  Micros at = 0;
};
struct CompensationRow {
  JournalId id;
  SettlementPtr settlement;
  ActionId action;
  std::string reason;
  Micros at = 0;
};

struct OpenBreakRow {
  BreakId id;
  std::string kind;  // ledger/state/breaks.hpp lists them
  BreakSubject subject;
  std::string detail;
  Micros at = 0;
};
struct ClosedBreakRow {
  BreakId id;
  std::string by, reason;
  Micros at = 0;
  std::int64_t in_suspense = 0;  // what its booking has credited there
};

struct FactRow {
  SettlementId settlement;
  PaymentFact fact;
};

/// Payouts to this beneficiary are held from now on. Without a slice: they are held no more.
struct RefusedSliceRow {
  SettlementId slice;
  PartyId beneficiary;
};

struct StoppedRow {
  SettlementId settlement;
  Stop why = Stop::no;
};

struct NettingRow {
  JournalId id;
  std::string caller, idempotency_key;
  Digest request_digest{};
  std::vector<Obligation> obligations;
  std::string positions;  // JSON
  Micros at = 0;
  /// Obligations that this netting settled; they cannot be netted again. In a netting by window two orders
  /// may name the same obligation.
  bool by_window = false;
  std::vector<Obligation> owed;
  bool is_run = false;  // it only takes them
};
/// The connector of orders that were settled by netting.
inline constexpr std::string_view netting_connector = "netting";
/// An order that was settled by netting. Its payee's side is now a vostro, and no connector sends it.
struct NettedRow {
  SettlementId settlement;
  AccountId credit_account;
};

/// A settlement that was ROLLED_BACK although its bank paid: its entries are posted after all.
struct BookedLateRow {
  SettlementId settlement;
  Micros at = 0;
};

/// A repayment was paid: its collection counts it as refunded.
struct RepaidRow {
  SettlementId collection;
  std::int64_t amount = 0;
};

/// What a client has done alone on one day (ledger/state/daily_sums.hpp).
struct DailySumRow {
  std::string client, purpose;
  std::string day;  // YYYY-MM-DD
  Money total;

  using Key = std::tuple<std::string, std::string, Currency>;
  Key key() const { return {client, purpose, total.currency}; }
};
using DailySumRows = std::map<DailySumRow::Key, DailySumRow>;

struct EventRow {
  std::int64_t seq = 0;
  Micros at = 0;
  std::string kind;
  Uuid subject;
  std::string payload;
  Digest hash{};
};

/// What one batch changes on one account. These are differences, so that credits of other writers are kept.
struct AccountDelta {
  std::int64_t balance = 0, held = 0, entries = 0;
  std::optional<WalletTurnover> turnover = {};  // as it is afterwards
};

struct LedgerBatch {
  std::int64_t number = 0;  // one more than the last commit's
  /// 0 or 1: the connection that writes it (see LedgerStore).
  int lane = 0;
  /// Whose request is being decided. Each event names it. Null: the runtime's own.
  const Caller* cause = nullptr;
  std::vector<Account> new_accounts;
  std::vector<OpenedRow> opened;
  std::vector<ChangedRow> changed;
  std::vector<HoldRow> holds;
  std::vector<HoldEndRow> hold_ends;
  std::vector<EntryRow> entries;
  std::vector<AttemptRow> attempts;
  std::vector<FundingRow> fundings;
  std::vector<ChangedAccountRow> changed_accounts;  // each once
  std::vector<OperatorAction> new_actions;
  std::vector<OperatorAction> ended_actions;  // approved, rejected or superseded
  std::vector<CompensationRow> compensations;
  std::vector<std::variant<OpenBreakRow, ClosedBreakRow>> breaks;  // in the order of the decisions
  std::vector<NettingRow> nettings;
  std::vector<NettingRun> netting_runs;  // new or changed
  std::vector<MerchantSettlement> merchant_settlements;
  std::vector<NettedRow> netted;           // among `changed` as well
  std::vector<BookedLateRow> booked_late;  // among `changed` as well
  /// Collections whose money has gone to transit or suspense, in place of the account that they named.
  std::vector<SettlementPtr> redirected;
  std::vector<RepaidRow> repaid;
  std::vector<SettlementPtr> returned;  // with what has come back; their journals are among `fundings`
  std::vector<FactRow> facts;
  std::vector<SettlementPtr> own_transfers;  // among `opened` as well
  std::vector<OwnTransferEndRow> own_transfer_ends;
  std::vector<ManualLineRow> manual_lines;
  std::vector<StoppedRow> stopped;
  std::vector<RefusedSliceRow> refused_slices;
  std::vector<BreakId> out_of_suspense;      // closed breaks whose money has gone to its owner
  std::vector<Record> records;               // new versions
  std::map<IncidentId, Incident> incidents;  // new, or changed
  DailySumRows daily_sums;
  std::vector<Customer> customers;                                          // new or changed, in this order
  std::map<std::string, std::shared_ptr<const std::string>> list_contents;  // by their SHA-256
  std::vector<EventRow> events;
  boost::unordered_flat_map<AccountId, AccountDelta, std::hash<AccountId>> deltas;
  boost::unordered_flat_map<SettlementId, std::size_t, std::hash<SettlementId>> again_rows;  // in `changed`

  /// An order without a hold may change several times in one batch: it waits for another reason, two people
  /// release it, its turn comes. A transfer may be refunded several times. The database changes a row once.
  /// So the last change replaces the earlier ones, and `from` stays the state that the database has.
  void change_again(SettlementPtr settlement, Status from) {
    const auto [row, first] = again_rows.try_emplace(settlement->id, changed.size());
    if (first)
      changed.push_back({std::move(settlement), from});
    else
      changed[row->second].settlement = std::move(settlement);
  }

  /// Memory for this many new orders.
  void reserve(std::size_t orders) {
    opened.reserve(orders);
    holds.reserve(orders);
    entries.reserve(2 * orders);
    events.reserve(orders + 1);
  }
  bool empty() const { return events.empty(); }  // every change has its event
};

}  // namespace settled
