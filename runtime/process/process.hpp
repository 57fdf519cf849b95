// What lives as long as the process. Its actors may not: a node of a cluster starts new ones each time that
// it becomes the owner.
#pragma once
#include "api/access/identity_provider.hpp"
#include "api/access/key_ring.hpp"
#include "config/config.hpp"
#include "postgres/private_postgres.hpp"
#include "runtime/blocked_list_file.hpp"
#include "runtime/clock.hpp"
#include "runtime/guard/books_seen.hpp"
#include "runtime/policy.hpp"
#include "runtime/process/data_folder.hpp"
#include "runtime/process/port_certificate.hpp"
#include "runtime/process/sandbox_child.hpp"
#include "runtime/trace_export.hpp"
#include "security/secrets/file_cipher.hpp"
#include "security/signing/signer.hpp"
#include "storage/database_url.hpp"
#include "storage/history/pg_seal_guard.hpp"
#include "storage/pg/pg_watchdog.hpp"
#include "telemetry/metrics.hpp"

#include <atomic>
#include <unistd.h>

namespace settled {

/// With the newest login. Blocks, and throws SecurityError.
std::string current_url_of(const DatabaseConfig& database, const Config& config);

struct Process {
  Process(Config c, std::string dir) : config(std::move(c)), program_dir(std::move(dir)) {}

  /// All that comes before the actors.
  void start();
  /// Writes endpoint.json. REQUIRES: the port is open.
  void announce(const std::string& grpc_address) const;
  /// REQUIRES: the actors have ended.
  void stop();
  /// As SIGTERM does, but with this exit code.
  void end_process(int code);
  SealKey seal_key() const;
  /// Throws UnsuitableDatabase if, in production, the data folder has seen a ledger that the database does
  /// not have. Until it has passed once, also if this configuration may not start on the database
  /// (fit_database.hpp). Call it before anything is written to a database. Also throws what libpqxx throws.
  void expect_fit_database();

  Config config;
  const std::string program_dir;
  const std::string id = "node-" + std::to_string(::getpid()) + '-' + random_hex(4);
  const Clock clock = system_clock();
  Metrics metrics;
  std::unique_ptr<TraceExport> traces;  // none: nobody has asked for them
  std::shared_ptr<const Policy> house_policy;
  BlockedListFile blocked_list{config.compliance.blocked_list};
  std::unique_ptr<DataFolder> data_folder;
  BooksSeen books_seen{
      config.storage.data_dir, config.settlement.lift_quarantine, config.cluster.enabled(),
      [this] { reseal(database_url, seal_key(), seals->anchor(), "the end of a quarantine"); }};
  std::shared_ptr<SealGuard> seals;
  std::unique_ptr<PortCertificate> certificate;  // none: plain HTTP
  std::unique_ptr<PrivatePostgres> postgres;
  DatabaseUrl database_url, replica_url;
  std::unique_ptr<PgWatchdog> watchdog;
  std::shared_ptr<SpareSessions> spare_sessions;
  std::shared_ptr<FileCipher> cipher;
  const Signers signers{config.hsm, !has_production_rules(config.environment),
                        std::bind_front(&Process::try_pin, this)};
  std::unique_ptr<SandboxChild> sandbox;
  std::string api_key, approver_key, secret_key;
  SharedSignIn sign_in;
  std::shared_ptr<IdentityProvider> identity_provider;  // null: there is none
  SharedText own_url;                                   // of our port, once it is open
  SharedText secrets_trouble, grpc_trouble;
  std::atomic<bool> ending{false};
  std::atomic<int> exit_code{0};

 private:
  void start_log();
  void start_traces();
  void start_database();
  void start_sandbox();
  void take_keys();
  void guard_seals();
  bool try_pin(const std::string& pin, const std::function<bool()>& log_in) const;
  std::string sandbox_url() const { return sandbox ? sandbox->url() : config.sandbox.url; }

  std::atomic<bool> was_fit_{false};
};
}  // namespace settled
