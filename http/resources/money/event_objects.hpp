// A transfer, and a settlement of the hub, as their GET shows them.
#pragma once
#include "api/access/viewer.hpp"
#include "messages/webhooks.hpp"

namespace settled {

void append_transfer_now(std::string& out, const Settlement& transfer, const Viewer& viewer);
/// `own` is the participant's name at the hub; empty: the house.
void append_hub_status(std::string& out, const HubCaseView& view, const std::string& own, Lang lang);
}  // namespace settled
