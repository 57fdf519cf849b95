#include "http/resources/operating/work_lists.hpp"

#include "http/call.hpp"
#include "http/json/sums.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/requests.hpp"

#include <algorithm>

namespace settled {
namespace {
std::string state_of(Call& call, const Query& query, const std::vector<std::string_view>& states) {
  if (states.empty()) return {};
  const auto& asked = query["state"];
  if (asked.empty()) return std::string(states.front());
  if (asked == "all") return {};
  if (std::find(states.begin(), states.end(), asked) == states.end()) {
    std::string allowed;
    for (const auto state : states) allowed.append(state).append(", ");
    call.errors.push_back(not_allowed("state", asked, verbatim(allowed + "all")));
  }
  return asked;
}

/// The filters that this list has. `paged`: also a limit and a cursor.
std::optional<ListWorkItems> read_filters(Call& call, const WorkList& list, bool paged) {
  std::vector<std::string_view> known;
  if (paged) known = {"limit", "cursor"};
  if (!list.states.empty()) known.emplace_back("state");
  if (list.by_settlement) known.emplace_back("settlement");
  if (list.by_account) known.emplace_back("account");
  if (list.by_connector) known.insert(known.end(), {"connector", "bank"});
  const auto query = query_of(call, known);
  if (!query) return std::nullopt;
  ListWorkItems question;
  question.kind = list.kind;
  question.state = state_of(call, *query, list.states);
  question.subject = id_in_query<SettlementId>(call, *query, "settlement", say_request("settlement_id"));
  const auto account = id_in_query<AccountId>(call, *query, "account", say_request("account_id"));
  if (account && question.subject)
    call.errors.push_back(not_allowed("account", (*query)["account"], say_request("settlement_or_account")));
  question.by_account = static_cast<bool>(account);
  if (account) question.subject = account;
  question.connector = (*query)["connector"];
  question.bank = bank_filter(call, *query, "bank");
  question.limit = std::min(limit_of(call, *query), list.limit_max);
  question.before = cursor_of(call, *query);
  return question;
}

const WorkList locks{.kind = RecordKind::fund_locks,
                     .states = {"held", "posted", "released", "expired"},
                     .by_account = true,
                     .by_connector = true,
                     .narrower = say_request("settlement_or_held")};
const WorkList unknowns{.kind = RecordKind::unknowns, .by_connector = true};
const WorkList held{.kind = RecordKind::held_orders, .by_connector = true};
const WorkList compensations{.kind = RecordKind::compensations};

template <const WorkList& list>
Task items(Call& call) {
  return list_records(call, list);
}
template <const WorkList& list>
Task sums(Call& call) {
  return sum_records(call, list);
}
}  // namespace

Task list_records(Call& call, const WorkList& list) {
  auto question = read_filters(call, list, true);
  if (!question) return {};
  return search<WorkItemPage>(
      std::move(*question),
      [](PendingRequest& asker, const WorkItemPage& page) {
        answer_page(asker, page.items, page.next, stored_shape);
      },
      list.narrower);
}

Task sum_records(Call& call, const WorkList& list) {
  auto question = read_filters(call, list, false);
  if (!question) return {};
  return search<GroupSums>(
      SumRecords{std::move(*question)},
      [](PendingRequest& asker, const GroupSums& sums) { answer_with(asker, 200, group_sums_shape, sums); },
      list.narrower);
}

Resource work_list_resource() {
  return {.schemas = R"json({
"FundLock": {"type": "object", "required": ["settlement", "state", "amount", "currency", "placed_at", "why"], "properties": {
  "settlement": {"type": "string"}, "state": {"enum": ["held", "posted", "released", "expired"]},
  "obligation_id": {"type": "string"}, "from_bank": {"$ref": "#/components/schemas/Bic"}, "to_bank": {"$ref": "#/components/schemas/Bic"}, "priority": {"$ref": "#/components/schemas/Priority"},
  "status": {"$ref": "#/components/schemas/Status"}, "connector": {"type": "string"},
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "debit_account": {"type": "string"}, "credit_account": {"type": "string"},
  "placed_at": {"$ref": "#/components/schemas/Time"}, "ended_at": {"$ref": "#/components/schemas/Time"},
  "expires_at": {"$ref": "#/components/schemas/Time", "description": "While nothing has left; null otherwise."},
  "why": {"type": "string", "description": "What the hold waits for, in words."}}},
"Unknown": {"type": "object", "required": ["settlement", "kind", "amount", "currency", "owner", "since", "age_s"], "properties": {
  "settlement": {"type": "string"}, "kind": {"enum": ["doubt", "in_process"], "description": "in_process: the bank has accepted it and not ended it."},
  "obligation_id": {"type": "string"}, "from_bank": {"$ref": "#/components/schemas/Bic"}, "to_bank": {"$ref": "#/components/schemas/Bic"}, "priority": {"$ref": "#/components/schemas/Priority"},
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "owner": {"type": "string", "description": "The connector that asks its bank."}, "reference": {"type": "string"},
  "attempts": {"type": "integer"}, "outcome": {"type": ["string", "null"]}, "unknown_since": {"$ref": "#/components/schemas/Time", "description": "Of a doubt."},
  "since": {"$ref": "#/components/schemas/Time", "description": "Of a doubt its begin, else when it was last sent."},
  "age_s": {"type": "integer"}, "break": {"type": ["string", "null"]}, "action": {"type": ["string", "null"], "description": "What waits for approval."},
  "approval": {"type": ["string", "null"], "description": "The request in /api/v1/approval-requests for which it waits."}}},
"HeldOrder": {"type": "object", "required": ["settlement", "why"], "properties": {
  "settlement": {"type": "string"}, "kind": {"type": "string"}, "connector": {"type": "string"}, "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "obligation_id": {"type": "string"},
  "from_bank": {"type": "string", "description": "The payer's bank; of a transfer the payer's number, of a payment the payer's operator."},
  "to_bank": {"type": "string", "description": "The same of the payee."},
  "payer_msisdn": {"type": ["string", "null"], "description": "Of a payment over operators."}, "payee_msisdn": {"type": ["string", "null"]},
  "priority": {"$ref": "#/components/schemas/Priority"},
  "metadata": {"type": "string", "description": "The order's own, as JSON text."},
  "beneficiary": {"type": ["string", "null"], "description": "The name that a payout goes to."},
  "why": {"type": "string", "description": "The sentences of all its reasons, such as the entry of a list that matched."},
  "reasons": {"type": ["array", "null"], "items": {"$ref": "#/components/schemas/Reason"}},
  "created_at": {"$ref": "#/components/schemas/Time"},
  "expires_at": {"$ref": "#/components/schemas/Time", "description": "A payment that a rule against fraud holds fails then."},
  "action": {"type": ["string", "null"]},
  "approval": {"type": ["string", "null"], "description": "The request in /api/v1/approval-requests for which it waits."}}},
"Compensation": {"type": "object", "required": ["id", "settlement", "action", "amount", "currency", "reason", "at"], "properties": {
  "id": {"type": "string"}, "settlement": {"type": "string"}, "action": {"type": "string"},
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "debit_account": {"type": "string", "description": "The nostro."}, "credit_account": {"type": "string", "description": "The payer's vostro."},
  "requested_by": {"type": ["string", "null"]}, "approved_by": {"type": ["string", "null"]},
  "reason": {"type": "string"}, "at": {"$ref": "#/components/schemas/Time"}}}
})json",
          .shapes = {described<sums_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/fund-locks",
               .summary = "Who holds what and why, newest first",
               .needs = Scope::operations_read,
               .answer = "[FundLock]",
               .parameters = {"lock_state", "settlement", "account", "connector", "bank"},
               .refusals = {Errc::search_too_long},
               .read = items<locks>,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/fund-locks/summary",
               .summary = "How much money is held",
               .needs = Scope::operations_read,
               .answer = "Sums",
               .parameters = {"lock_state", "settlement", "account", "connector", "bank"},
               .refusals = {Errc::search_too_long},
               .read = sums<locks>,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/unknowns",
               .summary = "Settlements whose outcome nobody knows yet",
               .needs = Scope::operations_read,
               .answer = "[Unknown]",
               .parameters = {"settlement", "connector", "bank"},
               .refusals = {Errc::search_too_long},
               .read = items<unknowns>,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/unknowns/summary",
               .summary = "How much money is in doubt",
               .needs = Scope::operations_read,
               .answer = "Sums",
               .parameters = {"settlement", "connector", "bank"},
               .refusals = {Errc::search_too_long},
               .read = sums<unknowns>,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/held",
               .summary = "The orders in review, which wait to be released or rejected",
               .needs = Scope::operations_read,
               .answer = "[HeldOrder]",
               .parameters = {"settlement", "connector", "bank"},
               .refusals = {Errc::search_too_long},
               .read = items<held>,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/held/summary",
               .summary = "How much money is in review",
               .needs = Scope::operations_read,
               .answer = "Sums",
               .parameters = {"settlement", "connector", "bank"},
               .refusals = {Errc::search_too_long},
               .read = sums<held>,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/compensations",
               .summary = "Settlements whose money went back",
               .needs = Scope::operations_read,
               .answer = "[Compensation]",
               .parameters = {"settlement"},
               .refusals = {Errc::search_too_long},
               .read = items<compensations>,
               .answered_by = AnsweredBy::any_node},
          }};
}
}  // namespace settled
