// The table in a sheet: its titles, its columns, and the rows around it.
#include "tests/formats/saved_files.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
using tests::read_payroll;
namespace {
struct TwoSalaries {
  const std::string titles = "Téléphone;Montant;Nom\n",
                    rows = "+2250505000001;150000;Awa\n+2250505000002;95000;Moussa\n";
  const std::string table = titles + rows;
  const std::string both = "+2250505000001 150000, +2250505000002 95000";

  std::string titled(const std::string& phone, const std::string& amount) const {
    return phone + ';' + amount + ";Nom\n" + rows;
  }
};
using Names = std::vector<std::string>;
}  // namespace

BOOST_FIXTURE_TEST_SUITE(table_test, TwoSalaries)

BOOST_AUTO_TEST_CASE(the_titles_are_found_below_whatever_stands_above_them) {
  for (const std::string above :
       {"\n", "sep=;\r\n", "Atelier Bleu, Abidjan\nPaie de décembre;;\n;;\n", "Téléphone;27 20 00 00 00\n",
        "Montant;Devise\n245000;XOF\n\n", "Salarié;Paie;\n"})
    BOOST_TEST(read_payroll(above + table).text() == both, above);
  BOOST_TEST(read_payroll("sep=;\n" + titles + "77;1;A\n").text() == "row 2 is wrong");
}

BOOST_AUTO_TEST_CASE(each_encoding_and_delimiter_gives_the_same_rows) {
  for (const char delimiter : {';', ',', '\t', '|'}) {
    auto text = titles + rows;
    std::ranges::replace(text, ';', delimiter);
    for (const auto& saved : {text, tests::in_utf16(text, true), tests::in_utf16(text, false),
                              tests::in_utf16(text, false).substr(2)})
      BOOST_TEST(read_payroll(saved).text() == both);
  }
}

BOOST_AUTO_TEST_CASE(titles_are_read_in_both_languages_with_units_and_either_form_of_accents) {
  for (const std::string phone :
       {"N° Téléphone", "Te\u0301le\u0301phone", "MoMo Number", "TEL.", "Numéro du bénéficiaire",
        "phoneNumber", "N° Mobile Money", "payee_identifier", "Contact", "receiver_msisdn"})
    BOOST_TEST(read_payroll(titled(phone, "Montant")).text() == both, phone);
  for (const std::string amount :
       {"Montant (FCFA)", "Net à payer", "Montant net en F CFA", "NetPay", "Salaire de décembre 2026",
        "amount_xof", "Take-home pay", "Amount to be paid"})
    BOOST_TEST(read_payroll(titled("Téléphone", amount)).text() == both, amount);
}

BOOST_AUTO_TEST_CASE(a_title_that_changes_the_meaning_of_the_number_is_not_taken_for_the_amount) {
  for (const std::string amount :
       {"Montant (milliers)", "Amount (pesewas)", "Montant x 1000", "Salaire brut", "Montant KFCFA"})
    BOOST_TEST(read_payroll(titled("Téléphone", amount)).refusal.field == "amount_column", amount);
  BOOST_TEST(read_payroll(titles + ";en milliers;\n" + rows).refusal.field == "amount_column");
  BOOST_TEST(read_payroll("Téléphone;Montant (EUR);Nom\n" + rows).text() == "row 2 is wrong, row 3 is wrong");
  BOOST_TEST(read_payroll("payer_msisdn;Montant;Nom\n" + rows).refusal.field == "msisdn_column");
}

BOOST_AUTO_TEST_CASE(columns_that_are_not_needed_are_left_out_and_named) {
  const auto file = read_payroll(
      ";Numéro;Prénom;Nom;Fonction;Téléphone;Salaire brut;Net\n0;1;Awa;Sy;Chef;+2250505000001;9;7\n");
  BOOST_TEST(file.text() == "+2250505000001 7");
  BOOST_TEST(file.rows.at(0).name == "Awa Sy");
  BOOST_TEST(file.layout.columns_left_out == (Names{"Numéro", "Fonction", "Salaire brut", "(A)"}));
  BOOST_TEST(file.layout.titles.at("amount") == "Net");
}

BOOST_AUTO_TEST_CASE(two_columns_that_compete_are_both_named_and_the_client_chooses) {
  for (const std::string net : {"Net à payer", "Net perçu"}) {
    const auto file = "Téléphone;Salaire;" + net + "\n+2250505000001;180000;150000\n";
    BOOST_TEST(read_payroll(file).says("\"Salaire\" (column B) and \"" + net + "\" (column C)"));
    BOOST_TEST(read_payroll(file, {.columns = {{"amount", net}}}).text() == "+2250505000001 150000");
    BOOST_TEST(read_payroll(file, {.columns = {{"amount", "B"}}}).text() == "+2250505000001 180000");
    BOOST_TEST(read_payroll(file, {.columns = {{"amount", "Prime"}}}).refusal.field == "amount_column");
  }
}

BOOST_AUTO_TEST_CASE(an_unread_column_that_follows_from_the_amount_is_a_question_with_both_sums) {
  const auto with = [](const std::string& more, const std::string& first, const std::string& second) {
    return "Téléphone;Salaire;" + more + "\n+2250505000001;80000;" + first + "\n+2250505000002;60000;" +
           second + '\n';
  };
  const auto less_advance = with("Avance;Zz", "5000;75000", ";60000");
  BOOST_TEST(read_payroll(less_advance).says("Column B adds up to 140000, and column D to 135000."));
  BOOST_TEST(read_payroll(less_advance, {.columns = {{"amount", "D"}}}).text() ==
             "+2250505000001 75000, +2250505000002 60000");
  for (const auto& file : {with("Prime;Impôt;Zz", "9000;1500;87500", "0;700;59300"),
                           with("Jours;Zz", "3;240000", "2;120000"), with("Jours;Zz", "15;40000", "10;20000"),
                           with("Zz", "80000", "45000"), with("Reste à payer", "71300", "41900"),
                           with("After tax", "69100", "55800"), with("Montant corrigé", "", "20000")})
    BOOST_TEST(read_payroll(file).refusal.field == "amount_column", file);
  BOOST_TEST(read_payroll(with("N° reçu", "50451", "50452")).refusal.field == "");
  BOOST_TEST(read_payroll(with("Ancienneté;Poste", "12;Chef", "3;Aide")).refusal.field == "");
  BOOST_TEST(read_payroll(with("payer_identifier", "7700001", "7700001")).refusal.field == "");
  BOOST_TEST(read_payroll(with("Paid by", "221770000000", "221770000000")).refusal.field == "");
}

BOOST_AUTO_TEST_CASE(the_columns_from_which_the_net_is_computed_are_no_question) {
  BOOST_TEST(read_payroll("Téléphone;Base;Prime;Total brut;Retenues;Net à "
                          "payer\n+2250505000001;80000;9000;89000;4000;85000\n")
                 .text() == "+2250505000001 85000");
}

BOOST_AUTO_TEST_CASE(amounts_in_thousands_refuse_a_payroll_wherever_the_sheet_says_so) {
  for (const auto& file : {"Paie (en milliers de FCFA)\n" + table, "Salaries, XOF '000\n" + table,
                           "Unité : 1 000 FCFA\n" + table, table + "Montants en KFCFA;;\n"})
    BOOST_TEST(read_payroll(file).says("may not be in whole units"), file);
  BOOST_TEST(read_payroll("SARL au capital de 1 000 000 FCFA\n" + table).text() == both);
}

BOOST_AUTO_TEST_CASE(a_currency_in_a_heading_is_that_of_the_amounts_below_it) {
  for (const char* heading : {"Salaires en euros - décembre", "Salaires (EUR)", "Devise : EUR",
                              "Salaires en €", "Salaries in US dollars"})
    BOOST_TEST(read_payroll(std::string(heading).append("\n").append(table)).text() ==
                   "row 3 is wrong, row 4 is wrong",
               heading);
  BOOST_TEST(
      read_payroll("Projet financé en euros\nTéléphone;Montant;Devise\n+2250505000001;5;XOF\n").text() ==
      "+2250505000001 5");
  BOOST_TEST(read_payroll("État des salaires en FCFA\n" + table).text() == both);
  BOOST_TEST(read_payroll("Salaries in all branches\n" + table).text() == both);
}

BOOST_AUTO_TEST_CASE(a_column_with_a_new_number_is_a_question) {
  BOOST_TEST(
      read_payroll("Téléphone;Montant;Nouveau numéro\n+2250505000001;80000;+2250505000002\n").refusal.field ==
      "msisdn_column");
}

BOOST_AUTO_TEST_CASE(titles_may_have_two_rows) {
  BOOST_TEST(read_payroll("Téléphone;Salaire;\n;Brut;Net\n+2250505000001;9;7\n").text() ==
             "+2250505000001 7");
  BOOST_TEST(read_payroll(titles + ";(FCFA);\n" + rows).text() == both);
}

BOOST_AUTO_TEST_CASE(a_type_column_is_obeyed) {
  const auto file =
      read_payroll("partyIdType,partyIdentifier,amount\nPHONE,0505000001,5\nPERSONAL_ID,0505000001,6\n",
                   {.country = "225"});
  BOOST_TEST(file.text() == "+2250505000001 5, PERSONAL_ID/0505000001 6");
}

BOOST_AUTO_TEST_CASE(a_total_is_compared_with_the_sum_and_is_no_payment) {
  for (const std::string total :
       {"TOTAL;245000;", ";245 000 FCFA;Total général", "2;245,000;Totaux", ";245000;", "Total;;"})
    BOOST_TEST(read_payroll(table + total + "\n;;Le Directeur\n").text() == both, total);
  BOOST_TEST(read_payroll(titles + rows + "TOTAL;245000;\n").layout.rows_left_out ==
             std::vector<std::int64_t>{4});
  BOOST_TEST(read_payroll(titles + rows + "TOTAL;250000;\n")
                 .says("row 4 is \"250000\", but the amounts above it add up to 245000"));
  BOOST_TEST(read_payroll(titles + rows + "TOTAL;#REF!;\n").says("row 4"));
  BOOST_TEST(read_payroll(titles + rows + ";250000;\n").text() == both + ", row 4 is wrong");
  BOOST_TEST(read_payroll(titles + "+2250505000001;5;Total Energies\n").text() == "+2250505000001 5");
}

BOOST_AUTO_TEST_CASE(a_report_has_subtotals_headings_and_its_titles_on_each_page) {
  const auto page = titles + "Service comptable;;\n" + rows + "Sous-total;245000;\n";
  BOOST_TEST(read_payroll(page + page + "Total;490000;\n").text() == both + ", " + both);
  BOOST_TEST(read_payroll(titles + rows + "Montant;Téléphone;Nom\n").says("Row 4 begins a second table"));
}

BOOST_AUTO_TEST_CASE(the_column_decides_that_a_sign_separates_thousands_only_if_another_amount_proves_it) {
  const auto with = [this](const char* other, const FileChoices& choices = {}) {
    return read_payroll(titles + "+2250505000001; 150,000 ;A\n+2250505000002;" + other + ";B\n", choices)
        .text()
        .substr(0, 21);
  };
  BOOST_TEST(with("1,250,000") == "+2250505000001 150000");
  BOOST_TEST(with("95,000", {.decimal = DecimalSign::point}) == "+2250505000001 150000");
  for (const char* other : {"95,000", "12.00", "12,00", "1.250.000"})
    BOOST_TEST(with(other).starts_with("row 2 is wrong"), other);
}

BOOST_AUTO_TEST_CASE(cells_that_may_have_shifted_or_been_cut_are_not_paid) {
  BOOST_TEST(read_payroll("phone,amount,note\n+2250505000001,1,500,\n").text() == "row 2 is wrong");
  BOOST_TEST(read_payroll("phone,amount,matricule\n+2250505000001,1042\n").text() == "row 2 is wrong");
  BOOST_TEST(read_payroll(titles + "+2250505000001;15").text() == "row 2 is wrong");
  BOOST_TEST(read_payroll(titles + "+2250505000001;15\n+2250505000002;16;B;;\n").text() ==
             "+2250505000001 15, +2250505000002 16");
}

BOOST_AUTO_TEST_CASE(a_cell_may_have_several_lines) {
  const auto file =
      read_payroll("phone,amount,name,address\n+2250505000001,5,\"Awa\nSy\",\"Rue 12\nCocody, Abidjan\"\n");
  BOOST_TEST(file.text() == "+2250505000001 5");
  BOOST_TEST(file.rows.at(0).name == "Awa Sy");
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
