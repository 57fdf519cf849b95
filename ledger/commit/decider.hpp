// Decides the requests of one batch on the LedgerBook.
//
// Most operations need nothing but the book: then the ledger writer calls LedgerBook directly. An operation
// has a function here if it needs more: a new id, a row of the database, or the rule that a settlement takes
// one step in a batch.
#pragma once
#include "ledger/commit/request_batch.hpp"
#include "ledger/ledger_book.hpp"

#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace settled {

class Decider {
 public:
  /// `not_durable`: earlier batches that are still being written. All arguments must outlive the decider.
  Decider(LedgerBook& book, LedgerStore& store, const Ids& new_id,
          std::vector<const RequestBatch*> not_durable, RequestBatch& batch)
      : book_(book), store_(store), new_id_(new_id), not_durable_(std::move(not_durable)), batch_(batch) {}

  LedgerBook& book() { return book_; }
  LedgerBatch& rows() { return batch_.rows; }

  /// Decides all requests of the batch, in order. Returns those that have to wait for the next batch.
  QueuedRequests decide_all();
  /// Looks up which idempotency keys of these requests the database has, with one statement for each client,
  /// and which of their obligations have a payment, with one statement for all.
  void find_known_keys(const std::vector<const OpenSettlements*>& requests);

  // Operations. Each returns nothing if the request has to wait for the next batch.

  /// REQUIRES: find_known_keys was called for this request.
  std::optional<Submissions> open_settlements(const OpenSettlements& request);
  std::optional<SettlementFound> advance(const AdvanceSettlement& request);
  std::optional<ActionAnswered> cancel(const CancelSettlement& request);
  std::optional<KeyRevoked> revoke_stolen_key(const RevokeStolenKey& request);
  std::optional<Released> release_waiting(const ReleaseWaiting& request);
  std::optional<OrdersTried> try_orders(const TryOrders& request);
  std::optional<ActionAnswered> propose(const ProposeAction& request);
  std::optional<ActionAnswered> approve(const ApproveAction& request);
  std::optional<ActionAnswered> close_break(const CloseBreak& request);
  std::optional<Count> escalate_unknowns(const EscalateUnknowns& request);
  std::optional<ActionAnswered> prove(const ProveByStatement& request);
  std::optional<ActionAnswered> tell_facts(const TellFacts& request);
  std::optional<Count> fund_by_statement(const FundByStatement& request);
  std::optional<AccountChanged> open_account(const OpenAccount& request);
  std::optional<AccountChanged> fund(const FundAccount& request);
  std::optional<RecordsFound> decide_record(const DecideRecord& request);
  std::optional<NettingBooked> book_netting(const BookNetting& request);

 private:
  Submission open(const Caller& caller, const OpenSettlements::Item& item, const SettlementPtr& original);
  /// Records an order that has passed the look-ups, and notes it for the orders after it.
  Submission record(const Caller& caller, const OpenSettlements::Item& item, const SettlementPtr& original);

  // The other tries of an order's obligation (decider_tries.cpp).

  /// False if nothing that becomes known about it can matter to a later try.
  static bool matters_later(const Settlement& s);
  /// Sends a dead letter again, once.
  Submission replay(const Caller& caller, const OpenSettlements::Item& item, const SettlementPtr& dead);
  /// Opens an order whose key is new, as far as the other tries of its obligation allow.
  Submission open_try(const Caller& caller, const OpenSettlements::Item& item, const SettlementPtr& original);
  /// Opens it as a try of the obligation that `first` has begun, unless the clearance refuses it.
  Submission open_cleared(const Caller& caller, OpenSettlements::Item item, SettlementId first,
                          const Clearance& clearance, const SettlementPtr& original = {});
  /// False if the request has to wait, because the database lacks news about the tries of one of its orders.
  bool may_open_tries(const OpenSettlements& request);
  /// The payment, or the last try, of the obligation that this order names.
  KnownPayment earlier_payment(const NewSettlement& order) const;
  /// Why an order is refused that this payment pays already. Nothing: it may repeat it.
  std::optional<Submission> refuse_repeat(const SettlementOrder& order, const SettlementPtr& paying) const;
  /// As they are now: also those that are not durable yet.
  std::vector<Try> tries_of(SettlementId first);
  /// All else that may pay the obligation of one that has ended.
  std::vector<Try> rivals_now(const Try& ended);
  ActionAnswered dismiss(const CancelSettlement& request);
  /// Of a settlement that is open, there is nothing to look up.
  PastPayment past_of(const SettlementPtr& s, bool with_rivals = true);
  PastPayment past_for(ActionKind kind, const SettlementPtr& s);
  WasTold was_told(SettlementId id);
  /// Calls `visit` with this batch, and with each earlier one that is not durable yet.
  void each_pending(const auto& visit) const {
    visit(std::as_const(batch_));
    for (const RequestBatch* earlier : not_durable_) visit(*earlier);
  }

  /// The transfer that a refund gives back, by its id or by the client's own.
  std::optional<SettlementPtr> transfer(const std::string& client, SettlementId id);
  /// As this batch leaves it: another refund of the same request may have changed it.
  SettlementPtr as_changed(const SettlementPtr& settlement) const;
  /// What the database has under this key.
  const KnownSettlement* known_under(const ClientKey& key) const;
  /// What this batch, or an earlier one that is not durable yet, records under this key.
  const OpenedRow* opened_under(const ClientKey& key) const;
  /// Refuses a funding whose reference the account has already: the same money would count twice.
  std::optional<Refusal> funded_before(AccountId account, const std::string& reference);
  /// The transfer for which the order's wallet has used its transfer_id; null: there is none.
  const SettlementPtr* transfer_with_id_of(const SettlementOrder& order) const;
  /// What the closing of this break needs from the database. Nothing: not in this batch.
  std::optional<BreakFacts> facts_of(BreakId id);
  /// Was one of the obligations settled by an earlier netting or by an order, under any key?
  Refusal netted_before(const BookNetting& request);
  Refusal ordered_before(const BookNetting& request);
  void find_netted_orders(const std::vector<const OpenSettlements*>& requests);
  /// Refuses an order whose obligation a netting has settled.
  std::optional<Refusal> netted_before(const SettlementOrder& order) const;
  /// A settlement takes one step in a batch, because its row is written once. The database must also have its
  /// last step, because the decision may read the row. False: not in this batch.
  bool may_step(SettlementId id);
  /// The database does not have the last repayment of this collection yet.
  bool repaid_just_now(SettlementId collection) const;
  /// All of a list. Nothing: not in this batch, because one of them has taken a step in it.
  std::optional<std::vector<SettlementPtr>> recorded(const std::vector<SettlementId>& list);
  /// From the book if it is in flight, otherwise from the database.
  std::optional<SettlementPtr> recorded(SettlementId id);

  LedgerBook& book_;
  LedgerStore& store_;
  const Ids& new_id_;
  std::vector<const RequestBatch*> not_durable_;
  RequestBatch& batch_;
  // By client and key: what the database has, and for fundings and nettings also what this batch records.
  std::unordered_map<std::string, KnownSettlement> known_;
  boost::unordered_flat_map<ObligationKey, KnownPayment, ObligationKeyHash> payments_;  // in the database
  std::unordered_map<const SettlementOrder*, KnownPayment> equal_;  // the same, by the order of a request
  std::unordered_map<const SettlementOrder*, JournalId> netted_;    // the same
  std::unordered_multimap<std::string, SettlementPtr>
      transfers_;  // by transfer_id; also those not durable yet
  std::unordered_map<std::string, KnownFunding> fundings_;
  std::unordered_map<std::string, KnownNetting> nettings_;
};

}  // namespace settled
