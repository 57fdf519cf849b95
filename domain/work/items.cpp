#include "domain/work/items.hpp"

#include "domain/access/access_key.hpp"
#include "domain/access/identity.hpp"
#include "domain/access/team.hpp"
#include "domain/books/journal_entry.hpp"
#include "domain/books/own_account.hpp"
#include "domain/books/own_transfer.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/merchants/new_merchant.hpp"
#include "domain/nettings/netting_decision.hpp"
#include "domain/reconciliation/reconciliation_records.hpp"
#include "domain/records/decisions.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/recovery/recovery_records.hpp"
#include "domain/rules/funding.hpp"
#include "domain/work/approval_id.hpp"
#include "text/catalogue/house/work.hpp"
#include "text/catalogue/office.hpp"
#include "text/encoding/hex.hpp"

#include <map>

namespace settled {
namespace {
/// Returns null if the catalogue has no such title.
const Phrase* title_phrase(std::string_view topic) {
  static const auto titles = [] {
    constexpr std::string_view start = "title_of_";
    std::map<std::string_view, const Phrase*> all;
    for (const Phrase& phrase : work_catalogue)
      if (phrase.id.starts_with(start)) all.emplace(phrase.id.substr(start.size()), &phrase);
    return all;
  }();
  const auto found = titles.find(topic);
  return found == titles.end() ? nullptr : found->second;
}

JsonValue value_in(const Record& version) { return json_value_from(version.value).value_or(JsonValue{}); }

std::string name_of_invited(const JsonValue& invitation, const Records& records, Micros at) {
  if (const JsonValue* new_client = invitation.member("new_client")) return text_of(*new_client, "name");
  const auto id = text_of(invitation, "client");
  const Record* client = records.in_force(client_type.name, id, at);
  const auto name = client ? text_of(value_in(*client), "name") : "";
  return name.empty() ? id : name;
}

/// The names of many records are ids, so their titles take the name from the value.
Text what_it_is_about(const Record& version, const JsonValue& value, const Records& records,
                      const NameOfId& name_of) {
  const std::string& kind = version.kind;
  if (kind == namesake_type.name)
    return say_work("work_is_not", text_of(value, "name"), text_of(value, "party"),
                    text_of(value, "listed_name"));
  if (kind == break_closing_type.name) return title_of_break(text_of(value, "kind"));
  if (kind == journal_entry_type.name) return verbatim(version.reason);
  if (kind == invitation_type.name) return verbatim(name_of_invited(value, records, version.at));
  if (const auto run = kind == netting_decision_type.name ? JournalId::from(version.name) : std::nullopt)
    return verbatim(rfc3339(time_of_id(run->uuid)).substr(0, 10));
  if (kind == freeze_type.name) {
    const Freeze freeze = freeze_from(records.history(kind, version.name).front());
    return verbatim(freeze.is_of_all()
                        ? version.name
                        : name_of(freeze.account ? freeze.account.text() : freeze.customer.text()));
  }
  static const std::map<std::string_view, std::string_view> naming_members{
      {statement_acceptance_type.name, "file_name"},
      {statement_retraction_type.name, "file_name"},
      {key_type.name, "client"},
      {identity_type.name, "client"},
      {new_merchant_type.name, "name"},
      {funding_type.name, "account"},
      {hand_match_type.name, "account"},
      {own_arrival_type.name, "account"}};
  if (const auto member = naming_members.find(kind); member != naming_members.end() && !version.removed())
    return verbatim(name_of(text_of(value, member->second)));
  return verbatim(name_of(version.name));
}

Money amount_of(const Record& version, const JsonValue& value) {
  if (version.kind == journal_entry_type.name && !version.removed()) {
    const JournalEntry entry = journal_entry_from(version);
    return {entry.debits(), entry.currency};
  }
  const auto currency = currency_from(text_of(value, "currency"));
  const auto minor = currency ? parse_amount(text_of(value, "amount"), *currency) : currency.refusal();
  return minor ? Money{*minor, *currency} : Money{};
}

std::optional<WorkKind> batch_of(const Record& version) {
  if (version.removed()) return std::nullopt;
  if (version.kind == namesake_type.name) return WorkKind::match;
  if (version.kind == break_closing_type.name) return WorkKind::open_break;
  if (version.kind == statement_acceptance_type.name) return WorkKind::statement;
  return std::nullopt;
}

Text title_of_action(const OperatorAction& action, const Text& payments) {
  switch (action.kind) {
    case ActionKind::resolve:
      return action.verdict == "executed" ? say_work("work_paid", payments)
                                          : say_work("work_not_paid", payments);
    case ActionKind::compensate:
      return say_work("work_compensate", payments);
    case ActionKind::recall:
      return say_work("work_recall", payments);
    case ActionKind::decide:
      return action.verdict == "reject" ? say_work("work_reject", payments)
                                        : say_work("work_release", payments);
  }
  return {};
}

/// The file's digest does not cover what was typed afterwards, so the approver must read it.
std::vector<Text> words_of_payroll(const BulkJob& job) {
  std::vector words{say_work("work_payroll_detail", job.payments())};
  for (const auto& [row, edit] : job.choices.edits) {
    std::string cells;
    for (const auto& [field, typed] : edit)
      cells.append(cells.empty() ? "" : ", ").append(field).append(" = ").append(typed);
    words.push_back(edit.empty() ? say_office("row_dropped", row) : say_office("row_corrected", row, cells));
  }
  if (job.choices.pay_at != 0)
    words.push_back(say_office("paid_from", rfc3339(job.choices.pay_at).substr(0, 16)));
  return words;
}

struct AlertOwner {
  ConcernKind kind;
  Role role;
  std::string_view page;  // of the console, where it is put right
};
/// Any other alert belongs to the operators, and is about the server.
constexpr AlertOwner alert_owners[] = {
    {ConcernKind::shortfall, Role::accounting, "cover"},
    {ConcernKind::no_cover, Role::accounting, "cover"},
    {ConcernKind::funded_by_hand, Role::accounting, "cover"},
    {ConcernKind::suspense, Role::accounting, "entries"},
    {ConcernKind::no_statement, Role::accounting, "statements"},
    {ConcernKind::screening, Role::compliance, "screening"},
    {ConcernKind::no_list, Role::compliance, "screening"},
    {ConcernKind::connector, Role::operating, "banks"},
    {ConcernKind::renewal, Role::operating, "connectors"},
    {ConcernKind::netting, Role::operating, "netting"},
    {ConcernKind::merchant_overdue, Role::operating, "merchants"},
    {ConcernKind::merchant_waits, Role::operating, "merchants"},
    {ConcernKind::hub, Role::operating, "hub"},
    {ConcernKind::calendar, Role::operating, "holidays"},
    {ConcernKind::restore_hold, Role::operating, "breaks"},
    {ConcernKind::lost_transfers, Role::operating, "breaks"},
};

bool counts_other_items(const Concern& concern) {
  using K = ConcernKind;
  constexpr std::array counting{K::signatures,  K::in_doubt,   K::stuck_money,
                                K::grave_break, K::open_break, K::dead_letters};
  return std::ranges::count(counting, concern.kind) > 0 ||
         (concern.kind == K::screening && concern.subject == "wallets");
}
}  // namespace

Sums sum_of(Money amount) { return amount.minor == 0 ? Sums{} : Sums{{{amount.currency, amount.minor, 1}}}; }

Text title_of_break(std::string_view kind) {
  const Phrase* phrase = title_phrase("a_break_" + std::string(kind));
  return phrase ? Text(*phrase, {}) : verbatim(std::string(kind));
}

WorkItem item_of_record(const Record& version, const Records& records, const NameOfId& name_of) {
  const auto value = value_in(version);
  const Phrase* phrase = title_phrase(version.kind);
  ensure(phrase != nullptr, "each kind of record has its title");
  Text title(*phrase, {what_it_is_about(version, value, records, name_of)});
  // These end by their removal, and their titles say so.
  const bool is_a_stop = version.kind == freeze_type.name || version.kind == netting_hold_type.name ||
                         version.kind == merchant_hold_type.name;
  const auto id = approval_of_record(version.kind, version.name);
  const bool waits = version.state == RecordState::proposed;
  const auto ending = version.state == RecordState::rejected ? ActionState::rejected : ActionState::approved;
  const auto versions = records.history(version.kind, version.name);
  const Record& proposal = waits ? version : versions[versions.size() - 2];
  return {.kind = WorkKind::approval,
          .id = id,
          .topic = version.kind,
          .title =
              version.removed() && !is_a_stop ? say_work("work_removal", std::move(title)) : std::move(title),
          .detail = verbatim(version.reason),
          .sums = sum_of(amount_of(version, value)),
          .since = proposal.at,
          .page = "signatures/" + percent_encoded(id),
          .seen_with = Scope::settings_read,
          .request = {.state = waits ? ActionState::pending : ending,
                      .requested_by = proposal.changed_by,
                      .reason = proposal.reason,
                      .first_person = proposal.changed_by,
                      .decided_by = version.approved_by,
                      .decided_at = waits ? 0 : version.at,
                      .batch = batch_of(version),
                      .shown = shown_text(proposal, records)}};
}

WorkItem item_of_action(const OperatorAction& action, const Text& payments, bool is_own_transfer) {
  std::optional<WorkKind> batch;
  if (action.settlement && action.kind == ActionKind::resolve) batch = WorkKind::doubt;
  if (action.kind == ActionKind::decide && !is_own_transfer) batch = WorkKind::review;
  return {.kind = WorkKind::approval,
          .id = action.id.text(),
          .topic = std::string(to_string(action.kind)),
          .title = title_of_action(action, payments),
          .detail = verbatim(action.reason),
          .sums = action.totals,
          .since = action.requested_at,
          .subject = action.settlement ? action.settlement.text() : "",
          .page = "signatures/" + action.id.text(),
          .request = {.state = action.state,
                      .requested_by = action.requested_by,
                      .reason = action.reason,
                      .first_person = action.requested_by,
                      .decided_by = action.approved_by,
                      .decided_at = action.approved_at,
                      .batch = batch,
                      .shown = action.shown,
                      .digest = action.digest,
                      .stored_digest = action.digest}};
}

std::optional<WorkItem> item_of_payroll(const BulkJob& job, const Records& records,
                                        const std::string& participant, std::int64_t alone_max) {
  const bool is_submitted = job.state == BulkState::CHECKED, is_draft = job.state == BulkState::DRAFT;
  const bool of_team = !participant.empty();
  // A team with dual approval signs first, and then the institution.
  if (is_submitted &&
      of_team != lacks_own_signature(records, job.uploaded_for, job.uploaded_by, job.first_person))
    return std::nullopt;
  if (is_draft && job.uploaded_for != participant) return std::nullopt;
  WorkItem item{.kind = is_submitted ? WorkKind::approval : WorkKind::payroll,
                .id = job.id.text(),
                .topic = "payroll",
                .title = say_work("work_payroll", job.file_name),
                .detail = is_submitted ? say_work("work_payroll_detail", job.payments())
                          : is_draft   ? say_work("work_payroll_draft")
                                       : say_work("work_payroll_paused"),
                .sums = sum_of(job.needed()),
                .since = job.uploaded_at,
                .subject = job.account.text(),
                .page = "files/" + job.id.text(),
                .seen_with = Scope::transfers_read,
                .only_for = is_draft ? job.uploaded_by : ""};
  if (of_team && !is_submitted) item.needs = Scope::transfers_write;
  if (!is_submitted) return item;
  const std::string barred = job.needed().minor > alone_max ? job.first_person : "";
  item.request = {.requested_by = job.uploaded_by,
                  .first_person = of_team ? job.uploaded_by : barred,
                  .shown = "pay the file whose SHA-256 is " + hex_of(job.digest),
                  .digest = job.digest,
                  .stored_digest = job.digest,
                  .words = words_of_payroll(job)};
  return item;
}

std::optional<WorkItem> item_of_alert(const Concern& concern) {
  if (counts_other_items(concern)) return std::nullopt;
  const ConcernRow& row = row_of(concern.kind);
  WorkItem item{.kind = concern.needs_a_person() ? WorkKind::alert : WorkKind::notice,
                .id = "alert_" + stable_hash_text(std::string(row.name) + ' ' + concern.subject),
                .topic = std::string(row.name),
                .title = row.title,
                .detail = and_also(concern.cause, row.remedy),
                .since = concern.since,
                .page = "books",
                .runbook = row.section};
  for (const Money& sum : concern.sums) item.sums.add({sum.currency, sum.minor, 1});
  const auto* owner = std::ranges::find(alert_owners, concern.kind, &AlertOwner::kind);
  if (owner == std::end(alert_owners)) return item;
  // Its page has the buttons, so it needs no remedy, which may name a command.
  item.detail = concern.cause;
  item.page = owner->page;
  item.owner = owner->role;
  if (item.owner == Role::accounting) item.needs = Scope::reconciliation_write;
  if (item.owner == Role::compliance) item.needs = Scope::compliance_write;
  return item;
}

}  // namespace settled
