// All that waits for approval, whatever its kind: list it, read it, approve it, reject it.
#include "api/approvals.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/bulk/bulk_json.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/work/work_json.hpp"
#include "security/access_key.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/work.hpp"

namespace settled {
namespace {
/// The queue chooses the page, and the approval desk then reads its requests in full.
Task list_requests(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  WorkPage wanted(call, *query);
  wanted.limit = limit_of(call, *query);
  return [wanted, client = call.request.client](FrontContext context, const PendingPtr& asker) {
    const auto read_page = [=](PendingRequest& same, const WorkFound& queue) {
      if (!queue.is_whole && queue.items.empty()) return same.fail(NoAnswer::silent);
      std::vector<const WorkItem*> waiting;
      for (const WorkItem& item : queue.items)
        if (item.kind == WorkKind::approval && item.is_seen_by(*client)) waiting.push_back(&item);
      std::string next;
      ReadApprovals question{client->acting.participant, {}, true};
      for (const WorkItem* item : wanted.of(waiting, next)) question.ids.push_back(item->id);
      const auto show = [=](PendingRequest& last, WorkFound& found) {
        std::ranges::sort(found.items, {}, &WorkItem::place);
        answer_with(last, 200, [&](Shape out) {
          out.list("data", found.items, with(approval_request_shape, *client, last.lang));
          out.text_or_null("next_cursor", next);
        });
      };
      context.ask<WorkFound>(&FrontActors::approvals, std::move(question), asker, show,
                             &FrontLimits::job_max);
    };
    context.ask<WorkFound>(&FrontActors::work, ReadWork{client->acting.participant}, asker, read_page);
  };
}

using WithRequest = std::function<void(FrontContext, const PendingPtr&, const WorkItem&)>;

/// Reads the request that the path names, if the client may see it.
Task with_request(Call& call, bool with_words, const WithRequest& then) {
  const auto id = path_segment(call.slot()).value_or("");
  return [=, client = call.request.client](FrontContext context, const PendingPtr& asker) {
    context.ask<WorkFound>(
        &FrontActors::approvals, ReadApprovals{client->acting.participant, {id}, with_words}, asker,
        [=](PendingRequest& same, const WorkFound& found) {
          if (found.items.empty() || !found.items.front().is_seen_by(*client))
            return same.decline(not_found(say_work("work_no_request", excerpt(id)),
                                          verbatim("GET /api/v1/approval-requests")));
          then(context, asker, found.items.front());
        },
        &FrontLimits::job_max);
  };
}

Task show_request(Call& call) {
  query_of(call);
  return with_request(
      call, true,
      [client = call.request.client](FrontContext, const PendingPtr& asker, const WorkItem& item) {
        answer_with(*asker, 200, approval_request_shape, item, *client, asker->lang);
      });
}

void request_decided_shape(Shape out, const WorkItem& item, const RequestDecided& decided, bool approved,
                           Lang lang) {
  const auto* ending = approved ? "approved" : "rejected";
  out.named("RequestDecided");
  out.text("id", item.id);
  out.text("title", item.title.in(lang));
  out.text("state", decided.waits_on ? "pending" : ending,
           {.says = "A payroll stays pending if it needs one more approver.",
            .one_of = "pending|approved|rejected"});
  out.texts("released", decided.released, {"The payments that a false positive has released."});
  out.list("skipped", decided.left_out,
           [lang](Shape row, const ActionAnswered::Part& part) {
             item_result_shape(row, {.id = part.settlement->id.text(), .refusal = part.refusal}, lang);
           },
           {"Of a decision about a list: the payments that had changed."});
  out.text_or_null("second_half", decided.second_half,
                   {"Of a key. Its holder writes it behind the first half."});
}

struct OwnVerdict {
  ApprovalVerdict verdict;
  std::optional<Digest> digest = {};
};

std::optional<Refusal> cannot_give(const OwnVerdict& own, const WorkItem& item, const Client& client) {
  if (own.verdict.approves || item.request.state != ActionState::pending)
    if (auto refusal = cannot_approve(item, client)) return refusal;
  if (actions_on(item, client).empty()) return without_scope(client, Scope::approve);
  if (own.digest.value_or(item.request.digest) == item.request.digest) return std::nullopt;
  return Refusal{Errc::digest_mismatch, "/digest", say_work("work_request_changed"),
                 say_work("work_read_again")};
}

template <auto body>
Task give_verdict(Call& call) {
  auto own = read_body<body>(call);
  if (!own) return {};
  own->verdict.caller = call.acting();
  return with_request(call, false,
                      [own = *own, client = call.request.client](
                          FrontContext context, const PendingPtr& asker, const WorkItem& item) {
                        if (auto refusal = cannot_give(own, item, *client))
                          return asker->decline(std::move(*refusal));
                        decide_request(context, asker, item, own.verdict, [=](const RequestDecided& decided) {
                          if (!decided.refusals.empty())
                            return asker->refuse(problem_of(decided.refusals, MoneyState::untouched));
                          answer_with(*asker, 200, request_decided_shape, item, decided, own.verdict.approves,
                                      asker->lang);
                        });
                      });
}

OwnVerdict request_approval_body(Body& in) {
  in.named("RequestApproval");
  OwnVerdict own{.digest = read_digest(in, say_decision("digest_form"))};
  own.verdict.allow_repeat =
      in.flag("allow_repeat", {"Of a payroll: what approved files pay, too, is due once more."});
  own.verdict.repeat_of = read_repeat_of(in);
  own.verdict.allow_matches_up_to = read_allow_matches_up_to(in);
  if (const auto code =
          in.line("code", false, 1, 32, {"Of a passkey: what the invited person reads out to you."}))
    own.verdict.code = digest_of_spoken_code(*code);
  return own;
}

OwnVerdict request_rejection_body(Body& in) {
  in.named("RequestRejection");
  OwnVerdict own{.verdict = {.approves = false, .reason = in.reason(true)}};
  // A digest of another form is that of no request.
  if (const auto digest =
          in.text("digest", false, {"With it, a newer request of the same id is not rejected."}))
    own.digest = digest_from(*digest).value_or(Digest{});
  return own;
}
}  // namespace

Resource approval_request_resource() {
  return {.shapes = {described<approval_request_shape>, described<request_decided_shape>,
                     described<request_approval_body>, described<request_rejection_body>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/approval-requests",
               .summary = "All that waits for approval, oldest first",
               .needs = by_item(Scope::operations_read),
               .answer = "[ApprovalRequest]",
               .read = list_requests},
              {.method = "GET",
               .pattern = "/api/v1/approval-requests/{id}",
               .summary = "A request for approval in words, with what is signed",
               .needs = by_item(Scope::operations_read),
               .answer = "ApprovalRequest",
               .refusals = {Errc::not_found},
               .read = show_request},
              {.method = "POST",
               .pattern = "/api/v1/approval-requests/{id}/approve",
               .summary = "Approve exactly what was shown",
               .needs = also_of_team(Scope::approve),
               .control = Control::two_people,
               .body = "RequestApproval",
               .answer = "RequestDecided",
               .refusals = {Errc::not_found,          Errc::already_resolved,    Errc::same_person,
                            Errc::digest_mismatch,    Errc::illegal_transition,  Errc::insufficient_funds,
                            Errc::reference_exists,   Errc::hub_mismatch,        Errc::connector_in_use,
                            Errc::period_closed,      Errc::account_unavailable, Errc::account_closed,
                            Errc::blocked_party,      Errc::netting_infeasible,  Errc::bank_suspended,
                            Errc::obligation_exists,  Errc::risk_refused,        Errc::wrong_code,
                            Errc::invitation_invalid, Errc::passkey_refused,     Errc::account_exists},
               .read = give_verdict<request_approval_body>,
               .by_person = true},
              {.method = "POST",
               .pattern = "/api/v1/approval-requests/{id}/reject",
               .summary = "Reject a request as its approver, or withdraw your own",
               .needs = by_item(Scope::approve),
               .control = Control::free,
               .body = "RequestRejection",
               .answer = "RequestDecided",
               .refusals = {Errc::not_found, Errc::already_resolved, Errc::digest_mismatch,
                            Errc::illegal_transition},
               .read = give_verdict<request_rejection_body>,
               .by_person = true},
          }};
}
}  // namespace settled
