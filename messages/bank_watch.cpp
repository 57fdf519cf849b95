#include "messages/bank_watch.hpp"

#include <array>

namespace settled {

std::string_view to_string(ConnectorState state) {
  constexpr std::array<std::string_view, 6> names{"working", "silent",     "recovering",
                                                  "held",    "not_paying", "locked_out"};
  return names.at(static_cast<std::size_t>(state));
}
}  // namespace settled
