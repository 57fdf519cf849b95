// Decisions of two people: one asks for it, a second one approves exactly what was shown.
#include "http/resources/operating/actions.hpp"

#include "api/approvals.hpp"
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/operating/work_lists.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/requests.hpp"

#include <unordered_set>

namespace settled {
namespace {
/// What became of each settlement of a list. The detail says why one was left out.
void action_result_shape(Shape out, const ActionAnswered::Part& part, Lang lang) {
  const auto& [settlement, refusal] = part;
  out.text("settlement", settlement->id.text());
  out.text("status", to_string(settlement->status), {.as = "Status"});
  out.text_or_null("detail", refusal.detail.in(lang), {"Why it was left out."});
}

// The rows of the view lists.actions have this schema, too.
void action_shape(Shape out, const OperatorAction& action, const std::vector<ActionAnswered::Part>& parts,
                  Lang lang) {
  const auto id = action.id.text();
  const bool open = action.state == ActionState::pending;
  out.named("Action");
  out.text("id", id, {.like = "act_01m7z0wybfez7rnh5fkc1w62v9"});
  out.text("kind", to_string(action.kind), {.one_of = "resolve|compensate|decide|recall"});
  out.text("state", to_string(action.state), {.one_of = "pending|approved|superseded|rejected"});
  out.id_or_null("settlement", action.settlement, {"Null: the action is about a list."});
  const Shape of_many = out.only_if(!action.settlements.empty());
  of_many.json("settlements",
               json_array(action.settlements, [](SettlementId one) { return json_string(one.text()); }),
               {.says = "The list.", .more = R"({"type":["array","null"],"items":{"type":"string"}})"});
  of_many.object("totals", with(sums_shape, action.totals));
  of_many.only_if(!parts.empty())
      .list("results", parts, with(action_result_shape, lang),
            {"In the answer to the approval of a list: what became of each payment."});
  out.text_or_null("verdict", action.verdict);
  out.text("reason", action.reason);
  out.text_or_null("bank_reference", action.bank_reference);
  out.text("shown", action.shown, {"One fact per line: what the approver reads."});
  out.text("digest", hex_of(action.digest));
  out.text("requested_by", action.requested_by);
  out.time("requested_at", action.requested_at);
  out.text_or_null("approved_by", action.approved_by);
  out.time("approved_at", action.approved_at);
  approval_row(out, open, id);
  out.only_if(true).text_or_null("approve", open ? "/api/v1/actions/" + id + "/approve" : "",
                                 {"Where the approver approves; in lists it is left out."});
}

template <ActionKind kind>
Task propose(Call& call) {
  const auto id = id_in_path<SettlementId>(call);
  if (!id) return {};
  auto in = read_body<proposal_body<kind>>(call);
  if (!in) return {};
  const ProposeAction asked{
      call.acting(), kind, *id, std::move(in->verdict), std::move(in->reason), std::move(in->bank_reference)};
  return [asked](FrontContext context, const PendingPtr& asker) {
    context.ask<ActionAnswered>(
        &FrontActors::ledger, asked, asker, [=](PendingRequest& t, const ActionAnswered& answered) {
          // Only the reader knows whether it is archived.
          if (answered.refusal.code == Errc::not_found)
            return context.ask<SettlementFound>(
                &FrontActors::reader, ReadSettlement{asked.settlement}, asker,
                [why = answered.refusal](PendingRequest& same, const SettlementFound&) {
                  refused(same, why);
                });
          if (!refused(t, answered.refusal)) answer_action(t, 201, answered.action);
        });
  };
}

constexpr int list_max = 1'000;

std::vector<SettlementId> read_list(Body& in) {
  const auto allowed = say_decision("list_of_ids", 1, list_max);
  const auto* list = in.array("settlements", true, allowed,
                              {.more = R"({"minItems":1,"maxItems":1000,"uniqueItems":true})"});
  if (!list) return {};
  std::vector<SettlementId> ids;
  std::unordered_set<SettlementId> named;
  for (const JsonValue& item : *list) {
    const auto place = "settlements/" + std::to_string(ids.size());
    const auto id = item.kind == JsonKind::text ? SettlementId::from(item.text) : std::nullopt;
    if (!id)
      in.refuse(place, Errc::invalid_value, say_request("not_a_settlement_id", excerpt(item.text)),
                say_request("id_form"));
    else if (!named.insert(*id).second)
      in.refuse(place, Errc::invalid_value, say_decision("list_twice", id->text()), say("once"));
    ids.push_back(id.value_or(SettlementId{}));
  }
  if (ids.empty() || ids.size() > list_max)
    in.refuse("settlements", Errc::invalid_value, say_decision("list_length", ids.size()), allowed);
  return ids;
}

ProposeAction action_on_list_body(Body& in) {
  in.named("ActionOnList", {.more = R"({"examples": [{"operation": "resolve", "outcome": "executed",
      "settlements": ["set_01m7z0ved7fa29z9vrpd70s9f6"], "reason": "statement of 17 December, page 3"}]})"});
  ProposeAction asked;
  in.word("operation", true, "resolve", {.more = R"({"enum":null,"const":"resolve"})"});
  asked.verdict = in.word("outcome", true, std::string(allowed_verdicts(ActionKind::resolve)).c_str());
  asked.reason = in.reason(true);
  asked.settlements = read_list(in);
  return asked;
}

Task propose_list(Call& call) {
  auto request = read_body<action_on_list_body>(call);
  if (!request) return {};
  request->caller = call.acting();
  return ask<ActionAnswered>(&FrontActors::ledger, std::move(*request),
                             [](PendingRequest& asker, const ActionAnswered& answered) {
                               if (answered.parts.empty() && refused(asker, answered.refusal)) return;
                               std::vector<Refusal> errors;
                               for (const auto& part : answered.parts) errors.push_back(part.refusal);
                               if (!errors.empty())
                                 return asker.refuse(problem_of(std::move(errors), MoneyState::untouched));
                               answer_action(asker, 201, answered.action);
                             });
}

void approved_shape(Shape out, const ActionAnswered& answered, const Viewer& viewer) {
  out.named("Approved");
  out.object("action", with(action_shape, answered.action, answered.parts, viewer.lang));
  out.object_or_null("settlement", static_cast<bool>(answered.settlement->id),
                     with(settlement_shape, *answered.settlement, viewer, Aftermath{}),
                     {"Null: the action is about a list, and has results."});
}

Task ask_approval(Call& call, ApproveAction approval) {
  const auto digest = read_body<approval_body>(call);
  if (!digest) return {};
  approval.caller = call.acting();
  approval.digest = *digest;
  return [approval](FrontContext context, const PendingPtr& asker) {
    approve_action(context, asker, approval, [asker](const ActionAnswered& answered) {
      if (!refused(*asker, answered.refusal))
        answer_with(*asker, 200, approved_shape, answered, asker->viewer);
    });
  };
}

Task approve_by_action(Call& call) {
  const auto id = id_in_path<ActionId>(call);
  return id ? ask_approval(call, {.action = *id}) : Task{};
}

Task approve_by_settlement(Call& call) {
  const auto id = id_in_path<SettlementId>(call);
  return id ? ask_approval(call, {.settlement = *id}) : Task{};
}

/// For a person who may approve, or who may replace the request by a new one.
Task reject_action(Call& call) {
  const Scopes scopes = call.client().scopes;
  if (!scopes.has(Scope::approve) && !scopes.has(Scope::compliance_write)) {
    call.errors.push_back({Errc::forbidden, "header:X-API-Key",
                           say_request("no_scope", call.caller(), to_string(Scope::approve)),
                           say_request("client_with_scope")});
    return {};
  }
  const auto id = id_in_path<ActionId>(call);
  auto reason = read_body<reason_body>(call);
  if (!id || !reason) return {};
  return ask<ActionAnswered>(&FrontActors::ledger, RejectAction{call.acting(), *id, std::move(*reason)},
                             [](PendingRequest& asker, const ActionAnswered& answered) {
                               if (refused(asker, answered.refusal)) return;
                               answer_action(asker, 200, answered.action);
                             });
}

void action_words_shape(Shape out, const InWords& words, Lang lang) {
  out.named("ActionInWords");
  words_rows(out, words, lang);
}

Task describe_action(Call& call) {
  query_of(call);
  const auto id = id_in_path<ActionId>(call);
  if (!id) return {};
  return ask<InWords>(&FrontActors::statements, DescribeAction{*id},
                      [id = *id](PendingRequest& asker, const InWords& words) {
                        if (words.sentences.empty())
                          return asker.refuse(nothing_here(say_control("no_action_to_describe", id.text())));
                        answer_with(asker, 200, action_words_shape, words, asker.lang);
                      });
}

Task list_actions(Call& call) {
  return list_records(
      call, {.kind = RecordKind::actions, .states = {"pending", "approved", "superseded", "rejected"}});
}

const std::vector<Errc> proposal_refusals{Errc::not_found, Errc::already_resolved, Errc::illegal_transition};
const std::vector<Errc> approval_refusals{
    Errc::not_found,      Errc::same_person,         Errc::already_resolved,  Errc::digest_mismatch,
    Errc::account_closed, Errc::account_unavailable, Errc::insufficient_funds};
}  // namespace

void answer_action(PendingRequest& asker, int status, const OperatorAction& action) {
  answer_with(asker, status, action_shape, action, std::vector<ActionAnswered::Part>(), asker.lang);
}

Resource action_resource() {
  return {
      .shapes = {described<proposal_body<ActionKind::resolve>>, described<proposal_body<ActionKind::decide>>,
                 described<proposal_body<ActionKind::recall>>, described<approval_body>,
                 described<action_on_list_body>, described<reason_body>, described<cancellation_body>,
                 described<action_shape>, described<approved_shape>, described<action_words_shape>},
      .routes = {
          {.method = "POST",
           .pattern = "/api/v1/settlements/{id}/compensate",
           .summary = "Ask for the money of a COMPLETED settlement to go back; another person approves",
           .needs = Scope::operations_write,
           .control = Control::two_people,
           .body = "Reason",
           .status = 201,
           .answer = "Action",
           .refusals = proposal_refusals,
           .read = propose<ActionKind::compensate>,
           .by_person = true},
          {.method = "POST",
           .pattern = "/api/v1/settlements/{id}/recall",
           .summary = "Ask for a bank to be asked to send a payment back; another person approves",
           .needs = Scope::compliance_write,
           .control = Control::two_people,
           .body = "Recall",
           .status = 201,
           .answer = "Action",
           .refusals = proposal_refusals,
           .read = propose<ActionKind::recall>,
           .by_person = true},
          {.method = "POST",
           .pattern = "/api/v1/settlements/{id}/decide",
           .summary = "Ask for an order in review to be released or rejected; another person approves",
           .needs = Scope::compliance_write,
           .control = Control::two_people,
           .body = "Decision",
           .status = 201,
           .answer = "Action",
           .refusals = proposal_refusals,
           .read = propose<ActionKind::decide>,
           .by_person = true},
          {.method = "POST",
           .pattern = "/api/v1/unknowns/{id}/resolve",
           .summary = "Say what became of an unknown outcome; another person approves",
           .needs = Scope::operations_write,
           .control = Control::two_people,
           .body = "Resolution",
           .status = 201,
           .answer = "Action",
           .refusals = proposal_refusals,
           .read = propose<ActionKind::resolve>,
           .by_person = true},
          {.method = "POST",
           .pattern = "/api/v1/unknowns/{id}/approve",
           .summary = "Approve what was asked for about this settlement",
           .needs = Scope::approve,
           .control = Control::two_people,
           .body = "Approval",
           .answer = "Approved",
           .refusals = approval_refusals,
           .read = approve_by_settlement,
           .by_person = true,
           .replaced_by = "POST /api/v1/approval-requests/{id}/approve"},
          {.method = "POST",
           .pattern = "/api/v1/actions",
           .summary = "Say what became of up to 1,000 payments in doubt; another person approves the list",
           .needs = Scope::operations_write,
           .control = Control::two_people,
           .body = "ActionOnList",
           .status = 201,
           .answer = "Action",
           .refusals = proposal_refusals,
           .read = propose_list,
           .by_person = true},
          {.method = "GET",
           .pattern = "/api/v1/actions",
           .summary = "What one person asked for and a second one approves",
           .needs = Scope::operations_read,
           .answer = "[Action]",
           .parameters = {"action_state", "settlement"},
           .refusals = {Errc::search_too_long},
           .read = list_actions},
          {.method = "GET",
           .pattern = "/api/v1/actions/{id}/words",
           .summary = "A request in words, with the names and accounts of its payments",
           .needs = Scope::operations_read,
           .answer = "ActionInWords",
           .refusals = {Errc::not_found},
           .read = describe_action,
           .replaced_by = "GET /api/v1/approval-requests/{id}"},
          {.method = "POST",
           .pattern = "/api/v1/actions/{id}/approve",
           .summary = "Approve exactly what was shown",
           .needs = Scope::approve,
           .control = Control::two_people,
           .body = "Approval",
           .answer = "Approved",
           .refusals = approval_refusals,
           .read = approve_by_action,
           .by_person = true,
           .replaced_by = "POST /api/v1/approval-requests/{id}/approve"},
          {.method = "POST",
           .pattern = "/api/v1/actions/{id}/reject",
           .summary = "Reject a request, or withdraw it; also needs the scope approve or compliance:write",
           .needs = Scope::operations_read,
           .control = Control::free,
           .body = "Reason",
           .answer = "Action",
           .refusals = {Errc::not_found, Errc::already_resolved},
           .read = reject_action,
           .by_person = true,
           .replaced_by = "POST /api/v1/approval-requests/{id}/reject"},
      }};
}
}  // namespace settled
