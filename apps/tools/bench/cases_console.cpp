// consoles: what the open consoles of ten operators cost.
#include "apps/tools/bench/cases.hpp"

#include <httplib.h>

#include <list>
#include <thread>

namespace settled::bench {
namespace {
/// Asks what the first view of the console asks (console/src/feed.ts), as often as it does. `phase` is the
/// tenth of a second at which it begins: ten consoles do not ask at the same moment.
class OpenConsole {
 public:
  OpenConsole(const Server& server, int phase)
      : stream_("127.0.0.1", server.port()),
        listens_([this, &server] {
          stream_.set_read_timeout(60);
          stream_.Get("/api/v1/events?kind=account.,action.,break.,connector.,incident.,record.,rules.",
                      {{"X-API-Key", server.api_key()}}, [](const char*, std::size_t) { return true; });
        }),
        asks_([web = server.web(), phase](const std::stop_token& stop) {
          for (int tenth = 0; !stop.stop_requested(); ++tenth, sleep_ms(100)) {
            if (tenth % 50 == phase) web->get("/api/v1/connectors");
            if (tenth % 600 != phase * 12) continue;
            for (const char* list : {"actions?limit=200", "breaks?limit=200", "held?limit=200", "proposals",
                                     "incidents?state=all&limit=200"})
              web->get(std::string("/api/v1/") + list);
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
  bool open = false;
  const auto measure = [&](Round& round) {
    std::list<OpenConsole> all;
    while (open && all.size() < 10) all.emplace_back(stand.server(), 5 * static_cast<int>(all.size()));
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
  result.note = "http-single with ten open consoles; reference: without them";
  return {result};
}

}  // namespace settled::bench
