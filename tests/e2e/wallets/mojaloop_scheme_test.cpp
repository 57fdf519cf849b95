// Payments to numbers at any house of a Mojaloop scheme, over the real program. The scheme is the sandbox's
// model, or the real SDK if MOJALOOP_SDK_URL and MOJALOOP_JOURNAL_URL are set
// (tests/peers/mojaloop/mojaloop_peer).
#include "tests/e2e/load.hpp"
#include "tests/sandbox/sandbox_process.hpp"
#include "tests/sandbox/temp_dir.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <csignal>
#include <cstdlib>
#include <fstream>
#include <optional>

using namespace settled::tests;
using Json = nlohmann::json;

namespace mojaloop_scheme_test {
struct Running {
  Running() {
    const char *sdk = std::getenv("MOJALOOP_SDK_URL"), *real_journal = std::getenv("MOJALOOP_JOURNAL_URL");
    if (!sdk || !real_journal) scheme.emplace(folder.path(), "secret");
    journal = scheme ? scheme->url() + "/sdk/journal" : real_journal;
    // Short times: a transfer expires after 6 s there.
    std::ofstream(folder.path() / "settled.toml")
        << "[settlement]\nsend_begins_max_ms = 4000\ninquiry_first_ms = 200\ninquiry_max_ms = 1000\n"
        << "[[connector]]\nname = \"scheme\"\ntype = \"mojaloop_sdk\"\nurl = \""
        << (scheme ? scheme->url() + "/sdk" : sdk)
        << "\"\nsend_timeout_ms = 5000\ninquiry_timeout_ms = 5000\n"
        << "waits_for_acceptance = true\nin_flight_max = 8\nexpiry_s = 6\nnot_found_final_after_ms = 1000\n";
    it = std::make_unique<Settled>(
        std::vector<std::string>{"--config", (folder.path() / "settled.toml").string()});
    it->start();
    position = open_account(*it, "nostro", "MOJA-CI", "XOF", "1000000");
    auto http = it->http();
    const auto opened =
        http.post("/api/v1/accounts", R"({"kind":"wallet","msisdn":"+2250700000000","currency":"XOF"})");
    BOOST_REQUIRE_MESSAGE(opened.status == 201, opened.body);
    employer = opened.text("id");
    BOOST_REQUIRE(http.post("/api/v1/accounts/" + employer + "/fund",
                            R"({"amount":"500000","currency":"XOF"})", "first")
                      .status == 201);
  }
  ~Running() {
    it.reset();
    scheme.reset();
  }

  TempDir folder;
  static inline std::optional<SandboxProcess> scheme;
  static inline std::unique_ptr<Settled> it;
  static inline std::string journal, position, employer;
};

/// Pays 1,500 XOF to a number that ends so.
Reply pay(const std::string& name, const std::string& ends, const std::string& wait = "wait=60") {
  static int last = 0;
  const auto number = "+" + std::to_string(2'250'701'000U + static_cast<unsigned>(++last)) + ends;
  const Json order{{"type", "disburse"},          {"amount", "1500"},
                   {"currency", "XOF"},           {"payee_msisdn", number},
                   {"payee_operator", "MOJA-CI"}, {"account", Running::employer},
                   {"description", name}};
  return Http(Running::it->url())
      .send("POST", "/api/v1/payments/initiate",
            {{"X-API-Key", Running::it->api_key()},
             {"Idempotency-Key", name},
             {"Prefer", wait},
             {"Content-Type", "application/json"}},
            order.dump());
}

/// The states of all transfers that the payee's bank got for this payment.
std::vector<std::string> moved(const std::string& name) {
  const auto path = Running::journal.find('/', Running::journal.find("://") + 3);
  const auto all = Http(Running::journal.substr(0, path)).get(Running::journal.substr(path)).json();
  std::vector<std::string> states;
  for (const auto& entry : all)
    if (entry.value("note", "").starts_with(name + ' ')) states.push_back(entry.value("state", ""));
  return states;
}
const std::vector<std::string> once{"COMMITTED"};

Reply status_of(const std::string& id) {
  return Running::it->http().get("/api/v1/payments/" + id + "/status");
}
}  // namespace mojaloop_scheme_test

BOOST_AUTO_TEST_SUITE(mojaloop_scheme_test, *boost::unit_test::fixture<Running>())

BOOST_AUTO_TEST_CASE(money_reaches_a_number_at_another_house_once) {
  const auto paid = pay("salary", "001");
  BOOST_REQUIRE_MESSAGE(paid.text("status") == "CONFIRMED", paid.body);
  BOOST_TEST(paid.text("legs/0/connector") == "scheme");
  BOOST_TEST(paid.text("legs/0/attempts") == "1");
  BOOST_TEST(!paid.text("legs/0/operator_reference").empty());
  BOOST_TEST(moved("salary") == once);
  BOOST_TEST(pay("salary", "001").status != 202);  // the same key with another number
}

BOOST_AUTO_TEST_CASE(a_file_pays_each_type_of_id_once_and_no_event_has_a_whole_id) {
  const std::vector<std::pair<std::string, std::string>> payees{
      {"PERSONAL_ID", "0505000003"}, {"EMAIL", "awa@example.ci"},   {"BUSINESS", "RCCM-CI-2026-B-17"},
      {"DEVICE", "TPE-004217"},      {"ACCOUNT_ID", "CI008-01113"}, {"IBAN", "DE89370400440532013000"},
      {"ALIAS", "awa.sy"},           {"PHONE", "0701000001"}};
  std::string file = "type_id,valeur_id,devise,montant,motif\nPERSONAL_ID,0505000404,XOF,500,unknown\n";
  for (const auto& [type, id] : payees)
    file.append(type + ',')
        .append(id)
        .append(",XOF,500,to-" + id.substr(0, 3) + std::to_string(id.size()) + '\n');
  auto http = Running::it->http();
  const auto job = http.post("/bulk/upload/?sender_msisdn=0700000000&country=225", file);
  BOOST_REQUIRE_MESSAGE(job.text("payments") == "9", job.body);
  const auto path = "/api/v1/bulk/" + job.text("id");
  BOOST_REQUIRE(http.post(path + "/approve", Json{{"digest", job.text("digest")}}.dump()).status == 200);
  BOOST_REQUIRE(eventually([&] { return http.get(path).text("state") == "DONE"; }));
  BOOST_TEST(http.get(path).text("paid") == "8");
  for (const auto& [type, id] : payees)
    BOOST_TEST(moved("to-" + id.substr(0, 3) + std::to_string(id.size())) == once, type);
  const auto payment = "/api/v1/payments/" + http.get(path + "/rows").text("data/1/transfer_id");
  BOOST_TEST(http.get(payment).text("payee_id") == "0505000003");
  const auto timeline = http.get(payment + "/timeline").body;
  BOOST_TEST(timeline.find("PERSONAL_ID/******0003") != std::string::npos, timeline);
  // The result names each party with its type, so it is read as the same payments again.
  const auto again =
      http.post("/api/v1/bulk?country=225&account=" + Running::employer, http.get(path + "/result").body);
  BOOST_TEST(again.text("pays_again/0/rows") == "8", again.body);
  BOOST_TEST(http.post(path + "/rerun", "{}").text("payments") == "1");
}

BOOST_AUTO_TEST_CASE(a_number_that_no_house_knows_gives_the_money_back) {
  const auto refused = pay("nobody", "404");
  BOOST_TEST(refused.text("status") == "FAILED", refused.body);
  BOOST_TEST(moved("nobody").empty());
}

BOOST_AUTO_TEST_CASE(a_lost_answer_is_asked_for_and_the_money_moves_once) {
  const auto paid = pay("lost", "533");
  BOOST_TEST(paid.text("status") == "CONFIRMED", paid.body);
  BOOST_TEST(moved("lost") == once);
}

BOOST_AUTO_TEST_CASE(whatever_was_under_way_at_a_kill_is_paid_once) {
  std::vector<std::pair<std::string, std::string>> payments;  // name and id
  for (int i = 0; i < 40; ++i) {
    const auto name = "kill-" + std::to_string(i);
    const auto taken = pay(name, i % 4 == 0 ? "532" : "001", "wait=0");
    BOOST_REQUIRE_MESSAGE(!taken.text("id").empty(), taken.body);
    payments.emplace_back(name, taken.text("id"));
  }
  Running::it->end(SIGKILL);
  Running::it->start();
  for (const auto& payment : payments) {
    const auto& id = payment.second;
    BOOST_TEST(eventually([&] { return status_of(id).text("status") == "CONFIRMED"; }), status_of(id).body);
    BOOST_TEST(moved(payment.first) == once);
  }
}

BOOST_AUTO_TEST_CASE(a_transfer_to_a_number_without_a_wallet_here_goes_to_its_house) {
  auto http = Running::it->http();
  const std::string uuid = "0b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c90";
  const Json transfer{{"transfer_id", uuid},
                      {"sender_msisdn", "+2250700000000"},
                      {"receiver_msisdn", "+2250709999001"},
                      {"amount", "700"},
                      {"currency", "XOF"},
                      {"purpose", "rent"}};
  const auto sent = http.post("/api/v1/transfers", transfer.dump());
  BOOST_REQUIRE_MESSAGE(sent.status == 202, sent.body);
  BOOST_TEST(eventually([&] { return http.get("/api/v1/transfers/" + uuid).text("status") == "CONFIRMED"; }));
  BOOST_TEST(http.post("/api/v1/transfers", transfer.dump()).body == sent.body);
  BOOST_TEST(http.get("/api/v1/transfers?receiver_msisdn=2250709999001").text("data/0/sender_msisdn") ==
             "+2250700000000");
  BOOST_TEST(moved("rent") == once);
}

BOOST_AUTO_TEST_CASE(each_of_the_500_rows_of_a_file_is_paid_once) {
  auto http = Running::it->http();
  std::string file = "msisdn,amount,purpose\n";
  for (int i = 0; i < 500; ++i)
    file += "225070" + std::to_string(2'000 + i) + (i == 77 ? "533" : "001") + ",100,wages\n";
  const auto job = http.post("/api/v1/bulk?account=" + Running::employer, file);
  const auto path = "/api/v1/bulk/" + job.text("id");
  BOOST_REQUIRE(http.post(path + "/approve", Json{{"digest", job.text("digest")}}.dump()).status == 200);
  const EventStream progress(Running::it->url(), Running::it->api_key(), path + "/progress");
  BOOST_TEST(eventually([&] { return progress.seen().find("\"DONE\"") != std::string::npos; },
                        std::chrono::seconds(200)));
  BOOST_TEST(http.get(path).text("paid") == "500", http.get(path).body);
  BOOST_TEST(std::ranges::count(moved("wages"), "COMMITTED") == 500);
}

BOOST_AUTO_TEST_CASE(the_fee_of_the_other_house_is_in_the_result_and_in_the_timeline) {
  auto http = Running::it->http();
  const auto job = http.post("/api/v1/bulk?account=" + Running::employer,
                             "msisdn,amount\n2250703000512,10000\n2250703000533,100\n");
  const auto path = "/api/v1/bulk/" + job.text("id");
  http.post(path + "/approve", Json{{"digest", job.text("digest")}}.dump());
  BOOST_REQUIRE(eventually([&] { return http.get(path).text("paid") == "2"; }));
  const auto rows = http.get(path + "/rows");
  BOOST_TEST(rows.text("data/0/payee_fee") == "25");
  BOOST_TEST(rows.text("data/1/payee_fee") == "0");  // its answer was lost
  BOOST_TEST(http.get(path + "/result").body.find(",0,25,\r\n") != std::string::npos);
  const auto timeline = http.get("/api/v1/payments/" + rows.text("data/0/transfer_id") + "/timeline").body;
  BOOST_TEST(timeline.find(R"("payee_fee":"25")") != std::string::npos, timeline);
}

BOOST_AUTO_TEST_SUITE_END()
