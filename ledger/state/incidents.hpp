// Open incidents: outages of banks. A connector has at most one. They count the payments in doubt and the
// orders that expire while they are open.
#pragma once
#include "domain/clock.hpp"
#include "ledger/state/ledger_core.hpp"
#include "messages/bank_watch.hpp"

#include <string>
#include <unordered_map>
#include <vector>

namespace settled {

class Incidents {
 public:
  explicit Incidents(std::vector<Incident> open);

  bool open_for(const std::string& connector) const { return open_.contains(connector); }

  /// `id` is for a new incident; `in_doubt` payments of the connector are then in doubt.
  IncidentFound report(const ReportConnector& report, const Ids& id, std::int64_t in_doubt, Micros now,
                       LedgerCore& core, LedgerBatch& batch);
  IncidentFound change(const ChangeIncident& request, Micros now, LedgerCore& core, LedgerBatch& batch);
  /// A payment in flight when the ledger was loaded.
  void count_doubt(const Settlement& s);
  /// A settlement has taken a step. Its own event is in the batch.
  void count_step(const Settlement& before, const Settlement& after, LedgerBatch& batch) {
    if (!open_.empty()) count_known_step(before, after, batch);
  }

 private:
  struct Open {
    Incident incident;
    std::int64_t in_doubt = 0;  // now
  };
  void count_known_step(const Settlement& before, const Settlement& after, LedgerBatch& batch);

  std::unordered_map<std::string, Open> open_;  // by connector
};

}  // namespace settled
