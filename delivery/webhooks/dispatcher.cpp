#include "delivery/webhooks/dispatcher.hpp"

#include "security/webhook_signature.hpp"
#include "telemetry/log.hpp"

#include <algorithm>
#include <limits>
#include <set>
#include <utility>

namespace settled {

void WebhookDispatcher::load() {
  const auto records = links_.records();
  std::set<WebhookId> enabled;
  for (Webhook& webhook : store_->enabled_webhooks()) {
    auto audience = links_.audience_of(*records, webhook.participant);
    if (!audience || with_pause(webhook, *records).state == WebhookState::paused) continue;
    enabled.insert(webhook.id);
    Lane& lane = lanes_.try_emplace(webhook.id, line_).first->second;
    lane.choice = {webhook.types, audience->parties};
    lane.audience = std::move(*audience);
    if (lane.webhook.version == webhook.version) continue;
    const auto secrets_of = [this](const std::string& salt) {
      std::vector secrets{webhook_secret(links_.own_key, salt)};
      if (!links_.former_key.empty()) secrets.push_back(webhook_secret(links_.former_key, salt));
      return secrets;
    };
    lane.receiver->set(
        {webhook.url, secrets_of(webhook.salt), secrets_of(webhook.former_salt), webhook.former_ends_at});
    lane.cursor = std::max(lane.cursor, webhook.after_seq);
    lane.due_at = lane.rests_until = 0;
    lane.down = lane.down || (lane.webhook.version == 0 && webhook.failing_since != 0);
    lane.webhook = std::move(webhook);
  }
  std::erase_if(lanes_, [&](const auto& one) { return !enabled.contains(one.first); });
  loaded_with_ = records;
}

// One reading serves each webhook whose cursor is in the page.
void WebhookDispatcher::read_page(std::int64_t after, std::int64_t until) {
  constexpr std::int64_t unstored_max = 20'000;  // events without a delivery that a restart reads again
  const auto events = store_->events(after, until);
  std::vector<DeliveryStore::Share> shares;
  for (auto& [id, lane] : lanes_) {
    if (lane.has_backlog || lane.cursor < after || lane.cursor >= until) continue;
    DeliveryStore::Share share{id};
    for (const LoggedEvent& one : events)
      if (one.seq > lane.cursor && lane.choice.takes(one)) share.events.push_back(&one.event);
    lane.cursor = until;
    lane.has_backlog = !share.events.empty();
    if (lane.has_backlog)
      lane.due_at = 0;
    else if (until - lane.webhook.after_seq < unstored_max)
      continue;
    lane.webhook.after_seq = until;
    shares.push_back(std::move(share));
  }
  if (!shares.empty()) store_->queue(shares, until);
}

// Those that are up to date come first. Of the others, the nearest and the last catch up by a page each.
bool WebhookDispatcher::read_log() {
  constexpr std::int64_t page = 2'000;
  std::set<std::int64_t> cursors;
  for (const auto& [id, lane] : lanes_)
    if (!lane.has_backlog) cursors.insert(lane.cursor);
  if (cursors.empty()) return false;
  const auto end = store_->end_of_log();
  const auto near = cursors.lower_bound(end - page);
  if (near != cursors.end() && *near < end) read_page(*near, end);
  if (near == cursors.begin()) return false;

  const auto nearest = *std::prev(near), last = *cursors.begin();
  read_page(nearest, nearest + page);
  if (last != nearest) read_page(last, last + page);
  return true;
}

void WebhookDispatcher::judge(Lane& lane, const WebhookReceiver::Progress& progress) {
  constexpr int gone = 410, doublings_max = 6;
  const Micros now = links_.clock();
  Webhook& webhook = lane.webhook;
  const bool answers = std::ranges::any_of(progress.tried, &WebhookDelivery::succeeded);
  if (answers && std::exchange(lane.down, false)) {
    // Only what has failed in this outage. Events that it always refuses would bring it down again.
    constexpr Micros call_max = 20 * one_second;
    store_->hurry(webhook.id, webhook.failing_since - call_max, now);
    lane.due_at = 0;
  }
  lane.rests_until = progress.not_before;
  if (const int beyond = progress.failures - WebhookReceiver::failures_max; beyond >= 0) {
    lane.down = true;
    lane.rests_until = std::max(lane.rests_until, now + (one_second << std::min(beyond, doublings_max)));
  }
  // The receiver may have dropped calls.
  if (!std::ranges::all_of(progress.tried, &WebhookDelivery::succeeded)) lane.due_at = 0;

  const Micros since = answers ? 0 : webhook.failing_since == 0 ? now : webhook.failing_since;
  if (std::ranges::count(progress.tried, gone, &WebhookDelivery::status) > 0)
    webhook.state = WebhookState::gone;
  else if (since != 0 && now - since > webhook_patience && progress.failures >= WebhookReceiver::failures_max)
    webhook.state = WebhookState::failed;
  const bool switched_off = webhook.state != WebhookState::enabled;
  if (std::exchange(webhook.failing_since, since) != since || switched_off) store_->record_health(webhook);
  if (!switched_off) return;
  log_warning("webhook_switched_off", {{"webhook", webhook.id.text()},
                                       {"participant", webhook.participant},
                                       {"why", to_string(webhook.state)}});
  lane.rests_until = std::numeric_limits<Micros>::max();
  load_again();
}

void WebhookDispatcher::hand_over(Lane& lane, const std::vector<std::int64_t>& under_way, std::size_t most) {
  const Micros now = links_.clock();
  auto due = store_->pending(lane.webhook.id, under_way, most + 1);
  const auto rest =
      std::find_if(due.begin(), due.begin() + static_cast<std::ptrdiff_t>(std::min(most, due.size())),
                   [now](const WebhookDelivery& one) { return one.due_at > now; });
  lane.due_at = rest == due.end() ? std::numeric_limits<Micros>::max() : rest->due_at;
  lane.has_backlog = lane.due_at <= 0;
  due.erase(rest, due.end());
  if (due.empty()) return;

  std::vector<ClientEvent> events(due.size());
  std::transform(due.begin(), due.end(), events.begin(),
                 [](const WebhookDelivery& one) { return one.event; });
  const auto objects = store_->objects_of(events);
  std::vector<WebhookReceiver::Delivery> calls;
  calls.reserve(due.size());
  for (std::size_t i = 0; i < due.size(); ++i)
    calls.push_back({std::move(due[i]), lane.audience.body_of(events[i], objects[i])});
  lane.receiver->send(std::move(calls));
}

bool WebhookDispatcher::serve(Lane& lane) {
  constexpr std::size_t calls_min = 64, calls_max = 1'024;
  const auto progress = lane.receiver->look();
  if (!progress.tried.empty()) {
    store_->record(lane.webhook.id, progress.tried);
    std::ranges::for_each(progress.tried, links_.on_tried);
    judge(lane, progress);
  }
  // It gets a few times what it has taken since the last round. One that is down gets one call after each
  // rest.
  const std::size_t wanted = lane.down ? 1 : std::clamp(4 * progress.tried.size(), calls_min, calls_max);
  if (links_.clock() >= std::max(lane.due_at, lane.rests_until) && progress.under_way.size() <= wanted / 2)
    hand_over(lane, progress.under_way, wanted - progress.under_way.size());
  return lane.has_backlog && !lane.down && !progress.tried.empty();
}

LogReaders::Place WebhookDispatcher::slowest() const {
  const auto last = std::ranges::min_element(lanes_, {}, [](const auto& one) { return one.second.cursor; });
  if (last == lanes_.end()) return {};
  return {last->second.cursor, last->first.text()};
}

std::chrono::milliseconds WebhookDispatcher::round() {
  if (links_.is_rehearsal) return std::chrono::hours(1);
  using namespace std::chrono_literals;
  try {
    if (loaded_with_ != links_.records()) load();
    bool busy = read_log();
    for (auto& [id, lane] : lanes_) {
      try {
        busy = serve(lane) || busy;
      } catch (const std::exception& e) {
        // Its deliveries stay due in the store, and the others go on.
        log_warning("webhooks_wait", {{"webhook", id.text()}, {"why", e.what()}});
        lane.due_at = 0;
        lane.rests_until = links_.clock() + micros(10s);
      }
    }
    if (const Micros now = links_.steady(); now >= purge_at_) {
      purge_at_ = now + micros(10min);
      if (store_->purge()) purge_at_ = now + micros(200ms);
    }
    in_trouble_ = false;
    links_.on_slowest(slowest());
    return busy ? 10ms : lanes_.empty() ? 200ms : 40ms;
  } catch (const std::exception& e) {
    // A commit may have happened or not. The store knows which.
    if (!std::exchange(in_trouble_, true)) log_warning("webhooks_wait", {{"why", e.what()}});
    lanes_.clear();
    load_again();
    return 1s;
  }
}
}  // namespace settled
