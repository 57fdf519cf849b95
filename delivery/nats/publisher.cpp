#include "delivery/nats/publisher.hpp"

#include "telemetry/log.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/general.hpp"

#include <fmt/format.h>

namespace settled {

void NatsPublisher::load() {
  place_ = store_->place();
  place_.event = std::max(place_.event, config_.first_event - 1);
}

void NatsPublisher::move_to(NatsPlace place) {
  place.event = std::max(place.event, config_.first_event - 1);
  store_->keep(place);
  place_ = place;
}

// NATS drops an id that it has seen of late. After a restored backup, a number stands for another event, so
// the id has the time, too.
NatsMessage NatsPublisher::message_of(EventView event, std::size_t body_max) const {
  NatsMessage message{config_.subject + '.' + event.kind,
                      fmt::format("{}-{}.{}.{}", event.stream, event.seq, event.at, place_.round),
                      body_of_(event)};
  if (message.body.size() <= body_max) return message;
  // It must not hold up the events behind it.
  event.payload = R"({"too_large":true})";
  message.body = body_of_(event);
  return message;
}

bool NatsPublisher::publish_next() {
  constexpr int at_once_max = 1'024;
  if (!stream_) {
    load();
    stream_ = std::make_unique<JetStream>(config_);
  }
  const auto state = stream_->look();
  if (const auto lost = place_.message - state.last_message; lost > 0) {
    log_warning("nats_lost_messages", {{"count", lost}});
    move_to({place_.event - lost, state.last_message, place_.round});
  }
  auto events = store_->events(place_.event, at_once_);
  if (events.empty()) return false;
  const auto last = events.back().seq;
  std::vector<NatsMessage> messages;
  messages.reserve(events.size());
  for (EventView& event : events) messages.push_back(message_of(std::move(event), state.body_max));
  move_to({last, stream_->publish(messages, state.last_message), place_.round});
  return std::ssize(messages) == std::exchange(at_once_, std::min(2 * at_once_, at_once_max));
}

std::chrono::milliseconds NatsPublisher::round() {
  using namespace std::chrono_literals;
  auto pause = 40ms;
  const auto now = std::chrono::steady_clock::now();
  if (stream_ && place_.event >= readers_.end_of_log() && now < look_at_) return pause;
  look_at_ = now + 2s;
  try {
    if (publish_next()) pause = 0ms;
    if (!std::exchange(trouble_, "").empty()) log_info("nats_goes_on");
  } catch (const std::exception& e) {
    if (std::exchange(trouble_, e.what()).empty()) log_warning("nats_waits", {{"why", trouble_}});
    stream_.reset();
    at_once_ = 1;
    pause = 1s;
  }
  readers_.set(LogReaders::nats, {.after = place_.event, .trouble = trouble_});
  return pause;
}

EventsResent NatsPublisher::resend(std::int64_t from) {
  stream_.reset();  // so the next round reads the place again, also if the answer to its commit is lost
  load();
  const auto next = place_.event + 1;
  if (from < config_.first_event || from > next)
    return {.refusal = {Errc::invalid_value, "/from", say_access("nats_not_sent", from),
                        say("from_to", config_.first_event, next)}};
  move_to({from - 1, place_.message, place_.round + 1});
  readers_.set(LogReaders::nats, {.after = place_.event, .trouble = trouble_});
  return {next - from};
}
}  // namespace settled
