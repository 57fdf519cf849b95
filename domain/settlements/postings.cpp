#include "domain/settlements/postings.hpp"

namespace settled {

Postings postings(const Settlement& s) {
  const std::int64_t amount = s.order.amount.minor;
  Postings all;
  all.add({s.debit_account, s.payee_pays_fee ? amount : must_add(amount, s.fee)});
  all.add({s.credit_account, s.payee_pays_fee ? must_add(s.fee, -amount) : -amount});
  if (s.fee != 0) all.add({s.fee_account, -s.fee});
  return all;
}

Postings reversed(Postings all) {
  for (Posting& posting : all) posting.amount = -posting.amount;
  return all;
}
}  // namespace settled
