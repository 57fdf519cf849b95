#include "storage/books/pg_journal.hpp"

#include "storage/books/pg_day_sums.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/statements/pg_items.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
constexpr std::size_t page_lines = 25'000;

// A backdated entry stands at the end of its day.
constexpr const char* lines_of_page = R"(
  with lines as (
    select at, journal_id, account_id, amount from ({entries}) e where journal_id not in (select journal_id from backdated_lines)
    union all
    select counted, journal_id, account_id, amount from backdated_lines, lateral (select (day + 1)::timestamp at time zone 'UTC' - interval '1 us') t(counted)
    where counted > all(select last_at from seals where number = {first} - 1) and counted <= all(select last_at from seals where number = {last})
  ), page as (
    select * from lines where at >= {from} and at < {to} and (at, journal_id) > ({after}, $1::uuid)
    order by at, journal_id fetch first {most} rows with ties
  ), journals as materialized (
    select journal_id, about.* from (select distinct journal_id from page) p left join lateral (
      select true, flow::text, obligation_id, purpose, null::date from settlement_transactions where id = journal_id
      union all
      select false, case when r.name is not null then 'entry' when booked_as = 'arrival' then 'own_arrival' else j.kind end,
             concat_ws(' ', r.name, nullif(reference, '')), coalesce(r.reason, case caller when 'settled' then idem_key end), value_date
      from journal_entries j left join records r on r.kind = 'journal_entry' and r.state = 'in_force'
        and r.name = (select entry from manual_lines where journal_id = j.id limit 1) where j.id = p.journal_id
      union all select false, 'compensation', type_id('set', settlement_id), reason, null from compensation_transactions where id = journal_id
      union all select false, 'netting', '', '', null from nettings where id = journal_id
      limit 1) about(is_settlement, type, reference, text, value_date) on true)
  select at, journal_id, account_id, currency, kind, amount, is_settlement, type, reference, text, value_date
  from page join journals using (journal_id), lateral (select currency, kind from accounts where id = account_id offset 0) a
  order by at, journal_id, amount desc, account_id)";

/// The end of some periods that fill a page. 0: they reach to the present.
int last_period_from(pqxx::transaction_base& tx, int first) {
  return tx
      .exec_params1(R"(
    select (select number from seals where last_seq >= 3000 + coalesce((select last_seq from seals where number = $1 - 1), 0) order by last_seq limit 1))",
                    first)[0]
      .as<int>(0);
}

/// A clock that was set back may have put entries of that time into later periods.
bool ends_long_after(pqxx::transaction_base& tx, int period, Micros time) {
  return !tx.exec_params("select from seals where number = $1 and last_at >= " + moment(time + one_hour),
                         period)
              .empty();
}
}  // namespace

JournalPage read_journal(pqxx::transaction_base& tx, ReadJournal question) {
  auto& [from, to, first, last, after, after_journal] = question;
  if (first == 0)
    first = tx.exec1("select coalesce(min(number) filter (where last_at >= " + moment(from) +
                     "), max(number) + 1, 1) from seals")[0]
                .as<int>();
  if (first <= end_of_archive(tx).seal) throw InArchive();
  if (after == 0) last = last_period_from(tx, first);

  using fmt::arg;
  const auto rows =
      tx.exec_params(fmt::format(fmt::runtime(lines_of_page),
                                 arg("entries", entries_of_periods(std::to_string(first), last)),
                                 arg("first", first), arg("last", last), arg("from", moment(from)),
                                 arg("to", moment(to)), arg("after", moment(after)), arg("most", page_lines)),
                     to_string(after_journal));
  JournalPage page;
  for (const auto& row : rows) {
    if (const Uuid journal = uuid_in(row[1]);
        std::exchange(after_journal, journal) != journal || page.journals.empty()) {
      after = micros_from(row[0].c_str());
      page.journals.push_back(
          {utc_day_of(after),
           row[6].as<bool>(false) ? SettlementId{journal}.text() : JournalId{journal}.text(), row[7].c_str(),
           row[8].c_str(), row[9].c_str(), row[10].c_str()});
    }
    const AccountId id{uuid_in(row[2])};
    const auto account =
        LedgerAccount::of(*currency_from(row[3].c_str()), account_kind_from(row[4].c_str()).value(), id);
    page.journals.back().lines.push_back({account, account.id ? AccountId{} : id, number_in(row[5])});
  }
  if (rows.size() >= page_lines)
    page.next = question;
  else if (last != 0 && !ends_long_after(tx, last, to))
    page.next = {from, to, last + 1};
  return page;
}

bool entry_lacks_its_line(pqxx::transaction_base& tx, EntryId id) {
  constexpr const char* query = R"(
      select from manual_lines made
      join reconciliation_open_items o on o.account_id = made.account_id and not o.is_line and o.id = entry_of(made.account_id, made.journal_id, made.at)
      where made.entry = $1 and not exists (
        select from breaks b join journal_entries j on j.for_break = b.id and j.booked_as = 'break'
        where b.account_id = o.account_id and b.item_kind = 'entry' and b.item_id = o.id))";
  return !tx.exec_params(query, id.text()).empty();
}

SettlementId read_payment_like(pqxx::transaction_base& tx, AccountId payer, std::int64_t amount) {
  const auto rows =
      tx.exec_params(fmt::format(R"(
    (select id from settlement_transactions where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING') and {0})
      union all
      (select s.id from (select journal_id from ledger_entries
                         where account_id = $1 and version > (select version - 10000 from accounts where id = $1) and amount >= $2 order by version desc) e,
            lateral (select id from settlement_transactions where id = journal_id and {0} offset 0) s)
      union all
      (select id from settlement_transactions where status in ('FAILED','ROLLED_BACK') and id > first_id_at(now() - interval '31 days') and {0})
      limit 1)",
                                 "debit_account = $1 and $2 in (amount, fee, amount + fee, payout_amount)"),
                     to_string(payer.uuid), amount);
  return {rows.empty() ? Uuid{} : uuid_in(rows[0][0])};
}
}  // namespace settled
