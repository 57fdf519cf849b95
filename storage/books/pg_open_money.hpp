// The open reconciliation items of a past day, as the safeguarding check needs them.
#pragma once
#include "domain/books/cover.hpp"

#include <pqxx/pqxx>

namespace settled {

/// Returns the items of an account that only one side has at the end of this day, without those that are the
/// house's own money.
std::vector<OpenMoney> read_open_money(pqxx::transaction_base& tx, AccountId account, Date day);

}  // namespace settled
