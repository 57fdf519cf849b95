#include "api/front/front_context.hpp"

#include "domain/archived.hpp"

#include <algorithm>

namespace settled {

NoAnswer no_answer(const caf::error& why) {
  if (why == query_is_faulty) return NoAnswer::fault;
  return why == not_recorded                ? NoAnswer::not_recorded
         : why == caf::sec::request_timeout ? NoAnswer::silent
                                            : NoAnswer::away;
}

void FrontContext::await(SettlementId id, std::chrono::milliseconds patience,
                         const std::function<void(const SettlementPtr*)>& then) const {
  if (self->state.waits_ended) return then(nullptr);
  self->state.waits.emplace(++self->state.last_wait, then);
  const auto end = [front = self, number = self->state.last_wait](const SettlementPtr* now) {
    if (const auto wait = front->state.waits.extract(number)) wait.mapped()(now);
  };
  self->request(self->state.actors.intake, patience + self->state.limits.answer_max,
                AwaitSettlement{id, patience})
      .then([end](const SettlementFound& found) { end(found.found ? &found.settlement : nullptr); },
            [end](caf::error&) { end(nullptr); });
}

void FrontContext::await_after(SettlementId parent, SettlementId id,
                               std::chrono::steady_clock::time_point until,
                               const std::function<void()>& then) const {
  using namespace std::chrono;
  if (parent) return await_after({}, parent, until, [=, *this] { await_after({}, id, until, then); });
  const auto patience = std::max(milliseconds(0), duration_cast<milliseconds>(until - steady_clock::now()));
  await(id, patience, [then](const SettlementPtr*) { then(); });
}

void answer_error(Requester& asker, const caf::error& why, bool is_long_work) {
  if (is_long_work && why == caf::sec::request_timeout) return asker.fail(NoAnswer::unfinished);
  if (why == search_too_long) return asker.decline(FrontContext::too_long({}));
  if (why != in_archive) return asker.fail(no_answer(why));
  asker.decline(in_the_archive());
}
}  // namespace settled
