// Flows in SQL. A statement names them by what their rows say, so that it follows a new one.
#pragma once
#include "domain/settlements/flow.hpp"

#include <string>
#include <vector>

namespace settled {

/// "flow in ('transfer','refund')". REQUIRES: there is at least one.
inline std::string flow_in(const std::vector<Flow>& flows) {
  std::string sql = "flow in (";
  for (const Flow flow : flows)
    sql.append(sql.back() == '(' ? "'" : ",'").append(to_string(flow)).append("'");
  return sql + ')';
}

template <class Wanted>
std::string flow_where(Wanted wanted) {
  return flow_in(flows_where(wanted));
}

inline std::string has_an_obligation() {
  return flow_where([](const FlowRow& row) { return row.pays_obligation; });
}

/// Of the settlement `t`. One that was rolled back counts if its bank says that it paid; one whose money went
/// back does not.
inline constexpr const char* still_pays = R"((
    compensated_by is null and returned < amount
    and (status not in ('FAILED', 'ROLLED_BACK')
         or exists (select from breaks b where b.settlement_id = t.id and b.state = 'open' and b.kind = 'late_success')
         or (select sum(amount) from payment_facts f where f.settlement_id = t.id and f.kind = 'set_aside') <> 0 is true)
    and not (kind = 'collection' and exists (
      with recursive legs as (
        select id, kind, status from settlement_transactions where parent = t.id union all
        select next.* from legs, lateral (select id, kind, status from settlement_transactions where parent = legs.id offset 0) next)
      select from legs where kind = 'reversal' and status = 'COMPLETED' and not exists (
        select from legs late where kind = 'payout'
          and (exists (select from breaks b where b.settlement_id = late.id and b.state = 'open' and b.kind = 'late_success')
               or (select sum(amount) from payment_facts f where f.settlement_id = late.id and f.kind = 'set_aside') < 0))))))";

}  // namespace settled
