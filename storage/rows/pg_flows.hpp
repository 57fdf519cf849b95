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

}  // namespace settled
