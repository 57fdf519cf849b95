// consoles: what the open consoles of ten operators cost.
#include "runtime/clock.hpp"
#include "text/time.hpp"
#include "tools/bench/cases.hpp"

#include <httplib.h>

#include <algorithm>
#include <atomic>
#include <future>
#include <list>
#include <thread>
#include <utility>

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
      {{"settlements" + unpaid + "&limit=200", 10}, {"settlements/summary" + unpaid, 10}, outages},
      {{"breaks?state=open&limit=200", 15}},
      {{"invariants", 15},
       {"health/detailed", 5},
       {"accounts?limit=200", 10},
       {"jobs", 30},
       {"settlements?status=PENDING&limit=200", 15}},
      {{"report?since=" + shift, 30},
       {"actions?limit=200", 30},
       {"incidents?state=open", 60},
       {"settlements/summary" + unpaid, 30},
       {"settlements?failure_code=cancelled&finalized_from=" + shift + "&limit=200", 30},
       {"settlements?is_retry=true&created_from=" + shift + "&limit=200", 30}}};
  for (Micros n = 0; Polls & view : views) {
    view.insert(view.end(), {{"connectors", 5},
                             {"actions?limit=200", 30},
                             {"breaks?limit=200", 30},
                             {"held?limit=200", 30},
                             {"unknowns?limit=200", 30},
                             {"dead-letters?limit=200", 30},
                             {"bulk?outcome=pending&limit=200", 30},
                             {"proposals", 30}});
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

/// A console's event stream, for as long as this object lives.
class Stream {
 public:
  explicit Stream(const Server& server)
      : client_("127.0.0.1", server.port()), listens_([this, &server] {
          client_.Get("/api/v1/events?kind=account.,action.,break.,bulk.,connector.,incident.,record.,rules.",
                      {{"X-API-Key", server.api_key()}}, [](const char*, std::size_t) { return true; });
        }) {}
  ~Stream() { client_.stop(); }
  Stream(const Stream&) = delete;
  Stream& operator=(const Stream&) = delete;

 private:
  httplib::Client client_;
  std::jthread listens_;
};

/// The speed of a shared machine changes by much more than 3 % within seconds. So the load never stops, and
/// the consoles are open and closed by turns, for this long each time.
constexpr Micros turn = one_second / 2;

class Consoles {
 public:
  explicit Consoles(const Server& server) : server_(server), web_(server.web()) {}

  /// The turn ends only when the last request is answered, so that all of its cost counts.
  void open_for_a_turn() {
    const Micros began = now_us();
    std::list<Stream> streams;
    while (streams.size() < views_.size()) streams.emplace_back(server_);
    for (Polls& view : views_)
      for (Poll& poll : view) {
        poll.due_in -= last_turn_;
        if (poll.due_in > 0) continue;
        ++asked;
        if (!ask(*web_, poll)) ++refused;
      }
    std::this_thread::sleep_for(std::chrono::microseconds(began + turn - now_us()));
    last_turn_ = now_us() - began;
  }
  int asked = 0, refused = 0;

 private:
  const Server& server_;
  std::unique_ptr<tools::Web> web_;
  std::vector<Polls> views_ = ten_views();
  Micros last_turn_ = 0;
};

struct Work {
  double cpu_s = 0, orders = 0;
  void add(const Work& before, const Work& after) {
    cpu_s += after.cpu_s - before.cpu_s;
    orders += after.orders - before.orders;
  }
  double us_each() const { return cpu_s * 1e6 / std::max(orders, 1.0); }
};

/// The consoles are open for a minute in all, in which each of their lists is read at least once.
Round by_turns(Consoles& consoles, const std::function<Work()>& so_far) {
  Work with, without, before = so_far();
  Random chance(static_cast<std::uint64_t>(now_us()));
  for (Micros open_for = 0; open_for < 60 * one_second; open_for += turn) {
    // By chance, so that a regular job of the server does not always meet the same side.
    const bool open_first = chance.below(2) == 0;
    for (const bool open : {open_first, !open_first}) {
      if (open)
        consoles.open_for_a_turn();
      else
        std::this_thread::sleep_for(std::chrono::microseconds(turn));
      const Work after = so_far();
      (open ? with : without).add(std::exchange(before, after), after);
    }
  }
  return {{"ours", with.us_each()}, {"reference", without.us_each()}};
}
}  // namespace

std::vector<Result> consoles(Lab& lab) {
  std::string broken;
  int asked = 0, refused = 0;
  lab.by_turns = true;
  const auto rounds = lab.rounds([&] {
    lab.drop_databases();  // of the last round
    Stand stand(lab, "consoles");
    Consoles open(stand.server());
    const auto load = stand.load(stand.best_connections(), 3'600);
    auto orders = stand.orders();
    RequestText text(stand.server().api_key(), 0);
    std::atomic<double> taken = 0;
    auto round = std::async(std::launch::async, [&] {
      return by_turns(open, [&] { return Work{stand.server().cpu_s() + lab.cluster().cpu_s(), taken}; });
    });
    const auto traffic = drive(load, orders, text, [&](const Traffic& so_far) {
      taken = static_cast<double>(so_far.acknowledged);
      return round.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
    });
    stand.acknowledged += traffic.acknowledged;
    stand.lost += traffic.lost;
    broken += stand.miscounted();
    asked += open.asked;
    refused += open.refused;
    return round.get();
  });
  auto result = compared("consoles", "us CPU each", rounds);
  result.less_is_better = true;
  result.goal = 1.03;
  result.broken = broken;
  result.note = "http-single with ten open consoles on nine views; reference: without them; " +
                std::to_string(refused) + " of their " + std::to_string(asked) + " requests were refused";
  return {result};
}

}  // namespace settled::bench
