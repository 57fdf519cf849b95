#include "api/approvals.hpp"

#include "api/compare_again.hpp"
#include "domain/access/access_key.hpp"
#include "domain/access/mandate.hpp"
#include "domain/books/journal_entry.hpp"
#include "domain/books/own_account.hpp"
#include "domain/books/own_transfer.hpp"
#include "domain/rails/connector_record.hpp"
#include "domain/reconciliation/reconciliation_records.hpp"
#include "domain/records/decisions.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/recovery/recovery_records.hpp"
#include "domain/rules/rule_records.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/work/approval_id.hpp"
#include "security/access_key.hpp"
#include "security/digest.hpp"

namespace settled {
namespace {
using OnRecordDecided = std::function<void(const RecordDecided&)>;
using OnRequestDecided = std::function<void(RequestDecided)>;

/// Empty if the closing of a break may concern other accounts too, as the tries of a payment do.
std::vector<AccountId> accounts_posted_by(const Record& closing) {
  const auto value = json_value_from(closing.value).value_or(JsonValue{});
  std::vector<AccountId> accounts;
  if (value.member("settlement")) return accounts;
  for (const char* side : {"debit", "credit"})
    if (const auto account = AccountId::from(text_of(value, side))) accounts.push_back(*account);
  return accounts;
}

/// An accepted file can end doubts, and the booking of a break is matched with its line.
std::optional<Reconcile> comparison_after(const Record& approved) {
  const auto is = [&](const RecordType& type) { return approved.kind == type.name; };
  if (is(statement_acceptance_type))
    return Reconcile{.of_file = StatementFileId::from(approved.name).value_or({})};
  if (is(break_closing_type)) return Reconcile{.among = accounts_posted_by(approved)};
  if (is(statement_retraction_type) || is(journal_entry_type) || is(own_arrival_type)) return Reconcile{};
  return std::nullopt;
}

/// If the notice does not get to the hub, the same one can be sent again, and then needs no approval.
void send_approved_notice(const FrontContext& context, const RequesterPtr& asker, const Record& notice,
                          const RecordDecided& decided, const OnRecordDecided& then) {
  context.ask<HubNoticeAnswered>(&FrontActors::hub, SubmitHubNotice{notice_from(notice)}, asker,
                                 [=](Requester& same, const HubNoticeAnswered& answered) {
                                   if (answered.refusal.code != Errc::ok)
                                     return same.decline(answered.refusal);
                                   then(decided);
                                 });
}

/// The answer waits, so that the next order finds the connector. The approval holds without it.
void await_connectors(const FrontContext& context, const RequesterPtr& asker, const RecordDecided& decided,
                      const OnRecordDecided& then) {
  context.ask_besides<ManagerAnswer>(&FrontActors::connector_manager, FollowRecords{}, asker,
                                     [=](Requester&, const ManagerAnswer*) { then(decided); });
}

RequestDecided decided_as(const ActionAnswered& answered) {
  if (answered.refusal.code != Errc::ok) return {{answered.refusal}};
  RequestDecided decided;
  std::ranges::copy_if(answered.parts, std::back_inserter(decided.left_out),
                       [](const ActionAnswered::Part& part) { return part.refusal.code != Errc::ok; });
  return decided;
}

/// A payment that is not released here stays in review, where the work queue shows it.
void release_payments(const FrontContext& context, const RequesterPtr& asker, const ApproveAction& release,
                      const std::vector<SettlementId>& payments, const OnRequestDecided& then) {
  const auto decided = std::make_shared<RequestDecided>();
  const auto release_one = [=](std::size_t n, const std::function<void()>& done) {
    ApproveAction one = release;
    one.settlement = payments[n];
    approve_action(context, asker, std::move(one), [=](const ActionAnswered& answered) {
      if (answered.refusal.code == Errc::ok) decided->released.push_back(answered.settlement->id);
      done();
    });
  };
  in_turns(payments.size(), release_one, [=] { then(std::move(*decided)); });
}

void decide_payroll(const FrontContext& context, const RequesterPtr& asker, BulkId id, const Digest& digest,
                    const ApprovalVerdict& verdict, const OnRequestDecided& then) {
  const ChangeBulk change{.job = id,
                          .step = verdict.approves ? BulkStep::approve : BulkStep::stop,
                          .caller = verdict.caller,
                          .digest = digest,
                          .allow_repeat = verdict.allow_repeat,
                          .repeat_of = verdict.repeat_of,
                          .allow_matches_up_to = verdict.allow_matches_up_to,
                          .note = verbatim(verdict.reason)};
  context.ask<BulkFound>(
      &FrontActors::bulk, change, asker,
      [then](Requester&, const BulkFound& found) {
        then({.refusals = found.refusals,
              .waits_on = found.found && found.found->job.state == BulkState::CHECKED});
      },
      &FrontLimits::job_max);
}

struct Turns : std::enable_shared_from_this<Turns> {
  void begin_next() {
    step(begun++, [self = shared_from_this()] {
      if (++self->ended == self->count) return self->end();
      if (self->begun < self->count) self->begin_next();
    });
  }

  std::size_t count = 0, begun = 0, ended = 0;
  std::function<void(std::size_t, std::function<void()>)> step;
  std::function<void()> end;
};
}  // namespace

void decide_record(const FrontContext& context, const RequesterPtr& asker, DecideRecord decision,
                   const OnRecordDecided& then, bool compares) {
  const bool approves = decision.approve;
  const auto half = approves && decision.kind == key_type.name ? make_second_half() : "";
  if (!half.empty()) decision.second_half = sha256(half);
  const auto follow = [=, kind = decision.kind, name = decision.name](Requester&, RecordsFound& found) {
    const bool is_approved = approves && found.refusals.empty();
    const RecordDecided decided{std::move(found), is_approved ? half : ""};
    if (!is_approved) return then(decided);
    if (kind == connector_record_type.name) return await_connectors(context, asker, decided, then);
    if (kind == notice_type.name)
      return send_approved_notice(context, asker, decided.found.records.history(kind, name).back(), decided,
                                  then);
    if (const auto versions = decided.found.records.history(kind, name); compares && !versions.empty())
      if (auto what = comparison_after(versions.back())) compare_again(context, std::move(*what));
    then(decided);
  };
  if (approves && decision.kind == hand_match_type.name)
    return context.ask<RecordsFound>(&FrontActors::reconciler, std::move(decision), asker, follow,
                                     &FrontLimits::statement_max);
  // The intake judges each order by the rules, so it must learn of their changes. It also answers those who
  // wait for a transfer that a recovery pays.
  if (is_rule(decision.kind) || is_decided_by_recovery(decision.kind))
    return context.ask<RecordsFound>(&FrontActors::intake, std::move(decision), asker, follow);
  context.ask<RecordsFound>(&FrontActors::ledger, std::move(decision), asker, follow);
}

void approve_action(const FrontContext& context, const RequesterPtr& asker, ApproveAction approval,
                    const std::function<void(const ActionAnswered&)>& then) {
  context.ask<ActionAnswered>(
      &FrontActors::intake, std::move(approval), asker,
      [context, then](Requester&, const ActionAnswered& answered) {
        // The statements may show it already.
        if (answered.refusal.code == Errc::ok && is_own_transfer(answered.settlement->order))
          compare_soon(context, both_sides_of({answered.settlement}));
        then(answered);
      });
}

void decide_request(const FrontContext& context, const RequesterPtr& asker, const WorkItem& request,
                    const ApprovalVerdict& verdict, const OnRequestDecided& then) {
  const ApprovalId id = ApprovalId::from(request.id).value();
  const Digest& digest = request.request.stored_digest;
  const auto tell = [then](const ActionAnswered& answered) { then(decided_as(answered)); };
  if (id.payroll) return decide_payroll(context, asker, id.payroll, digest, verdict, then);
  if (id.action && !verdict.approves)
    return context.ask<ActionAnswered>(
        &FrontActors::ledger, RejectAction{verdict.caller, id.action, verdict.reason}, asker,
        [tell](Requester&, const ActionAnswered& answered) { tell(answered); });
  if (id.action || id.payment)
    return approve_action(context, asker, {verdict.caller, id.action, id.payment, digest, verdict.reason},
                          tell);

  const ApproveAction release{.caller = verdict.caller, .cleared_match = id.name};
  const auto payments = verdict.approves ? request.request.releases : std::vector<SettlementId>();
  decide_record(
      context, asker,
      {verdict.caller, id.kind, id.name, verdict.approves, digest, verdict.reason, {}, verdict.code},
      [=](const RecordDecided& decided) {
        if (!decided.found.refusals.empty() || payments.empty())
          return then({.refusals = decided.found.refusals, .second_half = decided.second_half});
        release_payments(context, asker, release, payments, then);
      },
      !verdict.is_one_of_many);
}

void in_turns(std::size_t count, std::function<void(std::size_t, std::function<void()>)> step,
              std::function<void()> end) {
  constexpr std::size_t open_max = 32;
  if (count == 0) return end();
  const auto turns = std::make_shared<Turns>();
  turns->count = count;
  turns->step = std::move(step);
  turns->end = std::move(end);
  while (turns->begun < std::min(count, open_max)) turns->begin_next();
}

}  // namespace settled
