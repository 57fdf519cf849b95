#include "storage/write/pg_decision_reader.hpp"

#include "domain/rules/funding.hpp"
#include "domain/rules/rule_records.hpp"
#include "domain/settlements/reasons.hpp"
#include "domain/written/written_amount.hpp"
#include "ledger/state/breaks.hpp"
#include "storage/books/pg_netting_runs.hpp"
#include "storage/books/pg_suspense.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/recovery/pg_lost_items.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_flows.hpp"
#include "storage/rows/pg_incidents.hpp"
#include "storage/statements/pg_items.hpp"
#include "storage/write/pg_decision_writer.hpp"
#include "storage/write/pg_known_orders.hpp"

#include <algorithm>

namespace settled {
namespace {
template <class T>
T known(std::optional<T> value, const char* what) {
  ensure(value.has_value(), what);
  return value.value();
}

OperatorAction action_from(const pqxx::row& row) {
  OperatorAction a;
  a.id = {known(uuid_from(row[0].c_str()), "a recorded id is a uuid")};
  const std::string_view kind = row[1].c_str();
  a.kind = known(action_kind_from(kind), "a recorded action is of a kind that we know");
  if (!row[2].is_null()) a.settlement = {known(uuid_from(row[2].c_str()), "a recorded id is a uuid")};
  auto list = row[10].as_array();
  for (auto item = list.get_next(); item.first != pqxx::array_parser::done; item = list.get_next())
    if (item.first == pqxx::array_parser::string_value)
      a.settlements.push_back({known(uuid_from(item.second), "a recorded id is a uuid")});
  a.verdict = row[3].c_str();
  a.reason = row[4].c_str();
  a.bank_reference = row[5].c_str();
  a.shown = row[6].c_str();
  const pqxx::binarystring digest(row[7]);
  std::copy_n(digest.begin(), std::min(digest.size(), a.digest.size()), a.digest.begin());
  a.requested_by = row[8].c_str();
  a.requested_at = row[9].as<std::int64_t>();
  a.covers = stored_reasons(row[11].c_str());
  return a;
}

}  // namespace

namespace {
constexpr const char* select_breaks =
    "select id, kind, subject_kind, subject_id, bank, reference, account_id, item_kind, posting, book_to, "
    "settlement_id, currency, in_suspense, item_id from breaks ";

OpenBreak break_from(const pqxx::row& row) {
  const auto currency = currency_from(row[11].c_str());
  return {{uuid_in(row[0])},
          row[1].c_str(),
          {.kind = known(subject_kind_from(row[2].c_str()), "a recorded subject is one that we know"),
           .id = uuid_in(row[3]),
           .bank = row[4].c_str(),
           .reference = row[5].c_str(),
           .amount = {0, currency ? *currency : Currency{}},
           .difference = {.account = {uuid_in(row[6])},
                          .item = item_in(row),
                          .posting = row[8].as<std::int64_t>(),
                          .book_to = {uuid_in(row[9])},
                          .payment = {uuid_in(row[10])}}}};
}
}  // namespace

Records read_records(pqxx::transaction_base& tx, const std::string& condition) {
  Records records;
  for (const auto& row : tx.exec(R"(
         select kind, name, version, state, coalesce(value, ''),
                (extract(epoch from valid_from) * 1000000)::bigint, changed_by, approved_by, reason,
                (extract(epoch from at) * 1000000)::bigint
         from records where )" + condition +
                                 " order by kind, name, version"))
    records.add({.kind = row[0].c_str(),
                 .name = row[1].c_str(),
                 .version = row[2].as<std::int64_t>(),
                 .state = known(record_state_from(row[3].c_str()), "a recorded state is one we know"),
                 .value = row[4].c_str(),
                 .valid_from = row[5].as<std::int64_t>(),
                 .changed_by = row[6].c_str(),
                 .approved_by = row[7].c_str(),
                 .reason = row[8].c_str(),
                 .at = row[9].as<std::int64_t>()});
  return records;
}

Records read_all_records(pqxx::transaction_base& tx) { return read_records(tx, "true"); }

Records read_versions_of(pqxx::transaction_base& tx, std::string_view kind, const std::string& name) {
  return read_records(tx, "kind = " + tx.quote(std::string(kind)) + " and name = " + tx.quote(name));
}

TransitLegs read_transit(pqxx::transaction_base& tx) {
  // From each open settlement back to the completed one that has brought its money: a collection, or a payout
  // that was compensated.
  const auto rows = tx.exec(R"(
      with recursive chain(leg, amount, since, step) as (
          select id, amount + fee, created_at, parent from settlement_transactions
          where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING')
            and )" + flow_where([](const FlowRow& row) { return row.transit == ViaTransit::out; }) +
                            R"(
        union all
          select c.leg, c.amount, s.created_at, s.parent
          from chain c join settlement_transactions s on s.id = c.step where s.status <> 'COMPLETED')
      select c.leg, s.id, case s.kind when 'collection' then s.debit_account else s.credit_account end, c.amount,
             (extract(epoch from c.since) * 1000000)::bigint
      from chain c join settlement_transactions s on s.id = c.step where s.status = 'COMPLETED')");
  TransitLegs legs;
  for (const auto& row : rows) {
    const auto id = [&](int column) {
      return known(uuid_from(row[column].c_str()), "a recorded id is a uuid");
    };
    legs.emplace(SettlementId{id(0)},
                 InTransit{{id(1)}, {id(2)}, row[3].as<std::int64_t>(), row[4].as<Micros>()});
  }
  return legs;
}

PaymentHistory read_history(pqxx::transaction_base& tx, SettlementId settlement) {
  const auto row = tx.exec_params1(R"(
      select exists (select from breaks where settlement_id = $1 and kind in ('late_success','no_verdict')),
             exists (select from breaks where settlement_id = $1 and kind = 'late_refusal'),
             exists (select from settlement_transactions s join bank_file_payments p on p.reference = s.reference collate "C"
                     where s.id = $1 and p.status in ('accepted','paid','disputed','doubted'))
             or exists (select from breaks where settlement_id = $1 and kind = 'unknown_to_us' and posting < 0
                          and (state = 'open' or closed_by <> 'settled')))",
                                   to_string(settlement.uuid));
  return {row[0].as<bool>(), row[1].as<bool>(), row[2].as<bool>(),
          std::move(read_facts(tx, {&settlement, 1})[settlement])};
}

std::vector<UnnamedCredit> read_unnamed_credits(pqxx::transaction_base& tx, const Settlement& s) {
  // A rule has funded the payer, or people have closed a break: to the payer, or to suspense and perhaps on.
  constexpr const char* credits = R"(
    select * from (
      select 'line ' || j.for_item_id, j.amount, j.id as journal, null::uuid
      from journal_entries j
      where j.id > $1 and j.for_item_kind = 'line' and j.kind = 'funding' and j.account_id = $2
        and (select b.account_id from bank_statement_lines l join bank_statements b on b.id = l.statement_id
             where l.id = j.for_item_id and l.minor is not null) = $3
    union all
      select b.item, b.posting, coalesce(given.id, booked.id), case when given.id is null then b.id end
      from breaks b
      left join journal_entries booked on booked.for_break = b.id and booked.booked_as = 'break'
      left join journal_entries given on given.for_break = b.id and given.booked_as = 'owner' and given.account_id = $2
      where b.account_id = $3 and b.closed_at >= time_of_id($1) and b.settlement_id is null and b.item_kind = 'line' and b.posting > 0
        and (b.in_suspense <> 0 or given.id is not null)
    union all
      select b.item, b.posting, j.id, null
      from breaks b join journal_entries j on j.for_break = b.id and j.booked_as = 'break' and j.kind = 'adjustment'
      where b.account_id = $3 and b.closed_at >= time_of_id($1) and b.settlement_id is null and b.kind = 'returned' and b.posting > 0
        and exists (select from records where kind = 'break_closing' and name = type_id('brk', b.id) and state = 'in_force'
                      and value::json ->> 'book_to' = type_id('acc', $2))
    union all
      -- It names the payment, on another account than the payment's.
      select b.item, b.posting, j.id, null
      from breaks b join journal_entries j on j.for_break = b.id and j.booked_as in ('break', 'owner') and j.account_id = $2
      where b.settlement_id = $1 and b.kind = 'unknown_to_us' and b.posting > 0 and b.account_id <> $3) credit
    where not exists (select from payment_facts where journal_id = credit.journal offset 0))";
  std::vector<UnnamedCredit> found;
  for (const auto& row : tx.exec_params(credits, to_string(s.id.uuid), to_string(s.debit_account.uuid),
                                        to_string(s.credit_account.uuid)))
    found.push_back({row[0].c_str(), row[1].as<std::int64_t>(), {uuid_in(row[2])}, {uuid_in(row[3])}});
  return found;
}

std::optional<SuspenseItem> read_suspense_item(pqxx::transaction_base& tx, BreakId closed) {
  const auto rows = tx.exec_params(std::string(select_breaks) + "where id = $1 and " + is_still_in_suspense,
                                   to_string(closed.uuid));
  if (rows.empty()) return std::nullopt;
  constexpr const char* credits = R"(
      select coalesce(sum(back.posting), 0) from breaks join breaks back using (settlement_id)
      where breaks.id = $1 and back.posting > 0 and back.item_kind = 'line' and (back.state = 'open' or back.closed_by <> 'settled'))";
  return SuspenseItem{break_from(rows[0]), rows[0]["in_suspense"].as<std::int64_t>(),
                      tx.exec_params1(credits, to_string(closed.uuid))[0].as<std::int64_t>()};
}

bool has_return_since_comparison(pqxx::transaction_base& tx, AccountId ours, std::int64_t amount) {
  constexpr const char* returns = R"(
    select from ledger_entries e where account_id = $1 and amount = $2
      and version > (select last_version from reconciled_accounts where account_id = $1)
      and exists (select from journal_entries where id = e.journal_id and kind = 'return' offset 0) limit 1)";
  return !tx.exec_params(returns, to_string(ours.uuid), amount).empty();
}

std::optional<KnownFunding> read_funding(pqxx::transaction_base& tx, AccountId account,
                                         const std::string& reference) {
  for (const auto& row :
       tx.exec_params("select id, reference from journal_entries "
                      "where ($1::uuid is null or account_id = $1) and letters_of(reference) = "
                      "letters_of($2) and reference <> ''",
                      account ? std::optional(to_string(account.uuid)) : std::nullopt, reference))
    if (same_reference(row[1].c_str(), reference))
      return KnownFunding{.journal = {known(uuid_from(row[0].c_str()), "a recorded id is a uuid")}};
  return std::nullopt;
}

std::optional<KnownNetting> read_netting(pqxx::transaction_base& tx, const std::string& caller,
                                         const std::string& key) {
  const auto rows = tx.exec_params(R"(
      select n.id, n.request_digest, o ->> 'id', o ->> 'from', o ->> 'to', o ->> 'amount', o ->> 'currency'
      from nettings n, json_array_elements(n.obligations::json) with ordinality as list(o, place)
      where n.caller = $1 and n.idem_key = $2
      order by place)",
                                   caller, key);
  if (rows.empty()) return std::nullopt;
  KnownNetting known_one;
  known_one.journal = {known(uuid_from(rows[0][0].c_str()), "a recorded id is a uuid")};
  const pqxx::binarystring digest(rows[0][1]);
  std::copy_n(digest.begin(), std::min(digest.size(), known_one.request_digest.size()),
              known_one.request_digest.begin());
  for (const auto& row : rows) {
    const auto currency = currency_from(row[6].c_str());
    ensure(static_cast<bool>(currency), "a recorded currency is one we know");
    const auto amount = positive_amount(row[5].c_str(), *currency);
    ensure(static_cast<bool>(amount), "a recorded amount is one");
    known_one.obligations.push_back({row[2].c_str(), row[3].c_str(), row[4].c_str(), *amount});
  }
  return known_one;
}

std::vector<NettedBefore> read_netted(pqxx::transaction_base& tx,
                                      const std::vector<Obligation>& obligations) {
  PgArray ids(PgArray::Of::text), payers(PgArray::Of::text), payees(PgArray::Of::text);
  for (const Obligation& o : obligations) {
    ids.text(o.id);
    payers.text(o.from);
    payees.text(o.to);
  }
  const auto rows = tx.exec_params(
      R"(
      with wanted as (select * from unnest($1::text[], $2::text[], $3::text[]) with ordinality as w(id, payer, payee, place))
      select w.place, n.netting_id from wanted w
      join netted_obligations n
        on n.obligation_id = any(array(select stored from untrimmed_obligations u where u.id = w.id) || w.id)
       and n.from_bank = any(spellings(w.payer)) and n.to_bank = any(spellings(w.payee))
      order by 1)",
      pqxx::binarystring(ids.bytes()), pqxx::binarystring(payers.bytes()),
      pqxx::binarystring(payees.bytes()));
  std::vector<NettedBefore> found;
  for (const auto& row : rows) found.push_back({row[0].as<std::size_t>() - 1, {uuid_in(row[1])}});
  return found;
}

void read_decisions(pqxx::transaction_base& tx, LedgerSnapshot& snapshot) {
  for (const auto& row : tx.exec(R"(
         select id, kind, settlement_id, verdict, reason, bank_reference, shown, digest, requested_by,
                (extract(epoch from requested_at) * 1000000)::bigint, settlements, covers
         from operator_actions where state = 'pending')"))
    snapshot.pending_actions.push_back(action_from(row));
  for (const auto& row : tx.exec(std::string(select_breaks) + "where state = 'open'"))
    snapshot.open_breaks.push_back(break_from(row));
  for (const auto& row :
       tx.exec("select beneficiary, settlement_id from refused_slices order by settlement_id"))
    snapshot.refused_slices.emplace_back(recorded_party_id(row[0].c_str()), SettlementId{uuid_in(row[1])});
  snapshot.recent_retries = read_recent_retries(tx);
  snapshot.recent_rows = read_recent_rows(tx);
  read_after_restore(tx, snapshot.after_restore);
  if (snapshot.after_restore.was_restored) read_used_up_references(tx, snapshot.after_restore);
  for (const auto& row : tx.exec(
           "select id from netting_runs where state <> 'ended' and progress::json ->> 'fates' like '%r%'"))
    snapshot.netting_runs.push_back(read_netting_run(tx, {uuid_in(row[0])}, "").value());
  for (const auto& row : tx.exec(R"(
         select s.id, a.covers
         from settlement_transactions s join operator_actions a on a.settlement_id = s.id
         where a.kind = 'decide' and a.verdict = 'release' and a.state = 'approved'
           and s.status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING')
         union
         select s.id, a.covers
         from operator_actions a join settlement_transactions named on named.id = a.settlement_id
         join settlement_transactions s on s.payout = named.payout and s.parent is not distinct from named.parent
         where a.kind = 'decide' and a.verdict = 'release' and a.state = 'approved'
           and s.status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING'))"))
    snapshot.approved.emplace_back(SettlementId{uuid_in(row[0])}, stored_reasons(row[1].c_str()));
  for (const auto& row : tx.exec("select client, purpose, day, total, currency from daily_sums"))
    snapshot.daily_sums.push_back({row[0].c_str(),
                                   row[1].c_str(),
                                   row[2].c_str(),
                                   {row[3].as<std::int64_t>(), *currency_from(row[4].c_str())}});
  snapshot.records = read_all_records(tx);
  snapshot.open_incidents = read_open_incidents(tx);
  if (snapshot.records.names(window_type.name).empty() && snapshot.records.names(calendar_type.name).empty())
    write_default_rules(tx, snapshot.records);
}
}  // namespace settled
