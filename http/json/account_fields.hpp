// An account in a request and in an answer.
#pragma once
#include "domain/account.hpp"
#include "http/json/body.hpp"

namespace settled {

Account account_body(Body& in, const NumberPlans& plans);
void account_shape(Shape out, const Account& account);

}  // namespace settled
