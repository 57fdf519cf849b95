// What a settlement posts when it completes: one function for every kind of money. What has to be held
// before, what a compensation gives back and what is booked late follow from it. The view
// `settlement_postings` has the same rule in SQL, for the checks; tests/storage/postings_test.cpp compares
// the two.
#pragma once
#include "domain/account.hpp"
#include "domain/settlements/settlement.hpp"

#include <array>
#include <cstddef>

namespace settled {

/// One side of a journal. A debit is positive, a credit is negative.
struct Posting {
  AccountId account;
  std::int64_t amount = 0;
  friend bool operator==(const Posting&, const Posting&) = default;
};

/// Adds up to zero. There are two to four: payer, payee, fee and tax.
class Postings {
 public:
  /// Leaves out what is 0: with a refund, the fee may give back all that one side has to pay.
  void add(Posting posting) {
    if (posting.amount != 0) all_.at(size_++) = posting;
  }
  const Posting* begin() const { return all_.data(); }
  const Posting* end() const { return all_.data() + size_; }
  Posting* begin() { return all_.data(); }
  Posting* end() { return all_.data() + size_; }
  bool empty() const { return size_ == 0; }

 private:
  std::array<Posting, 4> all_;
  std::size_t size_ = 0;
};

Postings postings(const Settlement& s);
/// The same with the accounts swapped: what gives the money back.
Postings reversed(Postings all);

/// Gives `s` the fee and the tax of a stretch of the amount of `whole`. A refund goes backwards: `to` <
/// `from`.
void take_part_of_fee(Settlement& s, const Settlement& whole, std::int64_t from, std::int64_t to);
inline void take_whole_fee(Settlement& s, const Settlement& whole) {
  take_part_of_fee(s, whole, 0, whole.order.amount.minor);
}

/// True if the posting takes money off an account of this kind. That money is held until the settlement ends.
constexpr bool lowers(AccountKind kind, std::int64_t amount) {
  return debit_normal(kind) ? amount < 0 : amount > 0;
}
/// How much it takes off or puts on.
constexpr std::int64_t size_of(const Posting& posting) {
  return posting.amount < 0 ? -posting.amount : posting.amount;
}

}  // namespace settled
