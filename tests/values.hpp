// What tests of several folders share: a currency, and how Boost.Test prints an outcome.
#pragma once
#include "domain/rails/rail.hpp"

#include <ostream>

namespace settled {
inline std::ostream& operator<<(std::ostream& out, Outcome outcome) { return out << to_string(outcome); }

namespace tests {
inline const Currency xof = *currency_from("XOF");
}
}  // namespace settled
