#include "storage/books/pg_day_sums.hpp"
#include "storage/check/pg_verify.hpp"

namespace settled {

std::span<const SqlCheck> sql_own_book_audits() {
  static const std::string balances = day_sums_against_balances(), entries = day_sums_against_entries();
  static const SqlCheck of_own_books[] = {{"day sums", balances.c_str()},
                                          {"day sums", entries.c_str()},
                                          {"own transfer", R"(
      select 'set:' || id, 'a settlement out of its account, and at most one arrival of no more', concat_ws(', ', s.status, 'arrivals of ' || coalesce(j.total, 0))
      from (select * from own_transfers where archived_sum is null) t
      full join (select * from settlement_transactions where kind = 'own_transfer') s using (id)
      left join (select for_settlement as transfer, array_agg(id) || array_agg(account_id) as ids, sum(amount) as total
                 from journal_entries where booked_as = 'arrival' group by 1) j on j.transfer = id
      where (t.from_account, t.to_account) is distinct from (s.credit_account, s.own_account)
         or (t.arrival is not null and t.arrival > all(select last_journal from archive_end) or j.ids is not null)
            and (j.ids = array[t.arrival, t.to_account] and j.total <= s.amount and s.status = 'COMPLETED') is not true)"},
                                          {"entry by hand", R"(
      with approved as (
        select name as entry, line ->> 'account' as account, replace(coalesce(line ->> 'debit', '-' || (line ->> 'credit')), '.', '')::bigint as amount
        from (select * from records where kind = 'journal_entry' and state = 'in_force' and approved_by <> '' offset 0) r,
             json_array_elements(value::json -> 'lines') line)
      select entry || ' on ' || account, 'as two people approved it: ' || coalesce(a.amount, 0), coalesce(l.amount, 0)
      from approved a full join (select entry, type_id('acc', account_id) as account, amount from manual_lines) l using (entry, account)
      where a.amount is distinct from l.amount
      union all
      select 'jrn:' || journal_id || ' on acc:' || account_id, 'as two people approved it: ' || coalesce(l.amount, 0), coalesce(e.amount, 0)
      from (select * from manual_lines where journal_id in (select id from journal_entries)) l
      full join (select * from ledger_entries where journal_id in (select id from journal_entries where kind = 'entry' union select journal_id from manual_lines)) e
        using (journal_id, account_id)
      where l.amount is distinct from e.amount)"}};
  return of_own_books;
}
}  // namespace settled
