// A bank falls silent at night. The person on duty sees one incident, holds the bank, and releases it when it
// is back: every order is paid once.
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <csignal>
#include <sstream>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

namespace outage_test {
struct Night {
  Night() {
    settled.start();
    open_account(settled, "vostro", "ABIDCIAB", "XOF", "1000000");
    open_account(settled, "nostro", "DAKRSNDA", "XOF", "1000000");
  }
  json bank() {
    const auto reply = settled.http().get("/api/v1/connectors/sandbox");
    BOOST_REQUIRE_MESSAGE(reply.status == 200, reply.body);
    return reply.json();
  }
  Reply use(const std::string& lever, const std::string& reason) {
    return settled.http().post("/api/v1/connectors/sandbox/" + lever, json{{"reason", reason}}.dump());
  }
  bool state_is(const char* state) { return bank().at("state") == state; }
  void send(const std::string& name, int n) {
    Load load(settled, orders(name, n, "ABIDCIAB", "DAKRSNDA", "1000"), 4);
    const auto& sent = load.finish();
    history.insert(history.end(), sent.begin(), sent.end());
  }
  /// Runs settlectl. Its output fits a terminal of 80 columns.
  std::string ctl(const std::string& arguments, int code = 0) {
    const auto [ended, out] = run_settlectl(settled, arguments);
    BOOST_TEST(ended == code, arguments << ": " << out);
    std::istringstream lines(out);
    for (std::string one; std::getline(lines, one);) BOOST_TEST(one.size() <= 80U, one);
    return out;
  }

  Settled settled;
  History history;
};
}  // namespace outage_test

BOOST_AUTO_TEST_SUITE(outage_test)

BOOST_FIXTURE_TEST_CASE(an_outage_is_seen_held_over_a_restart_and_ends_with_every_order_paid_once, Night) {
  send("before", 3);
  await_all_final(settled);
  BOOST_TEST(state_is("working"));

  settled.fault("drop_before", R"("rate":1,"op":"ANY")");
  send("silent", 12);
  BOOST_REQUIRE(eventually([&] { return state_is("silent") && bank().at("incident").is_string(); }));
  BOOST_TEST(bank().at("text").get<std::string>().starts_with("No answer from the bank since"));
  BOOST_TEST(eventually([&] {
    const auto now = bank();
    return now.at("in_doubt").at("count").get<int>() + now.at("waiting").at("count").get<int>() == 12;
  }));
  const std::string incident = bank().at("incident");
  BOOST_TEST(ctl("bank").find("silent since") != std::string::npos);

  BOOST_TEST(ctl("bank hold sandbox --reason 'the bank changes its servers'").find("held since") !=
             std::string::npos);
  const auto again = use("hold", "again");
  BOOST_TEST(again.status == 409);
  BOOST_TEST(again.text("code") == "already_held");
  ctl("bank incident note " + incident + " --text 'called the bank, case 7719'");
  BOOST_TEST(ctl("bank incident").find("case 7719") != std::string::npos);

  // The bank is back, but nobody has released it.
  settled.end(SIGKILL);
  settled.start();
  settled.clear_faults();
  BOOST_TEST(state_is("held"));
  BOOST_TEST(bank().at("hold").at("reason") == "the bank changes its servers");
  send("held", 5);
  BOOST_TEST(eventually([&] { return bank().at("in_doubt").at("count") == 0; }));
  BOOST_TEST(eventually([&] { return bank().at("waiting").at("count") == 17; }));
  BOOST_TEST(bank().at("waiting").at("first_fails_at").is_null());
  BOOST_TEST(bank().at("incident") == incident);

  // An order that has not left can be cancelled.
  const std::string unwanted = history.back().id;
  history.pop_back();
  BOOST_TEST(ctl("settlement cancel " + unwanted + " --reason 'sent twice'").find("ROLLED_BACK") !=
             std::string::npos);

  BOOST_TEST(use("release", "the bank is ready").status == 200);
  BOOST_TEST(use("release", "again").text("code") == "not_held");
  await_all_final(settled);
  for (const Sent& order : history)
    BOOST_TEST(settled.http().get("/api/v1/settlements/" + order.id).text("status") == "COMPLETED");
  BOOST_TEST(eventually([&] { return bank().at("incident").is_null(); }));
  const auto over = settled.http().get("/api/v1/incidents/" + incident);
  BOOST_TEST(over.text("state") == "closed");
  BOOST_TEST(settled.http().get("/api/v1/breaks?state=all").json().at("data").empty());
  std::vector<std::string> ids{unwanted};
  for (const Sent& order : history) ids.push_back(order.id);
  const auto verdict = settled.verify(ids);
  for (const auto& f : verdict.findings)
    BOOST_ERROR(f.check << ' ' << f.subject << ": " << f.expected << " / " << f.found);
  settled.end_in_order();
}

BOOST_FIXTURE_TEST_CASE(a_bank_that_refuses_our_key_is_shown_as_that_and_no_payment_fails, Night) {
  BOOST_TEST(ctl("bank").find("working") == std::string::npos);  // it has not been asked yet
  settled.fault("error", R"("rate":1,"op":"ANY","status":401)");
  const auto checked = ctl("bank check sandbox");
  BOOST_TEST(checked.find("locked_out") != std::string::npos, checked);
  BOOST_TEST(checked.find("401") != std::string::npos, checked);
  send("refused", 8);
  BOOST_REQUIRE(
      eventually([&] { return bank().at("incident").is_string() && bank().at("breaker") == "OPEN"; }));
  BOOST_TEST(state_is("locked_out"));
  BOOST_TEST(ctl("bank incident").find("401") != std::string::npos);
  BOOST_TEST(run_settlectl(settled, "status").out.find("401") != std::string::npos);
  BOOST_TEST(settled.http().get("/api/v1/health/detailed").body.find("HTTP 401") != std::string::npos);
  settled.clear_faults();
  await_all_final(settled);
  for (const Sent& order : history)
    BOOST_TEST(settled.http().get("/api/v1/settlements/" + order.id).text("status") == "COMPLETED");
  BOOST_TEST(eventually([&] { return state_is("working"); }));
}

BOOST_FIXTURE_TEST_CASE(a_bank_that_takes_no_payment_is_named_and_other_banks_are_paid, Night) {
  open_account(settled, "nostro", "LOMETGLO", "XOF", "1000000");
  settled.fault("error", R"("rate":1,"status":429,"bank":"DAKRSNDA")");
  send("stalled", 12);
  BOOST_REQUIRE(eventually([&] { return state_is("not_paying"); }));
  Load other(settled, orders("other", 5, "ABIDCIAB", "LOMETGLO", "1000"), 1);
  for (const Sent& order : other.finish())
    BOOST_TEST(eventually(
        [&] { return settled.http().get("/api/v1/settlements/" + order.id).text("status") == "COMPLETED"; }));
  BOOST_TEST(state_is("not_paying"));
  BOOST_TEST(bank().at("unpaid_banks") == json::array({"DAKRSNDA"}));
  settled.clear_faults();
  await_all_final(settled);
  BOOST_TEST(eventually([&] { return state_is("working"); }));
}

BOOST_FIXTURE_TEST_CASE(two_people_end_the_doubts_of_a_bank_with_one_list, Night) {
  settled.fault("drop_answer", R"("rate":1,"op":"ANY")");
  send("lost", 4);
  BOOST_REQUIRE(eventually([&] { return bank().at("in_doubt").at("count") == 4; }));
  ctl("doubt resolve-all --connector sandbox --outcome executed --reason 'statement, page 3'");
  const auto actions = settled.http().get("/api/v1/actions").json().at("data");
  BOOST_REQUIRE(actions.size() == 1U);
  BOOST_TEST(actions[0].at("settlements").size() == 4U);
  const std::string id = actions[0].at("id"), digest = actions[0].at("digest");
  BOOST_TEST(ctl("action approve " + id + " --as-approver --digest " + digest).find("4 payments") !=
             std::string::npos);
  await_all_final(settled);
  for (const Sent& order : history)
    BOOST_TEST(settled.http().get("/api/v1/settlements/" + order.id).text("status") == "COMPLETED");
}

BOOST_AUTO_TEST_SUITE_END()
