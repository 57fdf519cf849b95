// The work queue: all that waits for a person, as items of one form. An item is a view of something that is
// stored elsewhere, such as a break or a proposed record. It leaves the queue when that thing has ended.
// While a decision about it waits for approval, the request for approval stands in its place.
#pragma once
#include "domain/access/access.hpp"
#include "domain/settlements/action.hpp"
#include "domain/sums.hpp"

#include <span>

namespace settled {

/// In the order of the queue.
enum class WorkKind : std::uint8_t {
  alert,
  approval,
  review,
  doubt,
  match,
  open_break,
  statement,
  payout,   // it has failed, or has come back
  payroll,  // it is paused, or a draft
  notice,   // an alert that can wait
};

/// What one person can request for many items at once.
enum class WorkDecision : std::uint8_t { release, reject, executed, not_executed, clear, close, accept };
std::string_view to_string(WorkDecision decision);
std::optional<WorkDecision> work_decision_from(std::string_view text);

struct WorkKindRow {
  WorkKind kind;
  std::string_view name;
  Text plural;
  Role owner;
  Scope needs;  // to act on it
  std::vector<WorkDecision> decisions = {};
};
std::span<const WorkKindRow> work_kinds();
const WorkKindRow& row_of(WorkKind kind);
std::optional<WorkKind> work_kind_from(std::string_view text);

/// What an item of the kind `approval` has besides.
struct ApprovalRequest {
  ActionState state = ActionState::pending;
  std::string requested_by = {}, reason = {};
  /// The client that cannot approve it. It is empty for a payroll that its uploader may approve alone.
  std::string first_person = {};
  std::string decided_by = {};
  Micros decided_at = 0;
  /// Requests about items of one kind can be approved together. Nothing: it is approved by itself.
  std::optional<WorkKind> batch = {};
  std::string shown = {};
  Digest digest{};         // of all that the approver signs
  Digest stored_digest{};  // the same without `releases`, which the ledger does not store with the request
  std::vector<SettlementId> releases = {};  // of a false positive: the payments that only its match stops
  std::vector<Text> words = {};
};

struct WorkItem {
  WorkKind kind = WorkKind::alert;
  std::string id = {};
  std::string topic = {};  // tells items of one kind apart, such as the kind of a break
  Text title = {}, detail = {};
  std::string stored_detail = {};  // Text::stored. It replaces `detail`, and is read only if it is shown.
  Sums sums = {};
  Micros since = 0, deadline = 0;  // 0: not known, and none
  std::string subject = {};        // the id of the payment or the account that it is about
  std::string connector = {};
  std::string page = {};          // of the console, such as "breaks/brk_…"
  std::string_view runbook = {};  // a section of the runbook
  Role owner = row_of(kind).owner;
  Scope needs = row_of(kind).needs;
  Scope seen_with = Scope::operations_read;
  std::string only_for = {};  // the one client that can act on it; empty: all that have the scope
  std::span<const WorkDecision> decisions = row_of(kind).decisions;
  ApprovalRequest request = {};

  Text whole_detail() const;
  /// The items of the queue are sorted by this text, so it is also the cursor of a page.
  std::string place() const;
  bool is_seen_by(const Client& client) const { return client.scopes.has(seen_with); }
};

/// Returns the reason why this client cannot approve the request, or nothing if it can.
std::optional<Refusal> cannot_approve(const WorkItem& item, const Client& client);
/// Returns true if the item waits for this client, and not for a colleague.
bool is_task_of(const WorkItem& item, const Client& client);
/// Returns what this client can do with the item: approve, reject, withdraw, or the name of a WorkDecision.
std::vector<std::string_view> actions_on(const WorkItem& item, const Client& client);

/// The most items that one request or one signature can be about.
inline constexpr std::size_t batch_items_max = 1'000;
struct SignedItem {
  std::string id;
  Digest digest{};
};
/// Returns the text that one signature for many requests stands for.
std::string shown_batch(std::span<const SignedItem> items, const Sums& sums);
/// Returns true if `sums` has no more than `limit` in each currency.
bool is_within(const Sums& sums, const Sums& limit);

}  // namespace settled
