// The end of the merchant_hold. No statement shows a lost payment between customers, and nothing tells it
// from a new one when it is sent again. So the commit that ends the last hold makes all such payments that
// wait, before any other order can take their money. If it cannot make them all, the hold stands.
#pragma once

#include "ledger/operations/order_queue.hpp"
#include "messages/books/merchant_hold.hpp"

namespace settled {

class MerchantHold {
 public:
  MerchantHold(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records,
               const OpenOrders& open, const Screener& screener, const FundsCheck& funds,
               const RestoreCheck& restore, OrderQueue& queue)
      : settings_(settings),
        core_(core),
        records_(records),
        open_(open),
        screener_(screener),
        funds_(funds),
        restore_(restore),
        queue_(queue) {}

  /// REQUIRES: the batch is empty, so the store has all that is booked.
  MerchantHoldEnded end(const EndMerchantHold& request, LedgerStore& store, LedgerBatch& batch);

 private:
  /// The oldest first. One for a later day is left out: it has not been paid.
  std::vector<SettlementPtr> waiting_transfers() const;
  /// Names those that cannot be paid, and those that they depend on. Empty: all can, in any order.
  Text contested(const std::vector<SettlementPtr>& transfers, const WindowGates& gates);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  const OpenOrders& open_;
  const Screener& screener_;
  const FundsCheck& funds_;
  const RestoreCheck& restore_;
  OrderQueue& queue_;
};

}  // namespace settled
