#include "text/encoding/base64.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(base64_test)

BOOST_AUTO_TEST_CASE(the_published_vectors_come_out_and_are_read_back) {
  struct Case {
    std::string_view bytes, text;
  };
  for (const Case& c :
       {Case{"", ""}, Case{"f", "Zg=="}, Case{"fo", "Zm8="}, Case{"foo", "Zm9v"}, Case{"foob", "Zm9vYg=="},
        Case{"fooba", "Zm9vYmE="}, Case{"foobar", "Zm9vYmFy"}, Case{"\xff\xfe\xfd", "//79"}}) {
    BOOST_TEST(base64_text(c.bytes) == c.text);
    BOOST_TEST(bytes_from_base64(c.text).value() == c.bytes);
  }
}

BOOST_AUTO_TEST_CASE(other_texts_are_refused) {
  for (const auto* text : {"Zg", "Zg=", "Z===", "Zg==Zg==", "Zm9v\n", "Zm-v", "===="})
    BOOST_TEST(!bytes_from_base64(text), text);
}

BOOST_AUTO_TEST_SUITE_END()
