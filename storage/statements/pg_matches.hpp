// The comparison of an account in the database: its matches, what is left, and its proof.
#pragma once
#include "storage/statements/pg_items.hpp"

namespace settled {

/// pg_comparison.cpp. As StatementStore::match.
std::optional<Leftovers> compare_account(StatementWork& work, const Account& account,
                                         const ReconciliationRule& rule);

// pg_leftovers.cpp
/// Adds what the database knows about each item. REQUIRES: each is open, and they are in the order of their
/// names.
void describe_leftovers(StatementWork& work, const Account& account, const ReconciliationRule& rule,
                        Leftovers& left);
/// Fills the owners of `in`, if it has entries that are taken back.
void read_owners(StatementWork& work, const Account& account, MatchInput& in);

/// pg_rival_credits.cpp. Completes the beneficiaries of the lines.
void find_rival_credits(StatementWork& work, const Account& account, const ReconciliationRule& rule,
                        Leftovers& left);

// pg_hub_evidence.cpp
void find_hub_evidence(StatementWork& work);
/// Matches the open lines of each settlement of the hub that add up to zero. Returns their ids, in order.
std::vector<std::int64_t> match_hub_lines(StatementWork& work, AccountId account);

/// pg_netting_legs.cpp. Matches the legs of a netting that has gone through the account, once they add up to
/// zero. Returns their ids in order, together with those of the legs that still wait for the others. A leg of
/// an ended netting waits only if its day is after `last_due`.
std::vector<std::int64_t> match_netting_lines(StatementWork& work, AccountId account, DayNumber last_due);

// pg_matches.cpp
/// `which` is a condition on `m`, with its order and limit, and may use $1.
std::vector<MatchView> read_matches(StatementWork& work, const std::string& which, const std::string& value);
/// Gives `request` the items of its suggestion.
Result<MatchView> make_match(StatementWork& work, HandMatch& request, const std::string& by);
Result<MatchView> undo_match(StatementWork& work, std::int64_t id, const std::string& by);

// pg_proof.cpp
/// Without a day: the last one that a statement has. Nothing: no statement of the account was compared.
std::optional<Proof> read_proof(StatementWork& work, const Account& account, std::string day,
                                bool with_items);
std::optional<ReconciliationReport> write_report(StatementWork& work, AccountId account, std::int64_t lost);
/// `which` is a condition on `r`, with its order and limit, and may use $1.
std::vector<ReconciliationReport> read_reports(StatementWork& work, const std::string& which,
                                               const std::string& value);

}  // namespace settled
