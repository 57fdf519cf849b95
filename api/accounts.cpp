#include "api/accounts.hpp"

#include "text/catalogue/accounts.hpp"

namespace settled {

void find_account(const FrontContext& context, const RequesterPtr& requester, AccountId id,
                  const std::function<void(const Account&)>& then, const char* field) {
  context.ask<AccountPage>(&FrontActors::reader, ReadAccount{id}, requester,
                           [then, field](Requester& asker, const AccountPage& found) {
                             if (found.items.empty() || !sees(asker.viewer, found.items.front()))
                               return asker.decline({Errc::not_found, field, say_account("no_such_account")});
                             then(found.items.front());
                           });
}

}  // namespace settled
