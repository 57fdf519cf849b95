#include "domain/rails/connector_hold.hpp"

#include "domain/records/json_fields.hpp"
#include "text/catalogue/decisions.hpp"

namespace settled {
namespace {
void check_hold(const RecordCheck& check) {
  const JsonFields no_fields(check.value, "", {}, check.problems);
  if (const auto hold = connector_hold(check.records, check.name); hold.held())
    check.problems.push_back(
        {Errc::already_held, "",
         say_decision("held_already", check.name, hold.by, clock_time(hold.at), hold.reason)});
}
}  // namespace

const RecordType connector_hold_type{.name = "connector_hold",
                                     .purpose = "a connector over which nothing is sent",
                                     .check = check_hold,
                                     .changed_with = Scope::operations_write,
                                     .at_once = true,
                                     .own_routes = true,
                                     .changed_event = "connector.held",
                                     .removed_event = "connector.released"};

ConnectorHold connector_hold(const Records& records, std::string_view connector) {
  const auto versions = records.history(connector_hold_type.name, connector);
  if (versions.empty()) return {};
  const Record& last = versions.back();
  if (last.removed()) return {.by = {}, .reason = {}, .released_at = last.at};
  return {.by = last.changed_by, .reason = last.reason, .at = last.at};
}
}  // namespace settled
