// The messages that the actors on the way of an order take. The actors of other subjects are in their own
// headers, so that a change there does not compile these.
#pragma once
#include "messages/accounts.hpp"
#include "messages/bank_watch.hpp"
#include "messages/books/own_books.hpp"
#include "messages/compliance.hpp"
#include "messages/differences.hpp"
#include "messages/nettings.hpp"
#include "messages/notes.hpp"
#include "messages/operating.hpp"
#include "messages/payments.hpp"
#include "messages/previews.hpp"
#include "messages/rails.hpp"
#include "messages/reading.hpp"
#include "messages/records.hpp"
#include "messages/recovery.hpp"
#include "messages/transport/interface.hpp"

namespace settled {

/// actors/intake/intake: accepts orders, has them recorded, and supervises the actor of every settlement in
/// flight.
using IntakeActor = caf::typed_actor<
    caf::replies_to<SubmitSettlements>::with<Submissions>,
    caf::replies_to<AwaitSettlement>::with<SettlementFound>, caf::reacts_to<AskedOnce>,
    caf::reacts_to<SettlementFollows>, caf::replies_to<ApproveAction>::with<ActionAnswered>,
    caf::replies_to<CancelSettlement>::with<ActionAnswered>, caf::replies_to<ChangeRules>::with<RulesFound>,
    caf::replies_to<DecideRecord>::with<RecordsFound>, caf::replies_to<ReadSessions>::with<SessionsFound>,
    caf::replies_to<ReadWindow>::with<WindowFound>, caf::replies_to<RetryParked>::with<Count>,
    caf::replies_to<WatchEnded>::with<Count>, caf::replies_to<LookAfterLocks>::with<Count>,
    caf::replies_to<ReadRecovery>::with<RecoveryReport>, caf::replies_to<BookNetting>::with<NettingBooked>,
    caf::replies_to<ReadHealth>::with<HealthReport>, caf::replies_to<ProveByStatement>::with<ActionAnswered>,
    caf::replies_to<TellFacts>::with<ActionAnswered>>;

/// actors/settlement: one per settlement in flight. It sends the payment and asks the bank until the end.
using SettlementActor =
    caf::typed_actor<caf::replies_to<AwaitSettlement>::with<SettlementFound>, caf::reacts_to<NextStep>,
                     caf::reacts_to<PatienceOver>, caf::reacts_to<SettlementMoved>>;

/// ledger/commit/ledger_writer: the only actor that changes balances. It answers only after the commit.
using LedgerActor = caf::typed_actor<
    caf::replies_to<OpenSettlements>::with<Submissions>,
    caf::replies_to<AdvanceSettlement>::with<SettlementFound>,
    caf::replies_to<OpenAccount>::with<AccountChanged>, caf::replies_to<FundAccount>::with<AccountChanged>,
    caf::replies_to<ChangeAccount>::with<AccountChanged>, caf::replies_to<ReleaseWaiting>::with<Released>,
    caf::replies_to<ProposeAction>::with<ActionAnswered>,
    caf::replies_to<ApproveAction>::with<ActionAnswered>,
    caf::replies_to<CancelSettlement>::with<ActionAnswered>,
    caf::replies_to<CloseBreak>::with<ActionAnswered>, caf::replies_to<RejectAction>::with<ActionAnswered>,
    caf::replies_to<NoteBreak>::with<ActionAnswered>, caf::replies_to<EscalateUnknowns>::with<Count>,
    caf::replies_to<BookNetting>::with<NettingBooked>, caf::replies_to<ReadMeans>::with<MeansFound>,
    caf::replies_to<ReadNettingWindow>::with<NettingWindowFound>,
    caf::replies_to<ReadRules>::with<RulesFound>, caf::replies_to<ChangeRules>::with<RulesFound>,
    caf::replies_to<ReadRecords>::with<RecordsFound>, caf::replies_to<ChangeRecord>::with<RecordsFound>,
    caf::replies_to<DecideRecord>::with<RecordsFound>, caf::replies_to<ReportConnector>::with<IncidentFound>,
    caf::replies_to<ChangeIncident>::with<IncidentFound>, caf::replies_to<NoteEvent>::with<EventNoted>,
    caf::replies_to<PlanRoutes>::with<RoutesFound>, caf::replies_to<PreviewOrder>::with<OrderPreview>,
    caf::replies_to<TryOrders>::with<OrdersTried>, caf::replies_to<RecordNotice>::with<RecordsFound>,
    caf::replies_to<ReadInFlight>::with<InFlight>, caf::replies_to<ProveByStatement>::with<ActionAnswered>,
    caf::replies_to<TellFacts>::with<ActionAnswered>, caf::replies_to<FundByStatement>::with<Count>,
    caf::replies_to<ReverseSales>::with<Count>, caf::replies_to<BookFees>::with<Count>,
    caf::replies_to<ReportDifferences>::with<Count>, caf::replies_to<ScreenAgain>::with<Count>,
    caf::replies_to<RevokeStolenKey>::with<KeyRevoked>, caf::replies_to<ReadOwnApprovals>::with<OwnApprovals>,
    caf::replies_to<ProposeEntry>::with<EntryProposed>, caf::replies_to<ConfirmArrival>::with<RecordsFound>,
    caf::replies_to<BookArrivals>::with<Count>, caf::replies_to<FollowOwnTransfers>::with<UnderWay>,
    caf::replies_to<ChangeList>::with<RecordsFound>, caf::replies_to<ReadWalletNames>::with<WalletNames>,
    caf::replies_to<ReadHits>::with<HitsFound>, caf::replies_to<ClearNamesake>::with<RecordsFound>,
    caf::replies_to<ReadStoppedPayments>::with<StoppedPayments>,
    caf::replies_to<NoteRefusedParty>::with<Count>, caf::replies_to<ChangeCustomer>::with<CustomersFound>,
    caf::replies_to<ReadCustomers>::with<CustomersFound>,
    caf::replies_to<DescribeForCompliance>::with<InWords>, caf::replies_to<OpenNettingRun>::with<RunFound>,
    caf::replies_to<FollowNettingRun>::with<RunFound>, caf::replies_to<DecideRecovery>::with<RecoveryDecided>,
    caf::replies_to<AcceptInvitation>::with<RecordsFound>,
    caf::replies_to<ProposeNettingChoice>::with<RecordsFound>>;

/// actors/rails/connector: exchanges messages with one bank.
using ConnectorActor = caf::typed_actor<caf::replies_to<SendPayment>::with<RailAnswer>,
                                        caf::replies_to<InquirePayment>::with<RailAnswer>>;

/// actors/rails/circuit_breaker: stands before a connector. Settlements and health talk to it, not to the
/// connector.
using RailActor = Extended<ConnectorActor, caf::replies_to<AwaitRail>::with<RailAnswer>,
                           caf::replies_to<ReadHealth>::with<HealthReport>>;

/// The same actor, for those who look after the connection.
using WatchedRailActor = caf::typed_actor<caf::replies_to<ReadRail>::with<RailStatus>,
                                          caf::replies_to<CheckRail>::with<RailAnswer>>;

/// actors/rails/bank_watch: knows the state of each connection to a bank, and records outages.
using BankWatchActor = caf::typed_actor<caf::replies_to<ReadConnectors>::with<ConnectorsFound>,
                                        caf::replies_to<CheckConnector>::with<ConnectorsFound>,
                                        caf::replies_to<HoldConnector>::with<ConnectorsFound>>;

/// actors/scheduler: runs the periodic jobs.
using SchedulerActor =
    caf::typed_actor<caf::replies_to<ReadJobs>::with<JobsReport>, caf::replies_to<RunJob>::with<JobsReport>,
                     caf::replies_to<ReadInvariants>::with<InvariantReport>>;

/// actors/health: gathers the state of all other actors.
using HealthActor = caf::typed_actor<caf::replies_to<ReadHealth>::with<HealthReport>>;

/// An actor that wants to know about new events. The API needs this for its event streams.
using CommitListener = caf::typed_actor<caf::reacts_to<EventsCommitted>>;

}  // namespace settled
