// What is wrong with the rows of a file, and what the good ones become.
#include "domain/bulk/bulk_check.hpp"
#include "domain/bulk/bulk_limits.hpp"
#include "domain/written/written_phone.hpp"

#include <boost/test/unit_test.hpp>

#include <set>

namespace settled {
BOOST_AUTO_TEST_SUITE(bulk_test)
namespace {
Currency xof() { return *currency_from("XOF"); }
Operator mtn() {
  return {.code = "MTN-CI", .title = "MTN", .currency = xof(), .country = "225", .prefixes = {"05"}};
}
Operator orange() {
  return {.code = "ORANGE-CI", .title = "Orange", .currency = xof(), .country = "225", .prefixes = {"07"}};
}

BulkCells cells(std::int64_t number, const std::string& payee, const std::string& amount,
                const std::string& currency = "") {
  BulkCells row;
  row.number = number;
  row.payee = payee;
  row.amount = amount;
  row.currency = currency;
  return row;
}

struct Checked {
  BulkCheck check{
      {.currency = xof(), .country = "221", .limits = {}, .operators = {{mtn(), 10}, {orange(), 20}}}};

  BulkRow add(BulkCells row, PayeeWallet wallet = PayeeWallet::here) {
    auto read = check.read(std::move(row));
    check.place(read, {wallet});
    check.count(read);
    return read;
  }
  BulkJob job() const {
    BulkJob sums;
    check.sum_up(sums);
    return sums;
  }
};

/// "amount amount_decimals"
std::string problems_of(const BulkRow& row) {
  std::string all;
  for (const BulkError& error : row.errors)
    all += (all.empty() ? "" : ", ") + error.column + ' ' + std::string(to_string(error.code));
  return all;
}
}  // namespace

BOOST_FIXTURE_TEST_CASE(each_error_of_a_row_is_named_with_its_column_value_and_reason, Checked) {
  BOOST_TEST(problems_of(add(cells(2, "+221771234567", "500"))) == "");
  BOOST_TEST(problems_of(add(cells(3, "", ""))) == "msisdn missing_field, amount missing_field");
  BOOST_TEST(problems_of(add(cells(4, "12", "10.5", "GHS"))) ==
             "msisdn invalid_value, currency currency_mismatch, amount amount_decimals");
  BOOST_TEST(problems_of(add(cells(5, "+221771234567", "0", "ZLOTY"))) ==
             "currency unknown_currency, amount amount_not_positive");
  auto long_purpose = cells(6, "+221771234567", "1");
  long_purpose.purpose = std::string(141, 'x');
  const auto row = add(std::move(long_purpose));
  BOOST_REQUIRE(row.errors.size() == 1U);
  for (const Lang lang : {Lang::en, Lang::fr}) {
    BOOST_TEST(!row.errors[0].reason.in(lang).empty());
    BOOST_TEST(!row.errors[0].suggestion.in(lang).empty());
  }
  BOOST_TEST(row.errors[0].value.size() < 60U);
  BOOST_TEST(job().rows == 5);
  BOOST_TEST(job().wrong == 4);
}

BOOST_AUTO_TEST_CASE(a_row_is_paid_at_the_provider_that_it_names_or_is_wrong) {
  const Operator aggregator{
      .code = "PAWA-SN", .title = "pawaPay", .currency = xof(), .country = "221", .prefixes = {"7"}};
  Checked checked{BulkCheck(
      {.currency = xof(), .country = "", .limits = {}, .operators = {{mtn()}, {orange()}, {aggregator}}})};
  const auto with = [&](const std::string& phone, const std::string& method,
                        PayeeWallet wallet = PayeeWallet::none) {
    auto row = cells(2, phone, "5");
    row.method = method;
    return checked.add(std::move(row), wallet);
  };
  const auto provider_paid = [&](auto&&... cells) {
    return order_of({.currency = xof()}, with(cells...)).payee.provider;
  };
  BOOST_TEST(provider_paid("+221770000001", "Wave") == "wave");
  BOOST_TEST(provider_paid("+221760000001", "Orange Money") == "orange");
  BOOST_TEST(provider_paid("+221770000001", "Wave", PayeeWallet::here) == "wave");
  BOOST_TEST(with("+2250500000001", "Wave").errors.at(0).reason.in(Lang::en) ==
             "The row names Wave, and no connector can pay +2250500000001 there.");
  BOOST_TEST(problems_of(with("+221770000001", "Wizall")) == "provider no_operator");
  for (const char* unclear : {"Wawe", "wav", "Oragne Money", "WaveMoney", "O.M.", "Wari", "Kpay mobile",
                              "Wave (numéro Orange)", "Wave / OM"})
    BOOST_TEST(problems_of(with("+221770000001", unclear)) == "provider invalid_value", unclear);
  for (const char* any :
       {"", "-", "Virement", "Paiement mobile", "MoMo", "E-wallet", "Téléphone", "mojaloop", "GSMA"})
    BOOST_TEST(problems_of(with("+221770000001", any)) == "", any);
  BOOST_TEST(with("+221770000001", "OM").operator_code == "PAWA-SN");
  BOOST_TEST(with("+221770000001", "Mobile money", PayeeWallet::here).operator_code == in_house);
  BOOST_TEST(order_of({.currency = xof()}, with("+2250500000001", "Orange Money")).payee.bank == "ORANGE-CI");
}

BOOST_FIXTURE_TEST_CASE(a_number_without_a_country_code_gets_that_of_the_file, Checked) {
  BOOST_TEST(add(cells(2, "77 123 45 67", "1")).payee.text() == "+221771234567");
  BOOST_TEST(add(cells(3, "00225 05 01 02 03 04", "1")).payee.text() == "+2250501020304");
  BulkCheck ghana{{.currency = *currency_from("GHS"), .country = "233", .limits = {}, .operators = {}}};
  BOOST_TEST(ghana.read(cells(2, "024 123 4567", "1")).payee.text() == "+233241234567");
}

BOOST_FIXTURE_TEST_CASE(a_number_that_cannot_exist_is_paid_only_if_it_has_a_wallet_here, Checked) {
  BOOST_TEST(problems_of(add(cells(2, "+2258884100054", "1"), PayeeWallet::none)) == "msisdn invalid_value");
  BOOST_TEST(problems_of(add(cells(3, "+2258884100054", "1"), PayeeWallet::here)) == "");
}

BOOST_AUTO_TEST_CASE(
    a_payee_with_another_type_of_id_goes_to_the_one_scheme_of_its_country_and_is_never_a_number) {
  const Operator ivory{.code = "MOJA-CI", .title = "", .currency = xof(), .country = "225", .prefixes = {}};
  const Operator senegal{.code = "MOJA-SN", .title = "", .currency = xof(), .country = "221", .prefixes = {}};
  const auto place = [](const char* type, const char* id, const char* country,
                        std::vector<ReachedOperator> rails) {
    BulkCheck check{{.currency = xof(), .country = country, .limits = {}, .operators = std::move(rails)}};
    auto row = check.read({.number = 2, .payee = id, .amount = "500", .id_type = type});
    check.place(row, {});
    BOOST_TEST(!row.payee);
    return row.errors.empty() ? row.party.text() + ' ' + order_of({}, row).payee.bank : problems_of(row);
  };
  const std::vector<ReachedOperator> both{{mtn()}, {ivory, 1, true}, {senegal, 1, true}};
  BOOST_TEST(place("Personal ID", "0505000003", "225", both) == "PERSONAL_ID/0505000003 MOJA-CI");
  BOOST_TEST(place("EMAIL", "awa@example.sn", "221", both) == "EMAIL/awa@example.sn MOJA-SN");
  BOOST_TEST(place("PERSONAL_ID", "0505000003", "", both) == "id_type no_operator");
  BOOST_TEST(place("PERSONAL_ID", "0505000003", "225", {{mtn()}}) == "id_type no_operator");
  for (const char* type : {"PASSPORT", ""})
    BOOST_TEST(place(type, "0505000003", "225", both) == "id_type invalid_value");
  for (const char* id : {"5.05E+08", "505000003.0", "../transfers", "é"})
    BOOST_TEST(place("PERSONAL_ID", id, "225", both) == "msisdn invalid_value", id);
  BOOST_TEST(place("IBAN", "DE89 3704 0044 0532 0130 00", "225", both) ==
             "IBAN/DE89370400440532013000 MOJA-CI");
  BOOST_TEST(place("IBAN", "DE89 3704 0044 0532 0130 01", "225", both) == "msisdn invalid_value");
}

BOOST_FIXTURE_TEST_CASE(totals_are_those_of_the_good_rows_by_operator, Checked) {
  add(cells(2, "+2250501020304", "100"), PayeeWallet::none);
  add(cells(3, "+2250701020304", "200"), PayeeWallet::none);
  add(cells(4, "+2250501020305", "300"), PayeeWallet::none);
  add(cells(5, "+221771234567", "400"));
  add(cells(6, "+221771234567", "nothing"));
  const auto sums = job();
  BOOST_REQUIRE(sums.totals.size() == 3U);
  BOOST_TEST(sums.totals[0].operator_code == "MTN-CI");
  BOOST_TEST(sums.totals[0].payments == 2);
  BOOST_TEST(sums.totals[0].amount == 400);
  BOOST_TEST(sums.totals[2].operator_code == in_house);
  BOOST_TEST(sums.needed().minor == 1'000);
  BOOST_TEST(sums.payments() == 4);
  BOOST_TEST(sums.expected_seconds > 0);
}

BOOST_FIXTURE_TEST_CASE(a_number_that_nobody_reaches_and_the_payer_itself_are_errors, Checked) {
  BOOST_TEST(problems_of(add(cells(2, "+233241234567", "100"), PayeeWallet::none)) == "msisdn no_operator");
  BOOST_TEST(problems_of(add(cells(3, "+221771234567", "100"), PayeeWallet::payer)) == "msisdn same_bank");
}

BOOST_FIXTURE_TEST_CASE(a_row_that_pays_the_same_again_names_the_first_one, Checked) {
  add(cells(2, "+221771234567", "100"));
  BOOST_TEST(add(cells(3, "+221771234567", "101")).same_as == 0);
  BOOST_TEST(add(cells(4, "00221771234567", "100")).same_as == 2);
  BOOST_TEST(job().repeated == 1);
  BOOST_TEST(job().wrong == 0);
}

BOOST_AUTO_TEST_CASE(fees_that_the_payer_pays_are_part_of_what_a_file_needs) {
  BulkCheck check{{.currency = xof(),
                   .country = {},
                   .limits = {},
                   .operators = {},
                   .in_house_fees = FeeSchedule{.currency = xof(), .bands = {{.flat = 7}}}}};
  auto row = check.read(cells(2, "+221771234567", "100"));
  check.place(row, {PayeeWallet::here});
  check.count(row);
  BulkJob job;
  check.sum_up(job);
  BOOST_TEST(job.needed().minor == 107);
}

BOOST_AUTO_TEST_CASE(a_row_becomes_one_order_with_a_key_that_no_client_can_send) {
  BulkJob job;
  job.id = {make_uuid_v7(1, 2, 3)};
  job.account = {make_uuid_v7(1, 2, 4)};
  job.currency = xof();
  BulkRow row;
  row.number = 17;
  row.payee = *phone_from("+221771234567");
  row.amount = 500;
  row.name = "Awa \"la grande\" Diop";
  row.operator_code = in_house;
  const auto inside = order_of(job, row);
  BOOST_TEST((inside.flow == Flow::transfer));
  BOOST_TEST(inside.payee.phone.text() == "+221771234567");
  BOOST_TEST((inside.payer.account == job.account && inside.job == job.id));
  BOOST_TEST(inside.metadata.find("Awa") != std::string::npos);
  row.operator_code = "MTN-CI";
  const auto outside = order_of(job, row);
  BOOST_TEST((outside.kind() == OrderKind::payout));
  BOOST_TEST(outside.payee.phone.text() == "+221771234567");
  BOOST_TEST(outside.payee.bank.empty());

  BOOST_TEST(bulk_key(job.id, 17) == "bulk " + job.id.text() + " 17");
  auto other = row;
  other.amount = 501;
  BOOST_TEST((bulk_digest(job.id, row) != bulk_digest(job.id, other)));
  row.errors.push_back({.column = "amount"});
  BOOST_CHECK_THROW(order_of(job, row), std::exception);
}

BOOST_AUTO_TEST_CASE(a_row_has_failed_only_if_its_payment_has_ended_unpaid) {
  BulkRow row;
  BOOST_TEST((item_status(row, nullptr) == BulkItemStatus::VALIDATED));
  Settlement payment;
  payment.order.amount.minor = 100;
  payment.status = Status::CONFIRMING;
  BOOST_TEST((item_status(row, &payment) == BulkItemStatus::SUBMITTED));
  payment.unknown_since = 1;
  BOOST_TEST((item_status(row, &payment) == BulkItemStatus::UNKNOWN));
  payment.status = Status::ROLLED_BACK;
  BOOST_TEST((item_status(row, &payment) == BulkItemStatus::FAILED));
  payment.status = Status::COMPLETED;
  BOOST_TEST((item_status(row, &payment) == BulkItemStatus::COMPLETED));
  payment.returned = 99;
  BOOST_TEST((item_status(row, &payment) == BulkItemStatus::COMPLETED));
  payment.returned = 100;
  BOOST_TEST((item_status(row, &payment) == BulkItemStatus::FAILED));
  row.errors.push_back({.column = "amount"});
  BOOST_TEST((item_status(row, nullptr) == BulkItemStatus::REJECTED));
  row.refused = true;
  BOOST_TEST((item_status(row, nullptr) == BulkItemStatus::FAILED));
}

BOOST_AUTO_TEST_CASE(each_state_has_a_name_a_public_status_and_an_end) {
  std::set<std::string_view> names;
  for (int i = 0; i <= static_cast<int>(BulkState::DONE); ++i) {
    const auto state = static_cast<BulkState>(i);
    BOOST_TEST(names.insert(to_string(state)).second);
    BOOST_TEST((bulk_state_from(to_string(state)) == state));
    BOOST_TEST(!public_status(state).empty());
  }
  // What was stopped or is done stays so.
  for (const auto& t : bulk_transitions)
    BOOST_TEST((t.from != BulkState::STOPPED && t.from != BulkState::DONE && t.from != BulkState::REFUSED));
}

BOOST_AUTO_TEST_CASE(a_limit_for_one_person_is_an_amount_in_its_currency) {
  Records records;
  BOOST_TEST(!bulk_alone_max(records, xof(), 1).has_value());
  const auto value = json_value_from(R"({"one_person_max":"10.5"})").value_or(JsonValue{});
  std::vector<Refusal> problems;
  bulk_limits_type.check({.name = "XOF", .value = value, .records = records, .now = 1, .problems = problems});
  BOOST_REQUIRE(problems.size() == 1U);
  BOOST_TEST((problems[0].code == Errc::amount_decimals));
  records.add({.kind = "bulk_limits", .name = "XOF", .version = 1, .value = R"({"one_person_max":"5000"})"});
  BOOST_TEST(bulk_alone_max(records, xof(), 1).value() == 5'000);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
