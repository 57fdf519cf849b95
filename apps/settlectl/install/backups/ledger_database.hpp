// The database that a backup or a restore works on.
#pragma once
#include "apps/settlectl/client/context.hpp"
#include "postgres/child_process.hpp"
#include "postgres/private_postgres.hpp"
#include "storage/survey.hpp"

namespace settled::ctl {

/// A private database whose settled is stopped runs as long as this object lives. Each function throws Stop.
class LedgerDatabase {
 public:
  enum class IfNone : std::uint8_t { refuse, make };

  /// An empty `url` means the database of this machine's installation.
  LedgerDatabase(const Context& context, const std::string& url, IfNone if_none, bool also_replica = false);

  const std::string& url() const { return url_; }
  const DatabaseSurvey& survey() const { return survey_; }
  /// Without a password, which other users could read in the command line. A long step is no broken
  /// connection.
  std::string dbname() const;
  /// Runs one of PostgreSQL's programs, in the version that fits the server.
  ChildRun run(const std::string& program, std::vector<std::string> words) const;
  /// Reads a dump to its end, and changes nothing.
  ChildRun read_through(const std::string& dump) const;

 private:
  void start_private(const Context& context, IfNone if_none);

  const bool also_replica_;
  std::unique_ptr<PrivatePostgres> private_;
  std::string url_;
  DatabaseSurvey survey_;
};

}  // namespace settled::ctl
