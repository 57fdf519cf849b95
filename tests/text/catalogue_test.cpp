// Every row of the catalogues, in all languages.
#include "text/catalogue/all.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/windows.hpp"

#include <boost/test/unit_test.hpp>

#include <ranges>
#include <set>
#include <string>

using namespace settled;

BOOST_AUTO_TEST_SUITE(catalogue_test)

namespace {
std::vector<Phrase> all_phrases() {
  std::vector<Phrase> all;
  for (const Catalogue& each : catalogues) all.append_range(each.phrases);
  return all;
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_phrase_has_an_id_of_its_own) {
  std::set<std::string_view> ids;
  for (const Phrase& phrase : all_phrases()) BOOST_TEST(ids.insert(phrase.id).second, phrase.id);
}

BOOST_AUTO_TEST_CASE(the_generated_headers_have_the_id_and_the_slots_of_each_phrase) {
  BOOST_TEST(all_phrases().size() > 1000U);
  for (const Catalogue& each : catalogues)
    for (const auto& [phrase, shape] : std::views::zip(each.phrases, each.shapes)) {
      BOOST_TEST(shape.id == phrase.id);
      BOOST_TEST(shape.slots == slots_of(phrase.words[0]).size(), phrase.id);
    }
}

BOOST_AUTO_TEST_CASE(all_languages_have_the_same_slots) {
  const auto sorted = [](std::string_view words) {
    const auto slots = slots_of(words);
    return std::set<std::string_view>(slots.begin(), slots.end());
  };
  for (const Phrase& phrase : all_phrases())
    for (const auto words : phrase.words) {
      BOOST_TEST(!words.empty(), phrase.id);
      BOOST_TEST((sorted(words) == sorted(phrase.words[0])), phrase.id << ": " << words);
      BOOST_TEST(std::count(words.begin(), words.end(), '{') == std::count(words.begin(), words.end(), '}'),
                 phrase.id);
      // The member of a stored text that names the phrase.
      BOOST_TEST(!sorted(words).contains("phrase"), phrase.id);
    }
}

BOOST_AUTO_TEST_CASE(french_differs_from_english_unless_both_say_the_same) {
  const std::set<std::string_view> same{"json_null", "reason_with_code", "like_and", "theft_invitation",
                                        "time_ms",   "time_s",           "time_min"};
  for (const Phrase& phrase : all_phrases())
    BOOST_TEST((phrase.words[0] != phrase.words[1]) != same.contains(phrase.id), phrase.id);
}

BOOST_AUTO_TEST_CASE(french_is_written_as_french) {
  for (const Phrase& phrase : all_phrases()) {
    std::string french(phrase.words[static_cast<std::size_t>(Lang::fr)]);
    BOOST_TEST(french.find('"') == french.npos, phrase.id << ": write « »");
    for (const std::string_view header : {"Expect:", "Authorization:"})
      if (const auto at = french.find(header); at != french.npos) french.erase(at, header.size());
    french += ' ';
    for (const std::string_view mark : {": ", "; ", "? ", "! "})
      for (auto at = french.find(mark); at != french.npos; at = french.find(mark, at + 1))
        BOOST_TEST((at > 0 && french[at - 1] == ' '), phrase.id << ": a blank before " << mark);
  }
}

BOOST_AUTO_TEST_CASE(a_text_is_a_sentence_in_each_language) {
  const auto text = say_window("holiday", "STAR", "2026-05-14", "Ascension");
  BOOST_TEST(text.in(Lang::en) == "STAR is closed on 2026-05-14: Ascension");
  BOOST_TEST(text.in(Lang::fr) == "STAR est fermée le 2026-05-14 : Ascension");
  const auto around = say_order("windows_changed_why", text);
  BOOST_TEST(around.in(Lang::fr) == "les fenêtres ont changé : STAR est fermée le 2026-05-14 : Ascension");
  BOOST_TEST(say("from_to", 1, 200).in(Lang::fr) == "de 1 à 200");
  BOOST_TEST(verbatim("AC04 {bank}").in(Lang::fr) == "AC04 {bank}");
  BOOST_TEST(Text().empty());
  BOOST_TEST(!text.empty());
}

BOOST_AUTO_TEST_CASE(a_stored_text_comes_back_with_its_values) {
  const std::string odd = "A \"b\" \\ {c}\n\x01 é «»";
  for (const Text& text :
       {say_order("bank_suspended", odd), say_order("windows_changed_why", say_window("not_open_yet", odd)),
        say_order("windows_changed"), say_order("expired", say_order("cut_off_missed", "b", "16:00"))}) {
    const auto back = Text::from_stored(text.stored());
    BOOST_REQUIRE_MESSAGE(back, text.stored());
    for (const Lang lang : {Lang::en, Lang::fr}) BOOST_TEST(back.value().in(lang) == text.in(lang));
  }
  BOOST_TEST(say_order("bank_suspended", "DAKRSNDA").stored() ==
             R"({"phrase":"bank_suspended","bank":"DAKRSNDA"})");
  BOOST_TEST(verbatim("closed account").stored() == "");
}

BOOST_AUTO_TEST_CASE(what_another_version_has_stored_is_not_guessed) {
  for (const char* json :
       {"", "{", "{}", "null", R"({"phrase":"no_such_phrase"})", R"({"phrase":"bank_suspended"})",
        R"({"phrase":"bank_suspended","bic":"DAKRSNDA"})", R"({"phrase":"bank_suspended","bank":)",
        R"({"phrase":"bank_suspended","bank":"DAKR)", R"({"phrase":"bank_suspended","bank":"D\)",
        R"({"phrase":"bank_suspended","bank":"DAKRSNDA"} )"})
    BOOST_TEST(!Text::from_stored(json), json);
}

BOOST_AUTO_TEST_SUITE_END()
