// What the answers of all resources share. The answers themselves are in the resource files.
#pragma once
#include "http/json/json_out.hpp"
#include "http/ticket.hpp"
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
void answer_json(Ticket& ticket, int status, Append append) {
  auto response = json_response(status);
  append(response.body);
  ticket.answer(std::move(response));
}

/// {"data":[…],"next_cursor":…}; `next` is empty at the end.
template <class Items, class Append>
void answer_page(Ticket& ticket, const Items& items, const std::string& next, Append append) {
  answer_json(ticket, 200, [&](std::string& out) { append_page(out, items, next, append); });
}

/// A list of one page. Released clients read its items under `name`, so they stand there, too.
template <class Items, class Append>
void answer_list(Ticket& ticket, std::string_view name, const Items& items, Append append) {
  answer_json(ticket, 200, [&](std::string& out) {
    append_page(out, items, "", append);
    if (name == "data") return;
    const auto begin = out.find('[');
    out.insert(1, json_string(name) + ':' + out.substr(begin, out.rfind(']') + 1 - begin) + ',');
  });
}

/// Answers with the actor's refusal and returns true; false if it did not refuse.
bool refused(Ticket& ticket, const Refusal& refusal);
/// What a request was refused with. Nothing was recorded, unless the database left us in doubt.
Problem refusal_of(const Route& route, Refusal refusal);
Problem nothing_here(Text detail);

/// A file that a browser must not show, whatever it holds. REQUIRES: `name` is an id.
void answer_bytes(Ticket& ticket, const std::string& name, std::string bytes);

/// A payment that failed at once was recorded, and yet no money moved. So the client gets an error, with this
/// id. False: it has not failed, and nothing is answered.
bool failed_at_once(Ticket& ticket, const Settlement& s, const std::string& id);
/// The same, and also for an order that was refused.
bool refused_or_failed(Ticket& ticket, const Submission& submission);
}  // namespace settled
