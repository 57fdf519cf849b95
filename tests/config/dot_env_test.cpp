// A file .env is read as a shell and the dotenv libraries read it.
#include "config/sources/dot_env.hpp"

#include <boost/test/unit_test.hpp>

#include <sstream>

namespace settled {
BOOST_AUTO_TEST_SUITE(dot_env_test)
namespace {
/// "A=1|B=2|", and then the problems.
std::string read(const std::string& text) {
  std::istringstream in(text);
  Variables variables;
  std::vector<std::string> problems;
  add_dot_env(in, ".env", variables, problems);
  std::string all;
  for (const auto& [name, value] : variables) all.append(name).append("=").append(value).append("|");
  for (const std::string& problem : problems) all += problem;
  return all;
}
}  // namespace

BOOST_AUTO_TEST_CASE(the_last_value_of_a_name_counts) {
  BOOST_TEST(read("A=development\nB=1\nA=production\nB=\n") == "A=production|");
}

BOOST_AUTO_TEST_CASE(blanks_comments_line_ends_and_encodings_change_nothing) {
  using namespace std::string_literals;
  for (const std::string& text :
       {"\xEF\xBB\xBF"
        "A=1\r\n"s,
        "A = 1"s, " export\tA =\t'1' # it's one\n"s, "# A=2\rA=\"1\"\r"s, "A=1\t# one\nB= # none\n"s,
        "\xFF\xFE"
        "A\0=\0"
        "1\0"s})
    BOOST_TEST(read(text) == "A=1|", text);
}

BOOST_AUTO_TEST_CASE(a_value_in_quotes_may_have_several_lines_and_any_sign) {
  BOOST_TEST(read("A=\"x\ny=1\"\nB='a # b'\nC=a#b\nwrong\n") ==
             "A=x\ny=1|B=a # b|C=a#b|.env:5: this line is not NAME=value.");
}

BOOST_AUTO_TEST_CASE(a_quote_that_is_not_closed_hides_no_other_variable) {
  BOOST_TEST(read("A=\"secret\nB=\"2\"\n") == "B=2|.env:1: this line is not NAME=value.");
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
