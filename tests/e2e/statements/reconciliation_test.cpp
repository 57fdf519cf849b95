// The books are compared with statements: matches, breaks and their bookings, and the proof.
#include "tests/e2e/statements/statement_house_impl.hpp"

#include <csignal>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

BOOST_AUTO_TEST_SUITE(reconciliation_test, *boost::unit_test::fixture<OneServer>())

namespace {
using Kind = BookedLine::Kind;

/// The lines of `payments` with each kind of fault: the n-th kind n times. Returns how many are left as they
/// are.
std::size_t spoil(std::vector<BookedLine>& lines) {
  std::vector<BookedLine> more;
  more.reserve(lines.size());
  auto next = lines.size();
  lines[--next].amount -= 7;
  for (int n = 0; n < 2; ++n)
    more.push_back({.amount = -1'500 - n, .text = "Frais de tenue", .kind = Kind::charge});
  for (int n = 0; n < 3; ++n) lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(--next));
  for (int n = 0; n < 4 + 5; ++n) {
    BookedLine second = lines[--next];
    second.bank_reference[0] = 'Z';
    if (n >= 4)
      second = {-second.amount, second.reference, second.bank_reference, "", "", second.bank, "",
                Kind::returned};
    more.push_back(second);
  }
  for (int n = 0; n < 6; ++n)
    more.push_back({.amount = -31 - n, .reference = "CHQ-447" + std::to_string(n), .name = "Garage"});
  lines.insert(lines.end(), more.begin(), more.end());
  return next;
}

void close_each_break(const StatementHouse& house) {
  for (const json& open : house.breaks()) {
    const std::string id = open.at("id");
    const auto asked = house.call("POST", "/breaks/" + id + "/close", {{"reason", "asked the bank"}});
    BOOST_REQUIRE_MESSAGE(asked.status == 202, open << asked.body);
    if (open.at("kind") == "returned") {
      const auto approved = house.call("POST", "/actions/" + asked.text("id") + "/approve",
                                       {{"digest", asked.text("digest")}}, house.second_key());
      BOOST_REQUIRE_MESSAGE(approved.status == 200, approved.body);
    } else {
      BOOST_TEST(open.at("booking") == asked.text("history/0/value/booking"));
      house.approve("break_closing/" + id);
    }
  }
}
}  // namespace

BOOST_AUTO_TEST_CASE(in_a_month_each_planted_break_is_found_and_its_booking_makes_the_books_agree) {
  StatementHouse house(*OneServer::it, "AAAACIAB");
  std::vector<std::int64_t> amounts(150);
  for (std::size_t n = 0; n < amounts.size(); ++n) amounts[n] = 5'000 * static_cast<std::int64_t>(1 + n % 7);
  auto lines = house.pay(amounts);
  spoil(lines);
  std::int64_t opening = StatementHouse::funds;
  constexpr int days = 31;
  for (int day = 0; day < days; ++day) {
    const auto part = [&](int n) { return lines.begin() + std::ssize(lines) * n / days; };
    const auto statement = house.statement({part(day), part(day + 1)}, day, opening);
    const auto file = house.import(statement, day % 2 ? StatementFormat::camt053 : StatementFormat::mt940);
    BOOST_TEST(file.at("warnings") == 0, file);
    BOOST_TEST(file.at("reports").at(0).at("unexplained") == "0");
    opening = statement.closing();
  }
  BOOST_TEST(house.kinds_of_breaks() ==
             "amount_differs 1, bank_charge 2, not_at_bank 3, paid_twice 4, returned 5, unknown_to_us 6");
  BOOST_TEST(house.matches("suggested").empty());
  const auto matches = house.matches("matched");
  BOOST_TEST(matches.size() == 150 - 1 - 3 + 1);  // the last one is the opening balance
  for (const json& match : matches)
    if (match.at("reason") != "opening")
      BOOST_TEST(match.at("lines").at(0).at("reference") == match.at("entries").at(0).at("reference"), match);
  for (const int day : {0, 12, 30})
    BOOST_TEST(house.proof("?date=" + to_string(StatementHouse::day(day))).at("unexplained") == "0");

  close_each_break(house);
  const auto report = house.compare();
  BOOST_TEST(house.kinds_of_breaks() == "");
  BOOST_TEST(report.at("unmatched_lines") == 0, house.proof());
  BOOST_TEST(report.at("unmatched_entries") == 0, house.proof());
  BOOST_TEST(house.balance_of(house.nostro) == std::to_string(opening));
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(equal_amounts_without_references_are_suggested_and_a_person_decides) {
  StatementHouse house(*OneServer::it, "BBBBCIAB");
  house.pay({500, 500, 810});
  house.import(
      house.statement({{.amount = -500, .bank_reference = "A1"}, {.amount = -810, .bank_reference = "A2"}}));
  BOOST_TEST(house.kinds_of_breaks() == "");
  const auto suggested = house.matches("suggested");
  BOOST_REQUIRE_MESSAGE(suggested.size() == 2, suggested);
  const auto path = "/matches/" + suggested[0].at("id").dump();
  BOOST_TEST(house.call("POST", path + "/accept").text("state") == "matched");
  BOOST_TEST(house.matches("suggested").empty());
  const auto before = house.matches("matched").size();

  BOOST_TEST(house.call("POST", path + "/undo").text("state") == "undone");
  BOOST_TEST(house.matches("matched").size() == before - 1);
  const auto open = house.proof();
  const auto by_hand = [&](const json& entries) {
    return house.call("POST", "/matches",
                      {{"account", house.nostro}, {"lines", {open["lines"][0]["id"]}}, {"entries", entries}});
  };
  BOOST_TEST(by_hand({open["entries"][0]["id"], open["entries"][1]["id"]}).text("code") == "invalid_value");
  BOOST_TEST(by_hand(json::array({open["entries"][0]["id"]})).text("reason") == "by_hand");
  BOOST_TEST(by_hand(json::array({open["entries"][1]["id"]})).status == 409);
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(one_sum_of_the_bank_is_matched_with_the_payments_of_the_day) {
  StatementHouse house(*OneServer::it, "CCCCCIAB");
  house.pay({100, 250, 375});
  house.import(house.statement({{.amount = -725}}));
  house.import(house.statement({}, 1, StatementHouse::funds - 725));
  BOOST_TEST(house.proof().at("entry_count") == 0, house.proof());
  const auto shown =
      run_settlectl(house.it, "statement match list --state matched --account " + house.nostro).out;
  BOOST_TEST((shown.find("sum of the day's open entries") != std::string::npos), shown);
}

BOOST_AUTO_TEST_CASE(the_proof_is_printed_in_both_languages_and_the_banks_text_stays_text) {
  StatementHouse house(*OneServer::it, "DDDDCIAB");
  house.pay({1'234'567});
  house.import(house.statement({{.amount = -40, .name = "=CMD()", .text = "<script>alert(1)</script>"}}),
               StatementFormat::camt053);
  const auto path = "/accounts/" + house.nostro + "/proof?format=";
  const auto page = house.call("GET", path + "html&lang=fr").body,
             sheet = house.call("GET", path + "csv").body;
  for (const char* words :
       {"État de rapprochement bancaire", "&lt;script&gt;", "-1\u202f234\u202f567", "89\u202f999\u202f960"})
    BOOST_TEST((page.find(words) != std::string::npos), words << " in " << page);
  BOOST_TEST(page.find("<script") == std::string::npos);
  for (const char* words : {",'=CMD(),", "Balance in our books,88765433", ",-40\r\n"})
    BOOST_TEST((sheet.find(words) != std::string::npos), words << " in " << sheet);

  const auto ran = run_settlectl(house.it, "account proof " + house.nostro);
  BOOST_TEST(ran.code == 0, ran.out);
  BOOST_TEST((ran.out.find("89 999 960") != std::string::npos), ran.out);
  BOOST_TEST(run_settlectl(house.it, "statement reconcile --account " + house.nostro).code == 2);
  const auto metrics = house.it.http().get("/metrics").body;
  BOOST_TEST((metrics.find("molam_bank_statement_lines_unmatched{bank_profile=\"DDDDCIAB\"} 1\n") !=
              std::string::npos));
}

BOOST_AUTO_TEST_SUITE_END()
