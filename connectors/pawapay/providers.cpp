#include "connectors/pawapay/providers.hpp"

#include "domain/wallets/providers.hpp"
#include "text/catalogue/payments.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
std::string pawapay_provider_of(const Party& party, const std::vector<std::string>& changes) {
  const auto number = std::to_string(party.phone.digits());
  for (const std::string& one : changes)
    if (party.provider.empty() && number.starts_with(one.substr(0, one.find('='))))
      return one.substr(one.find('=') + 1);
  const WalletNetwork* network = network_of(party.phone, party.provider);
  return network ? std::string(network->at_pawapay) : "";
}

bool needs_checkout(std::string_view pawapay_provider) {
  return std::ranges::any_of(wallet_networks(), [&](const WalletNetwork& one) {
    return one.needs_checkout && one.at_pawapay == pawapay_provider;
  });
}

bool is_provider_change(std::string_view entry) {
  const auto equals = entry.find('=');
  return equals < entry.size() - 1 && all_digits(entry.substr(0, equals));
}

std::string_view pawapay_country_of(std::string_view operator_code) {
  for (const auto& [ours, theirs] : {std::pair("-BF", "BFA"),
                                     {"-BJ", "BEN"},
                                     {"-CI", "CIV"},
                                     {"-GH", "GHA"},
                                     {"-NG", "NGA"},
                                     {"-SL", "SLE"},
                                     {"-SN", "SEN"}})
    if (operator_code.ends_with(ours)) return theirs;
  return {};
}

void ClosedProviders::note(const std::string& provider, bool collects, const std::string& code) {
  const std::lock_guard lock(mutex_);
  if (code.empty())
    refusals_.erase({provider, collects});
  else
    refusals_[{provider, collects}] = {code, wall_time()};
}

std::map<std::string, Text> ClosedProviders::in_words(const std::string& connector) const {
  const std::lock_guard lock(mutex_);
  std::map<std::string, Text> all;
  for (const auto& [which, refusal] : refusals_) {
    const auto& [provider, collects] = which;
    if (wall_time() - refusal.second < one_day)
      all[provider + (collects ? " collections" : " payouts")] =
          say_payment("provider_closed", connector,
                      collects ? say_payment("provider_collections") : say_payment("provider_payouts"),
                      provider, refusal.first);
  }
  return all;
}

}  // namespace settled
