#include "http/multipart.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(multipart_test)
namespace {
constexpr const char* type = "multipart/form-data; boundary=\"X Y\"";
const std::string form =
    "preamble\r\n--X Y\r\nContent-Disposition: form-data; name=\"account\"\r\n\r\nacc_1\r\n"
    "--X Y\r\ncontent-disposition: form-data; name=file; filename=\"pay \\\"roll\\\".csv\"\r\nContent-Type: "
    "text/csv\r\n\r\na,b\r\n--X\r\n\r\n--X Y--\r\nepilogue";
}  // namespace

BOOST_AUTO_TEST_CASE(the_parts_of_a_form_are_found_where_they_are) {
  BOOST_TEST(is_form(type));
  BOOST_TEST(!is_form("text/csv"));
  const auto parts = form_parts(type, FileBytes(form));
  BOOST_REQUIRE(parts.has_value());
  BOOST_REQUIRE(parts->size() == 2U);
  BOOST_TEST((*parts)[0].name == "account");
  BOOST_TEST(form.substr((*parts)[0].begin, (*parts)[0].size) == "acc_1");
  BOOST_TEST((*parts)[1].file_name == "pay \"roll\".csv");
  BOOST_TEST(form.substr((*parts)[1].begin, (*parts)[1].size) == "a,b\r\n--X\r\n");
}

BOOST_AUTO_TEST_CASE(an_empty_file_is_a_part_without_content) {
  const std::string empty = "--B\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\n\r\n--B--";
  const auto parts = form_parts("multipart/form-data; boundary=B", FileBytes(empty));
  BOOST_REQUIRE(parts.has_value());
  BOOST_TEST(parts->at(0).size == 0U);
}

BOOST_AUTO_TEST_CASE(a_form_that_is_cut_anywhere_is_refused) {
  const auto whole = form.find("--X Y--") + 7;
  for (std::size_t size = 0; size < whole - 2; ++size)
    BOOST_TEST(!form_parts(type, FileBytes(form).part(0, size)), size);
  BOOST_TEST(!form_parts("multipart/form-data", FileBytes(form)));
  BOOST_TEST(!form_parts("multipart/form-data; boundary=\"X", FileBytes(form)));
  std::string many;
  for (int i = 0; i < 40; ++i) many += "--B\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\n1\r\n";
  BOOST_TEST(!form_parts("multipart/form-data; boundary=B", FileBytes(many + "--B--")));
}

BOOST_AUTO_TEST_CASE(a_boundary_is_found_between_two_pieces_of_a_large_form) {
  const std::string head = "--B\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\n";
  for (auto size = FileBytes::piece - 10; size < FileBytes::piece + 10; ++size) {
    const FileBytes body(head + std::string(size, 'x') + "\r\n--B--");
    BOOST_TEST(form_parts("multipart/form-data; boundary=B", body).value().at(0).size == size);
  }
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
