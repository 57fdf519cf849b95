// Answers: settlements, receipts, accounts, entries and events as JSON. Amounts are decimal text.
#pragma once
#include "api/access/viewer.hpp"
#include "api/front/event_feed.hpp"
#include "domain/sums.hpp"
#include "http/problem.hpp"
#include "messages/actors.hpp"

#include <string>

namespace settled {

/// The answer to a submission: a function of the first commit and the language alone, so that a replay is
/// equal byte for byte whatever has happened since.
void append_receipt(std::string& out, const Settlement& view, Lang lang);
/// The failure's members as an object. REQUIRES: it has failed.
void append_failure_object(std::string& out, const Settlement& view, Lang lang);
void append_receipt(std::string& out, const Settlement& view, const Viewer& viewer);
/// The settlement as it stands.
void append_settlement(std::string& out, const Settlement& view, const Viewer& viewer,
                       const Aftermath& after = {});
void append_entry(std::string& out, const EntryView& entry, Currency currency);
void append_event(std::string& out, const EventView& event);
/// {"count":209, "amounts":[…], "more":false}, as an object without its closing brace, so that members can
/// follow.
void append_sums(std::string& out, const Sums& sums);
void append_health(std::string& out, const HealthReport& report, bool detailed);
/// Opens {"data":[ … and closes with next_cursor (null when empty).
template <class Items, class Append>
void append_page(std::string& out, const Items& items, std::string_view next, Append append);
void append_page_end(std::string& out, std::string_view next);

template <class Items, class Append>
void append_page(std::string& out, const Items& items, std::string_view next, Append append) {
  out += "{\"data\":[";
  bool first = true;
  for (const auto& item : items) {
    if (!first) out += ',';
    first = false;
    append(out, item);
  }
  append_page_end(out, next);
}

}  // namespace settled
