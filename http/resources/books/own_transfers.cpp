// Transfers between the house's own accounts (docs/guides/treasury.md).
#include "api/own_transfers.hpp"

#include "api/access/admission.hpp"
#include "api/compare_again.hpp"
#include "domain/rules/funding.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/books/book_rows.hpp"
#include "http/resources/operating/actions.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/encoding/hex.hpp"

namespace settled {
namespace {
SettlementOrder own_transfer_body(Body& in) {
  in.named("NewOwnTransfer");
  const AccountId from = in.account("from", true, {"The nostro, float or treasury account that pays."}),
                  to = in.account("to", true, {"The one that gets it."});
  SettlementOrder order = own_transfer_order(from, to, in.money());
  order.own.type = in.choice("type", false, own_type_from, "transfer, sweep, refill",
                             {"A sweep takes out fees. An account has one refill under way at most."})
                       .value_or(OwnType::transfer);
  const bool outside = in.flag("outside", {"People have made it at the bank, and nothing is sent."});
  if (outside) order.flow = Flow::own_outside;
  order.obligation_id = in.line("reference", outside, 1, funding_reference_max,
                                {"Required with outside: as the statements will show it."})
                            .value_or("");
  order.purpose = in.line("purpose", false, 1, 140).value_or("");
  order.method = in.choice("method", false, method_from, "SWIFT, SEPA, LOCAL_ACH, MOCK",
                           {"Left out: SEPA for euros, and otherwise LOCAL_ACH."})
                     .value_or(order.method);
  order.allow_repeat = in.flag("again", {"Make it although an equal one is under way, or was made today."});
  return order;
}

void own_transfer_shape(Shape out, const OwnTransfer& transfer, const OperatorAction* release, Lang lang) {
  const Settlement& s = transfer.settlement;
  out.named("OwnTransfer");
  out.text("id", s.id.text(),
           {"That of its settlement, whose routes show its timeline, and release, cancel or compensate it."});
  out.text("type", to_string(transfer.terms.type), {.one_of = "transfer|sweep|refill"});
  out.text("state", to_string(transfer.state()),
           {.says = "It is in_transit until accepted statements of both accounts show it.",
            .one_of = "awaits_approval|sending|in_transit|completed|returned|failed|written_off"});
  out.text_or_null("detail",
                   detail_in(lang, s, s.waiting_detail.empty() ? s.failure_detail : s.waiting_detail),
                   {"Why it waits, or has failed."});
  out.text("from", transfer.from().text());
  out.text("to", transfer.to().text());
  out.money(s.order.amount);
  out.flag("outside", needs_no_rail(s.order));
  out.text_or_null("reference", s.order.obligation_id);
  out.text("our_reference", s.reference, {"What a connector gives to the bank."});
  out.text_or_null("purpose", s.order.purpose);
  out.text("ordered_by", s.caller);
  out.time("created_at", s.created_at);
  out.time("needed_by", transfer.terms.needed_by,
           {"The last moment of a refill that the forecast has proposed."});
  out.time("arrived_at", transfer.arrived_at, {"From then on, payments can use the money."});
  out.flag("awaits_arrival", transfer.awaits_arrival());
  day_row(out, "debit_shown_on", transfer.debit_shown);
  day_row(out, "credit_shown_on", transfer.credit_shown);
  approval_row(out.only_if(release != nullptr), true, release ? release->id.text() : "");
  out.only_if(release != nullptr)
      .object("action",
              [&](Shape action) {
                action.text("id", release ? release->id.text() : "");
                action.text("state", to_string(ActionState::pending));
                action.text("requested_by", release ? release->requested_by : "");
                action.time("requested_at", release ? release->requested_at : 0);
                action.text("shown", release ? release->shown : "");
                action.text("digest", release ? hex_of(release->digest) : "");
              },
              {"Only in the first answer to a person: the release that another person approves."});
}

void answer_own_transfer(PendingRequest& asker, const OwnTransfer& transfer) {
  answer_with(asker, 200, own_transfer_shape, transfer, nullptr, asker.lang);
}

Task order_own_transfer(Call& call) {
  const auto order = read_body<own_transfer_body>(call);
  if (!order) return {};
  const SubmitSettlements request{
      call.acting(), {new_own_transfer(*order, *idempotency_key_of(call.request), call.request.trace_id)}};
  return [request](FrontContext context, const PendingPtr& asker) {
    context.ask<Submissions>(
        &FrontActors::intake, request, asker, [=](PendingRequest&, const Submissions& all) {
          const Submission& ordered = all.results.at(0);
          if (refused_or_failed(*asker, ordered)) return;
          const SettlementPtr s = ordered.settlement;
          const bool replayed = ordered.kind == Submission::Kind::replayed;
          const auto answer = [=](const OwnTransfer& transfer, const OperatorAction* release) {
            auto response = json_response(202);
            response.headers.emplace_back("Location", "/api/v1/own-transfers/" + s->id.text());
            if (replayed) mark_replayed(response);
            response.body = shaped(own_transfer_shape, transfer, release, asker->lang);
            asker->answer(std::move(response));
          };
          if (replayed)
            return find_own_transfer(context, asker, s->id,
                                     [=](const OwnTransfer& now) { answer(now, nullptr); });
          if (s->status == Status::COMPLETED) compare_again(context, both_sides_of({s}));
          sign_as_first(context, asker, request.caller, ordered, [=](const OperatorAction* release) {
            answer({s, s->order.own}, release);
          });
        });
  };
}

Task list_own_transfers(Call& call) {
  const auto query = query_of(call, {"account", "limit", "cursor"});
  if (!query) return {};
  const ListOwnTransfers question{
      .account = {id_in_query<AccountId>(call, *query, "account", say_request("account_id"))},
      .before = cursor_of(call, *query),
      .limit = limit_of(call, *query)};
  return ask<OwnTransferPage>(
      &FrontActors::bookkeeper, question, [](PendingRequest& asker, const OwnTransferPage& page) {
        answer_page(asker, page.items, page.next, with(own_transfer_shape, nullptr, asker.lang));
      });
}

Task own_transfer_of(SettlementId id) {
  return [id](FrontContext context, const PendingPtr& asker) {
    find_own_transfer(context, asker, id,
                      [asker](const OwnTransfer& one) { answer_own_transfer(*asker, one); });
  };
}

Task show_own_transfer(Call& call) {
  query_of(call);
  return own_transfer_of(id_in_path<SettlementId>(call).value_or(SettlementId{}));
}

/// A match with a sanctions list stays the decision of compliance.
Task decide_own_transfer(Call& call) {
  const auto id = id_in_path<SettlementId>(call);
  const auto in = read_body<proposal_body<ActionKind::decide>>(call);
  if (!id || !in) return {};
  const ProposeAction request{call.acting(), ActionKind::decide, *id, in->verdict, in->reason, ""};
  return [request, client = call.client()](FrontContext context, const PendingPtr& asker) {
    find_own_transfer(context, asker, request.settlement, [=](const OwnTransfer& transfer) {
      if (find_reason(transfer.settlement->reasons, ReasonKind::sanctions_match) &&
          !client.scopes.has(Scope::compliance_write))
        return asker->decline(without_scope(client, Scope::compliance_write));
      context.ask<ActionAnswered>(&FrontActors::ledger, request, asker,
                                  [](PendingRequest& t, const ActionAnswered& answered) {
                                    if (!refused(t, answered.refusal)) answer_action(t, 201, answered.action);
                                  });
    });
  };
}

Task confirm_arrival(Call& call) {
  const auto id = id_in_path<SettlementId>(call);
  const auto reason = read_body<reason_body>(call);
  if (!id || !reason) return {};
  return [request = ConfirmArrival{call.acting(), *id, *reason}, now = call.now](FrontContext context,
                                                                                 const PendingPtr& asker) {
    context.ask<RecordsFound>(&FrontActors::ledger, request, asker,
                              [=](PendingRequest& t, const RecordsFound& found) {
                                if (!found.refusals.empty()) return t.decline(found.refusals.front());
                                if (!found.records.proposals().empty())
                                  return answer_changed_record(t, found.records, own_arrival_type.name,
                                                               request.transfer.text(), now);
                                compare_again(context);
                                own_transfer_of(request.transfer)(context, asker);
                              });
  };
}
}  // namespace

Resource own_transfer_resource() {
  return {
      .shapes = {described<own_transfer_body>, described<own_transfer_shape>},
      .routes = {
          {.method = "POST",
           .pattern = "/api/v1/own-transfers",
           .summary = "Move the institution's money between two of its accounts, or record that it was moved",
           .needs = Scope::treasury_write,
           .control = Control::two_people,
           .moves_money = true,
           .body = "NewOwnTransfer",
           .status = 202,
           .answer = "OwnTransfer",
           .refusals = with_amount(with_key(
               {Errc::unknown_account, Errc::account_closed, Errc::currency_mismatch, Errc::no_rail,
                Errc::insufficient_funds, Errc::amount_above_max, Errc::cover_short, Errc::obligation_exists,
                Errc::reference_exists, Errc::bank_suspended, Errc::illegal_transition})),
           .read = order_own_transfer},
          {.method = "GET",
           .pattern = "/api/v1/own-transfers",
           .summary = "Treasury transfers, newest first",
           .needs = Scope::operations_read,
           .answer = "[OwnTransfer]",
           .parameters = {"account"},
           .read = list_own_transfers},
          {.method = "GET",
           .pattern = "/api/v1/own-transfers/{id}",
           .summary = "One treasury transfer",
           .needs = Scope::operations_read,
           .answer = "OwnTransfer",
           .refusals = {Errc::not_found},
           .read = show_own_transfer},
          {.method = "POST",
           .pattern = "/api/v1/own-transfers/{id}/decide",
           .summary =
               "Ask for a treasury transfer that waits to be released or rejected; another person approves",
           .needs = Scope::treasury_write,
           .control = Control::two_people,
           .body = "Decision",
           .status = 201,
           .answer = "Action",
           .refusals = {Errc::not_found, Errc::already_resolved, Errc::illegal_transition},
           .read = decide_own_transfer,
           .by_person = true},
          {.method = "POST",
           .pattern = "/api/v1/own-transfers/{id}/arrival",
           .summary = "Confirm that it has arrived, before a statement shows it",
           .needs = Scope::treasury_write,
           .control = Control::two_people,
           .body = "Reason",
           .answer = "OwnTransfer",
           .refusals = {Errc::not_found, Errc::already_resolved, Errc::illegal_transition,
                        Errc::account_closed, Errc::reference_exists},
           .other_answers = {waits_for_second_person()},
           .read = confirm_arrival},
      }};
}
}  // namespace settled
