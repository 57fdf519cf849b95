// What each client has done alone today (UTC), for the sums above which two people decide.
#pragma once
#include "ledger/state/ledger_batch.hpp"

#include <string>
#include <vector>

namespace settled {

class DailySums {
 public:
  // What is counted, as the database names it.
  static constexpr const char* funding = "funding";
  static constexpr const char* own_transfer = "own_transfer";
  static constexpr const char* on_behalf = "on_behalf";  // in another participant's name
  static constexpr const char* own = "own";              // by all clients of a participant, under its name

  explicit DailySums(const std::vector<DailySumRow>& known);

  /// One sum of one client, and the most that it may reach.
  struct Limit {
    std::string client, purpose;
    std::int64_t most = 0;
  };
  /// How much more the client may do today.
  std::int64_t left(const Limit& limit, Currency currency, Micros now) const;
  /// REQUIRES: so much is left.
  void add(const Limit& limit, const Money& amount, Micros now, LedgerBatch& batch);

 private:
  DailySumRows sums_;
};

}  // namespace settled
