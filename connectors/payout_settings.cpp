#include "connectors/payout_settings.hpp"

#include "domain/bank.hpp"

#include <sstream>

namespace settled {
namespace {

std::optional<std::string> set_paying_bank(PayoutOffer& offer, const RawValue& raw) {
  if (auto wrong = setting::read_text(raw, offer.bank)) return wrong;
  if (offer.bank.empty() || bic_from(offer.bank)) return std::nullopt;
  return "is not a BIC. Write 8 or 11 capital letters and digits.";
}

std::optional<std::string> set_slice_max(PayoutOffer& offer, const RawValue& raw) {
  std::string text;
  if (auto wrong = setting::read_text(raw, text)) return wrong;
  offer.slice_max.clear();
  std::istringstream words(text);
  for (std::string amount, code; words >> amount; code.clear()) {
    words >> code;
    if (code.ends_with(',')) code.pop_back();
    const auto currency = currency_from(code);
    const auto minor = currency ? parse_amount(amount, *currency) : currency.refusal();
    if (!minor || *minor == 0 || !offer.slice_max.emplace(*currency, *minor).second)
      return "is not one amount for each currency. Write \"50000000 XOF, 100000.00 EUR\".";
  }
  return std::nullopt;
}

std::string shown_slice_max(const PayoutOffer& offer) {
  std::string text;
  for (const auto& [currency, minor] : offer.slice_max)
    text.append(text.empty() ? "" : ", ")
        .append(format_amount(minor, currency))
        .append(" ")
        .append(currency.code());
  return text;
}

}  // namespace

std::vector<Setting<PayoutOffer>> payout_settings() {
  using O = PayoutOffer;
  return {

      Setting<O>{.name = "paying_bank",
                 .allowed = "a BIC",
                 .meaning = "the bank behind this connector. Payouts leave from our treasury accounts there",
                 .set = set_paying_bank,
                 .show = [](const O& offer) { return offer.bank; }},

      Setting<O>{.name = "slice_max",
                 .allowed = "such as \"50000000 XOF, 100000.00 EUR\"",
                 .meaning = "the bank's limit for one payment; a larger payout is cut",
                 .set = set_slice_max,
                 .show = shown_slice_max},
      setting::number<O>("slices_in_flight_max", &O::in_flight_max, 1, 1'000'000)
          .means("slices that hold money and have no verdict; further ones wait"),
      setting::number<O>("slices_per_account_max", &O::per_account_max, 1, 1'000'000)
          .means("the same for one treasury account"),
  };
}
}  // namespace settled
