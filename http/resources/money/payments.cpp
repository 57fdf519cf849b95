// Payments from and to wallets at operators, such as MTN MoMo: start, follow, cancel and refund them. They
// have other names and states than settlements (docs/api/wallets.md).
#include "text/catalogue/payments.hpp"

#include "domain/bank.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/written/written_phone.hpp"
#include "http/call.hpp"
#include "http/desk.hpp"
#include "http/digest.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_in_payment.hpp"
#include "http/openapi/payment_schemas.hpp"
#include "http/partner_view.hpp"
#include "http/resources/money/payment_view.hpp"
#include "http/resources/operating/timelines.hpp"
#include "http/resources/resources.hpp"
#include "text/catalogue/general.hpp"

namespace settled {
namespace {
using Clock = std::chrono::steady_clock;

std::string payment_location(SettlementId id) { return "/api/v1/payments/" + id.text(); }

/// A payment that failed at once was recorded, and yet no money moved. So the client gets an error, with its
/// id.
bool failed_at_once(Ticket& ticket, const Settlement& s) {
  if (s.opened_as != Status::FAILED) return false;
  const Refusal why{errc_from(s.failure_code).value_or(Errc::internal), "/amount",
                    verbatim(detail_in(ticket.lang, s, s.failure_detail))};
  Problem problem = problem_of(why, MoneyState::none);
  problem.existing_id = s.id.text();
  ticket.refuse(problem);
  return true;
}

// ---- A new payment.

void answer_receipt(Ticket& ticket, const Settlement& first, bool replayed) {
  auto response = json_response(202);
  response.headers.emplace_back("Location", payment_location(first.id));
  if (replayed) mark_replayed(response);
  append_payment_receipt(response.body, first, ticket.lang);
  ticket.answer(std::move(response));
}

/// A client with Prefer: wait.
struct Wait {
  SettlementPtr first;
  bool replayed = false;
  Clock::time_point until;
};

void answer_waited(Ticket& ticket, const PaymentView& payment, bool replayed) {
  auto response = json_response(payment_ended(payment) ? 200 : 202);
  response.headers.emplace_back("Location", payment_location(payment.legs.at(0).id));
  response.headers.emplace_back("Preference-Applied", "wait=" + std::to_string(ticket.orders->wait->count()));
  if (replayed) mark_replayed(response);
  append_payment(response.body, payment, ticket.lang);
  ticket.answer(std::move(response));
}

/// Waits until this settlement of the payment has ended, and then for the one that follows it. The payment is
/// durable, so the answer is a success whatever happens to the waiting.
void follow(Desk desk, const TicketPtr& ticket, const Wait& wait, SettlementId leg) {
  const auto self = desk.self;
  const auto answer_max = self->state.limits.answer_max;
  const auto patience =
      std::max(std::chrono::milliseconds(0),
               std::chrono::duration_cast<std::chrono::milliseconds>(wait.until - Clock::now()));
  const auto look = [=] {
    self->request(self->state.actors.reader, answer_max, ReadPayment{wait.first->id})
        .then(
            [=](const PaymentPage& found) {
              guarded(ticket, [&] {
                const PaymentView payment = as_seen(*ticket, found.payments.at(0));
                const SettlementId last = last_leg(payment).id;
                if (last != leg && !payment_ended(payment) && Clock::now() < wait.until)
                  return follow(desk, ticket, wait, last);
                answer_waited(*ticket, payment, wait.replayed);
              });
            },
            [=](caf::error&) { answer_receipt(*ticket, wait.first, wait.replayed); });
  };
  self->request(self->state.actors.intake, patience + answer_max, AwaitSettlement{leg, patience})
      .then([=](const SettlementFound&) { look(); }, [=](caf::error&) { look(); });
}

void answer_new(Desk desk, const TicketPtr& ticket, const Submission& submission) {
  const SettlementPtr first = as_seen(*ticket, submission.settlement);
  if (failed_at_once(*ticket, first)) return;
  const bool replayed = submission.kind == Submission::Kind::replayed;
  const auto patience = ticket->orders->wait;
  if (!patience) return answer_receipt(*ticket, first, replayed);
  follow(desk, ticket, {first, replayed, Clock::now() + *patience}, first->id);
}

void initiate(Call& call, NewOrders& orders) {
  auto in = body_of(call, parse_payment(call.request.body, call.plans));
  if (!in) return;
  const auto digest = payment_digest(*in);
  in->owner = call.client().only_owner();
  orders.orders.caller = call.acting();
  orders.orders.orders.push_back(
      {*idempotency_key_of(call.request), digest, std::move(*in), call.request.trace_id});
  orders.wait = preferred_wait(call.request);
  orders.reply = answer_new;
}

// ---- One payment.

/// Continues with the payment, or answers that there is none.
template <class Then>
void find_payment(Desk desk, const TicketPtr& ticket, SettlementId id, Then then) {
  desk.ask<PaymentPage>(
      &FrontActors::reader, ReadPayment{id}, ticket, [then](Ticket& t, const PaymentPage& found) {
        if (!found.payments.empty() && owns(t, found.payments.front().legs.at(0)))
          return then(t, as_seen(t, found.payments.front()));
        refused(t,
                {Errc::not_found, "path:id", say_payment("no_such_payment"), say_payment("id_of_a_payment")});
      });
}

template <auto of_payment, auto of_refund>
Task show_payment(Call& call) {
  query_of(call);
  const auto id = id_in_path<SettlementId>(call);
  if (!id) return {};
  return [id = *id](Desk desk, const TicketPtr& ticket) {
    find_payment(desk, ticket, id, [id](Ticket& t, const PaymentView& payment) {
      answer_json(t, 200, [&](std::string& out) {
        if (const Settlement* refund = refund_in(payment, id))
          of_refund(out, payment, *refund, t.lang);
        else
          of_payment(out, payment, t.lang);
      });
    });
  };
}

Task timeline(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  const auto id = id_in_path<SettlementId>(call);
  if (!query || !id) return {};
  const ReadPaymentTimeline question{*id, number_cursor_of(call, *query), limit_of(call, *query)};
  return [question](Desk desk, const TicketPtr& ticket) {
    find_payment(desk, ticket, question.id, [=](Ticket&, const PaymentView&) {
      desk.ask<EventPage>(&FrontActors::reader, question, ticket, answer_timeline);
    });
  };
}

// ---- Cancel.

/// Only what has never left can be cancelled. The ledger decides; the client learns the state of its payment.
void answer_cancelled(Ticket& ticket, SettlementId id, PaymentView payment, const ActionAnswered& answered) {
  const Refusal& refusal = answered.refusal;
  const Settlement& now = answered.settlement;
  for (Settlement& leg : payment.legs)
    if (leg.id == now.id) leg = as_seen(ticket, answered.settlement);
  for (const SettlementPtr& next : answered.successors) payment.legs.push_back(as_seen(ticket, next));
  const bool too_late = refusal.code == Errc::already_resolved || now.status == Status::EXECUTING ||
                        now.status == Status::CONFIRMING;
  const Settlement* refund = refund_in(payment, id);
  if (refusal.code != Errc::ok && too_late) {
    refused(ticket, {refusal.code, "path:id",
                     say_payment("too_late_to_cancel", (refund ? id : payment.legs[0].id).text(),
                                 refund ? public_state(*refund) : payment_state(payment.legs)),
                     say_payment("not_sent_yet_payment")});
    return;
  }
  if (refused(ticket, refusal)) return;
  answer_json(ticket, 200, [&](std::string& out) {
    if (refund)
      append_refund(out, payment, *refund, ticket.lang);
    else
      append_payment(out, payment, ticket.lang);
  });
}

Task cancel_payment(Call& call) {
  const auto id = id_in_path<SettlementId>(call);
  auto reason = body_of(call, parse_cancellation(call.request.body));
  if (!id || !reason) return {};
  return [id = *id, caller = call.acting(), reason = *reason](Desk desk, const TicketPtr& ticket) {
    find_payment(desk, ticket, id, [=](Ticket&, const PaymentView& payment) {
      desk.ask<ActionAnswered>(
          &FrontActors::intake,
          CancelSettlement{caller, refund_in(payment, id) ? id : last_leg(payment).id, reason}, ticket,
          [id, payment](Ticket& t, const ActionAnswered& answered) {
            answer_cancelled(t, id, payment, answered);
          });
    });
  };
}

// ---- Refund.

/// What the customer has paid: after a refusal, another operator may have collected it.
SettlementId collected(const PaymentView& payment) {
  for (const Settlement& leg : payment.legs)
    if (collects(leg.order) && leg.status == Status::COMPLETED) return leg.id;
  return payment.legs.at(0).id;  // the ledger says why it cannot be refunded
}

/// A refund that the ledger has recorded.
struct NewRefund {
  SettlementId payment;
  SettlementPtr refund;
  bool replayed = false;

  Response response(int status) const {
    auto head = json_response(status);
    head.headers.emplace_back("Location", payment_location(payment));
    if (replayed) mark_replayed(head);
    return head;
  }
};

void answer_refund_receipt(Ticket& ticket, const NewRefund& made) {
  auto response = made.response(202);
  append_refund_receipt(response.body, made.payment, made.refund, ticket.lang);
  ticket.answer(std::move(response));
}

/// The refund is durable, so the answer is a success whatever happens to the waiting.
void await_refund(Desk desk, const TicketPtr& ticket, const NewRefund& made, std::chrono::seconds patience) {
  const auto self = desk.self;
  const auto answer_max = self->state.limits.answer_max;
  const auto show = [=](const PaymentPage& found) {
    const PaymentView payment = as_seen(*ticket, found.payments.at(0));
    const Settlement* now = refund_in(payment, made.refund->id);
    if (!now) return answer_refund_receipt(*ticket, made);
    auto response = made.response(final_status(now->status) ? 200 : 202);
    response.headers.emplace_back("Preference-Applied", "wait=" + std::to_string(patience.count()));
    append_refund(response.body, payment, *now, ticket->lang);
    ticket->answer(std::move(response));
  };
  const auto look = [=] {
    self->request(self->state.actors.reader, answer_max, ReadPayment{made.payment})
        .then([=](const PaymentPage& found) { guarded(ticket, [&] { show(found); }); },
              [=](caf::error&) { answer_refund_receipt(*ticket, made); });
  };
  self->request(self->state.actors.intake, patience + answer_max, AwaitSettlement{made.refund->id, patience})
      .then([=](const SettlementFound&) { look(); }, [=](caf::error&) { look(); });
}

/// Answers the client if no refund is on its way.
bool refund_refused(Ticket& ticket, const Submission& submission) {
  const auto seen = as_seen(ticket, submission.settlement);
  if (submission.kind != Submission::Kind::refused) return failed_at_once(ticket, seen);
  auto problem = problem_of(submission.refusal, money_after(submission.refusal));
  if (seen->id) problem.existing_id = seen->id.text();
  ticket.refuse(problem);
  return true;
}

Task refund(Call& call) {
  query_of(call);
  const auto id = id_in_path<SettlementId>(call);
  auto in = body_of(call, parse_repayment(call.request.body));
  if (!id || !in) return {};
  in->owner = call.client().only_owner();
  NewSettlement order{*idempotency_key_of(call.request), payment_digest(*in, id->text()), std::move(*in),
                      call.request.trace_id};
  return [id = *id, caller = call.acting(), order = std::move(order),
          patience = preferred_wait(call.request)](Desk desk, const TicketPtr& ticket) {
    find_payment(desk, ticket, id, [=](Ticket&, const PaymentView& payment) {
      SubmitSettlements question{caller, {order}};
      // The ledger refuses the refund of a refund.
      question.orders[0].order.parent = refund_in(payment, id) ? id : collected(payment);
      desk.ask<Submissions>(
          &FrontActors::intake, std::move(question), ticket,
          [desk, ticket, patience, first = payment.legs.at(0).id](Ticket& t, const Submissions& answer) {
            const Submission& one = answer.results.at(0);
            if (refund_refused(t, one)) return;
            const NewRefund made{first, as_seen(t, one.settlement), one.kind == Submission::Kind::replayed};
            if (patience) return await_refund(desk, ticket, made, *patience);
            answer_refund_receipt(t, made);
          });
    });
  };
}

// ---- Many payments.

PhoneNumber phone_filter(Call& call, const Query& query, std::string_view name) {
  const auto& text = query[name];
  if (text.empty()) return {};
  const auto phone = phone_from(text, call.plans, {.currency = query["currency"]});
  if (phone) return *phone;
  call.errors.push_back(not_allowed(name, text, phone.refusal().allowed));
  return {};
}

Task list_payments(Call& call) {
  const auto query =
      query_of(call, {"payer_msisdn", "payee_msisdn", "msisdn", "operator", "currency", "reference",
                      "account", "created_from", "created_to", "limit", "cursor"});
  if (!query) return {};
  ListPayments question;
  question.only_owner = call.client().only_owner();
  question.payer = phone_filter(call, *query, "payer_msisdn");
  question.payee = phone_filter(call, *query, "payee_msisdn");
  question.either = phone_filter(call, *query, "msisdn");
  question.currency = currency_filter(call, *query);
  question.reference = (*query)["reference"];
  question.operator_code = (*query)["operator"];
  if (!question.operator_code.empty() && !operator_code(question.operator_code))
    call.errors.push_back(not_allowed("operator", question.operator_code, say_payment("operator_code_form")));
  if (const auto& account = (*query)["account"]; !account.empty()) {
    question.account = AccountId::from(account).value_or(AccountId{});
    if (!question.account)
      call.errors.push_back(not_allowed("account", account, say_payment("an_account_id")));
  }
  question.created = {time_filter(call, *query, "created_from"),
                      time_filter(call, *query, "created_to", true)};
  question.limit = limit_of(call, *query);
  question.before = cursor_of(call, *query);
  return search<PaymentPage>(
      std::move(question),
      [](Ticket& ticket, const PaymentPage& page) {
        answer_page(ticket, page.payments, page.next ? base32(page.next) : "",
                    [&](std::string& out, const PaymentView& payment) {
                      append_payment(out, as_seen(ticket, payment), ticket.lang);
                    });
      },
      say_payment("also_number_or_time"));
}
}  // namespace

Resource payment_resource() {
  return {
      .schemas = payment_schemas,
      .routes = {
          {.method = "POST",
           .pattern = "/api/v1/payments/initiate",
           .summary = "Collect from a customer's wallet, pay to one, or send from one to another",
           .needs = Scope::transfers_write,
           .control = Control::own_money,
           .moves_money = true,
           .body = "NewPayment",
           .status = 202,
           .answer = "PaymentReceipt",
           .parameters = {"Prefer", "traceparent"},
           .refusals =
               with_amount(with_key({Errc::same_bank, Errc::no_operator, Errc::unknown_account,
                                     Errc::account_closed, Errc::currency_mismatch, Errc::insufficient_funds,
                                     Errc::amount_below_min, Errc::amount_above_max, Errc::risk_refused})),
           .other_answers = {{202, "Recorded, and on its way. With Prefer: wait, the payment as it stands",
                              "PaymentReceipt|Payment"},
                             {200, "With Prefer: wait, the final state", "Payment"}},
           .read_orders = initiate},
          {.method = "GET",
           .pattern = "/api/v1/payments",
           .summary = "Payments over operators, newest first",
           .needs = Scope::transfers_read,
           .answer = "[Payment]",
           .parameters = {"payer_msisdn", "payee_msisdn", "either_msisdn", "operator", "currency",
                          "own_reference", "account", "created_from", "created_to"},
           .refusals = {Errc::search_too_long},
           .read = list_payments},
          {.method = "GET",
           .pattern = "/api/v1/payments/{id}",
           .summary = "One payment or one refund, with each settlement of the payment",
           .needs = Scope::transfers_read,
           .answer = "Payment",
           .refusals = {Errc::not_found},
           .read = show_payment<append_payment, append_refund>},
          {.method = "GET",
           .pattern = "/api/v1/payments/{id}/status",
           .summary = "The state of a payment or of a refund",
           .needs = Scope::transfers_read,
           .answer = "PaymentStatus",
           .refusals = {Errc::not_found},
           .read = show_payment<append_payment_status, append_refund_status>},
          {.method = "GET",
           .pattern = "/api/v1/payments/{id}/timeline",
           .summary = "Everything that happened to a payment",
           .needs = Scope::transfers_read,
           .answer = "[Event]",
           .refusals = {Errc::not_found},
           .read = timeline},
          {.method = "POST",
           .pattern = "/api/v1/payments/{id}/cancel",
           .summary = "Cancel a payment or a refund of which nothing has left",
           .needs = Scope::transfers_write,
           .control = Control::free,
           .body = Route::cancellation,
           .answer = "Payment",
           .refusals = {Errc::not_found, Errc::already_resolved, Errc::illegal_transition},
           .read = cancel_payment},
          {.method = "POST",
           .pattern = "/api/v1/payments/{id}/refund",
           .summary = "Give a collected payment back, in full or in part",
           .needs = Scope::transfers_write,
           .control = Control::own_money,
           .moves_money = true,
           .body = "Refund",
           .status = 202,
           .answer = "PaymentRefund",
           .parameters = {"Prefer", "traceparent"},
           .refusals = with_amount(with_key(
               {Errc::not_found, Errc::illegal_transition, Errc::already_resolved, Errc::amount_above_max,
                Errc::currency_mismatch, Errc::insufficient_funds, Errc::no_operator, Errc::blocked_party})),
           .other_answers = {{202, "Recorded, and on its way. With Prefer: wait, the refund as it stands",
                              "PaymentRefund|Payment"},
                             {200, "With Prefer: wait, the final state of the refund", "Payment"}},
           .read = refund},
      }};
}
}  // namespace settled
