// Decides the requests of one batch on the LedgerBook.
//
// Most operations need nothing but the book: then the ledger writer calls LedgerBook directly. An operation
// has a function here if it needs more: a new id, a row of the database, or the rule that a settlement takes
// one step in a batch.
#pragma once
#include "ledger/commit/order_decider.hpp"
#include "messages/nettings.hpp"
#include "messages/recovery.hpp"

namespace settled {

class Decider : BatchView {
 public:
  /// `not_durable`: earlier batches that are still being written. All arguments must outlive the decider.
  Decider(LedgerBook& book, LedgerStore& store, const Ids& new_id,
          std::vector<const RequestBatch*> not_durable, RequestBatch& batch)
      : BatchView(book, store, std::move(not_durable), batch), new_id_(new_id), orders_(*this) {}

  LedgerBook& book() { return book_; }
  OrderDecider& orders() { return orders_; }
  LedgerBatch& rows() { return batch_.rows; }

  /// Decides all requests of the batch, in order. Returns those that have to wait for the next batch.
  QueuedRequests decide_all();

  // Operations. Each returns nothing if the request has to wait for the next batch.

  std::optional<Submissions> open_settlements(const OpenSettlements& request) {
    return orders_.open_settlements(request);
  }
  std::optional<OrdersTried> try_orders(const TryOrders& request) { return orders_.try_orders(request); }
  std::optional<SettlementFound> advance(const AdvanceSettlement& request);
  std::optional<ActionAnswered> cancel(const CancelSettlement& request);
  std::optional<KeyRevoked> revoke_stolen_key(const RevokeStolenKey& request);
  std::optional<Released> release_waiting(const ReleaseWaiting& request);
  std::optional<ActionAnswered> propose(const ProposeAction& request);
  std::optional<ActionAnswered> approve(const ApproveAction& request);
  std::optional<ActionAnswered> close_break(const CloseBreak& request);
  std::optional<Count> escalate_unknowns(const EscalateUnknowns& request);
  std::optional<ActionAnswered> prove(const ProveByStatement& request);
  std::optional<ActionAnswered> tell_facts(const TellFacts& request);
  std::optional<Count> fund_by_statement(const FundByStatement& request);
  std::optional<Count> reverse_sales(const ReverseSales& request);
  std::optional<AccountChanged> open_account(const OpenAccount& request);
  std::optional<AccountChanged> fund(const FundAccount& request);
  std::optional<RecordsFound> change_record(const ChangeRecord& request);
  std::optional<RecordsFound> decide_record(const DecideRecord& request);
  std::optional<RecoveryDecided> decide_recovery(const DecideRecovery& request);
  std::optional<NettingBooked> book_netting(const BookNetting& request);
  std::optional<RunFound> open_run(const OpenNettingRun& request);
  std::optional<RunFound> follow_run(const FollowNettingRun& request);
  std::optional<RecordsFound> propose_for_run(const ProposeNettingChoice& request);
  /// Was one of the obligations settled by an earlier netting or by an order, under any key?
  Refusal netted_before(const BookNetting& request);
  Refusal ordered_before(const BookNetting& request);
  // The house's own books (decider_books.cpp).
  std::optional<EntryProposed> propose_entry(const ProposeEntry& request);
  std::optional<RecordsFound> confirm_arrival(const ConfirmArrival& request);
  std::optional<Count> book_fees(const BookFees& request);
  std::optional<Count> book_arrivals(const BookArrivals& request);
  std::optional<UnderWay> follow_own_transfers(const FollowOwnTransfers&);

 private:
  ActionAnswered dismiss(const CancelSettlement& request);
  /// A settlement that this batch has opened or moved cannot end in it, too.
  bool has_moved_settlements() const { return !batch_.rows.opened.empty() || !batch_.rows.changed.empty(); }

  /// What the closing of this break needs from the database. Nothing: not in this batch.
  std::optional<BreakFacts> facts_of(BreakId id);
  /// Refuses to book the line of a lost payment while its order is open again.
  std::optional<Refusal> has_come_again(const std::vector<std::string>& references) const;

  std::optional<EntryFacts> facts_of(const JournalEntry& entry, const std::string& reason);
  /// The transfer, if its arrival can be booked.
  Result<OwnTransfer> arriving(SettlementId id);
  std::optional<RecordsFound> approve_in_own_books(const DecideRecord& request, const Record& proposal);
  /// True if this batch has changed nothing that the house's own books read in the database.
  bool own_books_are_stored() const;

  const Ids& new_id_;
  OrderDecider orders_;
  bool is_closed_ = false;  // All further requests wait for the next batch.
  // By client and key: what the database has, and what this batch records.
  std::unordered_map<std::string, KnownFunding> fundings_;
  std::unordered_map<std::string, KnownNetting> nettings_;
};

}  // namespace settled
