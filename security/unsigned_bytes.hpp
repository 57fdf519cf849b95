#pragma once
#include <string_view>

namespace settled {

/// Returns the bytes of a text as OpenSSL takes them.
inline const unsigned char* unsigned_bytes(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

}  // namespace settled
