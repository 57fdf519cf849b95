// Text in the encodings of other programs, as UTF-8.
#include "text/encoding/encodings.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using namespace std::string_view_literals;

BOOST_AUTO_TEST_SUITE(encodings_test)

BOOST_AUTO_TEST_CASE(the_euro_sign_is_read_in_each_encoding) {
  BOOST_TEST(Utf8From(Encoding::windows).convert("\x80") == "€");
  BOOST_TEST(Utf8From(Encoding::latin9).convert("\xA4") == "€");
  BOOST_TEST(Utf8From(Encoding::utf16_little).convert("\xAC\x20") == "€");
  BOOST_TEST(Utf8From(Encoding::utf16_big).convert("\x20\xAC") == "€");
}

BOOST_AUTO_TEST_CASE(what_is_no_character_is_replaced_and_the_rest_is_read) {
  BOOST_TEST(Utf8From(Encoding::windows).convert("x\x81y") == "x\uFFFDy");
  BOOST_TEST(Utf8From(Encoding::utf16_big).convert("\xD8\x3D\0x\xDE\0\0y"sv) == "\uFFFDx\uFFFDy");
  BOOST_TEST(Utf8From(Encoding::utf16_big).convert("\0x\xD8\x3D\xDE"sv) == "x\uFFFD");
}

BOOST_AUTO_TEST_CASE(a_piece_may_end_inside_a_character) {
  constexpr auto bytes = "\0x\xD8\x3D\xDE\0\0y"sv;
  for (std::size_t cut = 0; cut <= bytes.size(); ++cut) {
    Utf8From utf8(Encoding::utf16_big);
    const auto first = utf8.convert(bytes.substr(0, cut), false);
    BOOST_TEST(first + utf8.convert(bytes.substr(cut)) == "x\U0001F600y", "cut at " << cut);
  }
}

BOOST_AUTO_TEST_CASE(a_long_text_is_converted_whole) {
  std::string euros;
  for (int i = 0; i < 100'000; ++i) euros += "€";
  BOOST_TEST((utf8_or_windows(std::string(100'000, '\x80')) == euros));
}

BOOST_AUTO_TEST_SUITE_END()
