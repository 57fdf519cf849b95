// Changes of records, and among them of the rules: settlement windows, calendars and profiles of banks.
#pragma once
#include "domain/access/access.hpp"
#include "domain/rules/rules.hpp"
#include "ledger/checks/route_chooser.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"
#include "ledger/state/pending_actions.hpp"
#include "ledger/state/record_book.hpp"
#include "ledger/state/risk_book.hpp"

namespace settled {

class RuleOperations {
 public:
  RuleOperations(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records, Rules& rules,
                 std::vector<Participant>& participants, RiskBook& risk, RouteChooser& ways,
                 const OpenOrders& open, PendingActions& actions, SettlementSteps& steps)
      : settings_(settings),
        core_(core),
        records_(records),
        rules_(rules),
        participants_(participants),
        risk_(risk),
        ways_(ways),
        open_(open),
        actions_(actions),
        steps_(steps) {}

  RulesFound change_rules(const ChangeRules& request, LedgerBatch& batch);
  RecordsFound change_record(const ChangeRecord& request, LedgerBatch& batch);
  /// Of a record that only takes effect; LedgerBook::decide_record knows those that move money.
  RecordsFound decide_record(const DecideRecord& request, LedgerBatch& batch);
  KeyRevoked revoke_stolen_key(const RevokeStolenKey& request, const std::vector<SettlementPtr>& further,
                               LedgerBatch& batch);

 private:
  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  Rules& rules_;
  std::vector<Participant>& participants_;
  RiskBook& risk_;
  RouteChooser& ways_;
  const OpenOrders& open_;
  PendingActions& actions_;
  SettlementSteps& steps_;
};

}  // namespace settled
