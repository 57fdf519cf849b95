// The references: the same settlement in plain SQL with pgbench, and only the rows with COPY.
#pragma once
#include "tools/bench/cluster.hpp"

#include <optional>
#include <string>
#include <vector>

namespace settled::bench {

struct ReferenceRun {
  double per_s = 0;
  double cpu_us = 0;      // of PostgreSQL, per transaction
  double average_ms = 0;  // latency, as pgbench reports it
};

class PlainSql {
 public:
  /// REQUIRES: the database is a copy of the filled one. Creates the reference's functions in it.
  PlainSql(const Cluster& cluster, std::string database, std::filesystem::path scripts,
           std::filesystem::path folder, Town town);
  ReferenceRun run(const std::string& script, int clients, bool hot, double seconds) const;
  struct Best {
    std::string script;
    int clients = 0;
    double per_s = 0;
  };
  /// Tries each script with 1, 8 and 32 clients, for one second each.
  Best best_of(const std::vector<std::string>& scripts, bool hot) const;
  const std::string& database() const { return database_; }

 private:
  const Cluster& cluster_;
  const std::string database_;
  const std::filesystem::path scripts_, folder_;
  const Town town_;
};

/// Writes the rows of `per_commit` settlements per commit into the real tables, with binary COPY on one
/// connection. The bytes are made before the time is measured. Balances are not changed, so the ledger in
/// this database does not balance.
class CopyLimit {
 public:
  CopyLimit(const Cluster& cluster, std::string database, Town town);
  ReferenceRun run(double seconds, int per_commit = 1000);

 private:
  const Cluster& cluster_;
  const std::string database_;
  const Town town_;
  std::int64_t made_ = 0;
};

}  // namespace settled::bench
