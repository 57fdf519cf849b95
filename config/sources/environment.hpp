#pragma once
#include <cstdint>
#include <string>
#include <string_view>

namespace settled {

/// Staging rehearses production: it has the same rules, but its banks and its money are not real.
enum class Environment : std::uint8_t { development, production, staging };
std::string_view to_string(Environment environment);

/// True where two people decide, and where what is only safe on a developer's machine is refused.
constexpr bool has_production_rules(Environment environment) {
  return environment != Environment::development;
}
/// "ENVIRONMENT=production refuses: " and `why`.
inline std::string refused_in(Environment environment, const std::string& why) {
  return "ENVIRONMENT=" + std::string(to_string(environment)) + " refuses: " + why;
}

}  // namespace settled
