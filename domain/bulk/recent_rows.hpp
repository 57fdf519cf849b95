// The rows of payrolls that were sent in the past week. Their sender may pay one by hand as well, because it
// is late, or because the sender does not know that it was paid.
#pragma once
#include "domain/bulk/payment_marks.hpp"

#include <unordered_map>
#include <vector>

namespace settled {

/// Finds rows by their marks. A week may have millions of rows, so it keeps only the hashes of their marks,
/// and only the newest row for each hash.
class RecentRows {
 public:
  struct Row {
    SettlementId id;
    Micros sent_at = 0;
    /// Its sender may not know of it: it repeats a payment that failed, or staff have sent it for a merchant.
    bool is_unexpected = false;
  };
  struct Found : Row {
    bool has_same_payee = false;  // Otherwise it has the same reference.
  };

  void add(const PaymentMarks& marks, const Row& row);
  bool empty() const { return by_hash_.empty(); }
  /// Returns the rows that may pay the debt of this single payment, whether they have paid or not.
  std::vector<Found> equal_to(const PaymentMarks& single, Micros now) const;

 private:
  std::unordered_map<std::size_t, Row> by_hash_;
  Micros pruned_at_ = 0;
};

}  // namespace settled
