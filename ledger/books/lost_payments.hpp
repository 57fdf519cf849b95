// People book a payment that a restore has lost by hand, from its statement. Its order can still come again,
// and its rail then reports it as paid. The commit that completes it takes that booking back.
#pragma once
#include "ledger/commit/ledger_store.hpp"
#include "ledger/operations/fact_operations.hpp"

#include <functional>
#include <optional>

namespace settled {

class LostPayments {
 public:
  LostPayments(const LedgerCore& core, FactBook& facts, FactOperations& fact_operations)
      : core_(core), facts_(facts), fact_operations_(fact_operations) {}

  /// REQUIRES: `booked` is known, and `paid` has just become COMPLETED.
  void replace_bookings(const Settlement& paid, const std::function<PastPayment()>& its_past,
                        LedgerBatch& batch);

  /// Nothing: people have booked more since it was read.
  std::optional<HandBookings> booked;

 private:
  void take_back(const HandBooking& booking, SettlementId paid, LedgerBatch& batch);

  const LedgerCore& core_;
  FactBook& facts_;
  FactOperations& fact_operations_;
};

}  // namespace settled
