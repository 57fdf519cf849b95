#include "delivery/webhooks/receiver.hpp"

#include "config/address.hpp"
#include "security/webhook_signature.hpp"
#include "text/catalogue/webhooks.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <utility>

namespace settled {
namespace {
/// Beyond this, each receiver has one call at a time. So slow ones cannot use up the sockets.
constexpr int webhook_calls_max = 512;

HttpClientSettings settings_for_receivers(bool only_public) {
  // Several receivers may be on one host, and each has its own limit.
  return {.http_to_loopback = !only_public,
          .connect_max = std::chrono::seconds(5),
          .connections_per_host = 100'000,
          .refuses_address = only_public ? is_private : is_link_local};
}
}  // namespace

std::optional<Refusal> check_receiver_url(const std::string& url, bool only_public) {
  const auto refusal = [&](Text why) {
    return Refusal{Errc::invalid_value, "/url", std::move(why),
                   only_public ? say_webhook("a_public_url") : say_webhook("a_url_in_development")};
  };
  const auto without_query = std::string_view(url).substr(0, url.find('?'));
  const auto host = host_in(without_query);
  const bool plain = url.starts_with("http://");
  const auto is_odd = [](char c) { return c <= ' ' || c > '~' || c == '#' || c == '\\'; };
  if ((!plain && !url.starts_with("https://")) || host.empty() || host.find('%') != host.npos ||
      std::ranges::any_of(url, is_odd))
    return refusal(say_webhook("not_a_url"));
  if (without_query.find('@') < without_query.find('/', std::string_view("https://").size()))
    return refusal(say_webhook("url_with_login"));
  if (only_public ? is_private(host) : is_link_local(host))
    return refusal(say_webhook("host_not_public", excerpt(host)));
  if (plain && (only_public || !is_near(host))) return refusal(say_webhook("url_without_tls"));
  return std::nullopt;
}

ReceiverLine::ReceiverLine(bool only_public, Clock wall)
    : clock(std::move(wall)), http(settings_for_receivers(only_public)) {}

void WebhookReceiver::set(Address address) {
  const std::lock_guard lock(mutex_);
  address_ = std::move(address);
  waiting_.clear();  // a test event may have to go first
  progress_.failures = 0;
  progress_.not_before = 0;
}

void WebhookReceiver::send(std::vector<Delivery> calls) {
  const std::lock_guard lock(mutex_);
  std::move(calls.begin(), calls.end(), std::back_inserter(waiting_));
  begin_calls();
}

void WebhookReceiver::close() {
  const std::lock_guard lock(mutex_);
  waiting_.clear();
}

WebhookReceiver::Progress WebhookReceiver::look() {
  const std::lock_guard lock(mutex_);
  Progress now{std::exchange(progress_.tried, {}), calling_, progress_.failures, progress_.not_before};
  for (const Delivery& one : waiting_) now.under_way.push_back(one.delivery.number);
  return now;
}

HttpRequest WebhookReceiver::request_for(Delivery& call, Micros now) const {
  auto secrets = address_.secrets;
  if (now < address_.former_ends_at)
    secrets.insert(secrets.end(), address_.former_secrets.begin(), address_.former_secrets.end());
  HttpRequest request{.method = "POST",
                      .url = address_.url,
                      .headers = {"Content-Type: application/json", "User-Agent: settled"},
                      .body = std::move(call.body)};
  for (auto& [name, value] :
       webhook_headers(call.delivery.event.id.text(), now / one_second, request.body, secrets))
    request.headers.push_back(name.append(": ").append(value));
  return request;
}

void WebhookReceiver::begin_calls() {
  while (!waiting_.empty() && calling_.size() < (line_.calls < webhook_calls_max ? at_once_ : 1)) {
    Delivery call = std::move(waiting_.front());
    waiting_.pop_front();
    const Micros now = line_.clock();
    auto request = request_for(call, now);
    calling_.push_back(call.delivery.number);
    ++line_.calls;
    line_.http.perform(std::move(request),
                       [self = shared_from_this(), delivery = std::move(call.delivery),
                        now](const HttpResponse& answer) { self->answered(delivery, now, answer); });
  }
}

// The status alone counts, also if the body is too long or never ends. The body is not kept.
void WebhookReceiver::answered(WebhookDelivery delivery, Micros began_at, const HttpResponse& answer) {
  constexpr std::chrono::seconds retry_after_max{3'600};
  delivery.status = answer.status;
  delivery.error = answer.status / 100 == 3 ? "redirect" : delivery.succeeded() ? "" : answer.code;
  delivery.took_ms = static_cast<int>(answer.duration.count() / 1'000);
  delivery.tried(began_at);

  const std::lock_guard lock(mutex_);
  --line_.calls;
  std::erase(calling_, delivery.number);
  progress_.failures = delivery.succeeded() ? 0 : progress_.failures + 1;
  at_once_ = std::clamp(delivery.succeeded() ? at_once_ + 1 : at_once_ / 2, at_once_min, at_once_max);
  const bool wants_rest = !delivery.succeeded() && answer.retry_after;
  if (wants_rest)
    progress_.not_before = line_.clock() + micros(std::min(*answer.retry_after, retry_after_max));
  if (wants_rest || progress_.failures >= failures_max) waiting_.clear();
  progress_.tried.push_back(std::move(delivery));
  begin_calls();
}
}  // namespace settled
