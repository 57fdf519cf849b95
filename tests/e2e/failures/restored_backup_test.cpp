// An old backup is restored: the books have lost orders that the bank has executed, and their clients, who
// heard nothing of it, send them again.
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <csignal>
#include <cstdlib>
#include <fstream>
#include <unistd.h>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(restored_backup_test)

namespace {
struct House {
  House() : it({"--config", write_config("")}) {
    it.start();
    open_account(it, "vostro", "ABIDCIAB", "XOF", "100000");
    open_account(it, "nostro", "DAKRSNDA", "XOF", "100000");
  }
  ~House() { std::filesystem::remove(config); }

  std::string write_config(const std::string& settlement) const {
    std::ofstream(config)
        << "[[connector]]\nname = \"scheme\"\ntype = \"mojaloop_sdk\"\nurl = \"http://127.0.0.1:9\"\n"
        << "[settlement]\n"
        << settlement;
    return config.string();
  }
  void shell(const std::string& command) { BOOST_REQUIRE_EQUAL(std::system(command.c_str()), 0); }
  std::string database() const { return (it.folder() / "postgres").string(); }
  std::string backup() const { return (it.folder() / "backup").string(); }
  Reply order(const std::string& key) {
    auto http = it.http();
    return http.post("/api/v1/settlements", order_body(key, "ABIDCIAB", "DAKRSNDA", "100", "XOF"), key);
  }
  /// Its end; the id as the books know it.
  std::string completed(const std::string& key) {
    const auto receipt = order(key);
    BOOST_REQUIRE_MESSAGE(receipt.status == 202, receipt.body);
    auto id = receipt.text("id");
    BOOST_TEST(eventually([&] { return shown(id).text("status") == "COMPLETED"; }), shown(id).body);
    return id;
  }
  /// "12" of "start with --lift-quarantine 12", as readiness says it.
  std::string quarantine() {
    const auto ready = it.http().get("/api/v1/health/ready");
    BOOST_TEST(ready.status == 503);
    const std::string words = "--lift-quarantine ";
    const auto at = ready.body.find(words);
    BOOST_REQUIRE_MESSAGE(at != std::string::npos, ready.body);
    const auto number = at + words.size();
    return ready.body.substr(number, ready.body.find_first_not_of("0123456789", number) - number);
  }
  /// Its database goes, and an older copy comes back: a standby that had lagged behind.
  void fall_back_to_the_backup() {
    const auto data = database() + "/data";
    pid_t postmaster = 0;
    std::ifstream(data + "/postmaster.pid") >> postmaster;
    BOOST_REQUIRE(postmaster > 0);
    shell("mv " + data + ' ' + data + ".gone && cp -a " + backup() + "/data " + data);
    ::kill(postmaster, SIGKILL);
  }
  /// Runs settlectl, and returns what it has printed.
  std::string says(const std::string& command, int code, const std::vector<std::string>& words = {}) const {
    const auto ran = run_settlectl(it, command);
    BOOST_TEST(ran.code == code, command << " ended with " << ran.code << ": " << ran.out);
    for (const auto& one : words)
      BOOST_TEST((ran.out.find(one) != std::string::npos), command << " lacks '" << one << "': " << ran.out);
    return ran.out;
  }
  /// Of a new client.
  Reply new_key(const std::string& client) const {
    says("client set " + client + " --participant house --role operator", 0);
    const auto key = it.http().post("/api/v1/keys", R"({"client":")" + client + "\"}");
    BOOST_REQUIRE_MESSAGE(key.status == 201, key.body);
    return key;
  }
  bool works(const Reply& key) const {
    return Http(it.url(), key.text("key")).get("/api/v1/accounts").status == 200;
  }
  Reply shown(const std::string& id) { return it.http().get("/api/v1/settlements/" + id); }

  const std::filesystem::path config =
      std::filesystem::temp_directory_path() / ("restored-" + std::to_string(::getpid()) + ".toml");
  Settled it;
};
}  // namespace

BOOST_AUTO_TEST_CASE(orders_that_the_books_lost_and_clients_send_again_are_not_paid_again) {
  House house;
  auto& it = house.it;
  const auto kept = house.completed("kept");
  it.end_in_order();
  house.shell("cp -a " + house.database() + ' ' + house.backup());

  it.start();
  const auto first = house.shown(house.completed("lost-1"));
  const auto second = house.shown(house.completed("lost-2"));
  it.end_in_order();

  house.shell("rm -rf " + house.database() + " && mv " + house.backup() + ' ' + house.database());
  it.start();
  const auto number = house.quarantine();
  // Nothing is sent now. The bank is asked, and knows the order by the reference of the first time.
  const auto again = house.completed("lost-1");
  BOOST_TEST(again != first.text("id"));
  BOOST_TEST(house.shown(again).text("reference") == first.text("reference"));
  BOOST_TEST(house.shown(again).text("bank_reference") == first.text("bank_reference"));
  it.end_in_order();

  house.write_config("lift_quarantine = " + number + '\n');
  it.start();
  BOOST_TEST(it.http().get("/api/v1/health/ready").status == 200);
  // Mojaloop does not know our references, so people must look first.
  BOOST_TEST(it.http().get("/api/v1/connectors/scheme").text("state") == "held");
  // Now it is sent once more, and the bank repeats its answer.
  const auto after = house.completed("lost-2");
  BOOST_TEST(house.shown(after).text("reference") == second.text("reference"));
  BOOST_TEST(house.shown(after).text("bank_reference") == second.text("bank_reference"));

  const auto verdict = it.verify({kept, again, after});
  for (const auto& f : verdict.findings)
    BOOST_TEST_MESSAGE(f.check << ' ' << f.subject << ": " << f.expected << " / " << f.found);
  BOOST_TEST(verdict.ok());
  BOOST_TEST(verdict.bank->effects == 3);
  it.end_in_order();
}

BOOST_AUTO_TEST_CASE(what_a_restore_has_lost_is_named_and_revoked_keys_stay_revoked) {
  House house;
  auto& it = house.it;
  const auto kept = house.new_key("kept"), revoked = house.new_key("careless"),
             left = house.new_key("leaver");
  it.end_in_order();
  house.shell("cp -a " + house.database() + ' ' + house.backup());

  it.start();
  house.completed("lost");
  house.says("key revoke " + revoked.text("id"), 0);
  house.says("client remove leaver", 0);
  const auto later = house.new_key("newcomer");
  it.end_in_order();

  house.shell("rm -rf " + house.database() + " && mv " + house.backup() + ' ' + house.database());
  std::string number;
  for (const char* start : {"the start that finds it", "the next start"}) {
    BOOST_TEST_CONTEXT(start) {
      it.start();
      number = house.quarantine();
      BOOST_TEST(house.works(kept));
      BOOST_TEST(!house.works(revoked));
      BOOST_TEST(!house.works(left));
      const auto screen = house.says(
          "status", 1,
          {"Lost is all that was recorded after 20", " and until 20",
           "key " + revoked.text("id") + " of client careless was revoked", "client leaver was removed",
           "key " + later.text("id") + " of client newcomer was created"});
      BOOST_TEST((screen.find("kept") == std::string::npos), screen);
      // This route needs no key.
      BOOST_TEST(it.http().get("/api/v1/health/ready").body.find("careless") == std::string::npos);

      const auto blind =
          house.says("verify --sandbox none", 2, {"CANNOT TELL", "settlectl account statement"});
      BOOST_TEST((blind.find("The books are right") == std::string::npos), blind);
      house.says("verify --sandbox none --json", 2,
                 {R"("ok":false)", R"("quarantine":"quarantine )" + number});
      house.says("verify", 1, {"executed unrecorded", "CANNOT TELL"});
      it.end_in_order();
    }
  }

  house.write_config("lift_quarantine = " + number + '\n');
  it.start();
  house.says("verify --sandbox none", 0, {"The books are right."});
  BOOST_TEST(!house.works(revoked));
  BOOST_TEST(it.http().get("/api/v1/health/detailed").body.find("careless") == std::string::npos);
  it.end_in_order();
}

BOOST_AUTO_TEST_CASE(books_that_become_older_while_it_runs_end_it_and_the_next_start_is_in_quarantine) {
  // Whether somebody sends an order then or nobody does: on its next commit it notices, or idle.
  for (const bool busy : {true, false}) {
    BOOST_TEST_CONTEXT((busy ? "busy" : "idle")) {
      House house;
      auto& it = house.it;
      house.completed("kept");
      it.end_in_order();
      house.shell("cp -a " + house.database() + ' ' + house.backup());
      it.start();
      house.completed("lost");

      house.fall_back_to_the_backup();
      // What a dying session of the old server acknowledges is lost with it.
      if (busy) static_cast<void>(house.order("next"));
      BOOST_TEST(it.await_end() == 69);

      // The number of another incident is still set.
      house.write_config("lift_quarantine = 1\n");
      it.start();
      BOOST_TEST(house.quarantine() != "1");
      it.end_in_order();
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()
