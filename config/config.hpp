// Every setting of `settled`, with its default and its reason. load.hpp fills this struct. schema.cpp gives
// each setting its name, its range and its other names. Code outside runtime/ has settings of its own and
// does not see the whole.
#pragma once
#include "config/connectors/connector_config.hpp"
#include "config/mail.hpp"
#include "config/nats.hpp"
#include "config/sources/environment.hpp"
#include "domain/hub/hub_policy.hpp"
#include "domain/rules/limits.hpp"
#include "domain/settlements/settlement.hpp"
#include "domain/supervision.hpp"
#include "security/secret.hpp"
#include "security/secrets/store_settings.hpp"
#include "security/signing/signer.hpp"
#include "security/tls_files.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

enum class LogFormat : std::uint8_t { text, json };
enum class LogStream : std::uint8_t { err, out };
enum class LogLevel : std::uint8_t { debug, info, warning, error };
std::string_view to_string(LogFormat format);
std::string_view to_string(LogStream stream);
std::string_view to_string(LogLevel level);

/// Whether orders wait for their settlement windows.
enum class WindowUse : std::uint8_t { by_environment, always_open, scheduled };
std::string_view to_string(WindowUse use);

/// [server]
struct ServerConfig {
  /// By default, other machines cannot reach the server.
  std::string http_host = "127.0.0.1";
  /// 0 takes a free port. endpoint.json names it.
  std::uint16_t http_port = 8086;
  /// Unless it is set, it is a free one if `http_port` is.
  std::uint16_t grpc_port = 50056;
  bool grpc_enabled = true;
  /// Without TLS, gRPC listens on `http_host` only if this is set.
  bool grpc_plain_text = false;
  /// Where a Mojaloop SDK calls us. It has no TLS, and can credit wallets. 0: closed.
  std::uint16_t inbound_port = 0;
  std::string inbound_host = "127.0.0.1";
  /// Then health reports a port that cannot be opened. Otherwise another `settled` may well have it.
  bool grpc_port_is_set = false;
  /// No thread waits for an answer, so two threads serve thousands of connections.
  int http_threads = 2;
  /// Without a certificate, the port speaks plain HTTP.
  TlsFiles tls;
  /// Addresses or networks. If there are any, the port refuses all other machines.
  std::vector<std::string> trusted_proxies;
  /// The sites whose pages may call the API, as they were written (config/sign_in.hpp).
  std::vector<std::string> cors_allowed_origins;
};

/// [database]
struct DatabaseConfig {
  /// Empty: a private PostgreSQL in the data folder. May hold a password: telemetry/database_url.hpp.
  std::string url;
  Secret source;  // where `url` was read, if the setting is a reference
  /// Without this, production refuses a server whose fsync or full_page_writes is off.
  bool accept_no_sync = false;
};

/// What the operator expects of the database's second copy.
enum class Replication : std::uint8_t {
  by_environment,  // Production requires a standby, unless `settled-standby` has let the primary run alone.
  synchronous,     // No commit counts without a synchronous standby.
  provider,        // A managed service keeps a synchronous copy that SQL cannot see.
  accept_loss,     // One copy is enough, for good.
};
std::string_view to_string(Replication replication);

/// [cluster]
struct ClusterConfig {
  /// Where the other nodes reach this one: "10.0.0.5:8087". Empty: this process is in no cluster.
  std::string address;
  /// Empty: the host of `address`.
  std::string listen_host;
  /// For people. Empty: the address.
  std::string name;
  TlsFiles tls;
  /// An owner that has not renewed its lease for so long is deposed. A link that is silent for so long is
  /// closed.
  std::chrono::milliseconds lease{4'000};
  /// So long a request waits for an owner: longer than a takeover, shorter than the time-outs of most
  /// clients.
  std::chrono::seconds wait{20};
  /// A node with other settings for money takes over only if this is higher than the cluster's.
  int settings_revision = 0;
  Replication replication = Replication::by_environment;
  /// For lists, reports and statements. Empty: the primary.
  DatabaseConfig replica;

  bool enabled() const { return !address.empty(); }
};

/// [storage]
struct StorageConfig {
  std::string data_dir = "settled-dev";
  /// Statements and uploaded files are stored under a key that Vault's transit wraps.
  bool encrypt_files = false;
  /// The file of an OpenPGP public key, for backups and the archive's details. Empty: they are plain.
  std::string encrypt_for;
  /// Without this, production needs `encrypt_for`.
  bool accept_plain_copies = false;
};

/// [log]
struct LogConfig {
  LogFormat format = LogFormat::text;
  LogLevel level = LogLevel::info;
  LogStream to = LogStream::err;
};

/// [sandbox]
struct SandboxConfig {
  /// On in development. Production refuses it.
  bool enabled = true;
  /// 0 takes a free port.
  std::uint16_t port = 0;
  /// Of one that runs already, such as for all nodes of a cluster. Empty: this process starts its own.
  std::string url;
  Secret key;
};

/// While the sandbox runs, these connectors lead to it. No other one can have their names.
inline constexpr std::array<std::string_view, 5> sandbox_connector_names{"sandbox", "mtn_momo", "at_money",
                                                                         "telecel_cash", "sandbox_files"};
constexpr bool is_sandbox_connector(std::string_view name) {
  return std::find(sandbox_connector_names.begin(), sandbox_connector_names.end(), name) !=
         sandbox_connector_names.end();
}

/// [settlement]
struct SettlementConfig {
  /// An order that its bank turns away for this long expires, if no part of it can have reached the bank.
  std::chrono::seconds transaction_timeout{300};
  /// Settlements in flight. Beyond this limit the API answers 503, so that memory does not grow.
  std::size_t max_in_flight = 20'000;
  /// Orders that wait without a hold: for a window, for funds, for a person. They do not count as in flight.
  std::size_t max_waiting = 100'000;
  std::size_t max_waiting_per_client = 50'000;
  /// If the outcome of a payment is unknown, the bank is asked after this time, then at growing intervals.
  std::chrono::milliseconds inquiry_first{500};
  std::chrono::milliseconds inquiry_max{30'000};
  /// Outside its window an order waits, or is refused. An order can choose for itself.
  Otherwise outside_window = Otherwise::queue;
  /// Without enough funds an order is refused, or waits. An order can choose for itself.
  Otherwise insufficient_funds = Otherwise::refuse;
  /// In development all windows are open, unless this is `scheduled`.
  WindowUse windows = WindowUse::by_environment;
  /// MIN_TRANSACTION_AMOUNT, MAX_TRANSACTION_AMOUNT, and both with _XOF, _GHS …
  std::vector<LimitSetting> amount_limits;
  /// An outcome that is unknown for longer than this becomes a break. So does money that is in transit for
  /// longer.
  std::chrono::seconds unknown_limit{3'600};
  /// Ends the quarantine after a restored backup. The value is the number of that quarantine. Each one has
  /// its own, so a setting that was left in a file does not end the next one.
  std::optional<std::int64_t> lift_quarantine;
  /// A payment leaves within this time after it was given to its connector, or never. After a start, *not
  /// found* proves nothing before this time is over, because the old process may still have been sending.
  std::chrono::milliseconds send_begins_max{10'000};
  /// After SIGTERM, payments in flight have this long to end. The next start continues the others.
  std::chrono::seconds shutdown_grace{5};
  /// Money that a bank has twice refused to take back is sent to it again at this interval.
  std::chrono::seconds reversal_every{600};
};

/// [limits]
struct LimitsConfig {
  /// The sum of the fundings that one client may record in a day (UTC). In production a currency that is not
  /// here has 0: each funding needs two people. In development it has no limit.
  FundingLimits funding_alone_max;
  /// The same for what a client of the house pays, nets or declares to the hub in another participant's name.
  /// A record of the kind `mandate` gives one client sums of its own.
  FundingLimits on_behalf_max;
  /// And for transfers between the house's own accounts.
  FundingLimits own_transfer_max;
  /// How much of our funds at an operator one participant's payments may use up in a day, if several
  /// participants have wallets. What it has collected there is not counted. 100: no limit.
  int operator_share_percent = 50;
};

/// [compliance]
struct ComplianceConfig {
  /// A file of blocked parties, one per line: name; reason; source. Empty: no party is blocked.
  std::string blocked_list;
};

/// [jobs]: how often each job runs.
struct JobsConfig {
  std::chrono::seconds retry_every{300};
  std::chrono::seconds cleanup_every{600};
  std::chrono::seconds escalate_every{60};
  std::chrono::seconds lock_expiry_every{60};
  /// It checks the whole ledger. If the ledger is large, it runs less often, so that it takes at most a
  /// twentieth of the time.
  std::chrono::seconds check_invariants_every{10};
  /// Holds that ended longer ago than this are archived.
  std::chrono::seconds archive_after{86'400};
  /// For this long after an order ended unpaid, its bank is asked again, in case it paid after all.
  std::chrono::seconds watch_ended{86'400};
  /// The days of the daily reports begin at midnight in this time zone.
  std::string report_zone = "UTC";  // several with commas between them
  /// So long after midnight, the report of the day that has ended is kept. By then, most payments of the last
  /// minutes have their outcome.
  std::chrono::seconds report_after{1'800};
  /// Each import compares its accounts, too.
  std::chrono::seconds reconcile_every{21'600};
  /// The retention of the log of exchanges. 0: no call is logged.
  std::chrono::days keep_exchanges{2'557};  // seven years
  /// A file of payments that is not approved by then is stopped.
  std::chrono::days keep_drafts{35};
};

struct BucketConfig {
  /// A bucket with object lock, perhaps with a folder: https://s3.example/bucket/folder. Empty: none.
  std::string s3_url;
  std::string s3_region = "us-east-1";
  Secret s3_access_key, s3_secret_key, s3_session_token;
  /// Who signs its certificate. Empty: those that the machine trusts.
  std::string s3_ca_file;
};

/// [statements]: where the files of the banks' statements are kept. Without a bucket, in the database.
struct StatementsConfig : BucketConfig {
  /// Nobody can delete a file for so long: seven years.
  int s3_retain_days = 2'557;
};

/// [history]
struct HistoryConfig {
  /// A period with few events ends after this time.
  std::chrono::seconds seal_every{3'600};
  /// The public keys of earlier SECRET_KEYs, with commas between them.
  std::string former_keys;
  /// It has no effect, because an archive always gets the anchor. Configurations of 0.5.0 may have it.
  bool anchor_in_archive = true;
  /// A person confirms the date, after the ledger has rested for long.
  std::string today_is;
};

/// [concerns]: from when on something is one.
struct ConcernsConfig {
  FundingLimits large_break;
  std::chrono::days break_age{7};
  std::chrono::days statement_age{4};  // a long weekend has none
  std::chrono::days list_age{30};
  std::chrono::hours backup_age{26};  // 0: another program makes the backups
};

/// [archive]. Without a folder or a bucket, everything stays in the database.
struct ArchiveConfig : BucketConfig {
  std::string folder;
  /// Each from the end of a month: when it leaves the database, when its names and numbers are purged, and
  /// when the rest is.
  std::chrono::days after{400}, anonymous_after{36'500}, retain{2'557};

  bool is_set_up() const { return !folder.empty() || !s3_url.empty(); }
};

/// [breaker]
struct BreakerConfig {
  int failure_threshold = 5;
  int success_threshold = 2;
  /// How long the breaker stays open before it asks the bank again.
  std::chrono::milliseconds timeout{60'000};
  int half_open_max_calls = 3;
};

/// [telemetry]
struct TelemetryConfig {
  /// An OpenTelemetry collector that takes OTLP over HTTP. Empty: no traces are sent.
  std::string otlp_endpoint;
  /// For the collector, such as its key: "name=value,name=value".
  Secret otlp_headers;
};

/// [hub]: the hub of a payment scheme (Mojaloop), whose settlements are closed when the participants have
/// settled.
struct HubConfig {
  /// Its settlement API: http://localhost:3000/v2. Empty: there is no hub; with the sandbox, the sandbox's.
  std::string base_url;
  /// Where its list of participants is: central-ledger's admin API. Empty: at base_url, behind one gateway.
  std::string ledger_url;
  /// For the gateway before it. Empty: it asks for none.
  Secret token;
  /// Who signs its certificate. Empty: those that the machine trusts.
  std::string ca_file;
  HubPolicy policy;
};

/// [security]
struct SecurityConfig {
  /// If it is empty in development, `development_api_key` makes one and keeps it in the data folder.
  Secret api_key;
  /// The key of a second person, who approves what the first one asks for. Made in development as well.
  Secret approver_key;
  /// It never leaves the process. It signs the receipts of notices, so that a participant can prove what it
  /// has declared. It signs payment tokens, too. Development makes one by itself.
  Secret secret_key;
  /// The one before it. Webhooks are signed with both, until each has been rotated.
  Secret former_secret_key;
  /// 2: the operator has prepared a ledger of an earlier release for the upgrade. 0: nothing is said.
  int controls = 0;
  /// In production, a reference that is new in a connector's record begins with one of these.
  std::vector<std::string> connector_secrets{"env:CONNECTOR_", "file:/etc/settled/connectors/"};
};

/// [jwt]: tokens that another service signs with a shared secret.
struct JwtConfig {
  /// JWT_SECRET_KEY alone opens nothing: it may be left over from another program.
  bool enabled = false;
  Secret secret;
  std::string audience = "settled";
};

/// [oidc]: the identity provider.
struct OidcConfig {
  /// Empty: there is none.
  std::string issuer;
  /// Of its tokens for the API.
  std::string audience = "settled";
  /// The console as a client of the provider, and its address for browsers. Empty: people sign in with keys.
  std::string client_id, redirect_uri;
  /// In production, only their tokens stand for a person.
  std::vector<std::string> applications;
  /// Empty: a public client.
  Secret client_secret;
  /// Who signs its certificate. Empty: those that the machine trusts.
  std::string ca_file;
};

/// [supervision.KIND]
struct SupervisionConfig {
  SupervisionConfig() {
    for (std::size_t kind = 0; kind < policies.size(); ++kind)
      policies.at(kind) = default_policy(static_cast<ActorKind>(kind));
  }
  const RestartPolicy& of(ActorKind kind) const { return policies.at(static_cast<std::size_t>(kind)); }
  std::array<RestartPolicy, actor_kind_count> policies;
};

struct Config {
  Environment environment = Environment::development;
  /// It has no effect. Configurations that `init` has written have it.
  bool strict = true;
  /// The environment variable FAILPOINT, for tests (telemetry/failpoint.hpp). It cannot be set in a file, so
  /// that it is not left there.
  std::string failpoint;
  ServerConfig server;
  DatabaseConfig database;
  ClusterConfig cluster;
  StorageConfig storage;
  LogConfig log;
  SandboxConfig sandbox;
  SettlementConfig settlement;
  LimitsConfig limits;
  ComplianceConfig compliance;
  JobsConfig jobs;
  BreakerConfig breaker;
  std::vector<ConnectorConfig> connectors;
  HubConfig hub;
  StatementsConfig statements;
  HistoryConfig history;
  ConcernsConfig concerns;
  ArchiveConfig archive;
  SecurityConfig security;
  JwtConfig jwt;
  OidcConfig oidc;
  NatsConfig nats;
  MailConfig mail;
  TelemetryConfig telemetry;
  SupervisionConfig supervision;
  VaultSettings vault;
  HsmSettings hsm;

  /// The start has found a ledger that `restore --rehearsal` has made. Nothing is sent or archived for it.
  bool is_rehearsal = false;
  /// What references are read with, also those that come later in records.
  std::shared_ptr<SecretCache> secrets;
  std::map<std::string, std::string> variables;
};

}  // namespace settled
