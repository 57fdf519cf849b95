// The questions that the database answers.
#pragma once
#include "messages/bank_watch.hpp"
#include "messages/books/daily.hpp"
#include "messages/office.hpp"
#include "messages/operating.hpp"
#include "messages/payments.hpp"
#include "messages/records.hpp"
#include "messages/transport/interface.hpp"

namespace settled {

/// storage/read/pg_reader: answers questions from the database, never from memory.
using ReaderActor = caf::typed_actor<
    caf::replies_to<ReadSettlement>::with<SettlementFound>,
    caf::replies_to<ListSettlements>::with<SettlementPage>, caf::replies_to<ReadTimeline>::with<EventPage>,
    caf::replies_to<ReadAccount>::with<AccountPage>, caf::replies_to<ListAccounts>::with<AccountPage>,
    caf::replies_to<ReadEntries>::with<EntryPage>, caf::replies_to<ListWorkItems>::with<WorkItemPage>,
    caf::replies_to<ReadEvents>::with<EventPage>, caf::replies_to<ReadLastEvent>::with<EventsCommitted>,
    caf::replies_to<ReadMoneyAtBanks>::with<MoneyAtBanks>,
    caf::replies_to<ReadPaymentToAsk>::with<SettlementFound>,
    caf::replies_to<ListIncidents>::with<IncidentPage>, caf::replies_to<SumSettlements>::with<GroupSums>,
    caf::replies_to<SumRecords>::with<GroupSums>, caf::replies_to<FindText>::with<FoundThings>,
    caf::replies_to<ReadShift>::with<ShiftReport>, caf::replies_to<ReadDay>::with<DayReport>,
    caf::replies_to<ReadStatement>::with<StatementFound>, caf::replies_to<ReadPayment>::with<PaymentPage>,
    caf::replies_to<ListPayments>::with<PaymentPage>, caf::replies_to<ListRefunds>::with<RefundPage>,
    caf::replies_to<ReadPaymentTimeline>::with<EventPage>, caf::replies_to<ReadRoutes>::with<RoutesFound>,
    caf::replies_to<ListActivity>::with<ActivityPage>, caf::replies_to<ReadOverview>::with<Overview>,
    caf::replies_to<ReadBalances>::with<BalanceCourse>, caf::replies_to<ListAudit>::with<EventPage>,
    caf::replies_to<ReadImpliedCurrency>::with<ImpliedCurrency>, caf::replies_to<ReadVolumes>::with<Volumes>,
    caf::replies_to<ReadLiquidity>::with<LiquidityFound>, caf::replies_to<SumPlayMoney>::with<GroupSums>>;

}  // namespace settled
