// POST /api/v1/settlements, one order or many: reads them and answers with their receipts.
#include "http/resources/money/orders.hpp"

#include "api/settlements.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

#include <fmt/format.h>

#include <iterator>

namespace settled {
namespace {
std::string today_of(const Call& call) { return rfc3339(call.now).substr(0, 10); }

void read_one(Call& call, NewOrders& orders) {
  auto in = read_body<order_body>(call, today_of(call));
  if (!in) return;
  auto order =
      new_order(call.client(), std::move(*in), *idempotency_key_of(call.request), call.request.trace_id);
  if (!order) return call.errors.push_back(std::move(order.refusal()));
  orders.orders.caller = call.acting();
  orders.wait = preferred_wait(call.request);
  orders.orders.orders.push_back(std::move(*order));
}

void read_batch(Call& call, NewOrders& orders) {
  auto in = body_of(call, parse_batch(call.request.body, today_of(call)));
  if (!in) return;
  orders.orders.caller = call.acting();
  orders.batch = true;
  const auto key = *idempotency_key_of(call.request);
  for (std::size_t i = 0; i < in->orders.size(); ++i) {
    auto& element = in->orders[i];
    auto& errors = orders.elements.emplace_back(std::move(element.errors));
    if (!element) continue;
    auto own = std::move(element.value->idempotency_key);
    auto order = new_order(call.client(), std::move(*element.value),
                           own.empty() ? key_in_batch(key, i) : std::move(own), call.request.trace_id);
    if (order)
      orders.orders.orders.push_back(std::move(*order));
    else
      errors.emplace_back(std::move(order.refusal())).field.insert(0, order_pointer(i));
  }
}

std::string location(SettlementId id) { return "/api/v1/settlements/" + id.text(); }

Response receipt(const Submission& submission, const PendingRequest& asker) {
  auto response = json_response(202);
  response.headers.emplace_back("Location", location(submission.settlement->id));
  if (submission.kind == Submission::Kind::replayed) mark_replayed(response);

  response.body = shaped(receipt_shape, submission.settlement, asker.viewer);
  return response;
}

/// After Prefer: wait. `settlement` is as it was at the end of the wait.
void answer_waited(PendingRequest& asker, const Settlement& settlement, const Aftermath& after,
                   bool replayed) {
  auto response = json_response(final_status(settlement.status) ? 200 : 202);
  response.headers.emplace_back("Location", location(settlement.id));
  response.headers.emplace_back("Preference-Applied", "wait=" + std::to_string(asker.orders->wait->count()));
  if (replayed) mark_replayed(response);

  response.body = shaped(settlement_shape, settlement, asker.viewer, after);
  asker.answer(std::move(response));
}

void answer_one(FrontContext context, const PendingPtr& asker, const Submission& submission) {
  if (submission.kind == Submission::Kind::refused)
    return asker->orders->reword ? asker->decline(asker->orders->reword(submission.refusal.code))
                                 : asker->refuse(problem_of(submission));
  const bool replayed = submission.kind == Submission::Kind::replayed;
  if (asker->orders->answer) return asker->answer(asker->orders->answer(submission, *asker));
  if (asker->orders->reply) return asker->orders->reply(context, asker, submission);
  auto again = receipt(submission, *asker);
  auto first = asker->orders->wait ? Response{} : again;
  if (!replayed) mark_replayed(again);
  asker->orders->replays->keep(asker->orders->key, std::move(again));
  if (!asker->orders->wait) return asker->answer(std::move(first));
  await_settlement(
      context, asker, submission.settlement, *asker->orders->wait,
      [=](const Settlement& now, const Aftermath& after) { answer_waited(*asker, now, after, replayed); });
}

struct BatchResult {
  std::int64_t index = 0;
  Submission::Kind kind = Submission::Kind::refused;
  SettlementPtr settlement = {};
  Problem problem = {};  // if it is refused
};

void batch_shape(Shape out, const std::vector<BatchResult>& results, const Viewer& viewer) {
  using Kind = Submission::Kind;
  out.named("BatchAnswer");
  out.list("results", results, [&](const BatchResult& one) {
    out.number("index", one.index);
    out.number("status", one.kind == Kind::refused ? http_status(one.problem.code) : 202);
    if (const Shape why = out.only_if(one.kind == Kind::refused)) refusal_rows(why, one.problem, viewer.lang);
    out.only_if(one.kind == Kind::replayed).flag("replayed", true);
    out.only_if(one.kind != Kind::refused).object("settlement", with(receipt_shape, *one.settlement, viewer));
  });
  out.number("accepted", std::ranges::count(results, Kind::accepted, &BatchResult::kind));
  out.number("replayed", std::ranges::count(results, Kind::replayed, &BatchResult::kind));
  out.number("refused", std::ranges::count(results, Kind::refused, &BatchResult::kind));
}

/// The refusals of malformed orders and the results of the others, in the batch's order.
void answer_batch(PendingRequest& asker, const std::vector<Submission>& submissions) {
  const auto& elements = asker.orders->elements;
  std::vector<BatchResult> results;
  results.reserve(elements.size());
  for (std::size_t i = 0, next = 0; i < elements.size(); ++i) {
    if (!elements[i].empty()) {
      results.push_back(
          {.index = std::ssize(results), .problem = problem_of(elements[i], MoneyState::untouched)});
      continue;
    }
    const Submission& s = submissions.at(next++);
    results.push_back({std::ssize(results), s.kind, s.settlement});
    if (s.kind == Submission::Kind::refused) results.back().problem = problem_in_batch(s, i);
  }
  JsonObject json(200 + results.size() * 900);
  batch_shape(Shape(json), results, asker.viewer);
  answer_json(asker, 200, std::move(json).done());
}

Task retry(Call& call) {
  expect_no_body(call);
  const auto id = id_in_path<SettlementId>(call);
  if (!id) return {};
  return [id = *id, caller = call.acting(), trace_id = call.request.trace_id](FrontContext context,
                                                                              const PendingPtr& asker) {
    retry_settlement(context, asker, caller, id, trace_id, [asker](const Submission& one) {
      if (one.kind == Submission::Kind::refused) return asker->refuse(problem_of(one));
      asker->answer(receipt(one, *asker));
    });
  };
}
}  // namespace

void answer_orders(FrontContext context, const PendingPtr& asker, const Submissions& answer) {
  if (asker->orders->batch) return answer_batch(*asker, answer.results);
  answer_one(context, asker, answer.results.at(0));
}

Resource order_resource() {
  return {
      .schemas = R"json({
"Orders": {"type": "array", "minItems": 1, "maxItems": 1000, "items": {"$ref": "#/components/schemas/BatchOrder"}},
"Batch": {"oneOf": [{"$ref": "#/components/schemas/Orders"},
  {"type": "object", "additionalProperties": false, "required": ["orders"], "properties": {"orders": {"$ref": "#/components/schemas/Orders"}}}]}
})json",
      .shapes = {described<order_body>, described<batch_order_body>, described<receipt_shape>,
                 described<batch_shape>},
      .routes = {
          {.method = "POST",
           .pattern = "/api/v1/settlements",
           .summary = "Settle one obligation",
           .needs = Scope::settlements_write,
           .control = Control::own_money,
           .moves_money = true,
           .body = "Order",
           .status = 202,
           .answer = "Receipt",
           .parameters = {"Prefer", "traceparent"},
           // What an order can be refused with before anything is recorded.
           .refusals = with_amount(with_key(
               {Errc::same_bank, Errc::currency_mismatch, Errc::unknown_bank, Errc::account_closed,
                Errc::account_unavailable, Errc::no_rail, Errc::amount_below_min, Errc::amount_above_max,
                Errc::date_past, Errc::window_closed, Errc::bank_suspended, Errc::obligation_exists})),
           .other_answers = {{202,
                              "Recorded: being settled, or waiting. With Prefer: wait, the settlement as it "
                              "stands",
                              "Receipt|Settlement"},
                             {200, "With Prefer: wait, the final state", "Settlement"}},
           .read_orders = read_one,
           .keeps_receipt = true},
          {.method = "POST",
           .pattern = "/api/v1/settlements/batch",
           .summary = "Settle up to 1,000 obligations",
           .needs = Scope::settlements_write,
           .control = Control::own_money,
           .moves_money = true,
           .body = "Batch",
           .answer = "BatchAnswer",
           .parameters = {"traceparent"},
           .refusals = {Errc::idempotency_key_missing},
           .read_orders = read_batch,
           .large_body = true},
          {.method = "POST",
           .pattern = "/api/v1/settlements/{id}/retry",
           .summary = "Send an order again that ended unpaid",
           .needs = Scope::settlements_write,
           .control = Control::own_money,
           .moves_money = true,
           .key_in_body = true,
           .body = Route::no_body,
           .status = 202,
           .answer = "Receipt",
           .refusals = {Errc::not_found, Errc::illegal_transition, Errc::obligation_exists,
                        Errc::unknown_bank, Errc::account_closed, Errc::account_unavailable, Errc::no_rail,
                        Errc::window_closed, Errc::bank_suspended},
           .read = retry},
      }};
}
}  // namespace settled
