#include "storage/check/pg_debts.hpp"

#include "domain/settlements/payer_charge.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/write/pg_known_orders.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <algorithm>

namespace settled {
namespace {
struct WriteOff {
  BreakId closed;
  std::int64_t loss = 0;
  Micros at = 0;
};

PayersDebt debt_for(pqxx::transaction_base& tx, const SettlementPtr& s, const WriteOff& off) {
  const Try one{s, {.facts = read_facts(tx, std::vector{s->id})[s->id]}};
  const auto loss = std::min(off.loss, -set_aside(one.history.facts));
  if (loss <= 0 || !can_come_back(s) || !has_tries(s->order)) return {s};

  const auto rivals = read_rivals(tx, s);
  // Without such a rival, people have chosen not to charge the payer.
  const auto stood_in_the_way = [&](const Try& rival) {
    return rival.settlement->status == Status::COMPLETED || rival.settlement->finalized_at > off.at ||
           std::ranges::any_of(rival.history.facts,
                               [](const PaymentFact& fact) { return bool(fact.journal); });
  };
  const auto kept = kept_for_free(one), too_little = never_debited(one);
  const auto owed = std::min({loss, kept, uncharged(one, rivals)});
  if (owed <= 0 || kept <= too_little || std::ranges::none_of(rivals, stood_in_the_way)) return {s};

  const auto money = [&](std::int64_t minor) { return format_for_people(minor, s->order.amount.currency); };
  auto words = fmt::format(
      "the payee has the money of {}, which was written off. No other try charges its payer for {} of that. ",
      s->id.text(), money(owed));
  if (const auto since =
          pays_beneficiary(s->order) ? read_payout_since(tx, s, s->order.payee.id) : std::nullopt;
      since && first_try_of(*since) != first_try_of(s))
    words += fmt::format("It has since ordered the equal payout {}: go on only if it owes both. ",
                         (*since)->order.payout.id.text());
  words += is_charged_by_resolving(one, rivals)
               ? "Resolve it as executed."
               : fmt::format("Close {} again, and book it to the payer's account {}.", off.closed.text(),
                             s->debit_account.text());
  if (owed > kept - too_little)
    words +=
        fmt::format(" Then give the payer the {} that the bank has debited too little.", money(too_little));
  return {s, owed, std::move(words)};
}

bool is_news(pqxx::transaction_base& tx, const PayersDebt& debt) {
  constexpr const char* told = R"(
      select from breaks where settlement_id = $1 and kind = 'payer_owes' and detail = $2
                           and (state = 'open' or closed_by <> 'settled'))";
  return tx.exec_params(told, to_string(debt.payment->id.uuid), debt.detail).empty();
}
}  // namespace

std::vector<PayersDebt> read_changed_debts(pqxx::transaction_base& tx) {
  // Of each payment the largest write-off: the next one has its turn when that is charged.
  const auto rows = tx.exec("select " + settlement_columns + R"(, write_off, loss, written_off_at, has_break
      from (select distinct on (settlement_id) settlement_id as payment, id as write_off, -in_suspense as loss,
                   coalesce((extract(epoch from closed_at) * 1000000)::bigint, 0) as written_off_at,
                   bool_or(state = 'open') over (partition by settlement_id) as has_break
            from breaks
            where settlement_id is not null
              and (kind in ('not_at_bank', 'paid_twice', 'late_success') and in_suspense < 0
                   or kind = 'payer_owes' and state = 'open')
            order by settlement_id, in_suspense, id) losses,
           lateral (select * from settlement_transactions where id = payment offset 0) s)");
  std::vector<PayersDebt> changed;
  for (const auto& row : rows) {
    auto debt = debt_for(tx, SettlementPtr(settlement_from_row(row)),
                         {.closed = {uuid_in(row["write_off"])},
                          .loss = row["loss"].as<std::int64_t>(),
                          .at = row["written_off_at"].as<Micros>()});
    if (debt.amount > 0 ? is_news(tx, debt) : row["has_break"].as<bool>()) changed.push_back(std::move(debt));
  }
  return changed;
}

}  // namespace settled
