// standby: what a synchronous standby of PostgreSQL costs.
#include "tools/bench/cases.hpp"
#include "tools/harness/standby_server.hpp"

#include <pqxx/pqxx>

#include <unistd.h>

namespace settled::bench {
namespace {
void wait_for_standbys(const Cluster& cluster, const std::string& names) {
  pqxx::connection db(cluster.owner_url("postgres"));
  pqxx::nontransaction session(db);
  session.exec0("alter system set synchronous_standby_names = " + session.quote(names));
  session.exec1("select pg_reload_conf()");
}

/// While it lives, each commit waits for a new standby.
class SecondCopy {
 public:
  SecondCopy(const Cluster& cluster, const std::filesystem::path& home)
      : cluster_(cluster), standby_(cluster.paths(), home) {
    ::sync();  // The copy's files must not be written during the measurement.
    wait_for_standbys(cluster, "*");
    while (cluster.count("postgres", "select count(*) from pg_stat_replication where sync_state = 'sync'") ==
           0)
      sleep_ms(10);
  }
  void end() const { wait_for_standbys(cluster_, ""); }

 private:
  const Cluster& cluster_;
  tools::StandbyServer standby_;
};
}  // namespace

std::vector<Result> with_standby(Lab& lab) {
  lab.by_turns = true;
  Stand stand(lab, "standby");
  const int connections = stand.best_connections();
  auto orders = stand.orders();
  const auto rate_of = [&](int clients) {
    return stand.drive(stand.load(clients, lab.options.seconds), orders).completed_per_s;
  };
  const auto home = std::filesystem::absolute(lab.options.folder / "standby");
  const auto rounds = lab.rounds([&] {
    Round round{{"reference", rate_of(connections)}, {"one_client_reference", rate_of(1)}};
    std::filesystem::remove_all(home);
    const SecondCopy copy(lab.cluster(), home);
    rate_of(connections);  // Warms the standby up.
    round["ours"] = rate_of(connections);
    round["one_client"] = rate_of(1);
    copy.end();
    return round;
  });
  auto many = compared("standby", "settlements/s", rounds);
  auto one = compared("standby.one-client", "settlements/s", rounds, "one_client", "one_client_reference");
  many.broken = one.broken = stand.faults();
  many.note = whole(connections) + " connections; reference: no standby. The standby shares this machine";
  one.note = "one order at a time; reference: no standby";
  return {many.settle(), one.settle()};
}

}  // namespace settled::bench
