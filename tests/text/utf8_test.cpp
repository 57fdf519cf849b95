// Values from outside, as they are shown in sentences and in files.
#include "text/encoding/utf8.hpp"

#include "text/encoding/plain_text.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(utf8_test)

BOOST_AUTO_TEST_CASE(an_excerpt_has_no_character_that_a_text_is_refused_for) {
  for (const char32_t hidden :
       {U'\x1B', U'\x9B', U'\xAD', U'\x200B', U'\x202E', U'\x2066', U'\xFEFF', U'\xE0041'}) {
    std::string value = "a";
    settled::append_utf8(value, hidden);
    BOOST_TEST(!settled::hidden_in(value).empty());
    BOOST_TEST(settled::excerpt(value + 'b') == "a?b");
  }
}

BOOST_AUTO_TEST_CASE(an_excerpt_keeps_blanks_and_accents) {
  BOOST_TEST(settled::excerpt("Ndèye 1\u00A0000") == "Ndèye 1\u00A0000");
}

BOOST_AUTO_TEST_SUITE_END()
