// The events of a settlement of the hub. They follow from what a write has changed, so a write that is
// repeated has none.
#pragma once
#include "domain/hub/hub_settlement.hpp"
#include "text/json/json_text.hpp"

#include <optional>
#include <string>
#include <vector>

namespace settled {

struct HubEvent {
  std::string kind;    // "hub.settled"
  JsonObject payload;  // the store adds its number
  std::optional<HubNotice> notice = {};
  bool conflict = false;  // the notice contradicts an earlier one with the same reference
};

/// For a new notice. `earlier` are the notices that its settlement had before.
HubEvent event_of_notice(const HubNotice& notice, const std::vector<HubNotice>& earlier);
/// For a notice that is not kept, because `standing`, a notice of another settlement, has its reference.
HubEvent event_of_taken_reference(HubNotice notice, const HubNotice& standing);
/// For new verdicts on notices that `before` has, and for new facts.
std::vector<HubEvent> events_between(const HubCase& before, const HubCase& after, const HubPolicy& policy);

}  // namespace settled
