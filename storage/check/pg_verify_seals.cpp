#include "storage/check/pg_verify.hpp"
#include "storage/rows/pg_kept_sums.hpp"

namespace settled {

std::span<const SqlCheck> sql_seal_audits() {
  static const std::string sums = wrong_kept_sums(), days = wrong_day_sums(),
                           movements = wrong_kept_movements();
  static const SqlCheck of_seals[] = {{"sealed balance", R"(
        select 'acc:' || b.account_id || ' entry ' || b.version, 'balance ' || b.balance || ' of seal ' || b.seal,
               coalesce('balance_after ' || e.balance_after, 'no such entry')
        from seal_balances b join seals s on s.number = b.seal left join ledger_entries e using (account_id, version)
        where s.sealed_at is not null and b.version > 0 and e.balance_after is distinct from b.balance)"},
                                      {"kept sums", sums.c_str()},
                                      {"kept sums", days.c_str()},
                                      {"key", R"(
        select 'set:' || id, 'its key in settlement_keys', 'none' from settlement_transactions s
        where not exists (select from settlement_keys k where (k.id, k.idem_key, k.caller) = (s.id, s.idem_key, s.caller)))"},
                                      {"kept movements", movements.c_str()}};
  return of_seals;
}
}  // namespace settled
