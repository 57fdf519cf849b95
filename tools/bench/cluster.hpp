// The PostgreSQL of a benchmark: one cluster for settled and for the references. It has the settings of
// settled's private PostgreSQL. Each database is a copy of one filled ledger.
#pragma once
#include "postgres/private_postgres.hpp"
#include "tools/bench/orders.hpp"

#include <filesystem>
#include <memory>
#include <string>

namespace settled::bench {

/// CPU seconds that a process has used.
double cpu_s_of(pid_t pid);

class Cluster {
 public:
  /// With `shim`, durable writes can be made slower with `slow_down`. Empty: an ordinary server.
  Cluster(const std::filesystem::path& folder, const std::filesystem::path& shim);
  ~Cluster();
  /// From now on, each durable write takes this many microseconds longer. REQUIRES: the cluster has the shim.
  void slow_down(int us);

  /// For the user that settled connects as.
  std::string url(const std::string& database) const;
  /// For the owner of the cluster, who does not have the time limits of the role `settled`.
  std::string owner_url(const std::string& database) const;
  const ClusterPaths& paths() const { return postgres_->paths(); }
  std::string socket() const { return paths().socket.string(); }
  void create(const std::string& database, const std::string& copy_of = {});
  void drop(const std::string& database);
  /// Makes log files for reuse. A server that has run for a while writes into files that it has used before.
  /// A new server would make each file during the measurement, and fill it with zeros.
  void age() const;
  /// Throws if fsync, synchronous_commit or full_page_writes is off.
  void assert_durable() const;
  std::string version() const;
  /// CPU seconds of the server and of all processes that it has ever started.
  double cpu_s() const;
  /// The single value that the statement selects, as text.
  std::string ask(const std::string& database, const std::string& sql) const;
  std::int64_t count(const std::string& database, const std::string& sql) const;

 private:
  std::filesystem::path sync_us_;
  std::unique_ptr<PrivatePostgres> postgres_;
};

/// Opens the accounts of a town, and funds them from the clearing account in one balanced journal. REQUIRES:
/// the schema exists, and no other session writes.
void fill_with_accounts(const Cluster& cluster, const std::string& database, const Town& town);

/// An error that the checks find in the ledger. Empty: there is none.
std::string faults_in_books(const Cluster& cluster, const std::string& database);
/// The same for the reference's database. It has no event chain, so only the checks of money are made.
std::string faults_in_reference(const Cluster& cluster, const std::string& database);

}  // namespace settled::bench
