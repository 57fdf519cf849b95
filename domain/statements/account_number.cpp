#include "domain/statements/account_number.hpp"

#include "domain/reconciliation/open_items.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/encoding/utf8.hpp"

namespace settled {
namespace {
std::string plain_number(std::string_view text) {
  auto bare = bare_reference(text);
  return bare.erase(0, bare.find_first_not_of('0'));
}

bool is_iban_of(std::string_view iban, std::string_view number) {
  constexpr std::size_t number_size_min = 8, country_and_check = 4;
  return number.size() >= number_size_min && iban.size() >= number.size() + country_and_check &&
         iban[0] >= 'A' && iban[1] >= 'A' && iban[2] <= '9' && iban[3] <= '9' && iban.ends_with(number);
}

bool may_be_written_as(const Account& account, std::string_view written) {
  const auto own = plain_number(account.external_id);
  for (const auto form :
       {written, written.substr(written.rfind('/') + 1), written.substr(0, written.find('/')),
        written.substr(0, std::min(written.find(" - "), written.find(" (")))}) {
    auto number = plain_number(form);
    if (number != own && number.ends_with(account.currency.code())) number.resize(number.size() - 3);
    if (!number.empty() && (number == own || is_iban_of(number, own) || is_iban_of(own, number))) return true;
  }
  return false;
}

Result<const Account*> in_its_currency(const BankStatement& statement, const Account* account) {
  if (statement.currency.empty() || statement.currency == account->currency.code()) return account;
  return Refusal{
      Errc::currency_mismatch, "file",
      say_reconciliation("statement_in_other_currency", statement.line, excerpt(statement.currency),
                         account->id.text(), account->currency.code()),
      say_reconciliation("account_in_that_currency")};
}
}  // namespace

bool same_account_number(std::string_view a, std::string_view b) {
  return plain_number(a) == plain_number(b);
}

Result<const Account*> account_of(const BankStatement& statement, std::span<const Account> ours,
                                  const Account* named) {
  const Account* best = nullptr;
  int best_fit = 0, rivals = 0;
  for (const Account& account : ours) {
    if (account.external_id.empty() || !may_be_written_as(account, statement.account)) continue;
    const int fit = 1 + (same_account_number(account.external_id, statement.account) ? 1 : 0) +
                    (&account == named ? 2 : 0) + (account.currency.code() == statement.currency ? 4 : 0);
    if (fit < best_fit) continue;
    rivals = fit == best_fit ? rivals + 1 : 0;
    best = &account;
    best_fit = fit;
  }
  if (rivals > 0)
    return Refusal{Errc::unknown_account, "account",
                   say_reconciliation("several_accounts_fit", excerpt(statement.account)),
                   say_reconciliation("name_the_account")};
  if (best) return in_its_currency(statement, best);
  if (named && (statement.account.empty() || named->external_id.empty()))
    return in_its_currency(statement, named);
  if (statement.account.empty())
    return Refusal{Errc::unknown_account, "account",
                   say_reconciliation("statement_names_none", statement.line),
                   say_reconciliation("name_the_account")};
  return Refusal{Errc::unknown_account, "file",
                 say_reconciliation("account_not_ours", statement.line, excerpt(statement.account)),
                 say_reconciliation("set_external_id")};
}
}  // namespace settled
