// `settlectl status` is the monitor of a house without Prometheus: it must hide nothing that waits for
// people.
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"
#include "tests/sandbox/temp_dir.hpp"
#include "text/time.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>
#include <pqxx/pqxx>

#include <algorithm>
#include <chrono>
#include <fstream>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(status_test)

namespace {
struct House {
  House() {
    it.start();
    vostro = open_account(it, "vostro", "ABIDCIAB", "XOF", "1000");
    open_account(it, "nostro", "DAKRSNDA", "XOF", "1000");
  }
  std::string written(const std::string& name, const std::string& content) const {
    std::ofstream(folder.path() / name) << content;
    return (folder.path() / name).string();
  }
  std::string shows(const std::string& command, int code, const std::vector<std::string>& words) const {
    const auto ran = run_settlectl(it, command);
    BOOST_TEST(ran.code == code, command << " ended with " << ran.code << ": " << ran.out);
    for (const auto& one : words)
      BOOST_TEST((ran.out.find(one) != std::string::npos), command << " lacks '" << one << "': " << ran.out);
    return ran.out;
  }
  std::string made(const std::string& path, const std::string& body, const std::string& key = "") const {
    const auto reply = it.http().post(path, body, key);
    BOOST_REQUIRE_MESSAGE(reply.status / 100 == 2, path << ": " << reply.body);
    return reply.text("id");
  }

  TempDir folder;
  Settled it{{"--config", written("settled.toml", "[limits]\nfunding_alone_max = [\"XOF=5000\"]\n")}};
  std::string vostro;
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_funding_a_file_and_an_action_each_wait_for_a_signature, House) {
  shows("status", 0, {"ALL IS WELL", "No signature is missing."});

  shows("account fund " + vostro + " 6000 XOF --reference VIR-1", 0, {});
  shows("status", 1, {"NEEDS ATTENTION", "wait for approval: 1", "settlectl record approve funding VIR-1"});

  made("/api/v1/accounts", R"({"kind":"wallet","msisdn":"+221775550101","currency":"XOF"})");
  const auto file = written("salaries.csv", "msisdn,amount\n+221775550101,100\n");
  const auto job =
      nlohmann::json::parse(run_settlectl(it, "bulk send " + file + " --json --account " + vostro).out);
  shows("status", 1,
        {"wait for approval: 2", "salaries.csv", "settlectl bulk show " + job.at("id").get<std::string>()});

  const auto paid =
      made("/api/v1/settlements", order_body("rent", "ABIDCIAB", "DAKRSNDA", "100", "XOF"), "rent");
  await_all_final(it);
  const auto action = made("/api/v1/settlements/" + paid + "/compensate", R"({"reason":"came back"})");
  shows("status", 1, {"wait for approval: 3", "compensate " + action});
  shows("status --json", 1, {R"("signatures_missing":3)", R"("id":"funding/VIR-1")"});
}

BOOST_FIXTURE_TEST_CASE(an_open_break_needs_attention, House) {
  pqxx::connection db(it.database_url());
  pqxx::nontransaction(db).exec(
      "insert into breaks(subject_id, id, kind, connector, currency, amount) values (gen_random_uuid(), "
      "gen_random_uuid(), 'late_success', "
      "'sandbox', 'XOF', 100)");
  shows("status", 1, {"NEEDS ATTENTION", "Open breaks: 1"});
}

BOOST_FIXTURE_TEST_CASE(an_order_that_waits_for_its_window_is_shown_with_the_reason, House) {
  auto body = order_body("rent", "ABIDCIAB", "DAKRSNDA", "100", "XOF");
  const auto in_three_days = std::chrono::system_clock::now() + std::chrono::days(3);
  const auto day = rfc3339(std::chrono::system_clock::to_time_t(in_three_days) * 1'000'000).substr(0, 10);
  body.insert(body.size() - 1, R"(,"settlement_date":")" + day + '"');
  const auto id = made("/api/v1/settlements", body, "rent");
  const auto order = it.http().get("/api/v1/settlements/" + id);
  BOOST_REQUIRE_MESSAGE(order.text("waiting/for") == "window", order.body);
  shows("status", 0, {"ORDERS WAIT", id + " waits: " + order.text("waiting/detail")});
}

BOOST_FIXTURE_TEST_CASE(detailed_health_has_the_clock, House) {
  const auto items = it.http().get("/api/v1/health/detailed").json().at("items");
  const auto clock =
      std::find_if(items.begin(), items.end(), [](const auto& one) { return one.at("name") == "clock"; });
  BOOST_REQUIRE_MESSAGE(clock != items.end(), items.dump());
  BOOST_TEST(clock->at("ok").get<bool>());
  BOOST_TEST(clock->at("detail").get<std::string>().ends_with(" the database"));
}

BOOST_AUTO_TEST_SUITE_END()
