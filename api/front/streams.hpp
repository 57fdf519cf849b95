// Streams that stay open: their number has a limit, and each ends with the right of its client.
#pragma once
#include "api/access/key_ring.hpp"
#include "api/front/front_context.hpp"

namespace settled {

/// A place among the open streams, which is free again when the last copy is gone. That must happen on the
/// front actor's thread. Null: there is none, and the requester was declined.
std::shared_ptr<void> take_stream_place(const FrontContext& context, Requester& requester);

/// What a front calls, from any thread.
struct StreamSignals {
  std::uint64_t reader = 0;
  std::function<void()> drained, closed;
};
/// Keeps the place until `closed` is called.
StreamSignals keep_stream_place(const FrontContext& context, std::shared_ptr<void> place);
/// True as long as the key or token is valid, has the scope, and sees what the viewer sees. From any thread.
std::function<bool()> while_allowed(const FrontContext& context, const Credential& shown, Scope scope,
                                    const Viewer& viewer);

struct EventsWanted {
  std::optional<std::int64_t> after;  // nothing: from now on
  std::string after_from;             // where it was named, for a refusal
  std::string kind;                   // beginnings, with commas between them
  Credential shown;                   // of the client
};
/// Sends the committed events that the client may see to the sink that `open` makes.
void follow_events(const FrontContext& context, const RequesterPtr& requester, const EventsWanted& wanted,
                   const std::function<std::shared_ptr<EventSink>(const StreamSignals&)>& open);

}  // namespace settled
