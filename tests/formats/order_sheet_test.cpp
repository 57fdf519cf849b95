#include "formats/orders/order_sheet.hpp"

#include "tests/shared_files.hpp"

#include <boost/test/unit_test.hpp>

#include <map>
#include <set>

using namespace settled;

BOOST_AUTO_TEST_SUITE(order_sheet_test)

namespace {
const std::string header = "obligation_id,from_bank,to_bank,amount,currency";
std::vector<OrderRow> read(const std::string& text, const FileChoices& choices = {}) {
  OrderSheet sheet(FileBytes(text), choices);
  std::vector<OrderRow> rows;
  while (auto row = sheet.next()) rows.push_back(*row);
  BOOST_TEST(sheet.refusal().value_or(Refusal{}).detail.in(Lang::en) == "");
  return rows;
}
std::string refused(const std::string& text) {
  OrderSheet sheet{FileBytes(text)};
  while (sheet.next()) continue;
  return sheet.refusal().value_or(Refusal{}).detail.in(Lang::en);
}
bool says(const std::string& text, const char* words) { return text.find(words) != text.npos; }

std::string with_dates(std::initializer_list<const char*> dates) {
  std::string text = "obligation_id;from_bank;to_bank;amount;currency;date\n";
  for (const char* date : dates) text += std::string("G;ABIDCIAB;DAKRSNDA;1;XOF;") + date + '\n';
  return text;
}
std::string days_of(const std::vector<OrderRow>& rows) {
  std::string days;
  for (const OrderRow& row : rows) days += (row.refusal ? "refused" : row.order.settlement_date) + ' ';
  return days;
}
}  // namespace

BOOST_AUTO_TEST_CASE(columns_may_stand_in_any_order_and_optional_ones_may_be_absent) {
  const auto rows = read(
      "currency;priority;amount;to_bank;from_bank;obligation_id;metadata\n"
      "GHS;URGENT;150.25;KUMAGHKU;ACCRGHAC;OB-1;\"{\"\"a\"\":1}\"\n"
      "XOF;;150000;DAKRSNDA;ABIDCIAB;OB-2;\n");
  BOOST_REQUIRE_EQUAL(rows.size(), 2);
  BOOST_TEST(!rows[0].refusal);
  BOOST_TEST(rows[0].number == 2);
  BOOST_TEST(rows[0].order.amount.minor == 15025);
  BOOST_TEST((rows[0].order.priority == Priority::URGENT));
  BOOST_TEST(rows[0].order.metadata == "{\"a\":1}");
  BOOST_TEST((rows[1].order.priority == Priority::NORMAL));
  BOOST_TEST((rows[1].order.method == Method::LOCAL_ACH));
  BOOST_TEST(rows[1].order.settlement_date.empty());
}

BOOST_AUTO_TEST_CASE(a_header_that_cannot_be_understood_refuses_the_file_by_name) {
  BOOST_TEST(says(refused(""), "empty"));
  BOOST_TEST(
      says(refused(header + ",setlement_date\n"), "\"setlement_date\" may be meant as settlement_date"));
  BOOST_TEST(says(refused(header + ",amount\n"), "(column D) and \"amount\" (column F)"));
  BOOST_TEST(says(refused("obligation_id,from_bank,amount,currency\n"), "to_bank"));
}

BOOST_AUTO_TEST_CASE(each_wrong_field_is_named_and_the_next_row_goes_on) {
  const std::map<std::string, std::pair<std::string, Errc>> cases{
      {",ABIDCIAB,DAKRSNDA,1,XOF", {"obligation_id", Errc::missing_field}},
      {std::string(65, 'x') + ",ABIDCIAB,DAKRSNDA,1,XOF", {"obligation_id", Errc::invalid_value}},
      {"a\tb,ABIDCIAB,DAKRSNDA,1,XOF", {"obligation_id", Errc::invalid_value}},
      {"a,abidjan,DAKRSNDA,1,XOF", {"from_bank", Errc::invalid_value}},
      {"a,ABIDCIAB,DAKR,1,XOF", {"to_bank", Errc::invalid_value}},
      {"a,ABIDCIAB,ABIDCIABXXX,1,XOF", {"to_bank", Errc::same_bank}},
      {"a,ABIDCIAB,DAKRSNDA,50000.50,XOF", {"amount", Errc::amount_decimals}},
      {"a,ABIDCIAB,DAKRSNDA,150.255,GHS", {"amount", Errc::amount_decimals}},
      {"a,ABIDCIAB,DAKRSNDA,-5,XOF", {"amount", Errc::invalid_value}},
      {"a,ABIDCIAB,DAKRSNDA,1e3,XOF", {"amount", Errc::invalid_value}},
      {"a,ABIDCIAB,DAKRSNDA,0,XOF", {"amount", Errc::amount_not_positive}},
      {"a,ABIDCIAB,DAKRSNDA,9223372036854775808,XOF", {"amount", Errc::amount_overflow}},
      {"a,ABIDCIAB,DAKRSNDA,1,ZLOTY", {"currency", Errc::unknown_currency}},
      {"a,ABIDCIAB,DAKRSNDA,1", {"currency", Errc::missing_field}},
      {"a,ABIDCIAB,DAKRSNDA", {"", Errc::malformed_body}},
      {"a,ABIDCIAB,DAKRSNDA,\" 150,000 \",XOF", {"amount", Errc::invalid_value}},
      {"a,ABIDCIAB,DAKRSNDA,50 GHS,XOF", {"amount", Errc::currency_mismatch}},
      {"a,ABIDCIAB,DAKRSNDA,1,XOF,extra", {"", Errc::malformed_body}},
  };
  for (const auto& [line, want] : cases) {
    const auto rows =
        read(std::string(header).append("\n").append(line) + "\ngood,ABIDCIAB,DAKRSNDA,1,XOF\n");
    BOOST_REQUIRE_MESSAGE(rows.size() == 2, line);
    BOOST_REQUIRE_MESSAGE(rows[0].refusal, line);
    BOOST_TEST(rows[0].number == 2);
    BOOST_TEST(rows[0].refusal->field == want.first, line << ": " << rows[0].refusal->field);
    BOOST_TEST((rows[0].refusal->code == want.second), line << ": " << to_string(rows[0].refusal->code));
    BOOST_TEST(!rows[1].refusal);
  }
}

BOOST_AUTO_TEST_CASE(an_obligation_has_64_characters_however_many_bytes_they_take_and_all_of_them_are_seen) {
  std::string accents;
  for (int i = 0; i < 64; ++i) accents += "é";
  const auto row = [](const std::string& obligation) {
    return read(header + '\n' + obligation + ",ABIDCIAB,DAKRSNDA,1,XOF\n").at(0);
  };
  BOOST_TEST(!row(accents).refusal);
  BOOST_TEST(row(accents + "é").refusal->detail.in(Lang::en).find("has 65 characters") != std::string::npos);
  BOOST_TEST(row("OB\u202E1").refusal->detail.in(Lang::en).find("invisible character U+202E") !=
             std::string::npos);
  BOOST_TEST(row("OB\u200B1").refusal->detail.in(Lang::en).find("invisible character U+200B") !=
             std::string::npos);
  BOOST_TEST(row(" \u00A0").refusal->detail.in(Lang::en).find("is empty") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(optional_fields_are_checked_too) {
  const std::string long_header = header + ",settlement_date,priority,method\n";
  const std::string order = "a,ABIDCIAB,DAKRSNDA,1,XOF,";
  BOOST_TEST(read(long_header + order + "2026-02-30,,\n")[0].refusal->field == "settlement_date");
  BOOST_TEST(read(long_header + order + ",soon,\n")[0].refusal->field == "priority");
  BOOST_TEST(read(long_header + order + ",,CASH\n")[0].refusal->field == "method");
}

BOOST_AUTO_TEST_CASE(two_obligations_never_share_an_idempotency_key) {
  SettlementOrder order;
  order.payer.bank = "ABIDCIAB";
  std::set<std::string> keys;
  for (const std::string id : {"OB-1", "OB 1", "OB%201", "OB\"1", "é", "%C3%A9"}) {
    order.obligation_id = id;
    const auto key = idempotency_key_of(order);
    BOOST_TEST(keys.insert(key).second, key);
    for (const char c : key) BOOST_TEST((c > 0x20 && c < 0x7F));
  }
  BOOST_TEST(keys.contains("obl:ABIDCIAB:OB-1"));
  order.obligation_id = std::string(64, '%');
  BOOST_TEST(idempotency_key_of(order).size() <= 255);
  // 64 characters of four bytes each.
  const auto many = [](const std::string& one) {
    std::string text;
    for (int i = 0; i < 63; ++i) text += "\U0001F4B6";
    return text + one;
  };
  for (const std::string last : {"a", "b"}) {
    order.obligation_id = many(last);
    const auto key = idempotency_key_of(order);
    BOOST_TEST(key.size() <= 255, key.size());
    BOOST_TEST(key.starts_with("obl:ABIDCIAB:%F0%9F%92%B6"));
    BOOST_TEST(keys.insert(key).second, key);
    BOOST_TEST(key == idempotency_key_of(order));
  }
}

BOOST_AUTO_TEST_CASE(our_example_has_1000_orders_and_its_known_faults) {
  OrderSheet reader(
      FileBytes(tests::file_text(tests::source_folder() / "examples/settlements-2026-11-20.csv")));
  BOOST_REQUIRE(!reader.refusal());
  std::size_t rows = 0;
  std::map<Errc, int> refused;
  std::map<std::string, int> keys;
  while (auto row = reader.next()) {
    ++rows;
    if (row->refusal)
      ++refused[row->refusal->code];
    else
      ++keys[idempotency_key_of(row->order)];
  }
  BOOST_TEST(rows == 1000);
  BOOST_TEST(refused.size() == 1);
  BOOST_TEST(refused[Errc::amount_decimals] == 3);
  BOOST_TEST(keys.size() == 1000 - 3 - 2);
}

BOOST_AUTO_TEST_CASE(a_french_file_is_read_as_it_was_saved) {
  const auto rows = read(
      "\xEF\xBB\xBFN° facture;Banque payeuse;Bénéficiaire;Montant;Devise;Date de règlement;Priorité;Motif\r\n"
      "F-1;ABIDCIAB;DAKRSNDA;150\u202F000,00;XOF;17/12/2026;Haute;Loyer de décembre\r\n"
      "F-2;ACCRGHAC;KUMAGHKU;1 250,50;GHS;7/1/27;;\r\n");
  BOOST_REQUIRE(rows.size() == 2U);
  for (const auto& row : rows) BOOST_REQUIRE(!row.refusal);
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
      "\x80 \xE9t\xE9\n");
  BOOST_REQUIRE(rows.size() == 1U);
  BOOST_REQUIRE(!rows[0].refusal);
  BOOST_TEST(rows[0].order.purpose == "Eau € été");
}

BOOST_AUTO_TEST_CASE(everything_that_is_wrong_with_a_row_is_told_at_once) {
  const auto rows = read(
      "obligation_id,from_bank,to_bank,amount,currency,settlement_date\n"
      "F-1,abidjan,DAKRSNDA,6.5E8,XOF,31/02/2026\n"
      ",ABIDCIAB,DAKRSNDA,12.50,ZLOTY,\n");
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
  SettlementOrder first{.obligation_id = "F-1", .payer = {.bank = "ABIDCIAB"}, .amount = {100, Currency{}}};
  auto second = first;
  BOOST_TEST(idempotency_key_of(first) == "obl:ABIDCIAB:F-1");
  first.allow_repeat = second.allow_repeat = true;
  second.amount.minor = 200;
  BOOST_TEST(idempotency_key_of(first) != idempotency_key_of(second));
  BOOST_TEST(idempotency_key_of(first).starts_with("obl:ABIDCIAB:F-1%+"));
  first.obligation_id = std::string(255, 'x');
  BOOST_TEST(idempotency_key_of(first).size() <= 255U);
}

BOOST_AUTO_TEST_CASE(blanks_around_cells_and_empty_rows_change_nothing) {
  const auto rows = read(
      "obligation_id, from_bank, to_bank, amount, currency, note\n"
      "G-1 , ABIDCIAB, dakrsnda, 1500, xof, x\n,,,,,\n , , , , , \n");
  BOOST_REQUIRE(rows.size() == 1U);
  BOOST_REQUIRE(!rows[0].refusal);
  BOOST_TEST(idempotency_key_of(rows[0].order) == "obl:ABIDCIAB:G-1");
  BOOST_TEST(rows[0].order.payee.bank == "DAKRSNDA");
}

BOOST_AUTO_TEST_CASE(a_row_names_the_key_that_an_earlier_version_made_of_it) {
  BOOST_TEST(read(header + "\nG-1 ,ABIDCIAB,DAKRSNDA,1,XOF\n").at(0).former_key == "obl:ABIDCIAB:G-1%20");
  BOOST_TEST(read(header + "\nG-1,ABIDCIAB,DAKRSNDA,1,XOF\n").at(0).former_key == "");
  const auto part = read(header + ",purpose,allow_repeat\nG-1,ABIDCIAB,DAKRSNDA,1,XOF,rent ,yes\n").at(0);
  auto before = part.order;
  before.purpose = "rent ";
  BOOST_TEST(part.former_key == idempotency_key_of(before));
}

BOOST_AUTO_TEST_CASE(the_franc_cfa_is_that_of_the_payers_country) {
  const auto rows = read(
      "facture;payeur;bénéficiaire;Montant (FCFA)\n1;ABIDCIAB;DAKRSNDA;5\n2;BICECMCX;DAKRSNDA;5\n"
      "3;ACCRGHAC;DAKRSNDA;5\n");
  BOOST_TEST(rows.at(0).order.amount.currency.code() == "XOF");
  BOOST_TEST(rows.at(1).order.amount.currency.code() == "XAF");
  BOOST_TEST(rows.at(2).refusal.value().field == "currency");
}

BOOST_AUTO_TEST_CASE(one_date_decides_the_order_of_day_and_month_for_its_column) {
  BOOST_TEST(days_of(read(with_dates({"1/5/2027", "1/14/2027"}))) == "2027-01-05 2027-01-14 ");
  BOOST_TEST(days_of(read(with_dates({"1/5/27", "14/1/27 00:00", "31/2/27"}))) ==
             "2027-05-01 2027-01-14 refused ");
  BOOST_TEST(
      days_of(read(with_dates({"1.5.2027", "5/5/2027", "2027/1/5", "1er févr. 2027", "Jan 5, 2027",
                               "5-Jan-27", "20270105", "2027-01-05T10:00:00Z", "46392"}))) ==
      "2027-05-01 2027-05-05 2027-01-05 2027-02-01 2027-01-05 2027-01-05 2027-01-05 2027-01-05 refused ");
}

BOOST_AUTO_TEST_CASE(dates_that_can_be_read_in_two_ways_refuse_the_file_until_the_client_chooses) {
  BOOST_TEST(says(refused(with_dates({"5/5/2027", "1/5/2027"})), "row 3 can be 2027-05-01 or 2027-01-05"));
  BOOST_TEST(
      says(refused(with_dates({"14/1/2027", "1/14/2027"})), "\"1/14/2027\" in row 3 has the month first"));
  BOOST_TEST(days_of(read(with_dates({"1/5/2027"}), {.dates = DateOrder::month_first})) == "2027-01-05 ");
}

BOOST_AUTO_TEST_SUITE_END()
