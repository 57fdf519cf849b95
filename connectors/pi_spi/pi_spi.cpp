#include "connectors/pi_spi/pi_spi.hpp"

#include "connectors/pi_spi/participant.hpp"
#include "domain/wallets/operators.hpp"
#include "text/encoding/hex.hpp"

namespace settled {
namespace {
class PiSpi final : public Connector, public BalanceSource, public HolderSource {
 public:
  PiSpi(const pi_spi::Settings& settings, const ConnectorContext& context)
      : http_(context.http),
        at_(std::make_shared<pi_spi::Participant>(participant_with(settings, OperatorLine(context)))) {}

  std::string_view name() const override { return at_->line.name; }
  Capability capability() const override { return at_->line.capability; }
  void send(const SettlementPtr& s, int attempt, std::int64_t not_after, Done done) override {
    pi_spi::send(at_, s, attempt, not_after, done);
  }
  void inquire(const SettlementPtr& s, Done done) override { pi_spi::inquire(at_, s, done); }
  RailFeed* feed() override { return feed_.get(); }
  HolderSource* holders() override { return this; }
  void ask_holder(const Party& wallet, Told told) override { pi_spi::ask_holder(at_, wallet, told); }

  BalanceSource* balances() override { return this; }
  Result<OperatorBalance> balance(const std::string&, Currency currency) override {
    const auto response = read_account(*at_);
    const auto minor = minor_units_of(OperatorAnswer(response.body).at("solde"), currency);
    if (response.status != 200 || !minor || currency.code() != "XOF")
      return no_balance(name(), currency, response);
    return OperatorBalance{*minor, response.body};
  }

  std::vector<TriedSetting> try_settings(const SettlementOrder& order) override {
    const pi_spi::Settings& own = at_->settings;
    TriedSetting login{"token_login", std::string(to_string(own.token_login))},
        prefix{"scope_prefix", own.scope_prefix},
        form{"request_form", std::string(to_string(own.request_form))};
    std::optional<pi_spi::Participant> working;
    for (const pi_spi::TokenLogin one : pi_spi::token_logins)
      for (const std::string& before : std::set<std::string>{own.scope_prefix, "", "piz/"}) {
        pi_spi::Settings other = own;
        other.token_login = one;
        other.scope_prefix = before;
        auto tried = participant_with(other, at_->line);
        const int status = read_account(tried).status;
        if (status == 0 || status == 401) continue;  // There is no token, or it is refused.
        add_once(login.accepted, to_string(one));
        add_once(prefix.accepted, before);
        if (status == 200) working.emplace(std::move(tried));
      }
    for (const pi_spi::RequestForm one : pi_spi::request_forms)
      if (working && pi_spi::takes_request(*working, one, order)) add_once(form.accepted, to_string(one));
    return {login, prefix, form};
  }

 private:
  pi_spi::Participant participant_with(const pi_spi::Settings& settings, const OperatorLine& line) const {
    return {settings, line, {*http_, pi_spi::tokens_of(settings, line.inquiry_max)}, pi_spi::new_directory()};
  }

  static HttpResponse read_account(const pi_spi::Participant& at) {
    return at.client.await(at.json_request("GET", "/comptes/" + percent_encoded(at.settings.account)));
  }

  static void add_once(std::vector<std::string>& values, std::string_view value) {
    if (std::ranges::count(values, value) == 0) values.emplace_back(value);
  }

  const std::shared_ptr<HttpClient> http_;
  const pi_spi::ParticipantPtr at_;
  const std::unique_ptr<RailFeed> feed_ = pi_spi::feed_of(at_);
};

std::vector<std::string> problems(const pi_spi::Settings& settings, const std::string& who,
                                  Environment environment) {
  auto all = problems_of_url(settings.base_url, who, environment);
  std::ranges::move(problems_of_url(settings.token_url, who + ", token_url", environment),
                    std::back_inserter(all));
  check_header_value(all, who, "client_id", settings.client_id);
  check_header_value(all, who, "client_secret", settings.client_secret.reveal());
  // A record of an earlier release has no key, and must still load.
  if (!settings.api_key.empty()) check_header_value(all, who, "api_key", settings.api_key.reveal());
  constexpr std::size_t bank_size = 5, entry_size = 12;
  if (std::ranges::any_of(settings.participants, [](const std::string& one) {
        return one.size() != entry_size || one[bank_size] != '=';
      }))
    all.push_back(
        who + ": participants has a wrong entry. Write a bank's code and its code at PI-SPI: SN010=SNB010.");
  check_header_value(all, who, "alias", settings.alias);
  check_header_value(all, who, "account", settings.account);
  return all;
}
}  // namespace

ConnectorType pi_spi_type() {
  using S = pi_spi::Settings;
  using setting::text;
  const std::vector settings{
      operator_url<S>(&S::base_url),
      text<S>("token_url", &S::token_url, "https://…")
          .needed()
          .means("where the participant makes access tokens"),
      text<S>("client_id", &S::client_id, "the name of our application").needed().means("for those tokens"),
      setting::secret<S>("client_secret", &S::client_secret).needed().means("its secret"),
      text<S>("scope", &S::scope, "words with blanks between them").means("what we ask a token for"),
      text<S>("scope_prefix", &S::scope_prefix, "such as \"piz/\"")
          .means("stands before each scope. A certification finds it"),
      setting::choice<S>("token_login", &S::token_login, pi_spi::token_logins)
          .means("where the request for a token has our id and secret. A certification finds it"),
      setting::secret<S>("api_key", &S::api_key)
          .means("for the header X-API-Key, without which the participant answers 403"),
      text<S>("alias", &S::alias, "an alias")
          .needed()
          .means("of our account. We pay from it, and book what comes to it"),
      text<S>("account", &S::account, "a number").needed().means("of that account, for its balance"),
      setting::number<S>("read_every_s", &S::read_every, 1, 3'600, "seconds")
          .means("how often we ask what has come in or back"),
      setting::choice<S>("request_form", &S::request_form, pi_spi::request_forms)
          .means("of our requests to pay: category 500, 401, or 521 without and with a due date. A "
                 "certification tries each"),
      setting::on_off<S>("keeps_payments", &S::keeps_payments)
          .means("the participant has promised to show each payment that it has executed, so its \"not "
                 "found\" is proof"),
      setting::list<S>("participants", &S::participants, "[\"SN010=SNB010\", …]")
          .means("the code at PI-SPI of the bank in an IBAN, before the participant's own list"),
  };
  auto schema = connector_schema<S>("pi_spi", settings, problems);
  schema.banks = {pi_spi_code};
  schema.not_found_final_after = std::chrono::seconds(30);
  return {.schema = std::move(schema),
          .capability = {.idempotent_by_reference = true, .status_by_reference = true, .answers_later = true},
          .wallets = true,
          .services = [](const std::any&) { return WalletServices{.any_party = true}; },
          .terms = [](const std::any&) { return RailTerms{.recalls = true}; },
          .make =
              [](const std::any& own, const ConnectorContext& context) {
                return std::make_shared<PiSpi>(std::any_cast<S>(own), context);
              }};
}

}  // namespace settled
