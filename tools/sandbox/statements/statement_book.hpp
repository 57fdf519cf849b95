// Our accounts at the sandbox's banks and operators. SBX-DAKRSNDA-XOF has the payments in francs to and from
// that bank, SBX-MTN-GH-GHS those of an operator, and SBX-ALL-XOF all in that currency. A payout is on the
// account that it names, which may also be an IBAN: in francs in the UEMOA, and in euros elsewhere. Each
// begins with nothing.
#pragma once
#include "tools/sandbox/bank.hpp"
#include "tools/sandbox/statements/day_statement.hpp"

#include <map>
#include <mutex>
#include <set>

namespace settled::sandbox {

/// Thread-safe.
class StatementBook {
 public:
  /// Restores the added lines from statement-lines.jsonl in this folder. REQUIRES: `bank` lives longer.
  StatementBook(const std::filesystem::path& folder, const Bank& bank);

  /// Books a line that no payment of ours has caused. The same `id` is booked once.
  std::optional<Refusal> add(std::string_view json, Date today);
  Result<DayStatement> statement_of(const std::string& account, Date day) const;
  BankLog& log() { return log_; }

 private:
  struct Added {
    std::string id, account;
    Date day;
    BookedLine line;
  };
  static Result<Added> added_from(std::string_view json, Date today);
  bool remember(Added added);

  const Bank& bank_;
  mutable std::mutex mutex_;
  std::multimap<std::string, Added> added_;  // by account
  std::set<std::string> ids_;
  BankLog log_;  // after the members that its constructor fills
};

/// Makes a statement wrong. `faults` are words with commas between them; docs/reference/sandbox.md lists
/// them.
std::optional<Refusal> plant_faults(DayStatement& statement, std::string_view faults);

}  // namespace settled::sandbox
