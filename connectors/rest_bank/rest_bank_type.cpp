// What operators can set of a rest_bank, and how it is made of that.
#include "connectors/bank_url.hpp"
#include "connectors/payout_settings.hpp"
#include "connectors/rest_bank/rest_bank.hpp"

namespace settled {
namespace {

std::vector<Setting<RestBankSettings>> settings_of_rest_bank() {
  using S = RestBankSettings;
  auto url = setting::text<S>("url", &S::base_url, "https://… (http:// in development, to this machine)");
  // An address with an @ is refused, but the table of settings is printed all the same.
  url.show = [](const S& s) { return shown_bank_url(s.base_url); };
  std::vector all{
      std::move(url).needed().means("where the bank's API begins; its paths are put behind this address"),
      setting::text<S>("key_id", &S::key_id, "the name of our key at the bank")
          .needed()
          .means("the bank finds our key by this name"),
      setting::secret<S>("secret", &S::secret)
          .means("the key of our HMAC signatures; needed unless `signing_key` is set"),
      setting::secret<S>("bearer_token", &S::bearer_token)
          .means("for a gateway before the bank; empty: none"),
      setting::signing_key<S>("signing_key", &S::signing_key)
          .means("a private key that signs each request; empty: none"),
      setting::choice<S>("signing_algorithm", &S::signing_algorithm, signature_algorithms)
          .means("how that key signs"),
      setting::secret<S>("bank_certificate", &S::bank_certificate)
          .means("PEM; one of these must have signed each answer. Empty: the bank does not sign"),
  };
  for (const auto& one : payout_settings()) all.push_back(setting::inside<S>(one, &S::payouts));
  return all;
}

std::vector<std::string> problems_of_rest_bank(const RestBankSettings& settings, const std::string& who,
                                               Environment environment) {
  auto out = settings.problems();
  for (auto& problem : out) problem.insert(0, who + ": ");
  auto plain = problem_of_plain_http(settings.base_url, who, environment);
  if (!plain.empty()) out.push_back(std::move(plain));
  return out;
}

std::shared_ptr<Connector> connector_to_rest_bank(const std::any& own, ConnectorContext context) {
  auto settings = std::any_cast<RestBankSettings>(own);
  settings.name = std::move(context.name);
  settings.send_max = context.send_max;
  settings.inquiry_max = context.inquiry_max;
  settings.capability = context.capability;
  settings.sent_without_payee = std::move(context.sent_without_payee);
  settings.on_call = std::move(context.on_call);
  if (!settings.signing_key.empty())
    settings.signer = context.signers->open(settings.signing_key.reveal(), settings.signing_algorithm);
  return std::make_shared<RestBank>(std::move(settings), std::move(context.http));
}

}  // namespace

ConnectorType rest_bank_type() {
  auto schema =
      connector_schema<RestBankSettings>("rest_bank", settings_of_rest_bank(), problems_of_rest_bank);
  schema.always_on = {"sends_beneficiary"};
  return {
      .schema = std::move(schema),
      .capability = {.idempotent_by_reference = true, .status_by_reference = true},
      .terms =
          [](const std::any& own) { return RailTerms{std::any_cast<const RestBankSettings&>(own).payouts}; },
      .make = connector_to_rest_bank};
}

}  // namespace settled
