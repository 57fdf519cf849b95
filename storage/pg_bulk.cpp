#include "storage/pg_bulk.hpp"

#include "security/digest.hpp"
#include "storage/pg_bulk_decisions.hpp"
#include "storage/pg_bulk_events.hpp"
#include "storage/pg_bulk_rows.hpp"
#include "storage/pg_bulk_twins.hpp"
#include "storage/pg_connect.hpp"
#include "storage/pg_settlement_row.hpp"
#include "text/catalogue.hpp"
#include "text/catalogue_bulk.hpp"
#include "text/catalogue_payments.hpp"

#include <pqxx/pqxx>

namespace settled {
namespace {
using PgBulkSelf = BulkStoreActor::stateful_pointer<PgBulkState>;

// The file is read.

BulkFound answer(pqxx::work& tx, const BeginBulk& q) {
  BulkJob job = q.job;
  const auto payer = read_paying_account(tx, job);
  if (!payer)
    return bulk_refused({Errc::unknown_account, "account",
                         say_payment("no_such_payment_account", job.account.text()), say("account_id")});
  if (payer->kind != AccountKind::wallet && payer->kind != AccountKind::vostro)
    return bulk_refused({Errc::invalid_value, "account",
                         say_payment("not_for_payments", job.account.text(), to_string(payer->kind)),
                         say_payment("wallet_or_vostro")});
  if (payer->status != AccountStatus::open)
    return bulk_refused({Errc::account_closed, "account", say("this_account_closed", job.account.text())});
  if (auto refusal = refuse_replacement(tx, job)) return bulk_refused(std::move(*refusal));
  job.currency = payer->currency;
  write_bulk_job(tx, job);
  BulkView view{.job = std::move(job), .counts = {}, .available = {}};
  if (payer->kind == AccountKind::wallet) view.payer_tier = payer->tier;
  return {.found = std::move(view), .refusals = {}};
}

PayeesFound answer(pqxx::work& tx, const FindPayees& q) {
  PgArray phones(PgArray::Of::int8);
  for (const PhoneNumber phone : q.phones) phones.int8(static_cast<std::int64_t>(phone.digits()));
  PayeesFound found;
  found.wallets.resize(q.phones.size());
  // One look at the index for each number: the ledger may have millions of wallets.
  for (const auto& row : tx.exec_params(
           R"(
         select t.place, a.id = $2::uuid, a.tier, a.balance from unnest($1::bigint[]) with ordinality t(msisdn, place),
         lateral (select id, tier, balance from accounts
                  where msisdn = t.msisdn and currency = $3 and kind = 'wallet' and status = 'open' limit 1) a)",
           pqxx::binarystring(phones.bytes()), to_string(q.payer.uuid), std::string(q.currency.code())))
    found.wallets.at(row[0].as<std::size_t>() - 1) = {
        .wallet = row[1].as<bool>() ? PayeeWallet::payer : PayeeWallet::here,
        .tier = row[2].as<std::int16_t>(),
        .balance = row[3].as<std::int64_t>()};
  return found;
}

Count answer(pqxx::work& tx, const KeepBulkRows& q) {
  // EndBulkCheck makes them durable, and before it nobody counts on them.
  tx.exec0("set local synchronous_commit = off");
  insert_bulk_rows(tx, q);
  return {static_cast<std::int64_t>(q.rows.size())};
}

/// Marks the rows that this job sends again, and makes its digest of them. False: another job has one of
/// them.
bool take_failed_rows(pqxx::work& tx, BulkJob& job) {
  const auto of_job = to_string(job.id.uuid), before = to_string(job.rerun_of.uuid);
  const auto taken = tx.exec_params(
      "update bulk_rows set rerun_in = $1::uuid where job = $2::uuid and "
      "(rerun_in is null or rerun_in = $1::uuid) and "
      "n in (select n from bulk_rows where job = $1::uuid and errors = '')",
      of_job, before);
  if (static_cast<std::int64_t>(taken.affected_rows()) != job.payments()) return false;
  const auto rows = tx.exec_params1(
      "select string_agg(n::text, ' ' order by n) from bulk_rows where job = $1::uuid", of_job);
  job.digest = sha256(job.digest, rows[0].c_str());
  return true;
}

Count answer(pqxx::work& tx, const DropBulk& q) {
  const auto id = to_string(q.job.uuid);
  // The check may have ended although its reader got an error.
  if (tx.exec_params("delete from bulk_jobs where id = $1::uuid and state = 'CHECKING'", id)
          .affected_rows() == 0)
    return {0};
  tx.exec_params0("delete from bulk_rows where job = $1::uuid", id);
  return {1};
}

BulkFound answer(pqxx::work& tx, const EndBulkCheck& q) {
  const auto kept = read_bulk_job(tx, q.job.id, true);
  if (!kept) return no_bulk_job(q.job.id);
  if (kept->state != BulkState::CHECKING) return {.found = view_bulk_job(tx, *kept), .refusals = {}};
  BulkJob job = q.job;
  // The rows were not flushed, so a restart of the database may have lost some.
  const auto stored =
      tx.exec_params1("select count(*) from bulk_rows where job = $1::uuid", to_string(job.id.uuid));
  ensure(stored[0].as<std::int64_t>() == job.rows, "all rows of the file are stored");
  if (job.rerun_of && job.state == BulkState::CHECKED && !take_failed_rows(tx, job)) {
    answer(tx, DropBulk{job.id});
    return bulk_refused({Errc::already_resolved, "path:id",
                         say_bulk("bulk_nothing_failed", job.rerun_of.text()), say_bulk("bulk_rerun_when")});
  }
  // The draft may have been approved while this file was read.
  if (auto refusal = refuse_replacement(tx, job)) {
    answer(tx, DropBulk{job.id});
    return bulk_refused(std::move(*refusal));
  }
  job.twins = twins_of(tx, job);
  write_bulk_job(tx, job);
  keep_bulk_event(tx, job.rerun_of ? "bulk.rerun" : "bulk.uploaded", job, q.caller);
  if (job.replaces) replace_draft(tx, read_bulk_job(tx, job.replaces).value(), job.id, q.caller);
  return {.found = view_bulk_job(tx, std::move(job)), .refusals = {}};
}

BulkFound answer(pqxx::work& tx, const ChangeBulk& q) { return change_bulk_job(tx, q); }

// The job is paid.

BulkPage answer(pqxx::work& tx, const ReadRunningBulks& q) {
  if (q.at_start) {
    for (const BulkJob& job : read_bulk_jobs(tx, "state = 'CHECKING'")) answer(tx, DropBulk{job.id});
    tx.exec_params0("delete from bulk_portions where process_start < $1", q.process_start);
  }
  // Any row may have been paid after the backup was made, also by a re-run that the backup has lost.
  if (q.restored)
    tx.exec0(R"(
        insert into bulk_portions(job, first_row) select id, 0 from bulk_jobs
        where state <> 'REFUSED' and id not in (select job from bulk_portions where last_row is null))");
  BulkPage page;
  for (BulkJob& job : read_bulk_jobs(tx, "state in ('APPROVED','RUNNING') order by id"))
    if (q.restored)
      answer(tx, ChangeBulk{.job = job.id, .step = BulkStep::pause, .note = say_bulk("bulk_restored")});
    else
      page.jobs.push_back({.job = std::move(job), .counts = {}, .available = {}});
  for (BulkJob& job : read_stopping_bulk_jobs(tx))
    page.jobs.push_back({.job = std::move(job), .counts = {}, .available = {}});
  return page;
}

/// Rows that have not been sent in this job, and that an operator has paid in an earlier one after all.
std::vector<BulkRow> paid_meanwhile(pqxx::work& tx, const BulkJob& job) {
  const auto start = bulk_key_start(job.id);
  std::vector<BulkRow> rows;
  for (const auto& row : tx.exec_params(R"(
         with recursive earlier(id) as (
           select $1::uuid union all select j.rerun_of from earlier join bulk_jobs j using (id)),
         tries as (
           select s.parent, s.idem_key from breaks b join settlement_transactions s on s.id = b.settlement_id
           where b.kind = 'late_success' and s.job in (select id from earlier)
           union all
           select s.parent, s.idem_key from tries join settlement_transactions s on s.id = tries.parent)
         select distinct n from tries, substr(idem_key, length($2::text) + 1) as n
         where parent is null
           and not exists (select from settlement_transactions s where s.caller = $3 and s.idem_key = $2::text || n))",
                                        to_string(job.rerun_of.uuid), start, job.approved_by))
    rows.push_back({.number = row[0].as<std::int64_t>(),
                    .errors = {{.code = Errc::already_resolved, .reason = say_bulk("bulk_paid_after_all")}}});
  return rows;
}

BulkRows answer(pqxx::work& tx, const ReadUnsentRows& q) {
  if (auto job = read_bulk_job(tx, q.job); job && job->rerun_of) {
    const auto refused = refuse_bulk_rows(tx, job->id, paid_meanwhile(tx, *job));
    if (refused > 0)
      tx.exec_params0("update bulk_jobs set refused = refused + $2 where id = $1::uuid",
                      to_string(job->id.uuid), refused);
  }
  return read_bulk_rows(tx, q);
}

BulkRows answer(pqxx::work& tx, const ReadFailedRows& q) { return read_bulk_rows(tx, q); }

BulkPortionBegun answer(pqxx::work& tx, const BeginBulkPortion& q) {
  const auto begun = tx.exec_params(R"(
      insert into bulk_portions(job, first_row, last_row, process_start)
      select id, $2, $3, $4 from bulk_jobs where id = $1::uuid and state = 'RUNNING' for share
      returning id)",
                                    to_string(q.job.uuid), q.first_row, q.last_row, q.process_start);
  return {begun.empty() ? 0 : begun[0][0].as<std::int64_t>()};
}

BulkFound answer(pqxx::work& tx, const KeepBulkPortion& q) {
  auto job = read_bulk_job(tx, q.job, true);
  if (!job) return no_bulk_job(q.job);
  tx.exec_params0("delete from bulk_portions where id = $1", q.portion);
  job->refused += refuse_bulk_rows(tx, q.job, q.refused);
  job->last_row = std::max(job->last_row, q.last_row);
  write_bulk_job(tx, *job);
  return {.found = BulkView{.job = std::move(*job), .counts = {}, .available = {}}, .refusals = {}};
}

OpenBulkPayments answer(pqxx::work& tx, const ReadOpenBulkPayments& q) {
  return read_open_bulk_payments(tx, q.job);
}

BulkEvents answer(pqxx::work& tx, const ReadBulkEvents&) { return read_bulk_events(tx); }

// Questions.

BulkFound answer(pqxx::work& tx, const ReadBulk& q) {
  auto job = read_bulk_job(tx, q.job);
  if (!job || job->state == BulkState::CHECKING) return no_bulk_job(q.job);
  if (job->state == BulkState::CHECKED) job->twins = twins_of(tx, *job);
  return {.found = view_bulk_job(tx, std::move(*job)), .refusals = {}};
}

BulkPage answer(pqxx::work& tx, const ListBulks& q) {
  BulkPage page;
  const auto before = q.before ? " and id < '" + to_string(q.before) + "'" : std::string();
  for (BulkJob& job : read_bulk_jobs(
           tx, "state <> 'CHECKING'" + before + " order by id desc limit " + std::to_string(q.limit + 1)))
    page.jobs.push_back({.job = std::move(job), .counts = {}, .available = {}});
  if (page.jobs.size() > static_cast<std::size_t>(q.limit)) {
    page.jobs.resize(static_cast<std::size_t>(q.limit));
    page.next = page.jobs.back().job.id.uuid;
  }
  return page;
}

BulkItemPage answer(pqxx::work& tx, const ReadBulkItems& q) { return read_bulk_items(tx, q); }

/// Answers on the connection. If it has died since the last time, or dies now, tries once more on a new one.
template <class Question>
auto ask(PgBulkSelf self, const Question& q)
    -> caf::result<decltype(answer(std::declval<pqxx::work&>(), q))> {
  auto& db = self->state.db;
  for (bool fresh = false;; fresh = true) {
    try {
      if (!db) {
        fresh = true;
        db = pg_connect(self->state.database_url);
      }
      pqxx::work tx(*db);
      auto answered = answer(tx, q);
      tx.commit();
      return answered;
    } catch (const std::exception& e) {
      db.reset();
      if (fresh) return caf::make_error(caf::sec::runtime_error, std::string("database: ") + e.what());
    }
  }
}
}  // namespace

BulkStoreActor::behavior_type pg_bulk(PgBulkSelf self, std::string database_url) {
  self->state.database_url = std::move(database_url);
  return {
      [=](const BeginBulk& q) { return ask(self, q); },
      [=](const FindPayees& q) { return ask(self, q); },
      [=](const KeepBulkRows& q) { return ask(self, q); },
      [=](const EndBulkCheck& q) { return ask(self, q); },
      [=](const DropBulk& q) { return ask(self, q); },
      [=](const ReadRunningBulks& q) { return ask(self, q); },
      [=](const ReadUnsentRows& q) { return ask(self, q); },
      [=](const ReadFailedRows& q) { return ask(self, q); },
      [=](const BeginBulkPortion& q) { return ask(self, q); },
      [=](const KeepBulkPortion& q) { return ask(self, q); },
      [=](const ChangeBulk& q) { return ask(self, q); },
      [=](const ReadOpenBulkPayments& q) { return ask(self, q); },
      [=](const ReadBulkEvents& q) { return ask(self, q); },
      [=](const ReadBulk& q) { return ask(self, q); },
      [=](const ListBulks& q) { return ask(self, q); },
      [=](const ReadBulkItems& q) { return ask(self, q); },
  };
}
}  // namespace settled
