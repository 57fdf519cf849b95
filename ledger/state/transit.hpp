// Money in transit: it was collected, and has reached neither its payee nor its payer again.
//
// One open settlement takes it out of the transit account. That settlement may fail and be followed by
// others, so the age and the place of the money are kept here. Until it has arrived, the account of ours on
// which it came in keeps it back from all other payments. So it can always go back.
#pragma once
#include "domain/ids.hpp"
#include "text/time.hpp"

#include <cstdint>
#include <optional>
#include <unordered_map>

namespace settled {

struct InTransit {
  SettlementId first;  // the settlement that has brought it
  AccountId at;        // our account on which it came in
  std::int64_t amount = 0;
  Micros since = 0;
  bool held = false;  // its settlement has a hold on that same account, so nothing else is kept back
};
/// By the open settlement that takes the money out.
using TransitLegs = std::unordered_map<SettlementId, InTransit>;

class Transit {
 public:
  const TransitLegs& legs() const { return legs_; }
  void add(SettlementId leg, const InTransit& money);
  /// The settlement has ended. Nothing: it had no money in transit.
  std::optional<InTransit> take(SettlementId leg);
  /// The settlement has placed its hold on this account.
  void holds(SettlementId leg, AccountId account);
  /// What this account keeps back for other settlements than this one.
  std::int64_t kept_from(AccountId account, SettlementId leg) const;
  /// The open settlement of the money that `first` has brought. None: the money has arrived.
  SettlementId leg_of(SettlementId first) const;

 private:
  TransitLegs legs_;
  std::unordered_map<AccountId, std::int64_t> kept_;
};

}  // namespace settled
