// The payments in review that a false positive releases: those that nothing else stops.
#pragma once
#include "ledger/ledger_book.hpp"

namespace settled {

StoppedPayments stopped_payments(const LedgerBook& book, const ReadStoppedPayments& question);
/// Releases the payment if the caller has approved the false positive, and nothing else stops the payment.
ActionAnswered release_after_clearing(LedgerBook& book, ActionId id, const ApproveAction& request,
                                      LedgerBatch& batch);

}  // namespace settled
