#include "config/schema.hpp"

#include "domain/rules/funding.hpp"
#include "telemetry/database_url.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

namespace settled {
namespace {
using namespace setting;

/// libpq accepts "postgresql://" and "postgres://". SQLAlchemy adds the name of its driver, which is removed.
std::string plain_database_url(std::string url) {
  for (std::string_view scheme : {"postgresql+", "postgres+"}) {
    auto end = url.find("://");
    if (url.starts_with(scheme) && end != std::string::npos)
      url.replace(scheme.size() - 1, end - scheme.size() + 1, "");
  }
  return url;
}

/// `if_empty`: which database is used then.
template <class At>
Setting<Config> database_url(const char* name, At at, const std::string& if_empty) {
  Setting<Config> key;
  key.name = name;
  key.allowed = "postgresql://… | env:NAME | file:PATH | vault:PATH#KEY | empty: " + if_empty;
  // It may hold a password, so an error must not repeat it.
  key.secret = true;
  key.set = [=](Config& config, const RawValue& raw) -> std::optional<std::string> {
    const auto* s = std::get_if<std::string>(&raw.value);
    if (!s) return "is not a text. Put it in quotes.";
    auto url = *s;
    Secret secret;
    if (is_reference(url)) {
      if (auto wrong = resolve_secret(url, raw, secret)) return wrong;
      url = secret.reveal();
    }
    url = plain_database_url(url);
    bool uri = url.starts_with("postgresql://") || url.starts_with("postgres://");
    bool words = url.find("://") == std::string::npos && url.find('=') != std::string::npos;
    if (!url.empty() && !uri && !words)
      return "is not a PostgreSQL URL. Write postgresql://user@host:5432/database, or leave it empty for "
             "the " +
             if_empty + '.';
    if (auto misread = misread_in(url); !misread.empty()) return misread;
    at(config) = {url, secret};
    return std::nullopt;
  };
  key.show = [at](const Config& config) { return redacted_url(at(config).url); };
  return key;
}

/// Entries such as MIN_TRANSACTION_AMOUNT_XOF=100. check.cpp compares them when all are read.
Setting<Config> amount_limits() {
  Setting<Config> key;
  key.name = "settlement.amount_limits";
  key.allowed = R"(["MIN_TRANSACTION_AMOUNT_XOF=100", …])";
  key.set = [](Config& config, const RawValue& raw) -> std::optional<std::string> {
    const auto* values = std::get_if<std::vector<std::string>>(&raw.value);
    if (!values) return R"(is not a list of texts. Write ["MIN_TRANSACTION_AMOUNT_XOF=100"].)";
    for (const auto& value : *values) {
      const auto equals = value.find('=');
      if (equals == std::string::npos || !AmountLimits::is_setting(value.substr(0, equals)))
        return "has \"" + value +
               "\", which is not MIN_TRANSACTION_AMOUNT or MAX_TRANSACTION_AMOUNT (with _XOF, _GHS … for one "
               "currency) = an amount.";
      config.settlement.amount_limits.push_back({value.substr(0, equals), value.substr(equals + 1)});
    }
    return std::nullopt;
  };
  key.show = [](const Config& config) {
    std::string out;
    for (const auto& limit : config.settlement.amount_limits)
      out += (out.empty() ? "" : ",") + limit.name + "=" + limit.value;
    return out;
  };
  return key;
}

template <class At>
Setting<Config> sums_by_currency(const char* name, At sums) {
  Setting<Config> key;
  key.name = name;
  key.allowed = R"(["XOF=5000000", …])";
  key.set = [sums](Config& config, const RawValue& raw) -> std::optional<std::string> {
    std::vector<std::string> values;
    if (read_list(raw, {}, values)) return R"(is not a list of texts. Write ["XOF=5000000"].)";
    for (const auto& value : values)
      if (const auto wrong = read_funding_limit(value, sums(config)))
        return "has \"" + value + "\": " + wrong->detail.in(Lang::en) +
               R"(. Write a currency and an amount: ["XOF=5000000"].)";
    return std::nullopt;
  };
  key.show = [sums](const Config& config) {
    std::string out;
    for (const auto& [currency, most] : sums(config))
      out += (out.empty() ? "" : ",") + std::string(currency.code()) + '=' + format_amount(most, currency);
    return out;
  };
  return key;
}

Setting<Config> lift_quarantine() {
  Setting<Config> key;
  key.name = "settlement.lift_quarantine";
  key.allowed = "the number that a quarantine names";
  key.flag = "--lift-quarantine";
  key.set = [](Config& config, const RawValue& raw) -> std::optional<std::string> {
    std::optional<std::int64_t> number;
    if (const auto* n = std::get_if<std::int64_t>(&raw.value)) number = *n;
    if (const auto* s = std::get_if<std::string>(&raw.value); s && !raw.typed) number = whole_number(*s);
    if (!number || *number < 0)
      return "is not the number of a quarantine. Write the one that readiness and the log name, or leave it "
             "out.";
    config.settlement.lift_quarantine = number;
    return std::nullopt;
  };
  key.show = [](const Config& config) {
    const auto& number = config.settlement.lift_quarantine;
    return number ? std::to_string(*number) : "";
  };
  return key;
}

template <class Target>
Setting<Target> also(Setting<Target> key, const std::vector<std::string>& variables,
                     std::string_view flag = "") {
  key.variables = variables;
  key.flag = flag;
  return key;
}

/// A secret that the environment may hold itself, in a variable that a document names: API_KEY=….
template <class At>
Setting<Config> secret_in(const std::string& variable, std::string name, At at) {
  auto key = also(secret<Config>(std::move(name), at), {variable});
  key.set = [=](Config& config, const RawValue& raw) {
    RawValue reference = raw;
    const auto* text = std::get_if<std::string>(&raw.value);
    const auto own = raw.environment->find(variable);
    if (!raw.typed && text && !is_reference(*text) && own != raw.environment->end() && own->second == *text)
      reference.value = "env:" + variable;
    return read_secret(reference, std::invoke(at, config));
  };
  return key;
}

/// It is no secret. But that of temporary credentials changes with them, so it may be a reference.
template <class At>
Setting<Config> key_id(std::string name, At at) {
  auto key = secret<Config>(std::move(name), at);
  key.allowed = "the id of the key | " + key.allowed;
  key.set = [at, by_reference = key.set](Config& config, const RawValue& raw) {
    const auto* text = std::get_if<std::string>(&raw.value);
    if (!text || is_reference(*text)) return by_reference(config, raw);
    std::invoke(at, config) = Secret("", *text);
    return decltype(by_reference(config, raw))();
  };
  key.show = [at](const Config& config) {
    const Secret& id = std::invoke(at, config);
    return id.reference().empty() ? id.reveal() : id.reference();
  };
  return key;
}

#define AT(member) ([](auto& c) -> auto& { return c.member; })

std::vector<Setting<Config>> make_config_settings() {
  using E = Environment;
  using F = LogFormat;
  using L = LogLevel;
  using Q = HubQuorum;
  constexpr auto any = std::numeric_limits<std::int32_t>::max();
  return {
      also(choice<Config>("environment", AT(environment),
                          std::array{E::development, E::staging, E::production}),
           {"ENVIRONMENT"}, "--environment"),
      on_off<Config>("strict", AT(strict)),
      text<Config>("server.http_host", AT(server.http_host), "an address of this machine"),
      also(number<Config>("server.http_port", AT(server.http_port), 0, 65535), {"HTTP_PORT"}, "--http-port"),
      also(number<Config>("server.grpc_port", AT(server.grpc_port), 0, 65535), {"GRPC_PORT"}, "--grpc-port"),
      on_off<Config>("server.grpc_enabled", AT(server.grpc_enabled)),
      on_off<Config>("server.grpc_plain_text", AT(server.grpc_plain_text)),
      number<Config>("server.inbound_port", AT(server.inbound_port), 0, 65535),
      text<Config>("server.inbound_host", AT(server.inbound_host), "an IP address of this machine"),
      number<Config>("server.http_threads", AT(server.http_threads), 1, 64),
      path<Config>("server.tls_certificate", AT(server.tls.certificate), "a PEM file | empty: plain HTTP"),
      path<Config>("server.tls_key", AT(server.tls.key), "a PEM file without a passphrase"),
      path<Config>("server.tls_client_ca", AT(server.tls.client_ca),
                   "a PEM file | empty: no client certificates"),
      list<Config>("server.trusted_proxies", AT(server.trusted_proxies), R"(["10.0.0.5", "10.1.0.0/16", …])"),
      also(list<Config>("server.cors_allowed_origins", AT(server.cors_allowed_origins),
                        R"(["https://shop.example", …])"),
           {"CORS_ALLOWED_ORIGINS"}),
      also(database_url("database.url", AT(database), "private PostgreSQL"), {"DATABASE_URL"},
           "--database-url"),
      on_off<Config>("database.accept_no_sync", AT(database.accept_no_sync)),
      text<Config>("cluster.address", AT(cluster.address),
                   "HOST:PORT for the other nodes | empty: no cluster"),
      text<Config>("cluster.listen_host", AT(cluster.listen_host),
                   "an address of this machine | empty: as in cluster.address"),
      text<Config>("cluster.name", AT(cluster.name), "of this node | empty: its address"),
      path<Config>("cluster.certificate", AT(cluster.tls.certificate), "a PEM file"),
      path<Config>("cluster.key", AT(cluster.tls.key), "a PEM file without a passphrase"),
      path<Config>("cluster.ca_file", AT(cluster.tls.client_ca),
                   "a PEM file: the authority of the nodes alone"),
      number<Config>("cluster.lease_ms", AT(cluster.lease), 2'000, 60'000, "milliseconds"),
      number<Config>("cluster.wait_s", AT(cluster.wait), 1, 600, "seconds"),
      number<Config>("cluster.settings_revision", AT(cluster.settings_revision), 0, any),
      choice<Config>("cluster.replication", AT(cluster.replication),
                     std::array{Replication::by_environment, Replication::synchronous, Replication::provider,
                                Replication::accept_loss}),
      database_url("cluster.replica_url", AT(cluster.replica), "primary"),
      also(path<Config>("storage.data_dir", AT(storage.data_dir), "a folder"), {}, "--data-dir"),
      on_off<Config>("storage.encrypt_files", AT(storage.encrypt_files)),
      path<Config>("storage.encrypt_for", AT(storage.encrypt_for),
                   "the file of an OpenPGP public key | empty"),
      on_off<Config>("storage.accept_plain_copies", AT(storage.accept_plain_copies)),
      also(choice<Config>("log.format", AT(log.format), std::array{F::text, F::json}), {}, "--log-format"),
      choice<Config>("log.level", AT(log.level), std::array{L::debug, L::info, L::warning, L::error}),
      choice<Config>("log.to", AT(log.to), std::array{LogStream::err, LogStream::out}),
      also(on_off<Config>("sandbox.enabled", AT(sandbox.enabled)), {}, "--sandbox"),
      number<Config>("sandbox.port", AT(sandbox.port), 0, 65535),
      text<Config>("sandbox.url", AT(sandbox.url), "of one that runs already | empty: its own"),
      secret<Config>("sandbox.key", AT(sandbox.key)),
      also(number<Config>("settlement.transaction_timeout_s", AT(settlement.transaction_timeout), 1, 86'400,
                          "seconds"),
           {"TRANSACTION_TIMEOUT_SECONDS"}),
      number<Config>("settlement.max_in_flight", AT(settlement.max_in_flight), 1, 10'000'000),
      number<Config>("settlement.max_waiting", AT(settlement.max_waiting), 1, 10'000'000),
      number<Config>("settlement.max_waiting_per_client", AT(settlement.max_waiting_per_client), 1,
                     10'000'000),
      number<Config>("settlement.inquiry_first_ms", AT(settlement.inquiry_first), 10, 600'000,
                     "milliseconds"),
      number<Config>("settlement.inquiry_max_ms", AT(settlement.inquiry_max), 10, 3'600'000, "milliseconds"),
      choice<Config>("settlement.outside_window", AT(settlement.outside_window),
                     std::array{Otherwise::queue, Otherwise::refuse}),
      choice<Config>("settlement.insufficient_funds", AT(settlement.insufficient_funds),
                     std::array{Otherwise::queue, Otherwise::refuse}),
      choice<Config>("settlement.windows", AT(settlement.windows),
                     std::array{WindowUse::by_environment, WindowUse::always_open, WindowUse::scheduled}),
      amount_limits(),
      sums_by_currency("limits.funding_alone_max", AT(limits.funding_alone_max)),
      sums_by_currency("limits.on_behalf_max", AT(limits.on_behalf_max)),
      sums_by_currency("limits.own_transfer_max", AT(limits.own_transfer_max)),
      number<Config>("limits.operator_share_percent", AT(limits.operator_share_percent), 1, 100, "percent"),
      number<Config>("settlement.unknown_limit_s", AT(settlement.unknown_limit), 1, 604'800, "seconds"),
      path<Config>("compliance.blocked_list", AT(compliance.blocked_list), "a file: name; reason; source"),
      number<Config>("jobs.retry_every_s", AT(jobs.retry_every), 1, 86'400, "seconds"),
      number<Config>("jobs.cleanup_every_s", AT(jobs.cleanup_every), 1, 86'400, "seconds"),
      number<Config>("jobs.escalate_every_s", AT(jobs.escalate_every), 1, 86'400, "seconds"),
      number<Config>("jobs.lock_expiry_every_s", AT(jobs.lock_expiry_every), 1, 86'400, "seconds"),
      number<Config>("jobs.check_invariants_every_s", AT(jobs.check_invariants_every), 1, 86'400, "seconds"),
      number<Config>("jobs.archive_after_s", AT(jobs.archive_after), 1, 31'536'000, "seconds"),
      number<Config>("jobs.watch_ended_s", AT(jobs.watch_ended), 1, 604'800, "seconds"),
      text<Config>("jobs.report_zone", AT(jobs.report_zone),
                   "IANA names with commas between them: Africa/Accra,Africa/Lagos"),
      number<Config>("jobs.report_after_s", AT(jobs.report_after), 0, 43'200, "seconds"),
      number<Config>("jobs.reconcile_every_s", AT(jobs.reconcile_every), 1, 86'400, "seconds"),
      number<Config>("jobs.keep_exchanges_days", AT(jobs.keep_exchanges), 0, 36'500, "days"),
      number<Config>("jobs.keep_drafts_days", AT(jobs.keep_drafts), 1, 36'500, "days"),
      lift_quarantine(),
      number<Config>("settlement.send_begins_max_ms", AT(settlement.send_begins_max), 200, 600'000,
                     "milliseconds"),
      number<Config>("settlement.shutdown_grace_s", AT(settlement.shutdown_grace), 0, 3600, "seconds"),
      number<Config>("settlement.reversal_every_s", AT(settlement.reversal_every), 5, 600, "seconds"),
      number<Config>("breaker.failure_threshold", AT(breaker.failure_threshold), 1, any),
      number<Config>("breaker.success_threshold", AT(breaker.success_threshold), 1, any),
      number<Config>("breaker.timeout_ms", AT(breaker.timeout), 1000, 600'000, "milliseconds"),
      number<Config>("breaker.half_open_max_calls", AT(breaker.half_open_max_calls), 1, 1000),
      also(text<Config>("hub.base_url", AT(hub.base_url), "https://…/v2 (http:// in development)"),
           {"HUB_BASE_URL"}),
      also(text<Config>("hub.ledger_url", AT(hub.ledger_url), "https://… | empty: as base_url"),
           {"HUB_LEDGER_URL"}),
      secret<Config>("hub.token", AT(hub.token)),
      path<Config>("hub.ca_file", AT(hub.ca_file), "a PEM file | empty: those that this machine trusts"),
      choice<Config>("hub.quorum", AT(hub.policy.quorum),
                     std::array{Q::all, Q::net_debtors, Q::amount, Q::notice_and_evidence}),
      number<Config>("hub.quorum_percent", AT(hub.policy.percent), 51, 100),
      number<Config>("hub.notice_within_s", AT(hub.policy.notice_within), 60, 604'800, "seconds"),
      number<Config>("hub.remind_before_s", AT(hub.policy.remind_before), 0, 604'800, "seconds"),
      text<Config>("statements.s3_url", AT(statements.s3_url), "https://…/BUCKET | empty: in the database"),
      text<Config>("statements.s3_region", AT(statements.s3_region), "such as eu-west-3"),
      key_id("statements.s3_access_key", AT(statements.s3_access_key)),
      secret<Config>("statements.s3_secret_key", AT(statements.s3_secret_key)),
      secret<Config>("statements.s3_session_token", AT(statements.s3_session_token)),
      path<Config>("statements.s3_ca_file", AT(statements.s3_ca_file),
                   "a PEM file | empty: those that this machine trusts"),
      number<Config>("statements.s3_retain_days", AT(statements.s3_retain_days), 1, 36'500, "days"),
      sums_by_currency("concerns.large_break", AT(concerns.large_break)),
      number<Config>("concerns.break_days", AT(concerns.break_age), 1, 366, "days"),
      number<Config>("concerns.statement_days", AT(concerns.statement_age), 1, 366, "days"),
      number<Config>("concerns.list_days", AT(concerns.list_age), 1, 366, "days"),
      number<Config>("concerns.backup_hours", AT(concerns.backup_age), 0, 8'784, "hours"),
      number<Config>("history.seal_every_s", AT(history.seal_every), 1, 86'400, "seconds"),
      text<Config>("history.former_keys", AT(history.former_keys), "public keys with commas between them"),
      on_off<Config>("history.anchor_in_archive", AT(history.anchor_in_archive)),
      text<Config>("history.today_is", AT(history.today_is), "a day, such as 2026-12-31 | empty"),
      path<Config>("archive.folder", AT(archive.folder), "a folder that exists | empty"),
      text<Config>("archive.s3_url", AT(archive.s3_url), "https://…/BUCKET | empty"),
      text<Config>("archive.s3_region", AT(archive.s3_region), "such as eu-west-3"),
      key_id("archive.s3_access_key", AT(archive.s3_access_key)),
      secret<Config>("archive.s3_secret_key", AT(archive.s3_secret_key)),
      secret<Config>("archive.s3_session_token", AT(archive.s3_session_token)),
      path<Config>("archive.s3_ca_file", AT(archive.s3_ca_file),
                   "a PEM file | empty: those that this machine trusts"),
      number<Config>("archive.after_days", AT(archive.after), 0, 36'500, "days"),
      number<Config>("archive.anonymous_after_days", AT(archive.anonymous_after), 35, 36'500, "days"),
      number<Config>("archive.retain_days", AT(archive.retain), 35, 36'500, "days"),
      secret_in("API_KEY", "security.api_key", AT(security.api_key)),
      secret<Config>("security.approver_key", AT(security.approver_key)),
      also(text<Config>("telemetry.otlp_endpoint", AT(telemetry.otlp_endpoint),
                        "https://… (http:// to this machine) | empty: no traces"),
           {"OTEL_EXPORTER_OTLP_ENDPOINT"}),
      secret_in("OTEL_EXPORTER_OTLP_HEADERS", "telemetry.otlp_headers", AT(telemetry.otlp_headers)),
      secret_in("SECRET_KEY", "security.secret_key", AT(security.secret_key)),
      secret<Config>("security.former_secret_key", AT(security.former_secret_key)),
      number<Config>("security.controls", AT(security.controls), 2, 2,
                     "only for the upgrade from a release before 0.6.0"),
      list<Config>("security.connector_secrets", AT(security.connector_secrets),
                   R"(["vault:connectors/", …])"),
      on_off<Config>("jwt.enabled", AT(jwt.enabled)),
      secret_in("JWT_SECRET_KEY", "jwt.secret", AT(jwt.secret)),
      text<Config>("jwt.audience", AT(jwt.audience), "the claim aud"),
      text<Config>("oidc.issuer", AT(oidc.issuer), "https://… | empty: no identity provider"),
      text<Config>("oidc.audience", AT(oidc.audience), "the claim aud"),
      text<Config>("oidc.client_id", AT(oidc.client_id), "of the console | empty: people sign in with keys"),
      list<Config>("oidc.applications", AT(oidc.applications), R"(["back-office", …])"),
      secret<Config>("oidc.client_secret", AT(oidc.client_secret)),
      text<Config>("oidc.redirect_uri", AT(oidc.redirect_uri), "https://…/console"),
      path<Config>("oidc.ca_file", AT(oidc.ca_file), "a PEM file | empty: those that this machine trusts"),
      secret_in("NATS_URL", "nats.url", AT(nats.url)),
      text<Config>("nats.stream", AT(nats.stream), "the name of a stream"),
      text<Config>("nats.subject", AT(nats.subject), "the beginning of each subject"),
      number<Config>("nats.first_event", AT(nats.first_event), 1, 1'000'000'000'000),
      path<Config>("nats.credentials_file", AT(nats.credentials_file), "a .creds file | empty"),
      path<Config>("nats.ca_file", AT(nats.ca_file), "a PEM file | empty: those that this machine trusts"),
      on_off<Config>("nats.plain_text", AT(nats.plain_text)),
      text<Config>("mail.url", AT(mail.url), "smtp://HOST:587 | smtps://HOST:465 | empty: no mail"),
      text<Config>("mail.from", AT(mail.from), "an e-mail address"),
      text<Config>("mail.user", AT(mail.user), "a login | empty: none is needed"),
      secret<Config>("mail.password", AT(mail.password)),
      path<Config>("mail.ca_file", AT(mail.ca_file), "a PEM file | empty: those that this machine trusts"),
      text<Config>("mail.public_url", AT(mail.public_url), "https://…"),
      number<Config>("mail.pause_s", AT(mail.pause), 1, 86'400, "seconds"),
      also(text<Config>("vault.address", AT(vault.address),
                        "https://… (http:// to this machine) | empty: no Vault"),
           {"VAULT_ADDR"}),
      also(text<Config>("vault.namespace", AT(vault.name_space), "a namespace | empty"), {"VAULT_NAMESPACE"}),
      also(path<Config>("vault.ca_file", AT(vault.ca_file),
                        "a PEM file | empty: those that this machine trusts"),
           {"VAULT_CACERT"}),
      choice<Config>("vault.auth", AT(vault.auth),
                     std::array{VaultAuth::token, VaultAuth::approle, VaultAuth::kubernetes}),
      text<Config>("vault.auth_mount", AT(vault.auth_mount), "a path | empty: as vault.auth"),
      secret_in("VAULT_TOKEN", "vault.token", AT(vault.token)),
      text<Config>("vault.role_id", AT(vault.role_id), "of the AppRole"),
      secret<Config>("vault.secret_id", AT(vault.secret_id)),
      text<Config>("vault.role", AT(vault.role), "the role for the Kubernetes login"),
      path<Config>("vault.jwt_file", AT(vault.jwt_file), "the token of the service account"),
      text<Config>("vault.kv_mount", AT(vault.kv_mount), "where KV version 2 is mounted"),
      text<Config>("vault.transit_mount", AT(vault.transit_mount), "where transit is mounted"),
      text<Config>("vault.transit_key", AT(vault.transit_key), "the name of a key there"),
      text<Config>("vault.database_credentials", AT(vault.database_credentials),
                   "database/creds/ROLE | empty: as in database.url"),
      number<Config>("vault.refresh_s", AT(vault.refresh), 1, 3'600, "seconds"),
      number<Config>("vault.cache_max_s", AT(vault.cache_max), 2, 2'592'000, "seconds"),
      path<Config>("hsm.module", AT(hsm.module), "a PKCS#11 library | empty: no HSM"),
      text<Config>("hsm.token", AT(hsm.token), "the label of the token"),
      secret<Config>("hsm.pin", AT(hsm.pin)),
  };
}

void add_policies(std::vector<Setting<Config>>& all) {
  using P = RestartPolicy;
  for (std::size_t place = 0; place < actor_kind_count; ++place) {
    const auto kind = static_cast<ActorKind>(place);
    const auto section = "supervision." + std::string(to_string(kind)) + '.';
    for (const Setting<P>& key :
         {number<P>(section + "restarts_max", AT(restarts_max), 0, 10'000),
          number<P>(section + "window_s", AT(window), 1, 604'800, "seconds"),
          number<P>(section + "backoff_first_ms", AT(backoff.initial), 0, 600'000, "milliseconds"),
          number<P>(section + "backoff_max_ms", AT(backoff.max), 0, 600'000, "milliseconds"),
          can_be_parked(kind) ? choice<P>(section + "then", AT(then), std::array{GiveUp::exit, GiveUp::park})
                              : choice<P>(section + "then", AT(then), std::array{GiveUp::exit})})
      all.push_back(inside<Config>(
          key, [place](auto& c) -> auto& { return c.supervision.policies.at(place); }));
  }
}

#undef AT

}  // namespace

const std::vector<Setting<Config>>& config_settings() {
  static const auto settings = [] {
    auto all = make_config_settings();
    add_policies(all);
    return all;
  }();
  return settings;
}

const std::vector<std::string_view>& unused_variables() {
  static const std::vector<std::string_view> names{"REDIS_URL", "CELERY_BROKER_URL"};
  return names;
}

}  // namespace settled
