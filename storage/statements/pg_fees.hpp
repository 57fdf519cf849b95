// The fees of statements in the database (domain/reconciliation/stated_fees.hpp). The match of a line has its
// fee, and a row of statement_fees has the sum of a group.
#pragma once
#include "storage/statements/pg_items.hpp"

namespace settled {

/// The fees of one account during one comparison. REQUIRES: the arguments live longer.
class StatementFees {
 public:
  StatementFees(StatementWork& work, const Account& account, const ConnectorPrices& prices)
      : work_(work), account_(account), id_(to_string(account.id.uuid)), prices_(prices) {}

  /// Ends the matches whose fees rest on a file that is not accepted, because evidence may have come for
  /// their lines. REQUIRES: the open items are read afterwards.
  void reopen_unaccepted();
  /// Returns the most that a payment may cost. `posting` is its entry on this account.
  std::int64_t price_of(SettlementId payment, std::string_view connector, std::string_view bank,
                        std::int64_t posting) const;
  /// Gives each fee its group, and adds it to that group's sum. The caller writes their matches.
  void add(std::vector<StatedFee>& fees);
  void note_booking(std::int64_t group, std::int64_t posting);
  /// Matches the lines that are only fees, and takes them out of `left`. A person has undone the matches of
  /// the lines in `barred`.
  void take_fee_lines(Leftovers& left, const std::set<std::pair<std::int64_t, std::int64_t>>& barred);
  std::vector<UnbookedFees> unbooked();

 private:
  void mark_agreed(std::vector<StatedFee>& fees);
  void add_to_groups(std::span<StatedFee> fees);
  /// Returns 0 if the statement has no such group without a booking.
  std::int64_t open_group(std::int64_t statement, bool agreed);

  StatementWork& work_;
  const Account& account_;
  const std::string id_;
  const ConnectorPrices& prices_;
};

/// Returns what the matched lines up to this day have in fees that were not booked by then.
std::int64_t read_unbooked_fees(pqxx::transaction_base& tx, AccountId account, const std::string& day);

}  // namespace settled
