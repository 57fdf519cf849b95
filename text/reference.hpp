// How a setting says where its secret is.
#pragma once
#include <string_view>

namespace settled {

/// "env:NAME", "file:PATH" or "vault:PATH#FIELD".
constexpr bool is_reference(std::string_view text) {
  return text.starts_with("env:") || text.starts_with("file:") || text.starts_with("vault:");
}
}  // namespace settled
