#include "storage/write/pg_known_orders.hpp"

#include "domain/reconciliation/open_items.hpp"
#include "domain/settlements/retries.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_filter.hpp"
#include "storage/rows/pg_flows.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "text/time.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <algorithm>
#include <set>

namespace settled {
namespace {
// As is_equal in domain/settlements/tries.cpp. If the statistics know no payout, each index of payouts seems
// empty, and any of them may be read whole. Only `equal_payouts` has the order that is asked for here, so it
// is chosen while sorting is off. With `=` in place of `= any`, the planner would drop that order.
constexpr const char* equal_payments = R"(
    select place, its, pays
    from unnest($1::text[], $2::text[], $3::bigint[], $4::text[], $5::uuid[], $6::text[], $7::bigint[])
         wanted(obligation, party, total, money, payer, order_file, place),
      lateral (select id, {1} as pays from (
                (select * from settlement_transactions
                 where payout is not null and obligation_id <> '' and payout_amount = total and own_account = payer
                   and hashtextextended(obligation_id || payee_party, 0) = any(array[hashtextextended(obligation || party, 0)])
                   and obligation_id = obligation and payee_party = party
                 order by hashtextextended(obligation_id || payee_party, 0) offset 0)
               union all
                 select * from settlement_transactions
                 where order_file <> '' and {0} and amount = total and currency = money
                   and case when party = '' then job is not null and payee_party <> ''
                                                 and strpos(order_file, upper(letters_of(split_part(payee_party, '/', 2)))) > 0
                            else flow = 'between_banks' and strpos(upper(letters_of(metadata)), order_file) > 0 end) t
               order by pays desc, id desc limit 1) found(its, pays))";
constexpr const char* takes_transfer_id = "job is null and flow in ('transfer', 'to_another_house')";

/// `found` selects `its`, the id of a settlement, and what is known of it if it is archived.
std::string with_its_row(const std::string& found) {
  return fmt::format(
      "select s.*, found.* from ({}) found left join lateral (select {}, request_digest from "
      "settlement_transactions where id = its offset 0) s on true",
      found, settlement_columns);
}

Settlement live_or_archived(const pqxx::row& row) {
  if (!row[0].is_null()) return settlement_from_row(row);
  Settlement s;
  s.id = {uuid_from(row["its"].c_str()).value()};
  s.archived = true;
  return s;
}

/// Each once, and in the order of the index of keys, so that neighbours share its pages.
PgArray names_to_ask_for(const NameFilter* filter, std::span<const std::string_view> names) {
  std::vector<std::string_view> sorted;
  std::ranges::copy_if(names, std::back_inserter(sorted),
                       [&](auto name) { return !filter || filter->may_have(name); });
  std::ranges::sort(sorted);
  sorted.erase(std::unique(sorted.begin(), sorted.end()), sorted.end());
  PgArray wanted(PgArray::Of::text);
  for (const auto name : sorted) wanted.text(name);
  return wanted;
}
}  // namespace

// They look up name by name. `= any($1)` or a join may be planned while the table is empty, and would then
// read all of it.
void prepare_known_orders(pqxx::connection_base& db) {
  const auto same = has_obligation("wanted.obligation");
  db.prepare("known_keys", R"(
    select array_agg(k.id), array_agg(key) from (select unnest($2::text[]) as key) wanted,
      lateral (select id from settlement_keys where caller = $1 and idem_key = wanted.key limit 1) k)");
  db.prepare("find_keys", with_its_row("select unnest($1::uuid[]) as its, unnest($2::text[]) as key"));
  db.prepare("known_obligations", R"(
    select obligation from (select unnest($1::text[]) as obligation) wanted
    where exists (select from settlement_transactions where hashtextextended(obligation_id, 0) = hashtextextended(obligation, 0) offset 0)
       or exists (select from archived_obligations where hashtextextended(obligation_id, 0) = hashtextextended(obligation, 0) offset 0)
       or exists (select from untrimmed_obligations where id = obligation offset 0))");
  db.prepare("find_payments", with_its_row(fmt::format(R"(
    select its, pays, asked.bank, obligation from (select unnest($1::text[]) as bank, unnest($2::text[]) as id) asked,
      lateral (select found.*, wanted.obligation
               from (select asked.id as obligation union all select stored from untrimmed_obligations where id = asked.id) wanted,
                 lateral (select id, {2} from settlement_transactions t where {0} and from_bank = any(spellings(asked.bank)) and {1}
                          union all select id, true from archived_obligations where {0} and payer = any(spellings(asked.bank))) found(its, pays)
               order by pays desc, its desc limit 1) last)",
                                                       same, has_an_obligation(), still_pays)));
  db.prepare("find_equal",
             with_its_row(fmt::format(equal_payments, has_obligation("obligation"), still_pays)));
  db.prepare("find_transfers", with_its_row(fmt::format(R"(
    select its, obligation, a.msisdn as wallet_phone, a.currency as wallet_currency, a.owner as wallet_owner
    from (select unnest($1::text[]) as obligation) wanted,
      lateral (select id, null from settlement_transactions where {0} and {1}
               union all select id, wallet from archived_obligations where {0} and wallet is not null offset 0) made(its, wallet)
      left join accounts a on a.id = made.wallet)",
                                                        same, takes_transfer_id)));
}

std::vector<KnownSettlement> read_known_keys(pqxx::transaction_base& tx, const NameFilter* filter,
                                             const std::string& caller,
                                             std::span<const std::string_view> keys) {
  auto wanted = names_to_ask_for(filter, keys);
  if (wanted.size() == 0) return {};
  const auto used = tx.exec_prepared1("known_keys", caller, pqxx::binarystring(wanted.bytes()));
  if (used[0].is_null()) return {};
  std::vector<KnownSettlement> known;
  for (const auto& row : tx.exec_prepared("find_keys", used[0].c_str(), used[1].c_str())) {
    KnownSettlement one{.idempotency_key = row["key"].c_str(), .settlement = live_or_archived(row)};
    const pqxx::binarystring digest(row["request_digest"]);
    std::copy_n(digest.begin(), std::min(digest.size(), one.request_digest.size()),
                one.request_digest.begin());
    known.push_back(std::move(one));
  }
  return known;
}

namespace {
/// Nearly all obligations are new, and a look at the indexes is enough for them.
std::set<std::string, std::less<>> known_obligations(pqxx::transaction_base& tx, const NameFilter* filter,
                                                     std::span<const std::string_view> ids) {
  std::set<std::string, std::less<>> known;
  if (auto wanted = names_to_ask_for(filter, ids); wanted.size() > 0)
    for (const auto& row : tx.exec_prepared("known_obligations", pqxx::binarystring(wanted.bytes())))
      known.insert(row[0].c_str());
  return known;
}
}  // namespace

std::vector<KnownPayment> read_equal_payments(pqxx::transaction_base& tx, const NameFilter* filter,
                                              std::span<const NewOrder> orders) {
  using enum PgArray::Of;
  PgArray obligations(text), parties(text), totals(int8), currencies(text), payers(uuid), files(text),
      places(int8);
  for (std::size_t place = 0; place < orders.size(); ++place) {
    const SettlementOrder& order = *orders[place].order;
    if (!may_have_equal(orders[place]) || (filter && !filter->may_have(order.obligation_id))) continue;
    obligations.text(order.obligation_id);
    parties.text(order.payee.id.text());
    totals.int8(order.amount.minor);
    currencies.text(order.amount.currency.code());
    payers.uuid_or_null(is_slice(order) ? order.payer.account.uuid : Uuid{});
    files.text(orders[place].of_order_file ? bare_reference(order.job ? order.payee.id.id : order.metadata)
                                           : "");
    places.int8(static_cast<std::int64_t>(place));
  }
  std::vector<KnownPayment> found(orders.size());
  if (places.size() == 0) return found;
  const auto bytes = [](PgArray& values) { return pqxx::binarystring(values.bytes()); };
  tx.exec0("set enable_sort = off");
  const auto rows = tx.exec_prepared("find_equal", bytes(obligations), bytes(parties), bytes(totals),
                                     bytes(currencies), bytes(payers), bytes(files), bytes(places));
  tx.exec0("reset enable_sort");
  for (const auto& row : rows)
    found.at(row["place"].as<std::size_t>()) = {settlement_from_row(row), row["pays"].as<bool>()};
  return found;
}

std::vector<SettlementPtr> read_recent_retries(pqxx::transaction_base& tx) {
  std::vector<SettlementPtr> retries;
  for (const auto& row : tx.exec(fmt::format(R"(
         select {} from settlement_transactions
         where first_try is not null and id > first_id_at(now() - interval '{} days')
           and (flow = 'disbursement' and parent is null and job is null
                -- A slice that has gone on to the next bank by itself has no request.
                or payout is not null and parent is not null and btrim(request_digest, '\x00') <> ''))",
                                             settlement_columns, RecentRetries::days)))
    retries.emplace_back(settlement_from_row(row));
  return retries;
}

// As OrderDecider::remember_row. A transfer to one of our own wallets does not store its number, and has its
// reference only in its metadata.
RecentRows read_recent_rows(pqxx::transaction_base& tx) {
  const auto rows = tx.exec_params(R"(
      with jobs as (
        select j.id, j.uploaded_for = '' and coalesce(a.owner, '') <> '' as is_unseen from bulk_jobs j join accounts a on a.id = j.account
        where j.approved_by <> '' and (j.ended_at is null or j.ended_at > now() - $1::int * interval '1 day'))
      select s.id, s.created_at, is_unseen or first_try is not null, debit_account, amount,
             coalesce(case when count(*) over (partition by job, of_transfer) = 1 then of_transfer end, obligation_id), payee_party,
             coalesce(payee_msisdn, (select msisdn from accounts where id = credit_account and flow = 'transfer'))
      from jobs, lateral (select *, case when flow = 'transfer' and metadata like '{"bulk_row":%' then metadata::json ->> 'reference' end as of_transfer
                          from settlement_transactions where job = jobs.id and parent is null and status <> 'FAILED'
                            and (is_unseen or first_try is not null or status <> 'COMPLETED') offset 0) s
      order by s.id)",
                                   RecentRetries::days);
  RecentRows recent;
  for (const auto& row : rows)
    recent.add({.payer = {uuid_in(row[3])},
                .amount = row[4].as<std::int64_t>(),
                .phone = PhoneNumber(row[7].as<std::uint64_t>(0)),
                .party = recorded_party_id(row[6].c_str()),
                .reference = row[5].c_str()},
               {.id = {uuid_in(row[0])},
                .sent_at = micros_from(row[1].c_str()),
                .is_unexpected = row[2].as<bool>()});
  return recent;
}

// As may_pay_debt_of in domain/settlements/retries.cpp.
std::optional<SettlementPtr> read_payment_of_debt(pqxx::transaction_base& tx, const Settlement& unpaid) {
  const Party& payee = unpaid.order.payee;
  const bool is_payout = is_slice(unpaid.order);
  // No index has the payee of a payout.
  const auto has_its_payee = is_payout     ? "false"
                             : payee.phone ? fmt::format("payee_msisdn = {}", payee.phone.digits())
                                           : "payee_party = " + tx.quote(payee.id.text());
  const auto rows = tx.exec_params(fmt::format(R"(
        select {} from (
            select * from settlement_transactions where {} and id > $1
          union all
            select * from settlement_transactions where $6 <> '' and {} and id > first_id_at($5::timestamptz - interval '{} days')
          union all  -- A transfer to one of our own wallets does not store its number.
            select s.* from accounts a join ledger_entries e on e.account_id = a.id,
              lateral (select * from settlement_transactions where id = e.journal_id and id > $1 offset 0) s
            where a.kind = 'wallet' and a.msisdn = $4 and e.amount < 0 and e.version > version_before(a.id, $5::timestamptz::date)) t
        where coalesce(first_try, id) <> $1 and debit_account = $2 and $3 = case when payout is null then amount else payout_amount end
          and not (flow = 'disbursement' and job is null and exists (  -- It is the retry of a payment that was open beside this one.
            select from settlement_transactions retry where first_try = t.first_try and parent is null and first_try < first_id_at($7::timestamptz)))
          and not ($8 and payout is not null) and {} limit 1)",
                                               settlement_columns, has_its_payee, has_obligation("$6::text"),
                                               RecentRetries::days, still_pays),
                                   to_string(first_try_of(unpaid).uuid), to_string(unpaid.debit_account.uuid),
                                   whole_amount(unpaid.order), payee.phone.digits(),
                                   rfc3339(time_of_id(first_try_of(unpaid).uuid)), unpaid.order.obligation_id,
                                   rfc3339(unpaid.finalized_at), is_payout);
  return rows.empty() ? std::nullopt : std::optional<SettlementPtr>(settlement_from_row(rows[0]));
}

bool read_is_reference_shared(pqxx::transaction_base& tx, const Settlement& s) {
  // A payroll may have the reference in each of its rows, and a hundred of them say enough.
  static const auto query = fmt::format(R"(
      select count(distinct coalesce(payee_msisdn::text, payee_party)) from (
        select payee_msisdn, payee_party from settlement_transactions
        where {} and debit_account = $2 and id > first_id_at($3::timestamptz - interval '{} days') limit 100) few)",
                                        has_obligation("$1::text"), RecentRetries::days);
  const auto payees = tx.exec_params1(query, s.order.obligation_id, to_string(s.debit_account.uuid),
                                      rfc3339(time_of_id(first_try_of(s).uuid)));
  return payees[0].as<std::size_t>() > payees_of_one_debt_max;
}

std::optional<SettlementPtr> read_payout_since(pqxx::transaction_base& tx, const Settlement& dead,
                                               const PartyId& corrected) {
  const SettlementOrder& order = dead.order;
  const auto rows =
      tx.exec_params(fmt::format(R"(
        select {} from settlement_transactions t
        where {} and payout > $2 and own_account = $3 and ($1::text <> '' or payee_party in ($4, $5))
          and payout_amount in ($6, (select payout_amount from settlement_transactions where id = $2)) and {} limit 1)",
                                 settlement_columns,
                                 order.obligation_id.empty() ? "true" : has_obligation("$1"), still_pays),
                     order.obligation_id, to_string(order.payout.id.uuid), to_string(dead.debit_account.uuid),
                     order.payee.id.text(), corrected.text(), order.amount.minor);
  return rows.empty() ? std::nullopt : std::optional<SettlementPtr>(settlement_from_row(rows[0]));
}

std::vector<SettlementPtr> read_tries(pqxx::transaction_base& tx, SettlementId first) {
  std::vector<SettlementPtr> tries;
  for (const auto& row : tx.exec_params(fmt::format(R"(
         select {} from settlement_transactions where id = any(array(
           select $1::uuid union select id from settlement_transactions where payout = $1
           union select id from settlement_transactions where first_try = $1)))",
                                                    settlement_columns),
                                        to_string(first.uuid)))
    tries.emplace_back(settlement_from_row(row));
  return tries;
}

PaymentHistory::Netted read_netting_in_place_of(pqxx::transaction_base& tx, SettlementId settlement) {
  // The netting of a window lists the ids of its orders, so it is not found: these are tries of their own.
  static const auto query =
      fmt::format(R"(
      select n.id, replace(owed.amount, '.', '')::bigint from settlement_transactions s
      join netted_obligations o on o.obligation_id = s.obligation_id
       and o.from_bank = any(spellings(s.from_bank)) and o.to_bank = any(spellings(s.to_bank))
      join nettings n on n.id = o.netting_id and n.at >= s.created_at
      join json_to_recordset(n.obligations::json) owed(id text, "from" text, "to" text, amount text, currency text)
        on (owed.id, owed."from", owed."to", owed.currency) = (o.obligation_id, o.from_bank, o.to_bank, s.currency::text)
      where s.id = $1 and {})",
                  flow_where([](const FlowRow& row) { return row.carrier == Carrier::banks; }));
  const auto rows = tx.exec_params(query, to_string(settlement.uuid));
  if (rows.empty()) return {};
  return {{uuid_from(rows[0][0].c_str()).value()}, rows[0][1].as<std::int64_t>()};
}

std::vector<Try> read_tries_over_legs(pqxx::transaction_base& tx, const Settlement& s) {
  const bool is_leg = s.order.flow == Flow::bank_payout;
  if (s.order.allow_repeat || (!is_leg && s.order.flow != Flow::between_banks)) return {};
  static const auto query = fmt::format(R"(
      select {}, (select a.id from accounts a where a.kind = 'vostro' and a.bank = any(spellings($2)) and a.currency = s.currency limit 1) as vostro
      from (select * from settlement_transactions where {} offset 0) s
      where from_bank = any(spellings($2)) and not allow_repeat
        and (flow = 'bank_payout' or $3 and (flow = 'between_banks' or flow = 'bank_collection' and finalized_at is null)))",
                                        settlement_columns, has_obligation("$1::text"));
  std::vector<Try> tries;
  for (const auto& row : tx.exec_params(query, s.order.obligation_id, s.order.payer.bank, is_leg)) {
    Settlement one = settlement_from_row(row);
    if (const auto vostro = uuid_from(row["vostro"].c_str()); vostro && one.order.flow == Flow::bank_payout)
      one.debit_account = {*vostro};
    auto facts = read_facts(tx, {&one.id, 1})[one.id];
    tries.push_back({std::move(one), {.facts = std::move(facts)}});
  }
  return tries;
}

std::vector<Try> read_rivals(pqxx::transaction_base& tx, const Settlement& s) {
  auto tries = read_tries_over_legs(tx, s);
  for (SettlementPtr& one : read_tries(tx, first_try_of(s))) tries.push_back({std::move(one)});
  auto rivals = rivals_of({s, {.netted = read_netting_in_place_of(tx, s.id)}}, std::move(tries));
  for (Try& rival : rivals) {
    const SettlementId id = rival.settlement->id;
    rival.history.facts = read_facts(tx, {&id, 1})[id];
  }
  return rivals;
}

std::vector<KnownPayment> read_known_payments(pqxx::transaction_base& tx, const NameFilter* filter,
                                              std::span<const ObligationKey> obligations) {
  std::vector<std::string_view> all(obligations.size());
  std::ranges::transform(obligations, all.begin(), &ObligationKey::obligation);
  const auto known = known_obligations(tx, filter, all);
  if (known.empty()) return {};
  PgArray payers(PgArray::Of::text), ids(PgArray::Of::text);
  for (const ObligationKey& one : obligations) {
    if (!known.contains(one.obligation)) continue;
    payers.text(one.payer);
    ids.text(one.obligation);
  }
  std::vector<KnownPayment> payments;
  for (const auto& row : tx.exec_prepared("find_payments", pqxx::binarystring(payers.bytes()),
                                          pqxx::binarystring(ids.bytes()))) {
    Settlement s = live_or_archived(row);
    if (s.archived) {
      s.order.obligation_id = row["obligation"].c_str();
      s.order.payer.bank = row["bank"].c_str();
    }
    payments.push_back({std::move(s), row["pays"].as<bool>()});
  }
  return payments;
}

std::vector<SettlementPtr> read_known_transfers(pqxx::transaction_base& tx, const NameFilter* filter,
                                                std::span<const std::string_view> ids) {
  PgArray wanted(PgArray::Of::text);
  for (const auto& id : known_obligations(tx, filter, ids)) wanted.text(id);
  if (wanted.size() == 0) return {};
  std::vector<SettlementPtr> found;
  for (const auto& row : tx.exec_prepared("find_transfers", pqxx::binarystring(wanted.bytes()))) {
    Settlement s = live_or_archived(row);
    if (s.archived) {
      s.order.obligation_id = row["obligation"].c_str();
      s.order.payer.phone = PhoneNumber(row["wallet_phone"].as<std::uint64_t>(0));
      s.order.amount.currency = *currency_from(row["wallet_currency"].c_str());
      s.order.owner = row["wallet_owner"].c_str();
    }
    found.emplace_back(std::move(s));
  }
  return found;
}

void keep_obligations(pqxx::transaction_base& tx, const std::string& leaving) {
  tx.exec0(fmt::format(R"(
    insert into archived_obligations (id, obligation_id, payer) select id, obligation_id, from_bank {0} and {1};
    insert into archived_obligations (id, obligation_id, wallet) select id, obligation_id, debit_account {0} and obligation_id <> '' and {2})",
                       leaving, has_an_obligation() + " and " + still_pays, takes_transfer_id));
}
}  // namespace settled
