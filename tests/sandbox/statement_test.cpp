// The sandbox's statements, as our own readers read them.
#include "domain/reconciliation/reconciliation_records.hpp"
#include "formats/statements/sheets/sheet_form.hpp"
#include "tests/formats/statement_files.hpp"
#include "tests/sandbox/temp_dir.hpp"
#include "tools/sandbox/statements/statement_book.hpp"

using namespace settled;
using namespace settled::sandbox;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(statement_test)

namespace {
const Currency cedis = *currency_from("GHS");
const Date today = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());

WholeStatement read_back(const std::string& bytes) {
  WholeStatement read;
  const auto file =
      read_statements(FileBytes(bytes), {},
                      {[&](const BankEntry& entry) { read.entries.push_back(entry); },
                       [&](const BankStatement& one) { static_cast<BankStatement&>(read) = one; }});
  BOOST_TEST(!file.refusal);
  return read;
}
}  // namespace

BOOST_AUTO_TEST_CASE(each_format_gives_back_what_was_booked) {
  const DayStatement booked{
      "SBX-ALL-GHS",
      cedis,
      today,
      -500,
      {{-12'050, "REF-1", "B1", "Aïcha & Fils", "233245550505", "", std::string(70, 'x')},
       {12'050, "REF-1", "B2", "", "", "ACCRGHAC", "", BookedLine::Kind::reversal}}};
  for (const char* name :
       {"mt940", "mt942", "mt950", "camt.052", "camt.053", "camt.054", "csv", "xlsx", "json"}) {
    BOOST_TEST_CONTEXT(name) {
      const auto format = statement_format_from(name).value();
      const auto read = read_back(written_as(format, booked));
      BOOST_TEST(read.errors + read.warnings == 0);
      BOOST_TEST(read.account == "SBX-ALL-GHS");
      BOOST_REQUIRE(read.amounts() == "-120.5 120.5");
      BOOST_TEST(read.balances_agree().value_or(false) == is_final(format));
      BOOST_TEST(read.entries[0].details.references.bank == "B1");
      if (format != StatementFormat::mt950)
        BOOST_TEST(read.entries[0].details.counterparty.name == "Aïcha & Fils");
    }
  }
}

BOOST_AUTO_TEST_CASE(a_statement_as_json_with_a_wrong_amount_or_sum_has_errors) {
  const auto errors = [](const std::string& transaction) {
    return read_back(
               R"({"account_number":"1","currency":"XOF","opening_balance":{"amount":"9","date":"2026-11-20"},)"
               R"("closing_balance":{"amount":4,"date":"2026-11-20"},"transactions":[{"value_date":"2026-11-20",)" +
               transaction + "}]}")
        .errors;
  };
  BOOST_TEST(errors(R"("amount":5,"debit_credit":"D")") == 0);
  BOOST_TEST(errors(R"("amount":"-5")") == 0);
  for (const char* wrong : {R"("amount":"-5","debit_credit":"C")", R"("amount":"5")", R"("amount":"cinq")",
                            R"("amount":"-5","status":"soon")"})
    BOOST_TEST(errors(wrong) > 0, wrong);
}

BOOST_AUTO_TEST_CASE(an_account_has_the_payments_of_its_bank_and_added_lines_also_after_a_restart) {
  const TempDir folder;
  for (int start = 0; start < 2; ++start) {
    Bank bank({.data_dir = folder.path()});
    StatementBook book(folder.path(), bank);
    if (start == 0) {
      bank.submit({"A", {700, cedis}, "KUMAGHKU", "ACCRGHAC", "2026-11-20", "MOCK"}, {});
      bank.submit({"B", {20, cedis}, "ACCRGHAC", "KUMAGHKU", "2026-11-20", "MOCK"}, {});
      for (int time = 0; time < 2; ++time)
        BOOST_TEST(
            !book.add(R"({"id":"1","account":"SBX-ACCRGHAC-GHS","amount":"10","date":"2026-01-01"})", today));
    }
    const DayStatement statement = *book.statement_of("SBX-ACCRGHAC-GHS", today);
    BOOST_TEST(statement.opening == 1'000);
    BOOST_TEST(statement.closing() == 300);
    BOOST_TEST(book.statement_of("SBX-ALL-GHS", today)->lines.size() == 2);
    BOOST_TEST(!book.statement_of("12345", today));
  }
}

BOOST_AUTO_TEST_CASE(each_fault_takes_another_payment) {
  DayStatement statement{"SBX-ALL-GHS", cedis, today, 0, {{-100}, {-200}, {-300}, {-400}}};
  BOOST_TEST(!plant_faults(statement, "missing,amount,twice,returned,charge"));
  BOOST_TEST(read_back(written_as(StatementFormat::mt940, statement)).amounts() == "-1 -2 -3.01 -2 1 -15");
  BOOST_TEST(plant_faults(statement, "fire").has_value());
}

BOOST_AUTO_TEST_CASE(a_mapping_can_name_each_column_of_a_sheet) {
  std::set<std::string_view> of_sheets;
  for (const TableColumn& column : statement_form().columns) of_sheets.insert(column.field);
  BOOST_TEST(of_sheets == std::set(statement_fields().begin(), statement_fields().end()),
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_SUITE_END()
