// What the feed reads from the database, and for whom.
#include "api/front/event_feed.hpp"

#include "http/server_sent_events.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(event_feed_test)

namespace {
struct Client : EventSink {
  bool send(const EventView& event) override {
    received += server_sent_event(event);
    return true;
  }
  bool keep_alive() override { return true; }
  std::size_t buffered() const override { return 0; }
  bool closed() const override { return false; }
  void close() override {}
  std::string received;
};

struct Log {
  std::shared_ptr<Client> read(std::uint64_t reader, const std::string& kind) {
    auto client = std::make_shared<Client>();
    feed.open(reader, client, end(), end(), kind, {}, [] { return true; });
    return client;
  }
  std::int64_t end() const { return static_cast<std::int64_t>(events.size()); }
  /// A commit with one event of each kind.
  void commit(const std::vector<std::string>& kinds) {
    bool only_settlements = true;
    for (const auto& kind : kinds) {
      EventView event;
      event.seq = end() + 1;
      event.kind = kind;
      event.payload = "{}";
      events.push_back(event);
      only_settlements = only_settlements && kind.starts_with("settlement.");
    }
    feed.committed(end(), only_settlements);
  }

  std::vector<EventView> events;
  int pages = 0;
  EventFeed feed{[this](std::uint64_t reader, std::int64_t after, int limit, bool) {
    ++pages;
    std::vector<EventView> page;
    for (const auto& event : events)
      if (event.seq > after && static_cast<int>(page.size()) < limit) page.push_back(event);
    feed.page(reader, page);
  }};
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(events_of_settlements_are_not_read_if_no_reader_wants_them, Log) {
  const auto console = read(1, "action.,account.");
  for (int i = 0; i < 1'000; ++i) commit({"settlement.executing", "settlement.completed"});
  BOOST_TEST(pages == 0);
  commit({"settlement.executing", "action.requested"});
  commit({"settlement.completed"});
  commit({"account.changed"});
  BOOST_TEST(pages == 2);
  BOOST_TEST(console->received.find("event: action.requested") != std::string::npos);
  BOOST_TEST(console->received.find("event: account.changed") != std::string::npos);
  BOOST_TEST(console->received.find("settlement.") == std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(a_reader_of_everything_misses_nothing_beside_one_that_skips, Log) {
  const auto console = read(1, "action.");
  commit({"settlement.executing"});
  const auto all = read(2, "");
  commit({"settlement.completed"});
  commit({"action.requested"});
  BOOST_TEST(all->received.find("event: settlement.completed") != std::string::npos);
  BOOST_TEST(all->received.find("event: action.requested") != std::string::npos);
  BOOST_TEST(console->received.find("event: action.requested") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
