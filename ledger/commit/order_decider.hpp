// Decides whether an order of this batch is new: by its key, and by the other tries of its obligation.
#pragma once
#include "ledger/commit/batch_view.hpp"

#include <unordered_map>

namespace settled {

class OrderDecider : BatchView {
 public:
  explicit OrderDecider(const BatchView& view) : BatchView(view) {}

  /// Looks up which idempotency keys of these requests the database has, with one statement for each client,
  /// and which of their obligations have a payment, with one statement for all.
  void find_known_keys(const std::vector<const OpenSettlements*>& requests);
  /// REQUIRES: find_known_keys was called for this request.
  std::optional<Submissions> open_settlements(const OpenSettlements& request);
  std::optional<OrdersTried> try_orders(const TryOrders& request);

 private:
  /// The payout of a merchant's settlement is the next try for the money that it carries.
  Submission settle_merchant(const Caller& caller, const OpenSettlements::Item& item);
  Submission open(const Caller& caller, const OpenSettlements::Item& item, const SettlementPtr& original);
  /// Records an order that has passed the look-ups, and notes it for the orders after it.
  Submission record(const Caller& caller, const OpenSettlements::Item& item, const SettlementPtr& original);
  /// Sends a dead letter again, once.
  Submission replay(const Caller& caller, const OpenSettlements::Item& item, const SettlementPtr& dead);
  /// Returns the reason to review the retry of `unpaid`, if another payment may pay its debt.
  FoundReasons payment_of_debt(Settlement unpaid);
  /// As in LedgerStore, but also by the orders that are not durable yet.
  bool is_reference_shared(const Settlement& of);
  /// Returns the reason to review an order, if an equal retry of another payment pays or may pay. `unpaid` is
  /// the payment that the order itself retries, or an empty one.
  FoundReasons equal_retry(const SettlementOrder& order, const Settlement& unpaid);
  /// Notes the payment of a payroll's row for `equal_row`.
  void remember_row(const NewSettlement& asked, const Settlement& row);
  /// Notes a single payment for `needs_new_comparison`.
  void remember_single(const SettlementOrder& asked, const Settlement& single);
  /// Returns true if the request has a row of a payroll that a single payment may have paid since the payroll
  /// was last compared with them.
  bool needs_new_comparison(const OpenSettlements& request);
  /// Returns the reason to review a single payment, if an equal row of a payroll is still on its way, or has
  /// paid although its sender may not know that.
  FoundReasons equal_row(const SettlementOrder& order);
  AccountId payer_of(const SettlementOrder& order) const;
  /// Opens an order whose key is new, as far as the other tries of its obligation allow.
  Submission open_try(const Caller& caller, const OpenSettlements::Item& item, const SettlementPtr& original);
  /// Opens it as a try of the obligation that `first` has begun, unless the clearance refuses it.
  Submission open_cleared(const Caller& caller, OpenSettlements::Item item, SettlementId first,
                          const Clearance& clearance, const SettlementPtr& original = {});
  /// False if the request has to wait, because the database lacks news about the tries of one of its orders.
  bool may_open_tries(const OpenSettlements& request);
  /// An own transfer is compared with those in the database. REQUIRES: a request has one at most.
  bool may_open_own(const OpenSettlements& request) const;
  /// The payment, or the last try, of the obligation that this order names.
  KnownPayment earlier_payment(const NewSettlement& order) const;
  /// Why an order is refused that this payment pays already. Nothing: it may repeat it.
  std::optional<Submission> refuse_repeat(const SettlementOrder& order, const SettlementPtr& paying) const;
  /// The transfer that a refund gives back, by its id or by the client's own.
  std::optional<SettlementPtr> transfer(const std::string& client, SettlementId id);
  /// What the database has under this key.
  const KnownSettlement* known_under(const ClientKey& key) const;
  /// What this batch, or an earlier one that is not durable yet, records under this key.
  const OpenedRow* opened_under(const ClientKey& key) const;
  /// The transfer for which the order's wallet has used its transfer_id; null: there is none.
  const SettlementPtr* transfer_with_id_of(const SettlementOrder& order) const;
  void find_netted_orders(const std::vector<const OpenSettlements*>& requests);
  /// Refuses an order whose obligation a netting has settled.
  std::optional<Refusal> netted_before(const SettlementOrder& order) const;

  std::unordered_map<std::string, KnownSettlement> known_;  // in the database, by client and key
  boost::unordered_flat_map<ObligationKey, KnownPayment, ObligationKeyHash> payments_;  // in the database
  std::unordered_map<const SettlementOrder*, KnownPayment> equal_;  // the same, by the order of a request
  std::unordered_map<const SettlementOrder*, JournalId> netted_;    // the same
  std::unordered_multimap<std::string, SettlementPtr>
      transfers_;  // by transfer_id; also those not durable yet
};

}  // namespace settled
