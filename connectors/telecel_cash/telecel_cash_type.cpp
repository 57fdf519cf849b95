// What people can set of a telecel_cash, and how it is made of that.
#include "connectors/telecel_cash/telecel_cash.hpp"
#include "security/rsa.hpp"

namespace settled {
namespace {

std::vector<Setting<TelecelCashSettings>> settings_of_telecel_cash() {
  using S = TelecelCashSettings;
  using setting::text;
  const auto path = [](const char* name, std::string S::*place, const char* meaning) {
    return text<S>(name, place, "a path behind url").means(meaning);
  };
  return {
      operator_url<S>(&S::base_url),
      setting::secret<S>("api_key", &S::api_key).needed().means("our API key"),
      text<S>("public_key", &S::public_key, "base 64, as the operator's portal shows it")
          .means("the operator's RSA key. Our API key and the session are encrypted with it"),
      text<S>("origin", &S::origin, "the origin that is registered at the operator")
          .means("the header Origin"),
      text<S>("service_provider_code", &S::service_provider_code, "our short code")
          .needed()
          .means("our account there"),
      text<S>("country", &S::country, "three capital letters").means("the country of the wallets"),
      setting::number<S>("session_s", &S::session, 10, 86'400, "seconds")
          .means("how long a session lasts, as set in the operator's portal"),
      setting::choice<S>("number_form", &S::number_form, number_forms)
          .means("phone numbers with their country code, or without it"),
      path("session_path", &S::session_path, "where sessions are made"),
      path("collect_path", &S::collect_path, "where a customer is asked for money"),
      path("pay_path", &S::pay_path, "where a wallet is paid"),
      path("status_path", &S::status_path, "where we ask about a payment"),
      codes_setting<S>(&S::codes, "INS-16=unknown"),
  };
}

std::vector<std::string> problems_of_telecel_cash(const TelecelCashSettings& settings, const std::string& who,
                                                  Environment environment) {
  return settings.problems(who, environment);
}

std::shared_ptr<Connector> connector_to_telecel_cash(const std::any& own, ConnectorContext context) {
  auto settings = std::any_cast<TelecelCashSettings>(own);
  settings.line = OperatorLine(context);
  return std::make_shared<TelecelCash>(std::move(settings), std::move(context.http));
}

}  // namespace

std::vector<std::string> TelecelCashSettings::problems(const std::string& who,
                                                       Environment environment) const {
  auto out = problems_of_url(base_url, who, environment);
  check_header_value(out, who, "api_key", api_key.reveal());
  check_header_value(out, who, "origin", origin);
  check_header_value(out, who, "service_provider_code", service_provider_code);
  check_header_value(out, who, "country", country);
  if (public_key.empty() && has_production_rules(environment))
    out.push_back(who + ": public_key is missing: without it our API key would travel as it is.");
  if (!public_key.empty() && !is_rsa_public_key(public_key))
    out.push_back(who +
                  ": public_key is not an RSA key. Copy what stands between the two lines of the PEM file, "
                  "without line feeds.");
  for (auto& problem : problems_of_codes(codes, who)) out.push_back(std::move(problem));
  return out;
}

ConnectorType telecel_cash_type() {
  auto schema = connector_schema<TelecelCashSettings>("telecel_cash", settings_of_telecel_cash(),
                                                      problems_of_telecel_cash);
  schema.not_found_final_after = std::chrono::seconds(30);
  return {.schema = std::move(schema),
          .capability = {.idempotent_by_reference = true, .status_by_reference = true, .answers_later = true},
          .wallets = true,
          .make = connector_to_telecel_cash};
}

}  // namespace settled
