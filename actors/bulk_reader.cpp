#include "actors/bulk_reader.hpp"

#include "text/catalogue.hpp"
#include "text/catalogue_bulk.hpp"

#include <caf/send.hpp>

namespace settled {
namespace {
using ReaderSelf = BulkReaderActor::stateful_pointer<BulkReaderState>;

void end_with(ReaderSelf self, BulkFound answer) {
  self->state.asked.deliver(std::move(answer));
  self->quit();
}
/// The file cannot be used: nothing of it stays.
void refuse(ReaderSelf self, Refusal why) {
  caf::anon_send(self->state.settings.store, DropBulk{self->state.job.id});
  end_with(self, {.found = {}, .refusals = {std::move(why)}});
}
auto gave_up(ReaderSelf self) {
  return [self](const caf::error& why) {
    caf::anon_send(self->state.settings.store, DropBulk{self->state.job.id});
    self->state.asked.deliver(why);
    self->quit();
  };
}

void finish(ReaderSelf self) {
  auto& state = self->state;
  BulkJob& job = state.job;
  state.check->sum_up(job);
  if (job.rows == 0)
    return refuse(self, state.file ? Refusal{Errc::file_refused, "file", say_bulk("bulk_no_rows"),
                                             say_bulk("bulk_one_row")}
                                   : Refusal{Errc::already_resolved, "path:id",
                                             say_bulk("bulk_nothing_failed", job.rerun_of.text()),
                                             say_bulk("bulk_rerun_when")});
  job.state = BulkState::CHECKED;
  if (job.wrong == job.rows)
    job.note = say_bulk("bulk_all_wrong");
  else if (job.wrong > 0 && job.policy == BulkPolicy::all_or_nothing)
    job.note = say_bulk("bulk_one_wrong", job.wrong);
  if (!job.note.empty()) job.state = BulkState::REFUSED;
  self->request(state.settings.store, caf::infinite, EndBulkCheck{job, state.caller})
      .then([self](BulkFound& stored) { end_with(self, std::move(stored)); }, gave_up(self));
}

void read_on(ReaderSelf self);

void keep_rows(ReaderSelf self, std::vector<BulkRow> rows) {
  auto& state = self->state;
  for (BulkRow& row : rows) state.check->count(row);
  self->request(state.settings.store, caf::infinite, KeepBulkRows{state.job.id, std::move(rows)})
      .then([self](const Count&) { read_on(self); }, gave_up(self));
}

void ask_the_rules(ReaderSelf self, std::vector<BulkRow> rows) {
  auto& state = self->state;
  TryOrders question{.orders = {}, .tried = state.tried};
  question.orders.reserve(rows.size());
  for (const BulkRow& row : rows)
    if (row.errors.empty()) question.orders.push_back(order_of(state.job, row));
  self->request(state.settings.ledger, caf::infinite, std::move(question))
      .then(
          [self, rows = std::move(rows)](const OrdersTried& answer) mutable {
            self->state.tried = answer.tried;
            std::size_t next = 0;
            for (BulkRow& row : rows) {
              if (!row.errors.empty()) continue;
              const auto& verdict = answer.verdicts.at(next++);
              if (verdict.refusal.code != Errc::ok)
                row.errors.push_back(cell_error("", "", verdict.refusal));
              else if (!verdict.held.empty())
                ++self->state.job.to_be_held;
            }
            keep_rows(self, std::move(rows));
          },
          gave_up(self));
}

void find_payees(ReaderSelf self, std::vector<BulkRow> rows) {
  auto& state = self->state;
  FindPayees question{.payer = state.job.account, .currency = state.job.currency, .phones = {}};
  question.phones.reserve(rows.size());
  for (const BulkRow& row : rows) question.phones.push_back(row.payee);
  self->request(state.settings.store, caf::infinite, std::move(question))
      .then(
          [self, rows = std::move(rows)](const PayeesFound& found) mutable {
            auto& s = self->state;
            for (std::size_t i = 0; i < rows.size(); ++i) s.check->place(rows[i], found.wallets.at(i));
            ask_the_rules(self, std::move(rows));
          },
          gave_up(self));
}

/// As a file would have it.
BulkCells cells_of(const BulkRow& row, Currency currency) {
  BulkCells cells;
  cells.number = row.number;
  cells.payee = row.payee.text();
  cells.amount = format_amount(row.amount, currency);
  cells.reference = row.reference;
  cells.purpose = row.purpose;
  cells.name = row.name;
  return cells;
}

void read_failed_rows(ReaderSelf self) {
  auto& state = self->state;
  self->request(state.settings.store, caf::infinite,
                ReadFailedRows{state.job.rerun_of, state.last_failed, state.settings.portion})
      .then(
          [self](const BulkRows& failed) {
            auto& s = self->state;
            if (failed.rows.empty()) return finish(self);
            s.last_failed = failed.rows.back().number;
            std::vector<BulkRow> rows;
            for (const BulkRow& row : failed.rows)
              rows.push_back(s.check->read(cells_of(row, s.job.currency)));
            find_payees(self, std::move(rows));
          },
          gave_up(self));
}

void read_on(ReaderSelf self) {
  auto& state = self->state;
  if (!state.file) return read_failed_rows(self);
  std::vector<BulkRow> rows;
  while (rows.size() < static_cast<std::size_t>(state.settings.portion)) {
    auto cells = state.file->next();
    if (!cells) break;
    if (++state.rows_read > state.settings.rows_max)
      return refuse(self, {Errc::file_refused, "file", say_bulk("bulk_many_rows", state.settings.rows_max),
                           say("split_file")});
    rows.push_back(state.check->read(std::move(*cells)));
  }
  if (state.file->refusal()) return refuse(self, *state.file->refusal());
  if (rows.empty()) return finish(self);
  find_payees(self, std::move(rows));
}

void begin(ReaderSelf self) {
  auto& state = self->state;
  state.job.id = {state.settings.ids()};
  state.job.uploaded_by = state.caller.client;
  if (state.caller.person) state.job.first_person = state.caller.client;
  state.job.uploaded_at = state.settings.clock();
  self->request(state.settings.store, caf::infinite, BeginBulk{state.job})
      .then(
          [self](BulkFound& begun) {
            if (!begun.found) return end_with(self, std::move(begun));
            auto& s = self->state;
            s.job = begun.found->job;
            auto facts = s.settings.facts(s.job.currency);
            facts.country = s.country;
            facts.payer_tier = begun.found->payer_tier;
            s.check.emplace(std::move(facts));
            read_on(self);
          },
          gave_up(self));
}

caf::result<BulkFound> upload(ReaderSelf self, const UploadBulk& q) {
  auto& state = self->state;
  state.file = std::make_unique<PayrollFile>(q.content, rfc3339(state.settings.clock()).substr(0, 10));
  if (const auto& refusal = state.file->refusal()) {
    self->quit();
    return BulkFound{.found = {}, .refusals = {*refusal}};
  }
  state.country = q.country;
  state.job.policy = q.policy;
  state.job.file_name = q.file_name;
  state.job.digest = state.settings.digest(q.content);
  state.job.account = q.account;
  state.job.replaces = q.replaces;
  state.caller = q.caller;
  state.asked = self->make_response_promise<BulkFound>();
  begin(self);
  return state.asked;
}

caf::result<BulkFound> rerun(ReaderSelf self, const RerunBulk& q) {
  auto& state = self->state;
  state.asked = self->make_response_promise<BulkFound>();
  state.caller = q.caller;
  self->request(state.settings.store, caf::infinite, ReadBulk{q.job})
      .then(
          [self](BulkFound& found) {
            if (!found.found) return end_with(self, std::move(found));
            const BulkJob& before = found.found->job;
            if (before.state != BulkState::DONE && before.state != BulkState::STOPPED)
              return end_with(
                  self,
                  {.found = {},
                   .refusals = {{Errc::illegal_transition, "path:id",
                                 say_bulk("bulk_wrong_state", before.id.text(), to_string(before.state)),
                                 say_bulk("bulk_rerun_when")}}});
            BulkJob& job = self->state.job;
            job.policy = before.policy;
            job.file_name = before.file_name;
            job.digest = before.digest;
            job.account = before.account;
            job.rerun_of = before.id;
            begin(self);
          },
          gave_up(self));
  return state.asked;
}
}  // namespace

BulkReaderActor::behavior_type bulk_reader(ReaderSelf self, BulkReaderSettings settings) {
  self->state.settings = std::move(settings);
  self->set_exception_handler([self](std::exception_ptr& thrown) {
    const auto why = caf::scheduled_actor::default_exception_handler(self, thrown);
    if (self->state.asked.pending()) gave_up(self)(why);
    return why;
  });
  return {[=](const UploadBulk& q) { return upload(self, q); },
          [=](const RerunBulk& q) { return rerun(self, q); }};
}
}  // namespace settled
