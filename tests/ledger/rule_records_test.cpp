// Windows, calendars and banks as records, with the two people that production asks for.
#include "domain/rules/rule_records.hpp"

#include "domain/calendars/default_windows.hpp"
#include "security/digest.hpp"
#include "tests/ledger/ledger_by_hand.hpp"

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(rule_records_test)

namespace {
struct Production : LedgerByHand {
  Production() {
    change({.put_calendar = Calendar{"House", {holiday("2026-12-24")}}});
    settings.two_people = true;
    restart();
  }
  static HolidayRule holiday(const char* day) {
    return {.name = "a free day", .kind = HolidayKind::single, .date = date_from(day)};
  }
  Errc change(ChangeRules request, bool by_person = true) {
    request.caller = "ada";
    request.caller.person = by_person;
    const auto answer = book.rule_operations.change_rules(request, batch);
    commit();
    return answer.refusal.code;
  }
  Errc approve(const std::string& kind, const std::string& name, const std::string& person = "ben") {
    const Records& all = book.records().records();
    BOOST_REQUIRE(all.proposed(kind, name));
    const auto answer = book.decide_record({.caller = Caller::a_person(person),
                                            .kind = kind,
                                            .name = name,
                                            .digest = sha256(shown_text(*all.proposed(kind, name), all))},
                                           batch);
    commit();
    return answer.refusals.empty() ? Errc::ok : answer.refusals.front().code;
  }
  std::size_t holidays() const { return book.rules().calendars.at(0).rules.size(); }
};
}  // namespace

BOOST_AUTO_TEST_CASE(the_rules_that_come_with_the_program_are_read_as_they_were_written) {
  Records records;
  for (auto& record : default_rule_records(1)) records.add(std::move(record));
  const auto rules = rules_from(records);
  BOOST_TEST(std::ranges::is_permutation(rules.windows, default_windows()));
  BOOST_TEST(std::ranges::is_permutation(rules.calendars, default_calendars()));
}

BOOST_FIXTURE_TEST_CASE(a_window_holds_only_after_a_second_person_has_approved_it, Production) {
  const auto window = always_open();
  BOOST_TEST((change({.put_window = window}, false) == Errc::forbidden));
  BOOST_TEST((change({.put_window = window}) == Errc::ok));
  BOOST_TEST((approve("window", window.name, "ada") == Errc::same_person));
  restart();
  BOOST_TEST(book.rules().windows.empty());
  BOOST_TEST((approve("window", window.name) == Errc::ok));
  BOOST_TEST((book.rules().windows == std::vector{window}));
}

BOOST_FIXTURE_TEST_CASE(one_client_suspends_a_bank_and_two_people_admit_it_again, Production) {
  change({.put_bank = BankProfile{payee, "", BankStatus::suspended}}, false);
  change({.put_bank = BankProfile{payee, "", BankStatus::active}});
  BOOST_TEST(suspended(book.rules(), payee));
  approve("bank", payee);
  BOOST_TEST(!suspended(book.rules(), payee));
}

BOOST_FIXTURE_TEST_CASE(several_holidays_of_one_person_are_approved_together, Production) {
  change({.calendar = "House", .put_holiday = holiday("2027-03-10")});
  change({.calendar = "House", .put_holiday = holiday("2027-05-16")});
  BOOST_TEST(holidays() == 1U);
  approve("calendar", "House");
  BOOST_TEST(holidays() == 3U);
}

BOOST_FIXTURE_TEST_CASE(a_calendar_whose_last_rule_is_deleted_is_there_after_a_restart, Production) {
  change({.calendar = "House", .drop_holiday = date_from("2026-12-24")});
  approve("calendar", "House");
  restart();
  BOOST_TEST(holidays() == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
