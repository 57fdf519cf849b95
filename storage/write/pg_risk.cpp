#include "storage/write/pg_risk.hpp"

#include "ledger/state/risk_book.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/rows/pg_flows.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
// Looks at the last payments of one payer only, because an agent may have made very many. A number may pay
// from its wallet at an operator, or from the one in our ledger.
constexpr const char* never_paid = R"(
  select w.payer, w.payee
  from unnest($1::bigint[], $2::bigint[]) as w(payer, payee)
  where not exists (
      select from (select payee_msisdn, kind, status from settlement_transactions
                   where payer_msisdn = w.payer order by id desc limit 1000) s
      where s.payee_msisdn = w.payee and s.kind = 'payout' and s.status = 'COMPLETED')
    and not exists (
      select from accounts a
      cross join lateral (select journal_id from ledger_entries
                          where account_id = a.id order by version desc limit 1000) e
      join settlement_transactions s on s.id = e.journal_id
      left join accounts b on b.id = s.credit_account and b.kind = 'wallet'
      where a.kind = 'wallet' and a.msisdn = w.payer and s.debit_account = a.id
        and s.kind in ('transfer', 'payout') and w.payee in (s.payee_msisdn, b.msisdn)))";
}  // namespace

std::string recent_payments_query(pqxx::transaction_base& tx) {
  // Ids begin with their time, so the primary key finds most of these rows. `left_late` has the older ones.
  const auto newest = tx.exec("select id from settlement_transactions order by id desc limit 1");
  const auto last = newest.empty() ? std::optional(Uuid{}) : uuid_from(newest[0][0].c_str());
  constexpr std::int64_t day_ms = risk_window_max / 1'000, in_queue_ms = 120'000;
  const auto day_began_ms = unix_ms_of(last.value()) - day_ms;
  const auto since = to_string(make_uuid_v7(std::max<std::int64_t>(0, day_began_ms - in_queue_ms), 0, 0));
  const auto of_customers = flow_where([](const FlowRow& row) {
    return row.carrier != Carrier::banks && row.kind != OrderKind::own_transfer;
  });
  const auto newest_rows = [&](const std::string& condition, std::string_view time) {
    return fmt::format(R"((
      select s.created_at, s.flow, s.from_bank, s.to_bank, coalesce(s.payer_msisdn, 0), coalesce(s.payee_msisdn, 0),
             case when strpos(s.metadata, '"device"') > 0 then s.metadata else '' end,
             greatest(s.amount, s.payout_amount), s.currency,
             s.own_account, coalesce(own.msisdn, 0), coalesce(s.payout, s.id), s.owner, s.status, s.locked_at, s.payee_party, s.payer_party,
             s.parent, s.tried
      from settlement_transactions s left join accounts own on own.id = s.own_account
      where {} and (s.parent is null or s.payout is not null and (s.tried = '' or s.locked_at > s.created_at))
        and s.opened_as <> 'FAILED' and {}
      order by {} desc limit {}))",
                       condition, of_customers, time, RiskBook::payments_max);
  };
  const auto left_late = fmt::format(
      "s.id <= '{}' and s.locked_at - s.created_at > interval '1 minute' and s.locked_at > to_timestamp({})",
      since, day_began_ms / 1'000);
  return newest_rows(fmt::format("s.id > '{}'", since), "s.id") + " union all " +
         newest_rows(left_late, "s.locked_at");
}

RiskPayment risk_payment_from(std::span<const PgText> row) {
  const auto text = [&](std::size_t column) { return row[column].value_or(""); };
  const auto phone = [&](std::size_t column) {
    return PhoneNumber(integer_from<std::uint64_t>(row[column]));
  };
  const auto flow = flow_from(text(1));
  const auto currency = currency_from(text(8));
  ensure(flow && currency, "a recorded payment has a flow and a currency that we know");
  const bool inside = row_of(*flow).carrier == Carrier::ledger,
             comes_in = row_of(*flow).kind == OrderKind::collection;
  const AccountId own{uuid_from(text(9)).value_or(Uuid{})};
  Settlement s{.id = {uuid_from(text(11)).value()},
               .order = {.payer = {.phone = inside ? recorded_phone(text(2)) : phone(4),
                                   .id = recorded_party_id(text(16)),
                                   .account = comes_in ? AccountId{} : own},
                         .payee = {.phone = inside ? recorded_phone(text(3)) : phone(5),
                                   .id = recorded_party_id(text(15))},
                         .amount = {integer_from<std::int64_t>(row[7]), *currency},
                         .metadata = std::string(text(6)),
                         .flow = *flow,
                         .owner = std::string(text(12))},
               .status = status_from(text(13)).value(),
               .created_at = micros_from(text(0)),
               .locked_at = row[14] ? micros_from(text(14)) : 0};
  s.order.parent = {uuid_from(text(17)).value_or(Uuid{})};
  s.order.tried = text(18);
  return as_counted(risk_payment(s.order, s.created_at, phone(10)), s);
}

std::vector<RiskPair> read_new_pairs(pqxx::transaction_base& tx, std::span<const RiskPair> pairs) {
  PgArray payers(PgArray::Of::int8), payees(PgArray::Of::int8);
  for (const RiskPair& pair : pairs) {
    payers.int8(static_cast<std::int64_t>(pair.payer.digits()));
    payees.int8(static_cast<std::int64_t>(pair.payee.digits()));
  }
  std::vector<RiskPair> found;
  for (const auto& row :
       tx.exec_params(never_paid, pqxx::binarystring(payers.bytes()), pqxx::binarystring(payees.bytes())))
    found.push_back({PhoneNumber(row[0].as<std::uint64_t>()), PhoneNumber(row[1].as<std::uint64_t>())});
  return found;
}
}  // namespace settled
