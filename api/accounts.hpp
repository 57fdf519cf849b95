// Accounts, as a client may see them.
#pragma once
#include "api/front/desk.hpp"

namespace settled {

/// `field` has named it, for the refusal.
void find_account(const Desk& desk, const RequesterPtr& requester, AccountId id,
                  const std::function<void(const Account&)>& then, const char* field = "path:id");

}  // namespace settled
