#include "domain/work/work_item.hpp"

#include "text/catalogue/house/work.hpp"
#include "text/encoding/hex.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::array<std::string_view, 7> decision_names{"release", "reject", "executed", "not_executed",
                                                         "clear",   "close",  "accept"};
}  // namespace

std::string_view to_string(WorkDecision decision) {
  return decision_names.at(static_cast<std::size_t>(decision));
}
std::optional<WorkDecision> work_decision_from(std::string_view text) {
  return named<WorkDecision>(decision_names, text);
}

std::span<const WorkKindRow> work_kinds() {
  using K = WorkKind;
  using D = WorkDecision;
  static const std::vector<WorkKindRow> rows{
      {K::alert, "alert", say_work("work_kind_alert"), Role::operating, Scope::operations_write},
      {K::approval, "approval", say_work("work_kind_approval"), Role::approver, Scope::approve},
      {K::review,
       "review",
       say_work("work_kind_review"),
       Role::compliance,
       Scope::compliance_write,
       {D::release, D::reject}},
      {K::doubt,
       "doubt",
       say_work("work_kind_doubt"),
       Role::operating,
       Scope::operations_write,
       {D::executed, D::not_executed}},
      {K::match, "match", say_work("work_kind_match"), Role::compliance, Scope::compliance_write, {D::clear}},
      {K::open_break,
       "break",
       say_work("work_kind_break"),
       Role::accounting,
       Scope::reconciliation_write,
       {D::close}},
      {K::statement,
       "statement",
       say_work("work_kind_statement"),
       Role::accounting,
       Scope::reconciliation_write,
       {D::accept}},
      {K::payout, "payout", say_work("work_kind_payout"), Role::operating, Scope::transfers_write},
      {K::payroll, "payroll", say_work("work_kind_payroll"), Role::payroll, Scope::payroll_write},
      {K::notice, "notice", say_work("work_kind_notice"), Role::operating, Scope::operations_write},
  };
  return rows;
}

const WorkKindRow& row_of(WorkKind kind) { return work_kinds()[static_cast<std::size_t>(kind)]; }

std::optional<WorkKind> work_kind_from(std::string_view text) {
  const auto rows = work_kinds();
  const auto row = std::ranges::find(rows, text, &WorkKindRow::name);
  return row == rows.end() ? std::nullopt : std::optional(row->kind);
}

Text WorkItem::whole_detail() const {
  return stored_detail.empty() ? detail : Text::from_stored(stored_detail).value_or(detail);
}

std::string WorkItem::place() const {
  constexpr std::size_t time_digits = 18;
  const auto time = std::to_string(since);
  return static_cast<char>('a' + static_cast<int>(kind)) + std::string(time_digits - time.size(), '0') +
         time + subject + stable_hash_text(id);
}

std::optional<Refusal> cannot_approve(const WorkItem& item, const Client& client) {
  if (item.request.state != ActionState::pending)
    return Refusal{Errc::already_resolved, "", say_work("work_request_ended", item.id)};
  if (!client.person || !client.scopes.has(Scope::approve))
    return Refusal{Errc::forbidden, "", say_work("work_not_yours", client.id)};
  if (item.request.first_person.empty()) return std::nullopt;
  return cannot_be_second(client.acting, item.request.first_person, item.since);
}

bool is_task_of(const WorkItem& item, const Client& client) {
  if (!item.is_seen_by(client)) return false;
  if (item.kind == WorkKind::approval) return !cannot_approve(item, client);
  return client.scopes.has(item.needs) && (item.only_for.empty() || item.only_for == client.id) &&
         (client.person || item.decisions.empty());
}

std::vector<std::string_view> actions_on(const WorkItem& item, const Client& client) {
  std::vector<std::string_view> actions;
  const bool is_task = is_task_of(item, client);
  if (item.kind != WorkKind::approval) {
    if (is_task)
      for (const WorkDecision decision : item.decisions) actions.push_back(to_string(decision));
    return actions;
  }
  if (item.request.state != ActionState::pending || !client.person) return actions;
  if (is_task) actions.emplace_back("approve");
  if (item.request.requested_by == client.id)
    actions.emplace_back("withdraw");
  else if (client.scopes.has(Scope::approve))
    actions.emplace_back("reject");
  return actions;
}

std::string shown_batch(std::span<const SignedItem> items, const Sums& sums) {
  auto amounts = sums.amounts;
  std::ranges::sort(amounts, {}, [](const Sum& one) { return one.currency.code(); });
  std::string text =
      "approve " + std::to_string(items.size()) + (items.size() == 1 ? " request" : " requests");
  for (const Sum& sum : amounts) text += '\n' + format_for_people(sum.minor, sum.currency);
  for (const SignedItem& item : items) text += '\n' + item.id + ' ' + hex_of(item.digest);
  return text;
}

bool is_within(const Sums& sums, const Sums& limit) {
  return std::ranges::all_of(sums.amounts, [&](const Sum& sum) {
    const auto most = std::ranges::find(limit.amounts, sum.currency, &Sum::currency);
    return most != limit.amounts.end() && sum.minor <= most->minor;
  });
}

}  // namespace settled
