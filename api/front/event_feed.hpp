// Committed events to many readers. The newest events are read once and kept; who lags further
// behind reads pages of his own, at the speed at which his client takes them. No actors, no clock here: the
// front actor brings pages in and calls `tick`.
#pragma once
#include "messages/views.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace settled {

/// "0-17": the cursor of an event for clients.
inline std::string event_id(int stream, std::int64_t seq) {
  return std::to_string(stream) + '-' + std::to_string(seq);
}

/// The number in "0-17", or in "17".
std::optional<std::int64_t> event_seq_from(std::string_view text);

/// The front's side of one reader.
class EventSink {
 public:
  virtual ~EventSink() = default;
  /// False: the reader is gone.
  virtual bool send(const EventView& event) = 0;
  /// Something that keeps an idle connection open.
  virtual bool keep_alive() = 0;
  /// Bytes that wait for the reader.
  virtual std::size_t buffered() const = 0;
  virtual bool closed() const = 0;
  virtual void close() = 0;
};

class EventFeed {
 public:
  /// Asks for the events after `after`; answered by `page` or `page_failed` with the same reader.
  using ReadPage = std::function<void(std::uint64_t reader, std::int64_t after, int limit, bool with_banks)>;
  explicit EventFeed(ReadPage read_page) : read_page_(std::move(read_page)) {}
  /// Closes the streams. Their readers come back with their cursors.
  ~EventFeed();
  EventFeed(const EventFeed&) = delete;
  EventFeed& operator=(const EventFeed&) = delete;

  /// A reader who has everything up to `after`; `newest` is the end of the log as it is now. Only kinds
  /// that begin with `kind` are told; it may be several beginnings, with commas between them. With
  /// `parties`, only events that one of them may see (EventView::banks). The stream is closed within a second
  /// after `may_read` has become false.
  void open(std::uint64_t reader, std::shared_ptr<EventSink> writer, std::int64_t after, std::int64_t newest,
            std::string kind, std::vector<std::string> parties, std::function<bool()> may_read,
            bool sees_freezes = false);
  void close(std::uint64_t reader);
  /// The reader's client has taken all there was.
  void drained(std::uint64_t reader);
  /// Events up to here are committed. `only_settlements`: those since the last call are of settlements. If no
  /// reader wants these, they are not read: ten open consoles must not cost a busy service anything.
  void committed(std::int64_t last_seq, bool only_settlements = false);
  void page(std::uint64_t reader, const std::vector<EventView>& events);
  void page_failed(std::uint64_t reader);
  /// Once a second: looks for what nobody told us about.
  void tick();
  /// For every idle reader, so that proxies keep the connection.
  void keep_alive();
  std::size_t readers() const { return readers_.size(); }
  /// The last event of the slowest reader.
  std::optional<std::int64_t> slowest() const;

 private:
  static constexpr std::uint64_t tail_reader = 0;
  static constexpr std::size_t tail_events_max = 4096;
  static constexpr std::size_t tail_bytes_max = 8 << 20;
  static constexpr int tail_page = 500;
  static constexpr int own_page = 100;
  /// A client that has this much waiting gets no more until it has taken it. Half of what would cut it.
  static constexpr std::size_t pace_bytes = 128 * 1024;

  struct Frame {
    EventView event;
    EventView for_partners;  // empty if it concerns none
    bool banks_known = false;
    std::size_t bytes() const { return sizeof(Frame) + event.payload.size() + for_partners.payload.size(); }
  };
  struct Reader {
    std::shared_ptr<EventSink> writer;
    std::int64_t after = 0;
    std::string kind;
    std::vector<std::string> parties;
    std::function<bool()> may_read;
    bool reading = false;
    bool wants_settlements = true;
    bool sees_freezes = false;
  };
  static Frame frame_of(const EventView& event, bool with_banks);
  void read_tail();
  /// True if there was nothing for any reader since the end of the tail. Then the tail ends here.
  bool skip_tail();
  void pump_all();
  /// False when the reader is gone.
  bool pump(std::uint64_t id, Reader& reader);
  bool tell(Reader& reader, const Frame& frame);

  ReadPage read_page_;
  std::unordered_map<std::uint64_t, Reader> readers_;
  std::deque<Frame> tail_;
  std::size_t tail_bytes_ = 0;
  std::int64_t tail_end_ = -1;  // the last event that is, or was, in the tail; -1: nobody reads
  std::int64_t known_end_ = 0;
  std::int64_t others_end_ = 0;  // up to here there may be events that are not of settlements
  bool tail_reading_ = false;
  bool tail_with_banks_ = false;  // the page that is being read
};

}  // namespace settled
