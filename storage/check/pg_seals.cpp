#include "storage/check/pg_seals.hpp"

#include "storage/books/pg_day_sums.hpp"
#include "storage/history/pg_sealed_records.hpp"
#include "storage/rows/pg_kept_sums.hpp"
#include "storage/rows/pg_names.hpp"
#include "storage/rows/pg_search_index.hpp"
#include "telemetry/failpoint.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

namespace settled {
namespace {
std::string note_all_changed_accounts(int number) {
  return fmt::format(R"(
    with noted as (insert into seal_balances select {}, * from {} order by account_id returning account_id, version, balance)
    insert into seal_accounts table noted
    on conflict (account_id) do update set version = excluded.version, balance = excluded.balance)",
                     number, accounts_changed_since_period);
}

/// The same with one look-up for each account that was written, and none for the others.
std::string note_accounts_written_since(const LastClosing& closing, int number) {
  return fmt::format(R"(
    set local enable_nestloop = on; set local enable_hashjoin = off; set local enable_mergejoin = off;
    with changed as (
      select a.*, k.* from (select id, version, balance from accounts where age(xmin) <= (select age('{}'::xid)) order by id) a
      left join lateral (select ctid, version, balance from seal_accounts where account_id = a.id offset 0) k(place, version_before, balance_before) on true
      where (a.version, a.balance) is distinct from (version_before, balance_before)),
    known as (update seal_accounts k set version = c.version, balance = c.balance from changed c where k.ctid = c.place),
    added as (insert into seal_accounts select id, version, balance from changed where place is null)
    insert into seal_balances select {}, id, coalesce(version_before, 0), coalesce(balance_before, 0), version, balance from changed)",
                     closing.oldest_transaction, number);
}
}  // namespace

PeriodEnd end_of_period(pqxx::transaction_base& tx, int number) {
  const auto rows = tx.exec_params(R"(
    select last_seq, format('%L::bytea', last_hash), format('%L::uuid', last_settlement), format('%L::uuid', last_journal)
    from seals where number = $1)",
                                   number);
  if (rows.empty()) return {};
  return {rows[0][0].as<std::int64_t>(), rows[0][1].c_str(), rows[0][2].c_str(), rows[0][3].c_str()};
}

int last_period(pqxx::transaction_base& tx) {
  return tx.exec1("select max(number) from seals")[0].as<int>(0);
}

std::int64_t last_event_number(pqxx::transaction_base& tx) {
  return tx.exec1("select max(last_seq) from ledger_writers where writer = 0")[0].as<std::int64_t>(0);
}

std::int64_t sealed_until(pqxx::transaction_base& tx) {
  return tx
      .exec1(
          "select (select last_seq from seals where sealed_at is not null order by number desc limit 1)")[0]
      .as<std::int64_t>(0);
}

void close_period(pqxx::transaction_base& tx, std::int64_t events_min, std::chrono::seconds age_max,
                  LastClosing& last) {
  const int number = last_period(tx) + 1;
  const PeriodEnd before = end_of_period(tx, number - 1);
  if (last_event_number(tx) - before.seq < events_min &&
      tx.exec_params(
            "select from events where stream = 0 and seq = $1 and abs(extract(epoch from now() - at)) >= $2",
            before.seq + 1, age_max.count())
          .empty())
    return;
  // A period that was found wrong is opened again.
  const bool still_stands = last.period > 0 && end_of_period(tx, last.period).seq == last.seq;
  tx.exec0(fmt::format(R"(
    insert into seals (number, last_seq, last_hash, last_at, last_settlement, last_journal)
    select {0}, last_seq, last_hash, coalesce((select max(at) from events where stream = 0 and seq > {3}), now()),
           greatest({1}, (select id from settlement_transactions order by id desc limit 1)),
           greatest({2}, (select id from journal_entries order by id desc limit 1),
                    (select id from compensation_transactions order by id desc limit 1))
    from ledger_writers where writer = 0)",
                       number, before.settlement, before.journal, before.seq));
  tx.exec0(still_stands ? note_accounts_written_since(last, number) : note_all_changed_accounts(number));
  failpoint("in_period_closing");
  last = {number, last_event_number(tx),
          tx.exec1("select pg_snapshot_xmin(pg_current_snapshot())::xid")[0].c_str()};
}

std::vector<int> unproved_periods(pqxx::transaction_base& tx) {
  std::vector<int> numbers;
  for (const auto& row : tx.exec("select number from seals where checked_at is null and number > all(select "
                                 "seal from archive_end) order by number"))
    numbers.push_back(row[0].as<int>());
  return numbers;
}

int period_checked_longest_ago(pqxx::transaction_base& tx) {
  return tx
      .exec1(
          "select (select number from seals where checked_at is not null and number > all(select seal from "
          "archive_end) order by checked_at limit 1)")[0]
      .as<int>(0);
}

bool is_proved(pqxx::transaction_base& tx, int period) {
  return period > 0 &&
         !tx.exec_params("select from seals where number = $1 and checked_at is not null", period).empty();
}

bool seal_period(pqxx::transaction_base& tx, const PgConnection& db, int number, const SealKey& key,
                 const std::optional<ProvedPeriod>& proved) {
  constexpr const char* is_next = R"(
      update seals set sealed_at = now(), form = $2
      where number = $1 and sealed_at is null and not exists (select from seals where number = $1 - 1 and sealed_at is null))";
  if (tx.exec_params(is_next, number, seal_form).affected_rows() == 0) return false;
  tx.exec0("set local enable_seqscan = off; set local enable_nestloop = on");
  sign_period(tx, number, proved ? proved->root : root_of_period(tx, db, number), key);
  index_period(tx, number);
  keep_payees_of_period(tx, number);
  keep_day_sums(tx, number, proved ? &proved->sums : nullptr);
  if (proved) tx.exec0("set local enable_nestloop = off");  // few accounts are nostros
  keep_sums_of_period(tx, number, proved ? proved->ended : "");
  failpoint("in_seal_commit");
  return true;
}

void note_period_right(pqxx::transaction_base& tx, int number) {
  // It goes to the end of the line, also if the clock was set back.
  tx.exec_params(R"(
    update seals set checked_at = greatest(now(), (select max(checked_at) from seals where checked_at < 'infinity') + '1 us')
    where number = $1 and sealed_at is not null)",
                 number);
}

void note_period_wrong(pqxx::transaction_base& tx, int number) {
  if (tx.exec_params("update seals set checked_at = null where number = $1 and sealed_at is not null", number)
          .affected_rows() > 0)
    return;
  tx.exec_params(R"(
    with opened as (delete from seals where number >= $1),
         gone as (delete from seal_balances where seal >= $1 returning *)
    update seal_accounts k set version = first.version_before, balance = first.balance_before
    from (select distinct on (account_id) * from gone order by account_id, seal) first where k.account_id = first.account_id)",
                 number);
}
}  // namespace settled
