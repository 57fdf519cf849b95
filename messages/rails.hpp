// Messages about payments at a bank. actors/settlement sends them to the circuit breaker, which passes them
// on to the connector. Each one carries the whole settlement. The connector writes the bank's message only
// when it can send it.
#pragma once
#include "domain/rails/rail.hpp"
#include "domain/settlements/settlement.hpp"

namespace settled {

/// Sends a payment whose intent is durable. Always answered with a RailAnswer. If the first byte cannot leave
/// before `not_after`, the answer is not_sent. After that time, the sender may already treat the payment as
/// in doubt and ask the bank about it.
struct SendPayment {
  SettlementPtr settlement;
  Micros not_after = 0;
  /// The time-out with which the sender counts. If the connector's has become longer, the answer is not_sent.
  std::chrono::milliseconds lasts_max{0};
};
/// Asks the bank what became of a payment. Always answered with a RailAnswer.
struct InquirePayment {
  SettlementPtr settlement;
  bool checks_health = false;  // see Connector::check
};
/// Connector to itself: the answer to call `ticket` has arrived.
struct CallDone {
  std::uint64_t ticket = 0;
  RailAnswer answer;
};
/// Waits until the bank can take this payment or, with `to_ask`, an inquiry about it. The circuit breaker
/// then answers with a RailAnswer (completed), however long that takes. It keeps the place for the payment
/// for some seconds. If the breaker hears the bank's verdict on this payment meanwhile, it answers with that
/// verdict instead (`overheard`).
struct AwaitRail {
  SettlementPtr settlement;
  bool to_ask = false;
};

}  // namespace settled
