#include "connectors/bank_files/file_sender.hpp"

#include "connectors/failed_call.hpp"
#include "telemetry/log.hpp"

namespace settled {

void FileSender::tell(const std::vector<FiledPayment>& payments) {
  queue().learn(payments);
  for (const auto& sibling : siblings_)
    for (const FiledPayment& one : payments)
      if (one.settlement->connector == sibling->connector) sibling->queue->learn({one});
  if (!payments.empty()) links_.wake(payments);
}

void FileSender::bar(const std::vector<FiledPayment>& payments) {
  if (payments.empty()) return;
  std::vector<std::string> references;
  references.reserve(payments.size());
  for (const FiledPayment& one : payments) references.push_back(one.settlement->reference);
  store_->bar(payments);
  tell(store_->payments(references));
}

void FileSender::answer(const FileQueue::Requests& requests) {
  std::vector<std::string> asked;
  std::vector<FiledPayment> lost;
  asked.reserve(requests.inquiries.size());
  for (const auto& [payment, done] : requests.inquiries) {
    asked.push_back(payment->reference);
    if (links_.recovering() && !final_status(payment->status))
      lost.push_back({.settlement = payment, .status = FiledStatus::lost});
  }
  std::vector<FiledPayment> stored;
  try {
    bar(requests.withdrawals);
    if (!lost.empty()) store_->bar(lost);
    if (!asked.empty()) stored = store_->payments(asked);
  } catch (const std::exception& e) {
    log_warning("courier_failed", {{"connector", channel_->connector}, {"why", e.what()}});
    for (const auto& [payment, done] : requests.inquiries)
      done({.code = "not_asked", .reached = Reached::held_back, .pause_s = 1});
    return;
  }
  queue().learn(stored);
  std::unordered_map<SettlementId, const FiledPayment*> by_id;
  for (const FiledPayment& one : stored) by_id.emplace(one.settlement->id, &one);
  for (const auto& inquiry : requests.inquiries) queue().answer(inquiry, by_id[inquiry.payment->id]);
}

void FileSender::attempt(std::string_view operation, std::optional<RailAnswer>& trouble,
                         const std::function<void()>& work) {
  const auto fail = [&](const std::string& code, const std::string& why, bool about_us) {
    if (!trouble || trouble->code != code)
      log_warning("courier_failed", {{"connector", channel_->connector}, {"why", why}});
    trouble = RailAnswer{.outcome = Outcome::not_sent,
                         .code = code,
                         .detail = why,
                         .reached = Reached::nowhere,
                         .about_us = about_us};
    channel_->on_call({.connector = channel_->connector,
                       .operation = operation,
                       .outcome = Outcome::not_sent,
                       .code = code});
  };
  try {
    work();
    trouble.reset();
  } catch (const TransportFailure& e) {
    fail(e.code, e.what(), e.cause != TransportFailure::Cause::line);
  } catch (const SecurityError& e) {
    fail("not_signed", e.what(), true);
  } catch (const std::exception& e) {
    // A commit may have happened, so the store is asked again.
    log_warning("courier_failed", {{"connector", channel_->connector}, {"why", e.what()}});
    queue().forget_copies({});
  }
}

bool FileSender::poll_is_due() {
  if (!polling_.is_due(links_.steady())) return false;
  const Micros now = links_.clock();
  if (polling_.hurries() || cannot_poll_ ||
      (within_hours(rules().poll_hours, now).value_or(true) && !links_.is_closed(rules().calendar, now)))
    return true;
  polling_.put_off(links_.steady() + 60 * one_second);
  return false;
}

void FileSender::round(const std::shared_ptr<const FileChannel>& channel) {
  constexpr Micros retry_max = 10 * one_second, follow_ups_every = 2 * one_second;
  constexpr std::chrono::minutes copies_last{10};
  const auto requests = channel->queue->take_requests();
  if (std::exchange(channel_, channel) != channel) {
    queue().forget_copies({});
    writing_.hurry();
    delivery_.hurry();
    polling_.hurry();
  }
  const Micros now = links_.steady();

  siblings_ = links_.siblings(*channel);
  std::vector<std::string> connectors{channel->connector};
  for (const auto& sibling : siblings_) connectors.push_back(sibling->connector);
  store_->speak_for(channel->bank, connectors);
  answer(requests);

  if (channel->format && !links_.sends_stopped() && writing_.is_due(now)) {
    writing_.done(now, retry_max);
    attempt("write", cannot_write_, [&] {
      write_due_files();
      if (now >= follow_ups_at_) {
        write_follow_ups();
        write_instructions();
        follow_ups_at_ = now + follow_ups_every;
      }
      writing_.hurry();
    });
  }
  if (delivery_.is_due(now)) {
    delivery_.done(now, retry_max);
    attempt("upload", cannot_deliver_, [this] { deliver_all(); });
  }
  if (poll_is_due()) {
    polling_.done(now, micros(rules().poll_every));
    attempt("poll", cannot_poll_, [this] { collect(); });
  } else if (!requests.checks.empty()) {
    attempt("health", cannot_poll_, [this] { transport().list(); });
  }
  for (const AccountId account : std::exchange(to_compare_, {})) links_.compare_again(account);
  if (cannot_poll_) polling_.at_the_latest(now + retry_max);

  const auto trouble = cannot_write_ ? cannot_write_ : cannot_deliver_ ? cannot_deliver_ : cannot_poll_;
  queue().set_trouble(trouble);
  for (const auto& done : requests.checks)
    done(trouble ? as_inquiry(*trouble)
                 : RailAnswer{.outcome = Outcome::not_found, .reached = Reached::bank});
  transport().rest();
  if (now - tidied_at_ < micros(copies_last)) return;
  tidied_at_ = now;
  queue().forget_copies(copies_last);
}
}  // namespace settled
