// consoles: what the open consoles of ten operators cost.
#include "apps/tools/bench/cases.hpp"
#include "runtime/clock.hpp"
#include "text/time.hpp"

#include <httplib.h>

#include <algorithm>
#include <atomic>
#include <list>
#include <thread>

namespace settled::bench {
namespace {
/// A request that a view repeats. Its time runs only while the consoles are open.
struct Poll {
  std::string path;
  Micros every_s = 0, due_in = 0;
};
using Polls = std::vector<Poll>;

/// What ten consoles ask, each on another view (console/src/views). Find repeats nothing, so Banks is there
/// twice.
std::vector<Polls> ten_views() {
  const auto shift = rfc3339(now_us() - 12 * 3'600 * one_second);
  const auto unpaid = "?still_owed=true&finalized_from=" + shift,
             sums = "settlements/summary?created_from=" + shift;
  const Poll outages{"incidents?state=all&limit=200", 60};
  std::vector<Polls> views{
      {outages},
      {outages},
      {{"unknowns?limit=200", 5}},
      {{"fund-locks?limit=200", 5}},
      {{"settlements?limit=200", 10}, {sums, 10}, {sums + "&in_doubt=true", 10}},
      {{"actions?limit=200", 20}, {"actions?state=all&limit=50", 60}},
      {{"settlements" + unpaid + "&limit=200", 10},
       {"settlements/summary" + unpaid, 10},
       outages,
       {"breaks?state=all&limit=200", 60}},
      {{"breaks?state=open&limit=200", 15}},
      {{"invariants", 15}, {"health/detailed", 5}, {"accounts?limit=200", 10}, {"jobs", 30}},
      {{"report?since=" + shift, 30},
       {"actions?limit=200", 30},
       {"incidents?state=open", 60},
       {"settlements/summary" + unpaid, 30},
       {"breaks?state=all&limit=200", 60}}};
  for (Micros n = 0; Polls & view : views) {
    view.insert(view.end(), {{"connectors", 5},
                             {"actions?limit=200", 60},
                             {"breaks?limit=200", 60},
                             {"held?limit=200", 60},
                             {"proposals", 60}});
    for (Poll& poll : view) poll.due_in = poll.every_s * one_second * n / 10;  // not all at the same moment
    ++n;
  }
  return views;
}

/// False if the server refused. After a sum, the console rests as `restAfter` in console/src/store.ts says.
bool ask(tools::Web& web, Poll& poll) {
  const Micros began = now_us();
  const bool answered = web.get("/api/v1/" + poll.path).status == 200;
  const bool sum = poll.path.starts_with("report") || poll.path.starts_with("settlements/summary");
  poll.due_in = std::clamp(sum ? 300 * (now_us() - began) : 0, poll.every_s * one_second, 120 * one_second);
  return answered;
}

class OpenConsole {
 public:
  OpenConsole(const Server& server, Polls& polls, std::atomic<int>& refused)
      : stream_("127.0.0.1", server.port()),
        listens_([this, &server] {
          stream_.set_read_timeout(60);
          stream_.Get("/api/v1/events?kind=account.,action.,break.,connector.,incident.,record.,rules.",
                      {{"X-API-Key", server.api_key()}}, [](const char*, std::size_t) { return true; });
        }),
        asks_([web = server.web(), &polls, &refused](const std::stop_token& stop) {
          for (; !stop.stop_requested(); sleep_ms(100))
            for (Poll& poll : polls) {
              poll.due_in -= one_second / 10;
              if (poll.due_in <= 0 && !ask(*web, poll)) ++refused;
            }
        }) {}
  ~OpenConsole() { stream_.stop(); }
  OpenConsole(const OpenConsole&) = delete;
  OpenConsole& operator=(const OpenConsole&) = delete;

 private:
  httplib::Client stream_;
  std::jthread listens_, asks_;
};
}  // namespace

std::vector<Result> consoles(Lab& lab) {
  Stand stand(lab, "consoles");
  const auto load = stand.load(stand.best_connections(), lab.options.seconds);
  auto orders = stand.orders();
  auto views = ten_views();
  std::atomic<int> refused = 0;
  bool open = false;
  const auto measure = [&](Round& round) {
    std::list<OpenConsole> all;
    while (open && all.size() < views.size()) all.emplace_back(stand.server(), views[all.size()], refused);
    round[open ? "ours" : "reference"] = stand.drive(load, orders).cpu_us;
  };
  // The side that was second in one round is first in the next, because the ledger grows.
  const auto rounds = lab.rounds(
      [&] {
        Round round;
        measure(round);
        open = !open;
        measure(round);
        return round;
      },
      std::max(8, lab.options.rounds));
  auto result = compared("consoles", "us CPU each", rounds);
  result.less_is_better = true;
  result.goal = 1.03;
  result.broken = stand.miscounted();
  result.note = "http-single with ten open consoles on nine views; reference: without them; " +
                std::to_string(refused) + " of their requests were refused";
  return {result};
}

}  // namespace settled::bench
