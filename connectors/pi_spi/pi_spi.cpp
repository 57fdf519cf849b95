#include "connectors/pi_spi/pi_spi.hpp"

#include "connectors/pi_spi/participant.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/wallets/operators.hpp"
#include "text/encoding/base64.hpp"
#include "text/encoding/hex.hpp"
#include "text/whole_number.hpp"

namespace settled {
namespace {
/// OAuth 2, client credentials.
TokenSettings tokens_of(const pi_spi::Settings& settings, std::chrono::milliseconds patience) {
  HttpRequest request{
      .method = "POST",
      .url = settings.token_url,
      .headers = {"Content-Type: application/x-www-form-urlencoded",
                  "Authorization: Basic " + base64_text(percent_encoded(settings.client_id) + ':' +
                                                        percent_encoded(settings.client_secret.reveal()))},
      .body = "grant_type=client_credentials" +
              (settings.scope.empty() ? "" : "&scope=" + percent_encoded(settings.scope)),
      .total_max = patience};
  return {.request = [copy = std::move(request)] { return copy; },
          .read =
              [](const std::string& body) {
                const auto said = json_value_from(body).value_or(JsonValue{});
                const auto lasts = text_of(said, "expires_in");
                return AccessToken{
                    text_of(said, "access_token"),
                    std::chrono::seconds(whole_number_in<int>(std::string_view(lasts)).value_or(60))};
              }};
}

class PiSpi final : public Connector, public BalanceSource, public HolderSource {
 public:
  PiSpi(const pi_spi::Settings& settings, const ConnectorContext& context)
      : http_(context.http),
        at_(std::make_shared<pi_spi::Participant>(
            pi_spi::Participant{settings,
                                OperatorLine(context),
                                {*http_, tokens_of(settings, context.inquiry_max)},
                                context.screen})) {}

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
    const auto response =
        at_->client.await(at_->json_request("GET", "/comptes/" + percent_encoded(at_->settings.account)));
    const auto minor = minor_units_of(OperatorAnswer(response.body).at("solde"), currency);
    if (response.status != 200 || !minor || currency.code() != "XOF")
      return no_balance(name(), currency, response);
    return OperatorBalance{*minor, response.body};
  }

 private:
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
      text<S>("alias", &S::alias, "an alias")
          .needed()
          .means("of our account. We pay from it, and book what comes to it"),
      text<S>("account", &S::account, "a number").needed().means("of that account, for its balance"),
      setting::number<S>("read_every_s", &S::read_every, 1, 3'600, "seconds")
          .means("how often we ask what has come in or back"),
  };
  auto schema = connector_schema<S>("pi_spi", settings, problems);
  schema.banks = {pi_spi_code};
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
