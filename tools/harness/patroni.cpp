#include "tools/harness/patroni.hpp"

#include "config/places.hpp"
#include "postgres/postgres_cluster.hpp"
#include "security/hmac.hpp"
#include "tools/harness/running_settled.hpp"
#include "tools/harness/web.hpp"

#include <fmt/format.h>

#include <csignal>
#include <fstream>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

namespace settled::tools {
namespace {
/// Asks seldom: each question costs Patroni a thread and a query.
void await_patroni(const std::function<bool()>& condition, const std::string& otherwise) {
  const auto now_or_later = [&] {
    if (condition()) return true;
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
    return false;
  };
  if (!eventually(now_or_later)) throw std::runtime_error(otherwise);
}
}  // namespace

void kill_child_process(pid_t& child) {
  if (child == 0) return;
  ::kill(-child, SIGKILL);
  ::waitpid(child, nullptr, 0);
  child = 0;
}

Patroni::Patroni(const Machines& machines, int first, std::filesystem::path folder, int ttl_s)
    : machines_(machines),
      first_(first),
      ttl_s_(ttl_s),
      folder_(std::move(folder)),
      password_(random_hex(16)),
      etcd_address_(fmt::format("{}:{}", machines.own_address(), free_port())) {
  for (Member& member : members_) member = {free_port(), free_port()};
}

Patroni::~Patroni() {
  // An immediate shutdown, unlike a kill, gives the shared memory back.
  for (Member& member : members_) kill_child_process(member.patroni);
  for (int i = 0; i < size; ++i) {
    for (const pid_t process : processes_in(home_of(i) / "data"))
      ::kill(process, at(i).frozen ? SIGKILL : SIGQUIT);
    eventually([&] { return processes_in(home_of(i) / "data").empty(); }, std::chrono::seconds(10));
  }
  kill_child_process(etcd_);
}

void Patroni::start(const std::filesystem::path& etcd) {
  const auto clients = "http://" + etcd_address_, peers = fmt::format("http://127.0.0.1:{}", free_port());
  etcd_ = spawn_child({.command = {etcd, "--data-dir", folder_ / "etcd", "--listen-client-urls", clients,
                                   "--advertise-client-urls", clients, "--listen-peer-urls", peers},
                       .log = folder_ / "etcd.log"});
  await_patroni([&] { return Web(clients).get("/health").status == 200; },
                "etcd does not start: see etcd.log in " + folder_.string());
  start_missing();
  await_whole();
  run_shell(fmt::format(
      R"(psql -v ON_ERROR_STOP=1 '{}' -c "create role settled login password '{}' in role pg_monitor" -c 'create database settled owner settled')",
      url("postgres"), password_));
}

std::string Patroni::settings_of(int member) const {
  return fmt::format(R"(name: pg{number}
restapi: {{listen: "{host}:{api}", connect_address: "{host}:{api}"}}
etcd3: {{host: "{etcd}"}}
watchdog: {{mode: "off"}}
bootstrap: {{dcs: {{ttl: {ttl}, retry_timeout: {retry}}}}}
postgresql:
  listen: "{host}:{port}"
  connect_address: "{host}:{port}"
  data_dir: "{home}/data"
  pgpass: "{home}/pgpass"
  bin_dir: "{programs}"
  remove_data_directory_on_rewind_failure: true
  parameters: {{unix_socket_directories: ""}}
  authentication: {{superuser: {{password: "{password}"}}, replication: {{password: "{password}"}}}}
)",
                     fmt::arg("number", member + 1), fmt::arg("host", machines_.address(first_ + member)),
                     fmt::arg("api", at(member).api_port), fmt::arg("port", at(member).port),
                     fmt::arg("etcd", etcd_address_), fmt::arg("ttl", ttl_s_),
                     fmt::arg("retry", (ttl_s_ - 1) / 2), fmt::arg("home", home_of(member).string()),
                     fmt::arg("programs", find_postgres({}, {}).string()), fmt::arg("password", password_));
}

void Patroni::start_missing() {
  const auto user = ::geteuid() == 0 ? unix_user("postgres") : std::nullopt;
  for (int i = 0; i < size; ++i) {
    if (std::exchange(members_.at(static_cast<std::size_t>(i)).frozen, false)) kill(i);
    if (at(i).patroni != 0) continue;
    const auto home = home_of(i);
    make_private(home, user);
    std::ofstream(home / "cluster.yml") << content_of(share_folder() / "patroni/cluster.yml");
    std::ofstream(home / "patroni.yml") << settings_of(i);
    machines_.on(first_ + i, [&] {
      members_.at(static_cast<std::size_t>(i)).patroni =
          spawn_child({.command = {"/usr/bin/env", "-C", home, "patroni", home},
                       .environment = {"PATH=/usr/bin:/bin"},
                       .log = home.string() + ".log",
                       .become = user});
    });
  }
}

std::string Patroni::url(const std::string& user) const {
  std::string hosts;
  for (int i = 0; i < size; ++i)
    hosts += fmt::format("{}{}:{}", i == 0 ? "" : ",", machines_.address(first_ + i), at(i).port);
  return fmt::format("postgresql://{0}:{1}@{2}/{0}?target_session_attrs=read-write", user, password_, hosts);
}

int Patroni::member_that_is(const char* path) const {
  for (int i = 0; i < size; ++i)
    if (at(i).patroni != 0 && !at(i).frozen &&
        Web(fmt::format("http://{}:{}", machines_.address(first_ + i), at(i).api_port)).get(path).status ==
            200)
      return i;
  return -1;
}

int Patroni::primary() const {
  int found = -1;
  await_patroni([&] { return (found = member_that_is("/primary")) >= 0; },
                "PostgreSQL has no primary: see the logs in " + folder_.string());
  return found;
}

void Patroni::await_whole() const {
  const auto whole = [this] {
    const int first = primary();
    const auto status =
        Web(fmt::format("http://{}:{}", machines_.address(first_ + first), at(first).api_port))
            .get("/patroni");
    return status.text("replication/0/state") == "streaming" &&
           status.text("replication/1/state") == "streaming" && member_that_is("/sync") >= 0;
  };
  await_patroni(whole, "PostgreSQL lacks a standby: see the logs in " + folder_.string());
}

void Patroni::freeze(int member) {
  members_.at(static_cast<std::size_t>(member)).frozen = true;
  ::kill(at(member).patroni, SIGSTOP);
  for (int pass = 0; pass < 2; ++pass)  // a session may begin during the first one
    for (const pid_t process : processes_in(home_of(member) / "data")) ::kill(process, SIGSTOP);
}

void Patroni::kill(int member) {
  kill_child_process(members_.at(static_cast<std::size_t>(member)).patroni);
  eventually([&] {
    const auto left = processes_in(home_of(member) / "data");
    for (const pid_t process : left) ::kill(process, SIGKILL);
    return left.empty();
  });
}
}  // namespace settled::tools
