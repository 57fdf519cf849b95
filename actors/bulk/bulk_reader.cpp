#include "actors/bulk/bulk_reader.hpp"

#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/office.hpp"
#include "text/catalogue/order_files.hpp"

#include <caf/send.hpp>

namespace settled {
namespace {
using ReaderSelf = BulkReaderActor::stateful_pointer<BulkReaderState>;

void end_with(ReaderSelf self, BulkFound answer) {
  if (self->state.asked.pending()) self->state.asked.deliver(std::move(answer));
  self->quit();
}
auto gave_up(ReaderSelf self) {
  return [self](const caf::error& why) {
    caf::anon_send(self->state.settings.store, DropBulk{self->state.job.id});
    if (self->state.asked.pending()) self->state.asked.deliver(why);
    self->quit(why);
  };
}
/// The file cannot be used.
void refuse(ReaderSelf self, const Refusal& why) {
  self->request(self->state.settings.store, caf::infinite, DropBulk{self->state.job.id, note_of(why)})
      .then([=](const Count&) { end_with(self, {.found = {}, .refusals = {why}}); }, gave_up(self));
}

void finish(ReaderSelf self) {
  auto& state = self->state;
  BulkJob& job = state.job;
  state.check->sum_up(job);
  if (state.file) job.layout = state.file->layout();
  if (job.rows == 0)
    return refuse(self, state.file ? Refusal{Errc::file_refused, "file", say_bulk("bulk_no_rows"),
                                             say_bulk("bulk_one_row")}
                                   : Refusal{Errc::already_resolved, "path:id",
                                             say_bulk("bulk_nothing_failed", job.rerun_of.text()),
                                             say_bulk("bulk_rerun_when")});
  job.state = job.choices.as_draft ? BulkState::DRAFT : BulkState::CHECKED;
  if (job.wrong == job.rows)
    job.note = say_bulk("bulk_all_wrong");
  else if (job.wrong > 0 && job.policy == BulkPolicy::all_or_nothing)
    job.note = say_bulk("bulk_one_wrong", job.wrong);
  if (!job.note.empty()) job.state = BulkState::REFUSED;
  self->request(state.settings.store, caf::infinite, EndBulkCheck{job})
      .then([self](BulkFound& stored) { end_with(self, std::move(stored)); }, gave_up(self));
}

void read_on(ReaderSelf self);

void keep_rows(ReaderSelf self, std::vector<BulkRow> rows) {
  auto& state = self->state;
  for (BulkRow& row : rows) state.check->count(row);
  state.holders->check(rows, state.job.names);
  self->request(state.settings.store, caf::infinite,
                KeepBulkRows{state.job.id, std::move(rows), state.job.checks})
      .then([self](const Count& kept) { kept.value > 0 ? read_on(self) : self->quit(); }, gave_up(self));
}

void ask_the_rules(ReaderSelf self, std::vector<BulkRow> rows) {
  auto& state = self->state;
  TryOrders question{.orders = {},
                     .tried = state.tried,
                     .of_order_file = is_order_file(state.job),
                     .shown_to = state.job.uploaded_for};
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
  if (row.operator_code == at_a_bank)
    cells.bank_account = row.party.id;
  else
    cells.payee = row.party ? row.party.text() : row.payee.text();
  cells.bank = row.bank;
  cells.amount = format_amount(row.amount, currency);
  cells.reference = row.reference;
  cells.purpose = row.purpose;
  cells.name = row.name;
  cells.provider = row.provider;
  cells.birth_date = row.birth_date;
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
      return refuse(
          self, {Errc::file_refused, "file", say_file("many_rows", state.settings.rows_max, cells->number),
                 say_order_file("split_file")});
    rows.push_back(state.check->read(std::move(*cells)));
  }
  if (state.file->refusal()) return refuse(self, *state.file->refusal());
  if (rows.empty()) return finish(self);
  find_payees(self, std::move(rows));
}

std::unique_ptr<PayrollFile> open_file(const BulkReaderState& state, const FileBytes& content) {
  return std::make_unique<PayrollFile>(content, rfc3339(state.settings.clock()).substr(0, 10),
                                       state.job.choices);
}

void check_rows(ReaderSelf self, const BulkFound& begun) {
  auto& state = self->state;
  state.job = begun.found->job;
  if (state.job.announced) state.asked.deliver(begun);
  if (state.job.checks > state.settings.checks_max)
    return refuse(self, file_refusal(say_file("check_failed", state.settings.checks_max), {}));
  if (!state.file && state.job.file_size > 0)
    state.file = open_file(state, state.settings.stored_file(state.job));
  auto facts = state.settings.facts(state.job.currency, begun.found->payer_owner);
  facts.country = state.job.choices.country;
  facts.pay_to = state.job.choices.pay_to;
  facts.payer_tier = begun.found->payer_tier;
  facts.payer_owner = begun.found->payer_owner;
  facts.is_shown_to_owner = !state.job.uploaded_for.empty();
  state.check.emplace(std::move(facts));
  // Unless the job is announced, a request waits for the end of the check.
  state.holders.emplace(state.settings.holders, std::chrono::seconds(state.job.announced ? 300 : 10));
  read_on(self);
}

void begin(ReaderSelf self, BeginBulk request) {
  request.job = self->state.job;
  self->request(self->state.settings.store, caf::infinite, std::move(request))
      .then(
          [self](BulkFound& begun) {
            if (begun.found)
              check_rows(self, begun);
            else
              end_with(self, std::move(begun));
          },
          gave_up(self));
}

void note_uploader(BulkReaderState& state, const Caller& caller) {
  state.job.uploaded_by = caller.client;
  state.job.uploaded_with = caller.key;
  state.job.uploaded_for = caller.participant;
  if (caller.person) state.job.first_person = caller.client;
  state.job.uploaded_at = state.settings.clock();
}

void upload(ReaderSelf self, const UploadBulk& q) {
  auto& state = self->state;
  state.job.choices = q.choices;
  state.file = open_file(state, q.content);
  if (const auto& refusal = state.file->refusal())
    return end_with(self, {.found = {}, .refusals = {*refusal}});
  state.job.policy = q.policy;
  state.job.file_name = q.file_name;
  state.job.file_size = static_cast<std::int64_t>(q.content.size());
  state.job.digest = state.settings.digest(q.content);
  state.job.account = q.account;
  state.job.replaces = q.replaces;
  state.job.announced = q.at_once;
  note_uploader(state, q.caller);
  begin(self,
        {.job = {}, .content = state.settings.stored_form(q.content, state.job.digest), .sender = q.sender});
}

Result<FileChoices> corrected_choices(const BulkJob& draft, const UploadBulk& q) {
  if (draft.file_size == 0)
    return Refusal{Errc::illegal_transition, "path:id", say_office("no_file_to_correct"),
                   say_office("upload_it_again")};
  // Otherwise the author of the file could approve it as the second person.
  if (!draft.first_person.empty() && draft.first_person != q.caller.client)
    return Refusal{Errc::forbidden, "path:id", say_office("only_author_corrects", draft.first_person),
                   say_office("upload_it_again")};
  FileChoices choices = draft.choices;
  choices.pay_at = q.correction->pay_at.value_or(choices.pay_at);
  for (auto [row, cells] : q.correction->edits) {
    if (!cells.empty()) cells.merge(choices.edits[row]);
    choices.edits[row] = std::move(cells);
  }
  if (choices.edits.size() > row_edits_max)
    return Refusal{Errc::invalid_value, "/rows", say_office("too_many_edits", row_edits_max),
                   say_office("upload_it_again")};
  return choices;
}

/// A draft never changes, because a person may be reading it to approve it. So a new one takes its place.
void correct(ReaderSelf self, const UploadBulk& q) {
  const auto with_draft = [=](BulkFound& found) {
    if (!found.found) return end_with(self, std::move(found));
    const BulkJob& draft = found.found->job;
    // The front answers another participant as if there were no such file.
    if (!draft.is_seen_by(q.caller.participant)) return end_with(self, std::move(found));
    const auto choices = corrected_choices(draft, q);
    if (!choices) return end_with(self, {.found = {}, .refusals = {choices.refusal()}});
    upload(self, {.caller = q.caller,
                  .file_name = draft.file_name,
                  .content = self->state.settings.stored_file(draft),
                  .account = draft.account,
                  .sender = {},
                  .policy = draft.policy,
                  .choices = *choices,
                  .replaces = draft.id});
  };
  self->request(self->state.settings.store, caf::infinite, ReadBulk{q.replaces})
      .then(with_draft, gave_up(self));
}

/// Without the date of the draft that it replaces, it would be paid at once.
void upload_with_date_of_draft(ReaderSelf self, const UploadBulk& q) {
  const auto with_draft = [=](const BulkFound& draft) {
    UploadBulk dated = q;
    if (draft.found) dated.choices.pay_at = draft.found->job.choices.pay_at;
    upload(self, dated);
  };
  self->request(self->state.settings.store, caf::infinite, ReadBulk{q.replaces})
      .then(with_draft, gave_up(self));
}

caf::result<BulkFound> take_file(ReaderSelf self, const UploadBulk& q) {
  self->state.asked = self->make_response_promise<BulkFound>();
  if (q.correction)
    correct(self, q);
  else if (q.replaces && q.choices.pay_at == 0)
    upload_with_date_of_draft(self, q);
  else
    upload(self, q);
  return self->state.asked;
}

caf::result<BulkFound> check_again(ReaderSelf self) {
  self->state.asked = self->make_response_promise<BulkFound>();
  begin(self, {.job = {}, .again = true});
  return self->state.asked;
}

caf::result<BulkFound> rerun(ReaderSelf self, const RerunBulk& q) {
  auto& state = self->state;
  state.asked = self->make_response_promise<BulkFound>();
  note_uploader(state, q.caller);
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
            job.choices = before.choices;
            job.choices.edits.clear();
            job.choices.as_draft = false;
            job.layout.titles = before.layout.titles;
            begin(self, {});
          },
          gave_up(self));
  return state.asked;
}
}  // namespace

BulkReaderActor::behavior_type bulk_reader(ReaderSelf self, BulkReaderSettings settings, BulkId job) {
  self->state.settings = std::move(settings);
  self->state.job.id = job;
  self->set_exception_handler([self](std::exception_ptr& thrown) {
    auto why = caf::scheduled_actor::default_exception_handler(self, thrown);
    if (self->state.asked.pending()) gave_up(self)(why);
    return why;
  });
  return {[=](const UploadBulk& q) { return take_file(self, q); },
          [=](const RerunBulk& q) { return rerun(self, q); },
          [=](const CheckAgain&) { return check_again(self); }};
}
}  // namespace settled
