// Files and bodies as people and other systems send them, over the real program.
#include "formats/sheets/workbook.hpp"
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>
#include <pqxx/pqxx>

#include <csignal>
#include <fstream>

namespace saved_files {
using namespace settled;
using namespace settled::tests;
using nlohmann::json;

struct House {
  House() {
    it = std::make_unique<Settled>();
    it->start();
    open_account(*it, "vostro", "ABIDCIAB", "XOF", "1000000");
    open_account(*it, "nostro", "DAKRSNDAXXX", "XOF", "1000000");
    open_account(*it, "nostro", "MTN-CI", "XOF", "1000000");
    for (const char* number : {"+2250700000001", "+2250700000002", "+2250700000000"})
      employer = it->http()
                     .post("/api/v1/accounts",
                           json{{"kind", "wallet"}, {"msisdn", number}, {"currency", "XOF"}}.dump())
                     .text("id");
    it->http().post("/api/v1/accounts/" + employer + "/fund", R"({"amount":"900 000","currency":"XOF"})",
                    "first");
  }
  ~House() { it.reset(); }
  static inline std::unique_ptr<Settled> it;
  static inline std::string employer;
};

Http api() { return House::it->http(); }
bool has(const std::string& text, const std::string& words) { return text.find(words) != text.npos; }

Reply send_file(const std::string& file, const std::string& query = "", const Headers& more = {}) {
  Headers headers{{"X-API-Key", House::it->api_key()}};
  headers.insert(headers.end(), more.begin(), more.end());
  return api().send("POST", "/api/v1/bulk?account=" + House::employer + query, headers, file);
}
Reply job_now(const Reply& job, const std::string& below = "") {
  return api().get("/api/v1/bulk/" + job.text("id") + below);
}

Ran with_file(const std::string& command, const std::string& name, const std::string& content,
              const std::string& flags = "") {
  const auto file = House::it->folder() / name;
  std::ofstream(file, std::ios::binary) << content;
  return run_settlectl(*House::it, command + " '" + file.string() + "' " + flags);
}
Ran settle(const std::string& rows, const std::string& flags = "") {
  return with_file("settlement send", "orders.csv",
                   "obligation_id,from_bank,to_bank,amount,currency,date\n" + rows,
                   "--out '" + (House::it->folder() / "result.csv").string() + "' " + flags);
}

long long number_in_database(const std::string& query) {
  pqxx::connection db(House::it->database_url());
  return pqxx::nontransaction(db).exec1(query)[0].as<long long>();
}

Reply order(const std::string& key, const json& more) {
  json body{{"obligation_id", key},
            {"from_bank", "ABIDCIAB"},
            {"to_bank", "DAKRSNDA"},
            {"amount", "100"},
            {"currency", "XOF"}};
  body.update(more);
  return api().post("/api/v1/settlements", body.dump(), key);
}

std::string many_rows(int count, const std::string& last = "") {
  std::string file = "phone,amount\n";
  for (int i = 1; i <= count; ++i) file += "+2250700000001," + std::to_string(i) + '\n';
  return file + last;
}
}  // namespace saved_files

BOOST_AUTO_TEST_SUITE(saved_files_test, *boost::unit_test::fixture<saved_files::House>())
using namespace saved_files;

BOOST_AUTO_TEST_CASE(a_clerks_workbook_is_paid_to_the_franc_by_one_command_that_waits_for_the_end) {
  constexpr auto number = SheetCell::Kind::number;
  const auto workbook =
      write_workbook("Paie", {{{"Paie de décembre"}},
                              {},
                              {{"Nom"}, {"Fonction"}, {"N° Téléphone"}, {"Net à payer (FCFA)"}},
                              {{"Awa Sy"}, {"Chef"}, {"700000001", number}, {"150000.00000000003", number}},
                              {{"Moussa Ba"}, {}, {"05 05 00 00 02"}, {"95 000"}},
                              {{"Total"}, {}, {}, {"245000", number}}});
  const auto paid = with_file("bulk send", "paie.xlsx", workbook,
                              "--account +2250700000000 --country 225 --policy all_or_nothing --approve");
  BOOST_TEST(paid.code == 0, paid.out);
  BOOST_TEST(has(paid.out, "2 paid, 0 failed"), paid.out);
  BOOST_TEST(has(paid.out, "Columns that are left out: Fonction."), paid.out);
  BOOST_TEST(api().get("/api/v1/accounts?msisdn=%2B2250700000001").text("data/0/balance") == "150000");
  BOOST_TEST(api().get("/api/v1/accounts/" + House::employer).text("balance") == "655000");
}

BOOST_AUTO_TEST_CASE(an_error_has_the_clerks_title_and_the_employees_name_in_the_clerks_language) {
  const auto job = send_file(
      "Matricule;Nom;Téléphone;Net à payer\nM-7;Awa Sy;+2250700000001;abc\nM-8;Ba;+2250700000002;7\n",
      "&file_name=Paie%20d%C3%A9c.csv");
  const auto row = api().send("GET", "/api/v1/bulk/" + job.text("id") + "/rows",
                              {{"X-API-Key", House::it->api_key()}, {"Accept-Language", "fr"}}, "");
  BOOST_TEST(row.text("data/0/errors/0/column") == "amount");
  BOOST_TEST(
      row.text("data/0/errors/0/message")
          .starts_with("Colonne « Net à payer » : « abc » n'est pas un montant. Attendu : un nombre entier"),
      row.body);
  const auto shown = run_settlectl(*House::it, "bulk show " + job.text("id"), "COLUMNS=200");
  BOOST_TEST(has(shown.out, "Row 2 (Awa Sy, M-7, +2250700000001): Column \"Net à payer\""), shown.out);
  const auto result = job_now(job, "/result?lang=fr");
  BOOST_TEST(has(result.header("content-disposition"), "paie-dec-resultat.csv"));
  BOOST_TEST(has(result.body, ";non envoyé;interne;"), result.body);
  for (const auto& file : {result.body, job_now(job, "/result").body})
    BOOST_TEST(send_file(file).text("needed") == "7");
}

BOOST_AUTO_TEST_CASE(a_wrong_row_is_wrong_again_when_its_result_comes_back) {
  const auto job = send_file(
      "Nom,Téléphone,Devise,Montant\nAwa,+2250700000001,XOF,150,000\nBa,+2250700000002,EUR,151\nKo,+"
      "2250700000003,XOF,7\n");
  BOOST_TEST(job.text("needed") == "7");
  for (const char* lang : {"/result?lang=fr", "/result"})
    BOOST_TEST(send_file(job_now(job, lang).body).text("needed") == "7", lang);
}

BOOST_AUTO_TEST_CASE(the_template_is_read_when_it_is_filled_in) {
  for (const std::string lang : {"en", "fr"}) {
    auto filled = api().get("/api/v1/bulk/template?lang=" + lang).body + "Awa;M-1;+2250700000001;9;Prime\n";
    if (lang == "en") std::ranges::replace(filled, ';', ',');
    BOOST_TEST(send_file(filled).json()["layout"]["columns"].size() == 5U);
    BOOST_TEST(
        has(send_file(api().get("/api/v1/bulk/template?format=xlsx&lang=" + lang).body).body, "no payment"));
  }
}

BOOST_AUTO_TEST_CASE(a_file_that_is_refused_leaves_no_job_and_no_bytes) {
  const auto stored = [] {
    return number_in_database(
        "select (select count(*) from bulk_jobs) + (select count(*) from bulk_files) + (select count(*) from "
        "bulk_rows)");
  };
  const auto before = stored();
  BOOST_TEST(has(send_file(many_rows(3'000, "Total,1\n")).body, "add up to 4501500"));
  const auto competing = send_file("phone;Salaire;Net\n+2250700000001;9;7\n");
  BOOST_TEST(competing.text("errors/0/pointer") == "amount_column", competing.body);
  BOOST_TEST(stored() == before);
  BOOST_TEST(send_file("phone;Salaire;Net\n+2250700000001;9;7\n", "&amount_column=Net").text("needed") ==
             "7");
}

BOOST_AUTO_TEST_CASE(the_check_of_a_stored_file_goes_on_after_a_crash) {
  // The check cannot store a row before the process is killed.
  pqxx::connection db(House::it->database_url());
  auto blocking = std::make_unique<pqxx::work>(db);
  blocking->exec0("lock table bulk_rows in share mode");
  const auto file = many_rows(3'000) + std::string(1U << 20, '\n') + "0700000002,5\n";
  const auto job = send_file(file, "&country=225", {{"Prefer", "respond-async"}});
  BOOST_REQUIRE_MESSAGE(job.status == 202, job.body);
  BOOST_TEST(job.header("preference-applied") == "respond-async");
  BOOST_TEST(job_now(job).text("state") == "CHECKING");
  BOOST_TEST(job_now(job).text("status") == "PENDING");
  House::it->end(SIGKILL);
  blocking.reset();
  House::it->start();
  BOOST_REQUIRE(eventually([&] { return job_now(job).text("state") == "CHECKED"; }));
  BOOST_TEST(job_now(job).text("payments") == "3001");
  BOOST_TEST(job_now(job).text("needed") == "4501505");
  BOOST_TEST(
      number_in_database(
          "select count(*) from bulk_jobs j where digest = (select sha256(string_agg(bytes, '' order by n)) "
          "from bulk_files where job = j.id) and row_count = 3001") == 1);
}

BOOST_AUTO_TEST_CASE(a_file_that_was_answered_at_once_and_is_refused_later_says_why) {
  const auto job = send_file(many_rows(2, "Total,1\n"), "", {{"Prefer", "respond-async"}});
  BOOST_REQUIRE(eventually([&] { return job_now(job).text("state") == "REFUSED"; }));
  BOOST_TEST(has(job_now(job).text("note"), "add up to 3. Needed: a total"), job_now(job).body);
}

BOOST_AUTO_TEST_CASE(a_blank_after_an_id_pays_nothing_twice) {
  const auto both = settle("G-401,ABIDCIAB,DAKRSNDA,15,XOF,\nG-401 ,ABIDCIAB,DAKRSNDA,15,XOF,\n,,,,,\n");
  BOOST_TEST(has(both.out, "1 completed · 0 failed · 0 refused · 1 duplicate"), both.out);
  BOOST_TEST(settle(" G-401,ABIDCIAB,DAKRSNDA,15,XOF,\n").code == 0);
  BOOST_TEST(order("blank", {{"obligation_id", "G-401\u00A0"}}).text("code") == "obligation_exists");
  BOOST_TEST(number_in_database(
                 "select count(*) from settlement_transactions where obligation_id like '%G-401%'") == 1);
}

BOOST_AUTO_TEST_CASE(nothing_of_a_file_is_sent_if_its_dates_have_two_meanings) {
  const auto refused = settle("D-1,ABIDCIAB,DAKRSNDA,15,XOF,\nD-2,ABIDCIAB,DAKRSNDA,15,XOF,1/5/2027\n");
  BOOST_TEST(refused.code == 65);
  BOOST_TEST(has(refused.out, "--dates"), refused.out);
  BOOST_TEST(
      number_in_database("select count(*) from settlement_transactions where obligation_id like 'D-%'") == 0);
}

BOOST_AUTO_TEST_CASE(a_bic_with_xxx_is_the_same_bank) {
  const auto paid = order("long", {{"from_bank", "ABIDCIABXXX"}});
  BOOST_TEST(paid.text("from_bank") == "ABIDCIABXXX", paid.body);
  BOOST_TEST(order("short", {{"obligation_id", "long"}}).text("code") == "obligation_exists");
  BOOST_TEST(has(api().get("/api/v1/settlements?from_bank=ABIDCIAB").body, paid.text("id")));
  BOOST_TEST(api().get("/api/v1/accounts?bank=DAKRSNDA").json()["data"].size() == 1U);
  BOOST_TEST(order("same", {{"to_bank", "ABIDCIABXXX"}}).text("code") == "same_bank");
  BOOST_TEST(api()
                 .post("/api/v1/accounts", R"({"kind":"vostro","bank":"ABIDCIABXXX","currency":"XOF"})")
                 .text("code") == "account_exists");
  const auto set = [](const std::string& bic, const char* status) {
    return api()
        .send("PUT", "/api/v1/banks/" + bic,
              {{"X-API-Key", House::it->api_key()}, {"Content-Type", "application/json"}},
              json{{"status", status}}.dump())
        .status;
  };
  BOOST_TEST(set("DAKRSNDA", "suspended") == 200);
  BOOST_TEST(order("held", {{"to_bank", "DAKRSNDAXXX"}}).text("code") == "bank_suspended");
  BOOST_TEST(set("DAKRSNDAXXX", "active") == 200);
  BOOST_TEST(order("free", json::object()).status == 202);
}

BOOST_AUTO_TEST_CASE(a_netting_has_one_position_for_both_spellings_and_nets_an_obligation_once) {
  open_account(*House::it, "vostro", "COTOBJBJ", "XOF", "1000");
  const std::string titles =
      "N\xB0 facture;Banque payeuse;B\xE9n\xE9"
      "ficiaire;Montant;Devise\r\n";
  const auto netted =
      with_file("--json settlement net", "net.csv",
                titles + "N-1;ABIDCIABXXX;COTOBJBJ;1 500;XOF\r\nN-2;COTOBJBJXXX;ABIDCIAB;500;XOF\r\n");
  BOOST_REQUIRE_MESSAGE(netted.code == 0, netted.out);
  BOOST_TEST(json::parse(netted.out)["positions"].size() == 2U);
  BOOST_TEST(
      with_file("settlement net", "net.csv", titles + "N-1 ;ABIDCIAB;COTOBJBJXXX;1 500;XOF\r\n").code == 65);
}

BOOST_AUTO_TEST_CASE(the_bodies_of_the_original_systems_are_read) {
  BOOST_TEST(
      order("float", {{"amount", 150.0}, {"purpose", nullptr}, {"metadata", nullptr}}).text("amount") ==
      "150");
  const json body{{"amount", 500},
                  {"currency", "XOF"},
                  {"recipient_phone", "+2250505000009"},
                  {"recipient_name", "Awa Sy"},
                  {"user_id", House::employer}};
  const auto payment = api().post("/api/v1/payments/initiate", body.dump(), "original");
  BOOST_TEST(payment.text("type") == "disburse", payment.body);
  BOOST_TEST(payment.text("metadata/recipient_name") == "Awa Sy");
  const auto waiting = order("later", {{"amount", "90000000"}, {"insufficient_funds", "queue"}});
  const auto cancelled = api().send("POST", "/api/v1/settlements/" + waiting.text("id") + "/cancel",
                                    {{"X-API-Key", House::it->api_key()}}, "");
  BOOST_TEST(cancelled.status == 200, cancelled.body);
}

BOOST_AUTO_TEST_CASE(a_record_lets_the_numbers_of_a_new_country_be_read) {
  const auto wallet = [](const char* number) {
    return api().post("/api/v1/accounts",
                      json{{"kind", "wallet"}, {"msisdn", number}, {"currency", "KES"}}.dump());
  };
  BOOST_TEST(wallet("+254712345678").status == 422);
  const json plan{
      {"country", "Kenya"}, {"lengths", {9}}, {"starts", {"7"}}, {"trunk_zero", true}, {"currency", "KES"}};
  const auto set = with_file("record set number_plan 254", "plan.json", plan.dump());
  const auto second =
      json::parse(std::ifstream(House::it->folder() / "endpoint.json")).value("approver_key", "");
  const std::string record = "/api/v1/records/number_plan/254";
  const json approval{{"digest", api().get(record).text("proposal/digest")}};
  const auto approved = Http(House::it->url(), second).post(record + "/approve", approval.dump());
  BOOST_REQUIRE_MESSAGE(approved.status == 200, set.out << approved.body);
  BOOST_TEST(wallet("0712 345678").text("msisdn") == "+254712345678");
  BOOST_TEST(has(wallet("+254312345678").body, "begins with 31"));
}

BOOST_AUTO_TEST_CASE(settlectl_refuses_a_file_above_a_limit_with_its_true_size_or_at_its_row) {
  const auto huge = House::it->folder() / "huge.csv";
  std::ofstream(huge) << "x";
  std::filesystem::resize_file(huge, 155'189'248);
  for (const std::string command : {"settlement send", "settlement net", "bulk send"})
    BOOST_TEST(has(run_settlectl(*House::it, command + " '" + huge.string() + "'", "COLUMNS=300").out,
                   "155189248 bytes (148 MiB)"),
               command);
  std::string rows = "obligation_id,from_bank,to_bank,amount,currency\n";
  for (int i = 0; i < 10'001; ++i) rows += std::to_string(i) + ",ABIDCIAB,DAKRSNDA,1,XOF\n";
  BOOST_TEST(has(with_file("settlement net", "many.csv", rows).out, "row 10002"));
}

BOOST_AUTO_TEST_SUITE_END()
