// What the answers of all resources share. The answers themselves are in the resource files.
#pragma once
#include "http/json/json_out.hpp"
#include "http/pending_request.hpp"
#include "text/json/json_text.hpp"

#include <string>
#include <string_view>
#include <utility>

namespace settled {

struct RecordsFound;

Response json_response(int status);
/// Of an answer that repeats the first one.
void mark_replayed(Response& response);

void answer_json(PendingRequest& asker, int status, std::string json);
void answer_with(PendingRequest& asker, int status, const auto& shape, const auto&... values) {
  answer_json(asker, status, shaped(shape, values...));
}

// Each is empty at the end of a list.
inline std::string cursor_text(const Uuid& next) { return next ? base32(next) : ""; }
inline std::string cursor_text(std::int64_t next) { return next > 0 ? std::to_string(next) : ""; }

/// {"data":[…],"next_cursor":…}
void answer_page(PendingRequest& asker, const auto& items, const auto& next, const auto& shape) {
  answer_with(asker, 200, [&](Shape out) {
    out.list("data", items, shape);
    out.text_or_null("next_cursor", cursor_text(next));
  });
}

/// A page of a list that is in memory as a whole.
template <class Name = Nameless>
void answer_part(PendingRequest& asker, const auto& all, std::int64_t cursor, int limit, const auto& shape,
                 const Name& name_of_item = {}) {
  const auto [first, end, next] = slice_of(all, {cursor, limit}, name_of_item);
  answer_page(asker, std::span(all.begin() + first, all.begin() + end), next, shape);
}
/// The same for a Route::whole_list.
template <class Name = Nameless>
void answer_list(PendingRequest& asker, const auto& all, const auto& shape, const Name& name_of_item = {}) {
  const ListSlice slice = slice_of(all, asker.part, name_of_item);
  const std::ranges::subrange items(std::next(all.begin(), slice.first), std::next(all.begin(), slice.end));
  answer_page(asker, items, slice.next_cursor, shape);
}

/// Answers with the actor's refusal and returns true; false if it did not refuse.
bool refused(PendingRequest& asker, const Refusal& refusal);
/// The same for a change of records. The fields of its refusals become those of the request.
bool refused_by_records(PendingRequest& asker, const RecordsFound& found);
/// What a request was refused with. Nothing was recorded, unless the database left us in doubt.
Problem refusal_of(const Route& route, Refusal refusal);
Problem nothing_here(Text detail);

/// A file that a browser must not show, whatever it holds. REQUIRES: `name` is an id.
void answer_bytes(PendingRequest& asker, const std::string& name, std::string bytes);

/// A payment that failed at once was recorded, and yet no money moved. So the client gets an error, with this
/// id. False: it has not failed, and nothing is answered.
bool failed_at_once(PendingRequest& asker, const Settlement& s, const std::string& id);
/// The same, and also for an order that was refused.
bool refused_or_failed(PendingRequest& asker, const Submission& submission);
}  // namespace settled
