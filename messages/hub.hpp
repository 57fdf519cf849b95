// Messages about settlements of a payment scheme's hub. The API asks actors/hub/hub_supervisor, which knows
// the actor of each settlement. storage/hub/pg_hub keeps what they learn.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/hub/hub_settlement.hpp"
#include "messages/operating.hpp"
#include "messages/reading.hpp"
#include "messages/transport/interface.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace settled {

/// A participant says that it has settled. Answered with HubNoticeAnswered, once the notice is durable.
/// Refusals: not_found (the hub has no such settlement), hub_mismatch, idempotency_mismatch (the participant
/// has used the reference for another notice).
struct SubmitHubNotice {
  HubNotice notice;
};
struct HubNoticeAnswered {
  HubNotice notice;
  bool replayed = false;  // it was there already
  Refusal refusal = {};
  std::string receipt = {};  // signed: the same notice has the same one for ever
};

/// Asks for one settlement of the hub. Answered with HubCasesFound. Refusal: not_found.
struct ReadHubCase {
  std::int64_t settlement = 0;
};
/// Asks for a page of them, the newest first. Answered with HubCasesFound.
struct ListHubCases {
  bool only_open = false;
  std::int64_t before = 0;  // 0: from the newest on
  int limit = 50;
  ListFilter filter = {};
};
struct HubCasesFound {
  std::vector<HubCase> cases;
  std::int64_t next = 0;  // 0: there are no more
  HubPolicy policy = {};
  Refusal refusal = {};
};

// What actors/hub/hub_settlement has written down. Each is answered when it is durable.

/// The facts about a settlement, without its notices and steps; and the verdicts on notices that were
/// unverified. Answered with HubCaseKept.
struct KeepHubCase {
  HubCase facts;
  std::vector<HubNotice> judged;
};
struct HubCaseKept {};
/// New notices. Answered with HubNoticesKept: an answer for each of them, in their order.
struct KeepHubNotices {
  std::vector<HubNotice> notices;
};
struct HubNoticesKept {
  std::vector<HubNoticeAnswered> answers;
};
/// The intent to take a step, or the same step with its answer. Answered with HubCaseKept.
struct KeepHubStep {
  std::int64_t settlement = 0;
  HubStepTaken step;
};

/// actors/hub/hub_settlement: one for each settlement of the hub that is open or asked for. It takes the
/// notices of its participants, and closes it at the hub when enough of them have settled.
using HubSettlementActor = caf::typed_actor<caf::replies_to<SubmitHubNotice>::with<HubNoticeAnswered>,
                                            caf::replies_to<ReadHubCase>::with<HubCasesFound>>;

/// actors/hub/hub_supervisor: finds or starts the actor of a settlement, and looks for new ones at the hub.
using HubSupervisorActor = Extended<HubSettlementActor, caf::replies_to<ListHubCases>::with<HubCasesFound>,
                                    caf::replies_to<ReadHealth>::with<HealthReport>>;

/// storage/hub/pg_hub: keeps what is known of the hub's settlements.
using HubBooksActor = caf::typed_actor<
    caf::replies_to<ReadHubCase>::with<HubCasesFound>, caf::replies_to<ListHubCases>::with<HubCasesFound>,
    caf::replies_to<KeepHubCase>::with<HubCaseKept>, caf::replies_to<KeepHubNotices>::with<HubNoticesKept>,
    caf::replies_to<KeepHubStep>::with<HubCaseKept>>;

}  // namespace settled
