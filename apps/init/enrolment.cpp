#include "apps/init/enrolment.hpp"

#include "config/places.hpp"
#include "connectors/http_client.hpp"
#include "postgres/postgres_cluster.hpp"
#include "runtime/system.hpp"
#include "text/encoding/hex.hpp"

#include <nlohmann/json.hpp>

#include <csignal>
#include <fstream>
#include <future>
#include <sys/wait.h>
#include <sysexits.h>
#include <thread>

namespace settled {
namespace {
using nlohmann::json;

/// A settled that runs as long as this object lives.
class FirstRun {
 public:
  explicit FirstRun(const Enrolment& setting) {
    const auto log = setting.data_dir / "init.log";
    auto variables = libpq_variables();
    if (setting.user)
      std::erase_if(variables, [](const std::string& one) { return one.starts_with("HOME="); });
    variables.emplace_back("SETTLED_SERVER_HTTP_HOST=127.0.0.1");
    pid_ = spawn_child(
        {.command = {program_folder() / "settled", "--config", setting.config_file, "--http-port", "0"},
         .environment = variables,
         .log = log,
         .death_signal = SIGTERM,
         .become = setting.user});
    const auto endpoint = setting.data_dir / "endpoint.json";
    for (; !std::filesystem::exists(endpoint); std::this_thread::sleep_for(std::chrono::milliseconds(20))) {
      const auto status = child_ended(pid_);
      if (!status) continue;
      const auto said = log_tail(log, 0, 4'000);
      const auto last = said.rfind("settled: ");
      throw StartFailure(
          WIFEXITED(*status) ? WEXITSTATUS(*status) : EX_SOFTWARE,
          last == std::string::npos ? said : said.substr(last + std::string_view("settled: ").size()));
    }
    url_ = json::parse(std::ifstream(endpoint)).at("http").get<std::string>();
  }
  ~FirstRun() {
    ::kill(pid_, SIGTERM);
    ::waitpid(pid_, nullptr, 0);
  }
  FirstRun(const FirstRun&) = delete;
  FirstRun& operator=(const FirstRun&) = delete;

  json call(const std::string& key, const std::string& method, const std::string& path,
            const json& body = {}) {
    std::promise<HttpResponse> answered;
    http_.perform({.method = method,
                   .url = url_ + path,
                   .headers = {"X-API-Key: " + key, "Content-Type: application/json"},
                   .body = body.is_null() ? "" : body.dump()},
                  [&answered](HttpResponse response) { answered.set_value(std::move(response)); });
    const auto response = answered.get_future().get();
    auto answer = json::parse(response.body, nullptr, false);
    if (response.status / 100 == 2) return answer;
    throw StartFailure(EX_UNAVAILABLE,
                       "the first two people cannot be enrolled: " +
                           (answer.is_object() ? answer.value("detail", "") : response.detail) +
                           " Begin again with an empty database.");
  }

  json approve(const std::string& key, const std::string& record) {
    const auto digest = call(key, "GET", record).at("proposal").at("digest");
    return call(key, "POST", record + "/approve", {{"digest", digest}});
  }

 private:
  HttpClient http_{{.http_to_loopback = true}};
  pid_t pid_ = 0;
  std::string url_;
};
}  // namespace

std::string client_record(const FirstPerson& person) {
  const json value{{"participant", "house"}, {"role", "admin"}, {"person", true}, {"name", person.title}};
  return value.dump(-1, ' ', false, json::error_handler_t::replace);
}

std::vector<std::string> enrol(const Enrolment& setting, const std::vector<FirstPerson>& people) {
  FirstRun server(setting);
  std::vector<std::string> keys;
  for (const FirstPerson& person : people) {
    const auto client = "/api/v1/records/client/" + percent_encoded(person.name);
    server.call(setting.first_key, "PUT", client,
                {{"value", json::parse(client_record(person))}, {"reason", "settled init"}});
    server.approve(setting.second_key, client);
    const auto key = server.call(setting.first_key, "POST", "/api/v1/keys", {{"client", person.name}});
    const auto approved =
        server.approve(setting.second_key, "/api/v1/records/key/" + key.at("id").get<std::string>());
    keys.push_back(key.at("first_half").get<std::string>() + approved.at("second_half").get<std::string>());
  }
  return keys;
}

}  // namespace settled
