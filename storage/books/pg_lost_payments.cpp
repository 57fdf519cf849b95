#include "storage/books/pg_lost_payments.hpp"

#include "ledger/commit/ledger_store.hpp"
#include "ledger/seen_payments.hpp"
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
  // A node may come late, and files that were approved until now have not been compared with its rows.
  out.number(p.kind == SeenAs::row ? wall_time() : restore.era).number(restore.again_after(p)).end_row();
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

/// Also by a waiver that a later restore has lost: what came in place of its transfers is missing instead.
std::set<std::string> waived_ids(pqxx::transaction_base& tx) {
  std::set<std::string> ids;
  for (const auto& row : tx.exec_params(R"(
      select json_array_elements_text(nullif(value, '')::json -> 'ids') from (
        select distinct on (name) value from (
          select name, value, (extract(epoch from at) * 1e6)::bigint as at from records where kind = $1 and state = 'in_force'
          union all select name, mark, at from lost_payments where kind = 'waiver') versions
        order by name, at desc) newest)",
                                        std::string(lost_transfers_type.name)))
    ids.emplace(row[0].c_str());
  return ids;
}

/// As SQL: `again` and `is_paid` of the order that has come in place of the lost transfer `l`.
std::string order_again() {
  // A lost wallet is opened again with another id.
  const auto is_the_same = [](const char* account, const char* number) {
    return fmt::format(R"((s.{0}_account = l.{0} or not exists (select from accounts where id = l.{0})
        and (select right(coalesce(msisdn::text, ''), 4) from accounts where id = s.{0}_account) = right(l.{1}, 4)))",
                       account, number);
  };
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
                 else {} and {} end
      order by 2 desc limit 1)",
                     pays_or_may, is_the_same("debit", "payer"), is_the_same("credit", "payee"));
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

std::vector<NewRow> rows_paid_inside_since(pqxx::transaction_base& tx) {
  std::vector<NewRow> all;
  for (const auto& row : tx.exec(fmt::format(
           R"(
      with lost as (select to_timestamp(min(again_after) / 1e6) as since, max({}) as until, array_agg(distinct debit) as payers,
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
    if (one.state != LostState::missing || one.seen.kind != SeenAs::transfer) continue;
    const Payment same{one.seen.debit, one.seen.credit, one.seen.amount.minor};
    if (const auto at = missing.lower_bound(same);
        at != missing.end() && at->first == same && at->second->seen.era < one.seen.era)
      missing.extract(at).mapped()->again = one.seen.id;
    missing.emplace(same, &one);
    since = std::min(since, one.again_after);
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

/// With what has become of each.
std::vector<Lost> read_lost_transfers(pqxx::transaction_base& tx) {
  std::vector<Lost> all;
  if (!has_lost(tx, is_undone)) return all;
  const auto waived = waived_ids(tx);
  for (const auto& row : tx.exec(fmt::format(R"(
      select {}, has_its_payer, again, is_paid
      from lost_payments l cross join lateral (select exists (select from accounts where id = l.debit) as has_its_payer) payer
        left join lateral ({}) found on true
      where {} and {} order by era, at, id)",
                                             lost_names(), order_again(), is_undone, is_not_archived))) {
    Lost& one = all.emplace_back(lost_from(row));
    one.has_its_payer = row["has_its_payer"].as<bool>();
    if (!row["again"].is_null())
      one.state = row["is_paid"].as<bool>() ? LostState::made_again : LostState::waiting;
    else if (waived.contains(one.seen.id_text()))
      one.state = LostState::waived;
    one.again = {uuid_in(row["again"])};
  }
  find_netted_again(tx, all);
  if (!all.empty()) match_lost_rows(all, rows_paid_inside_since(tx));
  return all;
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
      where kind not in ('ordered','unsent') and not exists (select from seen where kind = 'unsent' and id = l.id and at >= l.at and l.kind = 'row')
        and (kind in ('file','waiver') or {1}) and not exists (select from nettings where id = l.id)
        and not exists (select from bulk_jobs where l.kind = 'file' and id = l.job and approved_by <> '')
        and not exists (select from settlement_transactions where id = l.id and (status = 'COMPLETED' or l.kind = 'row' and sent_at is not null))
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

std::vector<Lost> read_missing_transfers(pqxx::transaction_base& tx) {
  auto all = read_lost_transfers(tx);
  std::erase_if(all, [](const Lost& one) { return one.state != LostState::missing; });
  return all;
}

std::vector<Lost> read_lost_payments(pqxx::transaction_base& tx) {
  auto all = read_lost_transfers(tx);
  name_equal_payments(tx, all);
  const auto others = std::stable_partition(all.begin(), all.end(),
                                            [](const Lost& one) { return one.state == LostState::missing; });
  std::vector<Lost> rows;
  for (const auto& row : tx.exec(
           fmt::format("select {} from lost_payments l where kind = 'row' and {} order by job, row_number",
                       lost_names(), is_not_archived)))
    rows.emplace_back(lost_from(row)).state = LostState::left;
  all.insert(others, rows.begin(), rows.end());
  return all;
}

std::vector<BulkJob::Twin> lost_twins_of(pqxx::transaction_base& tx, const BulkJob& job) {
  std::vector<BulkJob::Twin> twins;
  if (!has_lost(tx, "kind = 'row'")) return twins;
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
  const auto rows = tx.exec_params(fmt::format(R"(
      select {} from lost_payments
      where kind = 'row' and (select count(*) from lost_payments where kind = 'row') <> $1)",
                                               lost_names()),
                                   known.lost_rows.size());
  if (!rows.empty()) known.lost_rows.clear();
  for (const auto& row : rows) {
    const Lost one = lost_from(row);
    known.lost_rows.emplace(one.seen.mark, one);
  }
}

}  // namespace settled
