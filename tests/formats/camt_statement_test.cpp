#include "tests/formats/statement_files.hpp"

BOOST_AUTO_TEST_SUITE(camt_statement_test)
using namespace settled;
using namespace settled::tests;

namespace {
std::string money(const std::string& amount) {
  const bool debit = amount.starts_with('-');
  return "<Amt Ccy=\"XOF\">" + amount.substr(debit ? 1 : 0) + "</Amt><CdtDbtInd>" +
         (debit ? "DBIT" : "CRDT") + "</CdtDbtInd>";
}
std::string balance(const std::string& code, const std::string& amount) {
  return "<Bal><Tp><CdOrPrtry><Cd>" + code + "</Cd></CdOrPrtry></Tp>" + money(amount) +
         "<Dt><Dt>2026-04-07</Dt></Dt></Bal>\n";
}
std::string entry(const std::string& amount, const std::string& more = "<Sts><Cd>BOOK</Cd></Sts>") {
  return "<Ntry>" + money(amount) + more + "</Ntry>\n";
}
std::string transaction(const std::string& amount, const std::string& details) {
  return entry(amount, "<Sts>BOOK</Sts><NtryDtls><TxDtls>" + details + "</TxDtls></NtryDtls>");
}
std::string document(const std::string& body) {
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
         "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:camt.053.001.08\"><BkToCstmrStmt>\n"
         "<Stmt><Id>S-97</Id><ElctrncSeqNb>97</ElctrncSeqNb><Acct><Id><IBAN>CI93OURS</IBAN></Id></Acct>\n" +
         body + "</Stmt></BkToCstmrStmt></Document>";
}
const std::string parties =
    "<RltdPties><Dbtr><Pty><Nm>The house</Nm></Pty></Dbtr><DbtrAcct><Id><IBAN>CI93OURS</IBAN></Id></DbtrAcct>"
    "<Cdtr><Pty><Nm>Sy &amp; "
    "Fils</Nm></Pty></Cdtr><CdtrAcct><Id><Othr><Id>0485</Id></Othr></Id></CdtrAcct></RltdPties>";
const std::string day = document(
    balance("OPBD", "1000") + balance("CLBD", "-500") +
    entry("-1500",
          "<Sts><Cd>BOOK</Cd></Sts><BookgDt><DtTm>2026-04-07T23:30:00+01:00</DtTm></BookgDt>"
          "<ValDt><Dt>2026-04-08+01:00</Dt></ValDt><AcctSvcrRef>B1</AcctSvcrRef>"
          "<Chrgs><Rcrd><Amt Ccy=\"XOF\">100</Amt></Rcrd><Rcrd><Amt Ccy=\"XOF\">18</Amt></Rcrd></Chrgs>"
          "<NtryDtls><TxDtls><Refs><InstrId>I1</InstrId><EndToEndId>PO-778</EndToEndId></Refs>" +
              parties + "<RmtInf><Ustrd>Facture</Ustrd><Ustrd>778</Ustrd></RmtInf></TxDtls></NtryDtls>") +
    entry("70", "<Sts><Cd>PDNG</Cd></Sts>"));
}  // namespace

BOOST_AUTO_TEST_CASE(a_statement_has_its_balances_and_only_booked_entries_count) {
  const auto read = only_statement_in(day);
  BOOST_TEST(read.findings() == "");
  BOOST_TEST(read.account + ' ' + read.currency + ' ' + read.number == "CI93OURS XOF 97");
  BOOST_TEST(read.balances() + ": " + read.amounts() == "1000 to -500: -1500 70");
  BOOST_TEST(read.balances_agree().value());
  const BankEntry& first = read.entries.at(0);
  const auto& [references, other, text, reason] = first.details;
  BOOST_TEST(first.line == 6U);
  BOOST_TEST(first.booking_date + ' ' + first.value_date == "2026-04-07 2026-04-08");
  BOOST_TEST(references.owner + ' ' + references.end_to_end + ' ' + references.bank == "I1 PO-778 B1");
  BOOST_TEST(other.name + '|' + other.account + '|' + text == "Sy & Fils|0485|Facture 778");
  BOOST_TEST(first.charges.value().text() == "118");
}

BOOST_AUTO_TEST_CASE(prefixes_envelopes_and_encodings_make_no_difference) {
  const auto body = day.substr(day.find("<Document"));
  const auto prefixed =
      with_replaced(with_replaced(with_replaced(body, "<", "<c:"), "<c:/", "</c:"), "xmlns", "xmlns:c");
  for (const std::string& file : {prefixed, "<Envelope><AppHdr><Id>1</Id></AppHdr>" + body + "</Envelope>",
                                  "\n\xEF\xBB\xBF" + with_replaced(day, "><", ">\r\n  <"),
                                  with_replaced(with_replaced(day, "UTF-8", "ISO-8859-1"), "S-97", "S\xE9"),
                                  with_replaced(day, ">1500<", "> 1 500,00 <")}) {
    BOOST_TEST_INFO_SCOPE(file);
    const auto read = only_statement_in(file);
    BOOST_TEST(read.findings() == "");
    BOOST_TEST(read.amounts() == "-1500 70");
  }
}

BOOST_AUTO_TEST_CASE(a_reversal_keeps_the_direction_in_which_it_is_booked) {
  const auto read = only_statement_in(document(entry("-5", "<RvslInd>true</RvslInd><Sts>BOOK</Sts>")));
  BOOST_TEST(read.amounts() == "-5");
  BOOST_TEST(read.entries.at(0).reversal);
}

BOOST_AUTO_TEST_CASE(the_counterparty_of_a_return_is_not_the_house_whichever_roles_the_bank_writes) {
  const std::string reason = "<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>";
  const auto swapped =
      with_replaced(with_replaced(with_replaced(parties, "Dbtr", "X"), "Cdtr", "Dbtr"), "X", "Cdtr");
  for (const std::string& roles : {parties, swapped}) {
    const auto details = only_statement_in(document(transaction("5", roles + reason))).entries.at(0).details;
    BOOST_TEST(details.counterparty.name + ' ' + details.return_reason == "Sy & Fils AC04");
  }
}

BOOST_AUTO_TEST_CASE(a_batch_is_one_entry_with_any_number_of_parts) {
  std::string details = "<Sts>BOOK</Sts><NtryDtls><Btch><PmtInfId>PAY-11</PmtInfId></Btch></NtryDtls>";
  for (int i = 0; i < 3'000; ++i)
    details += "<NtryDtls><TxDtls><Refs><EndToEndId>E" + std::to_string(i) +
               "</EndToEndId></Refs><AmtDtls><InstdAmt><Amt Ccy=\"EUR\">1</Amt></InstdAmt><TxAmt><Amt "
               "Ccy=\"XOF\">656"
               "</Amt></TxAmt></AmtDtls></TxDtls></NtryDtls>";
  const auto file = document(entry("-1968000", details));
  const auto batch = only_statement_in(file).entries.at(0);
  BOOST_TEST(batch.details.references.batch == "PAY-11");
  BOOST_TEST(batch.parts.size() == 3'000U);
  BOOST_TEST(batch.parts.back().amount.value().text() + batch.parts.back().details.references.end_to_end ==
             "-656E2999");
  BOOST_TEST(
      begins(statements_in(file, {}, {.parts_max = 2'999}).why_refused(), "An entry has more than 2999"));
}

BOOST_AUTO_TEST_CASE(interim_balances_stand_for_those_that_a_page_lacks) {
  const auto of = [](const std::string& balances) {
    return only_statement_in(document(balances)).balances();
  };
  BOOST_TEST(of(balance("OPBD", "1") + balance("ITBD", "2")) == "1 to 2");
  BOOST_TEST(of(balance("ITBD", "2") + balance("ITBD", "3")) == "2 to 3");
  BOOST_TEST(of(balance("ITBD", "3") + balance("CLBD", "4")) == "3 to 4");
  BOOST_TEST(of(balance("PRCD", "4") + balance("CLAV", "9") + balance("CLBD", "5")) == "4 to 5");
  BOOST_TEST(of(balance("ITBD", "3")) == "? to 3");
}

BOOST_AUTO_TEST_CASE(an_advice_needs_no_balance_and_is_checked_by_its_summary) {
  const auto advice = [](const std::string& sum) {
    const auto summary = "<TxsSummry><TtlCdtNtries><Sum>" + sum + "</Sum></TtlCdtNtries></TxsSummry>\n";
    return only_statement_in(
        with_replaced(with_replaced(document(summary + entry("5")), "BkToCstmrStmt", "BkToCstmrDbtCdtNtfctn"),
                      "Stmt>", "Ntfctn>"));
  };
  BOOST_TEST(to_string(advice("5").format) == "camt.054");
  BOOST_TEST(advice("5").findings() == "");
  BOOST_TEST(begins(advice("6").findings(), "error 4 TxsSummry/TtlCdtNtries The total says"));
}

BOOST_AUTO_TEST_CASE(a_wrong_entry_is_named_with_its_line_and_element) {
  const auto finding = [](std::string_view old, std::string_view with) {
    return only_statement_in(with_replaced(day, old, with)).findings();
  };
  BOOST_TEST(begins(finding(">1500<", ">1,500<"), "error 6 Ntry/Amt The amount \"1,500\""));
  BOOST_TEST(begins(finding(">70<", ">-70<"), "error 7 Ntry/Amt The amount \"-70\""));
  BOOST_TEST(begins(finding("XOF\">1500", "EUR\">1500"), "error 6 Ntry/Amt The currency is EUR here"));
  BOOST_TEST(begins(finding("04-08", "02-30"), "warning 6 Ntry/ValDt \"2026-02-30+01:00\" is no day"));
  BOOST_TEST(begins(finding("PDNG", "BOOK"), "error 5 Bal The entries lead to -430 XOF"));
}

BOOST_AUTO_TEST_CASE(a_file_that_is_cut_anywhere_is_refused) {
  for (std::size_t size = 0; size < day.size(); ++size)
    BOOST_TEST(statements_in(day.substr(0, size)).refusal.has_value(), size);
  BOOST_TEST(
      mentions(statements_in(day.substr(0, day.size() - 40)).statements.at(0).findings(), "are incomplete"));
}

BOOST_AUTO_TEST_CASE(a_dtd_and_other_documents_are_refused_with_what_to_ask_for) {
  const auto with_dtd =
      statements_in(with_replaced(day, "<Document", "<!DOCTYPE a [<!ENTITY b \"c\">]><Document"));
  BOOST_TEST(mentions(with_dtd.why_refused(), "DOCTYPE"));
  BOOST_TEST(with_dtd.statements.empty());
  for (const char* other : {"<Document><CstmrCdtTrfInitn/></Document>", "%PDF-1.7", ""})
    BOOST_TEST(mentions(statements_in(other).why_refused(), "Ask the bank for one of these formats"));
}

BOOST_AUTO_TEST_SUITE_END()
