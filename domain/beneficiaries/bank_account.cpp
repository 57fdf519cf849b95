#include "domain/beneficiaries/bank_account.hpp"

#include "text/catalogue/banks/channels.hpp"
#include "text/catalogue/beneficiaries.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
constexpr std::size_t iban_size_min = 15, iban_size_max = 34, rib_size = 24;

struct IbanSize {
  std::size_t size;
  std::string_view countries;
};
// The registry of ISO 13616, and the franc zone, which is not in it. Guinea-Bissau is left out, because both
// 25 and 28 are published for it.
constexpr auto iban_sizes = std::to_array<IbanSize>({
    {15, "NO"},
    {16, "BE"},
    {18, "DK FI FO GL NL SD"},
    {19, "MK SI"},
    {20, "AT BA EE KZ LT LU XK"},
    {21, "CH HR LI LV"},
    {22, "BG BH CR DE GB GE IE ME RS VA"},
    {23, "AE GI IL IQ TL"},
    {24, "AD CZ ES MD PK RO SA SE SK TN VG"},
    {25, "LY PT ST"},
    {26, "IS TR"},
    {27, "BI DJ FR GR IT MC MR SM CF CG CM GA GQ TD"},
    {28, "AL AZ BY CY DO GT HU LB PL SV BF BJ CI ML NE SN TG"},
    {29, "BR EG PS QA UA"},
    {30, "JO KW MU"},
    {31, "MT SC"},
    {32, "LC"},
    {33, "RU"},
});

bool is_among(std::string_view country, std::string_view countries) {
  return country.size() == 2 && countries.find(country) != std::string_view::npos;
}

/// Returns 0 for a country that is not in the table.
std::size_t iban_size_in(std::string_view country) {
  for (const auto& [size, countries] : iban_sizes)
    if (is_among(country, countries)) return size;
  return 0;
}

bool in_cemac(std::string_view country) { return is_among(country, "CF CG CM GA GQ TD"); }

bool is_capital(char c) { return c >= 'A' && c <= 'Z'; }

/// ISO 7064, MOD 97-10: 1 if the check digits are right.
int iban_remainder(const std::string& iban) {
  int rest = 0;
  for (const char c : iban.substr(4) + iban.substr(0, 4))
    rest = (is_capital(c) ? rest * 100 + c - 'A' + 10 : rest * 10 + c - '0') % 97;
  return rest;
}

/// Each letter counts as one digit, and the key makes the whole a multiple of 97.
bool has_right_key(std::string_view rib) {
  constexpr std::string_view digit_of_letter = "12345678912345678923456789";
  int rest = 0;
  for (const char c : rib)
    rest = (rest * 10 + (is_capital(c) ? digit_of_letter[static_cast<std::size_t>(c - 'A')] : c) - '0') % 97;
  return rest == 0;
}

bool is_rib(std::string_view number) {
  return number.size() == rib_size && in_uemoa(number.substr(0, 2)) && all_digits(number.substr(2, 3));
}

std::string iban_of_rib(const std::string& rib) {
  const auto country = rib.substr(0, 2);
  const int check = 98 - iban_remainder(country + "00" + rib);
  return country + (check < 10 ? "0" : "") + std::to_string(check) + rib;
}

Refusal wrong_number(Text why) {
  return {Errc::invalid_value, "", std::move(why), say_beneficiary("as_the_bank_writes_it")};
}
}  // namespace

std::string_view Iban::from_bank_code() const {
  // There, a check letter comes first.
  return std::string_view(text).substr(is_among(country(), "IT SM") ? 5 : 4);
}

std::string compact_number(std::string_view written) {
  auto number = with_plain_blanks(without_outer_blanks(written));
  std::erase_if(number, [](char c) { return c == ' ' || c == '-' || c == '.'; });
  for (char& c : number)
    if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
  return number;
}

bool in_uemoa(std::string_view country) { return is_among(country, "BF BJ CI GW ML NE SN TG"); }

bool in_sepa(std::string_view country) {
  return is_among(country,
                  "AD AL AT BE BG CH CY CZ DE DK EE ES FI FR GB GI GR HR HU IE IS IT LI LT LU LV MC MD ME MK "
                  "MT NL NO PL PT RO RS SE SI SK SM VA");
}

bool is_local(std::string_view currency, std::string_view country) {
  if (currency == "XAF") return in_cemac(country);
  return currency == "XOF" ? in_uemoa(country) : currency.starts_with(country);
}

bool looks_like_iban(std::string_view written) {
  const auto number = compact_number(written);
  if (number.size() < iban_size_min || !is_capital(number[0]) || !is_capital(number[1])) return false;
  const auto check_digits = number.substr(2, 2);
  if (all_digits(check_digits)) return true;
  // With the letter O or I typed for a digit, it would pass as a national number, which has no check.
  return iban_size_in(number.substr(0, 2)) != 0 &&
         check_digits.find_first_not_of("0123456789OI") == check_digits.npos;
}

Result<Iban> iban_from(std::string_view written) {
  auto number = compact_number(written);
  if (number.starts_with("IBAN")) number.erase(0, 4);
  const bool plain =
      std::ranges::all_of(number, [](char c) { return is_capital(c) || (c >= '0' && c <= '9'); });
  if (!plain || !looks_like_iban(number) || number.size() > iban_size_max)
    return wrong_number(say_beneficiary("no_account_number", excerpt(written)));
  if (is_rib(number)) number = iban_of_rib(number);

  const auto country = number.substr(0, 2), national = number.substr(4);
  if (const auto size = iban_size_in(country); size != 0 && number.size() != size)
    return wrong_number(say_beneficiary("iban_length", country, size, number, number.size()));
  if (!all_digits(number.substr(2, 2)) || iban_remainder(number) != 1)
    return wrong_number(say_beneficiary("iban_check_digits", number));
  if (in_uemoa(country) && is_rib(national) && !has_right_key(national))
    return wrong_number(say_beneficiary("rib_key", national));
  if (auto wrong = check_cemac_number(country, national)) return std::move(*wrong);
  return Iban{std::move(number)};
}

std::optional<Refusal> check_country(std::string_view country, std::string_view bic) {
  // Territories whose banks have a BIC of their own, and the IBANs of the first country.
  constexpr std::array<std::string_view, 3> shared{"FR BL GF GP MC MF MQ NC PF PM RE TF WF YT", "GB GG IM JE",
                                                   "FI AX"};
  const auto of_bank = bic.substr(4, 2);
  const auto has_both = [&](std::string_view group) {
    return is_among(country, group) && is_among(of_bank, group);
  };
  if (country == of_bank || std::ranges::any_of(shared, has_both)) return std::nullopt;
  return Refusal{Errc::invalid_value, "", say_beneficiary("account_of_other_country", bic, country),
                 say_beneficiary("bic_of_that_country")};
}
std::optional<Refusal> check_cemac_number(std::string_view country, std::string_view number) {
  // A number without the codes of its bank and branch has no key that we could check.
  constexpr std::size_t whole = 23, nearly_whole = 20;
  if (!in_cemac(country) || !all_digits(number) || number.size() < nearly_whole) return std::nullopt;
  if (number.size() != whole) return wrong_number(say_channel("cemac_length", number, number.size()));
  if (!has_right_key(number)) return wrong_number(say_beneficiary("rib_key", number));
  return std::nullopt;
}

}  // namespace settled
