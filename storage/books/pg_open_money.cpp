#include "storage/books/pg_open_money.hpp"

#include "storage/pg/pg_planned_once.hpp"
#include "storage/statements/pg_items.hpp"
#include "storage/statements/pg_undecided.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
// In these queries $1 is the account, $2 the day, and $3 its end.

/// The matches that have items on both sides of the day's end. `shown` is the sum of their lines until then.
constexpr const char* matches_over_night = R"(
    select m.entries, m.lines <> '{{}}' as has_lines, told.* from reconciliation_matches m,
      lateral (select coalesce(sum(v.minor) filter (where v.day <= $2::date and v.evidence), 0) as shown,
                      coalesce(bool_and(v.day <= $2::date and v.evidence), false) as is_all_shown {}) told
    where m.account_id = $1 and m.first_day < m.last_day and m.first_day <= $2::date and m.last_day > $2::date
      and m.state = 'matched' and m.reason <> 'opening')";

/// The entries that the bank has booked before us, and those that it has not booked by the day's end.
/// `is_doubted`: the statements say that no line will come.
constexpr const char* entries_on_one_side = R"(
    select unnest(entries) as version, is_all_shown as is_at_bank, not has_lines as is_doubted from over_night
    union all
    select o.id, false, lacks_line or o.id in (select item_id from breaks where account_id = $1 and item_kind = 'entry' and state = 'open')
    from reconciliation_open_items o where account_id = $1 and not is_line
      and o.id > (select version_before($1, first_day) from reconciled_accounts where account_id = $1)
    union all
    select generate_series(last_version + 1, version_before($1, $2::date + 1)), false, false
    from reconciled_accounts where account_id = $1)";

/// Payments, each with the account on its other side and with what it adds to our debts there.
constexpr const char* payments = R"(
    select id, other, -posting_of(s, other) as owed from settlement_transactions s,
      lateral (select case $1 when debit_account then credit_account else debit_account end) side(other))";

/// A condition: a customer's deposit `d` was recorded by hand after the day.
std::string is_deposited_later(std::string_view which) {
  return fmt::format(R"(exists (
      select from journal_entries d join accounts a on a.id = d.account_id and a.kind in ('wallet','vostro')
      where d.id >= first_id_at($3::timestamptz) and d.kind = 'funding' and {}))",
                     which);
}
constexpr const char* with_reference_of_journal =
    "d.reference <> '' and letters_of(d.reference) = letters_of(j.reference)";
/// A break has the bank's own reference, which people may not have given to the deposit.
constexpr const char* like_break =
    "(d.amount = b.posting or d.reference <> '' and letters_of(d.reference) = letters_of(b.reference))";

/// A condition: the break `b` is the late debit of a payment that people had written off to suspense.
constexpr const char* ends_write_off = R"(exists (
    select from breaks earlier where earlier.settlement_id = b.settlement_id and earlier.kind = 'not_at_bank'
      and earlier.posting = -b.posting and earlier.closed_by <> 'settled' and earlier.closed_at < $3::timestamptz))";

/// The kind of the account on the other side of the journal `j`, which is no payment. Null: it is unknown.
std::string other_side_of_journal() {
  return fmt::format(R"(case
      when j.booked_as in ('arrival', 'false_arrival') or j.for_item_kind = 'fees' then 'own'
      when j.kind = 'return' then (select a.kind from settlement_transactions paid join accounts a on a.id = paid.debit_account
                                   where paid.id = j.for_settlement)
      when j.booked_as = 'reversal' or j.kind = 'funding' and j.account_id <> $1 then 'wallet'
      when j.kind = 'funding' then case when {} then 'wallet' else 'own' end
      when j.kind = 'entry' then (select case when bool_or(a.kind in ('wallet','vostro')) then 'wallet'
                                              when bool_or(a.kind = 'suspense') then 'suspense' else 'own' end
                                  from manual_lines l join accounts a on a.id = l.account_id where l.journal_id = j.id)
      else (select case when chosen.kind = 'clearing' and {} or chosen.kind = 'suspense' and {} then 'wallet' else chosen.kind end
            from breaks b, lateral {} named(name),  -- an account's id, or the kind of one of the house
              lateral (select coalesce((select kind from accounts where id = uuid_of_id(named.name)), named.name)) chosen(kind)
            where b.id = j.for_break) end)",
                     is_deposited_later(with_reference_of_journal), is_deposited_later(like_break),
                     ends_write_off, booked_to("b"));
}

/// What the entry `e` adds to our debts. A payment counts with its fee. A merchant gets the fee of a reversed
/// sale back, and what it cannot pay stays our loss until it does.
constexpr const char* owed_for_entry = R"(case
    when s.id is not null then s.owed * case when c.id is null then 1 else -1 end
    when j.booked_as = 'reversal' then e.amount + (
      select coalesce(sum(amount), 0) from journal_entries
      where for_settlement = coalesce(j.for_settlement, (select settlement_id from payment_facts where journal_id = j.id limit 1))
        and booked_as in ('reversal_fee', 'reversal_tax', 'debt') and at between j.at - interval '1 second' and j.at)
    else e.amount end)";

/// A condition: the entry `e` charges somebody for a part of a debit that a statement has shown. It stays
/// unmatched until the rest is explained, but the bank has no further debit to make.
constexpr const char* is_part_of_a_shown_debit = R"(e.amount < 0 and not i.is_at_bank and exists (
    select from breaks b where b.id = j.for_break and b.item_kind = 'line'))";

/// The open lines. That of a payment in flight is about to be matched. The others of one payment count with
/// their sum, such as a second debit and its return. A credit is owed already if its deposit was recorded by
/// hand.
constexpr const char* open_lines = R"(
    select true, case when s.id is null then 'unexplained' else 'payment' end, max(v.day), sum(coalesce(s.owed, v.minor))
    {} left join lateral ({}
      where id = i.settlement_id and i.is_first and finalized_at is null and kind <> 'own_transfer'
        and posting_of(s, $1) between v.minor and v.minor + coalesce(v.charges * v.scale, 0) offset 0) s on true
    where v.evidence and v.day <= $2::date and i.id not in (  -- It waits for people to match it with a funding.
      select min(m.lines[1]) from reconciliation_matches m join ledger_entries e on e.account_id = $1 and e.version = m.entries[1]
      where m.account_id = $1 and m.state = 'suggested' and cardinality(m.lines) = 1 and cardinality(m.entries) = 1
        and e.at < $3::timestamptz and (select kind from journal_entries where id = e.journal_id) = 'funding' group by e.version)
    and not exists (
      select from breaks b join accounts a on a.id = b.book_to and a.kind = 'clearing'
      where b.account_id = $1 and b.state = 'open' and b.item_kind = 'line' and b.item_id = i.id and not {})
    group by s.id, i.settlement_id, case when i.settlement_id is null then i.id end)";

std::string open_money_query() {
  const auto lines = fmt::format(open_lines, best_lines_of(R"(
      select id, settlement_id, row_number() over (partition by settlement_id order by id) = 1 as is_first
      from reconciliation_open_items where account_id = $1 and is_line)"),
                                 payments, is_deposited_later(like_break));
  return fmt::format(R"(
      with over_night as materialized ({0}),
      entries as materialized (
        select i.is_at_bank, (e.at at time zone 'UTC')::date as day, {3} as owed,
               (s.id is not null and c.id is null or j.kind = 'return') and not i.is_doubted as is_payment,
               case when s.id is null then {2} else other.kind end as other_side
        from ({1}) i
        cross join lateral (select * from ledger_entries where account_id = $1 and version = i.version offset 0) e
        left join compensation_transactions c on c.id = e.journal_id
        left join lateral ({5} where id = coalesce(c.settlement_id, e.journal_id) offset 0) s on true
        left join accounts other on other.id = s.other
        left join lateral (select * from journal_entries where id = e.journal_id and s.id is null offset 0) j on true
        where i.is_at_bank = (e.at >= $3::timestamptz) and not ({6}))
      select is_at_bank, what, day, count(*), sum(owed) from (
        select is_at_bank, case when is_payment then 'payment' when other_side in ('wallet','vostro','transit') then 'booking'
                                else 'unexplained' end, day, owed
        from entries where coalesce(other_side, 'suspense') in ('wallet','vostro','transit','suspense')
        union all  -- The bank has booked only some lines of these matches.
        select true, 'unexplained', $2::date, shown from over_night where not is_all_shown and shown <> 0
        union all {4}
      ) items(is_at_bank, what, day, owed) group by 1, 2, 3, owed > 0)",
                     fmt::format(matches_over_night, best_lines_of("select unnest(m.lines) as id")),
                     entries_on_one_side, other_side_of_journal(), owed_for_entry, lines, payments,
                     is_part_of_a_shown_debit);
}
}  // namespace

std::vector<OpenMoney> read_open_money(pqxx::transaction_base& tx, AccountId account, Date day) {
  using enum OpenMoney::Is;
  static const std::string query = open_money_query();
  std::vector<OpenMoney> all;
  for (const auto& row : exec_planned_once(tx, "open_money", query, to_string(account.uuid), to_string(day),
                                           rfc3339(utc_end_of(day)))) {
    const std::string_view what = row[1].c_str();
    all.push_back({row[0].as<bool>(),
                   what == "payment"   ? payment
                   : what == "booking" ? booking
                                       : unexplained,
                   date_from(row[2].c_str()).value(), number_in(row[3]), total_from(row[4].c_str())});
  }
  return all;
}

}  // namespace settled
