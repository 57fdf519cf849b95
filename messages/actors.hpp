// The messages that each actor takes, on one page.
#pragma once
#include "messages/accounts.hpp"
#include "messages/bank_watch.hpp"
#include "messages/daily.hpp"
#include "messages/differences.hpp"
#include "messages/hub.hpp"
#include "messages/office.hpp"
#include "messages/operating.hpp"
#include "messages/payments.hpp"
#include "messages/rails.hpp"
#include "messages/reading.hpp"
#include "messages/records.hpp"
#include "messages/supervision.hpp"

#include <caf/typed_actor.hpp>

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
    caf::replies_to<PlanWays>::with<WaysFound>, caf::replies_to<PreviewOrder>::with<OrderPreview>,
    caf::replies_to<TryOrders>::with<OrdersTried>, caf::replies_to<RecordNotice>::with<RecordsFound>,
    caf::replies_to<ReadInFlight>::with<InFlight>, caf::replies_to<ProveByStatement>::with<ActionAnswered>,
    caf::replies_to<TellFacts>::with<ActionAnswered>, caf::replies_to<FundByStatement>::with<Count>,
    caf::replies_to<ReportDifferences>::with<Count>>;

/// actors/rails/connector: exchanges messages with one bank.
using ConnectorActor = caf::typed_actor<caf::replies_to<SendPayment>::with<RailAnswer>,
                                        caf::replies_to<InquirePayment>::with<RailAnswer>>;

/// actors/rails/circuit_breaker: stands before a connector. Settlements and health talk to it, not to the
/// connector.
using RailActor = ConnectorActor::extend<caf::replies_to<AwaitRail>::with<RailAnswer>,
                                         caf::replies_to<ReadHealth>::with<HealthReport>>;

/// The same actor, for those who look after the connection.
using WatchedRailActor = caf::typed_actor<caf::replies_to<ReadRail>::with<RailStatus>,
                                          caf::replies_to<CheckRail>::with<RailAnswer>>;

/// actors/rails/bank_watch: knows the state of each connection to a bank, and records outages.
using BankWatchActor = caf::typed_actor<caf::replies_to<ReadConnectors>::with<ConnectorsFound>,
                                        caf::replies_to<CheckConnector>::with<ConnectorsFound>,
                                        caf::replies_to<HoldConnector>::with<ConnectorsFound>>;

/// actors/hub/hub_settlement: one for each settlement of the hub that is open or asked for. It takes the
/// notices of its participants, and closes it at the hub when enough of them have settled.
using HubSettlementActor = caf::typed_actor<caf::replies_to<SubmitHubNotice>::with<HubNoticeAnswered>,
                                            caf::replies_to<ReadHubCase>::with<HubCasesFound>>;

/// actors/hub/hub_desk: finds or starts the actor of a settlement, and looks for new ones at the hub.
using HubDeskActor = HubSettlementActor::extend<caf::replies_to<ListHubCases>::with<HubCasesFound>,
                                                caf::replies_to<ReadHealth>::with<HealthReport>>;

/// storage/hub/pg_hub: keeps what is known of the hub's settlements.
using HubBooksActor = caf::typed_actor<
    caf::replies_to<ReadHubCase>::with<HubCasesFound>, caf::replies_to<ListHubCases>::with<HubCasesFound>,
    caf::replies_to<KeepHubCase>::with<HubCaseKept>, caf::replies_to<KeepHubNotices>::with<HubNoticesKept>,
    caf::replies_to<KeepHubStep>::with<HubCaseKept>>;

/// storage/read/pg_reader: answers questions from the database, never from memory.
using ReaderActor = caf::typed_actor<
    caf::replies_to<ReadSettlement>::with<SettlementFound>,
    caf::replies_to<ListSettlements>::with<SettlementPage>, caf::replies_to<ReadTimeline>::with<EventPage>,
    caf::replies_to<ReadAccount>::with<AccountPage>, caf::replies_to<ListAccounts>::with<AccountPage>,
    caf::replies_to<ReadEntries>::with<EntryPage>, caf::replies_to<ListRecords>::with<RecordPage>,
    caf::replies_to<ReadEvents>::with<EventPage>, caf::replies_to<ReadLastEvent>::with<EventsCommitted>,
    caf::replies_to<ReadMoneyAtBanks>::with<MoneyAtBanks>,
    caf::replies_to<ReadPaymentToAsk>::with<SettlementFound>,
    caf::replies_to<ListIncidents>::with<IncidentPage>, caf::replies_to<SumSettlements>::with<GroupSums>,
    caf::replies_to<SumRecords>::with<GroupSums>, caf::replies_to<FindText>::with<FoundThings>,
    caf::replies_to<ReadShift>::with<ShiftReport>, caf::replies_to<ReadDay>::with<DayReport>,
    caf::replies_to<ReadStatement>::with<StatementFound>, caf::replies_to<ReadPayment>::with<PaymentPage>,
    caf::replies_to<ListPayments>::with<PaymentPage>, caf::replies_to<ListRefunds>::with<RefundPage>,
    caf::replies_to<ReadPaymentTimeline>::with<EventPage>, caf::replies_to<ReadWays>::with<WaysFound>,
    caf::replies_to<ListActivity>::with<ActivityPage>, caf::replies_to<ReadOverview>::with<Overview>,
    caf::replies_to<ReadBalances>::with<BalanceCourse>, caf::replies_to<ListAudit>::with<EventPage>,
    caf::replies_to<ReadLiquidity>::with<LiquidityFound>>;

/// storage/check/pg_keeper: checks the ledger, archives old holds and records when each job ran.
using KeeperActor =
    caf::typed_actor<caf::replies_to<CheckInvariants>::with<InvariantReport>,
                     caf::replies_to<ArchiveFinished>::with<Count>, caf::replies_to<KeepDays>::with<Count>,
                     caf::replies_to<ReadEnded>::with<WatchEnded>, caf::replies_to<KeepJob>::with<Count>,
                     caf::replies_to<ReadKeptJobs>::with<JobsReport>>;

/// actors/scheduler: runs the periodic jobs.
using SchedulerActor =
    caf::typed_actor<caf::replies_to<ReadJobs>::with<JobsReport>, caf::replies_to<RunJob>::with<JobsReport>,
                     caf::replies_to<ReadInvariants>::with<InvariantReport>>;

/// actors/health: gathers the state of all other actors.
using HealthActor = caf::typed_actor<caf::replies_to<ReadHealth>::with<HealthReport>>;

/// runtime/actor_tree: the root of the supervision.
using SupervisorActor = caf::typed_actor<caf::replies_to<ReadActors>::with<ActorsFound>,
                                         caf::replies_to<RestartActor>::with<ActorsFound>,
                                         caf::replies_to<KillActor>::with<ActorsFound>>;

/// An actor that wants to know about new events. The API needs this for its event streams.
using CommitListener = caf::typed_actor<caf::reacts_to<EventsCommitted>>;

}  // namespace settled
