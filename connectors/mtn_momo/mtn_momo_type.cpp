// What people can set of an mtn_momo, and how it is made of that.
#include "connectors/mtn_momo/mtn_momo.hpp"

namespace settled {
namespace {

template <class At>
void add_product(std::vector<Setting<MtnMomoSettings>>& all, const std::string& name, At product) {
  using S = MtnMomoSettings;
  const auto in_product = [product](auto member) {
    return [=](auto& settings) -> auto& { return (settings.*product).*member; };
  };
  all.push_back(setting::secret<S>(name + "_subscription_key", in_product(&MomoProduct::subscription_key))
                    .means("the subscription key of MTN's product " + name));
  all.push_back(setting::text<S>(name + "_user", in_product(&MomoProduct::user), "the UUID of an API user")
                    .means("our API user of this product"));
  all.push_back(
      setting::secret<S>(name + "_key", in_product(&MomoProduct::key)).means("the API key of this user"));
}

std::vector<Setting<MtnMomoSettings>> settings_of_mtn_momo() {
  using S = MtnMomoSettings;
  std::vector<Setting<S>> all{
      operator_url<S>(&S::base_url),
      setting::text<S>("target_environment", &S::target_environment, "mtnghana, mtnivorycoast, sandbox …")
          .means("the market, as MTN names it in X-Target-Environment"),
  };
  add_product(all, "collection", &S::collection);
  add_product(all, "disbursement", &S::disbursement);
  all.push_back(
      setting::text<S>("callback_url", &S::callback_url, "https://…/api/v1/callbacks, or empty")
          .means("where MTN reaches our call-backs; its host is registered at MTN. Empty: we only ask"));
  all.push_back(setting::on_off<S>("separate_balances", &S::separate_balances)
                    .means("collection and disbursement have an account each, and the cover adds both"));
  all.push_back(codes_setting<S>(&S::codes, "500:NOT_ALLOWED=rejected"));
  return all;
}

std::vector<std::string> problems_of_mtn_momo(const MtnMomoSettings& settings, const std::string& who,
                                              Environment environment) {
  return settings.problems(who, environment);
}

/// MTN's sandbox may be certified from production, and a connector to it may drain.
std::vector<std::string> problems_with_market(const std::any& own, const std::string& who,
                                              Environment environment, ConnectorStatus status) {
  const auto& settings = std::any_cast<const MtnMomoSettings&>(own);
  auto out = problems_of_mtn_momo(settings, who, environment);
  if (environment == Environment::production && status == ConnectorStatus::active &&
      settings.target_environment == "sandbox")
    out.push_back(who +
                  ": target_environment is \"sandbox\" in production, so MTN will take no payment. Write the "
                  "market, such as \"mtnghana\".");
  return out;
}

WalletServices services(const std::any& own) {
  const auto& settings = std::any_cast<const MtnMomoSettings&>(own);
  return {.collects = settings.collection.given(), .pays = settings.disbursement.given()};
}

std::shared_ptr<Connector> connector_to_mtn_momo(const std::any& own, ConnectorContext context) {
  auto settings = std::any_cast<MtnMomoSettings>(own);
  settings.line = OperatorLine(context);
  settings.own_callback_url = std::move(context.callback_url);
  return std::make_shared<MtnMomo>(std::move(settings), std::move(context.http));
}

}  // namespace

std::vector<std::string> MtnMomoSettings::problems(const std::string& who, Environment environment) const {
  auto out = problems_of_url(base_url, who, environment);
  check_header_value(out, who, "target_environment", target_environment);
  for (const auto& [name, product] : {std::pair<std::string, const MomoProduct&>("collection", collection),
                                      {"disbursement", disbursement}}) {
    if (!product.given()) continue;
    check_header_value(out, who, name + "_subscription_key", product.subscription_key.reveal());
    check_header_value(out, who, name + "_user", product.user);
    check_header_value(out, who, name + "_key", product.key.reveal());
  }
  if (!collection.given() && !disbursement.given())
    out.push_back(who +
                  ": the keys of both products are missing. Set collection_subscription_key, collection_user "
                  "and collection_key, or the same three of disbursement, or all six.");
  for (auto& problem : problems_of_codes(codes, who)) out.push_back(std::move(problem));
  if (!callback_url.empty())
    for (auto& problem : problems_of_url(callback_url, who + ": callback_url", environment))
      out.push_back(std::move(problem));
  return out;
}

ConnectorType mtn_momo_type() {
  auto schema = connector_schema<MtnMomoSettings>("mtn_momo", settings_of_mtn_momo(), problems_of_mtn_momo);
  schema.problems = problems_with_market;
  // MTN promises no time, and may find a new payment only after minutes.
  schema.not_found_final_after = std::chrono::minutes(5);
  return {.schema = std::move(schema),
          .capability = {.idempotent_by_reference = true, .status_by_reference = true, .answers_later = true},
          .wallets = true,
          .services = services,
          .make = connector_to_mtn_momo};
}

}  // namespace settled
