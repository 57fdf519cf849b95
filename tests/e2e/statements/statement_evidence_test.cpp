// What a statement proves. One key must not make money with a file.
#include "tests/e2e/statements/statement_house_impl.hpp"
#include "tests/sandbox/temp_dir.hpp"

#include <csignal>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

BOOST_AUTO_TEST_SUITE(statement_evidence_test, *boost::unit_test::fixture<OneServer>())

BOOST_AUTO_TEST_CASE(only_a_whole_booked_line_of_an_accepted_file_ends_a_doubt) {
  StatementHouse house(*OneServer::it, "AAAAMLBA");
  house.it.fault("drop_answer", R"("rate":1,"op":"SEND","bank":"AAAAMLBA")");
  house.it.fault("error", R"("rate":1,"op":"INQUIRY","status":500,"bank":"AAAAMLBA")");
  const auto ids = house.order({100, 200, 300, 400});
  for (const auto& id : ids) BOOST_REQUIRE(eventually([&] { return house.status_of(id) == "CONFIRMING"; }));
  auto other_amount = house.line_of(ids[1]), taken_back = house.line_of(ids[2]);
  other_amount.amount -= 1;
  taken_back = {300, taken_back.reference, "R1", "", "", "", "", BookedLine::Kind::reversal};
  auto paid = house.line_of(ids[0]);
  paid.text = "FRAIS DE SCOLARITE";  // no charge of the bank
  const auto file = house.import(house.statement({paid, other_amount, house.line_of(ids[2]), taken_back}));
  BOOST_TEST(house.status_of(ids[0]) == "CONFIRMING");

  house.accept(file);
  BOOST_TEST(house.status_of(ids[0]) == "COMPLETED");
  BOOST_TEST(house.read("/settlements/" + ids[0] + "/timeline").dump().find("statement.shows_payment") !=
             std::string::npos);
  // The last one is only absent.
  for (const auto& id : {ids[1], ids[2], ids[3]}) BOOST_TEST(house.status_of(id) == "CONFIRMING");
  BOOST_TEST(house.proof().at("unexplained") == "0");

  for (const json& match : house.matches("matched"))
    if (match.at("reason") == "reversed") house.call("POST", "/matches/" + match.at("id").dump() + "/undo");
  BOOST_TEST(house.matches("undone").size() == 1);
  BOOST_TEST(house.status_of(ids[2]) == "CONFIRMING");
  house.it.clear_faults();
  await_all_final(house.it);
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(a_credit_funds_the_account_that_it_names_by_an_approved_rule_or_by_two_people) {
  StatementHouse house(*OneServer::it, "BBBBMLBA");
  const auto rule = "reconciliation_rule/" + house.nostro;
  BOOST_REQUIRE(house.call("PUT", "/records/" + rule, {{"value", {{"fund_max", "5000"}}}}).status == 202);
  house.approve(rule);
  const auto credit = [&](std::int64_t amount, const char* reference) {
    return BookedLine{amount, reference, reference, "Banque Lagune", "", "", "Provision " + house.vostro};
  };
  const auto file = house.import(house.statement({credit(5'000, "VIR-1001"), credit(5'001, "VIR-1002")}),
                                 StatementFormat::camt053);
  BOOST_TEST(house.balance_of(house.vostro) == "90000000");
  BOOST_TEST(house.kinds_of_breaks() == "unknown_to_us 2");

  house.accept(file);
  house.compare();
  BOOST_TEST(house.balance_of(house.vostro) == "90005000");
  const auto left = house.breaks();
  BOOST_REQUIRE_MESSAGE(left.size() == 1, left);
  BOOST_TEST(left[0].at("book_to_account") == house.vostro);
  const std::string id = left[0].at("id");
  BOOST_TEST(house.call("POST", "/breaks/" + id + "/close", {{"reason", "their advice"}}).status == 202);
  BOOST_TEST(house.balance_of(house.vostro) == "90005000");
  house.approve("break_closing/" + id);
  BOOST_TEST(house.compare().at("unmatched_lines") == 0);
  BOOST_TEST(house.balance_of(house.vostro) == "90010001");
  BOOST_TEST(house.balance_of(house.nostro) == "90010001");

  // The same money, reported by hand as well.
  const auto again =
      house.it.http().post("/api/v1/accounts/" + house.vostro + "/fund",
                           R"({"amount":"5000","currency":"XOF","reference":"VIR-1001"})", "again");
  BOOST_TEST(again.text("code") == "reference_exists", again.body);
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(one_key_cannot_make_a_rule_fund_what_was_booked_or_taken_back) {
  StatementHouse house(*OneServer::it, "EEEEMLBA");
  const auto book_to_suspense = [&](const char* amount, const char* kind) {
    for (const json& open : house.breaks()) {
      if (open.at("amount") != amount || open.at("kind") != kind) continue;
      const std::string id = open.at("id");
      house.call("POST", "/breaks/" + id + "/close", {{"reason", "not theirs"}, {"book_to", "suspense"}});
      house.approve("break_closing/" + id);
    }
    house.compare();
  };
  const auto text = "Provision " + house.vostro;
  const auto day =
      house.statement({{.amount = 700, .bank_reference = "A", .text = text},
                       {.amount = 900, .bank_reference = "B", .text = text},
                       {.amount = -900, .bank_reference = "C", .kind = BookedLine::Kind::reversal}});
  const auto first = house.import(day);
  book_to_suspense("700", "unknown_to_us");
  BOOST_TEST(
      house.call("POST", "/bank-statements/" + first.at("id").get<std::string>() + "/withdraw").status ==
      409);
  house.accept(first);
  const auto rule = "reconciliation_rule/" + house.nostro;
  house.call("PUT", "/records/" + rule, {{"value", {{"fund_max", "5000"}}}});
  house.approve(rule);

  // A line of one's own does not cancel the bank's reversal, and its balance is not the bank's.
  auto forged = house.statement({{.amount = 900, .bank_reference = "D", .text = "x"}}, 0, day.closing());
  house.import(forged);
  const auto proof = house.proof();
  BOOST_TEST(proof.at("unexplained") == "-900");
  const json both{proof.at("lines").at(1).at("id"), proof.at("lines").at(2).at("id")};
  BOOST_TEST(house.call("POST", "/matches", {{"account", house.nostro}, {"lines", both}}).status == 422);

  book_to_suspense("900", "returned");
  for (const json& match : house.matches("matched"))
    if (match.at("amount") == "700") house.call("POST", "/matches/" + match.at("id").dump() + "/undo");
  BOOST_TEST(house.matches("undone").size() == 1);
  BOOST_TEST(house.balance_of(house.vostro) == "90000000");
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(a_returned_payment_stays_in_doubt_if_its_return_is_a_sum_or_was_matched_by_hand) {
  StatementHouse house(*OneServer::it, "FFFFMLBA");
  house.it.fault("drop_answer", R"("rate":1,"op":"SEND","bank":"FFFFMLBA")");
  house.it.fault("error", R"("rate":1,"op":"INQUIRY","status":500,"bank":"FFFFMLBA")");
  const auto ids = house.order({100, 200, 1'000, 400});
  std::vector<BookedLine> lines;
  for (const auto& id : ids) {
    BOOST_REQUIRE(eventually([&] { return house.status_of(id) == "CONFIRMING"; }));
    lines.push_back(house.line_of(id));
  }
  house.import(house.statement({{.amount = 1'000}, {.amount = -999}, {.amount = -1}}),
               StatementFormat::mt942);
  json own = json::array();
  const auto proof = house.proof();
  for (const json& line : proof.at("lines")) own.push_back(line.at("id"));
  const auto hidden = house.call("POST", "/matches", {{"account", house.nostro}, {"lines", own}});
  BOOST_REQUIRE_MESSAGE(hidden.status < 300, hidden.body);

  lines.push_back(
      {.amount = 300, .bank_reference = "R1", .text = lines[0].reference + ' ' + lines[1].reference});
  lines.push_back({.amount = 1'000, .reference = lines[2].reference, .bank_reference = "R2"});
  house.accept(house.import(house.statement(lines)));
  for (const auto& id : {ids[0], ids[1], ids[2]}) BOOST_TEST(house.status_of(id) == "CONFIRMING");
  BOOST_TEST(house.status_of(ids[3]) == "COMPLETED");
  for (const json& match : house.matches("matched")) BOOST_TEST(match.at("reason") != "by_hand");
  house.it.clear_faults();
  await_all_final(house.it);
}

BOOST_AUTO_TEST_CASE(a_report_during_the_day_does_not_make_a_rule_fund_a_reversed_or_a_funded_credit) {
  StatementHouse house(*OneServer::it, "GGGGMLBA");
  const auto text = "Provision " + house.vostro;
  house.import(house.statement({{.amount = -900}, {.amount = 700, .bank_reference = "DAY-1", .text = text}}),
               StatementFormat::mt942);
  for (const json& open : house.breaks()) {
    if (open.at("amount") != "700") continue;
    const std::string id = open.at("id");
    house.call("POST", "/breaks/" + id + "/close", {{"reason", "their advice"}});
    house.approve("break_closing/" + id);
  }
  BOOST_REQUIRE(house.balance_of(house.vostro) == "90000700");
  const auto rule = "reconciliation_rule/" + house.nostro;
  house.call("PUT", "/records/" + rule, {{"value", {{"fund_max", "5000"}}}});
  house.approve(rule);

  house.accept(house.import(
      house.statement({{.amount = 700, .bank_reference = "FINAL-1", .text = text},
                       {.amount = 900, .bank_reference = "FINAL-2", .text = text},
                       {.amount = -900, .bank_reference = "FINAL-3", .kind = BookedLine::Kind::reversal},
                       {.amount = 50, .bank_reference = "FINAL-4", .text = text}})));
  house.compare();
  BOOST_TEST(house.balance_of(house.vostro) == "90000750");
}

BOOST_AUTO_TEST_CASE(a_day_that_the_bank_issues_again_under_a_new_number_counts_once) {
  StatementHouse house(*OneServer::it, "HHHHMLBA");
  const auto lines = house.pay({100, 200});
  house.import(house.statement({lines[0]}));
  auto again = written_as(StatementFormat::mt940, house.statement(lines));
  char& digit = again.at(again.find(":28C:") + 5);
  digit = digit == '9' ? '8' : '9';
  BOOST_TEST(house.upload(again).text("repeated") == "1");
  BOOST_TEST(house.kinds_of_breaks() == "");
}

BOOST_AUTO_TEST_CASE(the_quorum_of_notice_and_evidence_waits_for_the_banks_line) {
  const TempDir folder;
  const auto config = folder.path() / "settled.toml";
  std::ofstream(config) << "[hub]\nquorum = \"notice_and_evidence\"\n";
  Settled settled({"--config", config.string()});
  settled.start();
  const StatementHouse house(settled, "CCCCMLBA");
  const auto id =
      Http(settled.sandbox_url())
          .post("/hub/sandbox/settlements",
                R"({"transfers":[{"from":"mtn-ci","to":"wave-sn","amount":"50000","currency":"XOF"}]})")
          .text("id");
  for (const char* who : {"mtn-ci", "wave-sn"}) {
    const json notice{
        {"participantId", who}, {"amount", 50'000}, {"currency", "XOF"}, {"reference", "RTGS-2026-001"}};
    BOOST_REQUIRE(settled.http().post("/external-settlement/" + id, notice.dump()).status == 201);
  }
  const auto file = house.import(
      house.statement({{.amount = 50'000, .reference = "RTGS-2026-001", .bank_reference = "IN"},
                       {.amount = -50'000, .reference = "RTGS-2026-001", .bank_reference = "OUT"}}));
  BOOST_TEST(house.read("/hub-settlements/" + id).at("quorum") == false);
  house.accept(file);
  BOOST_TEST(eventually([&] {
    return Http(settled.sandbox_url()).get("/hub/v2/settlements/" + id).text("state") == "SETTLED";
  }));
  house.compare();
  BOOST_TEST(house.kinds_of_breaks() == "");
  settled.end_in_order();
}

BOOST_AUTO_TEST_CASE(after_a_restored_backup_the_statement_shows_the_payments_that_were_lost) {
  Settled settled;
  settled.start();
  StatementHouse house(settled, "DDDDMLBA");
  auto lines = house.pay({100});
  settled.end_in_order();
  const auto database = (settled.folder() / "postgres").string(),
             backup = (settled.folder() / "backup").string();
  BOOST_REQUIRE(std::system(("cp -a " + database + ' ' + backup).c_str()) == 0);
  settled.start();
  for (const BookedLine& lost : house.pay({200, 300})) lines.push_back(lost);
  settled.end_in_order();
  std::filesystem::remove_all(database);
  std::filesystem::rename(backup, database);

  settled.start();
  const auto status = run_settlectl(settled, "status").out;
  BOOST_TEST((status.find("Import the banks' statements") != std::string::npos), status);
  BOOST_TEST(house.import(house.statement(lines)).at("reports").at(0).at("lost") == 2);
  BOOST_TEST(house.kinds_of_breaks() == "unknown_to_us 2");
  settled.end_in_order();
}

BOOST_AUTO_TEST_SUITE_END()
