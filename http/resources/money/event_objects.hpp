// A transfer, and a settlement of the hub, as their GET shows them.
#pragma once
#include "api/access/viewer.hpp"
#include "http/json/shape.hpp"
#include "messages/webhooks.hpp"

namespace settled {

void transfer_now_shape(Shape out, const Settlement& transfer, const Viewer& viewer);
/// `own` is the participant's name at the hub; empty: the house.
void hub_status_shape(Shape out, const HubCaseView& view, const std::string& own, Lang lang);
}  // namespace settled
