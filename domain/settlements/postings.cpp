#include "domain/settlements/postings.hpp"

#include "domain/wallets/fees.hpp"

namespace settled {

Postings postings(const Settlement& s) {
  const std::int64_t amount = s.order.amount.minor;
  Postings all;
  all.add({s.debit_account, s.payee_pays_fee ? amount : must_add(amount, s.fee)});
  all.add({s.credit_account, s.payee_pays_fee ? must_add(s.fee, -amount) : -amount});
  all.add({s.fee_account, s.tax - s.fee});
  all.add({s.tax_account, -s.tax});
  return all;
}

Postings reversed(Postings all) {
  for (Posting& posting : all) posting.amount = -posting.amount;
  return all;
}
void take_part_of_fee(Settlement& s, const Settlement& whole, std::int64_t from, std::int64_t to) {
  const auto amount = whole.order.amount.minor;
  const auto earned = refunded_fee(whole.fee - whole.tax, amount, from, to);
  s.tax = refunded_fee(whole.tax, amount, from, to);
  s.fee = earned + s.tax;
  s.fee_account = earned == 0 ? AccountId{} : whole.fee_account;
  s.tax_account = s.tax == 0 ? AccountId{} : whole.tax_account;
}

}  // namespace settled
