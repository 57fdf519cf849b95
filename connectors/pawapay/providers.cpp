#include "connectors/pawapay/providers.hpp"

#include "domain/wallets/providers.hpp"
#include "text/words.hpp"

namespace settled {
std::string pawapay_provider_of(PhoneNumber phone, const std::vector<std::string>& changes) {
  const auto number = std::to_string(phone.digits());
  for (const std::string& one : changes)
    if (number.starts_with(one.substr(0, one.find('=')))) return one.substr(one.find('=') + 1);
  const NumberRange* range = range_of(phone);
  return range && range->is_paid_by_pawapay ? std::string(range->provider) : "";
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

}  // namespace settled
