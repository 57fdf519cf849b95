#include "storage/history/pg_evidence.hpp"

#include "security/secret.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/history/pg_seal_guard.hpp"
#include "storage/history/pg_sealed_records.hpp"
#include "storage/rows/pg_period.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <set>

namespace settled {
namespace {
constexpr const char* family_of_settlement = R"(
  with recursive family(id) as (
    select id from settlement_transactions where id = $1
    union select kin.id from family f, lateral (
      select unnest(array[parent, payout]) from settlement_transactions where id = f.id
      union all select id from settlement_transactions where parent = f.id or payout = f.id offset 0) kin(id) where kin.id is not null)
  select array_agg(id) from family)";

/// {ids} selects the settlements, and {events} is a condition.
constexpr const char* their_rows = R"(
  with payments as not materialized (
    select s.* from ({ids}) wanted(id), lateral (select * from settlement_transactions where id = wanted.id offset 0) s),
  told as not materialized (select * from events where {events}),
  journals(id) as (
    select unnest(array[id, compensated_by]) from payments
    union select journal_id from payment_facts where settlement_id in (select id from payments)),
  unsealed(seal, seq) as (select coalesce(max(number), 0), coalesce(max(last_seq), 0) from seals where sealed_at is not null),
  entries as not materialized ({entries}),
  matches as (
    select * from reconciliation_matches where id in (
      select m.id from reconciliation_matches m, unnest(m.entries) version
      where m.state = 'matched' and m.last_day >= (select min(at)::date from told) and m.first_day <= (select max(at)::date from told)
        and (m.account_id, version) in (select account_id, version from entries))),
  lines as (
    select * from bank_statement_lines where id in (
      select unnest(lines) from matches
      union select id from reconciliation_open_items where is_line and settlement_id in (select id from payments))) )";

/// Entries have no index of their journal, but the time of their event.
constexpr const char* entries_of_payments = R"(
  select distinct e.* from accounts a, (select distinct at from told) t, lateral (
    select * from ledger_entries where account_id = a.id and version > (select version_before(a.id, a.version, t.at - '1 s'::interval))
      and version <= (select version_before(a.id, a.version, t.at + '1 s')) offset 0) e
  where a.id in (select unnest(array[debit_account, credit_account, fee_account, tax_account]) from payments) and e.journal_id in (table journals))";

struct Attachment {
  const char* name;
  const char* select;
};
// A file of a bank has other people's payments, so only its hash is given.
constexpr Attachment attachments[] = {
    {"settlement_transactions", "table payments"},
    {"payment_facts",
     "select * from payment_facts where settlement_id in (select id from payments) order by settlement_id, "
     "n"},
    {"events",
     "select * from told where seq > (select seq from unsealed) or seq <= (select last_seq from archive_end) "
     "order by seq"},
    {"ledger_entries",
     "select * from entries where at > coalesce((select last_at from seals, unsealed where number = seal), "
     "'-infinity')"},
    {"operator_actions",
     "select * from operator_actions a where id in (select a.id from operator_actions a, unnest(settlements "
     "|| settlement_id) named where named in (select id from payments))"},
    {"bulk_jobs",
     "select id, file_name, digest, uploaded_by, uploaded_at, first_person, approved_by, approved_at from "
     "bulk_jobs where id in (select job from payments)"},
    {"breaks", "select * from breaks where settlement_id in (select id from payments)"},
    {"settlement_attempts",
     "select a.* from payments p, lateral (select * from settlement_attempts where settlement_id = p.id "
     "order by n) a"},
    {"bank_connector_logs",
     "select * from bank_connector_logs where settlement_id in (select id from payments) order by id"},
    {"bank_file_payments",
     R"(select * from bank_file_payments where reference in (select reference collate "C" from payments))"},
    {"bank_files", R"(
      select id, connector, incoming, format, name, message_id, state, sha256, created_at, delivered_at from bank_files
      where id in (with sent as (select file_id from bank_file_payments where reference in (select reference collate "C" from payments))
                   table sent union select file_id from bank_file_links where about in (table sent union select id from payments)))"},
    {"reconciliation_matches", "table matches"},
    {"bank_statement_lines", "table lines"},
    {"bank_statements_raw",
     "select * from bank_statements_raw where id in (select file_id from bank_statements where id in (select "
     "statement_id from lines))"}};

class EvidenceReader {
 public:
  explicit EvidenceReader(const EvidenceSource& source)
      : db_(connect_for_history(source.url, PgServer::primary)), tx_(*db_) {
    keep_partitions_in_place(tx_);
    if (auto fault = fault_of_seals(tx_, source.anchor); !fault.empty())
      throw SecurityError(std::move(fault));
  }

  bool write_payment(const Uuid& id, EvidenceWriter& out) {
    const auto family = tx_.exec_params1(family_of_settlement, to_string(id))[0].as<std::string>("");
    if (family.empty() && is_archived_id(tx_, id)) throw InArchive();
    if (family.empty()) return false;
    choose("select unnest('" + family + "'::uuid[])", "subject = any('" + family + "'::uuid[])",
           entries_of_payments);
    std::set<std::string, std::less<>> shown;
    for (const auto& row : tx_.exec(with_ + "table journals")) shown.insert(row[0].c_str());
    write(out, [&](std::string_view about) { return shown.contains(about); });
    return true;
  }

  void write_period(Micros from, Micros to, EvidenceWriter& out) {
    if (from <= end_of_archive(tx_).at) throw InArchive();
    const auto during = fmt::format("at >= {} and at < {}", moment(from), moment(to));
    choose("select distinct subject from events where " + during, during,
           "select * from ledger_entries where " + during);
    write(out, [](std::string_view) { return true; });
    // Who has proposed and approved which setting. A value may be the hash of a key.
    write_rows(tx_, *db_, "records",
               "select kind, name, version, state, valid_from, changed_by, approved_by, reason, at from "
               "records where " +
                   during,
               out);
  }

 private:
  void choose(const std::string& ids, const std::string& events, const std::string& entries) {
    with_ = fmt::format(their_rows, fmt::arg("ids", ids), fmt::arg("events", events),
                        fmt::arg("entries", entries));
  }

  void write(EvidenceWriter& out, const std::function<bool(std::string_view)>& shows) {
    for (const auto& one : attachments) write_rows(tx_, *db_, one.name, with_ + one.select, out);
    std::vector<int> periods;
    for (const auto& row : tx_.exec_params(with_ + R"(
           select distinct number from told, lateral (
             select * from seals where last_seq >= told.seq and sealed_at is not null and number > 0 order by last_seq limit 1) s
           where number > $1 order by number)",
                                           end_of_archive(tx_).seal))
      periods.push_back(row[0].as<int>());
    write_periods(tx_, *db_, periods, out, shows);
  }

  const BorrowedSession db_;
  pqxx::transaction<pqxx::repeatable_read, pqxx::read_only> tx_;
  std::string with_;
};
}  // namespace

bool write_payment_evidence(const EvidenceSource& source, const Uuid& id, EvidenceWriter& out) {
  return EvidenceReader(source).write_payment(id, out);
}

void write_period_evidence(const EvidenceSource& source, Micros from, Micros to, EvidenceWriter& out) {
  EvidenceReader(source).write_period(from, to, out);
}
}  // namespace settled
