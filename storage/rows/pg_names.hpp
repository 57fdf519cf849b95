// Who pays and who is paid, by name.
#pragma once
#include <pqxx/transaction_base>

#include <string>

namespace settled {

/// Adds those of this period to the table `payees`.
void keep_payees_of_period(pqxx::transaction_base& tx, int number);
/// A table with its columns that also has those of the unsealed payments. A payee may be in it twice.
extern const char* const all_payees;

/// What people call the account `a`.
extern const char* const label_of_account;
/// Selects one settlement, with what people call its `payer` and its `payee`, and their accounts here.
/// `with_names`: the names of these accounts may be shown.
std::string parties_of_settlement(const std::string& id, bool with_names);
/// The parts of that query: its columns `payer` and `payee` for the settlement `s`, and the joins that they
/// need.
std::string names_of_parties(bool with_names);
extern const char* const accounts_of_parties;

}  // namespace settled
