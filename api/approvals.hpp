// The decision of an approver. Every route that approves or rejects comes here.
#pragma once
#include "api/front/front_context.hpp"

#include <functional>

namespace settled {

struct RecordDecided {
  RecordsFound found;
  std::string second_half = {};  // of a key that was approved. Only its digest has left the front.
};
/// Has the actor that owns this kind of record decide it, and then does what follows from an approval.
/// `compares`: an approval that can change what the statements match has them compared again.
void decide_record(const FrontContext& context, const RequesterPtr& asker, DecideRecord decision,
                   const std::function<void(const RecordDecided&)>& then, bool compares = true);

/// The intake passes it on to the ledger, and wakes the settlement.
void approve_action(const FrontContext& context, const RequesterPtr& asker, ApproveAction approval,
                    const std::function<void(const ActionAnswered&)>& then);

struct ApprovalVerdict {
  Caller caller;
  bool approves = true;
  std::string reason = {};  // of a rejection
  Digest code{};            // of a passkey; see DecideRecord
  // Of a payroll; see ChangeBulk.
  bool allow_repeat = false;
  std::optional<std::vector<BulkId>> repeat_of = {};
  SettlementId allow_matches_up_to = {};
  bool is_one_of_many = false;  // Then the caller has the statements compared again, once.
};
struct RequestDecided {
  std::vector<Refusal> refusals = {};  // empty: it is decided
  bool waits_on = false;               // It is a payroll, and needs one more approver.
  std::string second_half = {};
  std::vector<SettlementId> released = {};
  std::vector<ActionAnswered::Part> left_out = {};  // of a list: the payments that had changed
};
/// Decides a request of any kind. It is refused if it has changed since `request` was read.
void decide_request(const FrontContext& context, const RequesterPtr& asker, const WorkItem& request,
                    const ApprovalVerdict& verdict, const std::function<void(RequestDecided)>& then);

/// Runs `step(n, done)` for each n below `count`, and then `end`. Only a few steps are open at a time, so
/// that other clients' orders do not wait behind all of them. A step that gets no answer fails the request,
/// and does not call `done`. REQUIRES: a step calls `done` from the answer of an actor.
void in_turns(std::size_t count, std::function<void(std::size_t, std::function<void()>)> step,
              std::function<void()> end);

}  // namespace settled
