#include "storage/bulk/pg_bulk_check.hpp"

#include "security/digest.hpp"
#include "storage/bulk/pg_bulk_decisions.hpp"
#include "storage/bulk/pg_bulk_events.hpp"
#include "storage/bulk/pg_bulk_files.hpp"
#include "storage/bulk/pg_bulk_rows.hpp"
#include "storage/bulk/pg_bulk_twins.hpp"
#include "storage/pg/pg_array.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/requests.hpp"

#include <pqxx/pqxx>

namespace settled {
namespace {
Result<AccountId> wallet_of_sender(pqxx::transaction_base& tx, PhoneNumber sender, const std::string& owner) {
  const auto wallets = tx.exec_params(
      "select id from accounts where msisdn = $1 and kind = 'wallet' and status = 'open' and $2 in ('', "
      "owner)",
      sender.digits(), owner);
  if (wallets.size() == 1) return AccountId{uuid_from(wallets[0][0].c_str()).value()};
  if (wallets.empty())
    return Refusal{Errc::unknown_account, "sender_msisdn", say_file("no_paying_wallet", sender.text()),
                   say_account("number_with_wallet")};
  return Refusal{Errc::invalid_value, "sender_msisdn", say_file("paying_wallets", sender.text()),
                 say_file("account_or_sender")};
}

Result<Account> payer_of(pqxx::transaction_base& tx, const BulkJob& job) {
  const auto payer = read_paying_account(tx, job);
  if (!payer || (!job.uploaded_for.empty() && payer->owner != job.uploaded_for))
    return Refusal{Errc::unknown_account, "account",
                   say_payment("no_such_payment_account", job.account.text()), say_request("account_id")};
  if (payer->kind != AccountKind::wallet && payer->kind != AccountKind::vostro)
    return Refusal{Errc::invalid_value, "account",
                   say_payment("not_for_payments", job.account.text(), to_string(payer->kind)),
                   say_payment("wallet_or_vostro")};
  if (payer->status != AccountStatus::open)
    return Refusal{Errc::account_closed, "account", say_account("this_account_closed", job.account.text())};
  return *payer;
}

/// One participant must not use up the readers and the disk.
std::optional<Refusal> beyond_own_drafts(pqxx::transaction_base& tx, const BulkJob& job) {
  constexpr int drafts_max = 10;
  const auto is_full = tx.exec_params1(R"(
    select bool_or(state = 'CHECKING') or count(*) >= $2 from bulk_jobs
    where uploaded_for = $1 and state in ('CHECKING','DRAFT','CHECKED') and (id <> $3::uuid or state = 'CHECKING'))",
                                       job.uploaded_for, drafts_max, to_string(job.replaces.uuid));
  if (!is_full[0].as<bool>(false)) return std::nullopt;
  return Refusal{Errc::illegal_transition, "", say_merchant("own_payrolls_max", drafts_max)};
}

void delete_bulk_rows(pqxx::transaction_base& tx, BulkId job) {
  tx.exec_params0("delete from bulk_rows where job = $1::uuid", to_string(job.uuid));
}

BulkFound refuse_stored(pqxx::transaction_base& tx, BulkId job, Refusal why) {
  drop_bulk_job(tx, {job, note_of(why)});
  return bulk_refused(std::move(why));
}

/// Marks the rows that this job sends again, and makes its digest of them. False: another job has one of
/// them.
bool take_failed_rows(pqxx::transaction_base& tx, BulkJob& job) {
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

}  // namespace

BulkFound begin_bulk_check(pqxx::transaction_base& tx, const BeginBulk& q) {
  const auto kept = read_bulk_job(tx, q.job.id, true);
  if (kept ? kept->state != BulkState::CHECKING : q.again) return no_bulk_job(tx, q.job.id);
  BulkJob job = kept.value_or(q.job);
  if (!job.account) {
    const auto wallet = wallet_of_sender(tx, q.sender, job.uploaded_for);
    if (!wallet) return bulk_refused(wallet.refusal());
    job.account = *wallet;
  }
  if (!kept && !job.uploaded_for.empty())
    if (auto refusal = beyond_own_drafts(tx, job)) return bulk_refused(std::move(*refusal));
  job.announced = job.announced || q.again;
  ++job.checks;
  if (kept) write_bulk_job(tx, job);
  const auto payer = payer_of(tx, job);
  if (!payer) return refuse_stored(tx, job.id, payer.refusal());
  if (auto refusal = refuse_replacement(tx, job)) return refuse_stored(tx, job.id, std::move(*refusal));
  job.currency = payer->currency;
  if (kept) {
    delete_bulk_rows(tx, job.id);
  } else {
    write_bulk_job(tx, job);
    insert_bulk_file(tx, job.id, q.content);
  }
  BulkView view{
      .job = std::move(job), .counts = {}, .available = {funds_for_a_file(tx, *payer), payer->currency}};
  if (payer->kind == AccountKind::wallet) view.payer_tier = payer->tier;
  view.payer_owner = payer->owner;
  return {.found = std::move(view), .refusals = {}};
}

PayeesFound find_bulk_payees(pqxx::transaction_base& tx, const FindPayees& q) {
  PgArray phones(PgArray::Of::int8);
  for (const PhoneNumber phone : q.phones) phones.int8(static_cast<std::int64_t>(phone.digits()));
  PayeesFound found;
  found.wallets.resize(q.phones.size());
  // One look at the index for each number: the ledger may have millions of wallets.
  // A customer's wallets count together, unless the payer is one of them. Those of another owner are left
  // out, because drafts would tell their balance.
  for (const auto& row : tx.exec_params(
           R"(
         select t.place, a.id = $2::uuid, a.tier, coalesce(together.balance, a.balance), coalesce(c.name, a.name), a.owner,
             coalesce(together.msisdn, 0)
      from unnest($1::bigint[]) with ordinality t(msisdn, place)
         cross join lateral (select id, tier, balance, name, owner from accounts
                  where msisdn = t.msisdn and currency = $3 and kind = 'wallet' and status = 'open' limit 1) a
         left join lateral (select c.id, c.name from customer_wallets w join customers c on c.id = w.customer_id
                  where w.account_id = a.id limit 1) c on true
         left join lateral (select least(sum(o.balance), $4::bigint) as balance, min(o.msisdn) as msisdn
                  from customer_wallets w join accounts o on o.id = w.account_id
                  where c.id is not null and w.customer_id = c.id and o.currency = $3 and o.owner = a.owner
                  having not bool_or(o.id = $2::uuid)) together on true)",
           pqxx::binarystring(phones.bytes()), to_string(q.payer.uuid), std::string(q.currency.code()),
           largest_balance))
    found.wallets.at(row[0].as<std::size_t>() - 1) = {
        .wallet = row[1].as<bool>() ? PayeeWallet::payer : PayeeWallet::here,
        .tier = row[2].as<std::int16_t>(),
        .balance = row[3].as<std::int64_t>(),
        .name = row[4].c_str(),
        .owner = row[5].c_str(),
        .shares_ceiling_with = row[6].as<std::uint64_t>()};
  return found;
}

Count keep_bulk_rows(pqxx::transaction_base& tx, const KeepBulkRows& q) {
  // If this request is a repeat, the lock makes it wait for the end of the first.
  if (tx.exec_params(
            "select from bulk_jobs where id = $1::uuid and state = 'CHECKING' and checks = $2 for update",
            to_string(q.job.uuid), q.check)
          .empty())
    return {0};
  // EndBulkCheck makes them durable, and before it nobody counts on them.
  tx.exec0("set local synchronous_commit = off");
  insert_bulk_rows(tx, q);
  return {static_cast<std::int64_t>(q.rows.size())};
}

Count drop_bulk_job(pqxx::transaction_base& tx, const DropBulk& q) {
  auto job = read_bulk_job(tx, q.job, true);
  // The check may have ended although its reader got an error.
  if (!job || job->state != BulkState::CHECKING || (job->announced && q.note.empty())) return {0};
  delete_bulk_rows(tx, q.job);
  tx.exec_params0("delete from bulk_files where job = $1::uuid", to_string(q.job.uuid));
  if (!job->announced) {
    tx.exec_params0("delete from bulk_jobs where id = $1::uuid", to_string(q.job.uuid));
    return {1};
  }
  job->state = BulkState::REFUSED;
  job->note = q.note;
  job->file_size = 0;
  write_bulk_job(tx, *job);
  keep_bulk_event(tx, "bulk.uploaded", *job, job->uploader());
  return {1};
}

BulkFound end_bulk_check(pqxx::transaction_base& tx, const EndBulkCheck& q) {
  const auto kept = read_bulk_job(tx, q.job.id, true);
  if (!kept) return no_bulk_job(tx, q.job.id);
  if (kept->state != BulkState::CHECKING || kept->checks != q.job.checks)
    return {.found = view_bulk_job(tx, *kept), .refusals = {}};
  BulkJob job = q.job;
  // The rows were not flushed, so a restart of the database may have lost some.
  const auto stored =
      tx.exec_params1("select count(*) from bulk_rows where job = $1::uuid", to_string(job.id.uuid));
  ensure(stored[0].as<std::int64_t>() == job.rows, "all rows of the file are stored");
  if (auto refusal = refuse_revoked_key(tx, job.uploader()))
    return refuse_stored(tx, job.id, std::move(*refusal));
  if (job.rerun_of && job.state == BulkState::CHECKED && !take_failed_rows(tx, job))
    return refuse_stored(tx, job.id,
                         {Errc::already_resolved, input::subject,
                          say_bulk("bulk_nothing_failed", job.rerun_of.text()), say_bulk("bulk_rerun_when")});
  // The draft may have been approved while this file was read.
  if (auto refusal = refuse_replacement(tx, job)) return refuse_stored(tx, job.id, std::move(*refusal));
  job.twins = twins_of(tx, job);
  write_bulk_job(tx, job);
  keep_bulk_event(tx, job.rerun_of ? "bulk.rerun" : "bulk.uploaded", job, job.uploader());
  if (job.replaces) replace_draft(tx, read_bulk_job(tx, job.replaces).value(), job.id, job.uploader());
  return {.found = view_bulk_job(tx, std::move(job)), .refusals = {}};
}
}  // namespace settled
