// What a report of a settlement bank says about our instructions.
#pragma once

#include "domain/bank_files/reported_amount.hpp"

namespace settled {

struct BankReport;

struct InstructionWord {
  enum class Says : std::uint8_t { nothing, executed, refused, unclear };

  std::string instruction = {};
  Says says = Says::nothing;
  std::string note = {};
  std::vector<ReportedAmount> amounts = {};  // each must be the instruction's
};

/// Takes what is about instructions out of the report. A word about one movement decides nothing.
std::vector<InstructionWord> take_instruction_words(BankReport& report);

}  // namespace settled
