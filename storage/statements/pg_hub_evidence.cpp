// The participants of a hub's settlement pay one another through a bank. A line of evidence with the
// reference, the amount and the currency of a notice shows that payment.
#include "storage/statements/pg_matches.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace settled {

void find_hub_evidence(StatementWork& work) {
  // A participant may send its notice some days after it has paid, and the statement may come later still.
  constexpr const char* waiting = R"(
      select n.*, upper(letters_of(n.reference)) as key,
             (select sum(net) > 0 from hub_accounts a
              where (a.settlement, a.name, a.currency) = (n.settlement, n.participant, n.currency)) as pays
      from hub_notices n where n.verdict = 'accepted' and not n.evidence and n.at > now() - interval '14 days')";
  const auto since = work.one(fmt::format("select min(at)::date - 7 from ({}) n", waiting))[0];
  if (since.is_null()) return;
  work.run(fmt::format(R"(
      with notices as ({}),
      shown as (
        select n.id as notice, n.at, n.pays, coalesce(r.first, l.id) as line, l.takes_back, s.account_id, l.minor
        from bank_statements s
        join bank_statements_raw f on f.id = s.file_id and f.standing = 'evidence'
        join bank_statement_lines l on l.id between s.first_line and s.last_line
        join notices n on n.amount = abs(l.minor) and n.currency = s.currency and n.key = any(string_to_array(l.keys, ' '))
        left join bank_statement_repeats r on r.line = l.id
        where s.last_day >= $1::date and n.pays is not null),
      found as (
        insert into hub_evidence
        select notice, line, pays from shown
        where notice not in (select notice from shown where takes_back)
        order by at, (minor > 0) <> pays, line
        on conflict do nothing returning notice_id)
      update hub_notices set evidence = true where id in (select notice_id from found))",
                       waiting),
           std::string(since.c_str()));
}

std::vector<std::int64_t> match_hub_lines(StatementWork& work, AccountId account) {
  const auto matched = work.one(fmt::format(R"(
      with even as (
        insert into reconciliation_matches(account_id, amount, first_day, last_day, state, reason, lines, entries)
        select $1::uuid, 0, min(v.day), max(v.day), 'matched', 'hub', array_agg(i.id order by i.id), '{{}}' {}
        group by i.settlement having sum(v.minor) = 0
           and not exists (select from reconciliation_matches m
                           where m.lines[1] = min(i.id) and m.reason = 'hub' and m.state = 'undone')
        returning lines),
      closed as (delete from reconciliation_open_items
                 where account_id = $1 and is_line and id in (select unnest(lines) from even) returning id)
      select array(select id from closed order by id))",
                                            best_lines_of(R"(
        select o.id, min(n.settlement) as settlement from reconciliation_open_items o
        join hub_evidence h on h.line = o.id join hub_notices n on n.id = h.notice_id
        where o.account_id = $1 and o.is_line group by o.id)")),
                                to_string(account.uuid));
  return numbers_in(matched[0]);
}
}  // namespace settled
