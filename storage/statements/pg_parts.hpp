// The payments in a line that the bank has booked as one sum, and the returns in a line that names none.
#pragma once
#include "storage/statements/pg_items.hpp"

#include <unordered_map>

namespace settled {

/// A part with a reference of ours, as a file has it.
struct WrittenPart {
  std::int64_t line = 0, minor = 0;
  std::string reference, return_reason;
};
/// Keeps those whose payments have left in a file.
void insert_parts(StatementWork& work, const std::vector<WrittenPart>& parts);

/// Finds the payments of new and open debits that have the id of a file of ours, or several references and no
/// amounts. They count as debited only if the line has their sum. Returns the references of each such file,
/// by its line.
std::unordered_map<std::int64_t, std::string> find_parts(StatementWork& work, const std::string& account);

/// `which` selects new matches `m`. If one has the entry of a return, and its lines do not name that payment,
/// they show the return all the same.
void note_matched_returns(StatementWork& work, const std::string& account, const std::string& which);

}  // namespace settled
