#include "storage/bulk/pg_bulk_decisions.hpp"

#include "domain/access/access_key.hpp"
#include "domain/access/departure.hpp"
#include "domain/access/mandate.hpp"
#include "domain/access/team.hpp"
#include "ledger/state/record_book.hpp"
#include "security/digest.hpp"
#include "storage/bulk/pg_bulk_events.hpp"
#include "storage/bulk/pg_bulk_floats.hpp"
#include "storage/bulk/pg_bulk_rows.hpp"
#include "storage/bulk/pg_bulk_singles.hpp"
#include "storage/bulk/pg_bulk_twins.hpp"
#include "storage/recovery/pg_lost_payments.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/write/pg_decision_reader.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/house/recovery.hpp"
#include "text/catalogue/tries.hpp"
#include "text/time.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <utility>

namespace settled {
namespace {
/// Until the end of the transaction. So of two approvals at once, the second sees what the first one pays.
void wait_for_other_approvals(pqxx::transaction_base& tx) {
  tx.exec("select pg_advisory_xact_lock(hashtextextended('settled bulk approval', 0))");
}

/// A file that was approved, and is the same byte for byte.
std::optional<BulkId> paid_before(pqxx::transaction_base& tx, const BulkJob& job) {
  const auto rows = tx.exec_params(
      "select id from bulk_jobs where account = $1::uuid and digest = $2 and approved_by <> '' order by id "
      "limit 1",
      to_string(job.account.uuid), pqxx::binarystring(job.digest.data(), job.digest.size()));
  return rows.empty() ? std::nullopt : std::optional(BulkId{uuid_from(rows[0][0].c_str()).value()});
}

std::optional<Refusal> refuse_repeat(pqxx::transaction_base& tx, const BulkJob& job, const ChangeBulk& q) {
  // First, because people who pay the same file each month expect the other refusals.
  for (const BulkJob::Twin& twin : job.twins) {
    const bool is_named = q.repeat_of && std::ranges::contains(*q.repeat_of, twin.job);
    if (twin.is_lost && !(q.allow_repeat && is_named))
      return Refusal{Errc::obligation_exists, q.allow_repeat ? "/repeat_of" : "/allow_repeat",
                     say_recovery("lost_file_has_paid", twin.job.text(), twin.rows),
                     q.allow_repeat ? say_bulk("bulk_repeat_of") : say_bulk("bulk_allow_repeat")};
  }
  if (!q.allow_repeat)
    if (const auto before = paid_before(tx, job))
      return Refusal{Errc::obligation_exists, "/allow_repeat", say_bulk("bulk_paid_before", before->text()),
                     say_bulk("bulk_allow_repeat")};
  for (const BulkJob::Twin& twin : job.twins) {
    const auto why = say_bulk("bulk_pays_again", twin.job.text(), twin.rows);
    if (!q.allow_repeat)
      return Refusal{Errc::obligation_exists, "/allow_repeat", why, say_bulk("bulk_allow_repeat")};
    if (q.repeat_of && std::ranges::count(*q.repeat_of, twin.job) == 0)
      return Refusal{Errc::obligation_exists, "/repeat_of", why, say_bulk("bulk_repeat_of")};
  }
  return std::nullopt;
}

/// A re-run cannot be corrected, so it is not refused. It leaves such rows out when it begins.
std::optional<Refusal> refuse_rows_paid_singly(const BulkJob& job, const ChangeBulk& q,
                                               const RowsPaidSingly& paid) {
  if (job.rerun_of || paid.rows.empty() || paid.newest_payment == q.allow_matches_up_to) return std::nullopt;
  return Refusal{Errc::obligation_exists, "/allow_matches_up_to",
                 say_try("rows_may_be_paid", paid.rows.front().row, paid.rows.front().payment.text(),
                         std::ssize(paid.rows)),
                 say_try("drop_or_allow_matched", paid.newest_payment.text())};
}

bool lacks_own_signature(pqxx::transaction_base& tx, const BulkJob& job) {
  if (job.uploaded_for.empty()) return false;
  Records records = read_versions_of(tx, second_person_type.name, job.uploaded_for);
  const Records signer = read_versions_of(tx, client_type.name, job.first_person);
  for (const Record& version : signer.history(client_type.name, job.first_person)) records.add(version);
  return lacks_own_signature(records, job.uploaded_for, job.uploaded_by, job.first_person);
}

std::optional<Refusal> refuse_approval(pqxx::transaction_base& tx, const BulkJob& job, const ChangeBulk& q,
                                       const RowsPaidSingly& paid) {
  const auto needed = job.needed();
  const auto shown = [&](std::int64_t minor) { return format_for_people(minor, job.currency); };
  if (auto refusal = refuse_revoked_key(tx, q.caller)) return refusal;
  if (auto refusal = requester_has_left(read_people_of_drafts(tx), job)) return refusal;
  if (!same_digest(job.digest, q.digest))
    return Refusal{Errc::digest_mismatch, "/digest", say_bulk("bulk_digest", job.id.text()),
                   say_bulk("bulk_shown_digest", job.id.text())};
  // A participant's person can only be the first of the two.
  if (!q.caller.participant.empty())
    return job.first_person.empty() || lacks_own_signature(tx, job)
               ? cannot_be_second(q.caller, job.uploaded_by, job.uploaded_at)
               : Refusal{Errc::illegal_transition, "", say_merchant("house_approves_next")};
  if (lacks_own_signature(tx, job))
    return Refusal{Errc::illegal_transition, "", say_merchant("merchant_signs_first", job.uploaded_for)};
  const bool is_second = !job.first_person.empty() && needed.minor > q.alone_max;
  if (is_second && q.caller.client == job.first_person)
    return Refusal{Errc::same_person, "",
                   say_bulk("bulk_second_person", shown(needed.minor), shown(q.alone_max)),
                   say_bulk("bulk_another_person")};
  if (is_second)
    if (auto refusal = cannot_be_second(q.caller, job.first_person, job.uploaded_at)) return refusal;
  auto of_files = refuse_repeat(tx, job, q), of_singles = refuse_rows_paid_singly(job, q, paid);
  // The approver hears of both at once, because single payments may call for a new draft.
  if (of_files && of_singles) of_files->detail = and_also(of_files->detail, of_singles->detail);
  if (of_files || of_singles) return of_files ? of_files : of_singles;
  const auto payer = read_paying_account(tx, job);
  const auto has = payer ? funds_for_a_file(tx, *payer) : 0;
  // A re-run that leaves out rows needs less, and it pauses if the money runs out after all.
  if (has < needed.minor && (!job.rerun_of || paid.rows.empty()))
    return Refusal{Errc::insufficient_funds, "",
                   say_bulk("bulk_short", shown(needed.minor), job.account.text(), shown(has)),
                   say_bulk("bulk_fund")};
  return refuse_short_float(tx, job, q);
}

std::optional<Refusal> refuse_step(pqxx::transaction_base& tx, const BulkJob& job, const ChangeBulk& q,
                                   const RowsPaidSingly& paid) {
  // Otherwise one person could submit another's draft, and approve it as the second one.
  if (q.step == BulkStep::submit && q.caller.client != job.uploaded_by)
    return Refusal{Errc::forbidden, input::subject, say_merchant("only_uploader_submits", job.uploaded_by)};
  if (q.step != BulkStep::approve && q.step != BulkStep::resume) return std::nullopt;
  if (q.awaits_sign_off) return Refusal{Errc::illegal_transition, "", say_recovery("waits_for_sign_off")};
  if (q.step == BulkStep::approve) return refuse_approval(tx, job, q, paid);
  // Since the backup, another file may have replaced this one.
  if (!q.checked_unpaid && is_from_a_backup(tx, job))
    for (const BulkJob::Twin& twin : lost_twins_of(tx, job))
      return Refusal{Errc::obligation_exists, "/checked_unpaid",
                     say_recovery("lost_file_has_paid", twin.job.text(), twin.rows),
                     say_recovery("stop_or_resume")};
  return std::nullopt;
}

Refusal wrong_state(const BulkJob& job, const char* field, Text allowed) {
  if (job.state == BulkState::DRAFT)
    return {Errc::illegal_transition, field, say_merchant("not_submitted", job.id.text(), job.uploaded_by)};
  return {Errc::illegal_transition, field,
          job.replaced_by ? say_bulk("bulk_replaced", job.id.text(), job.replaced_by.text())
                          : say_bulk("bulk_wrong_state", job.id.text(), to_string(job.state)),
          std::move(allowed)};
}

/// The same request has been carried out before, and its answer was lost.
bool done_before(const BulkJob& job, const ChangeBulk& q) {
  if (q.step == BulkStep::approve)
    return job.approved_by == q.caller.client && same_digest(job.digest, q.digest);
  return std::any_of(bulk_transitions.begin(), bulk_transitions.end(),
                     [&](const BulkTransition& t) { return t.on == q.step && t.to == job.state; });
}

/// Returns false if a second person has to approve it, too.
bool sign(BulkJob& job, const ChangeBulk& q) {
  if (!q.caller.participant.empty() || (job.first_person.empty() && job.needed().minor > q.alone_max)) {
    job.first_person = q.caller.client;
    job.note = say_bulk("bulk_one_of_two", q.caller.client);
    return false;
  }
  job.approved_by = q.caller.client;
  job.seconded = !job.first_person.empty() && !cannot_be_second(q.caller, job.first_person, job.uploaded_at);
  job.approved_at = wall_time();
  return true;
}

void stop_job(pqxx::transaction_base& tx, BulkJob& job, const Caller& caller) {
  job.stopped_by = caller.client;
  job.stopped_with = caller.key;
  // Nothing of it was sent, so its rows can go into another job.
  if (job.rerun_of && job.approved_by.empty())
    tx.exec_params0("update bulk_rows set rerun_in = null where job = $1::uuid and rerun_in = $2::uuid",
                    to_string(job.rerun_of.uuid), to_string(job.id.uuid));
}

void record_change(pqxx::transaction_base& tx, const BulkJob& job, std::string_view event,
                   const Caller& caller, bool checked_unpaid = false) {
  write_bulk_job(tx, job);
  if (!event.empty()) keep_bulk_event(tx, event, job, caller, checked_unpaid);
}
}  // namespace

BulkFound change_bulk_job(pqxx::transaction_base& tx, const ChangeBulk& q) {
  if (q.step == BulkStep::approve) wait_for_other_approvals(tx);
  auto job = read_bulk_job(tx, q.job, true);
  if (!job || !job->shown() || !job->is_seen_by(q.caller.participant)) return no_bulk_job(tx, q.job);
  const auto shown = [&] { return BulkFound{.found = view_bulk_job(tx, std::move(*job)), .refusals = {}}; };
  const auto to = next(job->state, q.step);
  if (!to)
    return done_before(*job, q) ? shown()
                                : bulk_refused(wrong_state(*job, input::subject, say_bulk("bulk_verbs")));
  RowsPaidSingly paid;
  if (q.step == BulkStep::approve) {
    job->twins = twins_of(tx, *job);
    paid = rows_paid_singly(tx, *job);
    if (!job->rerun_of) job->matched = paid.summary();
  }
  if (auto refusal = refuse_step(tx, *job, q, paid)) return bulk_refused(std::move(*refusal));
  if (q.step == BulkStep::approve && !sign(*job, q)) {
    record_change(tx, *job, "bulk.signed", q.caller);
    return shown();
  }
  if (q.step == BulkStep::resume) job->failures_seen = view_bulk_job(tx, *job).counts.failed;
  if (q.step == BulkStep::stop) stop_job(tx, *job, q.caller);
  job->state = *to;
  job->note = q.note;
  if (*to == BulkState::RUNNING && job->started_at == 0) job->started_at = wall_time();
  if (*to == BulkState::STOPPED || *to == BulkState::DONE) job->ended_at = wall_time();
  record_change(tx, *job, event_kind(q.step), q.caller, q.checked_unpaid);
  if (q.step == BulkStep::approve)
    for (BulkJob& draft : drafts_corrected_by(tx, *job))
      replace_draft(tx, std::move(draft), job->id, q.caller);
  return shown();
}

std::vector<BulkView::Signature> further_signatures(pqxx::transaction_base& tx, BulkId job) {
  std::vector<BulkView::Signature> all;
  for (const auto& row :
       tx.exec_params("select client, at from bulk_checks where job = $1::uuid", to_string(job.uuid)))
    all.push_back({row[0].c_str(), micros_from(row[1].c_str())});
  return all;
}

Records read_people_of_drafts(pqxx::transaction_base& tx) {
  return read_records(tx, R"((kind, name) in (
      select k, n from bulk_jobs, lateral (values ('client', uploaded_by), ('client', first_person), ('participant', uploaded_for)) v(k, n)
      where bulk_jobs.state in ('DRAFT','CHECKED')))");
}

std::optional<Refusal> refuse_revoked_key(pqxx::transaction_base& tx, const Caller& caller) {
  const auto removals = tx.exec_params(
      "select from records where kind = 'key' and name = $1 and coalesce(value, '') = ''", caller.key);
  return removals.empty() ? std::nullopt : std::optional(key_is_revoked());
}

std::optional<Refusal> refuse_replacement(pqxx::transaction_base& tx, const BulkJob& job) {
  if (!job.replaces) return std::nullopt;
  const auto draft = read_bulk_job(tx, job.replaces, true);
  if (!draft || !draft->is_seen_by(job.uploaded_for) || draft->state == BulkState::CHECKING)
    return Refusal{Errc::not_found, "replaces", say_bulk("bulk_no_job", job.replaces.text()),
                   say_bulk("bulk_a_draft")};
  if (!draft->approved_by.empty() || draft->replaced_by)
    return wrong_state(*draft, "replaces", say_bulk("bulk_a_draft"));
  return std::nullopt;
}

void replace_draft(pqxx::transaction_base& tx, BulkJob draft, BulkId by, const Caller& caller) {
  draft.replaced_by = by;
  if (draft.awaits_people()) {
    stop_job(tx, draft, caller);
    draft.state = BulkState::STOPPED;
    draft.ended_at = wall_time();
    draft.note = say_bulk("bulk_replaced", draft.id.text(), by.text());
  }
  record_change(tx, draft, "bulk.replaced", caller);
}

}  // namespace settled
