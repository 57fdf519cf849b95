// Sheets at the server: other choices, lines that may be one, and files that were misread.
#include "tests/e2e/statements/statement_house_impl.hpp"

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

BOOST_AUTO_TEST_SUITE(statement_sheets_test, *boost::unit_test::fixture<OneServer>())

namespace {
struct SheetHouse : StatementHouse {
  explicit SheetHouse(const char* at_bank) : StatementHouse(*OneServer::it, at_bank) {
    const auto rule = "reconciliation_rule/" + nostro;
    BOOST_REQUIRE(call("PUT", "/records/" + rule, {{"value", {{"fund_max", "9000"}}}}).status == 202);
    approve(rule);
  }

  /// Each row begins with today's date. "@" is the vostro.
  std::string sheet(const std::string& titles, const std::vector<std::string>& rows) const {
    auto text = "Date;" + titles + '\n';
    for (const std::string& row : rows) text += to_string(day()) + ';' + row + '\n';
    for (auto at = text.find('@'); at != text.npos; at = text.find('@')) text.replace(at, 1, vostro);
    return text;
  }
  Reply send(const std::string& bytes, const std::string& choices = "") const {
    return upload(bytes, "?account=" + nostro + choices);
  }
  json accepted(const std::string& bytes, const std::string& choices = "") const {
    const auto reply = send(bytes, choices);
    BOOST_REQUIRE_MESSAGE(reply.status == 201, reply.body);
    accept(reply.json());
    return reply.json();
  }
  void retract(const json& file) const {
    const std::string id = file.at("id");
    BOOST_REQUIRE(call("POST", "/bank-statements/" + id + "/retract", {{"reason", "misread"}}).status == 202);
    BOOST_TEST(read("/bank-statements/" + id).at("standing") == "evidence");
    approve("statement_retraction/" + id);
    call("POST", "/reconciliations", {{"account", nostro}});
    BOOST_TEST(read("/bank-statements/" + id).at("standing") == "withdrawn");
  }
  void book_as_proposed(const json& open) const { book(open, {{"reason", "as proposed"}}); }
  void book(const json& open, const json& how) const {
    const std::string id = open.at("id");
    BOOST_REQUIRE(call("POST", "/breaks/" + id + "/close", how).status == 202);
    approve("break_closing/" + id);
    call("POST", "/reconciliations", {{"account", nostro}});
  }
  std::int64_t funded() const { return std::stoll(balance_of(vostro)) - funds; }
};
}  // namespace

BOOST_AUTO_TEST_CASE(other_choices_for_known_bytes_are_obeyed_until_the_file_is_evidence) {
  const SheetHouse house("AAAANENI");
  const auto bytes = house.sheet("Libellé;Montant;Agence", {"Retrait;700;Plateau"}) + ";Total;700;\n";
  BOOST_TEST(house.send(bytes).text("code") == "file_refused");
  const auto first = house.send(bytes, "&all_rows=in&rows=3%3Dtotal");
  BOOST_TEST(first.text("statements/0/credits") == "700", first.body);
  BOOST_TEST(first.text("warnings") == "1");
  BOOST_TEST(house.send(bytes, "&all_rows=in").replayed());

  const auto second = house.accepted(bytes, "&all_rows=out&rows=3%3Dtotal");
  BOOST_TEST(second.at("replaces") == first.text("id"));
  BOOST_TEST(house.read("/bank-statements/" + first.text("id")).at("standing") == "withdrawn");
  BOOST_TEST(house.proof().at("not_in_books") == "-700");
  const auto signed_text =
      house.read("/records/statement_acceptance/" + second.at("id").get<std::string>()).dump();
  for (const char* fact : {"credits 0 XOF (0), debits 700 XOF (1)", "Agence", "3 total", "all_rows"})
    BOOST_TEST(signed_text.find(fact) != std::string::npos, fact << signed_text);

  BOOST_TEST(house.send(bytes).replayed());
  const auto late = house.send(bytes, "&all_rows=in");
  BOOST_TEST(late.status == 409);
  BOOST_TEST(late.body.find("/retract") != std::string::npos, late.body);
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(a_second_line_that_may_be_the_first_funds_nothing_and_opens_a_break) {
  const SheetHouse house("BBBBNENI");
  const auto morning = house.send(house.sheet("Libellé;Montant", {"Depot @;500", "Frais;-1"}));
  const auto evening = house.accepted(house.sheet("Libellé;Montant", {"Depot @;500", "Frais;-2"}));
  BOOST_TEST(evening.at("repeated") == 0);
  BOOST_TEST(house.funded() == 0);
  house.accept(morning.json());
  BOOST_TEST(house.funded() == 500);
  BOOST_TEST(house.kinds_of_breaks() == "bank_charge 2, unknown_to_us 1");
  BOOST_TEST(house.breaks().dump().find("again: ask the bank") != std::string::npos);
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(a_sum_of_the_day_and_its_parts_are_one_fact_in_either_order) {
  for (const auto* bank : {"CCCCNENI", "DDDDNENI"}) {
    SheetHouse house(bank);
    const auto lines = house.pay({300, 400});
    const auto sum = house.statement(
        {{.amount = -700, .bank_reference = "LOT1", .text = lines[0].reference + ' ' + lines[1].reference}});
    if (bank[0] == 'C') house.import(sum, StatementFormat::camt052);
    const auto singly = house.import(house.statement(lines), StatementFormat::camt053);
    if (bank[0] == 'D') house.import(sum, StatementFormat::camt052);
    for (const bool is_accepted : {false, true}) {
      if (is_accepted) house.accept(singly);
      BOOST_TEST(house.kinds_of_breaks() == "", bank << is_accepted);
      BOOST_TEST(house.proof().at("unexplained") == "0");
      BOOST_TEST(house.proof().at("entry_count") == 0);
    }
    house.books_are_right();
  }
}

BOOST_AUTO_TEST_CASE(a_sum_and_its_parts_in_a_sheet_count_once_in_whatever_order_they_are_accepted) {
  for (const auto* bank : {"LLLLNENI", "MMMMNENI"}) {
    const SheetHouse house(bank);
    const auto row = [](const std::string& cells, int moved) {
      return cells + ';' + std::to_string(SheetHouse::funds + moved);
    };
    const auto parts =
        house
            .send(house.sheet("Libellé;Montant;Solde",
                              {row("Depot @;500", 500), row("Depot @;300", 800), row("Loyer;-5", 795)}))
            .json();
    const auto sum = house.import(
        house.statement({{.amount = 800, .text = "REMISE " + house.vostro}, {.amount = -5, .text = "Loyer"}}),
        StatementFormat::camt053);
    house.accept(bank[0] == 'L' ? parts : sum);
    house.accept(bank[0] == 'L' ? sum : parts);
    BOOST_TEST(house.funded() == 800, bank);
    BOOST_TEST(house.kinds_of_breaks() == "unknown_to_us 1", bank << house.breaks());
    BOOST_TEST(house.proof().at("unexplained") == "0");
    house.books_are_right();
  }
}

BOOST_AUTO_TEST_CASE(money_that_another_file_has_in_another_form_funds_nothing_even_as_proposed) {
  SheetHouse house("RRRRNENI");
  house.accepted(
      house.sheet("Transaction ID;Libellé;Montant", {"T_400001;Depot @;500", "T_400002;Depot @;700"}),
      "&all_rows=in");
  house.accepted(house.sheet("Libellé;Débit;Crédit", {"Collectes du jour @;;1200"}));
  house.accept(house.import(
      house.statement({{.amount = 495, .bank_reference = "B400003", .text = "Net " + house.vostro}}),
      StatementFormat::camt054));
  BOOST_REQUIRE(house.kinds_of_breaks() == "unknown_to_us 2");
  for (const json& open : house.breaks()) house.book_as_proposed(open);
  BOOST_TEST(house.funded() == 1200);
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(an_upload_does_not_replace_an_advised_line_that_the_final_statement_lacks) {
  SheetHouse house("SSSSNENI");
  const auto day =
      house.statement({{.amount = 500, .reference = "VIR-400004", .text = "Depot " + house.vostro}});
  house.accept(house.import(day, StatementFormat::camt054));
  house.accept(house.import(house.statement({}), StatementFormat::camt053));
  BOOST_REQUIRE(house.kinds_of_breaks() == "not_at_bank 1");
  const std::string upload = house.import(day).at("id");
  BOOST_TEST(house.kinds_of_breaks().starts_with("not_at_bank 1"));
  BOOST_REQUIRE(house.call("POST", "/bank-statements/" + upload + "/withdraw", json::object()).status == 200);
  BOOST_TEST(house.kinds_of_breaks() == "not_at_bank 1");
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(an_earlier_upload_vouches_for_an_advised_line_only_when_it_is_accepted) {
  for (const auto* bank : {"UUUUNENI", "VVVVNENI"}) {
    const SheetHouse house(bank);
    const auto day =
        house.statement({{.amount = 500, .reference = "VIR-400006", .text = "Depot " + house.vostro}});
    json upload;
    if (bank[0] == 'U') upload = house.import(day);
    house.accept(house.import(day, StatementFormat::camt054));
    if (bank[0] == 'V') upload = house.import(day);
    house.accept(house.import(house.statement({}), StatementFormat::camt053));
    BOOST_TEST(house.kinds_of_breaks().starts_with("not_at_bank 1"), bank);
    house.accept(upload);
    BOOST_TEST(house.kinds_of_breaks().find("not_at_bank") == std::string::npos, bank);
    BOOST_TEST(house.funded() == 500);
    house.books_are_right();
  }
}

BOOST_AUTO_TEST_CASE(a_failure_is_a_break_also_without_its_amount_and_after_a_person_has_undone_the_match) {
  const SheetHouse house("WWWWNENI");
  const std::string titles = "Transaction ID;Libellé;Montant;Statut";
  house.accepted(house.sheet(titles, {"T_600001;Depot @;800;Successful"}), "&all_rows=in");
  for (const json& match : house.matches("matched"))
    if (match.at("reason") == "booked")
      BOOST_REQUIRE(
          house.call("POST", "/matches/" + match.at("id").dump() + "/undo", json::object()).status == 200);
  BOOST_TEST(house.matches("undone").size() == 1U);
  house.accepted(house.sheet(titles, {"T_600001;Depot @;;Failed"}), "&all_rows=in");
  BOOST_TEST(house.kinds_of_breaks() == "not_at_bank 1");
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(the_proposals_give_the_right_amount_after_a_wrong_one_is_taken_back) {
  const SheetHouse house("TTTTNENI");
  const auto bytes = house.sheet("Transaction ID;Libellé;Montant;Frais", {"T_400005;Depot @;500;5"});
  house.retract(house.accepted(bytes, "&all_rows=in&fees=inside"));
  house.accepted(bytes, "&all_rows=in&fees=beside");
  BOOST_REQUIRE(house.kinds_of_breaks() == "not_at_bank 1, unknown_to_us 1");
  for (const json& open : house.breaks()) house.book_as_proposed(open);
  BOOST_TEST(house.funded() == 495);
  BOOST_TEST(house.kinds_of_breaks() == "");
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(a_second_export_of_a_day_without_balances_leaves_nothing_unexplained) {
  const SheetHouse house("NNNNNENI");
  const std::string titles = "Transaction ID;Libellé;Montant";
  house.accepted(house.sheet(titles, {"T_500001;Depot @;800"}), "&all_rows=in");
  house.send(house.sheet(titles, {"T_500002;Depot @;800"}), "&all_rows=in");
  BOOST_TEST(house.kinds_of_breaks() == "unknown_to_us 1");
}

BOOST_AUTO_TEST_CASE(a_funding_that_a_later_export_calls_failed_is_a_break_until_that_is_taken_back) {
  const SheetHouse house("OOOONENI");
  const std::string titles = "Transaction ID;Libellé;Montant;Statut";
  house.accepted(house.sheet(titles, {"T_600001;Depot @;800;Successful"}), "&all_rows=in");
  const auto later = house.send(house.sheet(titles, {"T_600001;Depot @;800;Failed"}), "&all_rows=in").json();
  BOOST_TEST(house.kinds_of_breaks() == "");
  house.accept(later);
  BOOST_REQUIRE(house.kinds_of_breaks() == "not_at_bank 1");
  BOOST_TEST(house.breaks().at(0).at("book_to_account") == house.vostro);
  const auto again = house.sheet(titles, {"T_600001;Depot @;800;OK"});
  const auto first_upload = house.send(again, "&all_rows=in").text("id");
  BOOST_REQUIRE(house.call("POST", "/bank-statements/" + first_upload + "/withdraw", json::object()).status ==
                200);
  const auto upload = house.send(again, "&all_rows=in").json();
  BOOST_TEST(house.kinds_of_breaks() == "not_at_bank 1");
  house.accept(upload);
  BOOST_TEST(house.kinds_of_breaks() == "not_at_bank 1");
  house.books_are_right();
  house.retract(upload);
  house.retract(later);
  BOOST_TEST(house.kinds_of_breaks() == "");
  BOOST_TEST(house.funded() == 800);
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(a_line_that_an_earlier_export_calls_failed_funds_nothing_and_a_second_try_does) {
  const SheetHouse house("QQQQNENI");
  const std::string titles = "Transaction ID;Référence;Libellé;Montant;Statut";
  house.accepted(
      house.sheet(titles, {"T_600001;F-770001;Depot @;800;Failed", "T_600002;F-770002;Depot @;50;Failed"}),
      "&all_rows=in");
  house.accepted(house.sheet(titles, {"T_600001;F-770001;Depot @;800;OK", "T_600003;F-770002;Depot @;50;OK"}),
                 "&all_rows=in");
  BOOST_TEST(house.funded() == 50);
  BOOST_REQUIRE(house.kinds_of_breaks() == "unknown_to_us 1");
  BOOST_TEST(house.breaks().dump().find("says that it has failed") != std::string::npos);
  BOOST_TEST(house.breaks().at(0).at("book_to_account") != house.vostro);
  house.book(house.breaks().at(0), {{"reason", "the bank confirms it"}, {"book_to", house.vostro}});
  BOOST_TEST(house.funded() == 850);
  BOOST_TEST(house.kinds_of_breaks() == "");
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(a_funding_from_a_misread_file_becomes_a_break_that_takes_it_back) {
  const SheetHouse house("EEEENENI");
  const auto bytes = house.sheet("Libellé;Montant", {"Transfert vers @;800"});
  const auto file = house.accepted(bytes, "&all_rows=in");
  BOOST_TEST(house.funded() == 800);
  house.retract(file);
  BOOST_REQUIRE(house.kinds_of_breaks() == "not_at_bank 1");
  house.books_are_right();

  // One person does not hide it by sending the same reading again.
  house.send(bytes, "&all_rows=in");
  BOOST_TEST(house.kinds_of_breaks().starts_with("not_at_bank 1"));
  house.accepted(bytes, "&all_rows=out");
  BOOST_TEST(house.kinds_of_breaks() == "not_at_bank 1, unknown_to_us 1");
  for (const json& open : house.breaks())
    if (open.at("kind") == "not_at_bank") house.book_as_proposed(open);
  BOOST_TEST(house.funded() == 0);
  BOOST_TEST(house.kinds_of_breaks() == "unknown_to_us 1");
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(the_right_reading_ends_the_break_of_a_right_funding_and_funds_nothing_again) {
  const SheetHouse house("FFFFNENI");
  const auto bytes =
      house.sheet("Transaction ID;Libellé;Montant;Note", {"T_900001;Depot @;800;a", "T_900002;Loyer;-5;b"});
  house.retract(house.accepted(bytes));
  BOOST_TEST(house.kinds_of_breaks() == "not_at_bank 1");
  house.accepted(bytes, "&counterparty_column=Note");
  BOOST_TEST(house.funded() == 800);
  BOOST_TEST(house.kinds_of_breaks() == "unknown_to_us 1");
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(a_payment_that_only_a_misread_row_has_proved_is_compensated) {
  SheetHouse house("GGGGNENI");
  const auto confirmed = house.pay({50}).at(0);
  house.it.fault("drop_before", R"("rate":1,"op":"SEND","bank":"GGGGNENI")");
  // A fault for one bank would miss the inquiries: the sandbox has never seen this payment, or its bank.
  house.it.fault("error", R"("rate":1,"op":"INQUIRY","status":500)");
  const auto id = house.order({300}).at(0);
  BOOST_REQUIRE(eventually([&] { return house.status_of(id) == "CONFIRMING"; }));
  const auto bytes = house.sheet("Reference;Montant;Statut",
                                 {confirmed.reference + ";-50;00", house.line_of(id).reference + ";-300;51"});
  const auto file = house.accepted(bytes, "&statuses=00%3Dbooked,51%3Dbooked");
  BOOST_TEST(house.status_of(id) == "COMPLETED");
  house.it.clear_faults();

  house.retract(file);
  const auto open = house.breaks();
  BOOST_REQUIRE_MESSAGE(open.size() == 1, open);
  BOOST_TEST(open[0].at("book_to_account") == house.vostro);
  const auto compensation = house.call("POST", "/breaks/" + open[0].at("id").get<std::string>() + "/close",
                                       {{"reason", "not paid"}});
  BOOST_TEST(house.funded() == -350);
  BOOST_TEST(compensation.body.find(open[0].at("id").get<std::string>()) != std::string::npos,
             compensation.body);
  const auto approved = house.call("POST", "/actions/" + compensation.text("id") + "/approve",
                                   {{"digest", compensation.text("digest")}}, house.second_key());
  BOOST_REQUIRE_MESSAGE(approved.status == 200, approved.body);
  BOOST_TEST(house.funded() == -50);
  house.accepted(bytes, "&statuses=00%3Dbooked,51%3Dfailed");
  BOOST_TEST(house.kinds_of_breaks() == "");
  house.books_are_right();

  // If evidence shows the debit after all, nobody waits for a return.
  house.accepted(house.sheet("Reference;Montant", {house.line_of(id).reference + ";-300"}));
  BOOST_REQUIRE_MESSAGE(house.kinds_of_breaks() == "not_at_bank 1", house.breaks());
  house.book_as_proposed(house.breaks().at(0));
  BOOST_TEST(house.funded() == -350);
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(a_funding_that_is_taken_back_stays_a_break_beside_a_line_for_another_account) {
  for (const auto& [bank, id] : {std::pair("HHHHNENI", "T_700001"), {"IIIINENI", "T_700002"}}) {
    const SheetHouse house(bank);
    const auto other = open_account(house.it, "vostro", std::string(bank, 4) + "TGLO", "XOF", "1");
    const std::string titles = "Transaction ID;Libellé;Montant";
    house.retract(house.accepted(house.sheet(titles, {"T_700001;Depot @;800"}), "&all_rows=in"));
    house.accepted(house.sheet(titles, {id + (";Depot " + other) + ";800"}), "&all_rows=in");
    BOOST_TEST(house.balance_of(other) == "801", id);
    BOOST_REQUIRE(house.kinds_of_breaks() == "not_at_bank 1");
    house.book_as_proposed(house.breaks().at(0));
    BOOST_TEST(house.funded() == 0);
    house.books_are_right();
  }
}

BOOST_AUTO_TEST_CASE(an_old_line_without_a_reference_finds_its_funding_again) {
  const SheetHouse house("JJJJNENI");
  const auto bytes =
      "Date;Libellé;Montant\n" + to_string(house.day(-16)) + ";Depot " + house.vostro + ";800\n";
  house.retract(house.accepted(bytes, "&all_rows=in"));
  house.accepted(bytes, "&all_rows=in");
  BOOST_TEST(house.kinds_of_breaks() == "");
  BOOST_TEST(house.funded() == 800);
  house.books_are_right();
}

BOOST_AUTO_TEST_CASE(a_compensation_that_waits_ends_when_evidence_shows_the_payment_again) {
  SheetHouse house("KKKKNENI");
  house.it.fault("drop_answer", R"("rate":1,"op":"SEND","bank":"KKKKNENI")");
  house.it.fault("error", R"("rate":1,"op":"INQUIRY","status":500,"bank":"KKKKNENI")");
  const auto id = house.order({300}).at(0);
  BOOST_REQUIRE(eventually([&] { return house.status_of(id) == "CONFIRMING"; }));
  const auto bytes = house.sheet("Reference;Montant", {house.line_of(id).reference + ";-300"});
  const auto file = house.accepted(bytes);
  house.it.clear_faults();
  house.retract(file);
  const std::string open = house.breaks().at(0).at("id");
  const auto compensation = house.call("POST", "/breaks/" + open + "/close", {{"reason", "not paid"}});
  BOOST_REQUIRE(compensation.status == 202);

  house.accepted(bytes);
  BOOST_TEST(house.kinds_of_breaks() == "");
  BOOST_TEST(house
                 .call("POST", "/actions/" + compensation.text("id") + "/approve",
                       {{"digest", compensation.text("digest")}}, house.second_key())
                 .status == 409);
  BOOST_TEST(house.funded() == -300);
  house.books_are_right();
}

BOOST_AUTO_TEST_SUITE_END()
