// A row of a payroll and a single payment may pay one debt if they take the same amount from the same
// account, and have the same payee or the same reference. The ledger finds such pairs by hashes of these
// marks.
#pragma once
#include "domain/settlements/tries.hpp"

#include <boost/container_hash/hash.hpp>

namespace settled {

struct PaymentMarks {
  AccountId payer;
  std::int64_t amount = 0;
  PhoneNumber phone = {};
  PartyId party = {};
  std::string reference = {};

  static PaymentMarks of(const SettlementOrder& order, AccountId payer) {
    return {payer, whole_amount(order), order.payee.phone, order.payee.id, order.obligation_id};
  }

  /// Calls `take` with each hash, and with true if it has the payee, or false if it has the reference.
  void each_hash(const auto& take) const {
    const auto hash_with = [&](const auto& payee_or_reference) {
      std::size_t hash = boost::hash_value(payer.uuid.bytes);
      boost::hash_combine(hash, amount);
      boost::hash_combine(hash, payee_or_reference);
      return hash;
    };
    if (phone) take(hash_with(phone.digits()), true);
    if (party) take(hash_with(party.text()), true);
    std::string in_capitals = reference;
    for (char& c : in_capitals) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    if (!in_capitals.empty()) take(hash_with(in_capitals), false);
  }
};

}  // namespace settled
