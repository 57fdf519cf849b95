// Messages about settlements of a payment scheme's hub. The API asks actors/hub/hub_desk, which knows the
// actor of each settlement. storage/hub/pg_hub keeps what they learn.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/hub/hub_settlement.hpp"
#include "messages/local.hpp"
#include "messages/reading.hpp"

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

/// Adds an event about something that is not in the ledger. Sent to ledger/commit/ledger_writer. Answered
/// with EventNoted.
struct NoteEvent {
  std::string kind;     // "hub.settled"
  std::string payload;  // a JSON object
  /// A notice that contradicts an earlier one with the same reference. It opens a break.
  std::optional<HubNotice> conflict = {};
  Caller caller = {};  // none: the runtime
  /// A bank's file, or lines in it, that cannot be used. Each fault opens a break.
  struct FaultyFile {
    BankFileId id;
    std::string connector, bank;
    std::vector<std::string> faults;
  };
  std::optional<FaultyFile> faulty_file = {};
};
struct EventNoted {};

}  // namespace settled
