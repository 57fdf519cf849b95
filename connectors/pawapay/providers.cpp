#include "connectors/pawapay/providers.hpp"

#include "text/words.hpp"

#include <sstream>

namespace settled {
namespace {
struct Provider {
  std::string_view name, numbers_begin;
  const char* then;
};
constexpr auto providers = std::to_array<Provider>({
    {"ORANGE_SEN", "221", "71 77 78"},
    {"FREE_SEN", "221", "76"},
    {"MTN_MOMO_CIV", "225", "05"},
    {"ORANGE_CIV", "225", "07"},
    {"MOOV_BFA", "226", "01 02 03 50 51 52 53 60 61 62 63 70 71 72 73"},
    {"ORANGE_BFA", "226", "04 05 06 07 44 54 55 56 57 64 65 66 67 74 75 76 77"},
    {"MTN_MOMO_BEN", "22901", "42 46 50 51 52 53 54 56 57 59 61 62 66 67 69 90 91 96 97"},
    {"MOOV_BEN", "22901", "45 55 58 60 63 64 65 68 94 95 98 99"},
    {"MTN_MOMO_GHA", "233", "24 25 53 54 55 59"},
    {"AIRTELTIGO_GHA", "233", "26 27 56 57"},
    {"VODAFONE_GHA", "233", "20 50"},
});
}  // namespace

std::string pawapay_provider_of(PhoneNumber phone, const std::vector<std::string>& changes) {
  const auto number = std::to_string(phone.digits());
  for (const std::string& one : changes)
    if (number.starts_with(one.substr(0, one.find('=')))) return one.substr(one.find('=') + 1);
  for (const Provider& one : providers) {
    if (!number.starts_with(one.numbers_begin)) continue;
    std::istringstream prefixes(one.then);
    for (std::string prefix; prefixes >> prefix;)
      if (number.compare(one.numbers_begin.size(), prefix.size(), prefix) == 0) return std::string(one.name);
  }
  return {};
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
