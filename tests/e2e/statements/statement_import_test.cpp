// Files of banks come in: whole or not at all, and nothing counts twice.
#include "tests/e2e/statements/statement_house_impl.hpp"

#include <csignal>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

BOOST_AUTO_TEST_SUITE(statement_import_test, *boost::unit_test::fixture<OneServer>())

BOOST_AUTO_TEST_CASE(the_same_day_in_each_format_counts_once) {
  StatementHouse house(*OneServer::it, "AAAASNDA");
  const auto statement = house.statement(house.pay({1'000, 2'000, 2'000}));
  using enum StatementFormat;
  int files = 0;
  for (const auto format : {mt942, camt052, camt054, mt940, mt950, camt053, csv, xlsx}) {
    const auto file = house.import(statement, format);
    BOOST_TEST(file.at("standing") == "unconfirmed", file);
    BOOST_TEST(file.at("lines") == 3);
    BOOST_TEST(file.at("repeated") == (files++ == 0 ? 0 : 3), file);
  }
  const auto proof = house.proof();
  BOOST_TEST(proof.at("bank_balance") == "89995000");
  BOOST_TEST(proof.at("book_balance") == "89995000");
  BOOST_TEST(proof.at("unexplained") == "0");
  BOOST_TEST(proof.at("line_count") == 0, proof);
  BOOST_TEST(proof.at("entry_count") == 0, proof);
  BOOST_TEST(house.kinds_of_breaks() == "");
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(the_same_bytes_are_named_as_known_and_can_be_read_back) {
  StatementHouse house(*OneServer::it, "BBBBSNDA");
  const auto bytes = written_as(StatementFormat::xlsx, house.statement(house.pay({700})));
  const auto first = house.upload(bytes, "?file_name=relev%C3%A9.xlsx"), again = house.upload(bytes);
  BOOST_REQUIRE_MESSAGE(first.status == 201, first.body);
  BOOST_TEST(again.status == 200);
  BOOST_TEST(again.replayed());
  BOOST_TEST(again.text("id") == first.text("id"));
  BOOST_TEST(again.text("file_name") == "relevé.xlsx");
  BOOST_TEST(first.text("columns/amount") == "Amount");
  const auto path = "/bank-statements/" + first.text("id");
  BOOST_TEST((house.call("GET", path + "/file").body == bytes));
  BOOST_TEST((house.call("GET", path + "/file?offset=10").body == bytes.substr(10)));
  const auto line = house.read(path + "/transactions").at("data").at(0);
  BOOST_TEST(line.at("amount") == "-700");
  BOOST_TEST(house.read("/matches/" + line.at("match").dump()).at("reason") == "reference");
  BOOST_TEST(house.read("/bank-statements?account=" + house.nostro).at("data").size() == 1);
}

BOOST_AUTO_TEST_CASE(a_month_and_a_sheet_with_one_date_repeat_the_lines_of_a_day) {
  const StatementHouse house(*OneServer::it, "MMMMSNDA");
  const auto mt940 = [&](const char* number, const char* opened, const char* closed) {
    return std::string(":20:A\n:25:") + house.number() + "\n:28C:" + number + "\n:60F:C" + opened +
           "XOF50,\n:61:2603120310D7,NTRFCHQ-4471//B7\n:62F:C" + closed + "XOF43,\n-\n";
  };
  BOOST_TEST(house.upload(mt940("49", "260309", "260310")).text("repeated") == "0");
  auto month = mt940("3", "260228", "260331");
  month.replace(month.find(":62F:C260331XOF43"), 17, ":61:2603200320D1,NTRFX//B8\n:62F:C260331XOF42");
  BOOST_TEST(house.upload(month).text("repeated") == "1");
  const auto sheet =
      house.upload("Date;Reference;Amount\n2026-03-10;CHQ-4471;-7\n", "?account=" + house.nostro);
  BOOST_TEST(sheet.text("repeated") == "1", sheet.body);
  BOOST_TEST(house.proof().at("line_count") == 2);
}

BOOST_AUTO_TEST_CASE(a_final_line_corrects_the_match_of_a_report_without_references) {
  StatementHouse house(*OneServer::it, "NNNNSNDA");
  house.pay({600});
  house.import(house.statement({{.amount = -600}}), StatementFormat::mt942);
  BOOST_TEST(house.proof().at("line_count") == 0);
  house.import(house.statement({{.amount = -600, .reference = "ST0123456789ABCDEFGHJKMNPQRS"}}));
  BOOST_TEST(house.kinds_of_breaks() == "unknown_to_us 1");
  BOOST_TEST(house.proof().at("not_at_bank") == "-600");
}

BOOST_AUTO_TEST_CASE(the_proof_holds_after_an_advice_and_two_statements_of_one_day_in_any_order) {
  StatementHouse house(*OneServer::it, "OOOOSNDA");
  const auto lines = house.pay({10, 20, 40});
  house.import(house.statement({lines[0]}), StatementFormat::camt054);
  house.import(house.statement({lines[2]}, 1, StatementHouse::funds - 30));
  house.import(house.statement({lines[1]}, 1, StatementHouse::funds - 10));
  const auto proof = house.proof();
  BOOST_TEST(proof.at("bank_balance") == "89999930");
  BOOST_TEST(proof.at("unexplained") == "0");
  BOOST_TEST(proof.at("entry_count") == 0, proof);
}

BOOST_AUTO_TEST_CASE(a_missing_day_and_another_opening_balance_are_named) {
  StatementHouse house(*OneServer::it, "CCCCSNDA");
  BOOST_TEST(house.import(house.statement({})).at("warnings") == 0);
  const auto file = house.import(house.statement({}, 2, StatementHouse::funds - 500));
  BOOST_TEST(file.at("statements").at(0).at("problems").size() == 2, file);
  BOOST_TEST(file.at("reports").at(0).at("unexplained") == "-500");
  house.import(house.statement({{.amount = -500, .text = "Frais", .kind = BookedLine::Kind::charge}}, 1));
  BOOST_TEST(house.proof().at("unexplained") == "0");
}

BOOST_AUTO_TEST_CASE(a_file_with_a_foreign_account_or_currency_is_refused_whole) {
  StatementHouse house(*OneServer::it, "DDDDSNDA");
  const auto ours = house.statement({{.amount = -5}});
  auto foreign = ours, cedis = ours;
  foreign.account = "SN0123456789";
  cedis.currency = *currency_from("GHS");
  const auto mt940 = [](const DayStatement& one) { return written_as(StatementFormat::mt940, one); };
  const auto camt = written_as(StatementFormat::camt053, ours);
  BOOST_TEST(house.upload(mt940(ours) + mt940(foreign)).text("code") == "unknown_account");
  BOOST_TEST(house.upload(mt940(cedis)).text("code") == "currency_mismatch");
  BOOST_TEST(house.upload(camt.substr(0, camt.size() - 30)).text("code") == "file_refused");
  BOOST_TEST(
      house.upload("<!DOCTYPE a [<!ENTITY b 'c'>]>" + camt.substr(camt.find("<Document"))).text("code") ==
      "file_refused");
  BOOST_TEST(house.upload("").text("code") == "missing_field");
  BOOST_TEST(house.read("/bank-statements?account=" + house.nostro).at("data").empty());
  BOOST_TEST(house.call("GET", "/accounts/" + house.nostro + "/proof").status == 404);
}

BOOST_AUTO_TEST_CASE(a_file_with_wrong_sums_is_kept_and_counts_only_when_two_people_accept_it) {
  StatementHouse house(*OneServer::it, "EEEESNDA");
  auto statement = house.statement(house.pay({900}));
  statement.closing_error = 1;
  const auto file = house.import(statement);
  BOOST_TEST(file.at("standing") == "faulty");
  BOOST_TEST(file.at("statements").at(0).at("balances_agree") == false);
  BOOST_TEST(house.matches("matched").empty());
  house.accept(file);
  const auto path = "/bank-statements/" + file.at("id").get<std::string>();
  BOOST_TEST(house.read(path).at("standing") == "evidence");
  BOOST_TEST(house.read(path + "/transactions").at("data").at(0).at("match").is_number());
  BOOST_TEST(house.proof().at("unexplained") == "1");
  BOOST_TEST(house.call("POST", path + "/withdraw").text("code") == "illegal_transition");
  BOOST_TEST(house.call("POST", path + "/accept", {{"reason", "again"}}).text("code") ==
             "illegal_transition");
}

BOOST_AUTO_TEST_CASE(a_withdrawn_file_leaves_no_match_and_no_break) {
  StatementHouse house(*OneServer::it, "FFFFSNDA");
  const auto lines = house.pay({100, 200});
  house.import(house.statement({lines[0]}));
  const auto wrong = house.import(
      house.statement({lines[1], {.amount = -77, .name = "Garage"}}, 1, StatementHouse::funds - 100));
  BOOST_TEST(house.kinds_of_breaks() == "unknown_to_us 1");
  const auto gone = house.call("POST", "/bank-statements/" + wrong.at("id").get<std::string>() + "/withdraw");
  BOOST_TEST(gone.text("standing") == "withdrawn", gone.body);
  BOOST_TEST(house.kinds_of_breaks() == "");
  BOOST_TEST(house.proof().at("not_at_bank") == "-200");
  house.import(house.statement({lines[1]}, 1, StatementHouse::funds - 100));
  BOOST_TEST(house.proof().at("entry_count") == 0);
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(a_saved_mapping_reads_the_next_sheet_of_that_bank) {
  StatementHouse house(*OneServer::it, "GGGGSNDA");
  const auto lines = house.pay({1'500, 2'500});
  const auto import = [&](const BookedLine& line, const std::string& flags) {
    const auto file = house.it.folder() / "sheet.csv";
    std::ofstream(file) << "Quand;Combien;Notre code\n"
                        << to_string(StatementHouse::day()) << ';' << line.amount << ';' << line.reference
                        << '\n';
    return run_settlectl(house.it,
                         "statement import " + file.string() + " --account " + house.nostro + flags);
  };
  BOOST_TEST(import(lines[0], "").code == 65);
  const auto saved = import(lines[0],
                            " --column date=Quand --column amount=Combien --column 'reference=Notre code' "
                            "--save-mapping GGGGSNDA");
  BOOST_TEST(saved.code == 0, saved.out);
  const auto next = import(lines[1], "");
  BOOST_TEST(next.code == 0, next.out);
  BOOST_TEST(house.matches("matched").size() == 2);
}

BOOST_AUTO_TEST_CASE(the_bank_gives_its_statement_and_reads_a_file_for_us) {
  StatementHouse house(*OneServer::it, "HHHHSNDA");
  const auto lines = house.pay({300, 400});
  const json deposit{
      {"id", "h"}, {"account", house.number()}, {"amount", std::to_string(StatementHouse::funds)}};
  BOOST_REQUIRE(Http(house.it.sandbox_url()).post("/sandbox/statement-lines", deposit.dump()).status == 204);
  const auto fetch = [&](int day) {
    return house.call("POST", "/bank-statements/fetch",
                      {{"account", house.nostro}, {"date", to_string(StatementHouse::day(day))}});
  };
  const auto fetched = fetch(0);
  BOOST_REQUIRE_MESSAGE(fetched.status == 201, fetched.body);
  BOOST_TEST(fetched.text("standing") == "evidence");
  BOOST_TEST(house.matches("matched").size() == 3);
  BOOST_TEST(fetch(0).replayed());
  BOOST_TEST(fetch(2).text("code") == "not_found");

  // What one key has sent is no evidence, whoever reads it.
  const auto own =
      Http(house.it.sandbox_url()).get("/sandbox/statements?faults=charge&account=" + house.number());
  const auto read = house.upload(own.body, "?read_by_bank=true&account=" + house.nostro);
  BOOST_TEST(read.text("standing") == "unconfirmed", read.body);
  BOOST_TEST(read.text("repeated") == "3");
  BOOST_TEST(house.kinds_of_breaks() == "bank_charge 1");
}

BOOST_AUTO_TEST_CASE(a_kill_while_importing_or_matching_loses_nothing_and_doubles_nothing) {
  Settled settled;
  settled.start();
  StatementHouse house(settled, "KKKKSNDA");
  std::int64_t opening = StatementHouse::funds;
  int day = 0;
  for (const std::string place :
       {"in_statement_import", "in_statement_matching", "after_statement_matching"}) {
    auto statement = house.statement(house.pay({10 + day, 20 + day}), day, opening);
    statement.lines.push_back({.amount = -999, .bank_reference = place, .name = "Garage"});
    opening = statement.closing();
    settled.end_in_order();
    // A start compares the accounts that have statements, and so passes the places of matching once.
    settled.arm(place + (day++ == 0 ? ":kill" : ":kill@2"));
    settled.start();
    const auto bytes = written_as(StatementFormat::camt053, statement);
    BOOST_TEST(house.upload(bytes).status == 0, place);
    BOOST_TEST(settled.await_end() == -SIGKILL);
    settled.arm("");
    settled.start();
    const auto again = house.upload(bytes);
    BOOST_TEST(again.status == (day == 1 ? 201 : 200), place << again.body);
    BOOST_TEST(again.text("reports/0/unmatched_lines") == std::to_string(day));
    BOOST_TEST(again.text("reports/0/unmatched_entries") == "0");
    BOOST_TEST(again.text("reports/0/unexplained") == "0");
    BOOST_TEST(house.kinds_of_breaks() == "unknown_to_us " + std::to_string(day));
  }
  house.books_are_right();
  settled.end_in_order();
}

BOOST_AUTO_TEST_SUITE_END()
