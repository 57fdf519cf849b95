// Each kind of actor is killed in the real program, and its configured policy is obeyed.
#include "domain/supervision.hpp"
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"
#include "tests/sandbox/temp_dir.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <fstream>
#include <set>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(actors_test)

namespace {
/// Each actor is restarted once. After that it is parked if it can be; `ends` ends the process instead.
std::string strict_policies(const TempDir& folder, std::string_view ends) {
  const auto path = folder.path() / "settled.toml";
  std::ofstream file(path);
  // The bridge exists only with an address. Nothing can listen at this one.
  std::ofstream(folder.path() / "nats_url") << "nats://127.0.0.1:0";
  std::filesystem::permissions(folder.path() / "nats_url", std::filesystem::perms::owner_read);
  file << "[nats]\nurl = \"file:nats_url\"\n";
  for (std::size_t place = 0; place < actor_kind_count; ++place) {
    const auto kind = static_cast<ActorKind>(place);
    file << "[supervision." << to_string(kind) << "]\nrestarts_max = 1\nwindow_s = 3600\nthen = \""
         << (can_be_parked(kind) && to_string(kind) != ends ? "park" : "exit") << "\"\n";
  }
  return path.string();
}

struct Supervised {
  explicit Supervised(std::string_view ends = {}) : it({"--config", strict_policies(folder, ends)}) {
    it.start();
    open_account(it, "vostro", "ABIDCIAB", "XOF", "100000");
    open_account(it, "nostro", "DAKRSNDA", "XOF", "100000");
  }
  /// Null while the front is away.
  nlohmann::json actor(const std::string& name) const {
    const auto reply = it.http().get("/api/v1/actors");
    if (reply.status != 200) return {};
    const auto all = reply.json().at("data");
    for (const auto& one : all)
      if (one.at("name") == name) return one;
    return {};
  }
  Reply ask(const std::string& name, const std::string& verb) const {
    return it.http().post("/api/v1/actors/" + name + '/' + verb, "");
  }
  /// The actor of a settlement or a file may not be there yet, or not again.
  void kill_until(const std::string& name, const char* counter) const {
    BOOST_REQUIRE_MESSAGE(eventually([&] {
                            if (actor(name)[counter] == 1) return true;
                            ask(name, "kill");
                            return eventually([&] { return actor(name)[counter] == 1; },
                                              std::chrono::seconds(3));
                          }),
                          name << ": " << actor(name));
  }
  void comes_back(const std::string& name) const {
    ask(name, "kill");
    BOOST_REQUIRE_MESSAGE(eventually([&] {
                            auto now = actor(name);
                            return now["restarts"] == 1 && now["state"] == "running";
                          }),
                          name << ": " << actor(name));
    BOOST_TEST(actor(name).at("last_error").is_string());
  }
  void ends_with(const std::string& name) {
    try {
      ask(name, "kill");
    } catch (const std::runtime_error&) {  // the process may end before it has answered
    }
    BOOST_TEST(it.await_end() == 70);
  }
  void settles() const {
    Load load(it, orders("after", 20, "ABIDCIAB", "DAKRSNDA", "100"), 4);
    const auto& sent = load.finish();
    await_all_final(it);
    check_books(it, sent);
  }
  void hold(const std::string& connector) const {
    BOOST_REQUIRE(
        it.http().post("/api/v1/connectors/" + connector + "/hold", R"({"reason":"a test"})").status == 200);
  }
  Reply order(const std::string& key) const {
    return it.http().post("/api/v1/settlements", order_body(key, "ABIDCIAB", "DAKRSNDA", "5", "XOF"), key);
  }

  TempDir folder;
  Settled it;
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(each_actor_is_restarted_once_and_then_parked_until_a_person_starts_it, Supervised) {
  std::set<std::string> kinds;
  const auto all = it.http().get("/api/v1/actors").json().at("data");
  for (const auto& one : all) {
    kinds.insert(one.at("kind").get<std::string>());
    const std::string name = one.at("name");
    if (!one.at("parent").is_null()) continue;
    comes_back(name);
    if (one.at("policy").at("then") != "park") continue;
    ask(name, "kill");
    BOOST_REQUIRE_MESSAGE(eventually([&] { return actor(name)["state"] == "parked"; }), name);
    if (name == "figures") {
      BOOST_TEST(it.http().get("/api/v1/health/detailed").body.find("actor:figures") != std::string::npos);
      const auto shown = run_settlectl(it, "server actor");
      BOOST_TEST(shown.code == 1);
      BOOST_TEST(shown.out.find("parked") != std::string::npos, shown.out);
    }
    BOOST_TEST(ask(name, "restart").status == 202);
    BOOST_REQUIRE_MESSAGE(eventually([&] { return actor(name)["state"] == "running"; }), name);
  }
  BOOST_TEST(kinds.size() == actor_kind_count);
  BOOST_TEST(ask("intake", "restart").text("code") == "illegal_transition");
  BOOST_TEST(ask("nobody", "kill").status == 404);
  settles();
  it.end_in_order();
}

BOOST_FIXTURE_TEST_CASE(a_front_that_fails_closes_its_streams_and_the_second_time_ends_the_process,
                        Supervised) {
  const EventStream stream(it.url(), it.api_key(), "/api/v1/events?after=0-0");
  BOOST_REQUIRE(eventually([&] { return stream.seen().find("account.funded") != std::string::npos; }));
  comes_back("front");
  BOOST_TEST(eventually([&] { return stream.ended(); }));
  settles();
  ends_with("front");
}

BOOST_FIXTURE_TEST_CASE(the_actors_of_settlements_files_and_the_hub_obey_their_policies, Supervised) {
  hold("sandbox");
  BOOST_REQUIRE(order("held").status == 202);
  for (const char* counter : {"restarts", "given_up"}) kill_until("settlement", counter);
  BOOST_TEST(it.http().get("/api/v1/health/detailed").body.find("1 settlements need a person") !=
             std::string::npos);

  hold("mtn_momo");
  open_account(it, "nostro", "MTN-GH", "GHS", "1000");
  const auto job =
      it.http().post("/api/v1/bulk?account=" + open_account(it, "vostro", "ACCRGHAC", "GHS", "1000"),
                     "phone;amount\n+233241234567;5\n");
  const auto path = "/api/v1/bulk/" + job.text("id");
  BOOST_REQUIRE(
      it.http().post(path + "/approve", R"({"digest":")" + job.text("digest") + "\"}").status / 100 == 2);
  for (const char* counter : {"restarts", "given_up"}) kill_until("bulk_job", counter);
  BOOST_TEST(eventually([&] { return it.http().get(path).text("state") == "PAUSED"; }));

  const auto at_hub =
      Http(it.sandbox_url())
          .post("/hub/sandbox/settlements",
                R"({"transfers":[{"from":"mtn-ci","to":"wave-sn","amount":"5","currency":"XOF"}]})");
  const auto status = "/external-settlement/" + at_hub.json().at("id").dump() + "/status";
  BOOST_REQUIRE(it.http().get(status).status == 200);
  for (const char* counter : {"restarts", "given_up"}) kill_until("hub_settlement", counter);
  BOOST_TEST(it.http().get(status).status == 200);
  it.end_in_order();
}

BOOST_AUTO_TEST_CASE(a_settlement_that_fails_too_often_can_end_the_process) {
  Supervised strict("settlement");
  strict.hold("sandbox");
  BOOST_REQUIRE(strict.order("held").status == 202);
  strict.kill_until("settlement", "restarts");
  BOOST_TEST(eventually([&] {
    try {
      strict.ask("settlement", "kill");
    } catch (const std::runtime_error&) {  // it has ended
    }
    return strict.it.has_ended();
  }));
  BOOST_TEST(strict.it.log().find("settlement_parked") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
