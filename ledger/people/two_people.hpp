// Decisions of two people about a settlement, or about a list of payments in doubt.
#pragma once
#include "ledger/checks/funds_check.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/operations/fact_operations.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "ledger/state/breaks.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"
#include "ledger/state/pending_actions.hpp"

namespace settled {

class TwoPeople {
 public:
  TwoPeople(const LedgerBookSettings& settings, LedgerCore& core, OpenOrders& open, PendingActions& actions,
            const Breaks& breaks, const FundsCheck& funds, SettlementSteps& steps, FactBook& facts,
            FactOperations& fact_operations)
      : settings_(settings),
        core_(core),
        open_(open),
        actions_(actions),
        breaks_(breaks),
        funds_(funds),
        steps_(steps),
        facts_(facts),
        fact_operations_(fact_operations) {}

  /// `past` is of the recorded settlement; it need not be in flight.
  ActionAnswered propose(ActionId id, const ProposeAction& request, const PastPayment& past,
                         LedgerBatch& batch);
  /// The pending action that the request names; null: there is none.
  const OperatorAction* pending_action(const ApproveAction& request) const { return actions_.find(request); }
  ActionAnswered reject_action(const RejectAction& request, LedgerBatch& batch);
  /// REQUIRES: the request names a pending action, and `past` is of its settlement.
  ActionAnswered approve(JournalId journal, const ApproveAction& request, PastPayment past,
                         LedgerBatch& batch);
  /// The same for a list of payments in doubt (two_people_lists.cpp). `rows` are the recorded settlements,
  /// in the order of the list.
  ActionAnswered propose_list(ActionId id, const ProposeAction& request,
                              const std::vector<SettlementPtr>& rows, LedgerBatch& batch);
  ActionAnswered approve_list(const ApproveAction& request, const std::vector<SettlementPtr>& rows,
                              LedgerBatch& batch);

  /// Records the release of a payment in review in the name of the two people who have cleared its match.
  /// REQUIRES: nothing else stops it, and it has no pending action.
  ActionAnswered release_cleared(ActionId id, const Record& clearing, const SettlementPtr& s,
                                 LedgerBatch& batch);

  // A participant's own second person (own_second_person.cpp). The order is the first person's request.
  OwnApprovals own_approvals(const ReadOwnApprovals& question) const;
  ActionAnswered decide_own(ActionId id, const ApproveAction& request, LedgerBatch& batch);

 private:
  /// What the second person reads and approves by its digest: one fact per line. Only facts that cannot
  /// change while the settlement stays in its state.
  static std::string shown_text(const OperatorAction& action, const Settlement& s);
  /// REQUIRES: it waits for its participant's second person.
  static OperatorAction own_action(const Settlement& s);
  /// Why this kind of action is not possible in the settlement's state.
  std::optional<Refusal> does_not_fit(const OperatorAction& action, const PastPayment& past) const;
  /// Its own connector, or another one to its bank if that is gone.
  bool can_be_recalled(const Settlement& s) const;
  /// What these postings need of the accounts, without what suspense has already moved on ours at the bank.
  std::optional<Refusal> cannot_post(const Postings& all, const PastPayment& past) const;
  void post_after_suspense(const Postings& all, const Uuid& journal, std::string_view what, PastPayment& past,
                           LedgerBatch& batch);
  /// Not by this person, or not with this digest.
  static std::optional<Refusal> cannot_approve(const ApproveAction& request, const OperatorAction& action);
  std::optional<Refusal> closed_account_of(const Settlement& s) const;

  // One function for each kind of action. Each has its own checks and writes.
  ActionAnswered compensate(JournalId journal, OperatorAction action, const std::string& approver,
                            PastPayment& past, LedgerBatch& batch);
  ActionAnswered reject_reviewed(OperatorAction action, const std::string& approver, const SettlementPtr& s,
                                 LedgerBatch& batch);
  ActionAnswered release_reviewed(OperatorAction action, const std::string& approver, const SettlementPtr& s,
                                  LedgerBatch& batch);
  /// Gives it its turn with the next look at the queue, unless its participant has yet to decide.
  SettlementPtr release(const OperatorAction& action, const SettlementPtr& s, LedgerBatch& batch);
  ActionAnswered recall(OperatorAction action, const std::string& approver, const SettlementPtr& s,
                        LedgerBatch& batch);
  ActionAnswered resolve_doubt(OperatorAction action, const std::string& approver, const SettlementPtr& s,
                               LedgerBatch& batch);
  /// Ends a payment in doubt as two people have decided.
  SettlementPtr end_as_decided(const OperatorAction& action, const SettlementPtr& s, LedgerBatch& batch);
  ActionAnswered book_late(OperatorAction action, const std::string& approver, PastPayment& past,
                           LedgerBatch& batch);
  void record_approval(OperatorAction& action, const std::string& approver, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  OpenOrders& open_;
  PendingActions& actions_;
  const Breaks& breaks_;
  const FundsCheck& funds_;
  SettlementSteps& steps_;
  FactBook& facts_;
  FactOperations& fact_operations_;
};

}  // namespace settled
