// Files of payments, from the upload to the result, over the real program.
#include "domain/ids.hpp"
#include "security/digest.hpp"
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"
#include "text/encoding/hex.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>
#include <pqxx/pqxx>

#include <array>
#include <csignal>
#include <fstream>
#include <future>
#include <sstream>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

namespace bulk_test {
constexpr int wallets = 20;
std::string phone(int i) {
  return "+2217700000" + std::string(i % wallets < 10 ? "0" : "") + std::to_string(i % wallets);
}

struct Running {
  Running() {
    it = std::make_unique<Settled>();
    it->start();
    account = open_account(*it, "vostro", "ABIDCIAB", "XOF", "1000000000");
    for (int i = 0; i < wallets; ++i) wallet(phone(i));
  }
  ~Running() { it.reset(); }

  static std::string wallet(const std::string& number) {
    const auto opened = it->http().post("/api/v1/accounts",
                                        R"({"kind":"wallet","msisdn":")" + number + R"(","currency":"XOF"})");
    BOOST_REQUIRE_MESSAGE(opened.status == 201, opened.body);
    return opened.text("id");
  }
  static inline std::unique_ptr<Settled> it;
  static inline std::string account;
};

Http http() { return Running::it->http(); }
std::string second_key() {
  std::ifstream in(Running::it->folder() / "endpoint.json");
  return json::parse(in).at("approver_key");
}

Reply upload(const std::string& file, const std::string& more = "") {
  return http().post("/api/v1/bulk?account=" + Running::account + more, file);
}
std::string path_of(const Reply& job) { return "/api/v1/bulk/" + job.text("id"); }
Reply approve(const Reply& job, const std::string& more = "", const std::string& key = "") {
  return Http(Running::it->url(), key.empty() ? Running::it->api_key() : key)
      .post(path_of(job) + "/approve", R"({"digest":")" + job.text("digest") + '"' + more + '}');
}
bool has_state(const Reply& job, const std::string& state) {
  return eventually([&] { return http().get(path_of(job)).text("state") == state; });
}
long long paid_to_wallets() {
  long long sum = 0;
  const auto page = http().get("/api/v1/accounts?kind=wallet&limit=200").json();
  for (const auto& one : page["data"]) sum += std::stoll(one["balance"].get<std::string>());
  return sum;
}

/// A row with the n-th kind of error.
std::string wrong_row(int kind) {
  const std::array rows{std::string(";500;"),
                        std::string("12345;500;"),
                        std::string("2,21771E+11;500;"),
                        std::string("+233241234567;500;"),
                        phone(1) + ";;",
                        phone(1) + ";abc;",
                        phone(1) + ";6,50E+08;",
                        phone(1) + ";10,5;",
                        phone(1) + ";0;",
                        phone(1) + ";500;" + std::string(141, 'x')};
  return rows.at(static_cast<std::size_t>(kind) % rows.size());
}

struct File {
  std::string text = "T\u00e9l\u00e9phone;Montant;Motif\r\n";
  int rows = 0, good = 0;
  long long sum = 0;
};
/// Three rows in a hundred have an error.
File payroll(int rows) {
  File file;
  for (int i = 0; i < rows; ++i) {
    ++file.rows;
    if (i % 33 == 7) {
      file.text += wrong_row(i / 33) + "\r\n";
      continue;
    }
    ++file.good;
    file.sum += 100 + i;
    file.text += phone(i) + ';' + std::to_string(100 + i) + ";Salaire\r\n";
  }
  return file;
}

std::string pain001(int rows) {
  std::string text = "<Document><CstmrCdtTrfInitn><GrpHdr><NbOfTxs>" + std::to_string(rows) +
                     "</NbOfTxs></GrpHdr><PmtInf>\n";
  for (int i = 0; i < rows; ++i)
    text += "<CdtTrfTxInf><Amt><InstdAmt Ccy=\"XOF\">" + std::to_string(100 + i) +
            "</InstdAmt></Amt><Cdtr><Nm>Awa Diop</Nm></Cdtr><CdtrAcct><Id><Othr><Id>" + phone(i) +
            "</Id></Othr></Id></CdtrAcct></CdtTrfTxInf>" + std::string(400, ' ') + '\n';
  return text + "</PmtInf></CstmrCdtTrfInitn></Document>";
}

const std::string repeat = R"(,"allow_repeat":true)";

/// Rows that pay `first`, `first` + 1, … to the wallets here.
std::string salaries(int first, int rows, const std::string& line_end = "\n") {
  std::string text = "msisdn,amount,reference" + line_end;
  for (int i = 0; i < rows; ++i)
    text += phone(i) + ',' + std::to_string(first + i) + ",S-" + std::to_string(i) + line_end;
  return text;
}
void pay(const Reply& job, const std::string& more = "") {
  const auto approved = approve(job, more, second_key());
  BOOST_REQUIRE_MESSAGE(approved.status == 200, approved.body);
  BOOST_REQUIRE(has_state(job, "DONE"));
}
Reply now_of(const Reply& job) { return http().get(path_of(job)); }

/// An approved file whose rows all wait, because the connector of their operator is held.
struct HeldPayroll {
  HeldPayroll(int first, int rows) {
    open_account(*Running::it, "nostro", "MTN-CI", "XOF", "10000000");
    BOOST_REQUIRE(http().post("/api/v1/connectors/mtn_momo/hold", R"({"reason":"a test"})").status == 200);
    for (int i = 0; i < rows; ++i)
      text += "22505010" + std::to_string(10'000 + i) + ',' + std::to_string(first + i) + '\n';
    job = upload(text);
    BOOST_REQUIRE(approve(job, "", second_key()).status == 200);
    BOOST_REQUIRE(eventually([&] { return now_of(job).json()["in_progress"] == rows; }));
  }
  void release() {
    BOOST_TEST(http().post("/api/v1/connectors/mtn_momo/release", R"({"reason":"a test"})").status == 200);
  }

  std::string text = "msisdn,amount\n";
  Reply job;
};

void in_database(const std::string& statement) {
  pqxx::connection db(Running::it->database_url());
  pqxx::nontransaction(db).exec("set lock_timeout = 0; set statement_timeout = 0; " + statement);
}
/// The payloads of the events about a job, each with its kind.
std::vector<json> events_of(const Reply& job) {
  pqxx::connection db(Running::it->database_url());
  std::vector<json> events;
  for (const auto& row :
       pqxx::nontransaction(db).exec_params("select kind, payload from events where kind like 'bulk.%' and "
                                            "payload::json ->> 'job' = $1 order by seq",
                                            job.text("id")))
    events.emplace_back(json::parse(row[1].c_str()))["kind"] = row[0].c_str();
  return events;
}
std::string kinds_of_events(const Reply& job) {
  std::string kinds;
  for (const json& event : events_of(job)) kinds += event.at("kind").get<std::string>() + ' ';
  return kinds;
}

/// A file of the server's process in /proc.
std::string about_server(const std::string& name) {
  return tools::content_of("/proc/" + std::to_string(Running::it->pid()) + '/' + name);
}
}  // namespace bulk_test

BOOST_AUTO_TEST_SUITE(bulk_test, *boost::unit_test::fixture<Running>())

BOOST_AUTO_TEST_CASE(each_good_row_is_paid_once_through_three_kills_and_the_result_has_all_rows_in_order) {
  const auto file = payroll(5'000);
  const auto before = paid_to_wallets();
  const auto job = upload(file.text);
  BOOST_REQUIRE_MESSAGE(job.status == 202, job.body);
  BOOST_TEST(job.json()["rows"] == file.rows);
  BOOST_TEST(job.json()["wrong"] == file.rows - file.good);
  BOOST_TEST(job.text("needed") == std::to_string(file.sum));
  BOOST_TEST(job.text("status") == "PENDING");
  const auto first = http().get(path_of(job) + "/rows?limit=200").json()["data"];
  std::set<std::string> reasons;
  for (int i = 0; i < file.rows - file.good; ++i) {
    BOOST_TEST(first[i]["status"] == "REJECTED");
    reasons.insert(first[i]["errors"][0]["column"].get<std::string>() +
                   first[i]["errors"][0]["code"].get<std::string>());
  }
  BOOST_TEST(reasons.size() >= 7U);
  BOOST_TEST(paid_to_wallets() == before);

  // The second portion is recorded, and nobody knows.
  Running::it->end(SIGTERM);
  Running::it->arm("after_commit1_before_ack:kill@2");
  Running::it->start();
  approve(job);
  BOOST_TEST(eventually([] { return Running::it->has_ended(); }));
  Running::it->arm("before_commit1:kill@2");
  Running::it->launch();
  BOOST_TEST(eventually([] { return Running::it->has_ended(); }));
  Running::it->arm("");
  Running::it->start();
  Running::it->end(SIGKILL);
  Running::it->start();

  BOOST_REQUIRE(has_state(job, "DONE"));
  const auto done = http().get(path_of(job)).json();
  BOOST_TEST(done["paid"] == file.good);
  BOOST_TEST(done["failed"] == 0);
  BOOST_TEST(done["status"] == "COMPLETED");
  BOOST_TEST(paid_to_wallets() - before == file.sum);
  const auto verdict = Running::it->verify({});
  BOOST_TEST(verdict.ok());

  std::istringstream result(http().get(path_of(job) + "/result").body);
  std::string line;
  std::getline(result, line);
  int row = 1, completed = 0;
  while (std::getline(result, line)) {
    BOOST_TEST(line.starts_with(std::to_string(++row) + ','), line);
    completed += line.find(",COMPLETED,") != std::string::npos;
  }
  BOOST_TEST(row == file.rows + 1);
  BOOST_TEST(completed == file.good);
}

BOOST_AUTO_TEST_CASE(a_form_of_a_browser_is_taken_at_the_documented_path) {
  const std::string form =
      "--B\r\nContent-Disposition: form-data; name=\"account\"\r\n\r\n" + Running::account +
      "\r\n--B\r\nContent-Disposition: form-data; name=\"file\"; filename=\"paie.csv\"\r\n"
      "Content-Type: text/csv\r\n\r\nmsisdn,amount\n" +
      phone(1) + ",700\n\r\n--B--\r\n";
  for (const char* path : {"/bulk/upload/", "/bulk/upload", "/api/v1/bulk"}) {
    const auto job = http().send(
        "POST", path,
        {{"X-API-Key", Running::it->api_key()}, {"Content-Type", "multipart/form-data; boundary=B"}}, form);
    BOOST_REQUIRE_MESSAGE(job.status == 202, job.body);
    BOOST_TEST(job.text("file_name") == "paie.csv");
    BOOST_TEST(job.text("status") == "PENDING");
    BOOST_TEST(!job.text("job_id").empty());
  }
}

BOOST_AUTO_TEST_CASE(a_file_that_cannot_be_used_is_refused_by_name_and_leaves_nothing) {
  const auto jobs = http().get("/api/v1/bulk?limit=200").json()["data"].size();
  const auto refused = [](const std::string& file, const std::string& why) {
    const auto reply = upload(file);
    BOOST_TEST(reply.status == 422, reply.body);
    BOOST_TEST(reply.text("code") == "file_refused");
    BOOST_TEST(reply.body.find(why) != std::string::npos, reply.body);
  };
  refused(std::string("PK\x03\x04", 4) + "binary", "cut short");
  refused("msisdn,amount\n", "no payment");
  refused("msisdn,amount\n" + phone(1) + ",5\n\"" + phone(2) + ",6\n", "never closed");
  BOOST_TEST(upload("").text("errors/0/pointer") == "file");
  BOOST_TEST(http().post("/api/v1/bulk", "msisdn,amount\n").text("errors/0/pointer") == "account");
  BOOST_TEST(http().post("/api/v1/bulk?account=acc_01m7z0srmefht84rpzfx6trkvh", "msisdn,amount\n").status ==
             404);
  BOOST_TEST(http().get("/api/v1/bulk?limit=200").json()["data"].size() == jobs);
}

BOOST_AUTO_TEST_CASE(a_person_approves_exactly_the_file_that_was_shown) {
  const auto file = "msisdn,amount\n" + phone(3) + ",900\n";
  const auto job = upload(file);
  const auto other = http().post(path_of(job) + "/approve", R"({"digest":")" + std::string(64, 'a') + "\"}");
  BOOST_TEST(other.text("code") == "digest_mismatch");
  BOOST_TEST(approve(job).status == 200);
  BOOST_TEST(approve(job).status == 200);  // the answer may have been lost
  BOOST_TEST(approve(job, "", second_key()).text("code") == "illegal_transition");
  BOOST_TEST(has_state(job, "DONE"));
  // The same file again is due only if a person says so.
  const auto again = upload(file);
  BOOST_TEST(again.json()["pays_again"][0]["job"] == job.text("id"));
  BOOST_TEST(approve(again).text("code") == "obligation_exists");
  BOOST_TEST(approve(again, R"(,"allow_repeat":true)").status == 200);
  BOOST_TEST(has_state(again, "DONE"));
}

BOOST_AUTO_TEST_CASE(above_the_limit_a_second_person_approves) {
  const auto change =
      http().send("PUT", "/api/v1/records/bulk_limits/XOF",
                  {{"X-API-Key", Running::it->api_key()}, {"Content-Type", "application/json"}},
                  R"({"value":{"one_person_max":"1000"},"reason":"test"})");
  BOOST_REQUIRE_MESSAGE(change.status == 202, change.body);
  Http second(Running::it->url(), second_key());
  BOOST_REQUIRE(second
                    .post("/api/v1/records/bulk_limits/XOF/approve",
                          R"({"digest":")" + change.text("proposal/digest") + "\"}")
                    .status == 200);
  const auto small = upload("msisdn,amount\n" + phone(4) + ",1000\n");
  BOOST_TEST(small.json()["needs_second_person"] == false);
  BOOST_TEST(approve(small).status == 200);
  const auto large = upload("msisdn,amount\n" + phone(4) + ",1001\n");
  BOOST_TEST(large.json()["needs_second_person"] == true);
  BOOST_TEST(approve(large).text("code") == "same_person");
  BOOST_TEST(approve(large, "", second_key()).status == 200);
  BOOST_TEST(has_state(large, "DONE"));

  // A system is not one of the two people.
  BOOST_REQUIRE(http()
                    .send("PUT", "/api/v1/records/client/payroll",
                          {{"X-API-Key", Running::it->api_key()}, {"Content-Type", "application/json"}},
                          R"({"value":{"participant":"house","role":"operator"}})")
                    .status == 200);
  const std::string key = json::parse(run_settlectl(*Running::it, "--json key add payroll").out).at("key");
  const auto of_system =
      Http(Running::it->url(), key)
          .post("/api/v1/bulk?account=" + Running::account, "msisdn,amount\n" + phone(4) + ",1002\n");
  BOOST_TEST(approve(of_system).text("state") == "CHECKED");
  BOOST_TEST(approve(of_system).text("code") == "same_person");
  approve(of_system, "", second_key());
  BOOST_TEST(has_state(of_system, "DONE"));
}

BOOST_AUTO_TEST_CASE(a_file_that_the_account_cannot_pay_is_not_approved) {
  const auto job = upload("msisdn,amount\n" + phone(5) + ",5000000000\n");
  BOOST_TEST(approve(job, "", second_key()).text("code") == "insufficient_funds");
  BOOST_TEST(http().post(path_of(job) + "/stop", "").text("state") == "STOPPED");
  BOOST_TEST(http().post(path_of(job) + "/resume", "").text("code") == "illegal_transition");
}

BOOST_AUTO_TEST_CASE(all_or_nothing_refuses_a_file_with_one_wrong_row) {
  const auto job =
      upload("msisdn,amount\n" + phone(6) + ",5\n" + phone(7) + ",x\n", "&policy=all_or_nothing");
  BOOST_TEST(job.text("state") == "REFUSED");
  BOOST_TEST(!job.text("note").empty());
  BOOST_TEST(approve(job).text("code") == "illegal_transition");
}

BOOST_AUTO_TEST_CASE(what_has_provably_failed_is_sent_again_once) {
  const std::string number = "+221770000099";
  const auto wallet = Running::wallet(number);
  const auto set = [&](const std::string& status) {
    return http()
        .send("PATCH", "/api/v1/accounts/" + wallet,
              {{"X-API-Key", Running::it->api_key()}, {"Content-Type", "application/json"}},
              R"({"status":")" + status + "\"}")
        .status;
  };
  const auto job = upload("msisdn,amount\n" + phone(8) + ",11\n" + number + ",12\n");
  BOOST_REQUIRE(set("closed") == 200);  // after the check
  approve(job, "", second_key());
  BOOST_REQUIRE(has_state(job, "DONE"));
  const auto row = http().get(path_of(job) + "/rows").json()["data"][0];
  BOOST_TEST(row["status"] == "FAILED");
  BOOST_TEST(row["errors"][0]["code"] == "account_closed");

  BOOST_REQUIRE(set("open") == 200);
  const auto rerun = http().post(path_of(job) + "/rerun", "");
  BOOST_REQUIRE_MESSAGE(rerun.status == 202, rerun.body);
  BOOST_TEST(rerun.json()["rows"] == 1);
  BOOST_TEST(rerun.text("rerun_of") == job.text("id"));
  BOOST_TEST(http().post(path_of(job) + "/rerun", "").text("code") == "already_resolved");
  approve(rerun);
  BOOST_TEST(has_state(rerun, "DONE"));
  BOOST_TEST(http().get("/api/v1/accounts/" + wallet).text("balance") == "12");
}

BOOST_AUTO_TEST_CASE(the_progress_is_told_until_the_end) {
  const auto job = upload("msisdn,amount\n" + phone(9) + ",13\n");
  EventStream stream(Running::it->url(), Running::it->api_key(), path_of(job) + "/progress");
  approve(job);
  BOOST_TEST(eventually([&] { return stream.seen().find("\"state\":\"DONE\"") != std::string::npos; }));
  BOOST_TEST(stream.seen().find("event: bulk.progress") != std::string::npos);
  BOOST_TEST(eventually([&] { return stream.ended(); }, std::chrono::seconds(60)));
}

BOOST_AUTO_TEST_CASE(a_file_is_paid_on_the_command_line) {
  const auto file = Running::it->folder() / "paie.csv", out = Running::it->folder() / "result.csv";
  std::ofstream(file) << "msisdn;amount\n" << phone(10) << ";14\n" << phone(11) << ";x\n";
  const auto checked = run_settlectl(
      *Running::it, "bulk send '" + file.string() + "' --account " + Running::account, "LANG=fr_SN.UTF-8");
  BOOST_TEST(checked.code == 1, checked.out);
  BOOST_TEST(checked.out.find("n'est pas un montant") != std::string::npos, checked.out);
  const auto id = checked.out.substr(checked.out.find("blk_"), 30);
  const auto paid =
      run_settlectl(*Running::it, "bulk approve " + id + " --watch --out '" + out.string() + "'");
  BOOST_TEST(paid.out.find("1 paid") != std::string::npos, paid.out);
  std::ifstream result(out);
  std::string line;
  int lines = 0;
  while (std::getline(result, line)) ++lines;
  BOOST_TEST(lines == 3);
}

BOOST_AUTO_TEST_CASE(a_re_run_leaves_out_a_row_that_the_operator_has_paid_after_all) {
  open_account(*Running::it, "nostro", "MTN-CI", "XOF", "10000");
  Running::it->fault("refuse", R"("code":"NOT_ALLOWED","count":2)");
  const auto job = upload("msisdn,amount\n2250501020304,11\n2250501020305,12\n");
  approve(job, "", second_key());
  BOOST_REQUIRE(has_state(job, "DONE"));
  const auto dropped = http().post(path_of(job) + "/rerun", "");
  BOOST_TEST(http().post(path_of(dropped) + "/stop", "").status == 200);
  const auto again = http().post(path_of(job) + "/rerun", "");
  BOOST_REQUIRE_MESSAGE(again.text("payments") == "2", again.body);
  pqxx::connection db(Running::it->database_url());
  pqxx::nontransaction(db).exec(
      "insert into breaks(id, kind, subject_id, settlement_id) select id, 'late_success', id, id "
      "from settlement_transactions where payee_msisdn = 2250501020304; "
      "insert into payment_facts(settlement_id, kind, channel, amount, at) select id, 'debited', 'report', "
      "amount, now() "
      "from settlement_transactions where payee_msisdn = 2250501020304");
  approve(again, "", second_key());
  BOOST_REQUIRE(has_state(again, "DONE"));
  BOOST_TEST(http().get(path_of(again)).text("paid") == "1");
  BOOST_TEST(http().get(path_of(again) + "/rows").text("data/0/errors/0/code") == "already_resolved");
}

BOOST_AUTO_TEST_CASE(a_pain001_of_100000_rows_is_checked_with_less_than_50_mb) {
  // A sanitizer keeps freed memory, and is slow.
  const bool sanitized = about_server("maps").find("san.so") != std::string::npos;
  const int rows = sanitized ? 5'000 : 100'000;
  const auto text = pain001(rows);
  const auto file = Running::it->folder() / "paie.xml";
  std::ofstream(file) << text;
  Running::it->end(SIGTERM);
  Running::it->start();
  const auto before_kb = Running::it->resident_kb();
  // The coverage build takes longer for it than a request may wait.
  const auto job = http().send("POST", "/api/v1/bulk?account=" + Running::account,
                               {{"X-API-Key", Running::it->api_key()}, {"Prefer", "respond-async"}}, text);
  BOOST_REQUIRE_MESSAGE(job.status == 202, job.body);
  BOOST_REQUIRE(eventually([&] { return http().get(path_of(job)).text("state") == "CHECKED"; },
                           std::chrono::minutes(5)));
  BOOST_TEST(http().get(path_of(job)).json()["payments"] == rows);
  BOOST_TEST(http().get(path_of(job)).text("digest") == hex_of(sha256(text)));
  const auto status = about_server("status");
  const auto grown_kb = std::stol(status.substr(status.find("VmHWM:") + 6)) - before_kb;
  BOOST_TEST_MESSAGE(text.size() << " bytes, the peak is " << grown_kb << " kB higher");
  if (!sanitized) BOOST_TEST(grown_kb < 50'000'000 / 1024);

  const auto command = "--json bulk send '" + file.string() + "' --account " + Running::account;
  const auto stranger = run_settlectl(*Running::it, command, "SETTLED_API_KEY=wrong");
  BOOST_TEST(stranger.out.find("401") != std::string::npos, stranger.out);
  const auto smaller = pain001(5'000);
  std::ofstream(file) << smaller;
  const auto checked = run_settlectl(*Running::it, command);
  BOOST_REQUIRE_MESSAGE(checked.code == 0, checked.out);
  BOOST_TEST(json::parse(checked.out)["digest"] == hex_of(sha256(smaller)));
}

BOOST_AUTO_TEST_CASE(each_large_upload_frees_its_place_for_the_next) {
  auto text = pain001(2'000);
  for (int i = 0; i < 5; ++i) BOOST_TEST(upload(text).text("payments") == "2000");
  text.pop_back();
  for (int i = 0; i < 5; ++i) BOOST_TEST(upload(text).text("code") == "file_refused");
}

BOOST_AUTO_TEST_CASE(a_stopped_job_and_its_re_run_pay_each_row_once) {
  const auto file = payroll(12'000);
  const auto before = paid_to_wallets();
  const auto job = upload(file.text, "&policy=stop_on_error");
  approve(job, repeat, second_key());  // its first rows are those of an earlier test
  BOOST_REQUIRE(eventually([&] { return http().get(path_of(job)).text("paid") != "0"; }));
  BOOST_REQUIRE(http().post(path_of(job) + "/stop", "").text("state") == "STOPPED");
  const auto rest = http().post(path_of(job) + "/rerun", "");
  BOOST_REQUIRE_MESSAGE(rest.status == 202, rest.body);
  approve(rest, "", second_key());
  BOOST_REQUIRE(has_state(rest, "DONE"));
  BOOST_TEST(paid_to_wallets() - before == file.sum);
  BOOST_TEST(http().post(path_of(job) + "/rerun", "").text("code") == "already_resolved");
}

BOOST_AUTO_TEST_CASE(a_portion_without_an_answer_is_re_run_only_after_the_next_start) {
  const auto job = upload(payroll(5).text);
  const auto rerun = [&] { return http().post(path_of(job) + "/rerun", ""); };
  http().post(path_of(job) + "/stop", "");
  BOOST_TEST(rerun().text("code") == "already_resolved");  // it was never approved
  {
    // Rows 2 and 3 are on their way. Row 6 was refused, and yet is in doubt for good, as after a restored
    // backup.
    pqxx::connection db(Running::it->database_url());
    pqxx::nontransaction tx(db);
    const auto id = to_string(BulkId::from(job.text("id"))->uuid);
    tx.exec_params("update bulk_jobs set approved_by = 'approver' where id = $1", id);
    tx.exec_params("update bulk_rows set refused = true where job = $1 and n = 6", id);
    tx.exec_params(
        "insert into bulk_portions(job, first_row, last_row, process_start) "
        "values ($1, 2, 3, 1), ($1, 6, null, null)",
        id);
  }
  BOOST_TEST(rerun().text("needed") == std::to_string(102 + 103));
  Running::it->end(SIGKILL);
  Running::it->start();
  BOOST_TEST(rerun().text("needed") == std::to_string(100 + 101));
  BOOST_TEST(rerun().text("code") == "already_resolved");
}

BOOST_AUTO_TEST_CASE(the_check_knows_what_the_tiers_of_payer_and_payee_allow) {
  const std::string record = "/api/v1/records/wallet_limits/XOF-3";
  const auto change = http().send(
      "PUT", record, {{"X-API-Key", Running::it->api_key()}, {"Content-Type", "application/json"}},
      R"({"value":{"transfer_max":"300","balance_max":"1000"},"reason":"test"})");
  BOOST_REQUIRE_MESSAGE(change.status == 202, change.body);
  Http(Running::it->url(), second_key())
      .post(record + "/approve", json{{"digest", change.text("proposal/digest")}}.dump());
  const std::string payee = "+221770000081";
  std::string payer;
  for (const std::string& number : {payee, std::string("+221770000082")}) {
    const json wallet{{"kind", "wallet"}, {"msisdn", number}, {"currency", "XOF"}, {"tier", 3}};
    payer = http().post("/api/v1/accounts", wallet.dump()).text("id");
    http().post("/api/v1/accounts/" + payer + "/fund", R"({"amount":"600","currency":"XOF"})", payer);
  }
  std::string file = "msisdn,amount\n";
  for (const char* amount : {"301", "300", "101", "100"}) file += payee + ',' + amount + '\n';
  const auto job = http().post("/api/v1/bulk?account=" + payer, file);
  BOOST_TEST(job.text("needed") == "400", job.body);
  const auto rows = http().get(path_of(job) + "/rows");
  BOOST_TEST(rows.text("data/0/errors/0/reason").find("may send") != std::string::npos);
  BOOST_TEST(rows.text("data/1/errors/0/reason").find("would hold") != std::string::npos);
  approve(job, "", second_key());
  BOOST_REQUIRE(has_state(job, "DONE"));
  BOOST_TEST(http().get(path_of(job)).text("paid") == "2");
}

BOOST_AUTO_TEST_CASE(rows_that_were_paid_since_the_check_are_shown_and_need_a_persons_word) {
  const auto first = upload(salaries(20'000, 5)), second = upload(salaries(20'000, 5, "\r\n")),
             third = upload(salaries(20'000, 2));
  BOOST_TEST(second.json()["pays_again"].empty());
  pay(first);
  BOOST_TEST(now_of(second).json()["pays_again"] == json::array({{{"job", first.text("id")}, {"rows", 5}}}));
  const auto refused = approve(second, "", second_key());
  BOOST_TEST(refused.text("code") == "obligation_exists");
  BOOST_TEST(refused.text("detail").find(first.text("id")) != std::string::npos, refused.body);

  const auto seen = repeat + R"(,"repeat_of":[")" + first.text("id") + "\"]";
  pay(second, seen);
  BOOST_TEST(now_of(second).text("pays_again/0/job") == first.text("id"));
  BOOST_TEST(approve(third, seen, second_key()).text("errors/0/pointer") == "/repeat_of");
  BOOST_TEST(approve(third, repeat + R"(,"repeat_of":[7])", second_key()).status == 422);

  // From another account, only a reference makes it the same payment.
  const auto other =
      "/api/v1/bulk?account=" + open_account(*Running::it, "vostro", "DAKRSNDA", "XOF", "1000000");
  BOOST_TEST(http().post(other, salaries(20'000, 5)).text("pays_again/0/rows") == "5");
  BOOST_TEST(http().post(other, "msisdn,amount\n" + phone(0) + ",20000\n").json()["pays_again"].empty());
}

BOOST_AUTO_TEST_CASE(a_twin_is_found_behind_many_other_files) {
  pay(upload(salaries(21'000, 1)));
  for (int i = 1; i <= 6; ++i)
    BOOST_TEST(approve(upload(salaries(21'000 + i, 1)), "", second_key()).status == 200);
  BOOST_TEST(approve(upload(salaries(21'000, 2)), "", second_key()).text("code") == "obligation_exists");
}

BOOST_AUTO_TEST_CASE(of_approvals_at_once_of_files_that_pay_the_same_one_passes) {
  std::vector<Reply> jobs;
  jobs.reserve(4);
  for (int i = 0; i < 4; ++i)
    jobs.push_back(upload(salaries(22'000, 1) + std::string(static_cast<std::size_t>(i), '\n')));
  std::vector<std::future<Reply>> approvals;
  approvals.reserve(jobs.size());
  for (const Reply& job : jobs)
    approvals.push_back(
        std::async(std::launch::async, [&job, key = second_key()] { return approve(job, "", key); }));
  int passed = 0;
  for (std::size_t i = 0; i < jobs.size(); ++i) {
    const auto answer = approvals[i].get();
    if (answer.status == 200)
      passed += has_state(jobs[i], "DONE");
    else
      BOOST_TEST(answer.text("code") == "obligation_exists");
  }
  BOOST_TEST(passed == 1);
}

BOOST_AUTO_TEST_CASE(a_corrected_file_replaces_the_draft_that_it_names) {
  const auto draft = upload(salaries(23'000, 2));
  BOOST_TEST(upload("msisdn,amount\n", "&replaces=" + draft.text("id")).text("code") == "file_refused");
  BOOST_TEST(now_of(draft).text("state") == "CHECKED");
  const auto corrected = upload(salaries(23'100, 2), "&replaces=" + draft.text("id"));
  BOOST_TEST(corrected.text("replaces") == draft.text("id"));
  BOOST_TEST(now_of(draft).text("state") == "STOPPED");
  BOOST_TEST(now_of(draft).text("replaced_by") == corrected.text("id"));
  BOOST_TEST(approve(draft, repeat, second_key()).text("detail").find(corrected.text("id")) !=
             std::string::npos);
  BOOST_TEST(kinds_of_events(draft) == "bulk.uploaded bulk.replaced ");
  pay(corrected);
  for (const Reply& no_draft : {draft, corrected})
    BOOST_TEST(upload(salaries(23'200, 2), "&replaces=" + no_draft.text("id")).text("code") ==
               "illegal_transition");
  BOOST_TEST(upload(salaries(23'200, 2), "&replaces=blk_01m7z0srmefht84rpzfx6trkvh").status == 404);
  BOOST_TEST(upload(salaries(23'200, 2), "&replaces=draft").text("errors/0/pointer") == "replaces");
}

BOOST_AUTO_TEST_CASE(the_approval_of_a_corrected_file_ends_its_drafts_and_no_other_file) {
  const auto with_error = upload(salaries(24'000, 3) + "77,24003,S-3\n");
  const auto other_amounts = upload(salaries(24'100, 4), "&file_name=june.csv");
  const auto bonus = upload(salaries(24'200, 4), "&file_name=bonus.csv");
  const auto next_week = upload(salaries(24'000, 4), "&file_name=next.csv");
  const auto corrected = upload(salaries(24'000, 4), "&file_name=june.csv");
  pay(corrected);
  for (const Reply& draft : {with_error, other_amounts})
    BOOST_TEST(now_of(draft).text("replaced_by") == corrected.text("id"));
  for (const Reply& other : {bonus, next_week}) BOOST_TEST(now_of(other).text("state") == "CHECKED");
}

BOOST_AUTO_TEST_CASE(a_stop_cancels_each_row_that_has_not_left) {
  HeldPayroll held(25'000, 40);
  const auto again = upload(held.text + '\n');
  BOOST_TEST(approve(again, "", second_key()).text("code") == "obligation_exists");  // nothing is paid yet
  const auto stopped = http().post(path_of(held.job) + "/stop", "");
  BOOST_TEST(stopped.text("cancelled") == "40", stopped.body);
  BOOST_TEST(stopped.text("had_left") == "0");
  BOOST_TEST(stopped.text("in_progress") == "0");
  held.release();

  // What was cancelled can be paid by another file, and then a re-run would pay it twice.
  const auto rerun = http().post(path_of(held.job) + "/rerun", "");
  BOOST_TEST(rerun.text("payments") == "40");
  pay(again);
  BOOST_TEST(approve(rerun, "", second_key()).text("code") == "obligation_exists");
  BOOST_TEST(now_of(held.job).text("paid") == "0");
}

BOOST_AUTO_TEST_CASE(a_stop_while_rows_are_leaving_says_how_many_had_left) {
  HeldPayroll held(26'000, 150);
  held.release();
  BOOST_REQUIRE(eventually([&] { return now_of(held.job).text("paid") != "0"; }));
  const auto stopped = http().post(path_of(held.job) + "/stop", "");
  await_all_final(*Running::it);
  const auto end = now_of(held.job).json();
  BOOST_TEST_MESSAGE(stopped.body);
  if (stopped.status == 200) {
    BOOST_TEST(end["paid"] == stopped.json()["had_left"]);
    BOOST_TEST(end["cancelled"] == stopped.json()["cancelled"]);
  }
  BOOST_TEST(end["paid"].get<int>() + end["cancelled"].get<int>() == 150);
  BOOST_TEST(Running::it->verify({}).ok());
}

BOOST_AUTO_TEST_CASE(a_stop_that_a_crash_has_interrupted_is_finished_after_the_start) {
  HeldPayroll held(27'000, 10);
  in_database("update bulk_jobs set state = 'STOPPED', ended_at = now(), stopped_by = 'awa' where id = '" +
              to_string(BulkId::from(held.job.text("id"))->uuid) + "'");
  Running::it->end(SIGKILL);
  Running::it->start();
  BOOST_TEST(eventually([&] { return now_of(held.job).text("cancelled") == "10"; }));
  held.release();
}

BOOST_AUTO_TEST_CASE(each_decision_is_one_event_with_its_client_and_without_the_payees) {
  HeldPayroll held(28'000, 2);
  for (const char* verb : {"/pause", "/pause", "/resume", "/stop", "/stop"})
    BOOST_TEST(http().post(path_of(held.job) + verb, "").status == 200);
  held.release();
  BOOST_TEST(kinds_of_events(held.job) ==
             "bulk.uploaded bulk.approved bulk.paused bulk.resumed bulk.stopped ");
  const auto rerun = http().post(path_of(held.job) + "/rerun", "");
  BOOST_TEST(events_of(rerun).at(0).at("rerun_of") == held.job.text("id"));
  const auto job = now_of(held.job);
  for (const json& event : events_of(job)) {
    BOOST_TEST(event.at("client") ==
               job.text(event.at("kind") == "bulk.approved" ? "approved_by" : "uploaded_by"));
    BOOST_TEST(event.contains("key"));
    BOOST_TEST(event.at("digest") == job.text("digest"));
    BOOST_TEST(event.at("payments") == 2);
    BOOST_TEST(event.at("amount") == "56001");
    BOOST_TEST(event.dump().find("22505010") == std::string::npos);
  }
}

BOOST_AUTO_TEST_CASE(a_crash_between_an_approval_and_its_event_neither_loses_nor_doubles_the_event) {
  // A trigger holds the event on its way into the chain, and then on its way out of the store. It does so
  // only until the database ends with the process.
  int amount = 29'000;
  for (const std::string step : {"insert on events", "delete on bulk_events"}) {
    const auto job = upload(salaries(++amount, 1));
    {
      pqxx::connection db(Running::it->database_url());
      pqxx::nontransaction tx(db);
      const auto now = tx.quote(tx.exec1("select now()")[0].c_str());
      tx.exec(
          "create function waits() returns trigger language plpgsql as $$ begin "
          "if pg_postmaster_start_time() < " +
          now + " then perform pg_sleep(600); end if; return coalesce(new, old); end $$");
      tx.exec("create trigger waits before " + step + " for each row execute function waits()");
      const auto approval =
          std::async(std::launch::async, [&job, key = second_key()] { return approve(job, "", key); });
      BOOST_TEST(eventually(
          [&] { return !tx.exec("select from pg_stat_activity where wait_event = 'PgSleep'").empty(); }));
      Running::it->end(SIGKILL);
    }
    Running::it->start();
    // The drop alone would lock the partitions before their table, and so deadlock with the ledger writer.
    in_database("lock " + step.substr(step.rfind(' ')) + "; drop function waits cascade");
    BOOST_TEST(eventually([&] { return kinds_of_events(job).ends_with("bulk.finished "); }));
    BOOST_TEST(kinds_of_events(job) == "bulk.uploaded bulk.approved bulk.finished ");
  }
}

BOOST_AUTO_TEST_CASE(the_check_and_the_approval_know_the_rules_against_fraud) {
  const std::string rule = "/api/v1/records/risk_rule/daily";
  const auto change =
      http().send("PUT", rule, {{"X-API-Key", Running::it->api_key()}, {"Content-Type", "application/json"}},
                  R"({"reason":"test","value":{"check":"total","by":"payer","window_s":86400,)"
                  R"("currency":"XOF","above":"1500","action":"refuse","text":"a day"}})");
  BOOST_REQUIRE_MESSAGE(change.status == 202, change.body);
  Http(Running::it->url(), second_key())
      .post(rule + "/approve", json{{"digest", change.text("proposal/digest")}}.dump());
  const auto payer = Running::wallet("+221770000083");
  http().post("/api/v1/accounts/" + payer + "/fund", R"({"amount":"9000","currency":"XOF"})", payer);
  const auto file_of = [&](int rows, int amount, const std::string& policy) {
    std::string text = "msisdn,amount\n";
    for (int i = 0; i < rows; ++i) text += phone(i) + ',' + std::to_string(amount) + '\n';
    return http().post("/api/v1/bulk?policy=" + policy + "&account=" + payer, text);
  };
  const auto whole = file_of(20, 100, "all_or_nothing");
  BOOST_TEST(whole.text("state") == "REFUSED");
  BOOST_TEST(whole.text("wrong") == "5");
  BOOST_TEST(http().get(path_of(whole) + "/rows").text("data/0/errors/0/code") == "risk_refused");
  BOOST_TEST(file_of(2'500, 1, "continue").text("payments") == "1500");  // counted over its portions

  const auto fitted = file_of(10, 100, "all_or_nothing");
  BOOST_TEST(fitted.text("state") == "CHECKED");
  pay(file_of(10, 101, "continue"));
  const auto refused = approve(fitted, "", second_key());
  BOOST_TEST(refused.text("code") == "risk_refused");
  BOOST_TEST(refused.text("detail").find("row 6") != std::string::npos, refused.body);
  BOOST_TEST(now_of(fitted).text("state") == "CHECKED");
}

BOOST_AUTO_TEST_CASE(a_refused_cell_comes_back_without_its_invisible_characters) {
  const std::string turns_the_text = "\xE2\x80\xAE";
  const auto job = upload("msisdn,amount,name\n7" + turns_the_text + "7,1" + turns_the_text + "0,A" +
                          turns_the_text + "\n");
  for (const char* part : {"/result", "/rows"}) {
    const auto shown = http().get(path_of(job) + part).body;
    BOOST_TEST(shown.find("7?7") != std::string::npos, shown);
    BOOST_TEST(shown.find(turns_the_text) == std::string::npos, shown);
  }
}

BOOST_AUTO_TEST_SUITE_END()
