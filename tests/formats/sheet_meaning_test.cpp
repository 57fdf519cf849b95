// A sheet is read as it was meant, or its reader asks.
#include "formats/sheets/workbook.hpp"
#include "formats/sheets/workbook_values.hpp"
#include "formats/statements/sheets/sheet_form.hpp"
#include "formats/zip_file.hpp"
#include "tests/formats/statement_files.hpp"
#include "text/json/json_value.hpp"

BOOST_AUTO_TEST_SUITE(sheet_meaning_test)
using namespace settled;
using namespace settled::tests;

namespace {
const std::string two_sides = "Date;Libellé;Débit;Crédit\n",
                  with_ids = "Date;Référence;Libellé;Débit;Crédit\n";
}

BOOST_AUTO_TEST_CASE(a_total_or_an_overdraft_does_not_turn_the_sign_of_the_debits) {
  BOOST_TEST(reading_of(with_ids + "2026-03-16;A71;Loyer;-800;\n2026-03-16;A72;Eau;-90;\nTotal;;;890;0\n") ==
             "-800 -90");
  BOOST_TEST(reading_of(two_sides + ";Solde initial;400;\n2026-03-16;Loyer;-800;\n;Solde final;1200;\n") ==
             "-400 to -1200: -800");
}

BOOST_AUTO_TEST_CASE(mixed_signs_are_decided_by_the_balances_or_by_a_person) {
  const std::string rows = two_sides + "2026-03-16;Loyer;-800;\n2026-03-16;Eau;-90;\n2026-03-17;Retour;90;\n";
  BOOST_TEST(mentions(statements_in(rows).why_refused(), "\"90\" in row 4 may be money in or money out"));
  BOOST_TEST(reading_of(rows, answered({{"debits", "negative"}})) == "-800 -90 90");
  BOOST_TEST(reading_of(rows, answered({{"debits", "positive"}})) == "800 90 -90");
  BOOST_TEST(reading_of("Solde initial;1000\nSolde final;200\n" + rows) == "1000 to 200: -800 -90 90");
  BOOST_TEST(reading_of("Date,Debit,Credit,Balance\n2026-03-16,5,,95\n2026-03-16,-5,,100\n") ==
             "100 to 100: -5 5");
}

BOOST_AUTO_TEST_CASE(debits_that_cancel_prove_no_sign) {
  BOOST_TEST(reading_of("Solde initial;9\nSolde final;9\n" + two_sides +
                        "2026-03-16;a;5;\n2026-03-16;b;-5;\n") == "asks debits");
}

BOOST_AUTO_TEST_CASE(a_word_never_overrules_a_sign) {
  const std::string rows = "Date,Type,Amount\n2026-03-16,Debit,975\n2026-03-16,Cash in,-220\n";
  BOOST_TEST(reading_of(rows) == "asks debits");
  BOOST_TEST(reading_of(rows, answered({{"debits", "negative"}})) == "975 -220");
}

BOOST_AUTO_TEST_CASE(amounts_without_a_direction_are_not_taken_for_credits) {
  const std::string bare = "Date,Amount\n2026-03-16,5\n", typed = "Date,Type,Amount\n2026-03-16,Cash out,5\n";
  BOOST_TEST(reading_of(bare) == "asks all_rows");
  BOOST_TEST(reading_of(bare, answered({{"all_rows", "in"}})) == "5");
  BOOST_TEST(reading_of(bare, answered({{"all_rows", "out"}})) == "-5");
  BOOST_TEST(reading_of(bare, answered({{"debits", "negative"}})) == "asks all_rows");
  BOOST_TEST(reading_of(bare, answered({{"debits", "positive"}})) == "asks all_rows");
  BOOST_TEST(reading_of(bare + "2026-03-16,-7\n", answered({{"debits", "positive"}})) == "asks debits");
  const std::string with_balances = "Date,Amount,Balance\n2026-03-16,5,95\n2026-03-16,7,88\n";
  BOOST_TEST(reading_of(with_balances) == "100 to 88: -5 -7");
  BOOST_TEST(reading_of("Opening balance,100\n" + with_balances) == "100 to 88: -5 -7");
  BOOST_TEST(reading_of(typed) == "asks directions/cashout");
  BOOST_TEST(reading_of(typed, answered({{"directions", "Cash out=debit"}})) == "-5");
}

BOOST_AUTO_TEST_CASE(a_fee_that_no_balance_places_is_asked_about) {
  const std::string rows = "Date,Amount,Fee\n2026-03-16,-100,2\n";
  BOOST_TEST(reading_of(rows) == "asks fees");
  BOOST_TEST(reading_of(rows, answered({{"fees", "beside"}})) == "-102");
  BOOST_TEST(reading_of(rows, answered({{"fees", "inside"}})) == "-100");
}

BOOST_AUTO_TEST_CASE(a_failed_row_is_never_booked_whatever_its_column_is_called) {
  const auto sheet = [](const std::string& title, const std::string& good, const std::string& bad) {
    return "Date,Debit,Credit," + title + "\n2026-03-16,,45," + bad + "\n2026-03-16,,10," + good + '\n';
  };
  for (const char* title :
       {"Payment Status", "Statut du paiement", "Txn Status", "Trans. Status", "Résultat"})
    BOOST_TEST(reading_of(sheet(title, "Succès", "Échec")) == "10", title);
  for (const char* title : {"Issue", "Remarks", ""})
    BOOST_TEST(reading_of(sheet(title, "OK", "Failed")) == "asks status_column", title);
  BOOST_TEST(reading_of(sheet("Issue", "", "Transaction annulée")) == "asks status_column");
  BOOST_TEST(reading_of(sheet("Code statut", "00", "51")) == "asks status_column");
  BOOST_TEST(reading_of(sheet("Issue", "OK", "Failed"), answered({{"status_column", "D"}})) == "10");
  BOOST_TEST(reading_of(sheet("Status", "00", "51")) == "asks statuses/51");
  BOOST_TEST(reading_of(sheet("Status", "00", "51"), answered({{"statuses", "00=booked, 51=failed"}})) ==
             "10");
  BOOST_TEST(reading_of(sheet("Status", "OK", "")) == "asks statuses/none");
}

BOOST_AUTO_TEST_CASE(a_payers_words_do_not_remove_a_line) {
  for (const char* words : {"Solde final", "Previous balance", "Solde au 30 novembre", "Total"})
    BOOST_TEST(reading_of(with_ids + "2026-03-16;A1;Facture;;250\n2026-03-16;A2;" + words +
                          ";;400\n2026-03-16;A3;Frais;5;\n") == "250 400 -5",
               words);
  BOOST_TEST(
      reading_of(
          "Date;Libellé;Débit;Crédit;Solde\n2026-03-16;Ancien solde;;25;125\n2026-03-16;Facture;;40;165\n") ==
      "100 to 165: 25 40");
  const std::string undated = two_sides + "2026-03-16;Loyer;10;\n;TOTAL NIGER;450;\n";
  BOOST_TEST(reading_of(undated) == "asks rows/3");
  BOOST_TEST(reading_of(undated, answered({{"rows", "3=line"}})) == "-10 -450");
  BOOST_TEST(reading_of(two_sides + "2026-03-16;Loyer;10;\n2026-03-16;Solde final;;400\n") == "asks rows/3");
}

BOOST_AUTO_TEST_CASE(dated_balances_and_totals_are_no_lines_if_the_sums_show_it) {
  for (const char* opening : {"SOLDE REPORTE", "Report à nouveau", "B/F"}) {
    const auto above = two_sides + "2026-03-16;" + opening + ";;9000\n2026-03-16;Frais;10;\n";
    BOOST_TEST(
        reading_of(above + "2026-03-16;Total des mouvements;10;\n2026-03-16;Solde à reporter;;8990\n") ==
            "9000 to 8990: -10",
        opening);
    BOOST_TEST(reading_of(above) == "asks rows/2", opening);
  }
}

BOOST_AUTO_TEST_CASE(a_dated_row_for_total_that_equals_the_sum_is_a_question) {
  const std::string lines = two_sides + "2026-03-16;a;10;\n2026-03-16;b;20;\n";
  BOOST_TEST(reading_of(lines + "2026-03-16;TOTAL;30;\n2026-03-16;c;;5\n") == "asks rows/4");
  BOOST_TEST(reading_of(lines + "2026-03-16;TOTAL;30;\n", answered({{"rows", "4=line"}})) == "-10 -20 -30");
  BOOST_TEST(reading_of(lines + "2026-03-16;Total du jour;30;\n") == "-10 -20");
}

BOOST_AUTO_TEST_CASE(a_total_that_fits_nothing_refuses_the_file) {
  const std::string lines = "2026-03-16;a;10;\n2026-03-16;b;20;\n";
  BOOST_TEST(mentions(statements_in(two_sides + lines + ";Total;35;\n").why_refused(),
                      "Row 4 says \"Total\", but 35 is not the sum of the other rows."));
  BOOST_TEST(reading_of(two_sides + ";Total;35;\n" + lines) == "asks rows/2");
  BOOST_TEST(reading_of(two_sides + ";Total;30;\n" + lines) == "-10 -20");
}

BOOST_AUTO_TEST_CASE(a_row_without_a_date_has_that_of_the_row_above_if_it_is_shown_to_be_a_line) {
  const auto read =
      only_statement_in("Date;Libellé;Montant;Solde\n14/03/2026;a;-5;95\n;b;-5;90\n15/03/2026;c;1;91\n");
  BOOST_TEST(read.errors == 0U);
  BOOST_TEST(read.entries.at(1).booking_date == "2026-03-14");
  BOOST_TEST(reading_of("Date;Libellé;Montant\n14/03/2026;a;-5\n;b;-6\n") == "asks rows/3");
}

BOOST_AUTO_TEST_CASE(another_currency_in_one_cell_refuses_the_file) {
  for (const std::string own : {"XOF", "FCFA"})
    BOOST_TEST(
        mentions(statements_in("Date,Amount\n2026-03-16,-500 " + own + "\n2026-03-16,-9 EUR\n").why_refused(),
                 "Row 3 is in EUR"));
  const std::string column = "Date,Amount,Currency\n2026-03-16,-5,GHS\n2026-03-16,-6,";
  BOOST_TEST(reading_of(column + "ghs\n") == "-5 -6");
  BOOST_TEST(reading_of(column + "EUR\n", {.currency = "GHS"}) == "asks file");
}

BOOST_AUTO_TEST_CASE(a_quote_in_a_payers_text_loses_no_row) {
  const std::string titles = "Date,Description,Amount\n";
  BOOST_TEST(reading_of(titles + "2026-03-16,TV 32\" LED,-5\n2026-03-16,b,-6\n") == "-5 -6");
  BOOST_TEST(reading_of(titles + "2026-03-16,\"a,-5\n2026-03-16,b\",-6\n") == "asks file");
}

BOOST_AUTO_TEST_CASE(weekdays_joined_dates_and_nairas_are_read) {
  const auto read =
      only_statement_in("Date;Amount\nlundi 16 mars 2026;-N1,000.00\n17MAR2026 9:05 PM;N5.00\n");
  BOOST_TEST(read.currency + ' ' + read.amounts() == "NGN -1000 5");
  BOOST_TEST(read.entries.at(0).booking_date == "2026-03-16");
  BOOST_TEST(read.entries.at(1).booking_date + ' ' + read.entries.at(1).time == "2026-03-17 21:05");
}

BOOST_AUTO_TEST_CASE(the_mapping_of_a_reading_reads_the_next_sheet_in_the_same_way) {
  const std::string titles = "Date,Libellé,Motif,Type,Devise,Montant,Devise,Issue,Agence\n";
  const auto first = statements_in(titles + "2026-03-16,a,b,Debit,EUR,5,XOF,00,Plateau\n",
                                   answered({{"direction_column", "none"},
                                             {"currency_column", "G"},
                                             {"all_rows", "in"},
                                             {"status_column", "Issue"},
                                             {"statuses", "00=booked"}}));
  BOOST_TEST(first.why_refused() == "");
  BOOST_TEST((first.reading.columns_left_out == std::vector<std::string>{"Type", "Devise (E)", "Agence"}));
  std::vector<Refusal> problems;
  const auto kept =
      sheet_mapping_from(json_value_from(json_of(first.reading.mapping)).value_or(JsonValue{}), problems);
  BOOST_TEST(problems.empty());
  const auto next = only_statement_in(titles + "2026-03-17,c,d,Debit,EUR,7,XOF,00,Plateau\n", {kept});
  BOOST_TEST(next.currency + ' ' + next.amounts() + ' ' + next.entries.at(0).details.text == "XOF 7 c d");
  BOOST_TEST(!contradicts(kept, first.reading));
  BOOST_TEST(
      !contradicts(answered({{"amount_column", "Montant"}, {"fee_column", "none"}}).sheet, first.reading));
  BOOST_TEST(contradicts(answered({{"all_rows", "out"}}).sheet, first.reading));
  BOOST_TEST(contradicts(answered({{"direction_column", "Type"}}).sheet, first.reading));
}

BOOST_AUTO_TEST_CASE(a_mapping_can_name_each_field_of_the_form) {
  BOOST_TEST(std::ranges::equal(statement_fields(), statement_form().columns, {}, {}, &TableColumn::field));
}

BOOST_AUTO_TEST_CASE(mtn_calls_a_collection_a_debit) {
  const auto read = only_statement_in(
      "Id,Date,Status,Type,From,From name,To,To name,From / Fee,Currency,To / "
      "Fee,Currency,Amount,Currency,Balance,Currency\n"
      "7300000001,2026-03-16 "
      "08:00:00,Successful,Debit,FRI:1/MSISDN,Adjoa,FRI:9/MM,House,,,10,XOF,1000,XOF,5990,XOF\n"
      "7300000002,2026-03-16 08:01:00,Successful,Cash "
      "in,FRI:9/MM,House,FRI:2/MSISDN,Sekou,5,XOF,,,-500,XOF,5485,XOF\n");
  BOOST_TEST(read.balances() + ": " + read.amounts() == "5000 to 5485: 990 -505");
  BOOST_TEST(read.entries.at(0).details.counterparty.name + read.entries.at(1).details.counterparty.name ==
             "AdjoaSekou");
  BOOST_TEST(read.entries.at(0).details.references.bank == "7300000001");
}

BOOST_AUTO_TEST_CASE(orange_money_has_a_section_for_each_wallet_and_codes_for_statuses) {
  const std::string titles =
      "N°;Date;Heure;Référence;Service;Statut;N° de Compte;Wallet;N° de Compte;Wallet;Débit;Crédit\n";
  const auto report =
      ";;;;;;;;;;Montant (XOF)\n" + titles +
      ";;;Transactions échouées;;;770000009;Normal;;;;0\n"
      "1;03/04/2026;08:00:00;MP260403.0800.A1;Merchant Payment;Echec;770000009;Normal;770000001;Normal;;70\n"
      "Total;;;Transactions échouées;;;770000009;Normal;Total échecs;;;70\n"
      ";;;Transactions réussies;;;770000009;Normal;Solde initial;;;500\n"
      "2;03/04/2026;09:00:00;MP260403.0900.A2;Merchant Payment;Succès;770000009;Normal;770000001;Normal;;70\n"
      "3;;;;Commissions;;770000009;Normal;;;1;\n"
      "Total;;;Transactions réussies;;;770000009;Normal;Total activités;;1;70\n"
      "Solde;;;Transactions réussies;;;770000009;Normal;Solde final;;;569\n" +
      titles +
      ";;;Transactions réussies;;;770000009;commission;Solde initial;;;20\n"
      "4;;;;Commissions;Succès;770000009;commission;;;;3\n"
      "Solde;;;Transactions réussies;;;770000009;commission;Solde final;;;23\n";
  BOOST_TEST(reading_of(report) == "500 to 569: 70 -1; 20 to 23: 3");
  const auto file = statements_in(report);
  BOOST_TEST(file.statements.at(0).account + '|' + file.statements.at(1).account ==
             "770000009|770000009 commission");
  BOOST_TEST(file.statements.at(1).closing.value_or(BankBalance{}).date == "2026-04-03");
  BOOST_TEST(reading_of("TRANSFER_DATE,TRANSFER_STATUS,TRANSFER_ID,CREDIT,DEBIT\n2026-03-16,TS,A1,20,\n2026-"
                        "03-16,TF,A2,5,\n") == "20");
}

BOOST_AUTO_TEST_CASE(wave_and_moov_need_no_choices) {
  BOOST_TEST(
      reading_of("Horodatage,Identifiant de transaction,Type de transaction,Montant brut,Frais,Montant net\n"
                 "2026-03-16 08:00:00,T_1,merchant_payment,500,5,495\n") == "495");
  BOOST_TEST(reading_of("timestamp,transaction_id,transaction_type,amount,fee,currency\n"
                        "2026-03-16T08:00:00Z,T_1,api_checkout,495,5,XOF\n") == "495");
  const auto moov = statements_in(
      "Receipt No.,Completion Time,Transaction Status,Paid In,Withdrawn,Balance,Opposite Party\n"
      "C2,03-04-2026 09:00:00,Completed,,-30,120,Sekou\nC1,03-04-2026 08:00:00,Completed,50,,150,Adjoa\n");
  BOOST_TEST(moov.reading.known_export == "Moov Money");
  BOOST_TEST(moov.statements.at(0).balances() + ' ' + moov.statements.at(0).entries.at(0).booking_date ==
             "100 to 120 2026-04-03");
}

BOOST_AUTO_TEST_CASE(a_zip_file_is_read_as_the_files_in_it) {
  const std::string sheet = "Date,Amount\n2026-03-16,-5\n";
  const auto book = write_workbook("a", {{{"Date"}, {"Amount"}}, {{"2026-03-17"}, {"-6"}}});
  BOOST_TEST(reading_of(zipped({{"b/2.xlsx", book}, {"b/1.csv", sheet}, {"__MACOSX/b/._1.csv", "x"}})) ==
             "-5; -6");
  BOOST_TEST(mentions(statements_in(zipped({{"1.csv", sheet}, {"2.pdf", "%PDF-1.4"}})).why_refused(),
                      "In 2.pdf of the ZIP file"));
  BOOST_TEST(
      mentions(statements_in(zipped({{"in.zip", zipped({{"1.csv", sheet}})}})).why_refused(), "In in.zip"));
  const auto large =
      statements_in(zipped({{"1.csv", sheet}, {"2.csv", sheet}}), {}, {.zip_bytes_max = sheet.size() + 1});
  BOOST_TEST(mentions(large.why_refused(), "Unpack the file"));
  BOOST_TEST(large.statements.empty());
}

BOOST_AUTO_TEST_CASE(a_form_that_is_not_read_names_the_way_out) {
  for (const std::string file :
       {"<!DOCTYPE html><html><table></table></html>", "\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1"})
    BOOST_TEST(mentions(statements_in(file).why_refused(), "choose \"Save as\""));
}

BOOST_AUTO_TEST_CASE(a_heading_that_may_change_the_lines_below_it_is_a_question) {
  const auto under = [](const std::string& heading) {
    return "Compte : 4400123\nDevise : XOF\nDate;Libellé;Montant\n2026-03-16;Loyer;-800\n\n" + heading +
           "\n2026-03-17;Eau;90\n";
  };
  for (const std::string heading :
       {"Compte : 4400999", "Devise : EUR", "Failed payments", "Opérations en attente", "Débits",
        "Opérations à venir", "UNCLEARED ITEMS", "Décaissements"})
    BOOST_TEST(reading_of(under(heading)) == "asks rows/6", heading);
  for (const std::string heading : {"Compte : 4400123", "Devise : FCFA", "Page 2", "Date;Libellé;Montant"})
    BOOST_TEST(reading_of(under(heading)) == "-800 90", heading);
  BOOST_TEST(reading_of(under("Débits"), answered({{"rows", "6=remark"}})) == "-800 90");
}

BOOST_AUTO_TEST_CASE(directions_currencies_and_amounts_in_a_column_that_is_left_out_are_a_question) {
  const auto with = [](const std::string& first, const std::string& second) {
    return "Date;Montant;Divers\n2026-03-16;" + first + "\n2026-03-17;" + second + '\n';
  };
  BOOST_TEST(reading_of(with("500;Débit", "-30;Débit")) == "asks direction_column");
  BOOST_TEST(reading_of(with("-500;XOF", "30;EUR")) == "asks currency_column");
  BOOST_TEST(reading_of(with("-500;", ";70")) == "asks credit_column");
  BOOST_TEST(reading_of(with("-500;", ";70"), answered({{"debit_column", "B"}, {"credit_column", "C"}})) ==
             "-500 70");
  BOOST_TEST(reading_of(with("-500;1", "30;2")) == "-500 30");
}

BOOST_AUTO_TEST_CASE(amounts_in_thousands_are_refused) {
  BOOST_TEST(reading_of("Montants en milliers de FCFA\nDate;Montant\n2026-03-16;-5\n") == "asks rows/1");
}

BOOST_AUTO_TEST_CASE(the_format_of_a_number_names_its_currency) {
  for (const char* code : {R"(#,##0.00\ "€")", "[$€-40C] 0", "0 €"})
    BOOST_TEST(number_cell("7", format_with_code(code), false).unit == "€", code);
  for (const char* code : {"#,##0", "[$-40C]0", R"(0 "kg")"})
    BOOST_TEST(number_cell("7", format_with_code(code), false).unit == "", code);
}

BOOST_AUTO_TEST_CASE(a_failure_under_any_title_is_a_question) {
  for (const auto& [title, good, bad] : {std::array<std::string, 3>{"Type", "Payment", "Failed"},
                                         {"Success", "true", "false"},
                                         {"Annulé", "Non", "Oui"},
                                         {"Remarque", "Effectué", "Non abouti"},
                                         {"Message", "Transaction réussie", "Transaction échouée"},
                                         {"Message", "Transaction effectuée", "Solde insuffisant"},
                                         {"Issue", "Payé", "Impayé"},
                                         {"Motif du rejet", "", "Compte clos"},
                                         {"Response code", "00", "51"},
                                         {"Error message", "", "Insufficient funds"}}) {
    std::string sheet = "Date;Libellé;Montant;";
    sheet.append(title)
        .append("\n2026-03-16;Loyer;-800;")
        .append(good)
        .append("\n2026-03-17;Eau;90;")
        .append(bad);
    BOOST_TEST(reading_of(sheet + '\n') == "asks status_column", title);
  }
}

BOOST_AUTO_TEST_SUITE_END()
