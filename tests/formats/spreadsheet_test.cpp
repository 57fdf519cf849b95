// Files as people save them from a spreadsheet, in English and in French.
#include "formats/spreadsheet.hpp"

#include "formats/order_csv.hpp"

#include <boost/test/unit_test.hpp>

#include <sstream>

using namespace settled;

BOOST_AUTO_TEST_SUITE(spreadsheet_test)

namespace {
std::string why(const std::optional<Refusal>& refusal) { return refusal ? refusal->detail.in(Lang::en) : ""; }
std::vector<OrderRow> read(const std::string& text, bool windows = false) {
  std::istringstream in(text);
  OrderCsvReader reader(in, {}, windows);
  BOOST_REQUIRE_MESSAGE(!reader.refusal(), why(reader.refusal()));
  std::vector<OrderRow> rows;
  while (auto row = reader.next()) rows.push_back(*row);
  return rows;
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_french_file_is_read_as_it_was_saved) {
  const auto rows = read(
      "\xEF\xBB\xBFN° facture;Banque payeuse;Bénéficiaire;Montant;Devise;Date de règlement;Priorité;Motif\r\n"
      "F-1;ABIDCIAB;DAKRSNDA;150\u202F000,00;XOF;17/12/2026;Haute;Loyer de décembre\r\n"
      "F-2;ACCRGHAC;KUMAGHKU;1 250,50;GHS;7/1/27;;\r\n");
  BOOST_REQUIRE(rows.size() == 2U);
  for (const auto& row : rows) BOOST_REQUIRE_MESSAGE(!row.refusal, why(row.refusal));
  BOOST_TEST(rows[0].order.obligation_id == "F-1");
  BOOST_TEST(rows[0].order.amount.minor == 150'000);
  BOOST_TEST(rows[0].order.settlement_date == "2026-12-17");
  BOOST_TEST((rows[0].order.priority == Priority::HIGH));
  BOOST_TEST(rows[0].order.purpose == "Loyer de décembre");
  BOOST_TEST(rows[1].order.amount.minor == 125'050);
  BOOST_TEST(rows[1].order.settlement_date == "2027-01-07");
}

BOOST_AUTO_TEST_CASE(an_old_spreadsheet_writes_tabs_and_windows_text) {
  const auto rows = read(
      "Obligation\tPayeur\tB\xE9n\xE9"
      "ficiaire\tMontant\tDevise\tMotif\nF-1\tABIDCIAB\tDAKRSNDA\t700\tXOF\tEau "
      "\x80 \xE9t\xE9\n",
      true);
  BOOST_REQUIRE(rows.size() == 1U);
  BOOST_REQUIRE(!rows[0].refusal);
  BOOST_TEST(rows[0].order.purpose == "Eau € été");
}

BOOST_AUTO_TEST_CASE(amounts_have_one_meaning_or_are_refused) {
  const auto plain = [](const char* cell) {
    const auto amount = amount_in_cell(cell);
    return amount
               ? *amount
               : std::string(to_string(amount.refusal().code)) + ": " + amount.refusal().detail.in(Lang::en);
  };
  BOOST_TEST(plain("150000") == "150000");
  BOOST_TEST(plain("150 000") == "150000");
  BOOST_TEST(plain("150\u00A0000") == "150000");
  BOOST_TEST(plain("1250,5") == "1250.5");
  BOOST_TEST(plain("1,250.50") == "1250.50");
  BOOST_TEST(plain("1.250,50") == "1250.50");
  BOOST_TEST(plain("1,250,000") == "1250000");
  BOOST_TEST(plain("150.000") == "150.000");  // never 150 francs
  BOOST_TEST(!positive_amount("150.000", *currency_from("XOF")));
  BOOST_TEST(plain("1.250.000") == "1250000");
  BOOST_TEST(plain("150000.00") == "150000");
  BOOST_TEST(plain("1 250,500") == "1250.500");  // the blank separates thousands, so the comma does not
  BOOST_TEST(plain("1,250") == "invalid_value: \"1,250\" can be 1250 or 1.250. Write it in that form");
  BOOST_TEST(plain("6,50E+08").find("has shortened the number") != std::string::npos);
  BOOST_TEST(plain("6.5e8").find("has shortened the number") != std::string::npos);
  // What is no amount stays as it is, and is refused as one.
  for (const char* wrong : {"abc", "1,2,3", "12,34.5", "-5", "", "1.2,3.4", "e5"})
    BOOST_TEST(plain(wrong) == wrong);
}

BOOST_AUTO_TEST_CASE(the_day_comes_first_in_a_date) {
  BOOST_TEST(date_in_cell("17/12/2026") == "2026-12-17");
  BOOST_TEST(date_in_cell("7.1.2027") == "2027-01-07");
  BOOST_TEST(date_in_cell("17-12-26") == "2026-12-17");
  BOOST_TEST(date_in_cell("17/12/2026 00:00") == "2026-12-17");
  BOOST_TEST(date_in_cell("12/17/2026") == "2026-17-12");  // no such month: refused as a day
  for (const char* same : {"2026-12-17", "", "tomorrow", "17/12"}) BOOST_TEST(date_in_cell(same) == same);
}

BOOST_AUTO_TEST_CASE(everything_that_is_wrong_with_a_row_is_told_at_once) {
  const auto rows = read(
      "obligation_id,from_bank,to_bank,amount,currency,settlement_date\n"
      "F-1,abidjan,DAKRSNDA,6.5E8,XOF,31/02/2026\n"
      ",ABIDCIAB,DAKRSNDA,12.50,FCFA,\n");
  BOOST_REQUIRE(rows.size() == 2U);
  const auto fields = [](const OrderRow& row) {
    std::string names = row.refusal.value().field;
    for (const auto& other : row.others) names += ' ' + other.field;
    return names;
  };
  BOOST_TEST(fields(rows[0]) == "amount from_bank settlement_date");
  BOOST_TEST(fields(rows[1]) == "obligation_id currency");
}

BOOST_AUTO_TEST_CASE(payments_that_are_some_of_several_have_keys_of_their_own) {
  SettlementOrder first{.obligation_id = "F-1", .from_bank = "ABIDCIAB", .amount = {100, Currency{}}};
  auto second = first;
  BOOST_TEST(idempotency_key_of(first) == "obl:ABIDCIAB:F-1");
  first.allow_repeat = second.allow_repeat = true;
  second.amount.minor = 200;
  BOOST_TEST(idempotency_key_of(first) != idempotency_key_of(second));
  BOOST_TEST(idempotency_key_of(first).starts_with("obl:ABIDCIAB:F-1%+"));
  first.obligation_id = std::string(255, 'x');
  BOOST_TEST(idempotency_key_of(first).size() <= 255U);
}

BOOST_AUTO_TEST_SUITE_END()
