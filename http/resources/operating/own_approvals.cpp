// Payments that wait for a participant's own second person (domain/access/mandate.hpp).
#include "api/approvals.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/controls.hpp"

namespace settled {
namespace {
void own_approval_shape(Shape out, const OwnApprovals::One& one, Lang lang) {
  const SettlementOrder& order = one.settlement->order;
  out.named("OwnApproval");
  out.text("id", one.settlement->id.text(), {"Of its settlement; for a payout, of the first part."});
  out.id_or_null("payout", order.payout.id);
  sentences_row(out, one.words, lang);
  out.money({order.payout.id ? order.payout.amount : order.amount.minor, order.amount.currency});
  out.text("shown", one.action.shown);
  out.text("digest", hex_of(one.action.digest));
  out.text("requested_by", one.action.requested_by);
  out.time("requested_at", one.action.requested_at);
  approval_row(out, true, one.settlement->id.text());
}

Task list_own_approvals(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  const ReadOwnApprovals question{
      call.acting().participant, {cursor_of(call, *query)}, limit_of(call, *query)};
  return ask<OwnApprovals>(
      &FrontActors::ledger, question, [](PendingRequest& asker, const OwnApprovals& found) {
        answer_page(asker, found.all, found.next.uuid, with(own_approval_shape, asker.lang));
      });
}

Task decide_as_participant(Call& call, ApproveAction decision) {
  decision.caller = call.acting();
  decision.settlement = id_in_path<SettlementId>(call).value_or(SettlementId{});
  if (decision.caller.participant.empty())
    call.errors = {{Errc::forbidden, "header:X-API-Key", say_control("not_for_the_house"),
                    say_control("two_of_house_decide")}};
  if (!call.errors.empty()) return {};
  return [decision](FrontContext context, const PendingPtr& asker) {
    approve_action(context, asker, decision, [asker](const ActionAnswered& answered) {
      if (!refused(*asker, answered.refusal)) asker->answer(json_response(204));
    });
  };
}

Task approve_own_payment(Call& call) {
  return decide_as_participant(call, {.digest = read_body<approval_body>(call).value_or(Digest{})});
}

Task reject_own_payment(Call& call) {
  return decide_as_participant(call, {.declined_because = read_body<reason_body>(call).value_or("")});
}
}  // namespace

Resource own_approval_resource() {
  return {
      .shapes = {described<own_approval_shape>},
      .routes = {
          {.method = "GET",
           .pattern = "/api/v1/approvals",
           .summary = "The payments that wait for a participant's own approver, oldest first",
           .needs = or_own(Scope::operations_read),
           .answer = "[OwnApproval]",
           .read = list_own_approvals,
           .replaced_by = "GET /api/v1/approval-requests"},
          {.method = "POST",
           .pattern = "/api/v1/approvals/{id}/approve",
           .summary = "Let a payment go, as the approver of its participant",
           .needs = also_of_team(Scope::approve),
           .control = Control::two_people,
           .body = "Approval",
           .status = 204,
           .refusals = {Errc::not_found, Errc::same_person, Errc::already_resolved, Errc::digest_mismatch},
           .read = approve_own_payment,
           .by_person = true,
           .replaced_by = "POST /api/v1/approval-requests/{id}/approve"},
          {.method = "POST",
           .pattern = "/api/v1/approvals/{id}/reject",
           .summary = "End a payment, as the approver of its participant",
           .needs = also_of_team(Scope::approve),
           .control = Control::free,
           .body = "Reason",
           .status = 204,
           .refusals = {Errc::not_found, Errc::already_resolved},
           .read = reject_own_payment,
           .by_person = true,
           .replaced_by = "POST /api/v1/approval-requests/{id}/reject"},
      }};
}
}  // namespace settled
