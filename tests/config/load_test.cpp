#include "config/load.hpp"

#include "config/address.hpp"
#include "config/schema.hpp"
#include "config/sign_in.hpp"
#include "config/sources/collector.hpp"
#include "connectors/registry.hpp"
#include "connectors/rest_bank/rest_bank.hpp"
#include "security/backups/pgp_secret_key.hpp"
#include "security/backups/unconfirmed_key.hpp"
#include "security/tls.hpp"
#include "telemetry/database_url.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <regex>
#include <sstream>
#include <sys/stat.h>
#include <unistd.h>

namespace fs = std::filesystem;
using namespace settled;

BOOST_AUTO_TEST_SUITE(load_test)

namespace {

struct Files {
  Files() {
    std::string name = "/tmp/settled-config-XXXXXX";
    if (!::mkdtemp(name.data())) throw std::runtime_error("mkdtemp");
    path = name;
    fs::current_path(path);  // where settled.toml is looked for
  }
  ~Files() {
    fs::current_path("/");
    fs::remove_all(path);
  }
  Files(const Files&) = delete;
  Files& operator=(const Files&) = delete;
  static void write(const std::string& file, const std::string& text) { std::ofstream(file) << text; }
  fs::path path;
};

LoadedConfig load(const std::vector<std::string>& flags, const std::vector<std::string>& environment = {}) {
  std::vector<const char*> argv{"settled"};
  for (const auto& flag : flags) argv.push_back(flag.c_str());
  std::vector<const char*> envp;
  envp.reserve(environment.size() + 1);
  for (const auto& variable : environment) envp.push_back(variable.c_str());
  envp.push_back(nullptr);
  return load_config(static_cast<int>(argv.size()), argv.data(), envp.data(), connector_schemas());
}

constexpr const char* secret_key =
    "SECRET_KEY=kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk";  // production needs one

std::string only_problem(const LoadedConfig& loaded) {
  BOOST_REQUIRE_EQUAL(loaded.problems.size(), 1U);
  return loaded.problems.front();
}

std::string only_risk(const LoadedConfig& loaded) {
  BOOST_TEST(loaded.problems.empty());
  BOOST_REQUIRE_EQUAL(loaded.risks.size(), 1U);
  return loaded.risks.front();
}

bool starts(const LoadedConfig& loaded) { return loaded.problems.empty() && loaded.risks.empty(); }

LoadedConfig in_bare_production(std::vector<std::string> environment) {
  environment.insert(environment.end(),
                     {"ENVIRONMENT=production", "API_KEY=" + std::string(40, 'a'), secret_key});
  return load({}, environment);
}

LoadedConfig in_production(std::vector<std::string> environment) {
  environment.insert(environment.end(),
                     {"SETTLED_CLUSTER_REPLICATION=accept_loss", "SETTLED_STORAGE_ACCEPT_PLAIN_COPIES=true"});
  return in_bare_production(environment);
}

ConfigEntry entry(const LoadedConfig& loaded, const std::string& key) {
  auto found =
      std::find_if(loaded.entries.begin(), loaded.entries.end(), [&](auto& e) { return e.key == key; });
  BOOST_REQUIRE(found != loaded.entries.end());
  return *found;
}

std::string source(const LoadedConfig& loaded, const std::string& key) { return entry(loaded, key).source; }

bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

}  // namespace

BOOST_FIXTURE_TEST_SUITE(config_load, Files)

BOOST_AUTO_TEST_CASE(nothing_given_is_a_development_start_that_works) {
  auto loaded = load({});
  BOOST_TEST(loaded.problems.empty());
  BOOST_TEST((loaded.command == Command::run));
  BOOST_TEST(loaded.config.server.http_port == 8086);
  BOOST_TEST(loaded.config.server.grpc_port == 50056);
  BOOST_TEST(loaded.config.server.http_host == "127.0.0.1");
  BOOST_TEST(loaded.config.database.url.empty());
  BOOST_TEST(loaded.config.storage.data_dir == "settled-dev");
  BOOST_TEST(loaded.config.sandbox.enabled);
  BOOST_TEST(source(loaded, "server.http_port") == "default");
}

BOOST_AUTO_TEST_CASE(a_flag_beats_the_environment_which_beats_the_file) {
  write("settled.toml", "[server]\nhttp_port = 1001\ngrpc_port = 1002\nhttp_threads = 3\n");
  auto loaded = load({"--http-port", "3001"}, {"HTTP_PORT=2001", "GRPC_PORT=2002"});
  BOOST_TEST(loaded.problems.empty());
  BOOST_TEST(loaded.config.server.http_port == 3001);
  BOOST_TEST(loaded.config.server.grpc_port == 2002);
  BOOST_TEST(loaded.config.server.http_threads == 3);
  BOOST_TEST(source(loaded, "server.http_port") == "--http-port");
  BOOST_TEST(source(loaded, "server.grpc_port") == "environment GRPC_PORT");
  BOOST_TEST(source(loaded, "server.http_threads") == "settled.toml:4");
}

BOOST_AUTO_TEST_CASE(our_own_variable_beats_the_short_name_and_empty_is_not_set) {
  auto loaded = load({}, {"SETTLED_SERVER_HTTP_PORT=5", "HTTP_PORT=6", "DATABASE_URL="});
  BOOST_TEST(loaded.problems.empty());
  BOOST_TEST(loaded.config.server.http_port == 5);
  BOOST_TEST(loaded.config.database.url.empty());
}

BOOST_AUTO_TEST_CASE(traces_go_far_only_encrypted) {
  const std::string variable = "OTEL_EXPORTER_OTLP_ENDPOINT=";
  for (const std::string good : {"", "https://otel.example:4318", "http://127.0.0.1:4318", "http://localhost",
                                 "http://otel-collector:4318"}) {
    const auto loaded = load({}, {variable + good});
    BOOST_TEST(starts(loaded), good);
    BOOST_TEST(loaded.config.telemetry.otlp_endpoint == good);
  }
  for (const auto& loaded :
       {load({}, {variable + "http://otel.example:4318"}), load({}, {variable + "http://localhost.example"}),
        load({}, {variable + "127.0.0.1:4317"}), in_production({variable + "http://otel-collector:4318"})}) {
    BOOST_TEST(contains(only_problem(loaded), "run a collector here"));
  }
}

BOOST_AUTO_TEST_CASE(the_headers_for_a_collector_are_read_as_opentelemetry_writes_them_and_are_never_shown) {
  const std::string endpoint = "OTEL_EXPORTER_OTLP_ENDPOINT=https://otel.example",
                    variable = "OTEL_EXPORTER_OTLP_HEADERS=";
  const auto loaded = load({}, {endpoint, variable + "Authorization=Basic%20hunter2==, team = pay"});
  const std::vector<std::string> lines{"Authorization: Basic hunter2==", "team: pay"};
  BOOST_TEST(collector_headers_from(loaded.config.telemetry.otlp_headers.reveal()).value() == lines);
  BOOST_TEST(entry(loaded, "telemetry.otlp_headers").value == "*** (env:OTEL_EXPORTER_OTLP_HEADERS)");
  for (const char* bad : {"hunter2", "=hunter2", "a=hunter2%0D%0Ab", "a=hunter2%2", "a b=hunter2"}) {
    const auto why = only_problem(load({}, {endpoint, variable + bad}));
    BOOST_TEST((contains(why, "cannot be read") && !contains(why, "hunter2")), why);
  }
}

BOOST_AUTO_TEST_CASE(the_start_and_the_check_refuse_with_all_risks_and_problems_at_once) {
  for (const auto command : {Command::run, Command::config_check}) {
    const auto answer = [command](LoadedConfig loaded) {
      loaded.command = command;
      std::ostringstream out, err;
      const int code = answer_command(loaded, out, err);
      return std::pair(code, err.str());
    };
    const auto [code, said] = answer(in_bare_production(
        {"SETTLED_SERVER_HTTP_HOST=0.0.0.0", "NATS_URL=nats://events:4222", "SETTLED_SANDBOX_ENABLED=true"}));
    BOOST_TEST(code == exit_config);
    for (const char* remedy : {"server.trusted_proxies", "nats.plain_text", "accept_loss",
                               "storage.accept_plain_copies", "sandbox.enabled"})
      BOOST_TEST(contains(said, remedy), said);
    BOOST_TEST(answer(in_production({})).first == 0);
  }
}

BOOST_AUTO_TEST_CASE(only_production_needs_a_key_for_backups_and_a_named_key_must_be_usable) {
  const std::string one_copy = "SETTLED_CLUSTER_REPLICATION=accept_loss",
                    named = "SETTLED_STORAGE_ENCRYPT_FOR=backup.pub";
  BOOST_TEST(contains(only_risk(in_bare_production({one_copy})), "backup-key make"));
  BOOST_TEST(
      starts(load({"--environment", "staging"}, {"API_KEY=" + std::string(40, 'a'), secret_key, one_copy})));

  BOOST_TEST(contains(only_risk(in_production({named})), "cannot be read"));
  const auto key = PgpSecretKey::generate();
  write(UnconfirmedKey::note_for("backup.pub"), UnconfirmedKey{key.fingerprint(), "backup-key.asc"}.note());
  BOOST_TEST(contains(only_risk(in_bare_production({one_copy, named})), "backup-key confirm"));
  write("backup.pub", key.public_half());
  BOOST_TEST(starts(in_bare_production({one_copy, named})));
  fs::remove(UnconfirmedKey::note_for("backup.pub"));
  write("backup.pub", key.secret_half());
  BOOST_TEST(contains(only_risk(in_bare_production({one_copy, named})), "has a secret key"));
}

BOOST_AUTO_TEST_CASE(the_setting_for_the_anchor_in_the_archive_is_accepted) {
  BOOST_TEST(starts(in_production({"SETTLED_HISTORY_ANCHOR_IN_ARCHIVE=true"})));
}

BOOST_AUTO_TEST_CASE(what_init_has_written_about_strictness_is_accepted_and_the_first_level_is_not) {
  write("settled.toml", "strict = true\n[security]\ncontrols = 2\n");
  BOOST_TEST(starts(in_production({})));
  write("settled.toml", "strict = false\n");
  BOOST_TEST(!starts(in_production({"SETTLED_SERVER_HTTP_HOST=0.0.0.0"})));
  write("settled.toml", "[security]\ncontrols = 1\n");
  BOOST_TEST(contains(only_problem(load({})), "security.controls"));
}

BOOST_AUTO_TEST_CASE(the_inbound_port_of_production_takes_one_private_address) {
  const auto at = [](const std::string& host) {
    return in_production({"SETTLED_SERVER_INBOUND_PORT=4001", "SETTLED_SERVER_INBOUND_HOST=" + host});
  };
  for (const char* host : {"127.0.0.1", "::1", "10.1.0.7", "fd00::7"}) BOOST_TEST(starts(at(host)), host);
  for (const char* host : {"0.0.0.0", "::", "41.207.0.1"})
    BOOST_TEST(contains(only_risk(at(host)), "server.inbound_host"), host);
}

BOOST_AUTO_TEST_CASE(events_leave_the_machine_as_plain_text_only_if_the_operator_says_so) {
  BOOST_TEST(contains(only_risk(in_production({"NATS_URL=nats://events:4222"})), "tls://"));
  BOOST_TEST(starts(in_production({"NATS_URL=nats://events:4222", "SETTLED_NATS_PLAIN_TEXT=true"})));
  BOOST_TEST(starts(in_production({"NATS_URL=tls://events:4222"})));
  BOOST_TEST(starts(in_production({"NATS_URL=nats://127.0.0.1:4222"})));
}

BOOST_AUTO_TEST_CASE(plain_http_beyond_loopback_needs_tls_or_a_trusted_proxy_in_production) {
  const std::string open = "SETTLED_SERVER_HTTP_HOST=0.0.0.0";
  BOOST_TEST(contains(only_risk(in_production({open})), "server.trusted_proxies"));
  BOOST_TEST(starts(load({}, {open})));
  const auto proxied = in_production({open, "SETTLED_SERVER_TRUSTED_PROXIES=10.0.0.5, 10.1.0.0/16"});
  BOOST_TEST(starts(proxied));
  BOOST_TEST(proxied.config.server.trusted_proxies.size() == 2U);
  BOOST_TEST(contains(only_problem(load({}, {"SETTLED_SERVER_TRUSTED_PROXIES=proxy.example"})),
                      "Write an IP address"));

  const auto own = self_signed({"pay.example"}, std::chrono::days(30));
  write("own.pem", own.certificate + own.key);
  const auto secure =
      in_production({open, "SETTLED_SERVER_TLS_CERTIFICATE=own.pem", "SETTLED_SERVER_TLS_KEY=own.pem"});
  BOOST_TEST(starts(secure));
}

BOOST_AUTO_TEST_CASE(a_network_has_the_addresses_that_begin_with_its_bits) {
  BOOST_TEST(is_in_network("10.1.255.3", "10.1.0.0/16"));
  BOOST_TEST(is_in_network("::ffff:10.1.0.3", "10.1.0.0/16"));
  BOOST_TEST(is_in_network("10.0.0.5", "10.0.0.5"));
  BOOST_TEST(is_in_network("fd00::7", "fd00::/8"));
  BOOST_TEST(!is_in_network("10.2.0.3", "10.1.0.0/16"));
  BOOST_TEST(!is_in_network("10.0.0.4", "10.0.0.5"));
  BOOST_TEST(!is_in_network("fd00::7", "0.0.0.0/0"));
  for (const char* wrong : {"", "10", "10.0.0", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0/8x", "::/129"})
    BOOST_TEST(!is_network(wrong), wrong);
}

BOOST_AUTO_TEST_CASE(a_file_for_tls_that_cannot_be_used_is_named_with_its_remedy) {
  write("one.pem", self_signed({"pay.example"}, std::chrono::days(30)).certificate);
  write("other.key", self_signed({"pay.example"}, std::chrono::days(30)).key);
  const auto with = [](const std::string& certificate, const std::string& key) {
    return only_problem(
        load({}, {"SETTLED_SERVER_TLS_CERTIFICATE=" + certificate, "SETTLED_SERVER_TLS_KEY=" + key}));
  };
  BOOST_TEST(
      contains(with("one.pem", "other.key"), "the key other.key does not fit the certificate one.pem"));
  BOOST_TEST(contains(with("one.pem", ""), "Set both"));
  BOOST_TEST(contains(with("one.pem", "one.pem"), "one.pem has no private key"));
  BOOST_TEST(contains(with("other.key", "other.key"), "other.key has no certificate"));
  BOOST_TEST(contains(with("none.pem", "other.key"), "none.pem cannot be read"));
  BOOST_TEST(
      contains(only_problem(load({}, {"SETTLED_HUB_CA_FILE=other.key"})), "hub.ca_file: other.key has no"));
}

BOOST_AUTO_TEST_CASE(staging_has_the_rules_of_production) {
  const auto loaded = load({"--environment", "staging", "--sandbox", "on"});
  BOOST_TEST(loaded.problems.size() == 3U);
  for (const auto& problem : loaded.problems)
    BOOST_TEST(problem.starts_with("ENVIRONMENT=staging refuses: "), problem);
}

BOOST_AUTO_TEST_CASE(a_path_in_the_file_is_relative_to_the_file) {
  fs::create_directory("etc");
  write("etc/key", "beside\n");
  write("etc/settled.toml", "[storage]\ndata_dir = \"data\"\n[security]\napi_key = \"file:key\"\n");
  const auto loaded = load({}, {"SETTLED_CONFIG=etc/settled.toml"});
  BOOST_TEST(starts(loaded));
  BOOST_TEST(loaded.config.storage.data_dir == "etc/data");
  BOOST_TEST(loaded.config.security.api_key.reveal() == "beside");
  BOOST_TEST(load({"--config", "etc/settled.toml", "--data-dir", "here"}).config.storage.data_dir == "here");
}

BOOST_AUTO_TEST_CASE(a_used_data_folder_in_the_working_folder_is_not_left_for_an_empty_one) {
  fs::create_directory("etc");
  fs::create_directory("data");
  write("etc/settled.toml", "[storage]\ndata_dir = \"data\"\n");
  const auto unused = load({"--config", "etc/settled.toml"});
  BOOST_TEST((unused.problems.empty() && unused.config.storage.data_dir == "etc/data"));
  write("data/settled.lock", "");
  BOOST_TEST(contains(only_problem(load({"--config", "etc/settled.toml"})),
                      "leads to etc/data beside the configuration, but a server has used"));
  write("settled.toml", "[storage]\ndata_dir = \"data\"\n");
  BOOST_TEST(load({"--config", "settled.toml"}).problems.empty());
}

BOOST_AUTO_TEST_CASE(each_setting_of_the_commented_file_can_be_taken_as_it_stands) {
  std::ifstream in(std::string(std::getenv("SETTLED_SOURCE")) + "/deploy/settled.toml");
  std::string all;
  for (std::string line; std::getline(in, line); all += '\n')
    all += std::regex_replace(line, std::regex("^#([a-z])"), "$1");
  write("settled.toml", all);
  fs::create_directory("secrets");
  for (const std::string name : {"api_key", "approver_key", "secret_key"}) write("secrets/" + name, name);
  const auto loaded = load({});
  BOOST_TEST(loaded.problems.empty(), setting::joined(loaded.problems, " "));
  BOOST_TEST(source(loaded, "log.to").starts_with("settled.toml:"));
}

BOOST_AUTO_TEST_CASE(production_verifies_a_database_on_another_machine) {
  const std::string variable = "DATABASE_URL=";
  for (const char* url :
       {"postgresql://u:hunter2@db.example:5432/s", "postgresql://db/s", "postgresql://localhost,10.0.0.7/s",
        "postgresql://[2001:db8::1]:5432/s", "postgresql:///s?host=db.example",
        "postgresql://localhost/s?hostaddr=10.0.0.7", "postgresql://127.example/s?sslrootcert=ca.pem",
        "host = db.example password='hunter2 sslmode=require'"}) {
    const auto why = only_risk(in_production({variable + url}));
    BOOST_TEST((contains(why, "sslmode=verify-full") && !contains(why, "hunter2")), why);
    BOOST_TEST(starts(load({}, {variable + url})), url);
    BOOST_TEST(starts(in_production({variable + url, "PGSSLMODE=verify-full"})), url);
  }
  for (const char* url :
       {"postgresql://db.example/s?sslmode=verify-full&sslrootcert=ca.pem",
        "postgresql://db.example/s?sslmode=disable", "postgresql+asyncpg://db.example/s?ssl=verify-full",
        "host=db.example sslmode='verify-full'", "postgresql://u@127.0.0.1:5432,[::1]/s",
        "postgresql://%2Frun%2Fpostgresql/s", "postgresql:///s", "host=/run/postgresql dbname=s"}) {
    const auto loaded = in_production({variable + url});
    BOOST_TEST(starts(loaded), url);
  }
  for (const std::string mode : {"allow", "prefer", "require", "verify-ca"})
    for (const std::string& url :
         {"postgresql://db.example/s?sslmode=" + mode, "postgresql://db.example/s?ssl=" + mode})
      BOOST_TEST(contains(only_risk(in_production({variable + url})), "with sslmode=" + mode));
  write(".env", "PGSSLMODE=verify-full\n");  // libpq does not read this file
  BOOST_TEST(
      contains(only_risk(in_production({variable + "postgresql:///s", "PGHOST=db.example"})), "db.example"));
}

BOOST_AUTO_TEST_CASE(mtn_has_minutes_to_find_a_payment_and_production_wants_its_market) {
  const std::string shop =
      "[[connector]]\nname = \"mtn\"\ntype = \"mtn_momo\"\nurl = \"https://mtn.example\"\n"
      "collection_subscription_key = \"env:K\"\ncollection_user = \"u\"\ncollection_key = \"env:K\"\nbanks = "
      "[\"MTN-GH\"]\n";
  write("settled.toml", shop);
  const auto left_out = in_production({"K=k"});
  BOOST_TEST(contains(only_problem(left_out), "connector \"mtn\": target_environment"));
  BOOST_TEST(left_out.config.connectors.at(0).not_found_final_after.value().count() == 300'000);
  BOOST_TEST(load({}, {"K=k"}).problems.empty());
  write("settled.toml", shop + "target_environment = \"mtnghana\"\nnot_found_final_after_ms = 60000\n");
  const auto given = in_production({"K=k"});
  BOOST_TEST(given.problems.empty());
  BOOST_TEST(given.config.connectors.at(0).not_found_final_after.value().count() == 60'000);
}

BOOST_AUTO_TEST_CASE(a_connector_that_asks_for_the_payee_to_be_sent_is_taken) {
  write("settled.toml",
        "[[connector]]\nname = 'b1'\nurl = 'https://b1'\nkey_id = 'k'\nsecret = 'env:S'\nbanks = ['*']\n"
        "sends_beneficiary = true\n");
  BOOST_TEST(load({}, {"S=s"}).problems.empty());
}

BOOST_AUTO_TEST_CASE(a_connector_may_have_a_proxy_whose_password_is_never_shown) {
  const auto with = [](const std::string& proxy) {
    write("settled.toml",
          "[[connector]]\nname = \"b\"\ntype = \"mojaloop_sdk\"\nurl = \"https://sdk.example\"\nproxy = \"" +
              proxy + "\"\n");
    return load({}, {"P=http://u:hunter2@proxy.example:3128"});
  };
  BOOST_TEST(entry(with("http://proxy.example:3128"), "connector[0].proxy").value ==
             "http://proxy.example:3128");
  BOOST_TEST(with("env:P").config.connectors.at(0).proxy.reveal() == "http://u:hunter2@proxy.example:3128");
  BOOST_TEST(entry(with("env:P"), "connector[0].proxy").value == "*** (env:P)");
  for (const char* bad :
       {"http://u:hunter2@proxy.example", "proxy.example:3128", "socks5://proxy.example", "http://:3128"})
    BOOST_TEST(contains(only_problem(with(bad)), "connector.proxy = *** "), bad);
}

BOOST_AUTO_TEST_CASE(a_file_dot_env_counts_as_environment_and_the_real_environment_beats_it) {
  write(".env",
        "# the port\nHTTP_PORT=2001\nexport GRPC_PORT='2002'\r\nDATABASE_URL=\n"
        "SETTLED_SERVER_HTTP_THREADS=3  # a comment\n");
  const auto loaded = load({}, {"GRPC_PORT=3002"});
  BOOST_TEST(loaded.problems.empty());
  BOOST_TEST(loaded.config.server.http_port == 2001);
  BOOST_TEST(loaded.config.server.grpc_port == 3002);
  BOOST_TEST(loaded.config.server.http_threads == 3);
  write(".env", "HTTP_PORT=1\npassword hunter2\n");
  BOOST_TEST(only_problem(load({})) == ".env:2: this line is not NAME=value.");
}

BOOST_AUTO_TEST_CASE(a_bad_value_is_told_with_file_line_range_and_what_to_write) {
  write("settled.toml", "\n\n[breaker]\ntimeout_ms = \"60 s\"\n");
  BOOST_TEST(only_problem(load({})) ==
             "settled.toml:4: breaker.timeout_ms = \"60 s\" is not a whole number of milliseconds "
             "(1000–600000). Write 60000.");
  std::ostringstream out, err;
  BOOST_TEST(answer_command(load({}), out, err) == 78);
  BOOST_TEST(err.str().ends_with("Write 60000. Not started (78).\n"));
}

BOOST_AUTO_TEST_CASE(every_kind_of_bad_value_is_refused_by_name) {
  struct Case {
    std::string toml, says;
  };
  const Case cases[] = {
      {"[settlement]\nreversal_every_s = 601\n",
       "settlement.reversal_every_s = 601 is outside 5–600 (seconds)."},
      {"[breaker]\ntimeout_ms = 999\n", "breaker.timeout_ms = 999 is outside 1000–600000 (milliseconds)."},
      {"[breaker]\ntimeout_ms = 1.5\n", "breaker.timeout_ms = 1.5 is not a whole number"},
      {"[server]\nhttp_port = 65536\n", "server.http_port = 65536 is outside 0–65535."},
      {"[server]\nhttp_port = \"8086\"\n", "is not a whole number (0–65535). Write 8086."},
      {"[server]\nhttp_host = 7\n", "server.http_host = 7 is not a text."},
      {"[log]\nformat = \"xml\"\n", "log.format = \"xml\" is not one of text | json."},
      {"[sandbox]\nenabled = \"on\"\n", "is neither true nor false (without quotes)."},
      {"environment = \"prod\"\n",
       "environment = \"prod\" is not one of development | staging | production."},
      {"[server]\nhttp_prot = 1\n",
       "server.http_prot is not a key. Did you mean \"http_port\"? Allowed: [server] "},
      {"[sever]\nhttp_port = 1\n", "sever is not a key. Did you mean \"server\"?"},
      {"http_port = 1\n", "http_port is not a key."},
      {"server = 1\n", "server is not a key."},
      {"[server\n", "settled.toml:1: "},
      {"[server]\nhttp_port = 1\nhttp_port = 2\n", "settled.toml:3: "},
      {"[security]\napi_key = \"hunter2\"\n", "security.api_key = *** is not a reference."},
      {"[security]\napi_key = \"vault:a/b\"\n", "the local store has no secret a/b"},
      {"[security]\napi_key = \"env:NOT_SET\"\n", "environment variable NOT_SET, which is not set."},
      {"[security]\napi_key = \"file:/nowhere\"\n", "file /nowhere, which is missing"},
      {"[database]\nurl = \"mysql://u:hunter2@h/d\"\n", "database.url = *** is not a PostgreSQL URL."},
      {"[[connector]]\nname = \"b1\"\nurl = \"https://b1\"\nkey_id = \"k\"\n", "secret is missing"},
      {"[[connector]]\nname = \"netting\"\ntype = \"on_us\"\n", "settled by netting have this name"},
      {"[[connector]]\nname = \"mtn_momo\"\ntype = \"on_us\"\n", "to the sandbox has this name"},
      {"[[connector]]\nnmae = \"b1\"\n", "nmae is not a key. Did you mean \"name\"?"},
      {"[[connector]]\nmethods = [\"FAX\"]\n", "names \"FAX\", which is not one of SWIFT"},
      {"[[connector]]\nname = \"b1\"\n", "connector \"b1\": banks is missing."},
      {"[[connector]]\nsends_beneficiary = false\n", "connector.sends_beneficiary cannot be turned off."},
      {"[[connector]]\nbanks = []\n", "is not a list of texts"},
      {"[[connector]]\nname = \"b1\"\nbanks = [\"not a bic\"]\n",
       "banks has \"not a bic\", which is not a BIC."},
      {"[[connector]]\nname = \"b1\"\nurl = \"http://\"\n", "url = \"http://\" names no host."},
      {"[[connector]]\nname = \"b1\"\nurl = \"https:///api\"\n", "names no host."},
      {"[[connector]]\nname = \"b1\"\nurl = \"https://b1:port/api\"\n", "names no host."},
      {"[[connector]]\nname = \"b1\"\nurl = \"http://10.0.0.1\"\n", "is plain HTTP to another machine."},
      {"[[connector]]\nname = \"b1\"\nurl = \"http://127.example.org\"\n", "is plain HTTP to another"},
      {"[[connector]]\nname = \"b1\"\nurl = \"https://u:hunter2@b1\"\n", "connector \"b1\": url has an @"},
      {"[[connector]]\nname = \"b1\"\nurl = \"https://u:hun/ter@hunter2@b1\"\n", "url has an @"},
      {"[[connector]]\nname = \"b1\"\nkey_id = \"k\\r\\nX: 1\"\n", "key_id holds a line feed"},
      {"[server]\nhttp_host = \"notanip\"\n", "server.http_host = \"notanip\" is not an IP address."},
      {"[server]\nhttp_host = \"[::1]\"\n", "without brackets"},
      {"[connector]\nname = \"b1\"\n", "Write [[connector]]."},
      {"[settlement]\ninquiry_first_ms = 60000\n", "inquiry_first_ms is greater than"},
  };
  for (const auto& c : cases) {
    write("settled.toml", c.toml);
    auto loaded = load({});
    bool said = std::any_of(loaded.problems.begin(), loaded.problems.end(),
                            [&](const auto& problem) { return contains(problem, c.says); });
    BOOST_TEST(said, c.toml << "should say: " << c.says
                            << ", says: " << (loaded.problems.empty() ? "nothing" : loaded.problems.front()));
    for (const auto& problem : loaded.problems) BOOST_TEST(!contains(problem, "hunter2"));
  }
}

BOOST_AUTO_TEST_CASE(hosts_and_banks_that_are_right_are_taken) {
  for (const char* host : {"127.0.0.1", "::1", "0.0.0.0", "::"}) {
    write("settled.toml", "[server]\nhttp_host = \"" + std::string(host) + "\"\n");
    BOOST_TEST(load({}).problems.empty(), host);
  }
  for (const char* url : {"https://b1", "https://b1.example:8443/api", "http://127.0.0.1:1",
                          "https://[::1]:8443", "https://[::1]/x"}) {
    write("settled.toml",
          "[[connector]]\nname = \"b1\"\nkey_id = \"k\"\nsecret = \"env:S\"\nbanks = [\"*\", "
          "\"ABIDCIAB\", \"ABIDCIABXXX\"]\nurl = \"" +
              std::string(url) + "\"\n");
    BOOST_TEST(load({}, {"S=s"}).problems.empty(), url);
  }
}

BOOST_AUTO_TEST_CASE(what_the_connector_cannot_use_is_refused_before_the_start) {
  std::size_t refused = 0;
  const auto look = [&](const std::string& url, const std::string& key_id) {
    const RestBankSettings connector{
        .name = "b1", .base_url = url, .key_id = key_id, .secret = Secret("env:S", "s")};
    Config config;
    config.connectors.push_back({.name = "b1", .type = "rest_bank", .own = connector, .banks = {"*"}});
    if (connector.problems().empty()) return;
    ++refused;
    BOOST_TEST(!problems(config, connector_schemas()).empty(), url << " with " << key_id);
  };
  for (const char* url : {"https://b1", "https://b1/", "https://b1/api", "https://b1/api/", "https://b1?a=b",
                          "https://b1/api#x", "https://b1/a b", "ftp://b1", "b1", ""})
    look(url, "k");
  for (const char* key_id : {"k", "k 1", "k\n", "\tk", "clé", ""}) look("https://b1", key_id);
  BOOST_TEST(refused == 13U);
}

BOOST_AUTO_TEST_CASE(a_password_in_a_banks_url_is_not_shown_in_the_table_either) {
  write("settled.toml", "[[connector]]\nname = \"b1\"\nurl = \"https://u:hunter2@b1.example/api\"\n");
  std::ostringstream out, err;
  BOOST_TEST(answer_command(load({"config", "check"}), out, err) == 78);
  BOOST_TEST(contains(out.str(), "***@b1.example/api"));
  BOOST_TEST(!contains(out.str() + err.str(), "hunter2"));
}

BOOST_AUTO_TEST_CASE(a_folder_is_no_settings_file) {
  BOOST_TEST(contains(only_problem(load({"--config", "/tmp"})), "--config /tmp is a folder."));
}

BOOST_AUTO_TEST_CASE(all_problems_are_told_at_once) {
  write("settled.toml", "[server]\nhttp_port = -1\nx = 1\n");
  BOOST_TEST(load({"--grpc-port", "abc"}, {"TRANSACTION_TIMEOUT_SECONDS=0"}).problems.size() == 4U);
}

BOOST_AUTO_TEST_CASE(the_short_names_of_variables_work_and_foreign_services_are_noted_once) {
  auto loaded =
      load({}, {"DATABASE_URL=postgresql+asyncpg://u:hunter2@h:5433/d?sslmode=require", "GRPC_PORT=7",
                "ENVIRONMENT=development", "TRANSACTION_TIMEOUT_SECONDS=60", "NATS_URL=nats://hunter2",
                "REDIS_URL=x", "CELERY_BROKER_URL=x", "SETTLED_URL=http://x"});
  BOOST_TEST(loaded.problems.empty());
  BOOST_TEST(loaded.config.database.url == "postgresql://u:hunter2@h:5433/d?sslmode=require");
  BOOST_TEST(entry(loaded, "database.url").value == "postgresql://u:***@h:5433/d?sslmode=require");
  BOOST_TEST(loaded.config.settlement.transaction_timeout.count() == 60);
  BOOST_TEST(loaded.config.nats.url.reveal() == "nats://hunter2");
  BOOST_TEST(!contains(entry(loaded, "nats.url").value, "hunter2"));
  BOOST_TEST(loaded.notes.size() == 2U);
  for (const auto& note : loaded.notes) BOOST_TEST(!contains(note, "hunter2"));
}

BOOST_AUTO_TEST_CASE(passwords_are_hidden_in_every_form_of_a_database_url) {
  BOOST_TEST(redacted_url("postgresql:///settled?host=%2Fx&user=settled") ==
             "postgresql:///settled?host=%2Fx&user=settled");
  BOOST_TEST(redacted_url("postgresql://u@h/d?password=hunter2&x=1") ==
             "postgresql://u@h/d?password=***&x=1");
  BOOST_TEST(redacted_url("host=h password='hunter 2' user=u") == "host=h password=*** user=u");
  BOOST_TEST(redacted_url("host=h password=hunter2") == "host=h password=***");
  BOOST_TEST(!contains(redacted_url("postgresql://u:hun/ter2@h/d"), "ter2"));
}

BOOST_AUTO_TEST_CASE(a_database_password_that_is_not_encoded_is_refused_and_not_repeated) {
  // libpq would look for the host "Pw@h" or the port "S3", and say so.
  for (const char* url : {"postgresql://u:S3cret@Pw@h/d", "postgresql://u:S3/cretPw@h/d",
                          "postgresql://u:S3cretPw/d", "postgresql://u:S3%cretPw@h/d",
                          "postgresql://u:S3/c?ret=Pw@h/d", "postgres+asyncpg://u:S3cret@Pw@h/d"}) {
    const auto problem = only_problem(load({"--database-url", url}));
    BOOST_TEST(problem.starts_with("--database-url = *** has a port that is not a number, or an @"), problem);
    for (const char* part : {"S3", "cret", "Pw"}) BOOST_TEST(!contains(problem, part), problem);
  }
  for (const char* url :
       {"postgresql://u:S3cret%40Pw@h/d", "postgresql://u:a:b@h:5432/d?application_name=x@y",
        "postgresql://a:1,[::1]:2/d", "postgresql:///d?host=%2Ftmp&user=u", "host=h user=u@h"})
    BOOST_TEST(load({"--database-url", url}).problems.empty(), url);
}

BOOST_AUTO_TEST_CASE(a_misspelt_variable_of_a_section_is_refused) {
  BOOST_TEST(contains(only_problem(load({}, {"SETTLED_BREAKER_TIMEOUT=5"})),
                      "SETTLED_BREAKER_TIMEOUT is not a setting. Did you mean SETTLED_BREAKER_TIMEOUT_MS?"));
}

BOOST_AUTO_TEST_CASE(secrets_come_from_their_reference_and_are_never_shown) {
  write("b1.key", "hunter2\n");
  write("settled.toml",
        "[security]\napi_key = \"env:KEY\"\n[[connector]]\nname = \"b1\"\nurl = \"https://b1.example\"\n"
        "key_id = \"k1\"\nsecret = \"file:b1.key\"\nbanks = [\"BKOAGHAC\"]\n");
  auto loaded = load({"config", "check"}, {"KEY=hunter3"});
  BOOST_TEST(loaded.problems.empty());
  BOOST_TEST(loaded.config.security.api_key.reveal() == "hunter3");
  BOOST_REQUIRE(loaded.config.connectors.size() == 1U);
  const auto& own = std::any_cast<const RestBankSettings&>(loaded.config.connectors[0].own);
  BOOST_TEST(own.secret.reveal() == "hunter2");
  BOOST_TEST(loaded.config.connectors[0].banks == std::vector<std::string>{"BKOAGHAC"});
  std::ostringstream out, err;
  BOOST_TEST(answer_command(loaded, out, err) == 0);
  BOOST_TEST(!contains(out.str() + err.str(), "hunter"));
  BOOST_TEST(contains(out.str(), "*** (env:KEY)"));
  BOOST_TEST(contains(out.str(), "settled.toml:2"));
}

BOOST_AUTO_TEST_CASE(a_type_of_connector_has_settings_that_no_other_type_knows) {
  write("settled.toml", "[[connector]]\nname = \"house\"\ntype = \"on_us\"\nbanks = [\"*\"]\n");
  const auto loaded = load({});
  BOOST_TEST(loaded.problems.empty());
  BOOST_TEST(source(loaded, "connector[0].type") == "settled.toml:3");
  for (const auto& shown : loaded.entries) BOOST_TEST(shown.key != "connector[0].url");

  write("settled.toml", "[[connector]]\nname = \"house\"\nurl = \"https://b1\"\ntype = \"on_us\"\n");
  BOOST_TEST(
      only_problem(load({})) ==
      "settled.toml:3: connector.url is a setting of the type \"rest_bank\", but this connector has the "
      "type \"on_us\". Remove it, or change the type.");

  write("settled.toml", "[[connector]]\nname = \"b1\"\nurl = \"https://b1\"\ntype = \"rest_bnk\"\n");
  BOOST_TEST(only_problem(load({})).starts_with(
      "settled.toml:4: connector.type = \"rest_bnk\" is not a type of connector. Write \"rest_bank\" or "
      "\"on_us\""));
}

BOOST_AUTO_TEST_CASE(a_variable_of_a_connector_makes_one_or_changes_the_one_of_the_file) {
  // As the document writes it: with a slash, and the name of a container.
  auto loaded = load({}, {"MOJALOOP_SDK_URL=http://mojaloop-simulator:8080/api/v1/"});
  BOOST_TEST(loaded.problems.empty());
  BOOST_REQUIRE(loaded.config.connectors.size() == 1U);
  BOOST_TEST(loaded.config.connectors[0].name == "mojaloop_sdk");
  BOOST_TEST(entry(loaded, "connector[0].url").value == "http://mojaloop-simulator:8080/api/v1");
  BOOST_TEST(source(loaded, "connector[0].url") == "environment MOJALOOP_SDK_URL");
  BOOST_TEST(entry(loaded, "connector[0].banks").value == "MOJA-CI,MOJA-GH");

  write("settled.toml",
        "[[connector]]\nname = \"house\"\ntype = \"on_us\"\nbanks = [\"*\"]\n"
        "[[connector]]\nname = \"scheme\"\ntype = \"mojaloop_sdk\"\nurl = \"https://old.example\"\n");
  loaded = load({}, {"MOJALOOP_SDK_URL=https://sdk.example"});
  BOOST_TEST(loaded.problems.empty());
  BOOST_REQUIRE(loaded.config.connectors.size() == 2U);
  BOOST_TEST(loaded.config.connectors[1].name == "scheme");
  BOOST_TEST(entry(loaded, "connector[1].url").value == "https://sdk.example");

  BOOST_TEST(contains(only_problem(load({}, {"MOJALOOP_SDK_URL=http://192.0.2.1"})),
                      "plain HTTP to another machine"));
}

BOOST_AUTO_TEST_CASE(a_connector_is_shown_with_its_type_before_the_settings_that_follow_from_it) {
  write("settled.toml", "[[connector]]\nname = \"b1\"\n");
  std::string shown;
  for (const auto& one : load({}).entries)
    if (one.key.starts_with("connector[0].")) shown += one.key.substr(13) + "=" + one.value + " ";
  BOOST_TEST(
      shown ==
      "name=b1 type=rest_bank url= key_id= secret= bearer_token= signing_key= signing_algorithm=RSA-SHA256 "
      "bank_certificate= paying_bank= slice_max= slices_in_flight_max=5000 "
      "slices_per_account_max=5000 banks= methods=SWIFT,SEPA,LOCAL_ACH,MOCK status=active "
      "priority=100 send_timeout_ms=15000 inquiry_timeout_ms=5000 not_found_final_after_ms= "
      "in_flight_max=256 inquiries_per_s=0 health_every_s=60 proxy= ca_file= client_certificate= client_key= "
      "failure_threshold=0 success_threshold=0 timeout_ms=0 half_open_max_calls=0 "
      "inquiry_failure_threshold=0 inquiry_pause_ms=0 max_attempts=0 initial_delay_ms=250 max_delay_ms=10000 "
      "inquiry_initial_delay_ms=0 inquiry_max_delay_ms=0 backoff_multiplier=2 jitter=10 ");
}

BOOST_AUTO_TEST_CASE(production_refuses_what_is_only_safe_in_development) {
  write("settled.toml",
        "environment = \"production\"\n[sandbox]\nenabled = true\n[[connector]]\nname = \"b1\"\n"
        "banks = [\"*\"]\nurl = \"http://b1\"\nkey_id = \"k\"\nsecret = \"env:S\"\n");
  auto loaded = load({}, {"S=s"});
  BOOST_TEST(loaded.problems.size() == 4U);
  for (const auto& problem : loaded.problems)
    BOOST_TEST(problem.starts_with("ENVIRONMENT=production refuses: "), problem);
  write("settled.toml", "[security]\napi_key = \"env:S\"\n");
  auto safe = load({"--environment", "production"}, {"S=" + std::string(32, 's'), secret_key});
  BOOST_TEST(safe.problems.empty());
  BOOST_TEST(!safe.config.sandbox.enabled);
}

BOOST_AUTO_TEST_CASE(a_key_that_no_client_can_send_is_refused_and_in_production_one_that_can_be_guessed) {
  const std::string good = "0123456789abcdef0123456789abcdef";
  const auto with = [](const std::string& which, const std::string& key, const char* environment) {
    write("settled.toml", "[security]\n" + which + " = \"env:KEY\"\n" +
                              (which == "api_key" ? "" : "api_key = \"env:OTHER\"\n"));
    return load({"--environment", environment}, {"KEY=" + key, "OTHER=" + std::string(40, 'o'), secret_key});
  };
  for (const char* which : {"api_key", "approver_key"}) {
    BOOST_TEST(with(which, good, "production").problems.empty());
    BOOST_TEST(with(which, "a", "development").problems.empty());
    const auto guessed = only_problem(with(which, good.substr(1), "production"));
    BOOST_TEST(contains(guessed, std::string(which) + " (env:KEY) has fewer than 32 characters"), guessed);
    for (const char* environment : {"production", "development"})
      for (const auto& key : {good + "\n", good + " x", "é" + good}) {
        const auto problem = only_problem(with(which, key, environment));
        BOOST_TEST(contains(problem, std::string(which) + " (env:KEY) holds a line feed, a blank"), problem);
        BOOST_TEST(!contains(problem, good));
      }
  }
}

BOOST_AUTO_TEST_CASE(production_without_a_second_persons_key_says_what_cannot_be_done) {
  const std::string one = "ONE=" + std::string(32, '1'), two = "TWO=" + std::string(32, '2');
  write("settled.toml", "environment = \"production\"\n[security]\napi_key = \"env:ONE\"\n");
  const auto alone = load({}, {one, secret_key});
  BOOST_TEST(alone.problems.empty());
  BOOST_REQUIRE(alone.notes.size() == 1U);
  BOOST_TEST(contains(alone.notes.front(), "security.approver_key is not set"));
  BOOST_TEST(load({}, {one, two, secret_key, "SETTLED_SECURITY_APPROVER_KEY=env:TWO"}).notes.empty());
}

BOOST_AUTO_TEST_CASE(api_key_and_secret_key_may_be_in_the_environment_themselves) {
  const std::string key(32, 'a');
  const auto loaded = load({"--environment", "production"}, {"API_KEY=" + key, secret_key});
  BOOST_TEST(loaded.problems.empty());
  BOOST_TEST(loaded.config.security.api_key.reveal() == key);
  BOOST_TEST(entry(loaded, "security.api_key").value == "*** (env:API_KEY)");
  BOOST_TEST(loaded.config.security.secret_key.reveal() == std::string(40, 'k'));
  write("key", key + "\n");
  BOOST_TEST(load({}, {"API_KEY=file:key"}).config.security.api_key.reveal() == key);
  BOOST_TEST(contains(only_problem(load({"--environment", "production"}, {"API_KEY=" + key})),
                      "SECRET_KEY is not set"));
  // Other names have references only.
  BOOST_TEST(contains(only_problem(load({}, {"SETTLED_SECURITY_API_KEY=" + key})), "is not a reference"));
}

BOOST_AUTO_TEST_CASE(debug_is_a_level_of_the_log) {
  BOOST_TEST((load({}, {"DEBUG=True"}).config.log.level == LogLevel::debug));
  BOOST_TEST((load({}, {"DEBUG=False"}).config.log.level == LogLevel::info));
  BOOST_TEST((load({}, {"DEBUG=True", "SETTLED_LOG_LEVEL=error"}).config.log.level == LogLevel::error));
  const auto other = load({}, {"DEBUG=express:*"});
  BOOST_TEST(other.problems.empty());
  BOOST_TEST(other.notes.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_hub_has_an_address_and_a_quorum_that_can_be_reached) {
  const auto loaded = load({}, {"HUB_BASE_URL=http://localhost:3000/v2", "SETTLED_HUB_QUORUM=net_debtors"});
  BOOST_TEST(loaded.problems.empty());
  BOOST_TEST(loaded.config.hub.base_url == "http://localhost:3000/v2");
  BOOST_TEST((loaded.config.hub.policy.quorum == HubQuorum::net_debtors));
  BOOST_TEST(
      contains(only_problem(load({}, {"HUB_BASE_URL=localhost:3000"})), "hub.base_url does not begin with"));
  BOOST_TEST(load({}, {"SETTLED_HUB_QUORUM=notice_and_evidence"}).problems.empty());
}

BOOST_AUTO_TEST_CASE(a_bucket_for_statements_needs_a_key) {
  BOOST_TEST(contains(only_problem(load({}, {"SETTLED_STATEMENTS_S3_URL=https://s3.example/audit"})),
                      "needs a key"));
}

BOOST_AUTO_TEST_CASE(the_command_line_says_what_to_do) {
  BOOST_TEST((load({"config", "check", "--http-port", "0"}).command == Command::config_check));
  BOOST_TEST((load({"--http-port=0", "config", "check"}).command == Command::config_check));
  BOOST_TEST((load({"--version"}).command == Command::version));
  auto help = load({"--help"});
  BOOST_TEST((help.command == Command::help));
  BOOST_TEST(contains(help.text, "Examples:"));
  auto wrong = load({"--htp-port", "1"});
  BOOST_TEST((wrong.command == Command::wrong_usage));
  BOOST_TEST(contains(wrong.text, "Did you mean --http-port?"));
  std::ostringstream out, err;
  BOOST_TEST(answer_command(wrong, out, err) == 64);
  BOOST_TEST((load({"config"}).command == Command::wrong_usage));
  BOOST_TEST((load({"stray"}).command == Command::wrong_usage));
  BOOST_TEST(!load({"--sandbox", "off"}).config.sandbox.enabled);
  BOOST_TEST(contains(only_problem(load({"--config", "missing.toml"})), "there is no such file"));
}

BOOST_AUTO_TEST_CASE(every_flag_of_a_key_is_on_the_command_line_and_every_remedy_of_a_message_is_one) {
  const auto taken = [](const std::string& flag, const std::string& value) {
    return load({flag, value}).command != Command::wrong_usage;
  };
  for (const auto& key : config_settings())
    if (!key.flag.empty()) BOOST_TEST(taken(key.flag, "x"), key.flag);
  const auto lifted = load({"--lift-quarantine", "900"});
  BOOST_TEST(lifted.problems.empty());
  BOOST_TEST((lifted.config.settlement.lift_quarantine == 900));
  BOOST_TEST(!load({}).config.settlement.lift_quarantine.has_value());
  // As it was before a quarantine had a number: it would lift whatever comes.
  BOOST_TEST(contains(only_problem(load({"--lift-quarantine", "on"})), "is not the number of a quarantine"));

  // "start with --lift-quarantine 900": in the middle of a text, not an argument of a child.
  const fs::path root = std::getenv("SETTLED_SOURCE");
  const std::regex remedy("[ (`](--[a-z][a-z-]+)");
  const auto of_init = [](const std::string& flag) {
    return contains(load({"init", "--help"}).text, "\n  " + flag + ' ');
  };
  std::size_t found = 0;
  const std::regex command_of_settlectl("`settlectl [^`]*`");
  const auto look = [&](const fs::path& file, const std::string& whole) {
    const auto text = std::regex_replace(whole, command_of_settlectl, "");
    for (std::sregex_iterator at(text.begin(), text.end(), remedy), end; at != end; ++at, ++found)
      BOOST_TEST((taken((*at)[1].str(), "x") || (file.filename() == "flags.cpp" && of_init((*at)[1].str()))),
                 file << " names " << (*at)[1].str());
  };
  for (const char* folder :
       {"runtime", "runtime/guard", "runtime/parts", "runtime/process", "runtime/supervision", "storage",
        "config", "config/connectors", "config/sources"})
    for (const auto& entry : fs::directory_iterator(root / folder)) {
      std::ifstream in(entry.path());
      if (entry.path().extension() == ".cpp")
        look(entry.path(), {std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()});
    }
  std::ifstream page(root / "docs/reference/settings.md");
  for (std::string line; std::getline(page, line);)
    if (line.starts_with("- Flags: ")) look("docs/reference/settings.md", line);
  BOOST_TEST(found > 10U);  // a pattern that finds nothing would find nothing wrong
}

BOOST_AUTO_TEST_CASE(a_development_key_is_made_once_and_only_we_can_read_it) {
  auto first = development_api_key("data");
  BOOST_TEST(first.reveal().starts_with("sk_test_"));
  BOOST_TEST(first.reveal().size() == 56U);
  BOOST_TEST(development_api_key("data").reveal() == first.reveal());
  struct stat is {};
  BOOST_TEST(::stat("data/api_key", &is) == 0);
  BOOST_TEST((is.st_mode & 07777U) == 0600U);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_CASE(a_shared_secret_opens_nothing_until_it_is_enabled_and_must_then_be_strong) {
  const auto left_over = load({}, {"JWT_SECRET_KEY=your-secret-key"});
  BOOST_TEST(left_over.problems.empty());
  BOOST_TEST(contains(left_over.notes.at(0), "jwt.enabled"));
  const char* on = "SETTLED_JWT_ENABLED=true";
  for (const char* weak : {"JWT_SECRET_KEY=", "JWT_SECRET_KEY=9f86d081884c7d65",
                           "JWT_SECRET_KEY=abababababababababababababababab",
                           "JWT_SECRET_KEY=Your-Secret-Key-for-production-use"})
    BOOST_TEST(contains(load({}, {on, weak}).problems.at(0), "32 random characters"));
  const char* strong = "JWT_SECRET_KEY=9f86d081884c7d659a2feaa0c55ad015";
  BOOST_TEST(load({}, {on, strong}).problems.empty());
  BOOST_TEST(
      contains(load({}, {on, strong, "SECRET_KEY=env:JWT_SECRET_KEY"}).problems.at(0), "one of its own"));
}

BOOST_AUTO_TEST_CASE(an_identity_provider_needs_tls_and_an_audience_apart_from_the_console) {
  const char *issuer = "SETTLED_OIDC_ISSUER=https://id.example",
             *back = "SETTLED_OIDC_REDIRECT_URI=https://pay.example/console";
  BOOST_TEST(load({}, {issuer, back, "SETTLED_OIDC_CLIENT_ID=console"}).problems.empty());
  BOOST_TEST(
      contains(load({}, {issuer, back, "SETTLED_OIDC_CLIENT_ID=settled"}).problems.at(0), "oidc.audience"));
  BOOST_TEST(contains(load({}, {issuer, back}).problems.at(0), "oidc.client_id"));
  BOOST_TEST(contains(load({}, {"SETTLED_OIDC_ISSUER=http://id.example"}).problems.at(0), "plain HTTP"));
}

BOOST_AUTO_TEST_CASE(origins_are_read_as_people_write_them_and_a_wrong_one_is_named) {
  for (const char* written : {"https://shop.example", " https://shop.example/ ", "https://shop.example:443",
                              "['https://shop.example'", "\"https://shop.example\"]"})
    BOOST_TEST(origin_from(written) == "https://shop.example");
  for (const char* wrong : {"shop.example", "https://shop.example/pay", "https://*.example", "null", ""})
    BOOST_TEST(origin_from(wrong).empty());
  const auto loaded = load({}, {"CORS_ALLOWED_ORIGINS=http://localhost:3000, localhost:8000"});
  BOOST_TEST(contains(only_problem(loaded), "\"localhost:8000\""));
}

BOOST_AUTO_TEST_SUITE_END()
