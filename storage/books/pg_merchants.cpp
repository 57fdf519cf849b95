#include "storage/books/pg_merchants.hpp"

#include "domain/access/access.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/wallets/fees.hpp"
#include "storage/books/pg_merchant_drafts.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/payouts/pg_payout_reader.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_filter.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_settlement_row.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
// The entries of the wallet `w.id` after `w.after`, up to `w.last`. A fee counts where this wallet bears it.
// A compensation is its payment with the other sign. Of a journal entry by hand that has no other customer,
// the income is a fee.
constexpr const char* lines_of_wallet = R"(
  select e.version, e.at, e.journal_id, coalesce(s.id, j.sale) as id, s.payout, coalesce(s.obligation_id, j.reference) as reference, -e.amount as net,
         case when s.kind = 'collection' or s.kind = 'transfer' and s.credit_account = w.id then 'collection'
              when s.kind in ('refund','repayment') and s.debit_account = w.id then 'refund'
              when s.kind in ('payout','transfer') then 'payout' else coalesce(j.kind, 'other') end as kind,
         coalesce(bears * (s.fee - s.tax), j.fee, 0) as fee, coalesce(bears * s.tax, j.tax, 0) as tax
  from (select * from ledger_entries where account_id = w.id and version > w.after and version <= w.last order by version offset 0) e
  left join lateral (
    select id, payout, obligation_id, kind, debit_account, credit_account, fee, tax,
           (payee_pays_fee = (credit_account = w.id))::int * case id when e.journal_id then 1 else -1 end as bears
    from settlement_transactions
    where id = coalesce((select settlement_id from compensation_transactions where id = e.journal_id), e.journal_id) limit 1) s on true
  left join lateral (
    select own.kind, case when own.kind is not null then for_settlement end as sale,
           coalesce((select obligation_id from settlement_transactions where id = for_settlement and own.kind is not null limit 1), reference) as reference,
           case booked_as when 'reversal_fee' then e.amount else by_hand.fee end as fee,
           case booked_as when 'reversal_tax' then e.amount else by_hand.tax end as tax
    from journal_entries,
         lateral (select case when booked_as in ('reversal','reversal_fee','reversal_tax') then 'reversal' when booked_as = 'debt' then 'debt' end) own(kind)
         left join lateral (
           select -sum(m.amount) filter (where a.kind = 'income')::bigint as fee, -sum(m.amount) filter (where a.kind = 'tax')::bigint as tax
           from manual_lines m join accounts a on a.id = m.account_id
           where m.journal_id = e.journal_id having count(*) filter (where a.kind in ('wallet','vostro')) = 1) by_hand on true
    where s.id is null and id = e.journal_id limit 1) j on true)";

constexpr const char* takings_of_wallets = R"(
  select sums.* from unnest($1::uuid[], $2::bigint[], $3::bigint[]) with ordinality w(id, after, last, place), lateral (
    select sum(sign(net)::int) filter (where kind = 'collection') as collections, sum(net + fee + tax) filter (where kind = 'collection') as gross,
           -sum(net + fee + tax) filter (where kind in ('refund','reversal')) as refunds, sum(fee) as fee, sum(tax) as tax,
           sum(net + fee + tax) filter (where kind in ('payout','debt','other')) as other
    from ({}) lines) sums
  order by place)";

// A row without a kind is the total of its currency. The fee that goes back with a reversal has an entry of
// its own, which is not counted.
constexpr const char* fees_of_merchant = R"(
  select currency, kind, count(*) filter (where kind <> 'reversal' or fee + tax = 0) as count,
         sum(net + fee + tax) as gross, sum(fee) as fee, sum(tax) as tax
  from (select id, currency, version_before(id, version, $2::timestamptz) as after, version_before(id, version, $3::timestamptz) as last
        from accounts where owner = $1 and owner <> '' offset 0) w, lateral ({}) lines
  where kind in ('collection','refund','reversal','payout') or fee <> 0 or tax <> 0
  group by currency, rollup (kind) order by currency, kind)";

// The debt is as old as its first entry after the account was last empty.
constexpr const char* debt_of_wallet = R"(
  select a.balance, (select at from ledger_entries where account_id = a.id and version > coalesce(
                       (select max(version) from ledger_entries where account_id = a.id and balance_after = 0), 0)
                     order by version limit 1)
  from accounts a where kind = 'debt' and external_id = $1 and balance > 0)";

std::int64_t sum_in(const pqxx::row& row, const char* column) { return row[column].as<std::int64_t>(0); }

Takings takings_in(const pqxx::row& row) {
  return {sum_in(row, "collections"), sum_in(row, "gross"), sum_in(row, "refunds"),
          sum_in(row, "fee"),         sum_in(row, "tax"),   sum_in(row, "other")};
}

/// Returns the merchant's name for people, or nothing if there is no such participant.
std::optional<std::string> merchants_name(const Records& records, const std::string& id) {
  const Record* participant = records.in_force(participant_type.name, id, at_any_time);
  if (!participant) return std::nullopt;
  return text_of(json_value_from(participant->value).value(), "name");
}

void add_what_is_owed(pqxx::work& tx, MerchantFound& found, const CoverSources& sources) {
  DraftSettlements question;
  for (MerchantFound::Wallet& wallet : found.wallets) {
    const AccountId id = wallet.account.id;
    if (wallet.plan) question.plans.push_back(*wallet.plan);
    for (const auto& row : tx.exec_params(debt_of_wallet, id.text())) {
      wallet.debt = row[0].as<std::int64_t>();
      wallet.debt_since = row[1].is_null() ? 0 : micros_from(row[1].c_str());
    }
    for (const auto& row :
         tx.exec_params("select cause from merchant_dues where account = $1", to_string(id.uuid)))
      wallet.overdue_because = Text::from_stored(row[0].c_str()).value_or(Text());
  }
  for (NextSettlement& next : next_settlements(tx, question, sources))
    std::ranges::find(found.wallets, next.draft.wallet, [](const auto& one) {
      return one.account.id;
    })->next = std::move(next);
}

/// Its own, or else the general ones, in the currencies of its wallets.
std::vector<Record> prices_of(const MerchantFound& merchant, const Records& records, Micros now) {
  std::set<Currency> currencies;
  for (const auto& wallet : merchant.wallets) currencies.insert(wallet.account.currency);
  std::vector<Record> prices;
  for (const Currency currency : currencies) {
    for (const Charged what : {Charged::collection, Charged::payout, Charged::transfer,
                               Charged::between_operators, Charged::incoming})
      if (const Record* price = fee_schedule_record(records, currency, now, what, merchant.id))
        prices.push_back(*price);
    if (const Record* tax = records.in_force(fee_tax_type.name, currency.code(), now)) prices.push_back(*tax);
  }
  return prices;
}
}  // namespace

void read_takings(pqxx::work& tx, std::span<MerchantSettlement* const> stretches) {
  PgArray wallets(PgArray::Of::uuid), afters(PgArray::Of::int8), lasts(PgArray::Of::int8);
  for (const MerchantSettlement* one : stretches) {
    wallets.uuid(one->wallet.uuid);
    afters.int8(one->after_version);
    lasts.int8(one->last_version);
  }
  auto next = stretches.begin();
  for (const auto& row :
       tx.exec_params(fmt::format(takings_of_wallets, lines_of_wallet), pqxx::binarystring(wallets.bytes()),
                      pqxx::binarystring(afters.bytes()), pqxx::binarystring(lasts.bytes())))
    (*next++)->takings = takings_in(row);
}

std::vector<SettlementId> carried_parts(const pqxx::field& ids) {
  std::vector<SettlementId> all;
  for (const auto list = json_value_from(ids.c_str()).value_or(JsonValue{}); const JsonValue& id : list.below)
    all.push_back({uuid_from(id.text).value()});
  return all;
}

void insert_merchant_settlement(pqxx::transaction_base& tx, const MerchantSettlement& one) {
  const Takings& sums = one.takings;
  tx.exec_params0(
      "insert into merchant_settlements values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, "
      "$15, $16, $17, $18, $19)",
      to_string(one.payout.uuid), to_string(one.wallet.uuid), one.number, one.merchant, one.after_version,
      one.last_version, std::string(one.amount.currency.code()), sums.collections, sums.gross, sums.refunds,
      sums.fee, sums.tax, sums.other, one.closing, one.amount.minor, ids_text(one.carries), rfc3339(one.at),
      one.reserve, one.payout_fee);
}

MerchantSettlementPage list_merchant_settlements(pqxx::work& tx, const ListMerchantSettlements& question,
                                                 const Records& records) {
  MerchantSettlementPage page;
  std::vector<Uuid> payouts;
  for (const auto& row : tx.exec_params(
           fmt::format(R"(
         select to_json(carries) as carries, * from merchant_settlements
         where ($1 = '' or merchant = $1) and ($2::uuid is null or payout = $2) and ($3::uuid is null or payout < $3) and {} and {}
         order by payout desc limit $4)",
                       ids_around("payout", question.made), in_period("at", question.made)),
           question.merchant, or_null(question.id.uuid), or_null(question.before), question.limit + 1))
    page.items.push_back({{.payout = {payouts.emplace_back(uuid_in(row["payout"]))},
                           .wallet = {uuid_in(row["account"])},
                           .number = sum_in(row, "number"),
                           .merchant = row["merchant"].c_str(),
                           .after_version = sum_in(row, "after_version"),
                           .last_version = sum_in(row, "last_version"),
                           .takings = takings_in(row),
                           .closing = sum_in(row, "closing"),
                           .amount = {sum_in(row, "amount"), *currency_from(row["currency"].c_str())},
                           .reserve = sum_in(row, "reserve"),
                           .payout_fee = sum_in(row, "payout_fee"),
                           .carries = carried_parts(row["carries"]),
                           .at = micros_from(row["at"].c_str())}});
  // A participant that was removed keeps its settlements.
  page.merchant_is_unknown =
      !question.merchant.empty() && records.history(participant_type.name, question.merchant).empty();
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
                          row["name"].c_str(), row["reference"].c_str(), sum_in(row, "fee"),
                          sum_in(row, "tax"), sum_in(row, "net")});
  if (std::ssize(page.items) < last - question.after) throw InArchive();
  if (last < question.last) page.next = last;
  return page;
}

MerchantFees read_merchant_fees(pqxx::work& tx, const ReadMerchantFees& question, const Records& records) {
  const auto name = merchants_name(records, question.name);
  if (!name) return {};
  if (question.period.from <= end_of_archive(tx).at) throw InArchive();
  MerchantFees fees{question.name, *name};
  for (const auto& row : tx.exec_params(fmt::format(fees_of_merchant, lines_of_wallet), question.name,
                                        rfc3339(question.period.from), rfc3339(question.period.to)))
    fees.rows.push_back({*currency_from(row["currency"].c_str()), row["kind"].c_str(), sum_in(row, "count"),
                         sum_in(row, "gross"), sum_in(row, "fee"), sum_in(row, "tax")});
  return fees;
}

MerchantFound read_merchant(pqxx::work& tx, const std::string& name, const CoverSources& sources) {
  constexpr int entries_max = 50'000;  // of all its wallets
  const auto all_records = sources.records();
  const Records& records = *all_records;
  const Micros now = sources.clock();
  const auto for_people = merchants_name(records, name);
  if (!for_people) return {};
  MerchantFound found{name, *for_people};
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
    read_takings(tx, std::array{&stretch});
    found.wallets.push_back(
        {wallet, merchant_plan(records, wallet.id, now), stretch.takings, micros_from(start[1].c_str())});
  }
  for (const Record* client : records.in_force(client_type.name, now))
    if (participant_of_client(records, client->name) == name) found.people.push_back(*client);
  add_what_is_owed(tx, found, sources);
  found.prices = prices_of(found, records, now);
  return found;
}

}  // namespace settled
