// What an operator does on the command line, with the exit codes that scripts rely on.
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"
#include "tests/sandbox/sandbox_process.hpp"
#include "tests/sandbox/temp_dir.hpp"
#include "text/time.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>

using namespace settled::tests;
using nlohmann::json;

namespace operators_test {
struct Running {
  Running() {
    it = std::make_unique<Settled>();
    it->start();
    vostro = open_account(*it, "vostro", "ABIDCIAB", "XOF", "1000000");
    open_account(*it, "vostro", "DAKRSNDA", "XOF", "1000");
    open_account(*it, "nostro", "DAKRSNDA", "XOF", "1000000");
  }
  ~Running() { it.reset(); }
  static inline std::unique_ptr<Settled> it;
  static inline std::string vostro;
};

Ran settlectl(const std::string& arguments, const Settled& settled = *Running::it) {
  return run_settlectl(settled, arguments);
}
/// The command ends so, and says that.
void check(const std::string& arguments, int code, const std::string& says,
           const Settled& settled = *Running::it) {
  const auto ran = settlectl(arguments, settled);
  BOOST_TEST(ran.code == code, arguments << " ended with " << ran.code << ": " << ran.out);
  BOOST_TEST(ran.out.find(says) != std::string::npos, arguments << " said " << ran.out);
}

std::string written(const std::string& name, const std::string& content) {
  const auto path = Running::it->folder() / name;
  std::ofstream(path) << content;
  return "'" + path.string() + "'";
}

/// One transfer whose header states these totals.
std::string pain001(const std::string& obligation, const std::string& day, const std::string& count = "1",
                    const std::string& sum = "700") {
  return R"(<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"><CstmrCdtTrfInitn>
<GrpHdr><MsgId>M</MsgId><NbOfTxs>)" +
         count + "</NbOfTxs><CtrlSum>" + sum + R"(</CtrlSum></GrpHdr>
<PmtInf><PmtInfId>P</PmtInfId><PmtMtd>TRF</PmtMtd><ReqdExctnDt><Dt>)" +
         day + R"(</Dt></ReqdExctnDt><DbtrAgt><FinInstnId><BICFI>ABIDCIAB</BICFI></FinInstnId></DbtrAgt>
<CdtTrfTxInf><PmtId><EndToEndId>)" +
         obligation + R"(</EndToEndId></PmtId><Amt><InstdAmt Ccy="XOF">700</InstdAmt></Amt>
<CdtrAgt><FinInstnId><BICFI>DAKRSNDA</BICFI></FinInstnId></CdtrAgt></CdtTrfTxInf></PmtInf>
</CstmrCdtTrfInitn></Document>)";
}

std::string order(const std::string& key, const std::string& more = "") {
  auto body = order_body(key, "ABIDCIAB", "DAKRSNDA", "1500", "XOF");
  if (!more.empty()) body.insert(body.size() - 1, "," + more);
  auto http = Running::it->http();
  const auto reply = http.post("/api/v1/settlements", body, key);
  BOOST_REQUIRE_MESSAGE(reply.status == 202, reply.body);
  return reply.text("id");
}
}  // namespace operators_test

BOOST_AUTO_TEST_SUITE(operators_test, *boost::unit_test::fixture<Running>())
BOOST_AUTO_TEST_SUITE(operators)

BOOST_AUTO_TEST_CASE(a_doubt_is_ended_on_the_command_line_by_two_people) {
  Running::it->fault("drop_answer", R"("rate":1,"op":"SEND")");
  Running::it->fault("error", R"("rate":1,"op":"INQUIRY","status":500)");
  const auto id = order("doubt");
  BOOST_REQUIRE(eventually([&] { return settlectl("doubt").out.find(id) != std::string::npos; }));
  check("account holds --settlement " + id, 0, "no word from");
  check("doubt approve " + id + " --as-approver", 65, "Nothing waits for approval");
  check("doubt resolve " + id + " --verdict perhaps --reason x", 65, "executed, not_executed");
  check("doubt resolve " + id + " --verdict executed", 64, "--reason is required");
  check("doubt resolve " + id + " --verdict executed --reason 'on the statement'", 0,
        "settlectl action approve act_");
  const auto listed = settlectl("action --json");
  BOOST_REQUIRE(listed.code == 0);
  const std::string digest = json::parse(listed.out).at("digest");
  // Without a terminal and without a digest nobody has read anything.
  check("doubt approve " + id + " --as-approver", 64, "on the statement");
  check("doubt approve " + id + " --digest " + digest, 77, "same_person");
  check("doubt approve " + id + " --as-approver --digest " + std::string(64, 'a'), 65, "digest_mismatch");
  check("doubt approve " + id + " --as-approver --digest " + digest, 0, "COMPLETED");
  check("doubt approve " + id + " --as-approver --digest " + digest, 65, "already_resolved");
  Running::it->clear_faults();
  await_all_final(*Running::it);
  check("doubt", 0, "No outcome is unknown");

  check("settlement compensate " + id + " --reason 'wrong bank'", 0, "Nothing has changed yet");
  const std::string back = json::parse(settlectl("action --json").out).at("digest");
  check("action approve " + id + " --as-approver --digest " + back, 0, "The money went back with jrn_");
  check("settlement compensate " + id + " --reason again", 65, "already_resolved");
  check("action --state all", 0, "wrong bank");
  check("verify", 0, "The books are right");
}

BOOST_AUTO_TEST_CASE(an_order_that_waits_is_seen_and_called_back) {
  auto body = order_body("queue", "ABIDCIAB", "DAKRSNDA", "900000000", "XOF");
  body.insert(body.size() - 1, R"(,"insufficient_funds":"queue")");
  auto http = Running::it->http();
  const auto id = http.post("/api/v1/settlements", body, "queue").text("id");
  check("status " + id, 2, "waits for liquidity");
  check("settlement cancel " + id, 64, "--reason");
  check("settlement cancel " + id + " --reason 'by mistake'", 0, "cancelled");
  check("status " + id, 1, "by mistake");
  check("settlement cancel " + id + " --reason again", 65, "already_resolved");
}

BOOST_AUTO_TEST_CASE(positions_are_netted_from_a_file_once) {
  const std::string columns = "obligation_id,from_bank,to_bank,amount,currency\n";
  const auto too_much = written("much.csv", columns + "N1,DAKRSNDA,ABIDCIAB,5000,XOF\n");
  check("settlement net " + too_much + " --dry-run", 1, "not feasible");
  check("settlement net " + too_much + " --dry-run --without DAKRSNDA", 1, "Without DAKRSNDA: feasible");
  check("settlement net " + too_much, 65, "netting_infeasible");
  const auto file =
      written("net.csv", columns + "N1,DAKRSNDA,ABIDCIAB,900,XOF\nN2,ABIDCIAB,DAKRSNDA,500,XOF\n");
  check("settlement net " + file + " --dry-run", 0, "feasible");
  check("settlement net " + file, 0, "booked at");
  check("settlement net " + file, 0, "not booked again");
  check("settlement net " + written("wrong.csv", columns + "N1,DAKRSNDA,ABIDCIAB,1.5,XOF\n"), 65,
        "refused as a whole");
  check("settlement net /nowhere", 65, "cannot be read");
  check("verify", 0, "The books are right");
}

BOOST_AUTO_TEST_CASE(a_file_of_a_day_that_is_over_is_settled_once_however_often_it_comes) {
  const auto file = written("late.xml", pain001("LATE-1", "2026-01-05"));
  const auto out = " --out '" + (Running::it->folder() / "late.csv").string() + "'";
  check("settlement send " + file + out, 0, "for a day that is past");
  check("settlement send " + file + out, 0, "1 completed");
  const auto listed = settlectl("settlement list --obligation LATE-1 --json").out;
  BOOST_TEST(std::count(listed.begin(), listed.end(), '\n') == 1, listed);
  // Who does not ask for it is refused: an API caller means the day that it names.
  auto body = order_body("LATE-2", "ABIDCIAB", "DAKRSNDA", "700", "XOF");
  body.insert(body.size() - 1, R"(,"settlement_date":"2026-01-05")");
  BOOST_TEST(Running::it->http().post("/api/v1/settlements", body, "late-2").text("code") == "date_past");
}

BOOST_AUTO_TEST_CASE(a_file_that_is_not_what_it_seems_is_refused_before_anything_is_sent) {
  const std::string out = " --out '" + (Running::it->folder() / "odd.csv").string() + "'";
  const auto day = "2026-01-05";
  for (const auto& wrong : {pain001("ODD-1", day, "2"), pain001("ODD-1", day, "1", "7000")})
    check("settlement send " + written("totals.xml", wrong) + out, 65, "--ignore-totals");
  BOOST_TEST(settlectl("settlement list --obligation ODD-1 --json").out.empty());
  check("settlement send --ignore-totals " + written("totals.xml", pain001("ODD-1", day, "2")) + out, 0,
        "warning: GrpHdr");
  check("settlement send " + written("cut.xml", "<Document><CstmrCdtTrfInitn>") + out, 65,
        "The file ends before its elements are closed");
  check("settlement send " + written("wide.csv", std::string("\xFF\xFEo\0b\0", 6)) + out, 65, "are: ob.");
  check("settlement send " + written("wide.xml", std::string("<\0?\0", 4)) + out, 65, "well-formed");
  check("settlement send '" + Running::it->folder().string() + "'" + out, 65, "is a folder");
  check("settlement list --limit -5", 64, "");
  check("server watch --count -1", 64, "");
}

BOOST_AUTO_TEST_CASE(a_result_that_has_no_place_is_refused_before_anything_is_sent) {
  const auto orders =
      "obligation_id,from_bank,to_bank,amount,currency\nNOPLACE-1,ABIDCIAB,DAKRSNDA,700,XOF\n";
  const auto file = written("noplace.csv", orders);
  const auto path = Running::it->folder() / "noplace.csv";
  check("settlement send " + file + " --out " + file, 73, "is the file of orders itself");
  check("settlement send " + file + " --out '" + (Running::it->folder() / "." / "noplace.csv").string() + "'",
        73, "is the file of orders itself");
  std::filesystem::create_hard_link(path, Running::it->folder() / "other.csv.part");
  check("settlement send " + file + " --out '" + (Running::it->folder() / "other.csv").string() + "'", 73,
        "is the file of orders itself");
  check("settlement send " + file + " --out /dev/full", 73, "is not a regular file");
  check("settlement send " + file + " --out '" + Running::it->folder().string() + "'", 73,
        "is not a regular file");
  check("settlement send " + file + " --out /nowhere/result.csv", 73, "Nothing was sent");
  BOOST_TEST(std::filesystem::is_character_file("/dev/full"));
  std::ifstream in(path);
  BOOST_TEST(std::string(std::istreambuf_iterator<char>(in), {}) == orders);
  check("settlement list --obligation NOPLACE-1", 0, "");
  BOOST_TEST(settlectl("settlement list --obligation NOPLACE-1 --json").out.empty());
}

BOOST_AUTO_TEST_CASE(rules_are_changed_while_the_service_runs) {
  const std::string window =
      R"({"name":"EVENING","currency":"GHS","zone":"Africa/Accra","weekdays":[1,2,3],"sessions":[)"
      R"({"opens":"18:00","closes":"22:00","cut_off":"21:00"}]})";
  check("calendar window set " + written("window.json", window), 0, "EVENING");
  check("calendar window", 0, "18:00");
  auto shut = json::parse(window);
  shut["sessions"][0]["closes"] = "17:00";
  check("calendar window set " + written("shut.json", shut.dump()), 65, "sessions/0/closes");
  check("calendar window remove EVENING", 0, "is removed");
  check("calendar window remove EVENING", 65, "not_found");
  check("calendar window next --currency XOF", 0, "Value date");
  const auto day_off =
      settled::rfc3339(settled::wall_time()).substr(0, 4) + "-12-24";  // the list begins with this year
  check("calendar add UEMOA " + day_off + " --title 'A day off'", 0, day_off);
  check("calendar --name UEMOA", 0, "A day off");
  check("calendar remove UEMOA " + day_off, 0, "no single holiday");
  check("calendar --name Mars", 65, "no calendar");
  const auto shown = settlectl("calendar show UEMOA --json");
  BOOST_REQUIRE(shown.code == 0);
  auto calendar = json::parse(shown.out);
  const auto rules = calendar.at("rules").size();
  calendar["rules"].push_back({{"name", "House day"}, {"kind", "fixed"}, {"month", 12}, {"day", 24}});
  check("calendar set UEMOA " + written("uemoa.json", calendar.dump()), 0, "House day");
  BOOST_TEST(json::parse(settlectl("calendar show UEMOA --json").out).at("rules").size() == rules + 1);
  check("calendar set House " + written("rules.json", calendar["rules"].dump()), 0, "House has");
  check("calendar list", 0, "House day");
  calendar["rules"].back()["day"] = 32;
  check("calendar set UEMOA " + written("wrong.json", calendar.dump()), 65, "/day");
  check("calendar set UEMOA " + written("empty.json", "{}"), 65, "no rules of a calendar");
  check("calendar set UEMOA nowhere.json", 65, "cannot be read");
  check("bank status set NIAMNENE --status suspended --name 'Banque du Fleuve'", 0, "suspended");
  check("bank status", 0, "Banque du Fleuve");
  check("bank status set NIAMNENE --status closed", 65, "active, suspended");
  const auto account = "account set " + Running::vostro;
  check(account + " --low 100 --high none", 0, "low threshold 100");
  check(account + " --close", 65, "balance");
  check(account, 64, "Nothing to change");
}

BOOST_AUTO_TEST_CASE(verify_compares_each_payment_with_its_own_bank_and_says_what_it_could_not_compare) {
  const TempDir folder;
  const SandboxProcess dakar(folder.path() / "bank", "a key of theirs");
  std::ofstream(folder.path() / "key") << "a key of theirs\n";
  std::ofstream(folder.path() / "settled.toml")
      << "[[connector]]\nname = \"DAKAR\"\nurl = \"" << dakar.url()
      << "\"\nkey_id = \"sandbox\"\nsecret = \"file:" << (folder.path() / "key").string()
      << "\"\nbanks = [\"DAKRSNDA\"]\n";
  Settled settled({"--config", (folder.path() / "settled.toml").string()});
  settled.start();
  open_account(settled, "vostro", "ABIDCIAB", "XOF", "1000000");
  open_account(settled, "nostro", "DAKRSNDA", "XOF", "1000000");
  open_account(settled, "nostro", "COTOBJBJ", "XOF", "1000000");
  Load to_dakar(settled, orders("dakar", 5, "ABIDCIAB", "DAKRSNDA", "1000"), 2);
  to_dakar.finish();
  Load to_cotonou(settled, orders("cotonou", 3, "ABIDCIAB", "COTOBJBJ", "1000"), 2);
  to_cotonou.finish();
  await_all_final(settled);

  check("verify", 0, "not compared: 5 via DAKAR (no log)", settled);
  check("verify", 0, "The books are right", settled);
  const auto all = settlectl("verify --json --bank-log DAKAR=" + dakar.url(), settled);
  BOOST_TEST(all.code == 0, all.out);
  const auto bank = json::parse(all.out).at("bank");
  BOOST_TEST(bank.at("executed_completed") == 8);
  BOOST_TEST(bank.at("not_compared").empty());
  // The wrong bank's log: it executed other payments.
  check("verify --bank-log DAKAR=" + settled.sandbox_url() + " --sandbox " + dakar.url(), 1, "Wrong: 16",
        settled);
  check("verify --bank-log DAKR=" + dakar.url(), 64, "Known: DAKAR, at_money, mtn_momo, sandbox", settled);
  check("verify --bank-log " + dakar.url(), 64, "CONNECTOR=URL", settled);
  settled.end_in_order();
}

BOOST_AUTO_TEST_CASE(orders_that_expired_are_sent_again_as_one_list_and_paid_once) {
  const TempDir folder;
  std::ofstream(folder.path() / "settled.toml") << "[settlement]\ntransaction_timeout_s = 1\n";
  Settled settled({"--config", (folder.path() / "settled.toml").string()});
  settled.start();
  open_account(settled, "vostro", "ABIDCIAB", "XOF", "1000000");
  open_account(settled, "nostro", "DAKRSNDA", "XOF", "1000000");
  const auto out = " --out " + (folder.path() / "again.csv").string();
  check("settlement retry", 0, "No order that has expired is left to send", settled);
  settled.fault("error", R"("rate":1,"op":"SEND","status":429)");
  Load turned_away(settled, orders("late", 2, "ABIDCIAB", "DAKRSNDA", "1000"), 1);
  turned_away.finish();
  await_all_final(settled);
  settled.clear_faults();
  check("settlement retry --dry-run", 0, "2 orders have expired. Nothing was sent.", settled);
  check("settlement retry --bank COTOBJBJ", 0, "No order that has expired is left to send", settled);
  check("settlement retry" + out, 64, "--yes", settled);
  check("settlement retry --yes" + out, 0, "2 orders · 2 completed", settled);
  check("settlement retry --yes" + out, 0, "2 expired orders were sent again already", settled);
  auto http = settled.http();
  BOOST_TEST(http.get("/api/v1/settlements?status=COMPLETED").json().at("data").size() == 2U);
}

BOOST_AUTO_TEST_CASE(the_service_tells_how_it_looks_after_itself) {
  check("server recovery", 0, "Done");
  check("server job", 0, "check_invariants");
  check("server job run check_invariants", 0, "the books are right");
  check("server job run dance", 65, "not_found");
  check("server invariants", 0, "All hold");
  check("break", 0, "");
  check("settlement held", 0, "No order is in review");
  check("--api-key nonsense settlement held", 77, "unauthorized");
  check("doubts", 64, "Did you mean \"doubt\"?");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
