#include "api/desk.hpp"

namespace settled {

NoAnswer no_answer(const caf::error& why) {
  return why == not_recorded                ? NoAnswer::not_recorded
         : why == caf::sec::request_timeout ? NoAnswer::silent
                                            : NoAnswer::away;
}

void Desk::await(SettlementId id, std::chrono::milliseconds patience,
                 const std::function<void(const SettlementPtr*)>& then) const {
  self->request(self->state.actors.intake, patience + self->state.limits.answer_max,
                AwaitSettlement{id, patience})
      .then([then](const SettlementFound& found) { then(found.found ? &found.settlement : nullptr); },
            [then](caf::error&) { then(nullptr); });
}

}  // namespace settled
