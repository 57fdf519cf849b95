#include "actors/bulk/bulk_trial.hpp"

#include "text/catalogue/bulk.hpp"

namespace settled {
namespace {
using TrialSelf = BulkTrialActor::stateful_pointer<BulkTrialState>;

template <class Answer>
void end_trial(TrialSelf self, Answer answer) {
  self->state.asked.deliver(std::move(answer));
  self->quit();
}
auto trial_failed(TrialSelf self) {
  return [self](const caf::error& why) { end_trial(self, why); };
}

void try_rows_after(TrialSelf self, std::int64_t after);

void try_rows(TrialSelf self, const std::vector<BulkRow>& rows) {
  TryOrders question{.orders = {},
                     .tried = self->state.tried,
                     .of_order_file = is_order_file(self->state.job),
                     .shown_to = self->state.shown_to};
  for (const BulkRow& row : rows) question.orders.push_back(order_of(self->state.job, row));
  self->request(self->state.settings.ledger, caf::infinite, std::move(question))
      .then(
          [=](const OrdersTried& answer) {
            for (std::size_t i = 0; i < rows.size(); ++i) {
              const Refusal& why = answer.verdicts.at(i).refusal;
              if (why.code == Errc::ok) continue;
              return end_trial(self, BulkTried{Refusal{why.code, "",
                                                       say_bulk("bulk_not_whole", rows[i].number, why.detail),
                                                       say_bulk("bulk_later_or_corrected")}});
            }
            self->state.tried = answer.tried;
            try_rows_after(self, rows.back().number);
          },
          trial_failed(self));
}

void try_rows_after(TrialSelf self, std::int64_t after) {
  self->request(self->state.settings.store, caf::infinite,
                ReadUnsentRows{.job = self->state.job.id, .after = after})
      .then(
          [self](const BulkRows& read) {
            if (read.rows.empty()) return end_trial(self, BulkTried{});
            try_rows(self, read.rows);
          },
          trial_failed(self));
}
}  // namespace

BulkTrialActor::behavior_type bulk_trial(TrialSelf self, BulkTrialSettings settings) {
  self->state.settings = std::move(settings);
  return {[=](const TryBulk& q) {
    self->state.job = q.job;
    self->state.shown_to = q.shown_to;
    self->state.asked = self->make_response_promise<BulkTried>();
    try_rows_after(self, 0);
    return self->state.asked;
  }};
}
}  // namespace settled
