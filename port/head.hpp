// Checks the head of a request on the raw bytes, before any library reads them. Refuses all that two programs
// could read in two ways. Otherwise an attacker could hide a second request from a gateway in front of us.
#pragma once
#include "port/exchange.hpp"
#include "port/limits.hpp"
#include "text/text.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace settled {

struct HeadRefusal {
  int status = 400;
  Text detail;
};

/// Looks for the end of a head in bytes that arrive in pieces.
class HeadScanner {
 public:
  /// Returns the size of the head with its empty line, or 0 if the head is not complete. Sets `refusal` if
  /// the bytes cannot be a head. REQUIRES: `bytes` starts at the request line, and only grows between calls.
  std::size_t end_of_head(std::string_view bytes, std::optional<HeadRefusal>& refusal);

 private:
  std::size_t seen_ = 0;
};

struct Head {
  Request request;
  std::optional<std::uint64_t> content_length;
  bool chunked = false;
  bool expects_continue = false;
  bool keep_alive = true;
  bool reads_chunks = true;  // not in HTTP/1.0
};

/// For the answer to a head that cannot be read: a request with only its Accept-Language.
Request language_of(std::string_view bytes);

/// Reads a complete head. Refuses it if there is any doubt about where the request ends.
std::optional<HeadRefusal> read_head(std::string_view bytes, const HttpLimits& limits, Head& head);

}  // namespace settled
