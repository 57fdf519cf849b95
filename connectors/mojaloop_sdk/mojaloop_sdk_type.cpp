// What people can set of a mojaloop_sdk, and how it is made of that.
#include "connectors/bank_url.hpp"
#include "connectors/mojaloop_sdk/mojaloop_sdk.hpp"
#include "connectors/mojaloop_sdk/sdk_cache.hpp"
#include "text/encoding/hex.hpp"

namespace settled {
namespace {

std::vector<Setting<MojaloopSdkSettings>> settings_of_mojaloop_sdk() {
  using S = MojaloopSdkSettings;
  auto url = setting::text<S>("url", &S::base_url, "https://… (http:// in development, to this machine)");
  url.variables = {"MOJALOOP_SDK_URL"};
  // People often write it with a slash at its end.
  url.set = [set = url.set](S& s, const RawValue& raw) {
    auto wrong = set(s, raw);
    while (s.base_url.ends_with('/')) s.base_url.pop_back();
    return wrong;
  };
  // An address with an @ is refused, but the table of settings is printed all the same.
  url.show = [](const S& s) { return shown_bank_url(s.base_url); };
  return {
      std::move(url).needed().means("the outbound API of your Mojaloop SDK; also MOJALOOP_SDK_URL"),
      setting::number<S>(
          "fee_max_percent", [](auto& s) -> auto& { return s.quotes.fee_max_percent; }, 0, 100)
          .means("the payee's house may keep so much of the amount; a quote with a higher fee is refused"),
      setting::on_off<S>(
          "accepts_commission", [](auto& s) -> auto& { return s.quotes.accepts_commission; })
          .means("accept a quote that moves less than the amount because the payee's house gives us a "
                 "commission. The commission is not booked"),
      setting::on_off<S>("waits_for_acceptance", &S::waits_for_acceptance)
          .means("you promise that the SDK runs with AUTO_ACCEPT_QUOTES=false. Then a crash leaves no "
                 "payment for people to decide"),
      setting::number<S>("expiry_s", &S::expiry, 1, 3'600, "seconds")
          .means("EXPIRY_SECONDS of the SDK, or more: `not_found_final_after_ms` begins after this time"),
      setting::secret<S>("inbound_token", &S::inbound_token)
          .means("lets other houses pay our wallets: the SDK's BACKEND_ENDPOINT is HOST:PORT/TOKEN, with "
                 "server.inbound_port. Empty: they cannot"),
      setting::secret<S>("cache_url", &S::cache_url)
          .means("CACHE_URL of the SDK. We read there whether it runs with test features, and whether an "
                 "incoming transfer has the amount of its quote"),
  };
}

std::vector<std::string> problems_of_mojaloop_sdk(const MojaloopSdkSettings& settings, const std::string& who,
                                                  Environment environment) {
  std::vector<std::string> out;
  if (auto problem = problem_of_bank_url(settings.base_url); !problem.empty())
    out.push_back(who + ": " + problem);
  if (auto plain = problem_of_plain_http(settings.base_url, who, environment); !plain.empty())
    out.push_back(std::move(plain));
  if (const auto& token = settings.inbound_token.reveal();
      !token.empty() && (token.size() < 32 || percent_encoded(token) != token))
    out.push_back(who +
                  ": inbound_token must have 32 or more letters and digits. openssl rand -hex 16 makes one.");
  if (!settings.cache_url.empty() && !SdkCache::is_url(settings.cache_url.reveal()))
    out.push_back(who + ": cache_url must be like redis://:PASSWORD@HOST:6379/0.");
  if (settings.cache_url.empty() && !settings.inbound_token.empty() &&
      environment != Environment::development)
    out.push_back(who +
                  ": inbound_token needs cache_url. Without it, a payer could send less than it has quoted.");
  return out;
}

std::shared_ptr<Connector> connector_to_mojaloop_sdk(const std::any& own, ConnectorContext context) {
  auto settings = std::any_cast<MojaloopSdkSettings>(own);
  if (context.has_production_rules && settings.cache_url.empty())
    throw WrongSetting("cache_url",
                       "outside development, this connector needs cache_url. Without it, an SDK with "
                       "ENABLE_TEST_FEATURES could report an unpaid transfer as paid.");
  settings.name = std::move(context.name);
  settings.send_max = context.send_max;
  settings.inquiry_max = context.inquiry_max;
  settings.capability = context.capability;
  if (auto& after = settings.capability.not_found_final_after) *after += settings.expiry;
  settings.on_call = std::move(context.on_call);
  return std::make_shared<MojaloopSdk>(std::move(settings), std::move(context.http));
}

}  // namespace

ConnectorType mojaloop_sdk_type() {
  auto schema = connector_schema<MojaloopSdkSettings>("mojaloop_sdk", settings_of_mojaloop_sdk(),
                                                      problems_of_mojaloop_sdk);
  const MojaloopSdkSettings usual;
  schema.banks = {"MOJA-CI", "MOJA-GH"};
  schema.send_timeout = usual.send_max;
  schema.inquiry_timeout = usual.inquiry_max;
  schema.not_found_final_after = std::chrono::seconds(30);
  return {.schema = std::move(schema),
          .capability = {.idempotent_by_reference = false,
                         .status_by_reference = true,
                         .names_payments_itself = true},
          .wallets = true,
          .services = [](const std::any&) { return WalletServices{.collects = false, .any_party = true}; },
          .make = connector_to_mojaloop_sdk};
}

}  // namespace settled
