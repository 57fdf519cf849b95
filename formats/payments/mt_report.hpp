// The answers to an MT103 or MT202: the network's ACK or NAK with a copy of our message, and the bank's
// MT900.
#pragma once

#include "domain/bank_files/bank_report.hpp"

namespace settled {

/// Nothing unless each message of the file is such an answer.
std::optional<BankReport> read_mt_report(std::string_view text);

}  // namespace settled
