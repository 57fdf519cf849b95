// Workbooks as spreadsheets and libraries write them, and workbooks that cannot be used.
#include "formats/sheets/workbook.hpp"

#include "formats/zip_file.hpp"
#include "tests/formats/saved_files.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(workbook_test)
using tests::read_payroll;
namespace {
struct Tab {
  std::string name, rows, state = "visible";
};

/// With prefixes, absolute targets and texts inside the cells. Style 1 is a date, 2 has ten digits, 3 is
/// francs.
std::string workbook(const std::vector<Tab>& tabs, const std::string& properties = "") {
  const auto relation = [](const std::string& id, const std::string& type, const std::string& part) {
    return "<Relationship Id='" + id + "' Type='x/" + type + "' Target='" + part + "'/>";
  };
  std::vector<std::pair<std::string, std::string>> parts;
  std::string sheets,
      relations = relation("s", "styles", "styles.xml") + relation("t", "sharedStrings", "texts.xml");
  for (const Tab& tab : tabs) {
    const auto id = std::to_string(parts.size());
    sheets += "<x:sheet name='" + tab.name + "' state='" + tab.state + "' rel:id='" + id + "'/>";
    relations += relation(id, "worksheet", "/xl/" + id);
    parts.emplace_back("xl/" + id, "<worksheet><sheetData>" + tab.rows + "</sheetData></worksheet>");
  }
  parts.emplace_back("_rels/.rels", "<R>" + relation("w", "officeDocument", "xl/book.xml") + "</R>");
  parts.emplace_back("xl/_rels/book.xml.rels", "<R>" + relations + "</R>");
  parts.emplace_back("xl/book.xml", "<x:workbook xmlns:x='x' xmlns:rel='r'>" + properties + "<x:sheets>" +
                                        sheets + "</x:sheets></x:workbook>");
  parts.emplace_back(
      "xl/texts.xml",
      "<sst><si><r><t>Awa</t></r><r><t> </t></r><r><t>S_x0079_</t></r><rPh><t>x</t></rPh></si></sst>");
  parts.emplace_back(
      "xl/styles.xml",
      "<s><numFmts><numFmt numFmtId='164' formatCode='00\\ 00\\ 00\\ 00\\ 00'/>"
      "<numFmt numFmtId='165' formatCode='#,##0 &quot;F dom&quot;'/></numFmts>"
      "<cellXfs><xf numFmtId='0'/><xf numFmtId='14'/><xf numFmtId='164'/><xf numFmtId='165'/></cellXfs></s>");
  return zipped(parts);
}
std::string text(const std::string& words) { return "<c t='inlineStr'><is><t>" + words + "</t></is></c>"; }
std::string number(const std::string& value, int style = 0) {
  return "<c s='" + std::to_string(style) + "'><v>" + value + "</v></c>";
}
const std::string titles = "<row>" + text("Phone") + text("Amount") + "</row>";
std::string payment(const std::string& amount, const std::string& attributes = "") {
  return "<row " + attributes + '>' + number("2250505000001") + amount + "</row>";
}

std::vector<std::string> first_row(const std::string& file) {
  std::vector<std::string> cells;
  const auto sheets = workbook_sheets(FileBytes(file));
  BOOST_REQUIRE(sheets);
  const auto row = sheets->at(0).rows()->next();
  for (const SheetCell& cell : row.value().cells) cells.push_back(cell.text);
  return cells;
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_kind_of_cell_is_read_as_the_spreadsheet_shows_it) {
  const auto row = number("2.250505000001E+12") + number("50.10000000000036") + number("46392.5", 1) +
                   number("505000001", 2) + number("1500", 3) + number("12345678901234567") +
                   "<c r='H1' t='s'><v>0</v></c><c t='e'><v>#N/A</v></c>" +
                   "<c><f>A1*2</f><v>7</v></c><c t='b'><v>1</v></c>";
  const std::vector<std::string> shown{
      "2250505000001", "50.1", "2027-01-05", "0505000001", "1500", "1.2345678901234568e+16", "",
      "Awa Sy",        "#N/A", "7",          "TRUE"};
  BOOST_TEST(first_row(workbook({{"a", "<row>" + row + "</row>"}})) == shown,
             boost::test_tools::per_element());
  BOOST_TEST(
      first_row(workbook({{"a", "<row>" + number("44930", 1) + "</row>"}}, "<x:workbookPr date1904='1'/>"))
          .at(0) == "2027-01-05");
}

BOOST_AUTO_TEST_CASE(a_number_has_one_meaning_and_a_text_that_looks_like_it_may_have_two) {
  BOOST_TEST(read_payroll(workbook({{"a", titles + payment(number("1.125"))}}), {}, "TND").text() ==
             "+2250505000001 1125");
  BOOST_TEST(read_payroll(workbook({{"a", titles + payment(number("150.000"))}})).text() ==
             "+2250505000001 150");
  BOOST_TEST(read_payroll(workbook({{"a", titles + payment(text("150.000"))}})).text() == "row 2 is wrong");
  BOOST_TEST(read_payroll(workbook({{"a", titles + payment(number("46392", 1))}})).text() ==
             "row 2 is wrong");
}

BOOST_AUTO_TEST_CASE(the_one_visible_sheet_with_payments_is_read) {
  const auto file = read_payroll(workbook({{"Notes", "<row>" + text("Read me") + "</row>"},
                                           {"Old", titles + payment(number("1")), "hidden"},
                                           {"Form", titles},
                                           {"R&amp;D", titles + payment(number("2"), "r='7'")}}));
  BOOST_TEST(file.text() == "+2250505000001 2");
  BOOST_TEST(file.rows.at(0).number == 7);
  BOOST_TEST(file.layout.sheet == "R&D");
}

BOOST_AUTO_TEST_CASE(several_sheets_with_payments_are_named_and_the_client_chooses) {
  const auto file =
      workbook({{"Novembre", titles + payment(number("1"))}, {"Décembre", titles + payment(number("2"))}});
  BOOST_TEST(read_payroll(file).says("Several sheets have payments: Novembre, Décembre"));
  BOOST_TEST(read_payroll(file, {.sheet = "decembre"}).text() == "+2250505000001 2");
  BOOST_TEST(read_payroll(file, {.sheet = "Mai"}).refusal.field == "sheet");
}

BOOST_AUTO_TEST_CASE(thousands_of_names_that_a_workbook_has_collected_do_not_matter) {
  std::string names = "<x:definedNames>";
  for (int i = 0; i < 5'000; ++i) names += "<x:definedName name='old'>#REF!</x:definedName>";
  const auto file = workbook({{"a", titles + payment(number("1"))}}, names + "</x:definedNames>");
  BOOST_TEST(read_payroll(file).text() == "+2250505000001 1");
}

BOOST_AUTO_TEST_CASE(a_hidden_row_is_not_paid) {
  BOOST_TEST(read_payroll(workbook({{"a", titles + payment(number("1"), "hidden='1'")}})).text() ==
             "row 2 is wrong");
}

BOOST_AUTO_TEST_CASE(a_formula_without_a_value_refuses_the_file_if_its_column_is_read) {
  const std::string formula = "<c><f>C2-D2</f><v/></c>";
  BOOST_TEST(
      read_payroll(workbook({{"a", titles + payment(formula)}})).says("B2 has a formula without a value"));
  BOOST_TEST(read_payroll(workbook({{"a", titles + payment(number("1") + formula)}})).text() ==
             "+2250505000001 1");
}

BOOST_AUTO_TEST_CASE(other_formats_are_refused_by_name) {
  const std::string old_office = "\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1";
  BOOST_TEST(read_payroll(old_office).says(".xls"));
  BOOST_TEST(read_payroll(old_office + tests::in_utf16("EncryptedPackage", false)).says("password"));
  BOOST_TEST(read_payroll(zipped({{"mimetype", "ods"}, {"content.xml", "<a/>"}})).says(".ods"));
  BOOST_TEST(read_payroll(zipped({{"paie.csv", "a"}})).says("ZIP"));
}

BOOST_AUTO_TEST_CASE(a_workbook_that_is_cut_or_has_a_changed_byte_is_refused_or_read_as_before) {
  const auto file = workbook({{"a", titles + payment(number("150000")) + payment(number("95000"))}});
  const auto whole = read_payroll(file).text();
  for (std::size_t at = 4; at < file.size(); ++at) {
    BOOST_TEST(read_payroll(file.substr(0, at)).says("cut short"), at);
    auto changed = file;
    changed[at] = static_cast<char>(changed[at] ^ 0x10);
    const auto read = read_payroll(changed);
    BOOST_TEST((read.refusal.code == Errc::file_refused || read.text() == whole), at << ' ' << read.text());
  }
}

BOOST_AUTO_TEST_CASE(a_workbook_that_unpacks_to_too_much_is_refused) {
  std::string rows = titles;
  for (int i = 0; i < 2'000; ++i) rows += payment(number("1"));
  const FileBytes file(workbook({{"a", rows}}));
  const auto sheet = workbook_sheets(file, {.unpacked_bytes_max = 10'000})->at(0).rows();
  BOOST_TEST(!sheet->next());
  BOOST_TEST(sheet->refusal().value().detail.in(Lang::en).find("too large") != std::string::npos);
  BOOST_TEST(workbook_sheets(file, {.text_bytes_max = 4}).refusal().detail.in(Lang::en).find("too large") !=
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(an_error_of_the_disk_is_not_taken_for_a_damaged_workbook) {
  const FileBytes failing(
      1'000, [](std::size_t, std::size_t) -> std::string { throw std::runtime_error("the disk fails"); });
  BOOST_CHECK_THROW(static_cast<void>(workbook_sheets(failing)), std::runtime_error);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
