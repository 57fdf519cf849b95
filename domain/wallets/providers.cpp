#include "domain/wallets/providers.hpp"

#include "domain/written/written_date.hpp"
#include "text/encoding/unicode.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
struct Provider {
  std::string_view name;
  std::array<std::string_view, 6> words;  // also those of its former names
};
constexpr auto providers = std::to_array<Provider>({
    {"Wave", {"wave"}},
    {"Orange Money", {"orange", "orangemoney", "om"}},
    {"MTN MoMo", {"mtn", "mtnmomo"}},
    {"Moov Money", {"moov", "moovmoney", "flooz"}},
    {"Mixx by Yas", {"mixx", "yas", "free", "freemoney", "tmoney", "togocom"}},
    {"Telecel Cash", {"telecel", "vodafone", "vodacash"}},
    {"AT Money", {"airteltigo", "airtel", "tigo"}},
    {"Expresso E-Money", {"expresso"}},
    {"Celtiis Cash", {"celtiis"}},
    {"Wizall", {"wizall"}},
    {"Djamo", {"djamo"}},
    {"Sama Money", {"sama", "samamoney"}},
    {"Zeepay", {"zeepay"}},
    {"OPay", {"opay"}},
    {"PalmPay", {"palmpay"}},
    {"M-Pesa", {"mpesa", "pesa"}},
    {"Afrimoney", {"afrimoney"}},
});

constexpr auto ranges = std::to_array<NumberRange>({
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
    {"EXPRESSO_SEN", "221", "70", false},
    {"MOOV_CIV", "225", "01", false},
});

constexpr std::size_t text_bytes_max = 100;

/// "AT" is a provider only as the first word.
std::string_view provider_of_word(const std::string& word, bool is_first) {
  if (is_first && word == "at") return "AT Money";
  for (const Provider& one : providers)
    if (std::ranges::count(one.words, word) > 0) return one.name;
  return {};
}
}  // namespace

std::string_view provider_named(std::string_view text) {
  if (text.empty() || text.size() > text_bytes_max) return {};
  const auto words = folded_words(text);
  std::string_view found;
  for (const std::string& word : words) {
    const auto provider = provider_of_word(word, &word == words.data());
    if (provider.empty()) continue;
    if (!found.empty() && provider == "Wave") continue;
    if (!found.empty() && found != "Wave" && found != provider) return {};
    found = provider;
  }
  return found;
}

bool is_provider_name(std::string_view text) {
  constexpr auto fillers = std::to_array<std::string_view>(
      {"by", "cash", "mobile", "momo", "money", "de", "des", "liste", "list", "paie", "paiement", "paiements",
       "par", "payment", "payments", "salaires", "salaries", "via"});
  return !provider_named(text).empty() &&
         std::ranges::all_of(folded_words(text), [&](const std::string& word) {
           return !provider_of_word(word, true).empty() || std::ranges::count(fillers, word) > 0 ||
                  month_named(word) || all_digits(word);
         });
}

const NumberRange* range_of(PhoneNumber phone) {
  constexpr std::size_t prefix_size = 2;
  const auto number = std::to_string(phone.digits());
  for (const NumberRange& range : ranges)
    if (number.starts_with(range.country) && number.size() > range.country.size() + prefix_size &&
        range.prefixes.find(number.substr(range.country.size(), prefix_size)) != range.prefixes.npos)
      return &range;
  return nullptr;
}

}  // namespace settled
