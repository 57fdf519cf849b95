// The balances of a statement decide its amounts, and each question says what its answers would give.
#include "tests/formats/saved_files.hpp"
#include "tests/formats/statement_files.hpp"

BOOST_AUTO_TEST_SUITE(sheet_balances_test)
using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_CASE(with_a_balance_before_and_after_the_amount_is_their_difference) {
  const std::string titles = "Date,Type,Amount,Fees,E-Levy,Bal before,Bal after\n";
  BOOST_TEST(reading_of(titles + "2026-03-17,TRANSFER,60,1,2,140,77\n2026-03-16,TRANSFER,40,0,0,100,140\n") ==
             "100 to 77: -63 40");
  BOOST_TEST(reading_of(titles + "2026-03-16,A,40,0,0,100,140\n2026-03-16,B,40,0,0,140,100\n") ==
             "100 to 100: 40 -40");
  BOOST_TEST(mentions(reading_of(titles + "2026-03-16,A,40,0,0,100,140\n2026-03-17,B,5,0,0,150,155\n"),
                      "error 2 Bal after The balance after this row is 140"));
}

BOOST_AUTO_TEST_CASE(an_opening_balance_that_each_row_repeats_is_no_balance_before) {
  BOOST_TEST(
      reading_of("Date,Amount,Opening "
                 "balance,Balance\n2026-03-16,-10,500,490\n2026-03-16,30,500,520\n2026-03-16,-5,500,515\n") ==
      "500 to 515: -10 30 -5");
}

BOOST_AUTO_TEST_CASE(the_chain_of_balances_gives_the_order_of_the_rows) {
  BOOST_TEST(reading_of("Date,Amount,Balance\n2026-03-17,200,399\n2026-03-17,-2,397\n2026-03-16,100,"
                        "200\n2026-03-16,-1,199\n") == "100 to 397: 200 -2 100 -1");
}

BOOST_AUTO_TEST_CASE(the_neighbouring_balance_proves_the_sign_and_later_rows_prove_the_first) {
  const std::string titles = "Date,Type,Amount,Balance\n";
  BOOST_TEST(reading_of("Date,Amount,Balance\n2026-03-16,50,150\n2026-03-16,9,159\n") == "100 to 159: 50 9");
  BOOST_TEST(
      reading_of(titles + "2026-03-16,Cash out,5,95\n2026-03-16,Sale,20,115\n2026-03-17,Cash out,7,108\n") ==
      "100 to 108: -5 20 -7");
  BOOST_TEST(reading_of(titles + "2026-03-18,Move,7,108\n2026-03-17,Sale,20,115\n2026-03-16,Move,5,95\n") ==
             "100 to 108: -7 20 -5");
  const auto both_ways = titles + "2026-03-16,Move,5,95\n2026-03-16,Move,20,115\n2026-03-17,Move,7,108\n";
  BOOST_TEST(reading_of(both_ways) == "asks sides/2");
  BOOST_TEST(reading_of(both_ways, answered({{"rows", "2=debit"}})) == "100 to 108: -5 20 -7");
  BOOST_TEST(reading_of("Opening balance,100\n" + both_ways) == "100 to 108: -5 20 -7");
}

BOOST_AUTO_TEST_CASE(a_first_row_that_may_have_funded_the_later_ones_is_a_question) {
  const std::string titles = "Date,Description,Amount,Balance\n";
  BOOST_TEST(
      reading_of(titles + "2026-03-16,Funding,900,900\n2026-03-17,Pay A,20,880\n2026-03-18,Pay B,10,870\n") ==
      "asks sides/2");
  BOOST_TEST(reading_of(titles + "2026-03-16,Sweep,900,50\n2026-03-17,Sale,20,70\n2026-03-18,Sale,10,80\n") ==
             "asks sides/2");
  BOOST_TEST(reading_of(titles + "2026-03-16,Withdrawal,5,95\n2026-03-17,Sale,7,102\n") == "asks sides/2");
  BOOST_TEST(mentions(only_statement_in(titles + "2026-03-16,Sale,5,95\n2026-03-17,Sale,7,102\n").findings(),
                      "give --rows 2=debit"));
}

BOOST_AUTO_TEST_CASE(balances_that_contradict_the_amounts_are_an_error) {
  const std::string titles = "Date,Debit,Credit,Balance before,Balance after\n";
  BOOST_TEST(statements_in(titles + "2026-03-16,5,,100,105\n2026-03-17,,7,105,98\n").has_errors());
  BOOST_TEST(statements_in(titles + "2026-03-16,,5,100,105\n2026-03-16,,1,105,106\n2026-03-17,20,,106,0\n")
                 .has_errors());
  BOOST_TEST(reading_of(titles + "2026-03-16,,5,100,105\n2026-03-17,,,105,112\n") == "100 to 112: 5 7");
}

BOOST_AUTO_TEST_CASE(equal_amounts_of_one_day_prove_no_sign) {
  BOOST_TEST(reading_of("Date,Amount,Balance\n2026-03-16,5,95\n2026-03-16,5,90\n") == "asks all_rows");
}

BOOST_AUTO_TEST_CASE(columns_of_fees_are_added_up_unless_one_is_their_total) {
  const std::string rows = "2026-03-16;500;;;1500\n2026-03-16;-100;10;2;1388\n";
  BOOST_TEST(reading_of("Date;Montant;Frais;TVA;Solde\n" + rows) == "1000 to 1388: 500 -112");
  BOOST_TEST(reading_of("Date;Montant;Frais HT;TVA;Frais TTC\n2026-03-16;-100;10;2;12\n",
                        answered({{"fees", "beside"}})) == "-112");
  BOOST_TEST(reading_of("Date;Montant;Frais opérateur\n2026-03-16;-100;10\n") == "asks fee_column");
}

BOOST_AUTO_TEST_CASE(an_unread_column_that_follows_from_the_amount_is_a_question) {
  BOOST_TEST(reading_of("Date;Montant;Retenue;Perçu\n2026-03-16;-9000;500;-8500\n") == "asks amount_column");
}

BOOST_AUTO_TEST_CASE(a_question_shows_what_each_answer_adds_up_to) {
  const auto why = statements_in("Date,Amount,Fee\n2026-03-16,-100,2\n2026-03-16,40,1\n").why_refused();
  BOOST_TEST(mentions(why, "With fees inside, money in adds up to 40 and money out to 100."), why);
  BOOST_TEST(mentions(why, "With fees beside, money in adds up to 39 and money out to 102."), why);
}

BOOST_AUTO_TEST_CASE(dashes_are_an_empty_cell_and_the_currency_is_the_one_after_the_amount) {
  BOOST_TEST(reading_of("Date,Debit,Credit\n2026-03-16,--,5\n2026-03-16,7,\u2014\n") == "5 -7");
  BOOST_TEST(only_statement_in("Date,Limit,Currency,Amount,Currency\n2026-03-16,,EUR,-5,GHS\n").currency ==
             "GHS");
}

BOOST_AUTO_TEST_CASE(dates_that_a_spreadsheet_may_have_swapped_are_a_question) {
  const auto with = [](const std::string& first) {
    return workbook_with({{"S", {{"Date", "Amount"}, {first, "-5"}, {"13/03/2026", "7"}}}});
  };
  const auto first_day = [&](const char* answer) {
    return only_statement_in(with("2026-01-03"), answered({{"date_cells", answer}}))
        .entries.at(0)
        .booking_date;
  };
  BOOST_TEST(reading_of(with("2026-01-03")) == "asks date_cells");
  BOOST_TEST(first_day("swapped") + ' ' + first_day("right") == "2026-03-01 2026-01-03");
  BOOST_TEST(reading_of(with("2026-02-27")) == "-5 7");
}

BOOST_AUTO_TEST_CASE(a_second_sheet_is_a_question_or_is_named) {
  const TextSheet first{"In", {{"Date", "Debit", "Credit"}, {"2026-03-16", "", "5000"}}};
  const auto two = workbook_with({first, {"Out", {{"Created", "Sent"}, {"2026-03-16", "-4000"}}}});
  BOOST_TEST(reading_of(two) == "asks sheet");
  BOOST_TEST(statements_in(two, answered({{"sheet", "In"}})).reading.sheets_left_out.at(0) == "Out");
  BOOST_TEST(
      statements_in(workbook_with({first, {"Notes", {{"Thank you"}}}})).reading.sheets_left_out.at(0) ==
      "Notes");
}

BOOST_AUTO_TEST_CASE(a_saved_mapping_reads_its_own_layout_and_never_says_which_way_a_file_goes) {
  const std::string titles = "Quand,Combien\n", day = "2026-03-16,";
  const auto saved_from = [&](const std::string& row, const char* debits) {
    const auto said = answered({{"date_column", "Quand"}, {"amount_column", "Combien"}, {"debits", debits}});
    return StatementChoices{
        .saved = {for_further_files(statements_in(titles + day + row, said).reading.mapping)}};
  };
  BOOST_TEST(reading_of(titles + day + "-7\n", saved_from("-5\n", "negative")) == "-7");
  BOOST_TEST(reading_of(titles + day + "7\n", saved_from("-5\n", "negative")) == "asks all_rows");
  BOOST_TEST(reading_of(titles + day + "7\n", saved_from("-5\n", "")) == "asks all_rows");
  BOOST_TEST(reading_of(titles + day + "7\n", saved_from("5\n", "negative")) == "asks all_rows");
  BOOST_TEST(reading_of("Quand,Pour,Combien\n" + day + "Awa,7\n", saved_from("-5\n", "")) ==
             "asks date_column");
}

BOOST_AUTO_TEST_CASE(a_mapping_without_titles_turns_no_payout_into_a_credit) {
  const StatementChoices by_hand{.saved = {answered({{"debits", "negative"}}).sheet}};
  BOOST_TEST(reading_of("Date;Montant\n2026-03-16;7\n2026-03-16;-5\n", by_hand) == "7 -5");
  BOOST_TEST(reading_of("Date;Montant\n2026-03-16;7\n", by_hand) == "asks all_rows");
  BOOST_TEST(reading_of("Date;Bénéficiaire;Montant\n2026-03-16;Awa;7\n", by_hand) == "asks all_rows");
  BOOST_TEST(reading_of("Date;Debit;Credit\n2026-03-16;7;\n", by_hand) == "-7");
  BOOST_TEST(reading_of("Date;Type;Amount\n2026-03-16;Debit;7\n", by_hand) == "-7");
  BOOST_TEST(reading_of("Date;Type;Amount\n2026-03-16;Cash out;7\n", by_hand) == "asks directions/cashout");
  BOOST_TEST(reading_of("Date;Amount;Balance\n2026-03-16;5;95\n2026-03-16;7;88\n", by_hand) ==
             "100 to 88: -5 -7");
}

BOOST_AUTO_TEST_SUITE_END()
