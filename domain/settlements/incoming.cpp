#include "domain/settlements/incoming.hpp"

#include <algorithm>

namespace settled {
std::string incoming_key(std::string_view id_at_rail) {
  auto key = "incoming " + std::string(id_at_rail);
  // A UUID has several spellings. Other ids may differ in nothing but their capitals.
  if (id_at_rail.find_first_not_of("0123456789abcdefABCDEF-") != id_at_rail.npos) return key;
  std::erase(key, '-');
  std::ranges::transform(key, key.begin(), [](unsigned char c) { return std::tolower(c); });
  return key;
}

}  // namespace settled
