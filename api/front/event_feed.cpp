#include "api/front/event_feed.hpp"

#include "api/access/viewer.hpp"
#include "telemetry/failpoint.hpp"
#include "text/whole_number.hpp"

#include <algorithm>

namespace settled {
namespace {
/// `beginnings` are separated by commas.
template <class Fits>
bool any_beginning(std::string_view beginnings, Fits fits) {
  for (;;) {
    const auto one = beginnings.substr(0, beginnings.find(','));
    if (fits(one)) return true;
    if (one.size() == beginnings.size()) return false;
    beginnings.remove_prefix(one.size() + 1);
  }
}
bool is_of_kind(std::string_view kind, std::string_view beginnings) {
  return any_beginning(beginnings, [&](std::string_view one) { return kind.starts_with(one); });
}
bool wants_settlements(std::string_view beginnings) {
  constexpr std::string_view settlements = "settlement.";
  return any_beginning(beginnings, [&](std::string_view one) {
    return settlements.starts_with(one) || one.starts_with(settlements);
  });
}
}  // namespace

std::optional<std::int64_t> event_seq_from(std::string_view text) {
  if (text.starts_with("0-")) text.remove_prefix(2);
  return text.starts_with('-') ? std::nullopt : whole_number_in<std::int64_t>(text);
}

EventFeed::~EventFeed() {
  for (auto& [id, reader] : readers_) reader.writer->close();
}

EventFeed::Frame EventFeed::frame_of(const EventView& event, bool with_banks) {
  return {event, event.banks.empty() ? EventView() : for_partner(event), with_banks};
}

void EventFeed::open(std::uint64_t id, std::shared_ptr<EventSink> writer, std::int64_t after,
                     std::int64_t newest, std::string kind, std::vector<std::string> parties,
                     std::function<bool()> may_read, bool sees_freezes) {
  if (tail_end_ < 0) tail_end_ = known_end_ = newest;
  known_end_ = std::max(known_end_, newest);
  others_end_ = std::max(others_end_, newest);
  auto& reader = readers_[id];
  const bool settlements = wants_settlements(kind);
  reader = {std::move(writer),   after, std::move(kind), std::move(parties),
            std::move(may_read), false, settlements,     sees_freezes};
  if (!pump(id, reader)) close(id);
  if (known_end_ > tail_end_) read_tail();
}

void EventFeed::close(std::uint64_t id) {
  readers_.erase(id);
  if (!readers_.empty()) return;
  tail_.clear();
  tail_bytes_ = 0;
  tail_end_ = -1;
}

void EventFeed::drained(std::uint64_t id) {
  const auto at = readers_.find(id);
  if (at != readers_.end() && !pump(id, at->second)) close(id);
}

void EventFeed::committed(std::int64_t last_seq, bool only_settlements) {
  known_end_ = std::max(known_end_, last_seq);
  if (!only_settlements) others_end_ = known_end_;
  if (tail_end_ >= 0 && known_end_ > tail_end_ && !skip_tail()) read_tail();
}

bool EventFeed::skip_tail() {
  if (tail_reading_ || others_end_ > tail_end_ ||
      std::any_of(readers_.begin(), readers_.end(),
                  [](const auto& one) { return one.second.wants_settlements; }))
    return false;
  for (auto& [id, reader] : readers_)
    if (reader.after == tail_end_) reader.after = known_end_;
  tail_.clear();
  tail_bytes_ = 0;
  tail_end_ = known_end_;
  return true;
}

void EventFeed::read_tail() {
  if (tail_reading_ || readers_.empty()) return;
  tail_reading_ = true;
  tail_with_banks_ = std::any_of(readers_.begin(), readers_.end(),
                                 [](const auto& one) { return !one.second.parties.empty(); });
  read_page_(tail_reader, tail_end_, tail_page, tail_with_banks_);
}

void EventFeed::page(std::uint64_t id, const std::vector<EventView>& events) {
  if (id == tail_reader) {
    tail_reading_ = false;
    if (tail_end_ < 0) return;  // the last reader has gone meanwhile
    for (const EventView& event : events) {
      if (event.seq <= tail_end_) continue;
      tail_.push_back(frame_of(event, tail_with_banks_));
      tail_bytes_ += tail_.back().bytes();
      tail_end_ = event.seq;
    }
    pump_all();
    while (tail_.size() > tail_events_max || tail_bytes_ > tail_bytes_max) {
      tail_bytes_ -= tail_.front().bytes();
      tail_.pop_front();
    }
    if (!events.empty() && known_end_ > tail_end_ && !skip_tail()) read_tail();
    return;
  }
  const auto at = readers_.find(id);
  if (at == readers_.end()) return;
  Reader& reader = at->second;
  reader.reading = false;
  // What the client cannot take yet is read again when it has taken the rest.
  for (const EventView& event : events) {
    if (event.seq <= reader.after) continue;
    if (reader.writer->buffered() >= pace_bytes) return;
    if (!tell(reader, frame_of(event, !reader.parties.empty()))) return close(id);
  }
  if (!events.empty() && !pump(id, reader)) close(id);
}

void EventFeed::page_failed(std::uint64_t id) {
  // The next tick asks again.
  if (id == tail_reader) tail_reading_ = false;
  const auto at = readers_.find(id);
  if (at != readers_.end()) at->second.reading = false;
}

bool EventFeed::tell(Reader& reader, const Frame& frame) {
  // A stream that cannot be written to is closed; its client comes again with its own cursor.
  if (failpoint_fails("before_publish")) return false;
  const bool wanted =
      is_of_kind(frame.event.kind, reader.kind) && (reader.parties.empty() || !is_private(frame.event));
  const bool own = reader.parties.empty() ||
                   std::any_of(reader.parties.begin(), reader.parties.end(), [&](const std::string& party) {
                     return frame.event.banks.find(' ' + party + ' ') != std::string::npos;
                   });
  const EventView& event = reader.parties.empty() ? frame.event : frame.for_partners;
  const bool open =
      !wanted || !own ||
      (reader.sees_freezes ? reader.writer->send(event) : reader.writer->send(without_freeze(event)));
  if (failpoint_fails("after_publish_before_cursor")) return false;
  reader.after = frame.event.seq;
  return open;
}

bool EventFeed::pump(std::uint64_t id, Reader& reader) {
  if (reader.writer->closed()) return false;
  while (!reader.reading && reader.after < tail_end_ && reader.writer->buffered() < pace_bytes) {
    const auto frame = std::upper_bound(tail_.begin(), tail_.end(), reader.after,
                                        [](std::int64_t seq, const Frame& f) { return seq < f.event.seq; });
    // The log has no gaps: without the very next event in the tail, the reader is behind it.
    if (frame != tail_.end() && frame->event.seq == reader.after + 1 &&
        (reader.parties.empty() || frame->banks_known)) {
      if (!tell(reader, *frame)) return false;
    } else {
      reader.reading = true;
      read_page_(id, reader.after, own_page, !reader.parties.empty());
    }
  }
  return true;
}

void EventFeed::pump_all() {
  std::vector<std::uint64_t> gone;
  for (auto& [id, reader] : readers_)
    if (!pump(id, reader)) gone.push_back(id);
  for (const auto id : gone) close(id);
}

void EventFeed::tick() {
  std::vector<std::uint64_t> barred;
  for (const auto& [id, reader] : readers_)
    if (!reader.may_read()) barred.push_back(id);
  for (const auto id : barred) {
    readers_.at(id).writer->close();
    close(id);
  }
  if (readers_.empty()) return;
  pump_all();
  read_tail();
}

std::optional<std::int64_t> EventFeed::slowest() const {
  const auto last = std::ranges::min_element(readers_, {}, [](const auto& one) { return one.second.after; });
  return last == readers_.end() ? std::nullopt : std::optional(last->second.after);
}

void EventFeed::keep_alive() {
  std::vector<std::uint64_t> gone;
  for (auto& [id, reader] : readers_)
    if (reader.writer->buffered() == 0 && !reader.writer->keep_alive()) gone.push_back(id);
  for (const auto id : gone) close(id);
}

}  // namespace settled
