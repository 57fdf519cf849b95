// MAILER: tells people by e-mail that work waits for them. No other actor waits for it.
//
// Spawned by   runtime/, detached, because it blocks on the mail server. Only if one is configured.
// Remembers    when it last wrote to each person, and of which items.
// On failure   of the mail server, it raises an alert and tries again after the pause. After its own failure,
//              it waits one pause, and then reminds everybody of all that waits.
#pragma once
#include "domain/clock.hpp"
#include "domain/concerns.hpp"
#include "domain/work/reminders.hpp"
#include "messages/transport/local.hpp"
#include "messages/work.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <functional>

namespace settled {

struct MailerSettings {
  WorkQueueActor work;
  std::function<std::shared_ptr<const Records>()> records;
  Clock clock;
  std::string console_url;
  std::chrono::seconds pause;  // between two messages to one person
  /// Returns why the message was not sent, or an empty text.
  std::function<std::string(const Recipient&, const Reminder&)> send;
  std::function<void(std::vector<Concern>)> on_concerns;
};

struct LookForNews {};
using MailerActor = caf::typed_actor<caf::reacts_to<LookForNews>>;
MailerActor::behavior_type mailer(MailerActor::pointer self, const MailerSettings& settings);

}  // namespace settled
