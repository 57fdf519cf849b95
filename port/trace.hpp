// Ids for requests: our own, and the trace id that the client may send (W3C Trace Context).
#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// "req_" and a new id. These ids sort by time.
std::string make_request_id();
/// 32 hexadecimal digits, not all zero.
std::string make_trace_id();
/// Returns the trace id of a `traceparent` header, or nullopt if the header is not well formed.
std::optional<std::string> trace_id_from(std::string_view traceparent);
/// Returns the id of the caller's span in a `traceparent` header. Empty if the header is not well formed.
std::string_view parent_id_from(std::string_view traceparent);

}  // namespace settled
