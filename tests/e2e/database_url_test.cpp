// With a PostgreSQL of the user's: settled uses it, alone.
#include "tests/database_fixture.hpp"
#include "tests/e2e/load.hpp"
#include "tests/sandbox/temp_dir.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <arpa/inet.h>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(database_url_test)

namespace {
/// A database of the user's: empty, settled brings its tables.
std::string empty_database(const std::string& name, const std::string& more = "") {
  auto& server = Cluster::instance().postgres();
  pqxx::connection db(server.url_for("postgres", "postgres"));
  pqxx::nontransaction(db).exec("create database " + name + " owner settled " + more);
  return server.url_for("settled", name);
}
/// Takes connections and never says a word.
class SilentServer {
 public:
  SilentServer() : fd_(::socket(AF_INET, SOCK_STREAM, 0)) {
    sockaddr_in at{};
    at.sin_family = AF_INET;
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof at;
    BOOST_REQUIRE(::bind(fd_, reinterpret_cast<sockaddr*>(&at), size) == 0);
    BOOST_REQUIRE(::listen(fd_, 8) == 0);
    BOOST_REQUIRE(::getsockname(fd_, reinterpret_cast<sockaddr*>(&at), &size) == 0);
    port_ = ntohs(at.sin_port);
  }
  ~SilentServer() { ::close(fd_); }
  SilentServer(const SilentServer&) = delete;
  SilentServer& operator=(const SilentServer&) = delete;
  std::string url(const std::string& more = "") const {
    return "postgresql://settled@127.0.0.1:" + std::to_string(port_) + "/silent" + more;
  }

 private:
  int fd_;
  std::uint16_t port_ = 0;
};

std::vector<std::string> flags(const std::string& url) { return {"--database-url", url, "--sandbox", "on"}; }
void settle_some(const Settled& settled, const std::string& name) {
  Load load(settled, orders(name, 30, "ABIDCIAB", "DAKRSNDA", "1000"), 4);
  for (const Sent& order : load.finish()) BOOST_TEST(order.status == 202);
  await_all_final(settled);
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_database_of_the_users_is_used_and_no_private_one_is_made) {
  const auto url = empty_database("users_own");
  Settled settled(flags(url));
  settled.start();
  open_account(settled, "vostro", "ABIDCIAB", "XOF", "1000000");
  open_account(settled, "nostro", "DAKRSNDA", "XOF", "1000000");
  Load load(settled, orders("own", 60, "ABIDCIAB", "DAKRSNDA", "1000"), 8);
  const auto& history = load.finish();
  await_all_final(settled);
  auto verdict = check_books(settled, history);
  BOOST_TEST(verdict.settlements["COMPLETED"] == 60);
  BOOST_TEST(!std::filesystem::exists(settled.folder() / "postgres"));
  settled.end_in_order();
  pqxx::connection db(connection_string(url));
  BOOST_TEST(pqxx::nontransaction(db).exec1("select count(*) from settlement_transactions")[0].as<int>() ==
             60);
}

// The server of these tests asks nobody for a password: any may stand in the URL.
BOOST_AUTO_TEST_CASE(in_production_the_databases_password_is_in_no_file_and_the_endpoint_still_names_it) {
  const TempDir folder;
  std::ofstream(folder.path() / "key") << std::string(32, 'k') << '\n';
  std::ofstream(folder.path() / "settled.toml")
      << "[storage]\naccept_plain_copies = true\n[cluster]\nreplication = \"accept_loss\"\n"
      << "[security]\napi_key = \"file:" << (folder.path() / "key").string()
      << "\"\nsecret_key = \"file:" << (folder.path() / "key").string() << "\"\n";
  for (const std::string environment : {"production", "development"}) {
    const auto url = empty_database("with_a_password_in_" + environment);
    Settled settled({"--config", (folder.path() / "settled.toml").string(), "--environment", environment,
                     "--database-url", url + "&password=S3cretPw"});
    settled.start();
    const auto file = settled.folder() / "endpoint.json";
    const bool ours = std::filesystem::status(file).permissions() ==
                      (std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
    BOOST_TEST(ours, "endpoint.json is 0600");
    BOOST_TEST((settled.database_url().find("S3cretPw") == std::string::npos) ==
               (environment == "production"));
    BOOST_TEST(verify({.database_url = settled.database_url()}).ok());
    if (environment == "production")
      for (const auto& entry : std::filesystem::recursive_directory_iterator(settled.folder())) {
        if (!entry.is_regular_file()) continue;
        std::ifstream in(entry.path());
        const std::string text{std::istreambuf_iterator<char>(in), {}};
        BOOST_TEST((text.find("S3cretPw") == std::string::npos), entry.path());
      }
    settled.end_in_order();
  }
}

BOOST_AUTO_TEST_CASE(a_password_that_is_not_encoded_in_the_url_ends_the_start_and_is_not_shown) {
  Settled settled(flags("postgresql://settled:S3cret@Pw@127.0.0.1/nowhere"));
  settled.launch();
  BOOST_TEST(settled.await_end() == 78);
  BOOST_TEST((settled.log().find("Write %40 for @") != std::string::npos), settled.log());
  for (const char* part : {"S3cret", "Pw"})
    BOOST_TEST((settled.log().find(part) == std::string::npos), settled.log());
  // Those who read the books without settled come by here.
  for (const char* url : {"postgresql://u:S3cret@Pw@127.0.0.1/x", "host=127.0.0.1 password=S3cret Pw"})
    BOOST_CHECK_EXCEPTION(connection_string(url), WrongDatabaseUrl, [](const WrongDatabaseUrl& e) {
      return std::string(e.what()).find("S3cret") == std::string::npos &&
             std::string(e.what()).find("Pw") == std::string::npos;
    });
}

BOOST_AUTO_TEST_CASE(the_ssl_of_an_asyncpg_url_is_its_sslmode) {
  for (const auto& [query, mode] : {std::pair("?ssl=require", "require"),
                                    {"?application_name=a&ssl=verify-full&sslrootcert=ca.pem", "verify-full"},
                                    {"?ssl=disable&application_name=a", "disable"},
                                    {"?ssl=true", "require"}}) {
    const auto words =
        connection_string(std::string("postgresql+asyncpg://settled@127.0.0.1/settled") + query);
    BOOST_TEST((words.find("sslmode='" + std::string(mode) + '\'') != std::string::npos), words);
  }
}

BOOST_AUTO_TEST_CASE(a_role_that_may_only_read_can_verify_and_cannot_run_the_service) {
  const auto url = Cluster::instance().make_database() + "&options=-cdefault_transaction_read_only%3Don";
  BOOST_TEST(verify({.database_url = url}).ok());
  BOOST_CHECK_EXCEPTION(pg_connect(url), pqxx::broken_connection, [](const std::exception& e) {
    return std::string(e.what()).find("a server that only reads") != std::string::npos;
  });
}

BOOST_AUTO_TEST_CASE(a_data_folder_that_cannot_be_written_ends_the_start_with_its_own_code) {
  Settled settled;
  std::filesystem::create_directory(settled.folder() / "settled.lock");  // so that no file can have this name
  settled.launch();
  BOOST_TEST(settled.await_end() == 73);
  BOOST_TEST((settled.log().find("cannot write " + settled.folder().string()) != std::string::npos),
             settled.log());
}

BOOST_AUTO_TEST_CASE(a_second_settled_is_refused_while_the_first_lives_and_takes_over_when_it_is_gone) {
  const auto url = empty_database("wanted_twice");
  Settled first(flags(url));
  first.start();
  open_account(first, "vostro", "ABIDCIAB", "XOF", "1000000");
  open_account(first, "nostro", "DAKRSNDA", "XOF", "1000000");

  Settled second(flags(url));
  second.launch();
  // The first goes on as if nothing were.
  settle_some(first, "first");
  BOOST_TEST(second.await_end() != 0);
  BOOST_TEST((second.log().find("Not started") != std::string::npos), second.log());
  BOOST_TEST((second.log().find("another settled") != std::string::npos), second.log());
  BOOST_TEST((second.log().find("settled ready") == std::string::npos), "it never said that it is ready");
  settle_some(first, "first-again");

  BOOST_TEST(first.end(SIGKILL) == -SIGKILL);
  second.start();
  settle_some(second, "second");
  second.end_in_order();
}

BOOST_AUTO_TEST_CASE(a_database_that_is_not_there_ends_the_start_with_a_sentence) {
  Settled settled(flags("postgresql://settled@127.0.0.1:1/nowhere"));
  settled.launch();
  BOOST_TEST(settled.await_end() == 69);
  BOOST_TEST((settled.log().find("Not started") != std::string::npos), settled.log());
}

BOOST_AUTO_TEST_CASE(a_database_that_is_not_in_utf_8_is_refused_before_anything_is_changed) {
  int number = 0;
  for (const std::string encoding : {"LATIN1", "SQL_ASCII"}) {
    const auto url = empty_database("foreign_" + std::to_string(++number),
                                    "encoding '" + encoding + "' template template0");
    Settled settled(flags(url));
    settled.launch();
    BOOST_TEST(settled.await_end() == 78);
    BOOST_TEST((settled.log().find("encoding " + encoding + "; settled needs UTF8") != std::string::npos),
               settled.log());
    pqxx::connection db(connection_string(url));
    BOOST_TEST(pqxx::nontransaction(db)
                   .exec1("select count(*) from pg_tables where schemaname = 'public'")[0]
                   .as<int>() == 0);
  }
}

BOOST_AUTO_TEST_CASE(a_database_that_never_answers_ends_the_start_within_seconds) {
  const SilentServer server;
  Settled settled(flags(server.url()));
  settled.launch();
  const auto before = std::chrono::steady_clock::now();
  BOOST_TEST(settled.await_end() == 69);
  BOOST_TEST((std::chrono::steady_clock::now() - before < std::chrono::seconds(20)));
}

BOOST_AUTO_TEST_CASE(a_start_that_hangs_ends_on_a_signal) {
  const SilentServer server;
  Settled settled(flags(server.url("?connect_timeout=600")));
  settled.launch();
  BOOST_REQUIRE(eventually([&] { return std::filesystem::exists(settled.folder() / "settled.lock"); }));
  BOOST_TEST(settled.end(SIGTERM) == 128 + SIGTERM);
}

BOOST_AUTO_TEST_SUITE_END()
