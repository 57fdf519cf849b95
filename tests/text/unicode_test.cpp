#include "text/encoding/unicode.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(unicode_test)

namespace {
std::string folded(std::string_view text) {
  std::string all;
  for (const auto& word : folded_words(text)) all.append(all.empty() ? "" : " ").append(word);
  return all;
}
}  // namespace

BOOST_AUTO_TEST_CASE(letters_lose_case_and_accents_however_they_are_composed) {
  BOOST_TEST(folded("SOCIÉTÉ Socie\u0301te\u0301 Straße ẞ Việt") == "societe societe strasse ss viet");
  BOOST_TEST(folded("ΟΔΌΣ οδος") == "οδοσ οδοσ");
}

BOOST_AUTO_TEST_CASE(letters_of_west_african_alphabets_become_what_people_type) {
  BOOST_TEST(folded("Ɔsɛe Ɗanjuma Ɓello Ŋoni Łódź Œuvre") == "osee danjuma bello noni lodz oeuvre");
}

BOOST_AUTO_TEST_CASE(other_forms_of_latin_letters_hide_no_name) {
  BOOST_TEST(folded("ＫＯＦＩ Koﬁ 𝐊𝐨𝐟𝐢 Ⓚofi Ko\u00ADfi Ko\u200Bfi") == "kofi kofi kofi kofi kofi kofi");
}

BOOST_AUTO_TEST_CASE(signs_and_blanks_separate_words) {
  BOOST_TEST(folded("Acme™Bank\u00A0Lomé–Togo ½ n°7") == "acme bank lome togo n 7");
}

BOOST_AUTO_TEST_SUITE_END()
