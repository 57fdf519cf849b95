// What the answers of all resources share. The answers themselves are in the resource files.
#pragma once
#include "http/json/json_out.hpp"
#include "http/pending_request.hpp"
#include "text/json/json_text.hpp"

#include <string>
#include <string_view>
#include <utility>

namespace settled {

Response json_response(int status);
/// Of an answer that repeats the first one.
void mark_replayed(Response& response);

/// Answers with a body that `append(out)` writes.
template <class Append>
void answer_json(PendingRequest& asker, int status, Append append) {
  auto response = json_response(status);
  append(response.body);
  asker.answer(std::move(response));
}

/// {"data":[…],"next_cursor":…}; `next` is empty at the end.
template <class Items, class Append>
void answer_page(PendingRequest& asker, const Items& items, const std::string& next, Append append) {
  answer_json(asker, 200, [&](std::string& out) { append_page(out, items, next, append); });
}

/// A list of one page. Released clients read its items under `name`, so they stand there, too.
template <class Items, class Append>
void answer_list(PendingRequest& asker, std::string_view name, const Items& items, Append append) {
  answer_json(asker, 200, [&](std::string& out) {
    append_page(out, items, "", append);
    if (name == "data") return;
    const auto begin = out.find('[');
    out.insert(1, json_string(name) + ':' + out.substr(begin, out.rfind(']') + 1 - begin) + ',');
  });
}

/// Answers with the actor's refusal and returns true; false if it did not refuse.
bool refused(PendingRequest& asker, const Refusal& refusal);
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
