// What people have booked without a payment, and what later shows the same money again.
#pragma once
#include "domain/reconciliation/differences.hpp"
#include "ledger/commit/ledger_store.hpp"

#include <pqxx/transaction_base>

namespace settled {

/// The closed breaks of lines that no payment explains; and the fundings and entries around the last restore.
HandBookings read_hand_bookings(pqxx::transaction_base& tx);
void read_shown_debits(pqxx::transaction_base& tx, AfterRestore& known);
/// The day of the restore that may have lost a payment of this account. Empty: there is none.
/// Statements come late, so for `recovery_days` that is any account. Afterwards it needs a debit.
std::string day_of_lost_payments(pqxx::transaction_base& tx, AccountId account);
SettlementId read_found_payment(pqxx::transaction_base& tx, const std::string& reference,
                                const Posting& made);
SettlementId read_found_since(pqxx::transaction_base& tx, AccountId account, Micros since);
EntryId read_entry_of_break(pqxx::transaction_base& tx, BreakId id);

/// Names a lost payment that its order has booked again, and that this break, or any, may contain. May be
/// empty.
Text lost_payment_without_line(pqxx::transaction_base& tx, AccountId ours, BreakId to_book = {});

/// After a restore, a wallet may have borne a gap or an opening difference whose lines have come since. Names
/// it in the opposite item.
void name_bearers_of_gaps(pqxx::transaction_base& tx, AccountId ours, Leftovers& left);
/// Marks the journal entries, each with the customer that has got or given its whole amount.
void name_bearers_of_entries(pqxx::transaction_base& tx, AccountId ours, Leftovers& left);
/// Marks the late line of a payment that had changed no balance, because people had booked it without that
/// line.
void name_bearers_of_late_lines(pqxx::transaction_base& tx, AccountId ours, Leftovers& left);
/// The id of a journal entry that was made after a restore and has no line. It may have booked this break's
/// line. Empty: there is none.
std::string entry_for_late_line(pqxx::transaction_base& tx, BreakId id);
/// Refuses to book the break of such an entry to `to`, unless that undoes it for its customers. Its line
/// would reach them a second time.
std::optional<Refusal> read_entry_left_standing(pqxx::transaction_base& tx, BreakId id, AccountId to);

}  // namespace settled
