// Sums of money as JSON:
// {"count":209,"amounts":[{"currency":"XOF","amount":"58425175","count":209}],"more":false}
#pragma once
#include "http/json/shape.hpp"
#include "messages/views.hpp"

#include <string>

namespace settled {

/// REQUIRES: there is one row for each currency.
void group_sums_shape(Shape out, const GroupSums& sums);

}  // namespace settled
