// Requests whose approval writes several records in one commit: a person's passkey (domain/access/
// invitation.hpp) and a new merchant (domain/merchants/new_merchant.hpp).
#pragma once
#include "domain/access/invitation.hpp"
#include "ledger/operations/account_operations.hpp"
#include "ledger/operations/rule_operations.hpp"

#include <map>

namespace settled {

class Enrolments {
 public:
  Enrolments(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records, RuleOperations& rules,
             AccountOperations& accounts)
      : settings_(settings), core_(core), records_(records), rules_(rules), accounts_(accounts) {}

  RecordsFound accept_invitation(const AcceptInvitation& request, LedgerBatch& batch);
  RecordsFound propose_merchant(const ChangeRecord& request, LedgerBatch& batch);
  // REQUIRES for both: the request is an approval, and `proposal` is a copy of what it names.
  RecordsFound approve_passkey(const DecideRecord& request, const Record& proposal, LedgerBatch& batch);
  RecordsFound approve_merchant(const DecideRecord& request, const Record& proposal, LedgerBatch& batch);

 private:
  /// Counts a wrong code, and cancels the invitation after too many.
  std::optional<Refusal> check_code(const Digest& code, const Invitation& invitation, LedgerBatch& batch);
  /// What the type of the record cannot see.
  std::optional<Refusal> cannot_open(const Account& wallet) const;
  /// Writes a record as if the same two people had requested and approved it by itself. So its history, its
  /// events and its effects are the ordinary ones. REQUIRES: the approved request has checked it.
  void write_approved(const Record& part, const Record& proposal, const Caller& approver, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  RuleOperations& rules_;
  AccountOperations& accounts_;
  std::map<std::string, int> wrong_codes_;  // by invitation, since this writer has started
};

}  // namespace settled
