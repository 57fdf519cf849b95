// What the statements say about a break that people want to book, and the rules that judge it.
#pragma once
#include "domain/reconciliation/reconciliation.hpp"
#include "domain/refusal.hpp"

namespace settled {

struct BreakEvidence {
  StatementFileId own_upload = {};    // The break's line is in this file, which is not accepted yet.
  StatementFileId later_upload = {};  // This file came after the break, and is not accepted yet.
  std::int64_t suggestion = 0;        // The break's item is part of this suggested match.
  // The following has happened since the account's last comparison.
  bool was_deposited = false;       // A deposit may have booked the same money.
  SettlementId sent_again = {};     // This payment, which a restore had lost, has booked the line.
  bool was_booked_by_hand = false;  // A journal entry or a treasury transfer has the same amount.
};
/// Returns a refusal if the break's money may stand in a second break, or may be booked already. Development
/// does not wait for the decisions about uploads and suggestions.
std::optional<Refusal> refusal_if_unsettled(const BreakEvidence& evidence, bool in_production);

/// What the statements say about a credit that people want to give to one account.
struct CreditEvidence {
  BreakId undone_by = {};       // The bank has reversed the credit, or its file was withdrawn.
  bool awaits_balance = false;  // No balance can show yet whether the line is a copy.
  BreakId gap = {};             // The bank's balance lacks half of the credit or more.
};
/// Returns a refusal if the bank does not have the credit. Production also refuses one that two files may
/// show.
std::optional<Refusal> refusal_if_not_at_bank(const CreditEvidence& evidence, bool in_production);

}  // namespace settled
