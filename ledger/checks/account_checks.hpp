// Finds the accounts of banks, and checks what needs nothing but the accounts.
#pragma once
#include "ledger/state/ledger_core.hpp"

namespace settled {

Result<AccountId> payer_vostro(const LedgerCore& core, const SettlementOrder& order);
Result<AccountId> payee_vostro(const LedgerCore& core, const SettlementOrder& order);
/// Our account at the bank, if possible one that can pay this amount. `field`: of the order, for a refusal.
Result<AccountId> nostro_at(const LedgerCore& core, const std::string& bank, std::string_view field,
                            const Money& wanted);
/// Payer and payee have their accounts here, so no bank takes part.
bool on_us(const LedgerCore& core, const Settlement& s);

/// Refuses an amount that would make the account's balance too large.
std::optional<Refusal> too_much_for(const AccountRow& account, const Money& amount);
/// Refuses an order of which an account was closed while it waited.
std::optional<Refusal> closed_while_waiting(const LedgerCore& core, const Settlement& s);
Refusal no_connector(const SettlementOrder& order);

/// Why this is no open account of ours at a bank or an operator, in that currency.
std::optional<Refusal> not_at_a_bank(const LedgerCore& core, AccountId id, std::optional<Currency> currency,
                                     const char* field);
}  // namespace settled
