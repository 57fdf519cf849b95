// Files of payments as spreadsheets and banks write them, and files that are something else.
#include "formats/orders/payroll.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace settled {
BOOST_AUTO_TEST_SUITE(payroll_test)
namespace {
struct Read {
  std::vector<BulkCells> rows;
  std::string refusal;  // in English
};
Read read(const std::string& content) {
  PayrollFile file(FileBytes(content), "2026-12-20");
  Read out;
  while (auto row = file.next()) out.rows.push_back(std::move(*row));
  if (const auto& why = file.refusal()) {
    out.refusal = why->detail.in(Lang::en);
    BOOST_TEST((why->code == Errc::file_refused));
    BOOST_TEST(!why->allowed.in(Lang::fr).empty());
  }
  return out;
}
/// "msisdn: the spreadsheet has shortened …"
std::string first_error(const Read& file) {
  for (const BulkCells& row : file.rows)
    if (!row.errors.empty()) return row.errors[0].column + ": " + row.errors[0].reason.in(Lang::en);
  return {};
}
bool mentions(const std::string& text, const std::string& word) { return text.find(word) != text.npos; }

std::string pain001(const std::string& head, const std::string& more = "") {
  return R"(<?xml version="1.0" encoding="UTF-8"?>)" + more +
         R"(<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"><CstmrCdtTrfInitn><GrpHdr><MsgId>M</MsgId>)" +
         head +
         R"(</GrpHdr><PmtInf><PmtInfId>P</PmtInfId><CdtTrfTxInf><PmtId><EndToEndId>SAL-1</EndToEndId></PmtId>
<Amt><InstdAmt Ccy="XOF">150000.00</InstdAmt></Amt><Cdtr><Nm>Awa Diop</Nm></Cdtr>
<CdtrAcct><Id><Othr><Id>+221771234567</Id></Othr></Id></CdtrAcct><RmtInf><Ustrd>Salaire
novembre</Ustrd></RmtInf></CdtTrfTxInf></PmtInf></CstmrCdtTrfInitn></Document>)";
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_french_spreadsheet_is_read_as_it_was_saved) {
  const auto file = read(
      "\xEF\xBB\xBFNom;Pr\u00e9nom;Num\u00e9ro de t\u00e9l\u00e9phone;Net \u00e0 payer;Motif;Remarque\r\n"
      "Diop;Awa;+221 77 123 45 67;150 000,00;Salaire;\r\n"
      ";;;;;\r\n"
      "Ba;\"Kofi \"\"K\"\"\";00221761234567;1 250 000;;parti\r\n");
  BOOST_TEST(file.refusal == "");
  BOOST_REQUIRE(file.rows.size() == 2U);
  BOOST_TEST(file.rows[0].name == "Diop Awa");
  BOOST_TEST(file.rows[0].payee == "+221 77 123 45 67");
  BOOST_TEST(file.rows[0].amount == "150 000,00");
  BOOST_TEST(file.rows[0].purpose == "Salaire");
  BOOST_TEST(file.rows[1].number == 4);
  BOOST_TEST(file.rows[1].name == "Ba Kofi \"K\"");
  BOOST_TEST(file.rows[1].amount == "1 250 000");
  BOOST_TEST(first_error(file) == "");
}

BOOST_AUTO_TEST_CASE(delimiters_line_ends_and_encodings_of_all_kinds_are_read) {
  for (const std::string mark : {",", ";", "\t"})
    BOOST_TEST(read("phone" + mark + "amount\n221771234567" + mark + "5\r\n221771234568" + mark +
                    "6\r221771234569" + mark + "7")
                   .rows.size() == 3U);
  const auto latin = read(
      "msisdn;amount;purpose\n221771234567;5;Pay\xE9 en d\xE9"
      "cembre\n");
  BOOST_TEST(latin.rows.at(0).purpose ==
             "Pay\u00e9 en d\u00e9"
             "cembre");
  // The apostrophe is what our own result file writes before a plus sign.
  BOOST_TEST(read("msisdn,amount\n'+221771234567,5\n").rows.at(0).payee == "+221771234567");
}

BOOST_AUTO_TEST_CASE(a_file_that_is_something_else_is_refused_by_name) {
  using namespace std::string_literals;
  BOOST_TEST(mentions(read("PK\x03\x04\x14"s + std::string(1'000, '\0')).refusal, "cut short or damaged"));
  BOOST_TEST(mentions(read("\x1F\x8B\x08"s).refusal, "GZIP"));
  BOOST_TEST(mentions(read("").refusal, "empty"));
  BOOST_TEST(mentions(read("221771234567,500\n221771234568,500\n").refusal, "does not name the columns"));
  BOOST_TEST(mentions(read("name,amount\n").refusal, "msisdn"));
}

BOOST_AUTO_TEST_CASE(a_quote_that_is_never_closed_refuses_the_file_because_it_hides_rows) {
  const auto file = read("msisdn,amount,purpose\n221771234567,5,a\n221771234568,6,\"b\n221771234569,7,c\n");
  BOOST_TEST(mentions(file.refusal, "row 3"));
  BOOST_TEST(mentions(file.refusal, "never closed"));
}

BOOST_AUTO_TEST_CASE(a_row_that_cannot_be_read_is_kept_with_its_error_and_the_others_are_read) {
  using namespace std::string_literals;
  const auto file = read("msisdn,amount\n221771234567,5\n"s + std::string(1 << 20, '7') + ",5\n22177\0,5\n"s +
                         "221771234568\n221771234569,7\n");
  BOOST_TEST(file.refusal == "");
  BOOST_REQUIRE(file.rows.size() == 5U);
  BOOST_TEST(mentions(file.rows[1].errors.at(0).reason.in(Lang::en), "longer than"));
  BOOST_TEST(mentions(file.rows[2].errors.at(0).reason.in(Lang::en), "NUL"));
  BOOST_TEST(mentions(file.rows[3].errors.at(0).reason.in(Lang::en), "columns"));
  BOOST_TEST(file.rows[4].errors.empty());
  BOOST_TEST(file.rows[4].number == 6);
}

BOOST_AUTO_TEST_CASE(text_below_no_title_is_an_error_and_empty_columns_are_none) {
  const auto file = read("msisdn,amount,,\n221771234567,5,,\n221771234568,6,bonus,\n");
  BOOST_REQUIRE(file.rows.size() == 2U);
  BOOST_TEST(file.rows[0].errors.empty());
  BOOST_TEST(mentions(first_error(file), "bonus"));
}

BOOST_AUTO_TEST_CASE(a_pain001_pays_the_phone_number_that_stands_as_the_account) {
  const auto file = read(pain001("<NbOfTxs>1</NbOfTxs><CtrlSum>150000</CtrlSum>"));
  BOOST_TEST(file.refusal == "");
  BOOST_REQUIRE(file.rows.size() == 1U);
  BOOST_TEST(file.rows[0].payee == "+221771234567");
  BOOST_TEST(file.rows[0].amount == "150000.00");
  BOOST_TEST(file.rows[0].currency == "XOF");
  BOOST_TEST(file.rows[0].reference == "SAL-1");
  BOOST_TEST(file.rows[0].purpose == "Salaire novembre");
  BOOST_TEST(file.rows[0].name == "Awa Diop");
}

BOOST_AUTO_TEST_CASE(a_pain001_with_wrong_totals_or_a_document_type_is_refused) {
  BOOST_TEST(mentions(read(pain001("<NbOfTxs>2</NbOfTxs>")).refusal, "NbOfTxs"));
  BOOST_TEST(mentions(read(pain001("<CtrlSum>1500</CtrlSum>")).refusal, "CtrlSum"));
  BOOST_TEST(mentions(read(pain001("", R"(<!DOCTYPE d [<!ENTITY a "b">]>)")).refusal, "DOCTYPE"));
  auto other = pain001("");
  other.replace(other.find("pain.001.001.09"), 15, "pain.008.001.02");
  BOOST_TEST(mentions(read(other).refusal, "pain.008"));
  BOOST_TEST(mentions(read("<Document>").refusal, "closed"));
}

BOOST_AUTO_TEST_CASE(a_quote_that_a_later_row_closes_refuses_the_file) {
  const auto file =
      read("msisdn,amount,name\n221771234567,5,\"Kone\n221771234568,6,Sy\n221771234569,7,\"Diallo, A\"\n");
  BOOST_TEST(mentions(file.refusal, "Row 2"));
}

BOOST_AUTO_TEST_CASE(a_pain001_for_a_later_day_is_not_paid_today) {
  const auto dated = [](const std::string& day) {
    auto text = pain001("");
    return read(text.insert(text.find("<CdtTrfTxInf>"), "<ReqdExctnDt><Dt>" + day + "</Dt></ReqdExctnDt>"));
  };
  BOOST_TEST(mentions(dated("2026-12-30").refusal, "2026-12-30"));
  BOOST_TEST(dated("2026-12-20").refusal == "");
}

BOOST_AUTO_TEST_CASE(a_pain001_is_read_the_same_wherever_a_piece_ends) {
  auto text = pain001("<CtrlSum>150000</CtrlSum>");
  text.replace(text.find("Awa Diop"), 8, "Aïa &amp; <![CDATA[Sy]]>");
  text.replace(text.find("150000.00"), 3, "15<!-- -->0");
  for (std::size_t cut = 0; cut < text.size(); ++cut) {
    const auto file = read(std::string(text).insert(text.find("<Document"), FileBytes::piece - cut, ' '));
    BOOST_REQUIRE_MESSAGE(file.refusal.empty() && file.rows.size() == 1, cut << ' ' << file.refusal);
    BOOST_TEST(file.rows[0].amount == "150000.00");
    BOOST_TEST(file.rows[0].name == "Aïa & Sy");
  }
}

BOOST_AUTO_TEST_CASE(a_pain001_that_is_cut_anywhere_is_refused) {
  const auto text = pain001("");
  for (std::size_t size = 1; size < text.size(); ++size)
    BOOST_TEST(read(text.substr(0, size)).refusal != "", size);
}

BOOST_AUTO_TEST_CASE(a_pain001_that_is_broken_or_would_fill_the_memory_is_refused) {
  const auto with = [](const std::string& part, int times = 1) {
    std::string parts, text = pain001("");
    for (int i = 0; i < times; ++i) parts += part;
    return read(text.insert(text.find("</PmtInf>"), parts)).refusal;
  };
  const std::string large(1 << 20, 'x');
  BOOST_TEST(mentions(with("<a/>", 100'000), "too large"));
  BOOST_TEST(mentions(with("<a>" + large + "</a>"), "too large"));
  BOOST_TEST(mentions(with("<!--" + large + "-->"), "too large"));
  BOOST_TEST(mentions(with("<a>", 100), "deeper"));
  BOOST_TEST(mentions(with("<a>&secret;</a>"), "well-formed"));
  BOOST_TEST(mentions(with("<a>Pay\xE9 hier</a>"), "UTF-8"));
  BOOST_TEST(mentions(with("<ReqdExctnDt>2030-01-01</ReqdExctnDt>"), "ReqdExctnDt"));
  BOOST_TEST(mentions(read(pain001("") + pain001("")).refusal, "well-formed"));
}

BOOST_AUTO_TEST_CASE(an_error_of_the_disk_is_not_taken_for_the_end_of_the_file) {
  const FileBytes content(2 * FileBytes::piece, [](std::size_t at, std::size_t count) {
    if (at > 0) throw std::runtime_error("the disk fails");
    return ("msisdn,amount" + std::string(count, '\n')).substr(0, count);
  });
  BOOST_CHECK_THROW(PayrollFile(content, "2026-12-20").next(), std::runtime_error);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
