#include "actors/work/mailer.hpp"

#include "actors/blocking_asker.hpp"
#include "text/catalogue/house/work.hpp"

namespace settled {
namespace {
class Mailer {
 public:
  explicit Mailer(const MailerSettings& settings)
      : settings_(settings), reminders_(settings.console_url, settings.pause, settings.clock()) {}

  /// Throws if the work queue does not answer.
  void remind(BlockingAsker& asker) {
    std::map<std::string, WorkFound> queues;  // by participant
    std::map<std::string, Text> failures;
    for (const Recipient& to : recipients_of(*settings_.records(), settings_.clock())) {
      if (!reminders_.is_paused(to, settings_.clock())) {
        const auto [queue, is_new] = queues.try_emplace(to.client.only_owner());
        if (is_new) queue->second = asker.ask<WorkFound>(settings_.work, ReadWork{queue->first});
        tell(to, queue->second);
      }
      if (const auto failed = failures_.find(to.client.id); failed != failures_.end())
        failures.insert(*failed);
    }
    failures_ = std::move(failures);
    std::vector<Concern> concerns;
    if (!failures_.empty())
      concerns.push_back(
          {ConcernKind::delivery, "mail", failures_.begin()->second, 0, std::ssize(failures_)});
    settings_.on_concerns(std::move(concerns));
  }

 private:
  void tell(const Recipient& to, const WorkFound& work) {
    auto reminder = reminders_.due(to, work.items);
    if (!reminder) return;
    reminders_.begin_pause(to, settings_.clock());
    if (const auto why = settings_.send(to, *reminder); !why.empty()) {
      failures_[to.client.id] = say_work("mail_not_sent", to.client.id + ": " + why);
      return;
    }
    failures_.erase(to.client.id);
    reminders_.note_sent(to, std::move(*reminder));
  }

  const MailerSettings settings_;
  Reminders reminders_;
  std::map<std::string, Text> failures_;  // of the last message to each person
};
}  // namespace

MailerActor::behavior_type mailer(MailerActor::pointer self, const MailerSettings& settings) {
  const auto every = std::min(settings.pause, std::chrono::seconds(30));
  self->delayed_send(self, every, LookForNews{});
  return {[self, every, state = std::make_shared<Mailer>(settings)](const LookForNews&) {
    try {
      BlockingAsker asker(self->system());
      state->remind(asker);
    } catch (const std::runtime_error&) {
      // The next look asks again.
    }
    self->delayed_send(self, every, LookForNews{});
  }};
}

}  // namespace settled
