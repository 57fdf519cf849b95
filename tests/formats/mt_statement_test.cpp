#include "formats/statements/field_values.hpp"
#include "tests/formats/saved_files.hpp"
#include "tests/formats/statement_files.hpp"

BOOST_AUTO_TEST_SUITE(mt_statement_test)
using namespace settled;
using namespace settled::tests;
using namespace std::string_view_literals;

namespace {
const std::string head = ":20:REL-97\n:25:SN08SN0100152000048500003035\n:28C:97/1\n:60F:C260406XOF1000000,\n";
const std::string day = head +
                        ":61:2604070407D150000,NTRFPO-778//B0001\n:86:Facture 778\n"
                        ":61:2604070407C2500,NMSCNONREF\n:86:Intérêts\n"
                        ":62F:C260407XOF852500,\n:64:C260407XOF800000,\n-\n";
const std::string report =
    ":20:INT-1\n:25:0485\n:28C:97/2\n:34F:GHS0,\n:13D:2604071200+0000\n"
    ":61:260407D10,50NTRFA\n:86:one\n:61:260407EC7,NTRFB\n:90D:1GHS10,50\n:90C:1GHS7,\n";

BankEntry entry_of(const std::string& fields) {
  const auto statement = only_statement_in(":20:A\n:25:1\n:60F:C260406GHS0,\n:61:" + fields + '\n');
  BOOST_REQUIRE_MESSAGE(statement.entries.size() == 1, fields << ": " << statement.findings());
  return statement.entries.front();
}

std::string next_day(const std::string& number, const std::string& opening) {
  return ":20:B\n:25:SN08SN0100152000048500003035\n:28C:" + number + "\n:60F:C260407XOF" + opening +
         "\n:62F:C260408XOF" + opening + "\n-\n";
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_statement_has_its_account_balances_and_signed_entries) {
  const auto read = only_statement_in(day);
  BOOST_TEST(read.findings() == "");
  BOOST_TEST(read.account + ' ' + read.currency + ' ' + read.number == "SN08SN0100152000048500003035 XOF 97");
  BOOST_TEST(read.balances() == "1000000 to 852500");
  BOOST_TEST(read.available.value().amount.text() == "800000");
  BOOST_TEST(read.amounts() == "-150000 2500");
  BOOST_TEST(read.balances_agree().value());
  const BankEntry& first = read.entries.at(0);
  BOOST_TEST(first.line == 5U);
  BOOST_TEST(first.details.references.owner + ' ' + first.details.references.bank == "PO-778 B0001");
  BOOST_TEST(first.details.text == "Facture 778");
  BOOST_TEST(read.entries.at(1).details.references.owner == "");
}

BOOST_AUTO_TEST_CASE(each_form_of_an_entry_line_gives_its_amount_dates_type_and_reference) {
  const std::vector<std::pair<std::string, std::string>> lines{
      {"260407C12,5NMSCNONREF", "12.5|2026-04-07||NMSC|"},
      {"2601021231DR0,5NCHK123", "-0.5|2026-01-02|2025-12-31|NCHK|123"},
      {"2512310102CS,5NCHK1/2", "0.5|2025-12-31|2026-01-02|NCHK|1/2"},
      {"260407RDR100,00NTRFX//", "100|2026-04-07||NTRF|X"},
      {"260407RC100,S103X", "-100|2026-04-07||S103|X"},
      {"260407    C50,00 NTRFABC", "50|2026-04-07||NTRF|ABC"},
      {"260407C10,NONREF", "10|2026-04-07|||"},
      {"260407d000000000300.00NOV EREF", "-300|2026-04-07||NOV|EREF"},
      {"260407C1.250.000,NTRFA", "1250000|2026-04-07||NTRF|A"},
      {"260407C1 250 000,50NTRFA", "1250000.5|2026-04-07||NTRF|A"},
      {"260407C1.500,NTRFA", "1500|2026-04-07||NTRF|A"},
      {"260407260408C500NTRFA", "500|2026-04-07|2026-04-08|NTRF|A"},
      {"991231C1,NTRFA", "1|1999-12-31||NTRF|A"},
      {"2602300302C1,NTRFX", "1||2026-03-02|NTRF|X"}};
  for (const auto& [line, expected] : lines) {
    const auto entry = entry_of(line);
    BOOST_TEST(entry.amount.text() + '|' + entry.value_date + '|' + entry.booking_date + '|' + entry.type +
                   '|' + entry.details.references.owner ==
               expected);
    BOOST_TEST(entry.reversal == (line[6] == 'R'), line);
  }
}

BOOST_AUTO_TEST_CASE(an_entry_whose_amount_or_direction_is_in_doubt_is_named_and_left_out) {
  for (const std::string line :
       {"260407X5,NTRFA", "260407CNTRFA", "260407C,NTRFA", "260407C150.000NTRFA", "260407C1,2,3NTRFA", ""}) {
    const auto read = only_statement_in(
        with_replaced(head + ":61:LINE\n:86:text\n:62F:C260407XOF1000000,\n", "LINE", line));
    BOOST_TEST(read.entries.empty(), line);
    BOOST_TEST(begins(read.findings(), "error 5 :61: \"" + line + "\" is no entry"), read.findings());
    BOOST_TEST(read.text == "");
  }
}

BOOST_AUTO_TEST_CASE(subfields_are_joined_before_their_marks_are_read) {
  const auto details = entry_of(
                           "260407C5,NTRFA\n:86:166?00GUTSCHRIFT?20EREF+PO-77?218-S1?22SVWZ+Loyer d\xC3\n"
                           "\xA9"
                           "cem?23bre?30DAKRSNDA?3\n1SN0812?32Boutique Te?33ranga")
                           .details;
  BOOST_TEST(details.references.end_to_end == "PO-778-S1");
  BOOST_TEST(details.text == "Loyer décembre");
  const Counterparty& other = details.counterparty;
  BOOST_TEST(other.name + '|' + other.account + '|' + other.bank == "Boutique Teranga|SN0812|DAKRSNDA");
  BOOST_TEST(entry_of("260407C5,NCHGA\n:86:805~00Frais").details.text == "Frais");
}

BOOST_AUTO_TEST_CASE(slash_codes_give_the_other_party_and_keep_the_slashes_of_a_text) {
  const std::string both =
      "NTRFA\n/CHGS/GHS1,50/\n:86:/ORDP//NAME/Ama/BENM//NAME/Ko\nfi/EREF/E/1/REMI/USTD//rent 12/26/";
  const auto debit = entry_of("260407D5," + both);
  BOOST_TEST(debit.details.counterparty.name == "Kofi");
  BOOST_TEST(debit.details.references.end_to_end == "E/1");
  BOOST_TEST(debit.details.text == "rent 12/26");
  BOOST_TEST(debit.charges.value().text() == "1.5");
  BOOST_TEST(entry_of("260407C5," + both).details.counterparty.name == "Ama");
  const auto back = entry_of("260407C5,NRTIA\n:86:/RTRN/AC04//CNTP/GH12/ACCRGHAC/Yao//").details;
  BOOST_TEST(back.return_reason + '|' + back.counterparty.account + '|' + back.counterparty.name ==
             "AC04|GH12|Yao");
}

BOOST_AUTO_TEST_CASE(a_wrapped_text_that_looks_like_a_tag_or_an_end_stays_text) {
  const auto full = std::string(63, 'x') + "12";
  const auto wrapped = with_replaced(day, "Facture 778", full + "\nREST\nend");
  for (const std::string rest : {":20:33 Dakar", ":25:00", ":28:10", "-", "-2026 rent"}) {
    const auto read = only_statement_in(with_replaced(wrapped, "REST", rest));
    BOOST_TEST(read.findings() == "");
    BOOST_TEST(read.entries.at(0).details.text == with_replaced(full + "REST end", "REST", rest));
  }
}

BOOST_AUTO_TEST_CASE(envelopes_line_ends_and_encodings_make_no_difference) {
  const auto fields = day.substr(0, day.size() - 2);
  for (const std::string& file :
       {with_replaced(day, "\n", "\r\n"), with_replaced(day, "\n", "\r"), with_replaced(day, "\n", "\r\r\n"),
        with_replaced(day, "\n", "@@"), with_replaced(day, "\n", " \n\n"),
        "\xEF\xBB\xBF" + fields.substr(0, fields.size() - 1), "\x01" + fields + "-\x03",
        "DAKRSNDA\n940\n" + day + "\x1A", in_utf16(day, false),
        with_replaced(with_replaced(day, "é", "\xE9"), "ê", "\xEA"),
        "{1:F01DAKRSNDAAXXX0000000000}{2:O9401200260407N}{3:{108:1}}{4:\n" + fields + "-}{5:{CHK:1}}",
        "{1:F21X}{4:{451:0}}{1:F01X}{2:O940X}{4:" + fields + "-}$"}) {
    BOOST_TEST_INFO_SCOPE(file);
    const auto read = only_statement_in(file);
    BOOST_TEST(read.findings() == "");
    BOOST_TEST(read.amounts() == "-150000 2500");
    BOOST_TEST(read.entries.at(1).details.text == "Intérêts");
  }
  BOOST_TEST(to_string(only_statement_in("{1:F01X}{2:I950X}{4:\n" + fields + "-}").format) == "mt950");
}

BOOST_AUTO_TEST_CASE(a_line_end_at_the_end_of_a_piece_counts_once) {
  for (std::size_t before = 0; before < 4; ++before) {
    auto heading = std::string(FileBytes::piece / 2, ' ') + "\r\n{1:X}";
    heading.resize(FileBytes::piece - before, ' ');
    const auto read = only_statement_in(heading.append("\r\n").append(with_replaced(day, "\n", "\r\n")));
    BOOST_TEST(read.entries.at(0).line == 7U);
  }
}

BOOST_AUTO_TEST_CASE(sums_that_do_not_add_up_are_an_error_at_the_closing_balance) {
  const auto read = only_statement_in(with_replaced(day, "852500", "852000"));
  BOOST_TEST(!read.balances_agree().value());
  BOOST_TEST(read.amounts() == "-150000 2500");
  BOOST_TEST(begins(read.findings(),
                    "error 9 :62F: The entries lead to 852500 XOF, but the closing balance is 852000 XOF: "
                    "a difference of -500 XOF."),
             read.findings());
}

BOOST_AUTO_TEST_CASE(another_currency_and_decimals_of_a_franc_are_errors) {
  BOOST_TEST(begins(only_statement_in(with_replaced(day, "XOF852500", "EUR852500")).findings(),
                    "error 9 :62F: The currency is EUR here"));
  BOOST_TEST(begins(only_statement_in(with_replaced(day, "C2500,", "C2500,5")).findings(),
                    "error 7 :61: The amount 2500.5 has more decimals than XOF"));
  BOOST_TEST(only_statement_in(with_replaced(day, "C2500,", "C2500,00")).findings() == "");
}

BOOST_AUTO_TEST_CASE(a_report_is_checked_by_its_totals_and_expected_entries_are_not_booked) {
  const auto read = only_statement_in(report);
  BOOST_TEST(to_string(read.format) == "mt942");
  BOOST_TEST(read.findings() == "");
  BOOST_TEST(read.currency + ' ' + read.amounts() + ' ' + read.credits.text() == "GHS -10.5 7 0");
  BOOST_TEST(to_string(read.entries.at(1).status) == "pending");
  BOOST_TEST(!read.balances_agree().has_value());
  BOOST_TEST(begins(only_statement_in(with_replaced(report, ":90D:1", ":90D:2")).findings(),
                    "error 9 :90D: The total says count 2"));
}

BOOST_AUTO_TEST_CASE(a_file_that_is_cut_anywhere_has_an_error_or_all_its_entries) {
  for (const std::string& whole : {day, report, "{1:F01X}{2:O940X}{4:\n" + day}) {
    const auto all = only_statement_in(whole).amounts();
    for (std::size_t size = 0; size < whole.size(); ++size) {
      const auto cut = statements_in(whole.substr(0, size));
      BOOST_TEST((cut.has_errors() || cut.statements.at(0).amounts() == all), whole.substr(0, size));
    }
  }
  BOOST_TEST(begins(statements_in(day + "{1:F01DAKR").why_refused(), "The file ends in line 12"));
}

BOOST_AUTO_TEST_CASE(a_statement_that_does_not_follow_the_one_before_is_named) {
  const auto second = [](const std::string& next) {
    return statements_in(day + next).statements.at(1).findings();
  };
  for (const char* number : {"98", "97/2", "1", "0"}) BOOST_TEST(second(next_day(number, "852500,")) == "");
  BOOST_TEST(begins(second(next_day("99", "852500,")), "warning 12  Statement 99 follows statement 97."));
  BOOST_TEST(begins(second(next_day("97/3", "852500,")), "warning 12  Page 3 follows page 1."));
  BOOST_TEST(begins(second(next_day("98", "5,")), "warning 12  The opening balance is 5 XOF"));
  BOOST_TEST(second(day) == "warning 12  This statement repeats the one before it.\n");
  BOOST_TEST(second(with_replaced(next_day("5", "5,"), "SN08", "SN09")) == "");
}

BOOST_AUTO_TEST_CASE(a_file_beyond_a_limit_is_refused_with_that_limit) {
  BOOST_TEST(statements_in(day, {}, {.entries_max = 2}).why_refused() == "");
  const auto many = statements_in(day, {}, {.entries_max = 1});
  BOOST_TEST(begins(many.why_refused(), "The file has more than 1 entries."));
  BOOST_TEST(many.statements.at(0).errors == 1U);
  BOOST_TEST(
      begins(statements_in(day, {}, {.file_bytes_max = 10}).why_refused(), "The file has more than 0 MiB."));
  BOOST_TEST(begins(statements_in(head + ":86:" + std::string(200'000, 'x')).why_refused(),
                    "The field in line 5 has more than 64 KiB."));
}

BOOST_AUTO_TEST_CASE(many_warnings_hide_no_error) {
  std::string file = head;
  for (int i = 0; i < 500; ++i) file += ":61:260230C1,NTRFA\n";
  const auto read = only_statement_in(file);
  BOOST_TEST(read.warnings == 500U);
  BOOST_TEST(read.problems.size() <= BankStatement::problems_max);
  BOOST_TEST(mentions(read.findings(), "The closing balance is missing."));
}

BOOST_AUTO_TEST_CASE(a_text_loses_its_control_characters_and_an_amount_keeps_each_digit) {
  BOOST_TEST(tidy_text(" a\x1B[2J\0b\xC2\xA0\xC2\x9B c\xE2\x80\x8B "sv) == "a [2J b c");
  const auto largest = BankAmount::from("999999999999999999.99999").value();
  BOOST_TEST((largest + largest).text() == "1999999999999999999.99998");
  BOOST_TEST((-BankAmount::from("0.5").value()).text(2) == "-0.50");
  for (const char* wrong : {"", ".", "1e3", "-1", "1.2.3", "0.000001", "1000000000000000000"})
    BOOST_TEST(!BankAmount::from(wrong), wrong);
}

BOOST_AUTO_TEST_SUITE_END()
