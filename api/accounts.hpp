// Accounts, as a client may see them.
#pragma once
#include "api/front/front_context.hpp"

namespace settled {

/// `field` has named it, for the refusal.
void find_account(const FrontContext& context, const RequesterPtr& requester, AccountId id,
                  const std::function<void(const Account&)>& then, const char* field = "path:id");

}  // namespace settled
