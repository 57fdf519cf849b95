// The workbooks in tests/formats/saved were saved by LibreOffice 7.4.
#include "formats/sheets/workbook.hpp"
#include "tests/formats/saved_files.hpp"
#include "tests/formats/statement_files.hpp"

#include <cstdlib>
#include <fstream>

BOOST_AUTO_TEST_SUITE(libre_office_test)
using namespace settled;
using namespace settled::tests;

namespace {
std::string saved_book(const std::string& name) {
  const char* source = std::getenv("SETTLED_SOURCE");  // NOLINT(concurrency-mt-unsafe)
  BOOST_REQUIRE(source != nullptr);
  std::ifstream in(std::string(source) + "/tests/formats/saved/" + name + ".xlsx", std::ios::binary);
  BOOST_REQUIRE(in.is_open());
  return {std::istreambuf_iterator<char>(in), {}};
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_statement_with_merged_dates_formulas_and_a_reversal_is_read) {
  BOOST_TEST(reading_of(saved_book("statement")) == "800000 to 840000: -150000 40000 150000");
  const auto second = only_statement_in(saved_book("statement")).entries.at(1);
  BOOST_TEST(second.booking_date + ' ' + second.time == "2026-03-16 11:40");
}

BOOST_AUTO_TEST_CASE(a_hidden_column_of_amounts_is_not_paid_unless_it_is_named) {
  BOOST_TEST(read_payroll(saved_book("hidden_amount")).says("\"Net à payer\" (column C) is hidden"));
  BOOST_TEST(read_payroll(saved_book("hidden_amount"), {.columns = {{"amount", "Reste dû"}}}).text() ==
             "+221770000001 70000");
}

BOOST_AUTO_TEST_CASE(a_rib_below_a_merged_title_is_joined_and_a_formula_is_to_be_rounded) {
  const auto read = read_payroll(saved_book("rib_in_parts"));
  BOOST_TEST(read.rows.at(0).party.id.ends_with("SN0100152000004850000707"), read.text());
  BOOST_REQUIRE(read.rows.at(1).errors.size() == 1U);
  BOOST_TEST(mentions(read.rows.at(1).errors.at(0).suggestion.in(Lang::en), "ROUND(…, 0)"));
}

BOOST_AUTO_TEST_CASE(a_workbook_of_ours_is_well_formed_with_any_text) {
  const auto sheets =
      workbook_sheets(FileBytes(write_workbook("a", {{{"a\xEF\xBF\xBF\x01\xFF"}, {"_x0041_<"}}})));
  BOOST_REQUIRE(!!sheets);
  const auto row = sheets->front().rows()->next().value_or(SheetRow{});
  BOOST_TEST(row.cells.at(0).text == "a\uFFFD\uFFFD\uFFFD");
  BOOST_TEST(row.cells.at(1).text == "_x0041_<");
}

BOOST_AUTO_TEST_SUITE_END()
