// What people can set of an at_money, and how it is made of that.
#include "connectors/at_money/at_money.hpp"

namespace settled {
namespace {

std::vector<Setting<AtMoneySettings>> settings_of_at_money() {
  using S = AtMoneySettings;
  using setting::text;
  const auto path = [](const char* name, std::string S::*place, const char* meaning) {
    return text<S>(name, place, "a path behind url").means(meaning);
  };
  return {
      operator_url<S>(&S::base_url),
      text<S>("client_id", &S::client_id, "the name of our application")
          .needed()
          .means("the operator knows us by it"),
      setting::secret<S>("client_secret", &S::client_secret).needed().means("the secret of this application"),
      setting::secret<S>("pin", &S::pin)
          .needed()
          .means("the PIN of our account, encrypted with the operator's key. Payments to wallets need it"),
      text<S>("country", &S::country, "two capital letters").means("the country of the wallets"),
      setting::choice<S>("number_form", &S::number_form, number_forms)
          .means("phone numbers with their country code, or without it"),
      path("token_path", &S::token_path, "where access tokens are made"),
      path("collect_path", &S::collect_path, "where a customer is asked for money"),
      path("collect_status_path", &S::collect_status_path,
           "the same, to ask about it; our reference follows"),
      path("pay_path", &S::pay_path, "where a wallet is paid"),
      path("pay_status_path", &S::pay_status_path, "the same, to ask about it; our reference follows"),
      codes_setting<S>(&S::codes, "ROUTER005=rejected"),
  };
}

std::vector<std::string> problems_of_at_money(const AtMoneySettings& settings, const std::string& who,
                                              Environment environment) {
  return settings.problems(who, environment);
}

std::shared_ptr<Connector> connector_to_at_money(const std::any& own, ConnectorContext context) {
  auto settings = std::any_cast<AtMoneySettings>(own);
  settings.line = OperatorLine(context);
  return std::make_shared<AtMoney>(std::move(settings), std::move(context.http));
}

}  // namespace

std::vector<std::string> AtMoneySettings::problems(const std::string& who, Environment environment) const {
  auto out = problems_of_url(base_url, who, environment);
  check_header_value(out, who, "client_id", client_id);
  check_header_value(out, who, "client_secret", client_secret.reveal());
  check_header_value(out, who, "pin", pin.reveal());
  check_header_value(out, who, "country", country);
  for (auto& problem : problems_of_codes(codes, who)) out.push_back(std::move(problem));
  return out;
}

ConnectorType at_money_type() {
  auto schema = connector_schema<AtMoneySettings>("at_money", settings_of_at_money(), problems_of_at_money);
  schema.not_found_final_after = std::chrono::seconds(30);
  return {.schema = std::move(schema),
          .capability = {.idempotent_by_reference = true, .status_by_reference = true, .answers_later = true},
          .wallets = true,
          .make = connector_to_at_money};
}

}  // namespace settled
