#include "formats/lists/list_file.hpp"

#include "formats/zip_file.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(list_file_test)
namespace {
const std::string un = R"(<CONSOLIDATED_LIST dateGenerated="2026-02-27T00:00:09Z"><INDIVIDUALS><INDIVIDUAL>
<FIRST_NAME>UTHMAN</FIRST_NAME><SECOND_NAME>TALMOUDI</SECOND_NAME><REFERENCE_NUMBER>XXi.001</REFERENCE_NUMBER>
<INDIVIDUAL_ALIAS><QUALITY>Low</QUALITY><ALIAS_NAME>Hassan</ALIAS_NAME></INDIVIDUAL_ALIAS>
<INDIVIDUAL_ALIAS><QUALITY>Good</QUALITY><ALIAS_NAME>Tal &amp; Fils</ALIAS_NAME></INDIVIDUAL_ALIAS>
<INDIVIDUAL_DATE_OF_BIRTH><FROM_YEAR>1969</FROM_YEAR><TO_YEAR>1973</TO_YEAR></INDIVIDUAL_DATE_OF_BIRTH>
</INDIVIDUAL></INDIVIDUALS><ENTITIES/></CONSOLIDATED_LIST>)";
const std::string sdn =
    "7,\"TALMOUDI, Uthman\",\"individual\",\"X\",-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,\"DOB 24 Mar 1971; "
    "a.k.a. 'HAS\"\r\n\x1A";
const std::string alt = "7,1,\"aka\",\"TAL, Osman\",-0- \r\n\x1A";

ListEntry only_entry(const std::string& bytes) {
  const auto lists = read_lists({FileBytes(bytes)});
  BOOST_REQUIRE_MESSAGE(!!lists, (lists ? "" : lists.refusal().detail.in(Lang::en)));
  BOOST_REQUIRE(lists->at(0).entries.size() == 1U);
  return lists->at(0).entries[0];
}

void is_refused(const std::string& bytes, const std::string& words) {
  const auto lists = read_lists({FileBytes(bytes)});
  BOOST_REQUIRE_MESSAGE(!lists, bytes.substr(0, 200));
  BOOST_TEST(lists.refusal().detail.in(Lang::en).find(words) != std::string::npos,
             lists.refusal().detail.in(Lang::en));
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_format_gives_names_aliases_and_birth_dates) {
  BOOST_TEST(
      stored_form_of(only_entry(un)) ==
      stored_form_of(ListEntry{"XXi.001", "UTHMAN TALMOUDI", {"Tal & Fils"}, {"Hassan"}, {"1969/1973"}}));
  const auto of_ofac =
      only_entry(zipped({{"alt.csv", alt}, {"sdn_comments.csv", "7,\"SAN'.\"\r\n"}, {"sdn.csv", sdn}}));
  BOOST_TEST(stored_form_of(of_ofac) ==
             stored_form_of(ListEntry{
                 "7", "TALMOUDI, Uthman", {"TAL, Osman"}, {"HASSAN"}, {"1971-03-24"}, of_ofac.note}));
  BOOST_TEST(
      stored_form_of(only_entry(
          "Liste nationale\nPrénom;Nom;Alias;Date de naissance\nUthman;Talmoudi;A B | C D;02/03/1971\n")) ==
      stored_form_of(
          ListEntry{"Uthman Talmoudi", "Uthman Talmoudi", {"A B", "C D"}, {}, {"1971-02-03", "1971-03-02"}}));
  BOOST_TEST(only_entry("name\nUthman Talmoudi").name == "Uthman Talmoudi");
}

BOOST_AUTO_TEST_CASE(a_published_list_that_is_cut_anywhere_is_refused) {
  for (const auto& whole : {un, sdn})
    for (std::size_t size = 0; size < whole.size(); ++size) is_refused(whole.substr(0, size), "");
}

BOOST_AUTO_TEST_CASE(a_bad_list_is_refused_by_its_fault) {
  is_refused("name,reason\n", "empty");
  is_refused("<?xml version='1.0'?><!DOCTYPE a [<!ENTITY b 'c'>]>" + un, "DOCTYPE");
  is_refused("<sdnList><a/></sdnList>", "not the UN's list");
  is_refused("name\n" + std::string(10'000, 'a') + '\n', "10000 characters");
  is_refused("name,reason\nTalmoudi, Uthman,fraud\n", "Line 2");
  is_refused(alt, "not in sdn.csv");
  std::string row = "a b,", many = "name,aliases\n";
  for (int n = 1; n < 1'000; ++n) row += "c|";
  for (int n = 0; n < 601; ++n) many += row + '\n';
  is_refused(many, "more than 600000 names");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace settled
