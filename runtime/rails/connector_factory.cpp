#include "runtime/rails/connector_factory.hpp"

#include "config/connectors/connector_json.hpp"
#include "connectors/bank_files/file_connector.hpp"
#include "connectors/registry.hpp"
#include "security/pgp_channel.hpp"
#include "security/tls.hpp"
#include "text/catalogue/banks/channels.hpp"
#include "text/catalogue/banks/connectors.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/json/json_value.hpp"

#include <fstream>

namespace settled {
namespace {
using namespace std::chrono_literals;

/// The fault is ours, so payments wait and do not fail.
class UnusableConnector final : public Connector {
 public:
  UnusableConnector(std::string name, Capability capability, std::string why)
      : name_(std::move(name)), capability_(capability), why_(std::move(why)) {}
  std::string_view name() const override { return name_; }
  Capability capability() const override { return capability_; }
  void send(const SettlementPtr&, int, std::int64_t, Done done) override { done(answer(Outcome::not_sent)); }
  void inquire(const SettlementPtr&, Done done) override { done(answer(Outcome::unknown)); }

 private:
  RailAnswer answer(Outcome outcome) const {
    return {.outcome = outcome,
            .code = "not_set_up",
            .detail = why_,
            .reached = Reached::nowhere,
            .about_us = true};
  }

  std::string name_;
  Capability capability_;
  std::string why_;
};

const std::vector<Setting<ConnectorConfig>>& settings_of(const ConnectorConfig& c) {
  static const auto by_type = [] {
    std::map<std::string, std::vector<Setting<ConnectorConfig>>> all;
    for (const ConnectorSchema& type : connector_schemas())
      all[type.type] = connector_settings(connector_schemas(), &type);
    return all;
  }();
  return by_type.at(c.type);
}

/// Those that are set, by the name of their setting.
std::vector<std::pair<std::string, Secret*>> secrets_of(ConnectorConfig& c) {
  std::vector<std::pair<std::string, Secret*>> all;
  for (const auto& key : settings_of(c))
    if (key.secret_in && !key.secret_in(c).empty()) all.emplace_back(key.name, &key.secret_in(c));
  return all;
}

std::string address_of(const ConnectorConfig& c) {
  for (const auto& key : settings_of(c))
    if (key.name == "url") return key.show(c);
  return {};
}

/// Of equal priorities, a record that names its banks comes before the file, and one for every bank behind
/// it.
int rank_of(const ConnectorConfig& c, ConnectorSource source) {
  if (source == ConnectorSource::sandbox) return std::numeric_limits<int>::max();
  if (c.priority == 0) return 3 * usual_priority + 1;
  const bool for_all = std::find(c.banks.begin(), c.banks.end(), "*") != c.banks.end();
  return 3 * c.priority + (source == ConnectorSource::file ? 1 : for_all ? 2 : 0);
}

RailRule rule_of(const ConnectorConfig& c, ConnectorSource source) {
  const ConnectorType& type = connector_type(c.type);
  const WalletServices services = type.services(c.own);
  RailRule rule{.connector = c.name,
                .banks = c.banks,
                .methods = {},
                .on_us = !type.make,
                .wallets = type.wallets,
                .collects = services.collects,
                .pays = services.pays,
                .any_party = services.any_party,
                .open = c.status == ConnectorStatus::active,
                .drains = c.status == ConnectorStatus::draining,
                .rank = rank_of(c, source),
                .tie = source == ConnectorSource::record ? c.name : "",
                .stands_in = c.priority > 0 && type.make,
                .terms = type.terms(c.own)};
  for (const auto& method : c.methods)
    if (const auto known = method_from(method)) rule.methods.push_back(*known);
  return rule;
}

/// Ours comes before its chain. Of a bank's, the one that lasts longest counts. Throws SecurityError.
Certificate deciding_certificate(const ConnectorConfig& c, const Secret& pem) {
  if (&pem == &c.client_certificate && !c.client_key.empty())
    return certificate_with_key(pem.reveal(), c.client_key.reveal());
  const auto all = certificates_from(pem.reveal());
  return *std::max_element(all.begin(), all.end(),
                           [](const auto& a, const auto& b) { return a.ends_at < b.ends_at; });
}

/// Takes the newest version of each secret, and describes it. Returns their values.
ConnectorFactory::Secrets take_secrets(MadeRail& made) {
  const auto secrets = secrets_of(made.rail.config);
  for (const auto& [name, secret] : secrets) *secret = secret->latest();
  auto values = std::make_shared<std::vector<std::string>>();
  for (const auto& [name, secret] : secrets) {
    values->push_back(secret->reveal());
    if (secret->reference().empty()) continue;
    auto& shown =
        made.rail.setup.secrets.emplace_back(SecretInUse{name, secret->reference(), secret->made_at()});
    try {
      if (!secret->valid_at(wall_time())) throw SecurityError(say_connector("secret_too_old"));
      if (name.starts_with("pgp_") && name.ends_with("_key"))
        shown.ends_at = end_of_pgp_keys(secret->reveal());
      if (shown.ends_at != 0 && shown.ends_at <= wall_time())
        throw SecurityError(say_channel("pgp_key_has_ended", rfc3339(shown.ends_at)));
      if (!name.ends_with("_certificate")) continue;
      const auto certificate = deciding_certificate(made.rail.config, *secret);
      shown.ends_at = certificate.ends_at;
      expect_valid(certificate, wall_time());
    } catch (const SecurityError& wrong) {
      made.problems.push_back({Errc::invalid_value, "/settings/" + name, wrong.text});
    }
  }
  return values;
}

/// A connector sends its secrets to its address. People who may change a record must not get at these.
bool has_secret_of_process(const std::string& value, const Config& config) {
  std::vector<std::string> own{config.database.url};
  for (const Secret* one : {&config.database.source, &config.vault.token, &config.vault.secret_id,
                            &config.hsm.pin, &config.security.api_key, &config.security.approver_key,
                            &config.security.secret_key, &config.security.former_secret_key,
                            &config.jwt.secret, &config.oidc.client_secret, &config.archive.s3_secret_key})
    own.push_back(one->latest().reveal());
  if (const auto password = config.variables.find("PGPASSWORD"); password != config.variables.end())
    own.push_back(password->second);
  if (std::ifstream token(config.vault.jwt_file); config.vault.auth == VaultAuth::kubernetes)
    token >> own.emplace_back();
  constexpr std::size_t not_by_chance = 12;
  return std::ranges::any_of(own, [&](const std::string& one) {
    return one.size() < not_by_chance ? value == one : value.find(one) != std::string::npos;
  });
}

std::shared_ptr<HttpClient> client_for(const ConnectorConfig& c, std::shared_ptr<HttpClient> common) {
  if (auto own = common->settings(); c.send_timeout < own.unacknowledged_max) {
    own.unacknowledged_max = c.send_timeout;
    common = std::make_shared<HttpClient>(own);
  }
  return client_with(common, c.proxy.reveal(), c.ca_file, c.client_certificate.reveal(),
                     c.client_key.reveal());
}

/// `made` has its configuration, and the source, version and settings of its setup.
MadeRail completed(const ConnectorFactory& factory, MadeRail made) {
  Rail& rail = made.rail;
  const ConnectorConfig& c = rail.config;
  const ConnectorType& type = connector_type(c.type);
  const auto secrets = take_secrets(made);
  if (made.problems.empty())
    made.problems = refusals_of_connector(c, connector_schemas(), factory.config.environment);
  rail.setup.status = c.status;
  rail.setup.priority = c.priority;
  rail.address = address_of(c);
  rail.rule = rule_of(c, rail.setup.source);
  rail.setup.carries = carried_by(rail.rule);
  rail.capability = type.capability;
  if (!type.make) return made;

  rail.capability.not_found_final_after = c.not_found_final_after;
  if (factory.config.is_rehearsal)
    made.problems.push_back({Errc::forbidden, "/settings/url", say_concern("concern_rehearsal")});
  if (made.problems.empty()) rail.http = client_for(c, factory.http);
  try {
    if (rail.http)
      rail.connector = type.make(
          c.own,
          {.name = c.name,
           .send_max = c.send_timeout,
           .inquiry_max = c.inquiry_timeout,
           .capability = rail.capability,
           .http = rail.http,
           .on_call = [tell = factory.on_call, secrets](const CallRecord& call) { tell(call, secrets); },
           .callback_url =
               rail.setup.source == ConnectorSource::sandbox ? factory.sandbox_callback_url : nullptr,
           .signers = &factory.signers,
           .queue = type.capability.takes_files ? factory.queue_of(c.name) : nullptr,
           .records = factory.records,
           .has_dual_approval = rail.setup.source == ConnectorSource::record,
           .has_production_rules = has_production_rules(factory.config.environment),
           .sent_without_payee = factory.past_of(c.name).sent_without_payee});
  } catch (const WrongSetting& wrong) {
    made.problems.push_back({Errc::invalid_value, "/settings/" + wrong.setting, wrong.text});
  } catch (const SecurityError& wrong) {
    made.problems.push_back({Errc::invalid_value, "/settings/signing_key", wrong.text});
  }
  rail.usable = made.problems.empty();
  if (!rail.usable)
    rail.connector = std::make_shared<UnusableConnector>(c.name, rail.capability,
                                                         made.problems.front().detail.in(Lang::en));
  rail.capability = rail.connector->capability();
  if (const FileChannel* files = rail.connector->files(); files && files->format)
    rail.rule.terms.objection = std::bind_front(&PaymentFormat::objection, files->format);
  return made;
}

/// As people have written them, also those that cannot be read now.
std::string settings_in(std::string_view record) {
  const auto value = json_value_from(record);
  const JsonValue* settings = value ? value->member("settings") : nullptr;
  return settings ? json_text(*settings) : "";
}

template <class T>
T own_or(T own, T usual) {
  return own == T{} ? usual : own;
}

/// The longest time that a working connector takes to answer: its queues, and the slower of its two kinds of
/// calls.
std::chrono::milliseconds rail_answer_max(const Config& config, const ConnectorConfig& c) {
  return config.settlement.send_begins_max + std::max(c.send_timeout, c.inquiry_timeout) + 2s;
}
}  // namespace

ConnectorPast ConnectorFactory::past_of(const std::string& connector) const {
  const auto found = pasts.find(connector);
  return found == pasts.end() ? ConnectorPast{} : found->second;
}

MadeRail ConnectorFactory::of_file(const ConnectorConfig& c) const {
  const auto source = config.sandbox.enabled && is_sandbox_connector(c.name) ? ConnectorSource::sandbox
                                                                             : ConnectorSource::file;
  return completed(*this, {{c, {.source = source, .settings = settings_json(c, connector_schemas())}}, {}});
}

MadeRail ConnectorFactory::of_record(const ConnectorRecord& record) const {
  MadeRail made;
  made.rail.config = connector_from(record.name, record.value, connector_schemas(),
                                    {config.variables, *config.secrets}, made.problems);
  if (made.rail.config.type.empty()) return made;
  for (const auto& [name, secret] : secrets_of(made.rail.config))
    if (has_secret_of_process(secret->reveal(), config))
      made.problems.push_back({Errc::invalid_value, "/settings/" + name, say_connector("secret_of_process")});
  made.rail.setup = {
      .source = ConnectorSource::record, .version = record.version, .settings = settings_in(record.value)};
  return completed(*this, std::move(made));
}

bool has_lapsed_secret(const Rail& rail) {
  auto c = rail.config;
  const auto secrets = secrets_of(c);
  return std::any_of(secrets.begin(), secrets.end(),
                     [](const auto& one) { return !one.second->latest().valid_at(wall_time()); });
}

std::optional<MadeRail> ConnectorFactory::rotated(const Rail& rail) const {
  auto c = rail.config;
  const auto secrets = secrets_of(c);
  const auto is_current = [](const auto& one) {
    const Secret latest = one.second->latest();
    return latest.reveal() == one.second->reveal() && latest.valid_at(wall_time());
  };
  if (std::all_of(secrets.begin(), secrets.end(), is_current)) return std::nullopt;
  return completed(
      *this, {{std::move(c),
               {.source = rail.setup.source, .version = rail.setup.version, .settings = rail.setup.settings}},
              {}});
}

CircuitBreakerSettings ConnectorFactory::breaker_settings(const Rail& rail) const {
  const ConnectorConfig& c = rail.config;
  const BreakerConfig& usual = config.breaker;
  const auto timeout = rail.setup.source == ConnectorSource::sandbox
                           ? std::min<std::chrono::milliseconds>(usual.timeout, 1s)
                           : usual.timeout;
  return {.connector = c.name,
          .breaker = {.failure_threshold = own_or(c.failure_threshold, usual.failure_threshold),
                      .success_threshold = own_or(c.success_threshold, usual.success_threshold),
                      .timeout = own_or(c.breaker_timeout, timeout),
                      .half_open_max_calls = own_or(c.half_open_max_calls, usual.half_open_max_calls),
                      .payments_max = static_cast<int>(c.in_flight_max),
                      .answers_questions = rail.capability.status_by_reference,
                      .question_threshold = c.inquiry_failure_threshold,
                      .question_timeout = c.inquiry_pause},
          .answer_max = rail_answer_max(config, c),
          .inquiries_per_s = c.inquiries_per_s,
          .inquiries_max = static_cast<std::int64_t>(rail.capability.answers_later
                                                         ? c.in_flight_max
                                                         : std::max<std::size_t>(1, c.in_flight_max / 4))};
}

SettlementSettings ConnectorFactory::settlement_settings(const Rail& rail) const {
  const ConnectorConfig& c = rail.config;
  const SettlementConfig& all = config.settlement;
  const SettlementSettings usual;
  // A verdict in a file wakes its settlement, so inquiries only make up for a lost message.
  const bool is_woken = rail.capability.takes_files;
  return {.transaction_timeout = all.transaction_timeout,
          .refusals_max = own_or(c.max_attempts, usual.refusals_max),
          .absences_max = own_or(c.max_attempts, usual.absences_max),
          .attempts_max = c.max_attempts,
          .send_begins_max = all.send_begins_max,
          .answer_max = rail_answer_max(config, c) + 3s,
          .send_lasts_max = c.send_timeout,
          .approval_max = all.transaction_timeout,
          .resend = {c.initial_delay, c.backoff_multiplier, c.max_delay, c.jitter_percent},
          .inquiry = {own_or(c.inquiry_initial_delay, is_woken ? 10'000ms : all.inquiry_first),
                      c.backoff_multiplier,
                      own_or(c.inquiry_max_delay, is_woken ? 60'000ms : all.inquiry_max), c.jitter_percent}};
}
}  // namespace settled
