#include "tools/sandbox/callbacks.hpp"

#include <curl/curl.h>

#include <memory>

namespace settled::sandbox {
namespace {
using namespace std::chrono_literals;

/// An operator calls back when its customer has read the message on the phone, and not before its own answer.
constexpr auto usual_delay = 20ms;

bool on_this_machine(const std::string& url) { return url.starts_with("http://127.0.0.1:"); }
std::size_t ignore(const char*, std::size_t one, std::size_t count, void*) { return one * count; }
}  // namespace

Callbacks::Callbacks(FaultBook& faults) : faults_(faults), sender_([this] { send_all(); }) {}

Callbacks::~Callbacks() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_all();
  sender_.join();
}

void Callbacks::add(const std::string& operator_code, std::string url, std::string body) {
  if (!on_this_machine(url)) return;
  const auto decision = faults_.decide(Operation::CALLBACK, operator_code);
  if (decision.fault && decision.fault->kind == FaultKind::drop_before) return;
  const auto when = Clock::now() + usual_delay + decision.delay;
  const Message message{std::move(url), std::move(body)};
  {
    const std::lock_guard lock(mutex_);
    due_.emplace(when, message);
    if (decision.fault && decision.fault->kind == FaultKind::duplicate)
      due_.emplace(when + usual_delay, message);
  }
  changed_.notify_all();
}

void Callbacks::send_all() {
  const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> easy(curl_easy_init(), &curl_easy_cleanup);
  const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers(
      curl_slist_append(nullptr, "Content-Type: application/json"), &curl_slist_free_all);
  curl_easy_setopt(easy.get(), CURLOPT_PROXY, "");
  curl_easy_setopt(easy.get(), CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(easy.get(), CURLOPT_TIMEOUT_MS, 2'000L);
  curl_easy_setopt(easy.get(), CURLOPT_HTTPHEADER, headers.get());
  curl_easy_setopt(easy.get(), CURLOPT_WRITEFUNCTION, &ignore);
  std::unique_lock lock(mutex_);
  while (!stopping_) {
    if (due_.empty()) {
      changed_.wait(lock);
      continue;
    }
    if (const auto when = due_.begin()->first; when > Clock::now()) {
      changed_.wait_until(lock, when);
      continue;
    }
    const Message message = std::move(due_.extract(due_.begin()).mapped());
    lock.unlock();
    curl_easy_setopt(easy.get(), CURLOPT_URL, message.url.c_str());
    curl_easy_setopt(easy.get(), CURLOPT_POSTFIELDS, message.body.c_str());
    curl_easy_perform(easy.get());  // whatever comes of it: operators do not try again
    lock.lock();
  }
}
}  // namespace settled::sandbox
