// What banks and operators may charge us for a payment, by their contracts. A price books nothing by itself:
// it is the limit up to which a fee on an accepted statement needs no approval.
#pragma once
#include "domain/wallets/fees.hpp"

#include <map>

namespace settled {

/// The record has the name of its connector.
extern const RecordType connector_price_type;

struct PricedPayment {
  std::string_view connector = {};
  std::string_view bank = {};  // the operator, or the payee's bank
  bool collects = false;
  Money amount = {};
  Micros ordered_at = 0;
};

/// All versions of all prices, read once.
class ConnectorPrices {
 public:
  struct Row {
    FeeSchedule schedule = {};          // with one band
    std::optional<bool> collects = {};  // nothing: both directions
    std::string bank = {};              // empty: all
  };

  ConnectorPrices() = default;
  explicit ConnectorPrices(const Records& records);

  bool empty() const { return versions_.empty(); }
  /// Returns the fee of the first row that fits, rounded up because operators differ in how they round.
  /// Returns 0 without a price.
  std::int64_t fee_for(const PricedPayment& payment) const;

 private:
  /// By connector, and by the time from which they apply.
  std::map<std::string, std::map<Micros, std::vector<Row>>, std::less<>> versions_;
};

}  // namespace settled
