// The names here are invented. bench/sanctions.py measures the matcher with real lists.
#include "domain/compliance/name_checks.hpp"
#include "domain/compliance/screening_list.hpp"
#include "domain/compliance/screening_lists.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(name_matching_test)
namespace {
struct Listed {
  ScreeningLists lists{
      {{"own", std::make_shared<const ScreeningList>(ListEntries{
                   {"1", "TALMOUDI, Uthman", {"Sidiki"}, {"Hassan", "Abu Zarqan"}, {"1971-03-24"}},
                   {"2", "Muhammad Ali Bargouzi"},
                   {"3", "Société Zénaga Import SARL"},
                   {"4", "Korvatz"},
                   {"5", "+221770009199"}})}}};
  bool holds(const std::string& name, std::string_view born = "") const {
    return lists.holds({name, "", date_from(born)});
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(each_slip_of_one_letter_is_held, Listed) {
  const std::string name = "uthman talmoudi";
  for (std::size_t i = 0; i < name.size(); ++i) {
    if (name[i] == ' ') continue;
    auto swapped = name;
    if (i > 0 && name[i - 1] != ' ') std::swap(swapped[i], swapped[i - 1]);
    for (const auto& one : {std::string(name).insert(i, 1, name[i]), std::string(name).erase(i, 1),
                            std::string(name).replace(i, 1, "x"), swapped})
      BOOST_TEST(holds(one), one);
  }
}

BOOST_FIXTURE_TEST_CASE(spelling_order_and_legal_form_hide_no_name, Listed) {
  for (const char* name :
       {"Ousmane Talmoudi", "Mamadou Aly Bargouzi", "UthmanTalmoudi", "El Hadj Uthman Tal Moudi",
        "Ste Zenaga Import Ltd", "KORVATZ", "Усман Талмуди", "loyer de mars, Uthman Talmoudi, Dakar"})
    BOOST_TEST(holds(name), name);
  std::string words;
  for (int n = 0; n < 40; ++n) BOOST_TEST(holds((words += "mot ") + "Uthman Talmoudi et la suite"));
}

BOOST_FIXTURE_TEST_CASE(weak_aliases_common_names_and_the_next_number_hold_nobody, Listed) {
  for (const char* name : {"Hassan", "Hassan Diop", "Sidiki", "Abu Zarqan", "Mohamed Ali", "Ousmane Diallo",
                           "+221770009198", "+221770009919", "Import"})
    BOOST_TEST(!holds(name), name);
  BOOST_TEST(holds("Abu Zarqan", "1971-03-24"));
}

BOOST_FIXTURE_TEST_CASE(another_birth_date_lets_a_near_name_pass_but_not_an_equal_one, Listed) {
  BOOST_TEST(holds("Uthman Talmoudu", "1971-03-24"));
  BOOST_TEST(!holds("Uthman Talmoudu", "1994-01-01"));
  BOOST_TEST(lists.hits({"Uthman Talmoudi", "", date_from("1994-01-01")}).at(0).score == 85);
}

BOOST_FIXTURE_TEST_CASE(a_birth_date_of_a_payroll_never_lowers_a_score, Listed) {
  BOOST_TEST(lists.holds({.text = "Uthman Talmoudu", .stated_birth = "1994-01-01"}));
  BOOST_TEST(lists.holds({.text = "Abu Zarqan", .stated_birth = "1971-03-24"}));
}

namespace {
bool stops(ListEntry entry, const std::string& text, TextKind kind = TextKind::name) {
  return ScreeningLists{{{"own", std::make_shared<const ScreeningList>(ListEntries{std::move(entry)})}}}
      .holds({text, "", {}, kind});
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_ship_matches_exactly_or_not_at_all) {
  const ListEntry ship{.reference = "1", .name = "KORVATZ STAR", .note = "[IRAN] vessel; IMO 1"};
  BOOST_TEST(stops(ship, "Korvatz Star", TextKind::free_text));
  BOOST_TEST(!stops(ship, "Korvats Star"));
  BOOST_TEST(!stops(ship, "Korvatz Star Bakery"));
  BOOST_TEST(changes_between({{"1", ship.name}}, {ship}).lost.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_free_text_is_stopped_only_if_it_contains_a_whole_name) {
  const auto in_text = [](const std::string& listed, const std::string& text) {
    return stops({"1", listed}, text, TextKind::free_text);
  };
  BOOST_TEST(in_text("TALMOUDI, Uthman", "Rent for Uthman Talmoudi, March"));
  BOOST_TEST(in_text("Ibrahim Musa", "Rent for Musa Ibrahim"));
  BOOST_TEST(in_text("Zenaga Relief Fund (ZRF)", "Gift to the Zenaga Relief Fund"));
  BOOST_TEST(in_text("AL-KORVATZ", "Gift Al-Korvatz March"));
  BOOST_TEST(in_text("Ould Zenaga Talmoudi", "Rent ZenagaTalmoudi"));
  BOOST_TEST(!in_text("Ibrahim Musa", "Musa Diop and Ibrahim Fall"));
  BOOST_TEST(in_text("Korvatz", "Invoice 12 Korvatz"));
  BOOST_TEST(in_text("Kaolak Ltda", "Invoice of Kaolak Ltda"));
  BOOST_TEST(!in_text("Kaolak Ltda", "Kaolak"));
  BOOST_TEST(!in_text("TALMOUDI, Uthman", "Ousmane Talmoudi"));
  BOOST_TEST(!in_text("Zenaga Import Export", "Zenaga Import"));
}

BOOST_AUTO_TEST_CASE(a_title_with_one_given_name_is_a_weak_alias_but_never_a_weak_main_name) {
  BOOST_TEST(!stops({"1", "Uthman Talmoudi", {"Sheikh Idris"}}, "Sheikh Idris"));
  BOOST_TEST(stops({"1", "Uthman Talmoudi", {"Sheikh Korvatz"}}, "Sheikh Korvatz"));
  BOOST_TEST(stops({"1", "Sheikh Idris"}, "Sheikh Idris"));
}

BOOST_AUTO_TEST_CASE(a_name_of_common_words_is_stopped_if_it_is_exact_or_mistyped) {
  const ListEntry entry{"1", "Yusuf Harun"};
  for (const char* name : {"HARUN Yusuf", "Ets Yusuf Harun et Fils", "Yusuf Harunn", "Ysuuf Harun"})
    BOOST_TEST(stops(entry, name), name);
  for (const char* name : {"Youssouf Harouna", "Yusuf Haruna", "Yusuf Harun Zongo"})
    BOOST_TEST(!stops(entry, name), name);
}

BOOST_AUTO_TEST_CASE(an_entry_that_loses_an_alias_or_gets_a_birth_date_counts_as_lost) {
  const ListEntries before{{"1", "A B", {"C D"}}, {"2", "E F"}, {"3", "G H"}, {"4", "I J"}};
  const ListEntries after{{"1", "A B"}, {"2", "E F", {}, {}, {"1970"}}, {"3", "G H", {"K L"}}, {"5", "M N"}};
  const auto changes = changes_between(before, after);
  BOOST_TEST((changes.lost == ListEntries{before[0], before[1], before[3]}));
  BOOST_TEST(changes.added == std::vector<std::string>{"5 M N"});
  BOOST_TEST(changes.removed == std::vector<std::string>{"4 I J"});
  BOOST_TEST((stored_entries(stored_form_of(after)) == after));
}

BOOST_AUTO_TEST_CASE(a_payroll_counts_a_relative_as_somebody_else) {
  NameChecks checks;
  for (std::int64_t row = 1;
       const char* name : {"DIOP Aissatou", "Aïssatou Diopp", "Moussa Diop", "Diop", ""})
    checks.count(row++, name, "house", {Holder::Said::its_name, "Aïssatou Diop"});
  checks.count(6, "Awa Fall", "AT-GH", {});
  const auto stored = name_checks_from(json_of(checks));
  BOOST_TEST(stored.in_words().at(0).in(Lang::en) == "2 wallets belong to somebody else: rows 3, 4.");
  BOOST_TEST(stored.same == 2);
  BOOST_TEST(stored.unchecked() == 2);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_CASE(a_payroll_takes_no_other_name_for_a_slip) {
  NameChecks checks;
  for (const char* name : {"Amadou Sall", "Mamadou Fall"})
    checks.count(1, name, "house", {Holder::Said::its_name, "Amadou Fall"});
  BOOST_TEST(checks.other == 2);
}

}  // namespace settled
