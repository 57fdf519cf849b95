// Accounts, as a client may see them.
#pragma once
#include "api/desk.hpp"

namespace settled {

void find_account(const Desk& desk, const RequesterPtr& requester, AccountId id,
                  const std::function<void(const Account&)>& then);

}  // namespace settled
