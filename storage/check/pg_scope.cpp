#include "storage/check/pg_scope.hpp"

#include "storage/check/pg_seals.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

namespace settled {
namespace {
// `offset 0` makes the server read rows by the index that their condition names, whatever a rule joins them
// with.

constexpr const char* spans_as_constants = R"(
  select format('unnest(%L::uuid[], %L::bigint[], %L::bigint[], %L::bigint[], %L::bigint[])', array_agg(account_id),
                array_agg(version_before), array_agg(balance_before), array_agg(version), array_agg(balance)) from )";

constexpr const char* entries_and_events = R"(
  all_settlements as not materialized (table settlement_transactions),
  all_events as not materialized (table events),
  all_entries as not materialized (table ledger_entries),
  moved(id, version_before, balance_before, version, balance) as not materialized (select * from {spans}),
  ledger_entries as (
    select e.* from moved m, lateral (
      select * from ledger_entries where account_id = m.id and version > m.version_before and version <= m.version
      offset 0) e),
  events as (select * from events where stream = 0 and seq > {first} and seq <= {last} offset 0),
  own_seals as (select * from seals where last_seq = {last} and sealed_at is not null),
  chain_start(seq, hash) as (values ({first}::bigint, {hash})))";

/// The ids outside the period's own, which its rows name.
constexpr const char* named_ids = R"(
  , named(id) as (
    select subject from events where kind like 'settlement%' and not ({subject})
    union select journal_id from ledger_entries where not ({journal_id})
    union select id from settlement_transactions
          where {present} and status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING') and not ({id}))
  select array_agg(id) from (
    select id from named
    union select parent from settlement_transactions where {id}
    union select parent from settlement_transactions where id = any(array(table named))) ids
  where not ({id}))";

constexpr const char* settlements = R"(,
  their_followers as ({followers}),
  their_events as ({events}),
  settlement_transactions as ({settlements}),
  settlement_attempts as ({attempts}),
  fund_locks as ({locks}),
  all_fund_locks as ({all_locks}),
  settlement_postings as ({postings}),
  booked_elsewhere(id) as (
    select subject from their_events where kind = 'settlement.completed'
    group by subject having min(seq) <= {first} or min(seq) > {last}))";

/// Those of the period's entries, and those with an id of the period that have no entry anywhere.
constexpr const char* journals = R"(,
  {table} as (
    select * from {table} where id = any((table journal_ids)::uuid[])
    union all
    select * from {table} j
    where id = any(array(select id from {table} where id > {after} and id <= {last} except select unnest(ids) from journal_ids))
      and not exists (select from all_entries where account_id = j.{account} and journal_id = j.id offset 0)))";

constexpr const char* named_accounts = R"(
  select array_agg(id) from (
    select id from moved
    union select unnest(array[debit_account, credit_account, fee_account, tax_account]) from settlement_transactions
    union select subject from events where kind like 'account.%') ids)";

constexpr const char* accounts = R"(,
  accounts_now as not materialized (select * from accounts where {present}),
  operator_actions as (select * from operator_actions where {present}),
  accounts as (select * from accounts where id = any((select {ids})::uuid[]) offset 0),
  spans as (select m.*, a.kind from moved m join accounts a using (id)),
  nettings as (select * from nettings where id = any((table journal_ids)::uuid[]) offset 0))";

constexpr const char* nothing_archived = R"(
  spans as (select id, kind, 0 as version_before, 0 as balance_before, version, balance from accounts),
  chain_start(seq, hash) as (values (0::bigint, ''::bytea)),
  booked_elsewhere(id) as (select null::uuid where false),
  last_archived as (select null::uuid),)";

/// A settlement that has stayed has all its events, but only its later entries.
constexpr const char* after_the_archive = R"(
  spans as (select id, kind, coalesce(k.version, 0) as version_before, coalesce(k.balance, 0) as balance_before, a.version, a.balance
            from accounts a left join archived_accounts k on k.account_id = a.id),
  chain_start(seq, hash) as (select last_seq, last_hash from archive_end),
  booked_elsewhere(id) as (select distinct subject from events where kind = 'settlement.completed' and seq <= (select seq from chain_start)),
  last_archived as (select last_id from archive_end),
  events as not materialized (select * from events where seq > (select seq from chain_start)),
  ledger_entries as not materialized (
    select e.* from ledger_entries e left join archived_accounts k using (account_id) where e.version > coalesce(k.version, 0)),
  late_journals as (select journal_id from ledger_entries where journal_id <= (select last_journal from archive_end)),
  journal_entries as (select * from journal_entries where id > (select last_journal from archive_end) or id in (table late_journals)),
  compensation_transactions as (
    select * from compensation_transactions where id > (select last_journal from archive_end) or id in (table late_journals)),)";

class ScopeMaker {
 public:
  ScopeMaker(pqxx::transaction_base& tx, PeriodEnd after, PeriodEnd last, bool present)
      : tx_(tx), after_(std::move(after)), last_(std::move(last)), present_(present) {}

  /// `spans`: a table with the columns of seal_balances.
  std::string make(const std::string& spans) && {
    using fmt::arg;
    scope_ = fmt::format(entries_and_events, arg("spans", tx_.exec1(spans_as_constants + spans)[0].c_str()),
                         arg("first", after_.seq), arg("last", last_.seq), arg("hash", after_.hash));
    // A table may have been small when it was last analysed.
    tx_.exec0("set local enable_seqscan = off");
    add_settlements();
    add_journals();
    scope_ += fmt::format(accounts, arg("present", present_), arg("ids", ids_by(named_accounts)));
    if (!present_)
      scope_ += fmt::format(", ledger_writers(writer, last_seq, last_hash) as (values (0, {}, {}))",
                            last_.seq, last_.hash);
    return std::move(scope_);
  }

 private:
  /// As a constant, so that no rule has to find them again.
  std::string ids_by(const std::string& select) const {
    return '\'' + tx_.exec1("with " + scope_ + select)[0].as<std::string>("{}") + "'::uuid[]";
  }

  std::string is_own(const char* column) const {
    return fmt::format("{0} > {1} and {0} <= {2}", column, after_.settlement, last_.settlement);
  }

  std::string rows_of(const char* table, const char* column) const {
    return fmt::format(
        "select * from (select * from {0} where {1} union all "
        "select * from {0} where {2} = any((table other_ids)::uuid[])) own offset 0",
        table, is_own(column), column);
  }

  void add_settlements() {
    using fmt::arg;
    const auto others = ids_by(fmt::format(named_ids, arg("subject", is_own("subject")),
                                           arg("journal_id", is_own("journal_id")), arg("id", is_own("id")),
                                           arg("present", present_)));
    scope_ += ", other_ids as (select " + others + ')' +
              fmt::format(settlements, arg("followers", rows_of("all_settlements", "parent")),
                          arg("events", rows_of("all_events", "subject")),
                          arg("settlements", rows_of("all_settlements", "id")),
                          arg("attempts", rows_of("settlement_attempts", "settlement_id")),
                          arg("locks", rows_of("fund_locks", "settlement_id")),
                          arg("all_locks", rows_of("all_fund_locks", "settlement_id")),
                          arg("postings", rows_of("settlement_postings", "settlement_id")),
                          arg("first", after_.seq), arg("last", last_.seq));
  }

  void add_journals() {
    using fmt::arg;
    const auto ids = ids_by(
        " select array_agg(journal_id) from "
        "(select journal_id from ledger_entries except select id from settlement_transactions) ids");
    scope_ += ", journal_ids(ids) as (select " + ids + ')';
    for (const auto& [table, account] :
         {std::pair{"journal_entries", "account_id"}, {"compensation_transactions", "debit_account"}})
      scope_ += fmt::format(journals, arg("table", table), arg("account", account),
                            arg("after", after_.journal), arg("last", last_.journal));
  }

  pqxx::transaction_base& tx_;
  const PeriodEnd after_, last_;
  const bool present_;
  std::string scope_;
};
}  // namespace

std::string tables_of_older_schema(pqxx::transaction_base& tx) {
  if (!tx.exec("select from pg_attribute where attrelid = to_regclass('breaks') and attname = 'item_id'")
           .empty())
    return {};
  return R"(
    journal_entries as (
      select j.*, kind.booked_as, substring(idem_key from '^line (\d{1,18}) ')::bigint as for_item_id, b.id as for_break, s.id as for_settlement
      from journal_entries j
      left join (values ('owner', 'owner of brk%'), ('break', '_% %_ of brk' || repeat('_', 27)), ('rule', '% by rule'), ('arrival', '% arriving'),
                        ('not_credited', 'not_credited of %')) kind(booked_as, pattern) on caller = 'settled' and idem_key like pattern
      left join breaks b on type_id('brk', b.id) = substring(idem_key from 'brk_\w+')
      left join (select id from settlement_transactions where debit_account in (select id from accounts where kind = 'own_transit')
                                                           or credit_account in (select id from accounts where kind = 'suspense')) s
        on type_id('set', s.id) = substring(idem_key from 'set_\w+')),
    breaks as (select b.*, split_part(name, ' ', 1) as item_kind, substring(name from ' (\d+)')::bigint as item_id
               from breaks b, lateral (select to_jsonb(b) ->> 'item') named(name)) )";
}

std::string whole_ledger(pqxx::transaction_base& tx) {
  const std::string tables = R"(
    their_events as not materialized (table events), their_followers as (table settlement_transactions),
    all_settlements as (table settlement_transactions), accounts_now as (table accounts),)";
  if (tx.exec1("select to_regclass('archives')")[0].is_null())
    return tables + nothing_archived +
           "missing_partitions(name) as (select '' where false), own_seals(number, last_seq, last_hash) as "
           "(select 0, 0, ''::bytea where false)";
  return tables + (tx.exec("table archive_end").empty() ? nothing_archived : after_the_archive) +
         "own_seals as (select * from seals where sealed_at is not null and last_seq > (select seq from "
         "chain_start))";
}

std::string scope_of_period(pqxx::transaction_base& tx, int number) {
  return ScopeMaker(tx, end_of_period(tx, number - 1), end_of_period(tx, number), false)
      .make("seal_balances where seal = " + std::to_string(number));
}

std::string scope_of_present(pqxx::transaction_base& tx) {
  constexpr const char* highest_id = "'ffffffff-ffff-ffff-ffff-ffffffffffff'::uuid";
  const PeriodEnd never{.seq = INT64_MAX, .settlement = highest_id, .journal = highest_id};
  return ScopeMaker(tx, end_of_period(tx, last_period(tx)), never, true).make(accounts_changed_since_period);
}
}  // namespace settled
