#include "storage/write/pg_known_orders.hpp"

#include "storage/pg/pg_array.hpp"
#include "storage/rows/pg_filter.hpp"
#include "storage/rows/pg_flows.hpp"
#include "storage/rows/pg_settlement_row.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <algorithm>
#include <set>

namespace settled {
namespace {
/// Of the settlement `t`. One that was rolled back counts if its bank says that it paid; one whose money went
/// back does not.
std::string has_paid_its_obligation() {
  return flow_where([](const FlowRow& row) { return row.pays_obligation; }) + R"(
    and compensated_by is null and returned < amount
    and (status not in ('FAILED', 'ROLLED_BACK')
         or exists (select from breaks b where b.settlement_id = t.id and b.state = 'open' and b.kind = 'late_success')
         or exists (select from journal_entries j where j.caller = 'settled' and j.idem_key = 'late_success of ' || type_id('set', t.id)))
    and not (kind = 'collection' and exists (
      select from settlement_transactions back where back.kind = 'reversal' and back.status = 'COMPLETED' and back.id > t.id and )" +
         has_obligation("t.obligation_id") + "))";
}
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
    select its, asked.bank, wanted.obligation from (select unnest($1::text[]) as bank, unnest($2::text[]) as id) asked,
      lateral (select asked.id as obligation union all select stored from untrimmed_obligations where id = asked.id) wanted,
      lateral (select id from settlement_transactions t where {0} and from_bank = any(spellings(asked.bank)) and {1}
               union all select id from archived_obligations where {0} and payer = any(spellings(asked.bank)) limit 1) paid(its))",
                                                       same, has_paid_its_obligation())));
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

std::vector<SettlementPtr> read_known_payments(pqxx::transaction_base& tx, const NameFilter* filter,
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
  std::vector<SettlementPtr> payments;
  for (const auto& row : tx.exec_prepared("find_payments", pqxx::binarystring(payers.bytes()),
                                          pqxx::binarystring(ids.bytes()))) {
    Settlement s = live_or_archived(row);
    if (s.archived) {
      s.order.obligation_id = row["obligation"].c_str();
      s.order.payer.bank = row["bank"].c_str();
    }
    payments.emplace_back(std::move(s));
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
                       leaving, has_paid_its_obligation(), takes_transfer_id));
}
}  // namespace settled
