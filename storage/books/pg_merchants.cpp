#include "storage/books/pg_merchants.hpp"

#include "domain/access/access.hpp"
#include "domain/records/json_fields.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/payouts/pg_payout_reader.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_settlement_row.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
// The entries of the wallet `w.id` after `w.after`, up to `w.last`. A fee counts where this wallet bears it.
// A compensation is its payment with the other sign.
constexpr const char* lines_of_wallet = R"(
  select e.version, e.at, e.journal_id, s.id, s.payout, s.obligation_id, -e.amount as net,
         case when s.kind = 'collection' or s.kind = 'transfer' and s.credit_account = w.id then 'collection'
              when s.kind in ('refund','repayment') and s.debit_account = w.id then 'refund'
              when s.kind in ('payout','transfer') then 'payout' else 'other' end as kind,
         coalesce(bears * (s.fee - s.tax), 0) as fee, coalesce(bears * s.tax, 0) as tax
  from (select * from ledger_entries where account_id = w.id and version > w.after and version <= w.last order by version offset 0) e
  left join lateral (
    select id, payout, obligation_id, kind, debit_account, credit_account, fee, tax,
           (payee_pays_fee = (credit_account = w.id))::int * case id when e.journal_id then 1 else -1 end as bears
    from settlement_transactions
    where id = coalesce((select settlement_id from compensation_transactions where id = e.journal_id), e.journal_id) limit 1) s on true)";

constexpr const char* takings_of_wallets = R"(
  select sums.* from unnest($1::uuid[], $2::bigint[], $3::bigint[]) with ordinality w(id, after, last, place), lateral (
    select sum(sign(net)::int) filter (where kind = 'collection') as collections, sum(net + fee + tax) filter (where kind = 'collection') as gross,
           -sum(net + fee + tax) filter (where kind = 'refund') as refunds, sum(fee) as fee, sum(tax) as tax,
           sum(net + fee + tax) filter (where kind in ('payout','other')) as other
    from ({}) lines) sums
  order by place)";

// What can be paid is the balance without holds, waiting payments and credits after the cut-off. The money of
// a slice that has an open break stays, too: its bank may have paid it. Money that has come back has no
// delay, so it is in the settlement that carries its slice.
constexpr const char* funds_of_wallets = R"(
  with waiting as materialized (
    select debit_account as id, sum(amount + fee) as total from settlement_transactions
    where status in ('PENDING','VALIDATING') group by 1),
  doubted as materialized (
    select s.id, s.debit_account, case when s.status = 'COMPLETED' and s.compensated_by is null then s.returned else s.amount + s.fee end as back
    from (select distinct settlement_id from breaks where state = 'open') b,
         lateral (select * from settlement_transactions where id = b.settlement_id offset 0) s
    where s.payout is not null and s.finalized_at is not null)
  select w.place, coalesce(before.number, 0) + 1 as number, coalesce(before.last_version, 0) as after_version, cut.version as last_version,
         a.balance + later.total as closing,
         a.balance - a.held - later.credits - coalesce(waiting.total, 0)
           - (select coalesce(sum(back), 0) from doubted where debit_account = a.id) as funds,
         (with recent as (select payout, carries from merchant_settlements where account = a.id order by number desc limit 30)
          select json_agg(s.id) from recent, lateral (select * from settlement_transactions where payout = recent.payout offset 0) s
          where (s.status in ('FAILED','ROLLED_BACK') or s.returned <> 0 or s.compensated_by is not null)
            and s.id not in (select unnest(carries) from recent union all select id from doubted)
            and not exists (select from settlement_transactions where parent = s.id offset 0)) as carries
  from unnest($1::uuid[], $2::timestamptz[]) with ordinality w(id, cut_off, place)
  cross join lateral (select * from accounts where id = w.id offset 0) a
  left join waiting on waiting.id = w.id
  left join lateral (select * from merchant_settlements where account = a.id order by number desc limit 1) before on true
  cross join lateral (select greatest(before.last_version, version_before(a.id, a.version, w.cut_off)) as version offset 0) cut
  cross join lateral (select coalesce(sum(amount), 0) as total, coalesce(sum(-amount) filter (where amount < 0 and (
                          exists (select from settlement_transactions where id = journal_id offset 0)
                          or exists (select from journal_entries where id = journal_id and kind = 'funding' offset 0))), 0) as credits
                      from ledger_entries where account_id = a.id and version > cut.version) later
  where a.balance > a.held and (before.at >= $3::timestamptz) is not true
  order by w.place)";

std::int64_t sum_in(const pqxx::row& row, const char* column) { return row[column].as<std::int64_t>(0); }

Takings takings_in(const pqxx::row& row) {
  return {sum_in(row, "collections"), sum_in(row, "gross"), sum_in(row, "refunds"),
          sum_in(row, "fee"),         sum_in(row, "tax"),   sum_in(row, "other")};
}

void read_takings(pqxx::work& tx, std::span<MerchantSettlement> stretches) {
  PgArray wallets(PgArray::Of::uuid), afters(PgArray::Of::int8), lasts(PgArray::Of::int8);
  for (const MerchantSettlement& one : stretches) {
    wallets.uuid(one.wallet.uuid);
    afters.int8(one.after_version);
    lasts.int8(one.last_version);
  }
  auto next = stretches.begin();
  for (const auto& row :
       tx.exec_params(fmt::format(takings_of_wallets, lines_of_wallet), pqxx::binarystring(wallets.bytes()),
                      pqxx::binarystring(afters.bytes()), pqxx::binarystring(lasts.bytes())))
    (next++)->takings = takings_in(row);
}

MerchantSettlement stretch_in(const pqxx::row& row) {
  MerchantSettlement one{.number = sum_in(row, "number"),
                         .after_version = sum_in(row, "after_version"),
                         .last_version = sum_in(row, "last_version"),
                         .closing = sum_in(row, "closing")};
  for (const auto ids = json_value_from(row["carries"].c_str()).value_or(JsonValue{});
       const JsonValue& id : ids.below)
    one.carries.push_back({uuid_from(id.text).value()});
  return one;
}

/// Its own, or else the general ones, in the currencies of its wallets.
std::vector<Record> prices_of(const MerchantFound& merchant, const Records& records, Micros now) {
  std::set<Currency> currencies;
  for (const auto& wallet : merchant.wallets) currencies.insert(wallet.account.currency);
  std::vector<Record> prices;
  for (const Currency currency : currencies) {
    for (const Charged what :
         {Charged::collection, Charged::payout, Charged::transfer, Charged::between_operators})
      if (const Record* price = fee_schedule_record(records, currency, now, what, merchant.id))
        prices.push_back(*price);
    if (const Record* tax = records.in_force(fee_tax_type.name, currency.code(), now)) prices.push_back(*tax);
  }
  return prices;
}
}  // namespace

SettlementDrafts draft_settlements(pqxx::work& tx, const DraftSettlements& question, const Records& records,
                                   Micros now) {
  PgArray wallets(PgArray::Of::uuid), cut_offs(PgArray::Of::timestamptz);
  for (const MerchantPlan& plan : question.plans) {
    wallets.uuid(plan.wallet.uuid);
    cut_offs.timestamptz(plan.cut_off(now));
  }
  SettlementDrafts drafts;
  for (const auto& row : tx.exec_params(
           funds_of_wallets, pqxx::binarystring(wallets.bytes()), pqxx::binarystring(cut_offs.bytes()),
           question.once_a_day ? rfc3339(now / one_day * one_day) : "infinity")) {
    const MerchantPlan& plan = question.plans.at(row["place"].as<std::size_t>() - 1);
    const auto amount =
        payout_within(sum_in(row, "funds") - plan.reserve,
                      fee_schedule(records, plan.currency, now, Charged::payout, plan.merchant));
    if (amount == 0 || amount < plan.minimum) continue;
    MerchantSettlement& one = drafts.all.emplace_back(stretch_in(row));
    one.wallet = plan.wallet;
    one.merchant = plan.merchant;
    one.amount = {amount, plan.currency};
    one.plan_version = plan.version;
  }
  read_takings(tx, drafts.all);
  return drafts;
}

void insert_merchant_settlement(pqxx::transaction_base& tx, const MerchantSettlement& one) {
  const Takings& sums = one.takings;
  tx.exec_params0(
      "insert into merchant_settlements values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, "
      "$15, $16, $17)",
      to_string(one.payout.uuid), to_string(one.wallet.uuid), one.number, one.merchant, one.after_version,
      one.last_version, std::string(one.amount.currency.code()), sums.collections, sums.gross, sums.refunds,
      sums.fee, sums.tax, sums.other, one.closing, one.amount.minor, ids_text(one.carries), rfc3339(one.at));
}

MerchantSettlementPage list_merchant_settlements(pqxx::work& tx, const ListMerchantSettlements& question) {
  MerchantSettlementPage page;
  std::vector<Uuid> payouts;
  for (const auto& row : tx.exec_params(R"(
         select to_json(carries) as carries, * from merchant_settlements
         where ($1 = '' or merchant = $1) and ($2::uuid is null or payout = $2) and ($3::uuid is null or payout < $3)
         order by payout desc limit $4)",
                                        question.merchant, or_null(question.id.uuid),
                                        or_null(question.before), question.limit + 1)) {
    MerchantSettlement one = stretch_in(row);
    one.payout = {payouts.emplace_back(uuid_in(row["payout"]))};
    one.wallet = {uuid_in(row["account"])};
    one.merchant = row["merchant"].c_str();
    one.takings = takings_in(row);
    one.amount = {sum_in(row, "amount"), *currency_from(row["currency"].c_str())};
    one.at = micros_from(row["at"].c_str());
    page.items.push_back({std::move(one)});
  }
  for (const PayoutView& payout : read_payouts(tx, payouts))
    for (auto& one : page.items)
      if (one.settlement.payout == payout.front().settlement().order.payout.id) one.payout = payout;
  if (const auto* last = cut_to(page.items, question.limit)) page.next = last->settlement.payout.uuid;
  return page;
}

MerchantLinePage read_merchant_lines(pqxx::work& tx, const ReadSettlementLines& question) {
  const auto last = question.after + std::min<std::int64_t>(question.limit, question.last - question.after);
  MerchantLinePage page;
  for (const auto& row : tx.exec_params(fmt::format(R"(
         select l.*, coalesce(type_id('out', payout), type_id('set', l.id), type_id('jrn', journal_id)) as name
         from (values ($1::uuid, $2::bigint, $3::bigint)) w(id, after, last), lateral ({}) l order by version)",
                                                    lines_of_wallet),
                                        to_string(question.wallet.uuid), question.after, last))
    page.items.push_back({sum_in(row, "version"), micros_from(row["at"].c_str()), row["kind"].c_str(),
                          row["name"].c_str(), row["obligation_id"].c_str(), sum_in(row, "fee"),
                          sum_in(row, "tax"), sum_in(row, "net")});
  if (std::ssize(page.items) < last - question.after) throw InArchive();
  if (last < question.last) page.next = last;
  return page;
}

MerchantFound read_merchant(pqxx::work& tx, const std::string& name, const Records& records, Micros now) {
  constexpr int entries_max = 50'000;  // of all its wallets
  const Record* participant = records.in_force(participant_type.name, name, now);
  if (!participant) return {};
  MerchantFound found{name, text_of(json_value_from(participant->value).value(), "name")};
  const auto wallets = tx.exec_params(
      "select " + account_columns + " from accounts where owner = $1 and owner <> '' order by id limit $2",
      name, MerchantFound::wallets_max);
  for (const auto& row : wallets) {
    const Account wallet = account_from_row(row);
    const auto start = tx.exec_params1(R"(
      select after, greatest($3::timestamptz, (select at from ledger_entries where account_id = $1 and version = after))
      from greatest(version_before($1::uuid, $2::bigint, $3::timestamptz), $2 - $4::bigint) after)",
                                       to_string(wallet.id.uuid), wallet.version, rfc3339(now - 30 * one_day),
                                       entries_max / wallets.size());
    MerchantSettlement stretch{
        .wallet = wallet.id, .after_version = start[0].as<std::int64_t>(), .last_version = wallet.version};
    read_takings(tx, {&stretch, 1});
    found.wallets.push_back(
        {wallet, merchant_plan(records, wallet.id, now), stretch.takings, micros_from(start[1].c_str())});
  }
  for (const Record* client : records.in_force(client_type.name, now))
    if (participant_of_client(records, client->name) == name) found.people.push_back(*client);
  found.prices = prices_of(found, records, now);
  return found;
}

}  // namespace settled
