#include "storage/check/pg_verify.hpp"

#include <fmt/format.h>

namespace settled {
namespace {

// On debit-normal accounts, a debit raises the balance (domain/account.hpp).
#define SIGN \
  "(case when a.kind in ('nostro','treasury','clearing','own_transit','cost','debt') then 1 else -1 end)"
#define OPEN "('FUNDS_LOCKED','EXECUTING','CONFIRMING')"

constexpr SqlCheck checks[] = {
    {"sum", R"(
      select a.currency::text, '0', sum(e.amount)::text
      from ledger_entries e join accounts a on a.id = e.account_id
      group by a.currency having sum(e.amount) <> 0)"},
    {"journal", R"(
      select case when s.id is null then 'jrn:' else 'set:' end || e.journal_id, 'debits = credits',
             'difference ' || sum(e.amount) || ' ' || a.currency
      from ledger_entries e
      join accounts a on a.id = e.account_id
      left join settlement_transactions s on s.id = e.journal_id
      group by e.journal_id, s.id, a.currency having sum(e.amount) <> 0)"},
    {"balance", R"(
      select 'acc:' || a.id, 'sum of entries ' || a.balance_before + coalesce(e.total, 0) * )" SIGN R"(,
             'balance ' || a.balance
      from spans a
      left join (select account_id, sum(amount) as total from ledger_entries group by account_id) e
        on e.account_id = a.id
      where a.balance <> a.balance_before + coalesce(e.total, 0) * )" SIGN},
    {"entries", R"(
      select 'acc:' || a.id, 'version ' || a.version || ', entries ' || a.version_before + 1 || ' to ' || a.version,
             coalesce(e.n, 0) || ' entries, the last is ' || coalesce(e.last, 0)
      from spans a
      left join (select account_id, count(*) as n, max(version) as last from ledger_entries group by account_id) e
        on e.account_id = a.id
      where a.version <> a.version_before + coalesce(e.n, 0) or a.version <> coalesce(e.last, a.version_before))"},
    // Only the first wrong entry of each account. The entries after it are wrong because of it.
    {"entry chain", R"(
      select distinct on (account_id) 'acc:' || account_id || ' entry ' || version,
             'balance ' || running || ' after it', 'balance_after ' || balance_after
      from (select e.account_id, e.version, e.balance_after, a.balance_before +
                   sum(e.amount) over (partition by e.account_id order by e.version) * )" SIGN R"( as running
            from ledger_entries e join spans a on a.id = e.account_id) chain
      where running <> balance_after order by account_id, version)"},
    {"held", R"(
      select 'acc:' || a.id, 'open holds ' || coalesce(h.total, 0), 'held ' || a.held
      from accounts_now a
      left join (select p.account_id, sum(abs(p.amount)) as total
                 from fund_locks l join settlement_postings p on p.settlement_id = l.settlement_id
                 join accounts a on a.id = p.account_id
                 where l.state = 'held' and p.amount * )" SIGN R"( < 0
                 group by p.account_id) h on h.account_id = a.id
      where a.held <> coalesce(h.total, 0))"},
    {"available", R"(
      select 'acc:' || a.id, 'available >= 0',
             'balance ' || a.balance || ', held ' || a.held || ', floor ' || a.floor
      from accounts_now a
      where a.floor <> -9223372036854775808 and a.balance::numeric - a.held - a.floor < 0)"},
    {"orphan hold", R"(
      select 'set:' || l.settlement_id, 'an open settlement',
             coalesce('settlement is ' || s.status, 'no settlement') || ', hold of ' || l.amount || ' ' || l.currency
      from fund_locks l left join settlement_transactions s on s.id = l.settlement_id
      where l.state = 'held' and (s.id is null or s.status not in )" OPEN R"())"},
    // Money that moves within one commit was never held. Older rows have a hold nevertheless.
    {"hold", R"(
      select 'set:' || s.id, 'hold ' || w.wanted, coalesce('hold ' || l.state, 'no hold') || ' (' || s.status || ')'
      from settlement_transactions s
      cross join lateral (select case when s.kind = 'collection' then 'none'
                                      when s.status in )" OPEN R"( then 'held'
                                      when s.status = 'COMPLETED' then 'posted'
                                      when s.status = 'ROLLED_BACK' then 'released or expired'
                                      else 'none' end as wanted) w
      left join all_fund_locks l on l.settlement_id = s.id
      where (case when w.wanted = 'none' then l.state is not null
                  when w.wanted = 'released or expired' then coalesce(l.state, '') not in ('released', 'expired')
                  else coalesce(l.state, '') <> w.wanted end)
        and not (l.state = 'held' and s.status not in )" OPEN R"()
        and not (l.state is null and s.status = 'COMPLETED' and s.locked_at = s.finalized_at))"},
    {"hold amount", R"(
      select 'set:' || s.id, s.amount || ' ' || s.currency || ' on the settlement''s accounts',
             l.amount || ' ' || l.currency || case when (l.debit_account, l.credit_account) =
               (s.debit_account, s.credit_account) then '' else ' on other accounts' end
      from all_fund_locks l join settlement_transactions s on s.id = l.settlement_id
      where (l.amount, l.currency, l.debit_account, l.credit_account)
            is distinct from (s.amount, s.currency, s.debit_account, s.credit_account))"},
    {"settlement entries", R"(
      select 'set:' || s.id,
             case when b.id is not null then 'no further entries'
                  when s.status = 'COMPLETED' then wanted || ' entries: ' || s.amount || ' off each account'
                  else 'no entries (' || s.status || ')' end,
             coalesce(e.n, 0) || ' entries' || case when e.n = wanted then ' of another amount or account' else '' end
      from settlement_transactions s
      cross join lateral (select (posting_of(s, s.debit_account) <> 0)::int + (posting_of(s, s.credit_account) <> 0)::int
                            + (s.fee_account is not null)::int + (s.fee + coalesce(posting_of(s, s.fee_account), 0) <> 0)::int as wanted) w
      left join (select e.journal_id, count(*) as n,
                        count(*) filter (where e.amount = posting_of(x, e.account_id)) as as_wanted
                 from ledger_entries e join settlement_transactions x on x.id = e.journal_id
                 group by e.journal_id) e on e.journal_id = s.id
      left join booked_elsewhere b on b.id = s.id
      where case when s.status = 'COMPLETED' and b.id is null then (e.n, e.as_wanted) is distinct from (wanted::bigint, wanted::bigint)
                 else e.n is not null end)"},
    // The invariant of chains: each franc that has come in and not arrived has one open settlement that takes
    // it out.
    {"transit", R"(
      select 'acc:' || a.id, 'as much as open payouts and reversals take out: ' || coalesce(o.total, 0),
             'balance ' || a.balance
      from accounts_now a
      left join (select debit_account, sum(amount + fee) as total from settlement_transactions
                 where kind in ('payout','reversal') and status not in ('COMPLETED','FAILED','ROLLED_BACK')
                 group by debit_account) o on o.debit_account = a.id
      where a.kind = 'transit' and a.balance <> coalesce(o.total, 0))"},
    // A collection that was paid in time and goes on as a reversal is the refund of a transfer. (Older
    // schemas have no flow.)
    {"refunded", R"(
      select 'set:' || s.id, 'refunds of ' || coalesce(r.total, 0), 'refunded ' || s.refunded
      from settlement_transactions s
      left join (select parent, sum(amount) as total from their_followers back
                 where parent is not null and status = 'COMPLETED' and compensated_by is null
                   and (kind in ('refund','repayment') or kind = 'collection' and failure_code = '' and exists (
                     select from all_settlements next where next.parent = back.id and next.kind = 'reversal' offset 0))
                 group by parent) r on r.parent = s.id
      where s.refunded <> coalesce(r.total, 0))"},
    {"funding entries", R"(
      select 'jrn:' || j.id, '2 entries: ' || j.amount || ' on acc:' || j.account_id || ' and its other side',
             coalesce(e.n, 0) || ' entries'
      from journal_entries j
      left join (select e.journal_id, count(*) as n,
                        count(*) filter (where e.account_id = x.account_id and abs(e.amount) = x.amount) as own,
                        count(*) filter (where e.account_id <> x.account_id and abs(e.amount) = x.amount) as other,
                        count(*) filter (where e.account_id = x.account_id) as named, sum(greatest(e.amount, 0)) as debits
                 from ledger_entries e join journal_entries x on x.id = e.journal_id
                 group by e.journal_id) e on e.journal_id = j.id
      where case j.kind when 'entry' then (e.named, e.debits) is distinct from (1::bigint, j.amount::numeric)
                        else (e.n, e.own, e.other) is distinct from (2::bigint, 1::bigint, 1::bigint) end)"},
    {"final time", R"(
      select 'set:' || s.id, case when s.finalized_at is null then 'finalized_at' else 'no finalized_at' end,
             s.status
      from settlement_transactions s
      where (s.status in ('COMPLETED','FAILED','ROLLED_BACK')) <> (s.finalized_at is not null))"},
    // Rows that foreign keys would refuse (docs/decisions/postgresql.md).
    {"orphan entry", R"(
      select 'acc:' || e.account_id || ' entry ' || e.version, 'its account and its journal entry',
             case when a.id is null then 'no such account' else 'no journal entry jrn:' || e.journal_id end
      from ledger_entries e
      left join accounts a on a.id = e.account_id
      left join settlement_transactions s on s.id = e.journal_id
      left join (select id from journal_entries union all select id from nettings union all
                 select id from compensation_transactions) j on j.id = e.journal_id
      where a.id is null or (s.id is null and j.id is null))"},
    {"compensation entries", R"(
      select 'set:' || c.settlement_id, 'entries that give back ' || c.amount || ' ' || c.currency,
             coalesce(e.n, 0) || ' entries, settlement is ' || coalesce(s.status::text, 'none')
      from compensation_transactions c
      left join settlement_transactions s on s.id = c.settlement_id and s.compensated_by = c.id
      left join (select e.journal_id, count(*) as n, count(*) filter (where e.amount = -posting_of(x, e.account_id)) as back
                 from ledger_entries e join settlement_transactions x on x.compensated_by = e.journal_id
                 group by e.journal_id) e on e.journal_id = c.id
      left join (select settlement_id, count(*) as n from settlement_postings group by settlement_id) w
        on w.settlement_id = c.settlement_id
      where (e.n, e.back) is distinct from (w.n, w.n)
         or s.status is distinct from 'COMPLETED' or s.amount <> c.amount)"},
    // These were settled within our own ledger, so they were never sent to a bank.
    {"netted", R"(
      select 'set:' || s.id, 'completed between two vostros, never sent',
             s.status || ', sent ' || s.attempts || ' times, the other side is a ' || coalesce(a.kind, 'missing account')
      from settlement_transactions s left join accounts a on a.id = s.credit_account
      where s.connector = 'netting' and (s.status <> 'COMPLETED' or s.attempts <> 0 or a.kind is distinct from 'vostro'))"},
    {"two people", R"(
      select 'set:' || settlement_id, 'asked for and approved by two people', requested_by || ' and ' || approved_by
      from operator_actions where state = 'approved' and (approved_by = '' or approved_by = requested_by))"},
    {"orphan settlement", R"(
      select 'set:' || s.id, 'both accounts, in ' || s.currency,
             case when d.id is null then 'no payer''s account acc:' || s.debit_account
                  when c.id is null then 'no paying account acc:' || s.credit_account
                  else d.currency || ' and ' || c.currency end
      from settlement_transactions s
      left join accounts d on d.id = s.debit_account
      left join accounts c on c.id = s.credit_account
      where d.id is null or c.id is null or d.currency <> s.currency or c.currency <> s.currency)"},
    {"orphan attempt", R"(
      select 'set:' || t.settlement_id, 'a settlement', 'attempt ' || t.n || ' of none'
      from settlement_attempts t left join settlement_transactions s on s.id = t.settlement_id
      where s.id is null)"},
    {"orphan funding", R"(
      select 'jrn:' || j.id, 'its account', 'no account acc:' || j.account_id
      from journal_entries j left join accounts a on a.id = j.account_id where a.id is null)"},
    {"event gap", R"(
      select 'stream ' || stream || ' event ' || seq, 'event ' || before + 1 || ' before it',
             'event ' || before || ' before it'
      from (select stream, seq, coalesce(lag(seq) over (partition by stream order by seq), (select seq from chain_start)) as before
            from events) numbered
      where seq <> before + 1)"},
    {"event chain", R"(
      select 'stream ' || stream || ' event ' || seq || ' (' || kind || ')',
             'hash ' || left(encode(computed, 'hex'), 16), 'hash ' || left(encode(hash, 'hex'), 16)
      from (select stream, seq, kind, hash,
                   sha256(coalesce(lag(hash) over (partition by stream order by seq), (select hash from chain_start)) ||
                          convert_to(event_text(seq, at, kind, subject, payload), 'UTF8')) as computed
            from events) chain
      where hash <> computed)"},
    {"event end", R"(
      select 'stream ' || coalesce(w.writer, e.stream),
             coalesce('last event ' || w.last_seq || ' with hash ' || left(encode(w.last_hash, 'hex'), 16),
                      'a writer'),
             coalesce('last event ' || e.seq || ' with hash ' || left(encode(e.hash, 'hex'), 16), 'no events')
      from ledger_writers w
      full join (select distinct on (stream) stream, seq, hash from events order by stream, seq desc) e
        on e.stream = w.writer
      where (w.last_seq, w.last_hash) is distinct from
            (coalesce(e.seq, (select seq from chain_start)), coalesce(e.hash, (select hash from chain_start))))"},
    // The first event reports the order, and the last one its state. Inquiries do not count.
    {"settlement events", R"(
      select 'set:' || s.id,
             'events from settlement.executing, .failed, .pending, .validating or .completed to settlement.' || lower(s.status::text),
             coalesce('events from ' || e.first || ' to ' || e.last, 'no events')
      from settlement_transactions s
      left join (select subject, (array_agg(kind order by stream, seq))[1] as first,
                        (array_agg(kind order by stream desc, seq desc))[1] as last
                 from their_events where kind like 'settlement.%' and kind not in
                   ('settlement.inquired', 'settlement.waiting', 'settlement.compensated', 'settlement.routed',
                    'settlement.assessed', 'settlement.recalled', 'settlement.returned', 'settlement.return_undone',
                    'settlement.noted', 'settlement.stopped', 'settlement.dismissed')
                 group by subject) e on e.subject = s.id
      where e.first is null or e.first not in ('settlement.executing', 'settlement.failed', 'settlement.pending',
                                                    'settlement.validating', 'settlement.completed')
         or e.last <> 'settlement.' || lower(s.status::text))"},
    {"orphan event", R"(
      select 'stream ' || e.stream || ' event ' || e.seq, 'the thing it tells of',
             e.kind || ' of ' || case when e.kind like 'account.%' then 'acc:' else 'set:' end || e.subject
      from events e
      left join settlement_transactions s on s.id = e.subject
      left join accounts a on a.id = e.subject
      where ((e.kind like 'settlement.%' or e.kind = 'settlement->waiting') and s.id is null)
         or (e.kind like 'account.%' and a.id is null))"},
    {"partition", "select name, 'a partition', 'none' from missing_partitions"},
    // The last one. Signatures and records are checked after it, outside the database.
    {"seal", R"(
      select 'seal ' || number, 'event ' || last_seq || ' with hash ' || left(encode(last_hash, 'hex'), 16),
             coalesce('hash ' || left(encode(hash, 'hex'), 16), 'no such event')
      from (select *, (select hash from events where stream = 0 and seq = last_seq) from own_seals) s
      where hash is distinct from last_hash)"},
};
#undef OPEN

constexpr SqlCheck audits[] = {
    // The later order should have been refused. The event log has the order of the two.
    // Not reported: a later order of a release that did not record allow_repeat; money that went back; and an
    // earlier order that had ended unpaid when the later one came, and that people have booked late.
    {"paid twice", R"(
      with paid as (
        select id, from_bank, obligation_id, allow_repeat, count(*) over obligation as payments,
               bool_or(not allow_repeat) over obligation as once
        from settlement_transactions s
        where status = 'COMPLETED' and compensated_by is null and returned < amount
          and flow in ('between_banks', 'bank_collection')
          and not exists (select from settlement_transactions back
                          where s.kind = 'collection' and back.kind = 'reversal' and back.status = 'COMPLETED'
                            and back.obligation_id = s.obligation_id and back.to_bank = s.from_bank and back.id > s.id)
        window obligation as (partition by from_bank, obligation_id)
      ), told as (
        select p.id, p.from_bank, p.obligation_id, p.allow_repeat, min(e.seq) as opened,
               max(e.seq) filter (where e.kind = 'settlement.completed') as completed,
               min(e.seq) filter (where e.kind = 'settlement.rolled_back') as ended_unpaid
        from paid p join their_events e on e.subject = p.id where p.payments > 1 and p.once group by 1, 2, 3, 4)
      select distinct on (later.id) 'set:' || later.id,
             'one payment of obligation ' || later.obligation_id || ' by ' || later.from_bank,
             'paid before by set:' || earlier.id
      from told later
      join told earlier on (earlier.from_bank, earlier.obligation_id) = (later.from_bank, later.obligation_id)
      where not later.allow_repeat and earlier.opened < later.opened
        and (later.opened between earlier.ended_unpaid and earlier.completed) is not true
      order by later.id, earlier.opened)"},
    // A line that has ended a doubt, or has funded an account by rule, is on a statement that is evidence.
    {"statement evidence", R"(
      with used as (
        select 'jrn:' || id as subject, for_item_id as line from journal_entries where booked_as = 'rule'
        union all
        select 'set:' || subject, substring(payload from '"line":([0-9]{1,18})')::bigint from events
        where kind not like 'settlement%' and kind = 'statement.shows_payment')
      select subject, 'a statement that was fetched, or that two people accepted', 'line ' || line || ' is on none'
      from used where not exists (
        select from bank_statement_lines l
        join bank_statements s on s.id = l.statement_id join bank_statements_raw f on f.id = s.file_id
        where l.id = any(array(select r.line from bank_statement_repeats r where r.first = used.line) || used.line)
          and (f.fetched_from <> '' and s.errors = 0 or exists (
            select from records where kind = 'statement_acceptance' and name = type_id('bst', f.id) and state = 'in_force')))
        -- A file that was taken back has no repeats any more.
        and not exists (
          select from bank_statement_lines own join bank_statements its on its.id = own.statement_id
          join bank_statements s on s.account_id = its.account_id and s.stage = 'apart'
          join records r on r.kind = 'statement_retraction' and r.name = type_id('bst', s.file_id) and r.state = 'in_force'
          join bank_statement_lines l on l.id between s.first_line and s.last_line and l.amount = own.amount
          where own.id = used.line))"},
    // Each line and entry that was compared is in one match, or is open.
    {"statement items", R"(
      with wanted as (
        select s.account_id, true as is_line, l.id from bank_statements s
        join bank_statement_lines l on l.statement_id = s.id
        where s.stage = 'compared' and l.minor is not null
          and not exists (select from bank_statement_repeats r where r.line = l.id)
        union all
        select account_id, false, generate_series(first_version + 1, last_version) from reconciled_accounts
      ), found as (
        select account_id, is_line, id from reconciliation_open_items
        union all select account_id, true, unnest(lines) from reconciliation_matches where state = 'matched'
        union all select account_id, false, unnest(entries) from reconciliation_matches where state = 'matched')
      select 'acc:' || account_id || case when is_line then ' line ' else ' entry ' end || id,
             'matched or open ' || count(*) filter (where is_wanted) || ' times',
             count(*) filter (where not is_wanted) || ' times'
      from (select *, true as is_wanted from wanted union all select *, false from found) items
      group by account_id, is_line, id having count(*) <> 2 or count(*) filter (where is_wanted) <> 1)"},
};
}  // namespace

std::string select_findings(std::span<const SqlCheck> rules, const std::string& scope, long most) {
  std::string sql = "with " + scope;
  for (std::size_t i = 0; i < rules.size(); ++i)
    sql += fmt::format(
        "{} (select subject::text, expected::text, found::text, count(*) over (), {} from ({}) "
        "wrong(subject, expected, found) limit {})",
        i == 0 ? "" : " union all", i, rules[i].sql, most);
  return sql;
}

const char* const sign_of_debit = SIGN;
#undef SIGN

std::span<const SqlCheck> sql_checks() { return checks; }
std::span<const SqlCheck> sql_audits() { return audits; }
}  // namespace settled
