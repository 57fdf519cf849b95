#include "storage/books/pg_margins.hpp"

#include "storage/history/pg_partitions.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
// $1 and $2 are the first and the last day. `ours` is the account at a bank, if the fee itself names one.
constexpr const char* fees_of_period = R"(
    select a.currency, null::uuid as ours, -e.amount as earned, 0 as paid,
           coalesce((select settlement_id from compensation_transactions where id = e.journal_id),
                    (select for_settlement from journal_entries where id = e.journal_id), e.journal_id) as payment
    from accounts a, lateral (
      select * from ledger_entries where account_id = a.id
        and version > (select version_before(a.id, $1::date)) and version <= (select version_before(a.id, $2::date + 1)) offset 0) e
    where a.kind = 'fee'
    union all
    select a.currency, a.id, 0, m.fee, m.fee_of
    from accounts a join reconciliation_matches m on m.account_id = a.id
    where a.kind in ('nostro','treasury') and m.fee is not null and m.last_day between $1::date and $2::date
      and m.state = 'matched' and m.lines <> '{}'
      and m.fee_group in (select g.id from statement_fees g join bank_statements s on s.id = g.statement_id
                          join bank_statements_raw f on f.id = s.file_id where f.standing = 'evidence' or g.bookings > 0)
    union all  -- A single charge has a break of its own.
    select b.currency, b.account_id, 0, -b.posting, b.settlement_id from breaks b
    where b.kind = 'bank_charge' and b.item_kind = 'line' and b.in_suspense = 0
      and exists (select from journal_entries where for_break = b.id)
      and (select coalesce(booking_date, value_date) from bank_statement_lines where id = b.item_id) between $1::date and $2::date)";

constexpr const char* bank_of_sum = R"(
    select bank from accounts where id = coalesce(ours, case when collects then debit_account else credit_account end)
                                and kind in ('nostro','treasury'))";
constexpr const char* merchant_of_sum = R"(
    select owner from accounts where id in (debit_account, credit_account) and owner <> ''
    order by (id = credit_account) = (collects or payee_pays_fee) desc limit 1)";
}  // namespace

Margins read_margins(pqxx::transaction_base& tx, const ReadMargins& question) {
  if (utc_start_of(question.days.first) <= end_of_archive(tx).at) throw InArchive();
  const auto query = fmt::format(R"(
      select currency, coalesce(({}), ''), sum(earned), sum(paid) from (
        select f.currency, ours, debit_account, credit_account, s.kind = 'collection' as collects, payee_pays_fee,
               sum(earned) as earned, sum(paid) as paid
        from ({}) f left join lateral (
          select debit_account, credit_account, kind, payee_pays_fee from settlement_transactions where id = f.payment offset 0) s on true
        group by 1, 2, 3, 4, 5, 6) sums
      group by 1, 2 order by 1, 2)",
                                 question.by_merchant ? merchant_of_sum : bank_of_sum, fees_of_period);
  Margins margins;
  for (const auto& row : tx.exec_params(query, to_string(question.days.first), to_string(question.days.last)))
    margins.rows.push_back({*currency_from(row[0].c_str()), row[1].c_str(), total_from(row[2].c_str()),
                            total_from(row[3].c_str())});
  return margins;
}

}  // namespace settled
