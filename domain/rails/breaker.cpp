#include "domain/rails/breaker.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace settled {
std::string_view to_string(BreakerState state) {
  constexpr std::array<std::string_view, 3> names{"CLOSED", "OPEN", "HALF_OPEN"};
  return names.at(static_cast<std::size_t>(state));
}

std::chrono::milliseconds BreakerSettings::question_pause() const {
  if (question_timeout.count() > 0) return question_timeout;
  return std::max(std::chrono::milliseconds(1), timeout / 6);
}

std::chrono::milliseconds BreakerSettings::remembers() const {
  return std::max<std::chrono::milliseconds>(std::chrono::minutes(10), 3 * timeout);
}

std::vector<std::string> BreakerSettings::problems() const {
  std::vector<std::string> wrong;
  if (failure_threshold < 1) wrong.emplace_back("failure_threshold must be at least 1");
  if (success_threshold < 1) wrong.emplace_back("success_threshold must be at least 1");
  if (timeout.count() < 1) wrong.emplace_back("timeout must be at least 1 ms");
  if (half_open_max_calls < 1) wrong.emplace_back("half_open_max_calls must be at least 1");
  if (payments_max < 1) wrong.emplace_back("payments_max must be at least 1");
  return wrong;
}

Breaker::Breaker(const BreakerSettings& settings) : settings_(settings), window_(settings.payments_max) {}

void Breaker::resume(BreakerState state, Time now) {
  if (state == BreakerState::CLOSED) return;
  open(now);
  was_away_ = true;
  payment_failed_at_ = now;
  ask_at_once(now);
  if (state == BreakerState::HALF_OPEN) half_open();
}

void Breaker::reset() {
  Breaker closed(settings_);
  closed.generation_ = generation_;
  closed.under_way_ = under_way_;
  closed.heard_at_ = heard_at_;
  *this = closed;
}

void Breaker::change(const BreakerSettings& settings) {
  settings_ = settings;
  window_ = std::min(window_, settings.payments_max);
}

void Breaker::open(Time now) {
  if (state_ == BreakerState::CLOSED) opened_at_ = now;
  state_ = BreakerState::OPEN;
  ++generation_;
  failures_ = silences_ = under_way_ = 0;
  answers_ = false;
  next_question_ = now + settings_.question_pause();
}

void Breaker::half_open() {
  state_ = BreakerState::HALF_OPEN;
  ++generation_;
  failures_ = silences_ = under_way_ = verdicts_ = 0;
  window_ = 1;
}

int Breaker::room(Time now) {
  if (state_ == BreakerState::OPEN) {
    if (settings_.answers_questions || now < payment_failed_at_ + settings_.timeout) return 0;
    half_open();
  }
  const bool quiet = under_way_ >= settings_.failure_threshold && now - heard_at_ > settings_.quiet_max;
  if (quiet) return 0;
  const int most =
      state_ == BreakerState::HALF_OPEN ? std::min(window_, settings_.half_open_max_calls) : window_;
  return std::max(0, most - under_way_);
}

std::optional<BreakerTicket> Breaker::may_call(Time now, CallKind kind) {
  if (kind == CallKind::payment) {
    if (room(now) == 0) return std::nullopt;
    if (under_way_++ == 0) heard_at_ = now;
  } else if (state_ == BreakerState::OPEN) {
    if (!answers_ && now < next_question_) return std::nullopt;
    if (now >= next_question_) next_question_ = now + settings_.question_pause();
  }
  return BreakerTicket{generation_, kind};
}

void Breaker::succeeded(BreakerTicket ticket, Time now) {
  if (ticket.generation != generation_) return;
  silences_ = 0;
  if (ticket.kind == CallKind::question) {
    if (state_ != BreakerState::OPEN) return;
    answers_ = true;
    takes_no_payment_ = !was_away_;
    const auto payments_from = payment_failed_at_ + settings_.timeout;
    if (was_away_ || now >= payments_from)
      half_open();
    else
      next_question_ = payments_from;  // the answer to this inquiry will allow a payment
    return;
  }
  --under_way_;
  heard_at_ = now;
  failures_ = 0;
  takes_no_payment_ = false;
  window_ = std::min(window_ + 1, settings_.payments_max);
  if (state_ == BreakerState::HALF_OPEN && ++verdicts_ >= settings_.success_threshold)
    state_ = BreakerState::CLOSED;
}

void Breaker::failed(BreakerTicket ticket, Time now, Blame blame) {
  if (ticket.generation != generation_) return;
  // Without an answered payment in HALF_OPEN, nothing shows that the bank is better than this payment.
  const bool first_trial =
      ticket.kind == CallKind::payment && state_ == BreakerState::HALF_OPEN && verdicts_ == 0;
  if (blame == Blame::payment && !first_trial) return abandoned(ticket);
  if (ticket.kind == CallKind::question) {
    const int threshold =
        settings_.question_threshold > 0 ? settings_.question_threshold : settings_.failure_threshold;
    if (state_ != BreakerState::OPEN && ++silences_ < threshold) return;
    was_away_ = true;
    excusable_ = takes_no_payment_ = false;
    return open(now);
  }
  --under_way_;
  // In HALF_OPEN one failure is enough: the bank has not recovered.
  if (state_ == BreakerState::CLOSED && ++failures_ < settings_.failure_threshold) return;
  payment_failed_at_ = now;
  was_away_ = false;
  excusable_ = blame != Blame::bank;
  open(now);
}

void Breaker::try_another(Time now) {
  if (state_ != BreakerState::OPEN || !std::exchange(excusable_, false)) return;
  payment_failed_at_ = now - settings_.timeout;
  ask_at_once(now);
}

void Breaker::abandoned(BreakerTicket ticket) {
  if (ticket.generation == generation_ && ticket.kind == CallKind::payment) --under_way_;
}
}  // namespace settled
