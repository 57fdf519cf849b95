#include "actors/bulk/bulk_job.hpp"

#include "domain/bulk/bulk_check.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/catalogue/bulk.hpp"

#include <algorithm>
#include <unordered_map>

namespace settled {
namespace {
using JobSelf = BulkJobActor::stateful_pointer<BulkJobState>;

void go_on(JobSelf self);

void go_on_later(JobSelf self) {
  if (!std::exchange(self->state.waits, true))
    self->delayed_send(self, self->state.settings.retry_after, GoOnWithBulk{});
}

/// The store could not answer: the same again after a pause.
auto later(JobSelf self, bool BulkJobState::*busy) {
  return [=](const caf::error&) {
    self->state.*busy = false;
    go_on_later(self);
  };
}

/// All payments of a job have the same trace id.
std::string trace_of(BulkId job) {
  auto id = to_string(job.uuid);
  std::erase(id, '-');
  return id;
}

// Reads ahead, so that the intake does not wait for the database.
void read(JobSelf self) {
  auto& state = self->state;
  // The ledger looks up the earlier tries of each row of a re-run, and other orders wait meanwhile.
  const bool careful = state.job.policy != BulkPolicy::go_on || state.job.rerun_of;
  const int limit = careful ? state.settings.careful_portion : state.settings.portion;
  state.reading = true;
  self->request(state.settings.store, caf::infinite, ReadUnsentRows{state.job.id, state.last_read, limit})
      .then(
          [self](BulkRows& read) {
            auto& s = self->state;
            s.reading = false;
            s.read_all = read.rows.empty();
            if (!s.read_all) {
              s.last_read = read.rows.back().number;
              s.ready.push_back(std::move(read.rows));
            }
            go_on(self);
          },
          later(self, &BulkJobState::reading));
}

/// An error may stop the job. Without money, all other rows would fail, too.
void note_failure(BulkJobState& state, const BulkRow& row, std::string_view code, const Text& why) {
  if (!state.trouble.empty() || code == to_string(Errc::already_resolved)) return;  // The second is paid.
  if (state.job.policy != BulkPolicy::go_on || code == to_string(Errc::insufficient_funds))
    state.trouble = say_bulk("bulk_row_failed", row.number, why);
}

/// A bank may take days, and has a limit of its own.
bool delays_later_rows(const Settlement& payment) {
  return !final_status(payment.status) && !from_treasury(payment.order);
}

void take_answer(JobSelf self, std::int64_t begun, std::vector<BulkRow>& rows, const Submissions& answer) {
  auto& state = self->state;
  KeepBulkPortion portion{
      .job = state.job.id, .last_row = rows.back().number, .refused = {}, .portion = begun};
  std::vector<BulkRow> again;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const Submission& one = answer.results.at(i);
    const Settlement& payment = one.settlement;
    if (one.kind != Submission::Kind::refused) {
      if (delays_later_rows(payment)) {
        ++state.open;
        ++state.opened;
      }
      if (!payment.failure_code.empty())
        note_failure(state, rows[i], payment.failure_code,
                     Text::from_stored(payment.phrase).value_or(verbatim(payment.failure_detail)));
    } else if (one.refusal.code == Errc::changed_meanwhile) {
      state.must_compare = true;
      again.push_back(std::move(rows[i]));
    } else if (transient(one.refusal.code)) {
      again.push_back(std::move(rows[i]));
    } else {
      note_failure(state, rows[i], to_string(one.refusal.code), one.refusal.detail);
      rows[i].errors = {cell_error("", "", one.refusal)};
      portion.refused.push_back(std::move(rows[i]));
    }
  }
  if (!again.empty()) {
    portion.last_row = again.front().number - 1;
    state.ready.push_front(std::move(again));
    if (!state.must_compare) go_on_later(self);
  }
  state.to_keep.push_back(std::move(portion));
}

void send(JobSelf self, std::int64_t portion) {
  auto& state = self->state;
  auto rows = std::move(state.ready.front());
  state.ready.pop_front();
  SubmitSettlements question{.caller = state.job.approved_by, .orders = {}, .may_wait = true};
  question.caller.seconded = state.job.seconded;
  question.orders.reserve(rows.size());
  std::unordered_map<std::string_view, int> rows_with_reference;
  for (const BulkRow& row : rows) ++rows_with_reference[row.reference];
  for (const BulkRow& row : rows)
    question.orders.push_back(
        {.idempotency_key = bulk_key(state.job.id, row.number),
         .request_digest = bulk_digest(state.job.id, row),
         .order = order_of(state.job, row),
         .trace_id = trace_of(state.job.id),
         .earlier_try = row.earlier_try,
         .of_order_file = is_order_file(state.job),
         .payroll_row =
             PayrollRow{.compared_up_to = state.compared_up_to,
                        .own_reference = rows_with_reference[row.reference] == 1 ? row.reference : "",
                        .is_of_staff = state.job.uploaded_for.empty()}});
  const auto sent = std::make_shared<std::vector<BulkRow>>(std::move(rows));
  // A repeat is safe: whatever was recorded is found again under its key.
  self->request(state.settings.intake, state.settings.answer_max, std::move(question))
      .then(
          [=](const Submissions& answer) {
            self->state.sending = false;
            take_answer(self, portion, *sent, answer);
            go_on(self);
          },
          [=](const caf::error&) {
            self->state.sending = false;
            self->state.ready.push_front(std::move(*sent));
            go_on_later(self);
          });
}

void begin_portion(JobSelf self) {
  auto& state = self->state;
  const auto& rows = state.ready.front();
  state.sending = true;
  self->request(state.settings.store, caf::infinite,
                BeginBulkPortion{state.job.id, rows.front().number, rows.back().number,
                                 state.settings.process_start})
      .then(
          [self](const BulkPortionBegun& begun) {
            if (begun.portion != 0) return send(self, begun.portion);
            self->state.sending = false;
            self->state.held = true;
            go_on(self);
          },
          later(self, &BulkJobState::sending));
}

void keep(JobSelf self) {
  auto& state = self->state;
  state.keeping = true;
  self->request(state.settings.store, caf::infinite, state.to_keep.front())
      .then(
          [self](const BulkFound& kept) {
            auto& s = self->state;
            s.keeping = false;
            s.to_keep.pop_front();
            s.held = s.held || !kept.found || kept.found->job.state != BulkState::RUNNING;
            go_on(self);
          },
          later(self, &BulkJobState::keeping));
}

/// The job begins, pauses or has ended.
void change(JobSelf self, BulkStep step, const Text& note = {}) {
  auto& state = self->state;
  state.changing = true;
  self->request(state.settings.store, caf::infinite,
                ChangeBulk{.job = state.job.id, .step = step, .caller = {}, .note = note})
      .then(
          [self](const BulkFound& changed) {
            auto& s = self->state;
            s.changing = false;
            if (changed.found) {
              s.job = changed.found->job;
              self->send(s.supervisor, BulkMoved{*changed.found});
            }
            s.held = !changed.found || s.job.state != BulkState::RUNNING;
            go_on(self);
          },
          later(self, &BulkJobState::changing));
}

/// Has the store leave out the rows that single payments have paid, and reads the other rows anew.
/// REQUIRES: a portion is ready, and none is being read, sent or kept.
void compare_with_single_payments(JobSelf self) {
  self->state.changing = true;
  self->request(self->state.settings.store, caf::infinite, LeaveOutPaidRows{self->state.job.id})
      .then(
          [self](const PaidRowsLeftOut& done) {
            auto& s = self->state;
            s.compared_up_to = done.compared_up_to;
            s.last_read = s.ready.front().front().number - 1;
            s.ready.clear();
            s.changing = s.must_compare = s.read_all = false;
            go_on(self);
          },
          later(self, &BulkJobState::changing));
}

/// Each row is sent, and the store knows it.
bool all_sent(const BulkJobState& s) {
  return s.read_all && s.ready.empty() && s.to_keep.empty() && !s.sending && !s.changing;
}

void take_counts(BulkJobState& s, const BulkView& now) {
  s.open = now.counts.open - now.counts.at_banks;  // as in delays_later_rows
  const auto new_failures = now.counts.failed - now.job.failures_seen;
  if (s.job.policy != BulkPolicy::go_on && s.trouble.empty() && new_failures > 0)
    s.trouble = say_bulk("bulk_more_failed", new_failures);
}

void look(JobSelf self) {
  if (self->state.held || std::exchange(self->state.looking, true)) return;
  const auto began = self->clock().now();
  const auto opened_before = self->state.opened;
  const auto look_again = [=] {
    auto& s = self->state;
    s.looking = false;
    s.pause = std::clamp<std::chrono::nanoseconds>(s.pause, s.settings.look_every, s.settings.look_every_max);
    self->delayed_send(self, std::max<std::chrono::nanoseconds>(s.pause, 10 * (self->clock().now() - began)),
                       LookAtBulk{});
  };
  self->request(self->state.settings.store, caf::infinite, ReadBulk{self->state.job.id})
      .then(
          [=](const BulkFound& now) {
            auto& s = self->state;
            if (!now.found) return self->quit();
            const BulkCounts& counts = now.found->counts;
            const bool moved = std::exchange(s.seen, counts) != counts;
            s.pause = moved ? std::chrono::nanoseconds(0) : 2 * s.pause;
            look_again();
            if (moved) self->send(s.supervisor, BulkMoved{*now.found});
            take_counts(s, *now.found);
            s.open += s.opened - opened_before;  // the store may not have seen these
            if (all_sent(s) && counts.open == 0 && s.trouble.empty() && !s.held)
              return change(self, BulkStep::finish);
            go_on(self);
          },
          [=](const caf::error&) { look_again(); });
}

/// Does whatever can be done now. Each answer leads here.
void go_on(JobSelf self) {
  auto& state = self->state;
  if (state.changing || state.waits) return;
  if (!state.keeping && !state.to_keep.empty()) keep(self);
  const bool busy = state.sending || state.keeping;
  if (state.held) {
    if (!busy) self->quit();
    return;
  }
  if (state.settings.clock() < state.job.choices.pay_at) return;  // each look leads here again
  if (state.job.state == BulkState::APPROVED) return change(self, BulkStep::begin);
  if (!state.trouble.empty()) {
    if (!busy) change(self, BulkStep::pause, state.trouble);
    return;
  }
  if (!state.reading && !state.read_all && state.ready.size() < 2) read(self);
  const auto open_max = state.job.policy == BulkPolicy::go_on ? state.settings.open_max : 1;
  if (state.sending || state.ready.empty() || state.open >= open_max) return;
  if (!state.must_compare)
    begin_portion(self);
  else if (!state.reading && !state.keeping)
    compare_with_single_payments(self);
}

void begin(JobSelf self, BulkId job) {
  self->request(self->state.settings.store, caf::infinite, ReadBulk{job})
      .then(
          [=](const BulkFound& found) {
            auto& state = self->state;
            if (!found.found) return self->quit();
            state.job = found.found->job;
            state.last_read = state.job.last_row;
            take_counts(state, *found.found);
            state.held = state.job.state != BulkState::APPROVED && state.job.state != BulkState::RUNNING;
            self->send(self, LookAtBulk{});
            go_on(self);
          },
          // The supervisor tries again.
          [=](const caf::error& why) { self->quit(why); });
}
}  // namespace

BulkJobActor::behavior_type bulk_job(JobSelf self, BulkJobSettings settings, BulkSupervisorActor supervisor,
                                     BulkId job) {
  self->state.settings = std::move(settings);
  self->state.supervisor = std::move(supervisor);
  begin(self, job);
  return {
      [=](const EndBulkJob&) {
        self->state.held = true;
        go_on(self);
      },
      [=](const GoOnWithBulk&) {
        self->state.waits = false;
        go_on(self);
      },
      [=](const LookAtBulk&) { look(self); },
  };
}
}  // namespace settled
