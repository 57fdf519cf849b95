// Who is told by e-mail that work waits, and in which words.
#pragma once
#include "domain/work/work_item.hpp"

#include <chrono>
#include <map>
#include <set>

namespace settled {

struct Recipient {
  Client client;
  std::string address;
  Lang lang = Lang::en;
};
/// Returns the people whose records have an e-mail address.
std::vector<Recipient> recipients_of(const Records& records, Micros now);
/// Returns true for a plain address, which is safe in a header and in a command of SMTP.
bool is_mail_address(std::string_view text);

/// It has counts and a link, and nothing that an item says.
struct Reminder {
  std::string subject, text;
  std::set<std::string> items;  // their ids, which are not sent
};

class Reminders {
 public:
  /// Nobody is told during the first pause, because the process before may have just sent a message.
  Reminders(std::string console_url, std::chrono::seconds pause, Micros now)
      : link_(std::move(console_url) + "/console/todo"), pause_(micros(pause)), started_at_(now) {}

  bool is_paused(const Recipient& to, Micros now) const;
  /// Returns a message if a task waits of which this person has not been told. Notices do not count.
  std::optional<Reminder> due(const Recipient& to, std::span<const WorkItem> work) const;
  /// Begins the next pause. Call it before the message is sent, because one that fails may have arrived.
  void begin_pause(const Recipient& to, Micros now) { people_[to.client.id].tried_at = now; }
  void note_sent(const Recipient& to, Reminder sent) { people_[to.client.id].told = std::move(sent.items); }

 private:
  struct Person {
    Micros tried_at = 0;
    std::set<std::string> told;
  };
  std::string link_;
  Micros pause_, started_at_;
  std::map<std::string, Person> people_;
};

}  // namespace settled
