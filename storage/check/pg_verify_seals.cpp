#include "storage/check/pg_verify.hpp"
#include "storage/rows/pg_kept_sums.hpp"

namespace settled {

std::span<const SqlCheck> sql_seal_audits() {
  static const std::string sums = wrong_kept_sums(), movements = wrong_kept_movements();
  static const SqlCheck of_seals[] = {{"seal", R"(
        select 'seal ' || number, 'event ' || last_seq || ' with hash ' || left(encode(last_hash, 'hex'), 16),
               coalesce('hash ' || left(encode(hash, 'hex'), 16), 'no such event')
        from (select *, (select hash from events where stream = 0 and seq = last_seq) from seals where sealed_at is not null) s
        where hash is distinct from last_hash)"},
                                      {"sealed balance", R"(
        select 'acc:' || b.account_id || ' entry ' || b.version, 'balance ' || b.balance || ' of seal ' || b.seal,
               coalesce('balance_after ' || e.balance_after, 'no such entry')
        from seal_balances b join seals s on s.number = b.seal left join ledger_entries e using (account_id, version)
        where s.sealed_at is not null and b.version > 0 and e.balance_after is distinct from b.balance)"},
                                      {"kept sums", sums.c_str()},
                                      {"kept movements", movements.c_str()}};
  return of_seals;
}
}  // namespace settled
