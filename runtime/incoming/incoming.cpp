#include "runtime/incoming/incoming.hpp"

#include "security/digest.hpp"
#include "security/hmac.hpp"
#include "text/json/json_text.hpp"

namespace settled {
NewSettlement incoming_order(SettlementOrder order, Arrival arrival) {
  return {.idempotency_key = incoming_key(order.obligation_id),
          .request_digest = sha256(
              json_strings({order.payee.phone.text(), order.payee.account.text(),
                            std::to_string(order.amount.minor), std::string(order.amount.currency.code())})),
          .order = std::move(order),
          .trace_id = random_hex(16),
          .arrival = std::make_shared<Arrival>(std::move(arrival))};
}

}  // namespace settled
