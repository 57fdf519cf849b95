#include "domain/bulk/row_payee.hpp"

#include "domain/payouts/beneficiary.hpp"
#include "text/catalogue/files.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"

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
  if (has({"airtel", "flooz", "mobile", "momo", "moov", "msisdn", "mtn", "om", "orange", "telecel", "tmoney",
           "wallet", "wave"}))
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
