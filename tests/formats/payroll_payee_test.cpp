// A payroll never guesses who is paid.
#include "formats/sheets/csv.hpp"
#include "tests/formats/saved_files.hpp"

#include <boost/test/unit_test.hpp>

#include <sstream>

BOOST_AUTO_TEST_SUITE(payroll_payee_test)
using namespace settled;
using namespace settled::tests;

namespace {
const std::string accounts = "Nom;BIC;Compte bancaire;Montant\n";
}

BOOST_AUTO_TEST_CASE(a_row_with_a_phone_and_an_account_is_wrong_until_something_says_which) {
  const std::string both =
      "Nom;Téléphone;Account Number;BIC;Montant\nAdjoa;+221770000001;0044556677;DAKRSNDA;5\n";
  BOOST_TEST(read_payroll(both).text() == "row 2 is wrong");
  BOOST_TEST(read_payroll(both, {.pay_to = "msisdn"}).text() == "+221770000001 5");
  BOOST_TEST(read_payroll(both, {.pay_to = "bank_account"}).rows.at(0).party.id == "0044556677");
}

BOOST_AUTO_TEST_CASE(an_account_number_without_a_bank_may_be_a_wallet) {
  const std::string file = "Name,Account Number,Amount\nAdjoa,221770000001,5\n";
  BOOST_TEST(read_payroll(file).refusal.field == "bank_account_column");
  BOOST_TEST(read_payroll(file, {.columns = {{"msisdn", "Account Number"}}}).text() == "+221770000001 5");
}

BOOST_AUTO_TEST_CASE(the_method_of_payment_chooses_and_cash_is_not_paid) {
  const auto read = read_payroll(
      "Nom;Téléphone;Mode de paiement;Compte bancaire;Montant\nA;+221770000001;Virement;0044556677;1\n"
      "B;+221770000002;Orange Money;0044556688;2\nC;+221770000003;Espèces;;3\nD;+221770000004;Virement;;4\n");
  BOOST_TEST(read.rows.at(0).party.id == "0044556677");
  BOOST_TEST(read.says("+221770000002 2, row 4 is wrong, row 5 is wrong"), read.text());
}

BOOST_AUTO_TEST_CASE(accounts_and_methods_under_an_unknown_title_are_a_question) {
  const auto with = [](const std::string& cells) {
    return "Téléphone;Montant;Divers;b;c;d\n+221770000001;5;" + cells + '\n';
  };
  for (const std::string account : {"SN08SN0100152000048500003035;;;", "SN010;1520;48500007;7"}) {
    BOOST_TEST(read_payroll(with(account)).refusal.field == "bank_account_column", account);
    BOOST_TEST(read_payroll(with(account), {.columns = {{"bank_account", "none"}}}).text() ==
               "+221770000001 5");
  }
  for (const std::string method : {"Espèces;;;", "Virement bancaire;;;"}) {
    BOOST_TEST(read_payroll(with(method)).refusal.field == "method_column", method);
    BOOST_TEST(read_payroll(with(method), {.columns = {{"method", "Divers"}}}).text() == "row 2 is wrong");
  }
  BOOST_TEST(read_payroll(with("Caisse;;;")).text() == "+221770000001 5");
}

BOOST_AUTO_TEST_CASE(another_number_to_pay_in_a_column_that_is_not_read_is_a_question) {
  const auto with = [](const std::string& title, const std::string& cell) {
    return read_payroll("Téléphone;Montant;" + title + "\n+221770000001;5;" + cell + '\n');
  };
  for (const char* title : {"N° Wave", "Orange Money", "Numéro de paiement"})
    BOOST_TEST(with(title, "77 000 00 02").refusal.field == "msisdn_column", title);
  for (const char* title : {"A/C No", "Compte", "Domiciliation"})
    BOOST_TEST(with(title, "0011223344501").refusal.field == "bank_account_column", title);
  for (const char* method : {"Virement BOA", "Payé en espèces"})
    BOOST_TEST(with("Observations", method).refusal.field == "method_column", method);
  BOOST_TEST(with("Mode de paiement", "Banque").text() == "row 2 is wrong");
  BOOST_TEST(with("N° Wave", "77 000 00 01").text() == "+221770000001 5");
  BOOST_TEST(with("N° CNSS", "0011223344501").text() == "+221770000001 5");
}

BOOST_AUTO_TEST_CASE(a_sort_code_names_the_bank_unless_it_has_lost_a_zero) {
  const auto with = [](const std::string& title, const std::string& code) {
    return read_payroll("Name;" + title + ";Account Number;Amount\nAdjoa;" + code + ";1011000000001;5\n", {},
                        "GHS");
  };
  BOOST_TEST(with("Sort Code", "04-01-01").rows.at(0).bank == "GH 040101");
  BOOST_TEST(with("BIC", "GH 040101").rows.at(0).bank == "GH 040101");
  BOOST_TEST(with("Sort Code", "40101").text() == "row 2 is wrong");
}

BOOST_AUTO_TEST_CASE(a_provider_is_read_from_the_method_its_own_column_or_the_title_of_the_numbers) {
  for (const std::string file :
       {"Téléphone;Montant;Mode de paiement\n+221770000001;5;Virement Wave\n",
        "Téléphone;Montant;Opérateur\n+221770000001;5;WAVE\n",
        "Téléphone;Montant;Orange Money;Wave\n+221770000001;5;;X\n",
        "Paiements Wave\nTéléphone;Montant\n+221770000001;5\n", "Numéro Wave;Montant\n+221770000001;5\n"})
    BOOST_TEST(read_payroll(file).rows.at(0).provider == "Wave", file);
  BOOST_TEST(read_payroll("Téléphone;Montant;Divers\n+221770000001;5;Wave\n").refusal.field ==
             "provider_column");
}

BOOST_AUTO_TEST_CASE(a_rib_without_its_key_is_wrong) {
  BOOST_TEST(
      read_payroll(
          "Nom;BIC;Montant;Code banque;Code guichet;N° de compte\nAdjoa;DAKRSNDA;5;SN010;1520;48500007\n")
          .text() == "row 2 is wrong");
}

BOOST_AUTO_TEST_CASE(a_rib_in_four_columns_is_joined_and_its_key_is_checked) {
  for (const std::string titles :
       {"Nom;RIB;;;;Montant\n", "Nom;Code banque;Code guichet;N° de compte;Clé;Montant\n"}) {
    const auto read =
        read_payroll(titles + "Adjoa;SN010;1520;48500007;7;5\nSekou;SN010;01520;000048500008;99;6\n");
    BOOST_TEST(read.rows.at(0).party.id.ends_with("SN0100152000004850000707"), read.text());
    BOOST_TEST(read.says("row 3 is wrong"));
    BOOST_TEST(read.layout.columns_left_out.empty());
  }
}

BOOST_AUTO_TEST_CASE(a_word_or_a_part_of_a_number_is_no_account) {
  for (const char* cell : {"NEANT", "En cours", "0000000000", "SN010", "A venir 2027", "voir RH 2026-12",
                           "CHEQUE 1234567", "OM 0707000001"})
    BOOST_TEST(read_payroll(accounts + "Adjoa;DAKRSNDA;" + cell + ";5\n").text() == "row 2 is wrong", cell);
}

BOOST_AUTO_TEST_CASE(one_account_under_two_names_is_paid_to_neither) {
  const auto first = accounts + "Adjoa Yao;DAKRSNDA;0044556677;5\n";
  BOOST_TEST(read_payroll(first + "Sekou;DAKRSNDA;0044 5566 77;6\n").text() ==
             "row 2 is wrong, row 3 is wrong");
  BOOST_TEST(
      !read_payroll(first + "YAO Adjoa;DAKRSNDA;0044556677;6\nSekou;BAMKMLBA;0044556677;7\n").says("wrong"));
}

BOOST_AUTO_TEST_CASE(an_account_that_we_write_is_read_again_with_all_its_digits) {
  for (const std::string number : {"0123456789", "1441001234567891"}) {
    std::ostringstream row;
    CsvWriter csv(row, ';');
    csv.text("Adjoa").text("DAKRSNDA").text(number).number("5").end_row();
    BOOST_TEST(read_payroll(accounts + row.str()).rows.at(0).party.id == number);
  }
}

BOOST_AUTO_TEST_CASE(a_row_whose_way_is_open_is_wrong_again_as_the_result_names_it) {
  for (const std::string file : {"Téléphone;Mode de paiement;Montant\n+221770000001;Chèque;5\n",
                                 "Téléphone;Coordonnées bancaires;Montant\n+221770000001;0044556677;5\n"}) {
    const auto named = read_payroll(file).rows.at(0).given_payee;
    BOOST_TEST(named.starts_with("+221770000001"));
    BOOST_TEST(read_payroll("phone;amount\n" + named + ";5\n").text() == "row 2 is wrong", named);
  }
}

BOOST_AUTO_TEST_SUITE_END()
