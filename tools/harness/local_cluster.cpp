#include "tools/harness/local_cluster.hpp"

#include "postgres/child_process.hpp"

#include <fmt/format.h>

#include <fstream>

namespace settled::tools {

LocalCluster::LocalCluster(LocalClusterSettings settings)
    : settings_(std::move(settings)),
      machines_(size + Patroni::size, settings_.isolated),
      patroni_(machines_, size, settings_.folder, settings_.patroni_ttl_s) {
  const auto& folder = settings_.folder;
  const auto programs = settings_.program.parent_path();
  std::filesystem::create_directories(folder / "sandbox");
  make_keys();
  const auto fetched = programs / "../../tools/etcd";  // by ./dev
  patroni_.start(std::filesystem::exists(fetched) ? fetched : "/usr/bin/etcd");
  sandbox_ = spawn_child({.command = {programs / "settled-sandbox", "--data-dir", folder / "sandbox",
                                      "--port", std::to_string(settings_.sandbox_port), "--key-id", "settled",
                                      "--key", '@' + (folder / "sandbox/hmac_key").string()},
                          .log = folder / "sandbox/sandbox.log"});
  for (int n = 0; n < size; ++n) {
    nodes_.emplace_back(folder / fmt::format("node{}", n + 1), folder / fmt::format("node{}.log", n + 1));
    machines_.share_port(n, settings_.sandbox_port);
  }
}

LocalCluster::~LocalCluster() {
  nodes_.clear();
  kill_child_process(sandbox_);
}

void LocalCluster::make_keys() {
  run_shell("cd '" + settings_.folder.string() + R"('; umask 077
    for key in api_key approver_key secret_key sandbox/hmac_key; do [ -e $key ] || openssl rand -hex 32 >$key; done
    certify() { openssl req -x509 -newkey ed25519 -nodes -days 365 -subj /CN=$1 -keyout $1.key -out $1.pem "${@:2}"; }
    certify ca
    for node in node1 node2 node3; do certify $node -CA ca.pem -CAkey ca.key -addext basicConstraints=CA:FALSE; done)");
  std::ifstream(settings_.folder / "api_key") >> api_key_;
}

void LocalCluster::launch(int n) {
  const auto in = settings_.folder.string() + '/', name = fmt::format("node{}", n + 1);
  auto variables = settings_.environment;
  variables.insert(
      variables.end(),
      {"DATABASE_URL=" + database_url(), "SETTLED_SERVER_HTTP_HOST=" + machines_.address(n),
       fmt::format("SETTLED_CLUSTER_ADDRESS={}:{}", machines_.address(n),
                   ports_.at(static_cast<std::size_t>(n)).cluster),
       "SETTLED_CLUSTER_NAME=" + name, "SETTLED_CLUSTER_CERTIFICATE=" + in + name + ".pem",
       "SETTLED_CLUSTER_KEY=" + in + name + ".key", "SETTLED_CLUSTER_CA_FILE=" + in + "ca.pem",
       "SETTLED_CLUSTER_REPLICATION=synchronous", "SETTLED_SECURITY_API_KEY=file:" + in + "api_key",
       "SETTLED_SECURITY_APPROVER_KEY=file:" + in + "approver_key",
       "SETTLED_SECURITY_SECRET_KEY=file:" + in + "secret_key", "SETTLED_SANDBOX_URL=" + sandbox_url(),
       "SETTLED_SANDBOX_KEY=file:" + in + "sandbox/hmac_key"});
  machines_.on(n, [&] { node(n).launch(settings_.program, settings_.flags, variables, port(n)); });
  if (node(n).await_port()) throw std::runtime_error(name + " has not started: " + node(n).log());
}

void LocalCluster::make_whole() {
  machines_.mend();
  patroni_.start_missing();
  for (int n = 0; n < size; ++n)
    if (!node(n).running()) launch(n);
  patroni_.await_whole();
  for (int n = 0; n < size; ++n) {
    Web web(url(n), api_key_);
    Reply seen;
    const auto whole = [&] {
      std::this_thread::sleep_for(std::chrono::milliseconds(30));
      seen = web.get("/api/v1/cluster");
      int standbys = 0;
      for (int i = 0; i < size; ++i)
        standbys += seen.text(fmt::format("nodes/{}/can_take_over", i)) == "true";
      return standbys == size - 1 && seen.text("reaches_owner") == "true" &&
             web.get("/api/v1/health/node").status == 200;
    };
    if (!eventually(whole))
      throw std::runtime_error("the cluster is not whole, says " + url(n) + ": " + seen.body);
  }
}

int LocalCluster::owner(int not_this) const {
  int n = 0;
  const auto found = [&] {
    n = (n + 1) % size;
    return n != not_this &&
           Web(url(n), api_key_).get("/metrics").body.find("\nsettled_cluster_owner 1") != std::string::npos;
  };
  if (!eventually(found)) throw std::runtime_error("no node has taken over for two minutes");
  return n;
}

void LocalCluster::cut_from_database(int from) const {
  for (int member = 0; member < Patroni::size; ++member) machines_.cut(from, size + member);
}

void LocalCluster::lose_primary() {
  const int member = patroni_.primary();
  machines_.unplug(size + member);
  patroni_.kill(member);
}
}  // namespace settled::tools
