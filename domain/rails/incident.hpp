// An incident: one outage of a bank, from the moment in which our circuit breaker pauses payments until the
// bank works again. It has an owner and notes, so that a shift can hand it over. The program opens and closes
// it.
#pragma once
#include "domain/ids.hpp"
#include "domain/sums.hpp"
#include "text/text.hpp"
#include "text/time.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace settled {

struct IncidentTag {
  static constexpr std::string_view prefix = "inc";
};
using IncidentId = Id<IncidentTag>;

struct IncidentNote {
  Micros at = 0;
  std::string by, text;
};

struct Incident {
  IncidentId id;  // none: there is no incident
  std::string connector;
  Micros opened_at = 0, closed_at = 0;  // closed_at 0: it is open
  std::string owner;                    // a person; empty: nobody
  std::int64_t most_in_doubt = 0;       // the most payments that were in doubt at once
  Sums failed;                          // orders of this connector that expired while it was open
  std::vector<IncidentNote> notes;      // the oldest first
  Text cause = {};                      // the latest one
};

}  // namespace settled
