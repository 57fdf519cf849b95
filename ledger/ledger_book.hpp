// The ledger in memory. It decides each request and does no I/O.
//
// The book keeps the state (state/), and gives each of its parts only what that part needs. The checks
// (checks/) and the plans of the flows (kinds/) find reasons to refuse. The operations (operations/) decide
// requests.
//
// The function of an operation has two parts. First all checks, in order: each returns its refusal, and
// nothing has changed. Then, after the line "From here on it cannot fail.", the writes: they change the
// memory and add rows to the batch.
//
// After a decision the memory is ahead of the database. So the caller commits the batch before it answers, or
// discards the book.
#pragma once
#include "domain/bulk/recent_singles.hpp"
#include "domain/settlements/retries.hpp"
#include "ledger/books/journal_operations.hpp"
#include "ledger/compliance/compliance_operations.hpp"
#include "ledger/operations/account_operations.hpp"
#include "ledger/operations/fact_operations.hpp"
#include "ledger/operations/netting_operations.hpp"
#include "ledger/operations/order_opener.hpp"
#include "ledger/operations/order_queue.hpp"
#include "ledger/operations/rule_operations.hpp"
#include "ledger/operations/statement_operations.hpp"
#include "ledger/people/departures.hpp"
#include "ledger/people/enrolments.hpp"
#include "ledger/people/two_people.hpp"
#include "ledger/recovery/recovery.hpp"

namespace settled {

class LedgerBook {
  // The state stands first, because the parts refer to it.
  LedgerBookSettings settings_;
  LedgerCore core_;
  OpenOrders open_;
  PendingActions actions_;
  Breaks breaks_;
  Transit transit_;
  Incidents incidents_;
  Rules rules_;  // as `records_` has them
  RecordBook records_;
  std::vector<Participant> participants_;  // as `records_` has them
  RiskBook risk_;
  DailySums sums_;
  ScreeningLists lists_;  // as `records_` has them
  CustomerBook customer_book_;
  ReopenedRuns reopened_;
  Screener screener_{lists_, core_, records_.records(), rules_, participants_, customer_book_, reopened_};
  FundsCheck funds_{settings_, core_, records_, open_, transit_, customer_book_};

 public:
  LedgerBook(LedgerSnapshot snapshot, LedgerBookSettings settings);
  LedgerBook(const LedgerBook&) = delete;
  LedgerBook& operator=(const LedgerBook&) = delete;

  RecentRetries retries;
  RecentRows payroll_rows;
  RecentSingles singles;
  Recovery recovery{settings_, core_, records_.records(), open_};
  OnBehalf on_behalf{settings_, core_, records_, participants_, sums_};
  RiskCheck risk_check{settings_, core_, records_, risk_};
  RouteChooser ways{settings_, core_, records_, rules_};
  const Slicer slicer{settings_, core_, records_, rules_, funds_};
  const PlanFacts facts{settings_, core_, records_, open_, funds_, ways, slicer};
  const CheckFacts checks{settings_, core_,     open_, breaks_, screener_, slicer,
                          recovery,  on_behalf, own,   funds_,  risk_check};

  SettlementSteps steps{settings_, core_,      records_, open_, actions_, breaks_,
                        transit_,  incidents_, risk_,    facts, checks};
  FactBook fact_book{settings_, core_, breaks_, steps};
  SaleReversals reversals{settings_, core_, open_, funds_, steps, fact_book};
  OwnTransfers own{settings_, core_, records_, open_, breaks_, sums_, steps, fact_book};
  OrderOpener orders{core_, open_, risk_, on_behalf, facts, checks, steps, own};
  OrderQueue queue{core_, records_, open_, checks, steps};

  BreakOperations break_operations{settings_,  core_,     records_, open_, breaks_,   transit_,
                                   incidents_, screener_, funds_,   steps, fact_book, reversals};
  FactOperations fact_operations{settings_, core_, breaks_, steps, fact_book, break_operations};
  TwoPeople people{settings_, core_, open_, actions_, breaks_, funds_, steps, fact_book, fact_operations};
  StatementOperations statements{settings_, core_,     records_,         breaks_,  funds_,
                                 steps,     fact_book, break_operations, reversals};
  JournalOperations journal{settings_, core_, records_, open_, funds_, fact_book, break_operations};
  NettingOperations netting{core_, rules_, open_, reopened_, checks, on_behalf, steps};
  CustomerOperations customers{settings_, core_, records_, customer_book_, screener_, funds_};
  ComplianceOperations compliance{settings_, core_,  records_, lists_,   customer_book_,
                                  open_,     checks, steps,    customers};
  AccountOperations accounts{settings_, core_, records_, open_, breaks_, funds_, sums_, screener_, customers};
  RuleOperations rule_operations{settings_, core_, records_, rules_,   participants_,
                                 risk_,     ways,  open_,    actions_, steps};
  Enrolments enrolments{settings_, core_, records_, rule_operations, accounts};
  Departures departures{settings_, core_, records_, open_, actions_, steps};

  /// A client that loses a right by this change, or by a decision, loses the requests that rest on it.
  RecordsFound change_record(const ChangeRecord& request, LedgerBatch& batch);
  /// A change that the ledger makes by itself. It ends a proposal about the same record.
  void change_record_alone(const ChangeRecord& request, LedgerBatch& batch);
  /// An approved funding, credit line, tier, closing of a break, passkey or merchant is carried out at once.
  /// REQUIRES: a funding's account has none with its reference; `known` is of the break that is closed.
  RecordsFound decide_record(const DecideRecord& request, LedgerBatch& batch, BreakFacts known = {});

  // Outages of banks.
  IncidentFound report_connector(const ReportConnector& report, LedgerBatch& batch);
  IncidentFound change_incident(const ChangeIncident& request, LedgerBatch& batch) {
    return incidents_.change(request, settings_.clock(), core_, batch);
  }

  const LedgerBookSettings& settings() const { return settings_; }
  const OpenOrders& open_orders() const { return open_; }
  const Breaks& breaks() const { return breaks_; }
  const Transit& transit() const { return transit_; }
  const Rules& rules() const { return rules_; }
  const RecordBook& records() const { return records_; }
  const EventChain& chain() const { return core_.chain(); }
};

}  // namespace settled
