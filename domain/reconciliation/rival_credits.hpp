// Two files may tell of one credit in forms that no comparison of lines finds: as a sum and as its parts, net
// and gross, or a day apart. So the credits that name one account are compared as a whole.
#pragma once
#include "domain/reconciliation/open_items.hpp"

#include <map>

namespace settled {

/// A line that names the account, with what its repeats add.
struct NamingCredit {
  std::int64_t line = 0, amount = 0, charges = 0;
  DayNumber day = 0;
  std::string bank_id = {};                   // empty: it has none that identifies a payment
  std::vector<std::int64_t> statements = {};  // that have it
  std::vector<std::string> forms = {};        // their formats; of a sheet, its columns
  DayNumber closed_until = 0;                 // the last day of a final one with balances; 0: none has it
  bool evidence = false, has_funded = false;
};

/// For each credit that has not funded the account, and may be the money of another one: that one's line. The
/// other one has funded it, or is earlier evidence, and no statement has both.
std::map<std::int64_t, std::int64_t> rivals_among(std::span<const NamingCredit> credits, int tolerance_days);

}  // namespace settled
