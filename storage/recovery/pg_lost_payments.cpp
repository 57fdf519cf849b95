#include "storage/recovery/pg_lost_payments.hpp"

#include "domain/recovery/recovery_records.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/netting.hpp"
#include "ledger/recovery/seen_payments.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/pg/pg_copy.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/statements/pg_items.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace settled {
namespace column {
template <>
struct Words<SeenAs> {
  static constexpr auto from = seen_from;
};
}  // namespace column

namespace {
using Lost = LostPayment;
template <auto... path>
constexpr PgColumn<Lost> seen_column(const char* name) {
  return column::of<Lost, &Lost::seen, path...>(name);
}
const std::array lost_columns{
    seen_column<&SeenPayment::kind>("kind"),
    seen_column<&SeenPayment::id>("id"),
    seen_column<&SeenPayment::at>("at"),
    seen_column<&SeenPayment::era>("era"),
    seen_column<&SeenPayment::era_after>("era_after"),
    seen_column<&SeenPayment::job>("job"),
    seen_column<&SeenPayment::row>("row_number"),
    seen_column<&SeenPayment::mark>("mark"),
    seen_column<&SeenPayment::reference>("reference"),
    seen_column<&SeenPayment::connector>("connector"),
    seen_column<&SeenPayment::client>("client"),
    seen_column<&SeenPayment::key>("idem_key"),
    seen_column<&SeenPayment::name>("name"),
    seen_column<&SeenPayment::debit>("debit"),
    seen_column<&SeenPayment::credit>("credit"),
    seen_column<&SeenPayment::payer>("payer"),
    seen_column<&SeenPayment::payee>("payee"),
    seen_column<&SeenPayment::amount, &Money::minor>("amount"),
    column::currency<Lost, &Lost::seen, &SeenPayment::amount, &Money::currency>("currency"),
    column::of<Lost, &Lost::lost_in>("lost_in"),
    column::of<Lost, &Lost::again_after>("again_after")};
std::string lost_names() { return column_names<Lost>(lost_columns); }
Lost lost_from(const pqxx::row& row) { return read_row<Lost>(lost_columns, row); }

/// The columns of `installation`.
struct Restore {
  Micros era = 0, lost_after = 0, era_before = 0;

  /// The backup may be from a recovery to which this node came late, so all of another era counts.
  bool may_lack(const SeenPayment& p) const {
    constexpr Micros clock_step_max = micros(std::chrono::hours(1));
    if (p.kind == SeenAs::gap) return p.at > lost_after;
    return p.at > lost_after - clock_step_max || p.era != era_before;
  }
  Micros again_after(const SeenPayment& p) const {
    if (p.era < era_before) return era_before;
    return p.era > lost_after ? p.era_after : era;
  }
};

void copy_lost(CopyIn& out, const SeenPayment& p, const Restore& restore) {
  out.text(to_string(p.kind)).text(to_string(p.id.uuid)).number(p.at).number(p.era).number(p.era_after);
  out.text(to_string(p.job.uuid)).number(p.row).text(p.mark).text(p.reference).text(p.connector);
  out.text(p.client).text(p.key).text(p.name).text(to_string(p.debit.uuid)).text(to_string(p.credit.uuid));
  out.text(p.payer).text(p.payee).number(p.amount.minor).text(p.amount.currency.code());
  out.number(restore.era).number(restore.again_after(p)).end_row();
}

/// As SQL about `l`: until when a new payroll is taken to repeat it.
constexpr const char* repeated_until =
    "coalesce(to_timestamp(l.resumed_at / 1e6) + interval '10 days', 'infinity')";
constexpr const char* is_not_archived = "not exists (select from archive_end where l.id <= last_id)";
/// As SQL about `s`.
constexpr const char* pays_or_may =
    "s.status not in ('FAILED','ROLLED_BACK') and (s.status = 'COMPLETED' or s.stopped = '')";

/// As SQL: the kinds that must come again, or be waived.
constexpr const char* is_undone = "kind in ('transfer','netted','gap')";

bool has_lost(pqxx::transaction_base& tx, const std::string& which) {
  return !tx.exec("select from lost_payments where " + which + " limit 1").empty();
}

/// As SQL: the wallet of `l` on one side. A lost wallet that was opened again has another id, and is
/// recognised by its masked number if only one fits.
std::string account_now(const char* side, const char* number) {
  return fmt::format(R"(coalesce((select id from accounts where id = l.{0}), (
      select (array_agg(id))[1] from accounts
      where id >= first_id_at(to_timestamp(l.lost_in / 1e6)) and kind = 'wallet' and currency = l.currency
        and l.{1} like '+%' and '+' || msisdn like replace(l.{1}, '*', '_') having count(*) = 1)))",
                     side, number);
}

/// As SQL: joins `payer_now` and `payee_now`, which are null if the account is lost.
std::string with_accounts() {
  return fmt::format("cross join lateral (select {} as payer_now, {} as payee_now offset 0) accounts_now",
                     account_now("debit", "payer"), account_now("credit", "payee"));
}

Lost with_accounts_from(const pqxx::row& row) {
  Lost lost = lost_from(row);
  lost.has_its_payer = !row["payer_now"].is_null();
  lost.has_its_payee = !row["payee_now"].is_null();
  if (lost.has_its_payer) lost.seen.debit = {uuid_in(row["payer_now"])};
  if (lost.has_its_payee) lost.seen.credit = {uuid_in(row["payee_now"])};
  return lost;
}

/// As SQL: `again` and `is_paid` of the order that has come in place of the lost transfer `l`.
std::string order_again() {
  return fmt::format(R"(
      select s.id as again, s.status = 'COMPLETED' as is_paid from (
        select l.id
        union all select id from settlement_keys where idem_key = l.idem_key collate "C" and caller = l.client
        union all select id from settlement_transactions
                  where l.name <> '' and l.row_number = 0 and hashtextextended(obligation_id, 0) = hashtextextended(l.name, 0) and obligation_id = l.name
                    and (l.kind = 'netted' or flow = 'transfer')) its(id)
        join lateral (select * from settlement_transactions where id = its.id offset 0) s on true
      where s.amount = l.amount and s.currency = l.currency and {}
        and case when l.kind = 'netted' or s.flow = 'between_banks'
                 then s.obligation_id = l.name and s.from_bank = any(spellings(l.payer)) and s.to_bank = any(spellings(l.payee))
                 else s.debit_account = payer_now and s.credit_account = payee_now end
      order by 2 desc limit 1)",
                     pays_or_may);
}

/// A run takes its obligations long before it books them, so only a booking counts.
void find_netted_again(pqxx::transaction_base& tx, std::vector<Lost>& lost) {
  using Owed = std::pair<std::array<std::string, 3>, std::string>;  // and the amount
  std::multimap<Owed, Lost*> missing;
  Micros since = wall_time();
  for (Lost& one : lost)
    if (const SeenPayment& p = one.seen; p.kind == SeenAs::netted && one.state != LostState::made_again) {
      const auto amount =
          format_amount(p.amount.minor, p.amount.currency) + std::string(p.amount.currency.code());
      missing.emplace(Owed{in_one_spelling({p.name, p.payer, p.payee, p.amount}), amount}, &one);
      since = std::min(since, one.again_after);
    }
  if (missing.empty()) return;
  for (const auto& row : tx.exec(fmt::format(R"(
      select o.id, "from", "to", amount || currency
      from nettings n, json_to_recordset(obligations::json) o(id text, "from" text, "to" text, amount text, currency text)
      where n.id >= {} and not is_run and o.id in (select name from lost_payments where kind = 'netted'))",
                                             id_at(since)))) {
    const Obligation booked{row[0].c_str(), row[1].c_str(), row[2].c_str(), {}};
    for (auto [at, end] = missing.equal_range({in_one_spelling(booked), row[3].c_str()}); at != end; ++at)
      at->second->state = LostState::made_again;
  }
}

void name_equal_payments(pqxx::transaction_base& tx, std::vector<Lost>& lost) {
  using Payment = std::tuple<AccountId, AccountId, std::int64_t>;
  std::multimap<Payment, Lost*> missing;
  std::set<SettlementId> used;
  Micros since = wall_time();
  for (Lost& one : lost) {
    used.insert(one.again);
    if (one.state != LostState::missing || one.seen.kind != SeenAs::transfer) continue;
    const Payment same{one.seen.debit, one.seen.credit, one.seen.amount.minor};
    missing.emplace(same, &one);
    since = std::min(since, one.again_after);
  }
  if (missing.empty()) return;
  for (const auto& row : tx.exec(fmt::format(R"(
      select id, debit_account, credit_account, amount from settlement_transactions s
      where id between {} and {} and {}
        and amount in (select amount from lost_payments where kind = 'transfer')
      order by id)",
                                             id_at(since), id_at(since + 31 * one_day), pays_or_may))) {
    const SettlementId id{uuid_in(row[0])};
    const Payment made{{uuid_in(row[1])}, {uuid_in(row[2])}, number_in(row[3])};
    if (const auto at = missing.lower_bound(made);
        at != missing.end() && at->first == made && !used.contains(id))
      missing.extract(at).mapped()->again = id;
  }
}
}  // namespace

std::int64_t note_lost_payments(const std::string& database_url, const EachSeenPayment& each_seen) {
  const auto db = pg_connect(database_url);
  db->expect_answers_within({});
  pqxx::work tx(*db);
  const auto books = tx.exec1(
      "select era, newer ->> 'lost_after', newer ->> 'era_before' from installation, to_jsonb(installation) "
      "newer");
  if (books[1].is_null()) return 0;  // an earlier release has begun this era, and may still own the ledger
  tx.exec0(
      "set local statement_timeout = 0; create temporary table seen (like lost_payments) on commit drop");
  CopyIn out(db->handle(), "seen(" + lost_names() + ')');
  const Restore restore{number_in(books[0]), number_in(books[1]), number_in(books[2])};
  each_seen([&](const SeenPayment& payment) {
    if (restore.may_lack(payment)) copy_lost(out, payment, restore);
  });
  out.flush();
  const auto added = tx.exec(fmt::format(R"(
      analyze seen;
      update seen set idem_key = ordered.idem_key from seen ordered
      where seen.idem_key = '' and ordered.idem_key <> '' and ordered.reference = seen.reference;
      insert into lost_payments({0}, resumed_at)
      select {0}, (select (extract(epoch from now()) * 1e6)::bigint from installation where quarantine_number is null) from seen l
      where kind <> 'ordered' and (kind <> 'unsent' or exists (select from settlement_transactions where id = l.id and finalized_at is null))
        and not exists (select from seen where kind = 'unsent' and id = l.id and at >= l.at and l.kind in ('row','sent'))
        and (kind in ('file','waiver','record') or {1}) and not exists (select from nettings where id = l.id)
        and not exists (select from bulk_jobs where l.kind = 'file' and id = l.job and approved_by <> '')
        and not exists (select from settlement_transactions where id = l.id and (status = 'COMPLETED' or l.kind in ('row','sent') and sent_at is not null))
      order by era, at on conflict do nothing)",
                                         lost_names(), is_not_archived));
  tx.exec0("analyze lost_payments");
  tx.commit();
  return static_cast<std::int64_t>(added.affected_rows());
}

std::vector<SeenPayment> read_last_transfers(const std::string& database_url) {
  const auto db = pg_connect(database_url);
  pqxx::nontransaction tx(*db);
  std::vector<SeenPayment> all;
  // Two commits can be under way, each of 4,096 orders. All orders of one are decided within moments.
  for (const auto& row : tx.exec(fmt::format(R"(
      with last as (select subject, at from events
                    where stream = 0 and seq > (select last_seq - 20000 from ledger_writers where writer = 0) and kind = 'settlement.completed')
      select {}, idem_key from settlement_transactions
      where id = any(array(select subject from last where at > (select max(at) from last) - interval '2 seconds'))
        and attempts = 0)",
                                             settlement_columns)))
    if (const Settlement s = settlement_from_row(row); was_paid_inside(s))
      all.push_back(as_seen(SeenAs::transfer, s, row["idem_key"].c_str()));
  return all;
}

std::set<std::string> read_waived_items(pqxx::transaction_base& tx) {
  std::set<std::string> ids;
  for (const auto& row : tx.exec(R"(
      with decided as (select distinct on (kind, name) kind, name, value::json from records
                       where kind in ('lost_transfers','lost_payment','recovery_decision') and state = 'in_force'
                       order by kind, name, version desc)
      select json_array_elements_text(coalesce(value -> 'ids', value -> 'waive')) from decided
      union all select name from decided where kind = 'lost_payment' and value is not null)"))
    ids.emplace(row[0].c_str());
  return ids;
}

std::vector<Lost> read_lost_transfers(pqxx::transaction_base& tx) {
  std::vector<Lost> all;
  if (!has_lost(tx, is_undone)) return all;
  const auto waived = read_waived_items(tx);
  std::map<SettlementId, SettlementId> come_again;
  for (const auto& row :
       tx.exec(fmt::format(R"(
      select {}, payer_now, payee_now, again, is_paid, l.kind = 'transfer' and l.payee like '+%' as is_between_wallets,
             exists (select from bulk_jobs where id = l.job and approved_by = l.client) as has_its_job,
             exists (select from settlement_keys where idem_key = l.idem_key collate "C" and caller = l.client) as is_key_taken
      from lost_payments l {} left join lateral ({}) found on true
      where {} and {} order by era, at, id)",
                           lost_names(), with_accounts(), order_again(), is_undone, is_not_archived))) {
    Lost& one = all.emplace_back(with_accounts_from(row));
    one.is_between_wallets = row["is_between_wallets"].as<bool>() && !row["is_key_taken"].as<bool>();
    one.has_its_job = row["has_its_job"].as<bool>();
    one.again = {uuid_in(row["again"])};
    if (one.again) {
      one.state = row["is_paid"].as<bool>() ? LostState::made_again : LostState::waiting;
      come_again[one.seen.id] = one.again;
    } else if (waived.contains(one.seen.id_text())) {
      one.state = LostState::waived;
    }
    if (const auto refunded = SettlementId::from(one.seen.name))
      one.refunds = come_again.contains(*refunded) ? come_again.at(*refunded) : *refunded;
  }
  find_netted_again(tx, all);
  name_equal_payments(tx, all);
  return all;
}

std::vector<Lost> read_sent_payments(pqxx::transaction_base& tx, Micros after) {
  std::vector<Lost> all;
  for (const auto& row :
       tx.exec(fmt::format("select {}, payer_now, payee_now from lost_payments l {} where kind in "
                           "('row','sent') and at > {} and {} order by job, row_number, at",
                           lost_names(), with_accounts(), after, is_not_archived)))
    all.emplace_back(with_accounts_from(row)).state = LostState::left;
  return all;
}

std::vector<Lost> read_lost_payments(pqxx::transaction_base& tx) {
  auto all = read_lost_transfers(tx);
  const auto others = std::stable_partition(all.begin(), all.end(),
                                            [](const Lost& one) { return one.state == LostState::missing; });
  auto rows = read_sent_payments(tx, 0);
  std::erase_if(rows, [](const Lost& one) { return one.seen.kind != SeenAs::row; });
  all.insert(others, rows.begin(), rows.end());
  return all;
}

// A job's own rows have their old keys only under their old approver, so a draft is compared with them too.
std::vector<BulkJob::Twin> lost_twins_of(pqxx::transaction_base& tx, const BulkJob& job) {
  std::vector<BulkJob::Twin> twins;
  if (!has_lost(tx, "row_number > 0")) return twins;
  // By mark and, for another account's rows, reference.
  std::map<std::pair<std::string, std::string>, std::set<BulkId>> paid;
  for (const auto& row : tx.exec_params(fmt::format(R"(
      select mark, case when is_ours then '' else name end, job
      from lost_payments l, lateral (select debit = $2::uuid or not exists (select from accounts where id = debit) as is_ours) whose
      where row_number > 0 and kind <> 'unsent' and (job <> $1::uuid or $4) and (is_ours or name <> '')
        and ({} < {} or is_ours and job in (select job from lost_payments where kind = 'file' and mark = $3)))",
                                                    moment(job.uploaded_at), repeated_until),
                                        to_string(job.id.uuid), to_string(job.account.uuid),
                                        hex_of(job.digest), job.approved_by.empty()))
    paid[{row[0].c_str(), row[1].c_str()}].insert({uuid_in(row[2])});
  if (paid.empty()) return twins;

  std::map<BulkId, std::int64_t> counts;
  for (const auto& row : tx.exec_params(
           "select coalesce(party, '+' || msisdn), amount, reference from bulk_rows where job = $1::uuid and "
           "errors = ''",
           to_string(job.id.uuid))) {
    const auto mark = mark_of_row(row[0].c_str(), {number_in(row[1]), job.currency});
    std::set<BulkId> others;
    for (const char* reference : {"", row[2].c_str()})
      if (const auto at = paid.find({mark, reference}); at != paid.end())
        others.insert(at->second.begin(), at->second.end());
    for (const BulkId other : others) ++counts[other];
  }
  twins.reserve(counts.size());
  for (const auto& [other, rows] : counts) twins.push_back({other, rows, true});
  return twins;
}

}  // namespace settled
