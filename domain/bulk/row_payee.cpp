#include "domain/bulk/row_payee.hpp"

#include "domain/bank.hpp"
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/payouts/beneficiary.hpp"
#include "domain/wallets/providers.hpp"
#include "text/catalogue/files.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
enum class PaidBy : std::uint8_t { unsaid, wallet, bank, hand };

bool has_one_of(const std::vector<std::string>& words, std::initializer_list<std::string_view> some) {
  return std::ranges::find_first_of(words, some) != words.end();
}

PaidBy method_named(const std::vector<std::string>& words) {
  const auto has = [&words](std::initializer_list<std::string_view> some) { return has_one_of(words, some); };
  // "Virement Wave" goes to a wallet.
  const auto is_provider = [&](const std::string& word) {
    return (word != "at" || &word == words.data()) && !provider_named(word).empty();
  };
  if (has({"mobile", "momo", "msisdn", "wallet"}) || std::ranges::any_of(words, is_provider))
    return PaidBy::wallet;
  if (has({"billetage", "caisse", "cash", "check", "cheque", "espece", "especes", "liquide"}))
    return PaidBy::hand;
  return has({"bancaire", "bank", "banque", "transfer", "vir", "virement"}) ? PaidBy::bank : PaidBy::unsaid;
}

bool can_be_account(std::string_view number) {
  constexpr std::size_t digits_min = 5;
  constexpr std::size_t letters_of_a_word = 4;
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  std::size_t letters = 0;
  for (const char c : number) {
    letters = is_digit(c) ? 0 : letters + 1;
    if (letters == letters_of_a_word) return false;
  }
  std::string digits;
  std::ranges::copy_if(number, std::back_inserter(digits), is_digit);
  return digits.size() >= digits_min && digits.size() * 2 >= number.size() &&
         digits.find_first_not_of(digits.front()) != digits.npos;
}

std::string_view country_of_file(std::string_view calling_code, Currency currency) {
  constexpr auto countries = std::to_array<std::pair<std::string_view, std::string_view>>({{"220", "GM"},
                                                                                           {"221", "SN"},
                                                                                           {"222", "MR"},
                                                                                           {"223", "ML"},
                                                                                           {"224", "GN"},
                                                                                           {"225", "CI"},
                                                                                           {"226", "BF"},
                                                                                           {"227", "NE"},
                                                                                           {"228", "TG"},
                                                                                           {"229", "BJ"},
                                                                                           {"231", "LR"},
                                                                                           {"232", "SL"},
                                                                                           {"233", "GH"},
                                                                                           {"234", "NG"},
                                                                                           {"237", "CM"},
                                                                                           {"238", "CV"},
                                                                                           {"245", "GW"},
                                                                                           {"254", "KE"}});
  for (const auto& [code, country] : countries)
    if (calling_code.empty() ? currency.code().starts_with(country) : calling_code == code) return country;
  return {};
}

/// Without its first 0, the code may be that of another bank.
bool has_lost_a_zero(std::string_view country, std::size_t digits) {
  return (country == "GH" && digits == 5) || (country == "NG" && digits % 3 == 2);
}
}  // namespace

bool rules_out_a_wallet(std::string_view cell) {
  constexpr std::size_t bytes_max = 60;
  if (cell.size() > bytes_max) return false;
  const auto words = folded_words(cell);
  if (method_named(words) == PaidBy::wallet) return false;
  return has_one_of(words, {"billetage", "cash", "cheque", "espece", "especes"}) ||
         (words.size() > 1 && has_one_of(words, {"transfer", "virement"}));
}

Result<bool> is_paid_at_bank(const BulkCells& cells, std::string_view pay_to) {
  const bool has_phone = !cells.payee.empty(), has_account = !cells.bank_account.empty();
  const auto words = folded_words(cells.method);
  const PaidBy method = method_named(words);
  // In a list of phone numbers alone, a bare "Virement" goes to the wallet.
  const bool is_bare =
      !cells.has_accounts && words.size() == 1 && !has_one_of(words, {"bancaire", "bank", "banque"});
  if (method == PaidBy::hand || (method == PaidBy::wallet && !has_phone && has_account) ||
      (method == PaidBy::bank && !has_account && has_phone && !is_bare))
    return Refusal{Errc::invalid_value, "method", say_file("other_method", excerpt(cells.method)),
                   say_file("payee_of_method")};
  if (!has_phone || !has_account) return has_account;
  if (method != PaidBy::unsaid) return method == PaidBy::bank;
  if (!pay_to.empty()) return pay_to == "bank_account";
  return Refusal{Errc::invalid_value, "bank_account", say_file("two_payees"), say_file("choose_payee")};
}

Result<std::string> bank_to_pay(std::string_view cell, const PartyId& account, std::string_view country,
                                Currency currency) {
  constexpr std::size_t code_size_max = 11;
  auto code = compact_number(cell);
  // A result file, like a bank of UEMOA, puts the country before the code.
  const bool names_country =
      code.size() > 2 && code[0] >= 'A' && code[1] >= 'A' && all_digits(code.substr(2));
  if (code.empty()) return code;
  if (code.size() > code_size_max || (!all_digits(code) && !names_country)) return bic_from(code);
  if (account.type == IdType::IBAN) return std::string();
  const std::string home =
      names_country ? code.substr(0, 2) : std::string(country_of_file(country, currency));
  if (names_country && cell[2] == ' ') code.erase(0, 2);
  if (home.empty())
    return Refusal{Errc::invalid_value, "", say_file("code_without_country", excerpt(cell)),
                   say_file("country_of_code")};
  if (has_lost_a_zero(home, code.size()))
    return Refusal{Errc::invalid_value, "", say_file("code_lost_zero", excerpt(cell)),
                   say_file("text_format")};
  return home + ' ' + code;
}

Result<PartyId> account_to_pay(std::string_view number, const BulkCells& cells) {
  auto account = bank_account_from(number);
  if (!account) return account;
  if (account->type != IdType::IBAN &&
      (!can_be_account(account->id) || method_named(folded_words(number)) == PaidBy::wallet))
    return Refusal{Errc::invalid_value, "", say_file("no_bank_account", excerpt(number)),
                   say_file("whole_account")};
  if (cells.account_also_in != 0)
    return Refusal{Errc::invalid_value, "", say_file("account_of_many", cells.account_also_in),
                   say_file("own_account")};
  return account;
}

}  // namespace settled
