#include "storage/history/pg_archive.hpp"

#include "security/evidence/evidence_check.hpp"
#include "storage/books/pg_own_transfers.hpp"
#include "storage/check/pg_seals.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/history/pg_seal_guard.hpp"
#include "storage/history/pg_sealed_records.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/rows/pg_kept_sums.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/write/pg_known_orders.hpp"
#include "telemetry/failpoint.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

namespace settled {
namespace {
// In these statements {ends} is the end of the month, {seal} its last seal, {last_seq} that seal's last
// event, and {last_id} the highest id that may leave.

/// The oldest month that has ended before $1 and has a whole period, if all periods before it are proved.
constexpr const char* due_month = R"(
  select p.ends, s.number, s.last_seq, least(s.last_settlement, first_id_at(p.ends - interval '1 ms')),
         to_char(p.ends - interval '1 day', 'YYYY-MM'), (select last_seq from ledger_writers where writer = 0)
  from history_partitions p
  join seals s on s.number = coalesce((select min(number) - 1 from seals where last_at >= p.ends), (select max(number) from seals))
  where p.ends <= $1 and s.number > $2 and not exists (select from seals where checked_at is null and number <= s.number)
    and p.ends > all(select ends from archives)
  order by p.ends limit 1)";

/// Balances are read from single entries: an account's last one, and those where its reconciliation begins.
constexpr const char* choose_entries = R"(
  create temp table last_versions as
    select distinct on (account_id) * from (
      select account_id, version, balance from seal_balances where seal <= {seal} union all table archived_accounts) known
    order by account_id, version desc;
  create temp view unmatched_entries(account_id, version) as
    select account_id, id from reconciliation_open_items where not is_line
    union select account_id, generate_series(last_version + 1, version) from reconciled_accounts join last_versions using (account_id);
  create temp table needed_entries as
    table unmatched_entries
    union select account_id, unnest(array[first_version, version_before(account_id, first_day)]) from reconciled_accounts;
  analyze last_versions, needed_entries)";

/// Settlements and bulk jobs. The legs of a payment, the slices of a payout and the items of a job stay
/// together.
constexpr const char* choose_settlements = R"(
  create temp view open_work(id) as
    select id from settlement_transactions where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING')
    union select unnest(array[settlement_id, subject_id]) from breaks where state = 'open'
    union select unnest(settlements || settlement_id) from operator_actions where state = 'pending'
    union select settlement_id from reconciliation_open_items
    union select settlement_id from refused_slices
    union select id from own_transfers join settlement_transactions using (id)
          where ended_at is null and status = 'COMPLETED' and compensated_by is null and returned < amount
    union select settlement_id from bank_file_payments where file_id in (select id from bank_files where state in ('written','in_doubt'))
    union select unnest(array[id, rerun_of, replaces]) from bulk_jobs
          where id > {last_id} or state in ('CHECKING','DRAFT','CHECKED','APPROVED','RUNNING','PAUSED');
  create temp table staying as
  with recursive needed(id) as (
    table open_work
    union select subject from events where subject <= {last_id} and seq > {last_seq}
    union select unnest(array[parent, payout, job, first_try]) from settlement_transactions
          where id > {last_id} and (parent <= {last_id} or payout <= {last_id} or job <= {last_id} or first_try <= {last_id})
    union select coalesce(c.settlement_id, e.journal_id) from unmatched_entries join ledger_entries e using (account_id, version)
          left join compensation_transactions c on c.id = e.journal_id
    -- People have resolved these, and their bank is still asked.
    union select id from settlement_transactions s
          where id in (select unnest(settlements || settlement_id) from operator_actions where kind = 'resolve' and state = 'approved')
            and last_outcome <> 'completed' and not exists (
              select from settlement_attempts where settlement_id = s.id and ended_at >= s.finalized_at
                                                and outcome in ('completed','rejected','not_found'))
  ), family(id) as (
    select id from needed where id <= {last_id} and id > first_id_at('epoch')
    union select kin.id from family f, lateral (
      select unnest(array[parent, payout, job, first_try]) from settlement_transactions where id = f.id
      union all select id from settlement_transactions where parent = f.id or payout = f.id or job = f.id or first_try = f.id
      union all select unnest(array[rerun_of, replaces, replaced_by]) from bulk_jobs where id = f.id offset 0) kin(id)
    where kin.id <= {last_id})
  table family;
  alter table staying add primary key (id);
  analyze staying)";

struct LeavingTable {
  const char* name;
  const char* id;  // of a settlement or a bulk job
  bool partitioned = false;
};
/// Events and entries are in the sealed periods.
constexpr LeavingTable leaving_tables[] = {{"settlement_transactions", "id", true},
                                           {"settlement_attempts", "settlement_id", true},
                                           {"fund_locks", "settlement_id"},
                                           {"fund_locks_archive", "settlement_id"},
                                           {"payment_facts", "settlement_id"},
                                           {"bank_connector_logs", "settlement_id"},
                                           {"bulk_jobs", "id"},
                                           {"bulk_rows", "job"},
                                           {"bulk_files", "job"}};

/// They also stay, because a reference counts once.
constexpr const char* notices_of_month =
    "select * from hub_notices where at < {ends} and at >= all(select ends from archives) order by id";

/// These rows never change, so they are copied while payments go on. With the checks, attaching does not read
/// them.
constexpr const char* copy_staying_log = R"(
  alter table events_rest_{seal} add check (at < {ends});
  alter table ledger_entries_rest_{seal} add check (at < {ends});
  insert into events_rest_{seal}
  select * from events where at < {ends} and (seq >= {last_seq} or subject in (table staying) or subject > {last_id} and kind like 'settlement%');
  insert into ledger_entries_rest_{seal}
  select e.* from ledger_entries e left join last_versions k using (account_id) left join needed_entries n on (n.account_id, n.version) = (e.account_id, e.version)
  where at < {ends} and (e.version >= coalesce(k.version, 0) or n.version is not null);
  insert into archived_accounts table last_versions except table archived_accounts
  on conflict (account_id) do update set version = excluded.version, balance = excluded.balance;
  delete from seal_balances where seal <= {seal};
  delete from payees where settlement <= {last_id} and not exists (select from staying where id = settlement);
  delete from search_blocks b where last_id <= {last_id} and not exists (select from staying where id > b.after_id and id <= b.last_id offset 0))";

/// Each change of a settlement has an event. $1 is the last one that was looked at.
constexpr const char* changed_since_choice = R"(
  select exists (
    select from events e left join lateral (select id, parent from settlement_transactions where id = e.subject offset 0) s on true,
                unnest(array[s.id, s.parent]) named
    where stream = 0 and seq > $1 and (e.at < {ends} or named <= {last_id} and named not in (table staying)))
  or exists (select id from open_work where id <= {last_id} and id > first_id_at('epoch') except table staying)
  or exists (select from unmatched_entries u join last_versions k using (account_id)
             where u.version < k.version and (account_id, u.version) not in (table needed_entries)))";

class MonthExport {
 public:
  MonthExport(PgConnection& db, ArchiveFiles& files, const SealKey& key, Micros now, const pqxx::row& month)
      : db_(db),
        files_(files),
        key_(key),
        now_(now),
        ends_(micros_from(month[0].c_str())),
        seal_(month[1].as<int>()),
        last_seq_(month[2].as<std::int64_t>()),
        newest_event_(month[5].as<std::int64_t>()),
        last_id_(month[3].c_str()),
        month_(month[4].c_str()),
        export_(files.begin_export(month_, ends_)) {}

  MadeArchive run(int archived_seal) {
    pqxx::nontransaction(db_).exec0(filled(choose_entries) + ';' + filled(choose_settlements));
    std::vector<int> periods;
    for (int number = archived_seal + 1; number <= seal_; ++number) periods.push_back(number);
    write("ledger", [&](pqxx::work& tx, EvidenceWriter& out) {
      write_periods(tx, db_, periods, out, [](std::string_view) { return true; });
    });
    write("details", [&](pqxx::work& tx, EvidenceWriter& out) {
      for (const auto& table : leaving_tables)
        rows_.push_back(write_rows(tx, db_, table.name, "select *" + from_leaving(table), out));
      write_rows(tx, db_, "hub_notices", filled(notices_of_month), out);
    });
    write("manifest", [&](pqxx::work&, EvidenceWriter& out) {
      for (const auto& file : written_) out.file(file);
    });
    remove_rows();
    return {written_.back(), rows_.front()};
  }

 private:
  std::string filled(const std::string& sql) const {
    using fmt::arg;
    return fmt::format(fmt::runtime(sql), arg("ends", moment(ends_)), arg("seal", seal_),
                       arg("last_seq", last_seq_), arg("last_id", '\'' + last_id_ + "'::uuid"));
  }

  std::string from_leaving(const LeavingTable& table = leaving_tables[0]) const {
    return fmt::format(
        " from {0} t where t.{1} <= '{2}' and not exists (select from staying where id = t.{1})", table.name,
        table.id, last_id_);
  }

  /// The check sees the bytes that go into the files. So a period that differs from its seal never leaves.
  void write(const std::string& content, const std::function<void(pqxx::work&, EvidenceWriter&)>& lines) {
    constexpr std::size_t part_bytes = 16U << 20U;
    EvidenceCheck check;
    std::string part;
    int parts = 0;
    const auto put = [&] {
      check.add(part);
      written_.push_back(files_.put(export_, content, ++parts, part));
      part.clear();
    };
    using Form = EvidenceWriter::Form;
    EvidenceWriter out(key_, month_ + ' ' + content, export_.made_at,
                       content == "manifest" ? Form::text : Form::zstd, [&](std::string_view bytes) {
                         if (part.size() >= part_bytes) put();
                         part += bytes;
                       });
    pqxx::work tx(db_);
    lines(tx, out);
    out.finish();
    put();
    check.finish();
  }

  static void expect_unchanged(bool unchanged) {
    if (!unchanged)
      throw std::runtime_error(
          "a payment of the month has changed during its export. The next run begins again");
  }

  void remove_rows() {
    pqxx::work tx(db_);
    tx.exec0(
        "call create_partitions(" + filled("'rest_{seal}', ") +
        tx.exec1("select quote_literal(suffix) from history_partitions where ends = 'infinity'")[0].c_str() +
        ')');
    tx.exec0(filled(copy_staying_log));
    keep_obligations(tx, from_leaving());
    keep_own_transfers(tx, from_leaving());
    for (std::size_t i = 0; i < rows_.size(); ++i)
      if (!leaving_tables[i].partitioned)
        expect_unchanged(
            std::cmp_equal(tx.exec0("delete" + from_leaving(leaving_tables[i])).affected_rows(), rows_[i]));
    // Nobody can book them late any more.
    keep_sums(tx, "select *" + from_leaving() + " and status = 'ROLLED_BACK'");
    keep_merchant_sums(tx, "select *" + from_leaving());
    const std::string& manifest = written_.back().name;
    tx.exec_params(filled("insert into archives values ({seal}, $1, {ends}, {last_id}, $2, $3, $4)"),
                   manifest.substr(0, manifest.find('.')), rows_.front(), rfc3339(now_),
                   signature_of_archive(tx, key_, seal_));
    for (const ListedFile& file : written_)
      tx.exec_params("update archive_files set archive = $1 where name = $2", seal_, file.name);
    failpoint("before_archive_lock");
    replace_partitions(tx);
    failpoint("in_archive_commit");
    tx.commit();
    // Out of the line of periods to check.
    pqxx::nontransaction(db_).exec0(filled(
        "update seals set checked_at = 'infinity' where number <= {seal} and checked_at < 'infinity'"));
  }

  void replace_partitions(pqxx::work& tx) const {
    tx.exec0("set local enable_seqscan = off");
    // The events of the whole export are read before the lock, and only the last ones under it.
    const auto looked_at = last_event_number(tx);
    expect_unchanged(!tx.exec_params1(filled(changed_since_choice), newest_event_)[0].as<bool>());
    tx.exec0("set local statement_timeout = '15s'");
    lock_partitioned_tables(tx);
    expect_unchanged(!tx.exec_params1(filled(changed_since_choice), looked_at)[0].as<bool>());
    for (const auto& table : leaving_tables)
      if (table.partitioned)
        tx.exec0(filled(fmt::format(R"(
          insert into {0}_rest_{{seal}} select * from {0} where {1} = any(array(table staying))
          union all select * from {0} where {1} > {{last_id}} and {1} < first_id_at({{ends}}))",
                                    table.name, table.id)));
    tx.exec0(tx.exec1(filled(R"(
      with gone as (delete from history_partitions where ends <= {ends} returning suffix)
      select 'drop table ' || string_agg(quote_ident(name || '_' || suffix), ', ') from gone, partitioned_tables)"))
                 [0]
                     .c_str());
    tx.exec0(filled("call attach_partitions('rest_{seal}', '-infinity', {ends})"));
  }

  PgConnection& db_;
  ArchiveFiles& files_;
  const SealKey& key_;
  const Micros now_, ends_;
  const int seal_;
  const std::int64_t last_seq_, newest_event_;
  const std::string last_id_, month_;
  const ArchiveFiles::Export export_;
  std::vector<ListedFile> written_;
  std::vector<std::int64_t> rows_;  // exported, by leaving_tables
};
}  // namespace

std::optional<MadeArchive> archive_oldest_month(const DatabaseUrl& url, const ArchiveRules& rules,
                                                const SealKey& key, Micros now) {
  const auto db = connect_for_history(url);
  pqxx::work tx(*db);
  const int archived = end_of_archive(tx).seal;
  const auto due = tx.exec_params(due_month, rfc3339(now - micros(rules.after)), archived);
  tx.commit();
  if (due.empty()) return std::nullopt;
  const auto watch = cancel_unless(*db, rules.keep_going);
  ArchiveFiles files(url, rules, now);
  return MonthExport(*db, files, key, now, due[0]).run(archived);
}
}  // namespace settled
