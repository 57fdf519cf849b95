// Base 64 with padding (RFC 4648).
#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace settled {

std::string base64_text(std::string_view bytes);
/// Returns nothing if the text is not base 64, or lacks its padding.
std::optional<std::string> bytes_from_base64(std::string_view text);

/// The same with '-' and '_', and without padding, as in tokens.
std::string base64url_text(std::string_view bytes);
std::optional<std::string> bytes_from_base64url(std::string_view text);

}  // namespace settled
