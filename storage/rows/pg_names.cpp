#include "storage/rows/pg_names.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

namespace settled {
void keep_payees_of_period(pqxx::transaction_base& tx, int number) {
  tx.exec_params0(R"(
    insert into payees select p.* from seals s left join seals before on before.number = s.number - 1,
      payees_between(coalesce(before.last_settlement, first_id_at('epoch')), s.last_settlement) p where s.number = $1
    on conflict on constraint payees_pkey do update set settlement = greatest(payees.settlement, excluded.settlement))",
                  number);
}

const char* const all_payees = R"((
  table payees union all
  select * from payees_between(
    coalesce((select last_settlement from seals where sealed_at is not null order by number desc limit 1), first_id_at('epoch')),
    'ffffffff-ffff-ffff-ffff-ffffffffffff')) payees)";

const char* const label_of_account =
    "coalesce(nullif(a.name, ''), '+' || a.msisdn, trim(a.kind || ' ' || a.bank))";

std::string names_of_parties(bool with_names) {
  return fmt::format(R"(
    coalesce(case when {0} then nullif(d.name, '') end, '+' || coalesce(d.msisdn, s.payer_msisdn), d.bank, s.from_bank) as payer,
    coalesce(case when {0} then nullif(c.name, '') end, nullif(s.payee_name, ''), '+' || coalesce(c.msisdn, s.payee_msisdn), c.bank, s.to_bank) as payee)",
                     with_names);
}

const char* const accounts_of_parties = R"(
    left join accounts d on d.id = s.debit_account and d.kind in ('wallet', 'vostro')
    left join accounts c on c.id = s.credit_account and c.kind in ('wallet', 'vostro'))";

std::string parties_of_settlement(const std::string& id, bool with_names) {
  return fmt::format(R"(
    select s.obligation_id, d.id as payer_account, c.id as payee_account, {}
    from settlement_transactions s {} where s.id = {} offset 0)",
                     names_of_parties(with_names), accounts_of_parties, id);
}
}  // namespace settled
