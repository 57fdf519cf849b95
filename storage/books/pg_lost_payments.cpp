#include "storage/books/pg_lost_payments.hpp"

#include "ledger/commit/ledger_store.hpp"
#include "ledger/seen_payments.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/pg/pg_copy.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_settlement_row.hpp"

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
    seen_column<&SeenPayment::job>("job"),
    seen_column<&SeenPayment::row>("row_number"),
    seen_column<&SeenPayment::mark>("mark"),
    seen_column<&SeenPayment::reference>("reference"),
    seen_column<&SeenPayment::client>("client"),
    seen_column<&SeenPayment::key>("idem_key"),
    seen_column<&SeenPayment::name>("name"),
    seen_column<&SeenPayment::debit>("debit"),
    seen_column<&SeenPayment::credit>("credit"),
    seen_column<&SeenPayment::payer>("payer"),
    seen_column<&SeenPayment::payee>("payee"),
    seen_column<&SeenPayment::amount, &Money::minor>("amount"),
    column::currency<Lost, &Lost::seen, &SeenPayment::amount, &Money::currency>("currency"),
    column::of<Lost, &Lost::lost_in>("lost_in")};
std::string lost_names() { return column_names<Lost>(lost_columns); }
Lost lost_from(const pqxx::row& row) { return read_row<Lost>(lost_columns, row); }

void copy_lost(CopyIn& out, const SeenPayment& p, std::int64_t era) {
  out.text(to_string(p.kind)).text(to_string(p.id.uuid)).number(p.at).number(p.era);
  out.text(to_string(p.job.uuid)).number(p.row).text(p.mark).text(p.reference).text(p.client).text(p.key);
  out.text(p.name).text(to_string(p.debit.uuid)).text(to_string(p.credit.uuid)).text(p.payer).text(p.payee);
  out.number(p.amount.minor).text(p.amount.currency.code()).number(era).end_row();
}

/// As SQL about `l`: until when a new payroll is taken to repeat it.
constexpr const char* repeated_until =
    "coalesce(to_timestamp(l.resumed_at / 1e6) + interval '10 days', 'infinity')";
constexpr const char* is_not_archived = "not exists (select from archive_end where l.id <= last_id)";
/// As SQL about `s`.
constexpr const char* pays_or_may =
    "s.status not in ('FAILED','ROLLED_BACK') and (s.status = 'COMPLETED' or s.stopped = '')";

bool has_lost(pqxx::transaction_base& tx, SeenAs kind) {
  return !tx.exec_params("select from lost_payments where kind = $1 limit 1", std::string(to_string(kind)))
              .empty();
}

std::vector<NewRow> rows_paid_inside_since(pqxx::transaction_base& tx) {
  std::vector<NewRow> all;
  for (const auto& row : tx.exec(fmt::format(
           R"(
      with lost as (select to_timestamp(min(lost_in) / 1e6) as since, max({}) as until, array_agg(distinct debit) as payers,
                           bool_or(not exists (select from accounts where id = debit)) as lacks_a_payer
                    from lost_payments l where kind = 'transfer' and row_number > 0)
      select {} from settlement_transactions s
      where job = any(array(select id from bulk_jobs, lost
                            where approved_at < until and coalesce(ended_at, now()) > since and (account = any(payers) or lacks_a_payer)))
        and flow = 'transfer' and {}
      order by id)",
           repeated_until, settlement_columns, pays_or_may))) {
    const Settlement s = settlement_from_row(row);
    all.push_back({as_seen(SeenAs::transfer, s), s.status == Status::COMPLETED});
  }
  return all;
}

void name_equal_payments(pqxx::transaction_base& tx, std::vector<Lost>& lost) {
  using Payment = std::tuple<AccountId, AccountId, std::int64_t>;
  std::multimap<Payment, Lost*> missing;
  std::set<SettlementId> used;
  Micros since = wall_time();
  for (Lost& one : lost) {
    used.insert(one.again);
    if (one.state != LostState::missing) continue;
    missing.emplace(Payment{one.seen.debit, one.seen.credit, one.seen.amount.minor}, &one);
    since = std::min(since, one.lost_in);
  }
  if (missing.empty()) return;
  for (const auto& row :
       tx.exec(fmt::format(R"(
      select id, debit_account, credit_account, amount from settlement_transactions s
      where id between {} and {} and {}
        and (debit_account, credit_account, amount) in (select debit, credit, amount from lost_payments where kind = 'transfer')
      order by id)",
                           id_at(since), id_at(since + recovery_days * one_day), pays_or_may))) {
    const SettlementId id{uuid_in(row[0])};
    const Payment made{{uuid_in(row[1])}, {uuid_in(row[2])}, number_in(row[3])};
    if (const auto at = missing.lower_bound(made);
        at != missing.end() && at->first == made && !used.contains(id))
      missing.extract(at).mapped()->again = id;
  }
}
}  // namespace

std::int64_t note_lost_payments(const std::string& database_url, const EachSeenPayment& each_since) {
  const auto db = pg_connect(database_url);
  db->expect_answers_within({});
  pqxx::work tx(*db);
  const auto books = tx.exec1("select era, lost_after from installation");
  if (books[1].is_null()) return 0;
  tx.exec0(
      "set local statement_timeout = 0; create temporary table seen (like lost_payments) on commit drop");
  CopyIn out(db->handle(), "seen(" + lost_names() + ')');
  constexpr Micros clock_step_max = micros(std::chrono::hours(1));
  each_since(number_in(books[1]) - clock_step_max,
             [&](const SeenPayment& payment) { copy_lost(out, payment, number_in(books[0])); });
  out.flush();
  const auto added = tx.exec(fmt::format(R"(
      analyze seen;
      update seen set idem_key = ordered.idem_key from seen ordered
      where seen.idem_key = '' and ordered.idem_key <> '' and ordered.reference = seen.reference;
      insert into lost_payments({0}, resumed_at)
      select {0}, (select (extract(epoch from now()) * 1e6)::bigint from installation where quarantine_number is null) from seen l
      where kind <> 'ordered' and not exists (select from bulk_jobs where l.kind = 'file' and id = l.job and approved_by <> '')
        and not exists (select from settlement_transactions where id = l.id and (status = 'COMPLETED' or l.kind = 'row' and sent_at is not null))
      order by era, at on conflict do nothing)",
                                         lost_names()));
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

std::vector<Lost> read_lost_transfers(pqxx::transaction_base& tx) {
  std::vector<Lost> all;
  if (!has_lost(tx, SeenAs::transfer)) return all;
  for (const auto& row : tx.exec(fmt::format(
           R"(
      with waivers as (select distinct on (name) value from records where kind = '{}' and state = 'in_force' order by name, version desc)
      select {}, again, is_paid,
             type_id('set', l.id) in (select json_array_elements_text(nullif(value, '')::json -> 'ids') from waivers) as is_waived
      from lost_payments l left join lateral (
        select s.id as again, s.status = 'COMPLETED' as is_paid from (
          select l.id
          union all select id from settlement_keys where idem_key = l.idem_key collate "C" and caller = l.client
          union all select id from settlement_transactions
                    where l.name <> '' and l.row_number = 0 and hashtextextended(obligation_id, 0) = hashtextextended(l.name, 0)
                      and obligation_id = l.name and flow = 'transfer' and created_at > to_timestamp(l.lost_in / 1e6)
                      and (debit_account = l.debit or caller = l.client and not exists (select from accounts where id = l.debit))) its(id)
          join lateral (select id, status, stopped, amount, credit_account, flow from settlement_transactions where id = its.id offset 0) s on true
        where s.amount = l.amount and {}
          and (s.credit_account = l.credit or s.flow = 'between_banks' or not exists (select from accounts where id = l.credit))
        order by 2 desc limit 1) found on true
      where kind = 'transfer' and {} order by at, id)",
           lost_transfers_type.name, lost_names(), pays_or_may, is_not_archived))) {
    Lost& one = all.emplace_back(lost_from(row));
    one.again = {uuid_in(row["again"])};
    if (one.again)
      one.state = row["is_paid"].as<bool>() ? LostState::made_again : LostState::waiting;
    else if (row["is_waived"].as<bool>(false))
      one.state = LostState::waived;
  }
  if (std::ranges::any_of(all, [](const Lost& one) { return static_cast<bool>(one.seen.job); }))
    match_lost_rows(all, rows_paid_inside_since(tx));
  return all;
}

std::vector<Lost> read_missing_transfers(pqxx::transaction_base& tx) {
  auto all = read_lost_transfers(tx);
  std::erase_if(all, [](const Lost& one) { return one.state != LostState::missing; });
  return all;
}

std::vector<Lost> read_lost_payments(pqxx::transaction_base& tx) {
  auto all = read_lost_transfers(tx);
  name_equal_payments(tx, all);
  const auto others =
      std::ranges::stable_partition(all, [](const Lost& one) { return one.state == LostState::missing; });
  std::vector<Lost> rows;
  for (const auto& row : tx.exec(
           fmt::format("select {} from lost_payments l where kind = 'row' and {} order by job, row_number",
                       lost_names(), is_not_archived)))
    rows.emplace_back(lost_from(row)).state = LostState::left;
  all.insert(others.begin(), rows.begin(), rows.end());
  return all;
}

std::vector<BulkJob::Twin> lost_twins_of(pqxx::transaction_base& tx, const BulkJob& job) {
  std::vector<BulkJob::Twin> twins;
  if (!has_lost(tx, SeenAs::row)) return twins;
  // By mark and, for another account's rows, reference.
  std::map<std::pair<std::string, std::string>, std::set<BulkId>> paid;
  for (const auto& row :
       tx.exec_params(fmt::format(R"(
      select mark, case when is_ours then '' else name end, job
      from lost_payments l, lateral (select debit = $2::uuid or not exists (select from accounts where id = debit) as is_ours) whose
      where kind = 'row' and job <> $1::uuid and (is_ours or name <> '')
        and ({} < {} or is_ours and job in (select job from lost_payments where kind = 'file' and mark = $3)))",
                                  moment(job.uploaded_at), repeated_until),
                      to_string(job.id.uuid), to_string(job.account.uuid), hex_of(job.digest)))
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

void read_lost_rows(pqxx::transaction_base& tx, AfterRestore& known) {
  const auto rows = tx.exec_params(R"(
      select mark, job, client, debit, lost_in, row_number from lost_payments
      where kind = 'row' and (select count(*) from lost_payments where kind = 'row') <> $1)",
                                   known.lost_rows.size());
  if (!rows.empty()) known.lost_rows.clear();
  for (const auto& row : rows)
    known.lost_rows.emplace(
        row[0].c_str(),
        LostRow{{uuid_in(row[1])}, number_in(row[5]), row[2].c_str(), {uuid_in(row[3])}, number_in(row[4])});
}

}  // namespace settled
