#include "formats/sheets/workbook.hpp"
#include "tests/formats/statement_files.hpp"

BOOST_AUTO_TEST_SUITE(sheet_statement_test)
using namespace settled;
using namespace settled::tests;

namespace {
const std::string releve =
    "Banque Lagune\nN° de compte :;CI93 0080 1113\nDevise : XOF\n\n"
    "Date opération;Libellé;Référence;Date de valeur;Débit;Crédit;Solde\n"
    ";Solde précédent;;;;;1 000 000\n"
    "07/04/2026;VIR Boutique;PO-778;08/04/2026;150 000;;850 000\n"
    ";facture 778;;;;;\n"
    "14/04/2026;Solde;F-12;14/04/2026;;2 500;852 500\n"
    ";Total;;;150 000;2 500;\n"
    ";Solde au 30/04/2026;;;;852 500;\n";
const StatementChoices named{.account = "1", .currency = "GHS"};

std::string read_as(const std::string& file, const StatementChoices& choices = named) {
  const auto read = only_statement_in(file, choices);
  return read.balances() + ": " + read.amounts() + (read.errors == 0 ? "" : ' ' + read.findings());
}
}  // namespace

BOOST_AUTO_TEST_CASE(an_export_with_headings_totals_and_rows_of_balances_is_read_whole) {
  const auto file = statements_in(releve);
  const WholeStatement& read = file.statements.at(0);
  BOOST_TEST(read.findings() == "");
  BOOST_TEST(read.account + ' ' + read.currency == "CI93 0080 1113 XOF");
  BOOST_TEST(read.balances() + ": " + read.amounts() == "1000000 to 852500: -150000 2500");
  BOOST_TEST(read.closing.value().date == "2026-04-30");
  const BankEntry& first = read.entries.at(0);
  BOOST_TEST(first.line == 7U);
  BOOST_TEST(first.booking_date + ' ' + first.value_date == "2026-04-07 2026-04-08");
  BOOST_TEST(first.details.references.owner + '|' + first.details.text == "PO-778|VIR Boutique facture 778");
  BOOST_TEST(file.reading.columns.at("value_date") == "Date de valeur");
  BOOST_TEST(rows_left_out_text(file.reading) == "6 balance, 10 total, 11 balance");
}

BOOST_AUTO_TEST_CASE(each_way_to_write_a_debit_is_money_out) {
  for (const std::string debit :
       {"-1250.50", "1250.50-", "(1250.50)", "\"1,250.50 DR\"", "GHS -1250.50", "\u22121250.50"})
    BOOST_TEST(read_as("Date,Amount\n2026-04-07," + debit + "\n2026-04-07,7\n") == "? to ?: -1250.5 7");
  BOOST_TEST(read_as("Date,Amount,D/C\n2026-04-07,5,D\n2026-04-07,7,Crédit\n") == "? to ?: -5 7");
  BOOST_TEST(read_as("Value date,Money out,Money in\n2026-04-07,-5,-\n2026-04-07,0.00,7\n") ==
             "? to ?: -5 7");
  BOOST_TEST(read_as("Date,Type,Amount\n2026-04-07,Cash out,-5\n2026-04-07,Cash in,7\n") == "? to ?: -5 7");
}

BOOST_AUTO_TEST_CASE(the_balances_show_the_order_of_the_rows_and_whether_a_fee_is_taken_beside_the_amount) {
  const std::string titles = "Date,Amount,Fee,Balance,Status\n";
  BOOST_TEST(read_as(titles + "2026-04-07,-10,1,89,Successful\n2026-04-07,-20,2,67,Réussie\n") ==
             "100 to 67: -11 -22");
  BOOST_TEST(read_as(titles + "2026-04-07,-20,2,70,\n2026-04-07,-10,1,90,\n") == "100 to 70: -20 -10");
  BOOST_TEST(
      read_as(titles +
              "2026-04-07,-10,,,\n2026-04-07,-20,,70,\n2026-04-08,-9,,0,Failed\n2026-04-08,5,,75,\n") ==
      "100 to 75: -10 -20 -9 5");
}

BOOST_AUTO_TEST_CASE(a_missing_row_is_found_at_the_balance_below_it) {
  BOOST_TEST(
      begins(read_as("Date,Amount,Balance\n2026-04-07,-10,90\n2026-04-08,-5,70\n2026-04-09,1,71\n"),
             "100 to 71: -10 -5 1 error 3 Balance The balance is 70, but the rows above lead to 85.00 GHS."));
}

BOOST_AUTO_TEST_CASE(amounts_and_dates_with_two_meanings_are_decided_by_the_others_or_by_a_person) {
  const std::string amounts = "Date;Amount\n2026-04-07;-150,000\n", dates = "Date;Amount\n1/5/2027;-5\n";
  BOOST_TEST(mentions(statements_in(amounts).why_refused(), "\"-150,000\" in row 2 may separate thousands"));
  BOOST_TEST(read_as(amounts + "2026-04-07;1,250,000\n") == "? to ?: -150000 1250000");
  BOOST_TEST(read_as(amounts, answered({{"decimal", "comma"}})) == "? to ?: -150");
  BOOST_TEST(mentions(statements_in(dates).why_refused(), "--dates day_first"));
  BOOST_TEST(only_statement_in(dates + "1/14/2027;5\n").entries.at(0).booking_date == "2027-01-05");
  BOOST_TEST(only_statement_in(dates, answered({{"dates", "day_first"}})).entries.at(0).booking_date ==
             "2027-05-01");
}

BOOST_AUTO_TEST_CASE(a_row_that_may_be_an_entry_is_never_left_out_in_silence) {
  const std::string above = "Date,Text,Amount\n2026-04-07,a,-1\n";
  const std::vector<std::pair<std::string, std::string>> rows{
      {"2026-04-07,b,1,250.00\n", "error 3  The titles have 3 columns, and the row has 4."},
      {"2026-04-07,b", "error 3  The titles have 3 columns, and the row has 2."},
      {"2026-04-07,b,12O\n", "error 3 Amount \"12O\" is no amount."},
      {"2026-04-07,b,1.2E+07\n", "error 3 Amount \"1.2E+07\" is no amount."},
      {"2026-04-07,b,\n", "warning 3 Amount The row has a date but no amount"},
      {"7 April,b,5\n", "error 3 Date The row has an amount, but \"7 April\" is no date."},
      {"46119,,5\n", "error 3 Date The row has an amount, but \"46119\" is no date."}};
  for (const auto& [row, finding] : rows) {
    const auto findings = only_statement_in(above + row, named).findings();
    BOOST_TEST(begins(findings, finding), findings);
  }
  BOOST_TEST(read_as(above + "Date,Text,Amount\n2026-04-07,Total Energies,-5\n,,-6\n") == "? to ?: -1 -5");
}

BOOST_AUTO_TEST_CASE(each_account_and_currency_is_a_statement_of_its_own) {
  const auto file = statements_in(
      "Account,Currency,Date,Amount\n1,XOF,2026-04-07,-5\n1,GHS,2026-04-07,6\n2,GHS,2026-04-07,7\n");
  std::string all;
  for (const auto& one : file.statements) all += one.account + ' ' + one.currency + ' ' + one.amounts() + ';';
  BOOST_TEST(all == "1 XOF -5;1 GHS 6;2 GHS 7;");
}

BOOST_AUTO_TEST_CASE(cfa_francs_need_their_code_and_exclude_other_currencies) {
  const std::string file = "Date;Montant (FCFA)\n2026-04-07;-5\n";
  BOOST_TEST(mentions(only_statement_in(file).findings(), "Give it with --currency"));
  BOOST_TEST(only_statement_in(file, {.currency = "XOF"}).errors == 0U);
  BOOST_TEST(
      mentions(statements_in(file, named).why_refused(), "Row 1 is in FCFA, and the statement is in GHS."));
}

BOOST_AUTO_TEST_CASE(a_column_with_an_unknown_title_is_asked_for_and_can_be_named) {
  const std::string file = "Jour;Somme\n2026-04-07;-5\n";
  BOOST_TEST(mentions(statements_in(file).why_refused(), "--column date=TITLE"));
  BOOST_TEST(read_as(file, answered({{"date_column", "Jour"}, {"amount_column", "B"}})) == "? to ?: -5");
}

BOOST_AUTO_TEST_CASE(a_number_of_a_workbook_has_its_point_before_the_decimals) {
  const auto number = [](const char* text) { return SheetCell{text, SheetCell::Kind::number}; };
  const auto file = write_workbook("Avril", {{{"Opening balance"}, number("2")},
                                             {{"Date"}, {"Amount"}, {"Balance"}},
                                             {{"2026-04-07"}, number("-1.125"), number("0.875")}});
  BOOST_TEST(read_as(file, {.currency = "TND"}) == "2 to 0.875: -1.125");
  BOOST_TEST(to_string(only_statement_in(file).format) == "xlsx");
}

BOOST_AUTO_TEST_SUITE_END()
