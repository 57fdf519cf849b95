// pawaPay's names of providers and countries, and which providers refuse payments.
#pragma once

#include "domain/party.hpp"
#include "text/time.hpp"

#include <map>
#include <mutex>
#include <string>
#include <vector>

namespace settled {

/// Returns the provider that the party names, or else that of its number. For a number, `changes` come first,
/// each like "22170=ORANGE_SEN". Empty: pawaPay does not reach it.
std::string pawapay_provider_of(const Party& party, const std::vector<std::string>& changes);
/// True if we cannot collect from this provider.
bool needs_checkout(std::string_view pawapay_provider);
bool is_provider_change(std::string_view entry);
/// "SEN" of "PAWA-SN". Empty if it is not known.
std::string_view pawapay_country_of(std::string_view operator_code);

/// The providers that have refused the last payment because they are closed or down. Thread-safe.
class ClosedProviders {
 public:
  /// `code` is pawaPay's failureCode. Empty: the provider has taken a payment.
  void note(const std::string& provider, bool collects, const std::string& code);
  /// A refusal counts for a day, because a provider that nobody pays gives no news.
  std::map<std::string, Text> in_words(const std::string& connector) const;

 private:
  mutable std::mutex mutex_;
  std::map<std::pair<std::string, bool>, std::pair<std::string, Micros>> refusals_;
};

}  // namespace settled
