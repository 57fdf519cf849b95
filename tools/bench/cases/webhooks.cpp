// webhooks: how many reach one receiver, how soon, and what dead receivers cost.
#include "port/server.hpp"
#include "text/time.hpp"
#include "tools/bench/cases.hpp"
#include "tools/bench/cluster.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <mutex>

namespace settled::bench {
namespace {
/// Notes how old each event is when it arrives. Below /dead it never answers.
class EventCatcher {
 public:
  EventCatcher()
      : port_({.threads = 1, .handle = [this](const settled::Request& request, const Responder& answer) {
                 take(request, answer);
               }}) {
    port_.start();
  }

  std::string url(const char* path) const {
    return fmt::format("http://127.0.0.1:{}/{}", port_.port(), path);
  }

  /// Waits for so many events, and returns their ages in microseconds.
  std::vector<std::int64_t> await(std::uint64_t count) {
    for (const auto until = now_us() + 120 * one_second; now_us() < until; sleep_ms(5))
      if (const std::lock_guard lock(mutex_); ages_.size() >= count) return std::exchange(ages_, {});
    throw std::runtime_error("not all events have arrived");
  }

 private:
  void take(const settled::Request& request, const Responder& answer) {
    constexpr std::string_view member = R"("timestamp":")";
    const std::lock_guard lock(mutex_);
    if (request.path == "/dead") return unanswered_.push_back(answer);
    const auto time = std::string_view(request.body).substr(request.body.find(member) + member.size());
    ages_.push_back(now_us() - time_from(time.substr(0, time.find('"'))).value());
    answer({.status = 204});
  }

  std::mutex mutex_;
  std::vector<std::int64_t> ages_;
  std::vector<Responder> unanswered_;
  settled::Server port_;
};

std::string subscribe(Stand& stand, const std::string& url) {
  return "/api/v1/webhooks/" +
         must(stand.server().web()->post("/api/v1/webhooks", R"({"url":")" + url + "\"}"), 201).text("id");
}

std::vector<Result> to_one_receiver(Lab& lab, EventCatcher& receiver) {
  Stand stand(lab, "webhooks");
  auto orders = stand.orders();
  const auto webhook = subscribe(stand, receiver.url("events"));
  const auto enable = [&](bool on) {
    must(
        stand.server().web()->send(
            "PATCH", webhook, {{"X-API-Key", stand.server().api_key()}, {"Content-Type", "application/json"}},
            fmt::format(R"({{"enabled":{}}})", on)),
        200);
  };
  const auto rounds = lab.rounds([&] {
    Load steady = stand.load(16, 5), burst = stand.load(256, 60);
    steady.rate = 1'000;
    steady.connections_max = 200;
    auto ages = receiver.await(stand.drive(steady, orders).traffic.acknowledged);
    std::sort(ages.begin(), ages.end());

    sleep_ms(500);  // until the last answers are recorded
    enable(false);
    sleep_ms(500);
    burst.stop_after = 30'000;
    const auto run = stand.drive(burst, orders);
    const auto began = now_us();
    enable(true);
    const auto count = static_cast<double>(receiver.await(run.traffic.acknowledged).size());
    return Round{{"reference", run.completed_per_s},
                 {"ours", count * 1e6 / static_cast<double>(now_us() - began)},
                 {"p95", static_cast<double>(ages.at(ages.size() * 95 / 100)) / 1e3}};
  });
  const Result rate{.name = "webhooks",
                    .value = spread_of(column(rounds, "ours")).median,
                    .unit = "events/s",
                    .bar = 2'000,
                    .note = "30,000 events that have waited, over plain HTTP on this machine"};
  auto delay = figure("webhooks.p95", spread_of(column(rounds, "p95")).median, "ms", 250, std::nullopt);
  delay.note = "from the event's own time, which is before its commit, at 1,000 orders a second";
  return {rate, delay};
}

Result beside_dead_receivers(Lab& lab, const EventCatcher& receiver) {
  lab.by_turns = true;
  Stand plain(lab, "no_webhooks"), beside(lab, "dead_webhooks");
  for (int i = 0; i < 100; ++i) subscribe(beside, receiver.url("dead"));
  auto of_plain = plain.orders(), of_beside = beside.orders();
  const auto rate = [&](Stand& stand, Orders& orders) {
    return stand.drive(stand.load(256, lab.options.seconds), orders).completed_per_s;
  };
  auto result = compared("webhooks.dead", "orders/s", lab.rounds([&] {
    return Round{{"reference", rate(plain, of_plain)}, {"ours", rate(beside, of_beside)}};
  }));
  result.bar = 0.9;
  result.note = "100 receivers want each event and never answer; reference: no webhooks";
  result.broken = beside.miscounted();
  return result.settle();
}
}  // namespace

std::vector<Result> webhooks(Lab& lab) {
  EventCatcher receiver;
  auto results = to_one_receiver(lab, receiver);
  results.push_back(beside_dead_receivers(lab, receiver));
  return results;
}
}  // namespace settled::bench
