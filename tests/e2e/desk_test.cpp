// A day at the desk: money comes in, a file from a French spreadsheet is paid, a bank goes silent, a customer
// calls, the shift ends.
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <filesystem>
#include <fstream>
#include <unistd.h>

using namespace settled::tests;
using nlohmann::json;

namespace desk_test {
struct Running {
  Running() {
    config =
        (std::filesystem::temp_directory_path() / ("desk-" + std::to_string(::getpid()) + ".toml")).string();
    std::ofstream(config) << "[limits]\nfunding_alone_max = [\"XOF=6000000\"]\n";
    it = std::make_unique<Settled>(std::vector<std::string>{"--config", config});
    it->start();
    vostro = open_account(*it, "vostro", "ABIDCIAB", "XOF", "1000000");
    open_account(*it, "nostro", "DAKRSNDA", "XOF", "5000000");
  }
  ~Running() {
    it.reset();
    std::filesystem::remove(config);
  }
  std::string config;
  static inline std::unique_ptr<Settled> it;
  static inline std::string vostro;
};

Ran settlectl(const std::string& arguments, const std::string& environment = "") {
  return run_settlectl(*Running::it, arguments, environment);
}
std::string check(const std::string& arguments, int code, const std::string& says,
                  const std::string& environment = "") {
  const auto ran = settlectl(arguments, environment);
  BOOST_TEST(ran.code == code, arguments << " ended with " << ran.code << ": " << ran.out);
  BOOST_TEST(ran.out.find(says) != std::string::npos, arguments << " said " << ran.out);
  return ran.out;
}
std::string written(const std::string& name, const std::string& content) {
  const auto path = Running::it->folder() / name;
  std::ofstream(path) << content;
  return "'" + path.string() + "'";
}
json post(const std::string& path, const std::string& body, const std::string& key) {
  auto http = Running::it->http();
  return json::parse(http.post(path, body, key).body);
}
/// The longest line, in characters.
std::size_t widest(const std::string& text) {
  std::size_t widest = 0, now = 0;
  for (const char c : text) {
    now = c == '\n' ? 0 : now + ((static_cast<unsigned char>(c) & 0xC0U) != 0x80U ? 1 : 0);
    widest = std::max(widest, now);
  }
  return widest;
}
}  // namespace desk_test

BOOST_AUTO_TEST_SUITE(desk_test, *boost::unit_test::fixture<Running>())
BOOST_AUTO_TEST_SUITE(at_the_desk)

BOOST_AUTO_TEST_CASE(a_large_sum_that_comes_in_is_recorded_by_two_people_and_once) {
  const auto fund = "account fund " + Running::vostro + " 6000000 XOF --reference BCEAO-7719";
  check(fund, 0, "settlectl record approve funding BCEAO-7719");
  check("account show " + Running::vostro, 0, "1 000 000");
  const auto proposal = json::parse(settlectl(fund + " --json").out);
  const auto approve =
      "record approve funding BCEAO-7719 --digest " + proposal.at("digest").get<std::string>();
  check(approve, 77, "same_person");
  check(approve + " --as-approver", 0, "Approved.");
  check("account show " + Running::vostro, 0, "7 000 000");
  check(fund, 65, "reference_exists");
  check("account fund " + Running::vostro + " 5 XOF --reference BCEAO-7719", 65, "reference_exists");
  const auto statement = check("account statement " + Running::vostro + " --csv", 0, "BCEAO-7719");
  BOOST_TEST(statement.find("opening balance") != std::string::npos, statement);
  check("account statement " + Running::vostro, 0, "solde final", "LANG=fr_SN.UTF-8 LC_ALL=");
}

BOOST_AUTO_TEST_CASE(sentences_titles_and_errors_follow_lang_and_json_does_not) {
  const std::string french = "LANG=fr_SN.UTF-8 LC_ALL= LC_MESSAGES=";
  check("settlement held", 0, "No order is in review.", "LC_ALL=C");
  check("settlement held", 0, "Aucun ordre n'est en examen", french);
  check("account list", 0, "disponible", french);
  check("account set " + Running::vostro, 64, "Rien à modifier", french);
  check("account list --json", 0, "\"available\"", french);
}

BOOST_AUTO_TEST_CASE(a_file_from_a_french_spreadsheet_is_shown_then_paid_then_found) {
  const auto file = written("decembre.csv",
                            "\xEF\xBB\xBFN° facture;Banque payeuse;Bénéficiaire;Montant;Devise;Motif\r\n"
                            "F-1;ABIDCIAB;DAKRSNDA;1 250,00;XOF;Eau\r\n"
                            "F-2;ABIDCIAB;DAKRSNDA;\"150\u202F041,00\";XOF;Loyer\r\n");
  const auto out = " --out '" + (Running::it->folder() / "decembre.out.csv").string() + "'";
  check("settlement send " + file + " --dry-run", 0, "Payments: 2, together 151 291 XOF.");
  BOOST_TEST(settlectl("settlement list --obligation F-1 --json").out.empty());
  check("settlement send " + file + out, 0, "2 completed");
  check("find 150 041", 0, "150 041 XOF");
  check("find F-1", 0, "obligation_id");
  check("find nothing-like-this", 1, "Nothing found");
  const auto wrong = written("faux.csv",
                             "Facture;Payeur;Bénéficiaire;Montant;Devise\nF-3;ABIDCIAB;DAKR;6,50E+08;XOF\n"
                             "F-4;ABIDCIAB;DAKRSNDA;5;XOF\n");
  const auto told =
      check("settlement send " + wrong + " --dry-run", 1, "Rien n'a été envoyé.", "LANG=fr_FR.UTF-8 LC_ALL=");
  for (const char* problem : {"to_bank", "6,50E+08", "Paiements : 1, en tout 5 XOF"})
    BOOST_TEST(told.find(problem) != std::string::npos, told);
}

BOOST_AUTO_TEST_CASE(an_invoice_is_paid_once_also_under_another_key) {
  const auto body = order_body("INV-1", "ABIDCIAB", "DAKRSNDA", "700", "XOF");
  const auto first = post("/api/v1/settlements", body, "inv-1");
  const auto second = post("/api/v1/settlements", body, "inv-1b");
  BOOST_TEST(second.at("code") == "obligation_exists");
  BOOST_TEST(second.at("existing") == first.at("id"));
  auto part = body;
  part.insert(part.size() - 1, R"(,"allow_repeat":true)");
  BOOST_TEST(post("/api/v1/settlements", part, "inv-1c").contains("id"));
}

BOOST_AUTO_TEST_CASE(an_order_that_failed_is_sent_again_when_there_is_money) {
  const auto body = order_body("BIG-1", "ABIDCIAB", "DAKRSNDA", "90000000", "XOF");
  const std::string id = post("/api/v1/settlements", body, "big-1").at("id");
  check("status " + id, 1, "insufficient_funds");
  check("settlement retry " + id, 1, "Sent again as");  // still no money
  check("settlement retry " + id, 1, "Nothing was sent now");
  const std::string paid =
      post("/api/v1/settlements", order_body("OK-1", "ABIDCIAB", "DAKRSNDA", "7", "XOF"), "ok-1").at("id");
  await_all_final(*Running::it);
  check("settlement retry " + paid, 65, "illegal_transition");
}

BOOST_AUTO_TEST_CASE(a_silent_bank_is_on_the_first_screen_and_in_the_report_of_the_shift) {
  await_all_final(*Running::it);
  check("status", 0, "ALL IS WELL");
  Running::it->fault("drop_answer", R"("rate":1,"op":"SEND")");
  Running::it->fault("error", R"("rate":1,"op":"INQUIRY","status":500)");
  const std::string id =
      post("/api/v1/settlements", order_body("LOST-1", "ABIDCIAB", "DAKRSNDA", "1250041", "XOF"), "lost-1")
          .at("id");
  BOOST_REQUIRE(eventually([&] { return settlectl("doubt").out.find(id) != std::string::npos; }));
  const auto screen = check("status", 1, "in doubt  1 payment  1 250 041 XOF", "COLUMNS=80");
  BOOST_TEST(widest(screen) <= 80U, screen);
  check("status", 1, "À SURVEILLER", "LANG=fr_SN.UTF-8 LC_ALL=");
  check("settlement list --in-doubt --amount 1250041", 0, id);
  const auto report = check("report shift", 0, "in doubt now", "COLUMNS=80");
  BOOST_TEST(widest(report) <= 80U, report);
  for (const char* list : {"doubt", "account holds", "account list", "settlement list"})
    BOOST_TEST(widest(settlectl(list, "COLUMNS=80").out) <= 80U, list);
  Running::it->clear_faults();
  await_all_final(*Running::it);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
