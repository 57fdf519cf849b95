#include "domain/work/reminders.hpp"

#include "domain/records/json_fields.hpp"
#include "text/catalogue/house/work.hpp"

#include <algorithm>

namespace settled {

bool is_mail_address(std::string_view text) {
  constexpr std::size_t longest = 254;
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view(".-_+'@").find(c) != std::string_view::npos;
  };
  return text.size() <= longest && std::ranges::count(text, '@') == 1 && !text.starts_with('@') &&
         !text.ends_with('@') && std::ranges::all_of(text, is_plain);
}

std::vector<Recipient> recipients_of(const Records& records, Micros now) {
  std::vector<Recipient> all;
  for (const Record* record : records.in_force(client_type.name, now)) {
    const auto value = json_value_from(record->value).value_or(JsonValue{});
    auto client = value.member("email") ? client_from(records, record->name, now) : std::nullopt;
    if (!client || !client->person || !is_mail_address(text_of(value, "email"))) continue;
    client->acting = Caller::a_person(client->id);
    all.push_back({std::move(*client), text_of(value, "email"),
                   text_of(value, "language") == to_string(Lang::fr) ? Lang::fr : Lang::en});
  }
  return all;
}

bool Reminders::is_paused(const Recipient& to, Micros now) const {
  const auto person = people_.find(to.client.id);
  return now < (person == people_.end() ? started_at_ : person->second.tried_at) + pause_;
}

std::optional<Reminder> Reminders::due(const Recipient& to, std::span<const WorkItem> work) const {
  Reminder reminder;
  std::map<WorkKind, int> counts;
  for (const WorkItem& item : work) {
    if (item.kind == WorkKind::notice || !is_task_of(item, to.client)) continue;
    ++counts[item.kind];
    // A record keeps its name, so the time tells a new request from an earlier one.
    reminder.items.insert(item.id + ' ' + std::to_string(item.kind == WorkKind::approval ? item.since : 0));
  }
  const auto person = people_.find(to.client.id);
  if (reminder.items.empty() ||
      (person != people_.end() && std::ranges::includes(person->second.told, reminder.items)))
    return std::nullopt;
  std::string lines;
  for (const auto& [kind, count] : counts)
    lines += "- " + row_of(kind).plural.in(to.lang) + " (" + std::to_string(count) + ")\n";
  reminder.subject = say_work("mail_subject", reminder.items.size()).in(to.lang);
  reminder.text = say_work("mail_body", lines, link_).in(to.lang);
  return reminder;
}

}  // namespace settled
