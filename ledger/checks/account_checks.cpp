#include "ledger/checks/account_checks.hpp"

#include "domain/settlements/kinds.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/orders.hpp"

namespace settled {

Result<AccountId> payer_vostro(const LedgerCore& core, const SettlementOrder& order) {
  if (const auto* own = core.accounts().vostro(order.payer.bank, order.amount.currency)) return own->id;
  std::string elsewhere;
  for (std::uint8_t i = 0; i < Currency::count(); ++i)
    if (const auto currency = Currency::from_index(i); core.accounts().vostro(order.payer.bank, currency))
      elsewhere += (elsewhere.empty() ? "" : ", ") + std::string(currency.code());
  if (!elsewhere.empty())
    return Refusal{Errc::currency_mismatch, input::currency,
                   say_account("no_vostro_in", order.payer.bank, order.amount.currency.code()),
                   verbatim(std::move(elsewhere))};
  return Refusal{Errc::unknown_bank, input::payer_bank, say_account("no_vostro", order.payer.bank),
                 say_account("bank_with_vostro")};
}

Result<AccountId> payee_vostro(const LedgerCore& core, const SettlementOrder& order) {
  const auto* payee = core.accounts().vostro(order.payee.bank, order.amount.currency);
  if (!payee)
    return Refusal{Errc::unknown_bank, input::payee_bank,
                   say_account("no_vostro_in", order.payee.bank, order.amount.currency.code()),
                   say_account("bank_with_vostro")};
  return payee->id;
}

Result<AccountId> nostro_at(const LedgerCore& core, const std::string& bank, std::string_view field,
                            const Money& wanted) {
  const auto nostros = core.nostros(bank, wanted.currency);
  for (const AccountId id : nostros)
    if (const auto& a = core.accounts().at(id);
        a.status == AccountStatus::open && available(a) >= wanted.minor)
      return id;
  if (!nostros.empty()) return nostros.front();
  if (const auto fallback = core.default_nostro(wanted.currency)) return *fallback;
  return Refusal{Errc::unknown_bank, std::string(field),
                 say_account("no_nostro", bank, wanted.currency.code()), say_account("bank_with_nostro")};
}

bool on_us(const LedgerCore& core, const Settlement& s) {
  if (is_own_transfer(s.order)) return needs_no_rail(s.order);
  return !debit_normal(core.accounts().at(s.debit_account).kind) &&
         !debit_normal(core.accounts().at(s.credit_account).kind);
}

std::optional<Refusal> too_much_for(const AccountRow& account, const Money& amount) {
  const auto balance = checked_add(account.balance, amount.minor);
  if (balance && *balance <= largest_balance) return std::nullopt;
  return Refusal{Errc::amount_overflow, input::amount,
                 say_account("balance_too_large",
                             account.holder_name().empty() ? account.id.text() : account.holder_name()),
                 say_account("balances_up_to", format_amount(largest_balance, amount.currency))};
}

std::optional<Refusal> closed_while_waiting(const LedgerCore& core, const Settlement& s) {
  for (const AccountId id : {s.debit_account, s.credit_account})
    if (const AccountRow& a = core.accounts().at(id); a.status != AccountStatus::open)
      return Refusal{Errc::account_closed, id == s.debit_account ? input::payer_bank : input::payee_bank,
                     say_account("closed_while_waiting", id.text(), a.holder_name())};
  return std::nullopt;
}

std::optional<Refusal> not_at_a_bank(const LedgerCore& core, AccountId id, std::optional<Currency> currency,
                                     const char* field) {
  const AccountRow* a = core.accounts().find(id);
  if (!a) return Refusal{Errc::unknown_account, field, say_account("no_account", id.text())};
  if (!has_statements(a->kind))
    return Refusal{Errc::invalid_value, field, say_reconciliation("not_our_account", id.text()),
                   a->kind == AccountKind::fee ? say_books("sweep_from_bank")
                                               : say_reconciliation("nostro_or_treasury")};
  if (currency && a->currency != *currency)
    return Refusal{Errc::currency_mismatch, field,
                   say_account("another_currency", a->currency.code(), currency->code()),
                   say_books("accounts_alike")};
  if (a->status != AccountStatus::open)
    return Refusal{Errc::account_closed, field, say_account("this_account_closed", id.text())};
  return std::nullopt;
}

Refusal no_connector(const SettlementOrder& order) {
  return {Errc::no_rail, input::payee_bank,
          say_order("no_connector", order.payee.bank, to_string(order.method)),
          say_order("another_connector")};
}
}  // namespace settled
