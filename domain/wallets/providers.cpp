#include "domain/wallets/providers.hpp"

#include "domain/written/written_date.hpp"
#include "text/encoding/unicode.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>
#include <functional>

namespace settled {
namespace {
constexpr auto providers = std::to_array<WalletProvider>({
    {"wave", "Wave", "wave"},
    {"orange", "Orange Money", "orange orangemoney om"},
    {"mtn", "MTN MoMo", "mtn mtnmomo"},
    {"moov", "Moov Money", "moov moovmoney flooz"},
    {"mixx", "Mixx by Yas", "mixx yas free freemoney tmoney togocom"},
    {"telecel", "Telecel Cash", "telecel vodafone vodacash"},
    {"at", "AT Money", "airteltigo airtel tigo"},
    {"expresso", "Expresso E-Money", "expresso"},
    {"celtiis", "Celtiis Cash", "celtiis"},
    {"wizall", "Wizall", "wizall"},
    {"djamo", "Djamo", "djamo"},
    {"sama", "Sama Money", "sama samamoney"},
    {"zeepay", "Zeepay", "zeepay"},
    {"opay", "OPay", "opay"},
    {"palmpay", "PalmPay", "palmpay"},
    {"mpesa", "M-Pesa", "mpesa pesa"},
    {"afrimoney", "Afrimoney", "afrimoney"},
});

constexpr auto networks = std::to_array<WalletNetwork>({
    {"orange", "221", "71 77 78", "ORANGE_SEN"},
    {"mixx", "221", "76", "FREE_SEN"},
    {"expresso", "221", "70", ""},
    {"wave", "221", "", "WAVE_SEN", true},
    {"mtn", "225", "05", "MTN_MOMO_CIV"},
    {"orange", "225", "07", "ORANGE_CIV"},
    {"moov", "225", "01", ""},
    {"wave", "225", "", "WAVE_CIV", true},
    {"moov", "226", "01 02 03 50 51 52 53 60 61 62 63 70 71 72 73", "MOOV_BFA"},
    {"orange", "226", "04 05 06 07 44 54 55 56 57 64 65 66 67 74 75 76 77", "ORANGE_BFA", true},
    {"mtn", "22901", "42 46 50 51 52 53 54 56 57 59 61 62 66 67 69 90 91 96 97", "MTN_MOMO_BEN"},
    {"moov", "22901", "45 55 58 60 63 64 65 68 94 95 98 99", "MOOV_BEN"},
    {"mtn", "233", "24 25 53 54 55 59", "MTN_MOMO_GHA"},
    {"at", "233", "26 27 56 57", "AIRTELTIGO_GHA"},
    {"telecel", "233", "20 50", "VODAFONE_GHA"},
});

constexpr std::size_t text_bytes_max = 100;

bool has_word(std::string_view words, std::string_view word) {
  for (auto at = words.find(word); !word.empty() && at != words.npos; at = words.find(word, at + 1))
    if (const auto end = at + word.size();
        (at == 0 || words[at - 1] == ' ') && (end == words.size() || words[end] == ' '))
      return true;
  return false;
}

/// "AT" is a provider only as the first word.
const WalletProvider* provider_of_word(std::string_view word, bool is_first) {
  const auto* found = std::ranges::find_if(providers, [&](const WalletProvider& one) {
    return (is_first && one.code == word) || has_word(one.words, word);
  });
  return found == providers.end() ? nullptr : found;
}
}  // namespace

std::span<const WalletProvider> wallet_providers() { return providers; }
std::span<const WalletNetwork> wallet_networks() { return networks; }

const WalletProvider* provider_in(std::string_view text) {
  if (text.empty() || text.size() > text_bytes_max) return nullptr;
  const auto words = folded_words(text);
  const WalletProvider* found = nullptr;
  for (const std::string& word : words) {
    const WalletProvider* provider = provider_of_word(word, &word == words.data());
    if (!provider) continue;
    if (found && found != provider) return nullptr;
    found = provider;
  }
  return found;
}

std::string_view provider_named(std::string_view text) {
  const WalletProvider* found = provider_in(text);
  return found ? found->name : "";
}

bool is_provider_name(std::string_view text) {
  constexpr auto fillers = std::to_array<std::string_view>(
      {"by", "cash", "mobile", "momo", "money", "de", "des", "liste", "list", "paie", "paiement", "paiements",
       "par", "payment", "payments", "salaires", "salaries", "via"});
  return !provider_named(text).empty() &&
         std::ranges::all_of(folded_words(text), [&](const std::string& word) {
           return provider_of_word(word, true) != nullptr || std::ranges::count(fillers, word) > 0 ||
                  month_named(word) || all_digits(word);
         });
}

bool names_any_wallet(std::string_view text) {
  constexpr std::string_view words_for_any =
      "a account by compte credit de depot e electronique emoney ewallet gsm gsma mm mobile mobilemoney "
      "mojaloop momo money monnaie msisdn n par paiement payment phone portefeuille sur tel telephone to "
      "transfer transfert via vir virement wallet";
  return text.size() <= text_bytes_max &&
         std::ranges::all_of(folded_words(text), std::bind_front(has_word, words_for_any));
}

const WalletNetwork* network_of(PhoneNumber phone, std::string_view provider) {
  constexpr std::size_t prefix_size = 2;
  const auto digits = std::to_string(phone.digits());
  const std::string_view number = digits;
  for (const WalletNetwork& one : networks)
    if (number.starts_with(one.country) &&
        (provider.empty() ? has_word(one.prefixes, number.substr(one.country.size(), prefix_size))
                          : one.provider == provider))
      return &one;
  return nullptr;
}

}  // namespace settled
