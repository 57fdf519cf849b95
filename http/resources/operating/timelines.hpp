// The timeline of a settlement or an account: its events, oldest first.
#pragma once
#include "http/call.hpp"
#include "http/tasks.hpp"

namespace settled {

Task ask_timeline(Call& call, const Query& query, Uuid subject);
void answer_timeline(PendingRequest& asker, const EventPage& page);

template <class Id>
Task read_timeline(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  const auto id = id_in_path<Id>(call);
  if (!query || !id) return {};
  return ask_timeline(call, *query, id->uuid);
}

}  // namespace settled
