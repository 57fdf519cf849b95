// What the status of a circuit breaker means for people. The API, health and incidents all take it from here.
#pragma once
#include "messages/bank_watch.hpp"

namespace settled {

struct RailCondition {
  ConnectorState state = ConnectorState::working;  // never `held`: the breaker does not know of people
  Micros since = 0;                                // 0: since the start
  Text cause;                                      // what is wrong; empty if there is no outage
  Text text;                                       // all that people should know; empty if it works

  /// True if payments wait because of the bank.
  bool outage() const { return !cause.empty(); }
};
RailCondition condition_of(const RailStatus& rail);

}  // namespace settled
