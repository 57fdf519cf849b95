#include "apps/settlectl/install/load_run.hpp"

#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/install.hpp"

#include <nlohmann/json.hpp>

#include <atomic>
#include <csignal>
#include <cstdio>
#include <future>
#include <mutex>
#include <random>
#include <thread>

namespace settled::ctl {
namespace {
using namespace std::chrono_literals;
using Steady = std::chrono::steady_clock;
using Seconds = std::chrono::duration<double>;

std::atomic<bool> load_interrupted{false};

/// Runs `work` with each of these clients on a thread of its own, and `meanwhile` here. Throws what they
/// throw.
void in_parallel(const Context& context, std::size_t clients, const std::function<void(ApiClient&)>& work,
                 const std::function<void()>& meanwhile) {
  std::vector<std::future<void>> all;
  for (std::size_t n = 0; n < clients; ++n)
    all.push_back(std::async(std::launch::async, [&] {
      ApiClient client(context);
      work(client);
    }));
  for (auto& one : all) {
    while (one.wait_for(100ms) == std::future_status::timeout) meanwhile();
    one.get();
  }
}

class Sender {
 public:
  explicit Sender(const LoadPlan& plan) : plan_(plan), outcome_{std::vector<LoadTally>(plan.kinds.size())} {}

  void work(ApiClient& client) {
    std::vector<double> weights;
    for (const LoadKind& kind : plan_.kinds) weights.push_back(kind.weight);
    std::discrete_distribution<std::size_t> draw(weights.begin(), weights.end());
    std::mt19937 chance(std::random_device{}());
    for (;;) {
      const auto number = next_++;
      const Seconds due = plan_.rate > 0 ? Seconds(static_cast<double>(number) / plan_.rate) : elapsed();
      if (due >= plan_.duration) return;
      while (elapsed() < due && !load_interrupted)
        std::this_thread::sleep_for(std::min<Seconds>(due - elapsed(), 100ms));
      // A server that falls behind gets a second more, and not all the time that it would need.
      if (elapsed() >= plan_.duration + 1s || load_interrupted) return;
      const auto kind = draw(chance);
      const auto key = run_ + '-' + std::to_string(number);
      const auto answer = client.post(plan_.kinds[kind].path, plan_.kinds[kind].body(key), key);
      note(kind, answer, elapsed() - due, client.url());
      if (answer.status == 0) client.look_again();
      if (answer.transient() && plan_.rate == 0) std::this_thread::sleep_for(20ms);
    }
  }

  void show_progress(bool last) {
    const bool live = is_terminal(2);
    const auto now = elapsed();
    if (!last && now - shown_ < (live ? 200ms : 2000ms)) return;
    shown_ = now;
    const auto line = say_install(
        "load_progress", static_cast<long long>(now.count()), static_cast<long long>(plan_.duration.count()),
        grouped(acknowledged_),
        grouped(static_cast<long long>(static_cast<double>(acknowledged_) / now.count())), grouped(errors_));
    std::fprintf(stderr, "%s%s%s", live ? "\r\033[K" : "", in_own(line).c_str(), live && !last ? "" : "\n");
  }

  LoadOutcome finish() {
    const auto planned = load_interrupted ? elapsed() : plan_.duration;
    outcome_.seconds = std::max(elapsed(), planned).count();
    const auto due = static_cast<long long>(planned.count() * plan_.rate);
    outcome_.unsent = static_cast<std::size_t>(std::max(0LL, due - acknowledged_ - errors_));
    return std::move(outcome_);
  }

 private:
  Seconds elapsed() const { return Steady::now() - began_; }

  void note(std::size_t kind, const Answer& answer, Seconds took, const std::string& url) {
    const auto body = json::parse(answer.body, nullptr, false);
    const std::lock_guard lock(mutex_);
    LoadTally& tally = outcome_.kinds[kind];
    ++tally.sent;
    if (answer.ok()) {
      ++acknowledged_;
      tally.acknowledged.push_back(text(body, "id"));
      tally.answer_ms.push_back(took.count() * 1e3);
      return;
    }
    ++errors_;
    const auto code = answer.status == 0 ? "no_answer" : text(body, "code");
    auto& error = tally.errors[code.empty() ? std::to_string(answer.status) : code];
    if (error.count++ == 0)
      error.example = answer.status == 0 ? url + ": " + answer.error : text(body, "detail");
  }

  const LoadPlan& plan_;
  const std::string run_ = "load" + fresh_key().substr(std::string_view("settlectl").size(), 17);
  const Steady::time_point began_ = Steady::now();
  Seconds shown_{0};
  std::atomic<std::size_t> next_{0};
  std::atomic<long long> acknowledged_{0}, errors_{0};
  std::mutex mutex_;
  LoadOutcome outcome_;
};
}  // namespace

void LoadTally::add(const LoadTally& other) {
  sent += other.sent;
  acknowledged.insert(acknowledged.end(), other.acknowledged.begin(), other.acknowledged.end());
  answer_ms.insert(answer_ms.end(), other.answer_ms.begin(), other.answer_ms.end());
  for (const auto& [code, error] : other.errors) {
    errors[code].count += error.count;
    errors[code].example = error.example;
  }
}

LoadOutcome send_load(const Context& context, const LoadPlan& plan) {
  std::signal(SIGINT, [](int) {
    load_interrupted = true;
    std::signal(SIGINT, SIG_DFL);
  });
  Sender sender(plan);
  in_parallel(
      context, plan.clients, [&](ApiClient& client) { sender.work(client); },
      [&] { sender.show_progress(false); });
  sender.show_progress(true);
  std::signal(SIGINT, SIG_DFL);
  return sender.finish();
}

Bookings follow_bookings(const Context& context, std::vector<std::string> ids, std::size_t clients) {
  Bookings found;
  Progress progress(in_own(say_install("load_checks")));
  const auto all = ids.size();
  std::mutex mutex;
  const auto show = [&](bool last) {
    const std::lock_guard lock(mutex);
    progress.show(found.completed, found.failed + found.missing.size(), all, last);
  };
  for (auto moved = Steady::now(); !ids.empty();) {
    std::vector<std::string> open;
    std::atomic<std::size_t> next{0};
    const auto ask = [&](ApiClient& client) {
      for (std::size_t n = next++; n < ids.size(); n = next++) {
        const auto answer =
            with_patience(context, client, [&] { return client.get("/api/v1/settlements/" + ids[n]); });
        const auto status = answer.status == 404 ? "" : text(parsed(answer, client.url()), "status");
        const std::lock_guard lock(mutex);
        if (status == "COMPLETED")
          ++found.completed;
        else if (status == "FAILED" || status == "ROLLED_BACK")
          ++found.failed;
        else
          (status.empty() ? found.missing : open).push_back(ids[n]);
      }
    };
    in_parallel(context, std::min({clients, ids.size(), std::size_t{8}}), ask, [&] { show(false); });
    if (open.size() < ids.size()) moved = Steady::now();
    ids = std::move(open);
    if (ids.empty() || Steady::now() - moved > std::chrono::seconds(context.timeout_seconds)) break;
    std::this_thread::sleep_for(500ms);
    show(false);
  }
  show(true);
  found.open = ids.size();
  return found;
}

}  // namespace settled::ctl
