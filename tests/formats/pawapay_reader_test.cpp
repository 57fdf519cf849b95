#include "formats/statements/statement_file.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(pawapay_reader_test)

namespace {
struct Journal {
  explicit Journal(const std::string& lines) {
    const auto file = read_statements(
        FileBytes("Creation Date,MSISDN,Transaction ID,Amount,MNO,Type,Balance,Reason,Metadata\n" + lines),
        {.currency = "XOF", .knows_account = true},
        {[this](BankEntry&& entry) {
           entries += entry.details.references.end_to_end + ' ' + entry.amount.text() +
                      (entry.charges ? " with " + entry.charges->text() : "") +
                      (entry.reversal ? " back" : "") + "; ";
           BOOST_TEST(entry.information.empty());
         },
         [this](BankStatement&& read) { statement = std::move(read); }});
    BOOST_TEST(!file.refusal.has_value());
  }

  std::string entries;
  BankStatement statement;
};

const std::array<std::string, 6> day{
    "2027-01-04 10:00:00,221770000001,dep-1,1234,ORANGE_SEN,Deposit,2234,,\"ST1, by API\"\n",
    "2027-01-04 10:00:00,221770000001,dep-1,-12.34,ORANGE_SEN,Deposit PawaPay fees,2221.66,,\n",
    "2027-01-04 10:00:00,221770000001,dep-1,-12.34,ORANGE_SEN,Deposit pass through fees,2209.32,,\n",
    "2027-01-04 11:00:00,221770000002,pay-1,-500,WAVE_SEN,Payout,1709.32,,\n",
    "2027-01-04 11:05:00,221770000002,pay-1,500,WAVE_SEN,Failed payout refund,2209.32,,\n",
    "2027-01-04 12:00:00,221770000003,pay-0,-0.50,WAVE_SEN,Payout pawaPay Fees,2208.82,,\n"};
constexpr const char* entries_of_day = "dep-1 1209 with 25; pay-1 -500; pay-1 500 back; pay-0 -1 with 1; ";
}  // namespace

BOOST_AUTO_TEST_CASE(fees_join_their_payment_in_whole_francs_whatever_the_order_and_the_signs) {
  std::string oldest_first, newest_first, without_signs;
  for (std::string line : day) {
    oldest_first += line;
    newest_first.insert(0, line);
    if (const auto minus = line.find(",-"); minus != std::string::npos) line.erase(minus + 1, 1);
    without_signs += line;
  }
  for (const std::string& lines : {oldest_first, newest_first, without_signs}) {
    const Journal read(lines);
    BOOST_TEST(read.entries == entries_of_day);
    BOOST_TEST(read.statement.errors == 0U);
    BOOST_TEST(read.statement.opening.value().amount.text() == "1000");
    BOOST_TEST(read.statement.closing.value().amount.text() == "2208");
  }
}

BOOST_AUTO_TEST_CASE(a_missing_or_unreadable_line_is_an_error_at_its_place) {
  BOOST_TEST(Journal(day[0] + day[1] + day[3]).statement.problems.at(0).line == 4U);
  BOOST_TEST(Journal(day[0] + "04/01/2027,,x,1,,Deposit,2235,,\n").statement.problems.at(0).line == 3U);
}

BOOST_AUTO_TEST_CASE(a_file_that_a_french_spreadsheet_has_saved_is_asked_for_as_it_was_downloaded) {
  std::string said;
  read_statements(
      FileBytes(
          "Creation date;Transaction ID;Amount;MNO;Type;Balance\n04/01/2027 10:00;x;-20,05;M;Payout;9\n"),
      {}, {[](BankEntry&&) {}, [&](BankStatement&& read) { said = read.problems.at(0).text.in(Lang::en); }});
  BOOST_TEST(said.ends_with("as it was downloaded."), said);
}

BOOST_AUTO_TEST_SUITE_END()
