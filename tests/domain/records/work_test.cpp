#include "text/catalogue/house/work.hpp"

#include "domain/work/items.hpp"
#include "domain/work/reminders.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(work_test)

namespace {
constexpr Micros ten_minutes = 600'000'000;

Recipient officer() {
  Client client{.id = "awa", .bank = "", .dfsp = "", .scopes = {}, .person = true};
  client.scopes.add(Scope::operations_read);
  client.scopes.add(Scope::compliance_write);
  return {client, "awa@example.com"};
}

WorkItem match_of(const std::string& name) {
  return {.kind = WorkKind::match, .id = "hit_" + stable_hash_text(name), .title = verbatim(name)};
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_kind_of_record_has_a_title) {
  for (const RecordType& type : record_types())
    BOOST_TEST(std::ranges::count(work_catalogue, "title_of_" + std::string(type.name), &Phrase::id) == 1,
               type.name);
}

BOOST_AUTO_TEST_CASE(an_item_is_no_task_of_a_person_who_cannot_act_on_it) {
  const WorkItem of_accounting{.kind = WorkKind::open_break};
  BOOST_TEST(is_task_of(match_of("Aly"), officer().client));
  BOOST_TEST(!is_task_of(of_accounting, officer().client));
  BOOST_TEST(actions_on(of_accounting, officer().client).empty());
}

BOOST_AUTO_TEST_CASE(a_person_gets_at_most_one_reminder_in_ten_minutes) {
  Reminders reminders("https://settled.example.com", std::chrono::minutes(10), 0);
  BOOST_TEST(reminders.is_paused(officer(), ten_minutes - 1));
  BOOST_TEST(!reminders.is_paused(officer(), ten_minutes));
  reminders.begin_pause(officer(), ten_minutes);
  BOOST_TEST(reminders.is_paused(officer(), 2 * ten_minutes - 1));
  BOOST_TEST(!reminders.is_paused(officer(), 2 * ten_minutes));
}

BOOST_AUTO_TEST_CASE(a_reminder_is_due_only_when_something_new_waits) {
  Reminders reminders("https://settled.example.com", std::chrono::minutes(10), 0);
  std::vector work{match_of("Aly"), match_of("Binta")};
  reminders.note_sent(officer(), reminders.due(officer(), work).value());
  work.pop_back();
  BOOST_TEST(!reminders.due(officer(), work));
  work.push_back(match_of("Coumba"));
  BOOST_TEST(reminders.due(officer(), work).has_value());
}

BOOST_AUTO_TEST_CASE(an_address_cannot_add_a_header_or_a_recipient) {
  BOOST_TEST(is_mail_address("awa.n'diaye+work@example.com"));
  for (const char* text : {"awa@example.com\r\nBcc: x", "a@b>,<c", "a@b,c@d", "awa", "@example.com"})
    BOOST_TEST(!is_mail_address(text), text);
}

BOOST_AUTO_TEST_SUITE_END()
