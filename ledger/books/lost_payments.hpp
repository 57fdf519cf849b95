// People book a payment that a restore has lost by hand, from its statement. Its order can still come again,
// and its rail then reports it as paid. The commit that completes it takes that booking back.
#pragma once
#include "ledger/checks/restore_check.hpp"
#include "ledger/operations/fact_operations.hpp"

#include <functional>

namespace settled {

class LostPayments {
 public:
  LostPayments(const LedgerBookSettings& settings, LedgerCore& core, const Records& records,
               RestoreCheck& restore, FactBook& facts, FactOperations& fact_operations)
      : settings_(settings),
        core_(core),
        records_(records),
        restore_(restore),
        facts_(facts),
        fact_operations_(fact_operations) {}

  /// REQUIRES: the bookings are known, and `paid` has just become COMPLETED.
  void replace_bookings(const Settlement& paid, const std::function<PastPayment()>& its_past,
                        LedgerBatch& batch);

  /// A funding that one client has made alone.
  void note_funding(const FundingRow& funding);

 private:
  void give_fee_back(const Settlement& paid, LedgerBatch& batch);
  HandBooking in_place_of_booking(const Settlement& paid, LedgerBatch& batch);
  bool is_corrected(const HandBooking& booking, const Settlement& paid,
                    const std::optional<BookedParts>& said) const;
  AccountId house_account(AccountKind kind, const Settlement& paid, LedgerBatch& batch);
  void take_back(const HandBooking& booking, SettlementId paid, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  const Records& records_;
  RestoreCheck& restore_;
  FactBook& facts_;
  FactOperations& fact_operations_;
};

}  // namespace settled
