// Losses in suspense that their payers owe by now.
//
// A payer pays once for an obligation. So a try that its bank has paid is written off while another one is
// charged. When that other one comes back, people must return to the loss.
#pragma once
#include "messages/operating.hpp"

#include <pqxx/transaction_base>

namespace settled {

/// The debts that differ from what the breaks payer_owes say. One whose break people have closed is left out.
std::vector<PayersDebt> read_changed_debts(pqxx::transaction_base& tx);

}  // namespace settled
