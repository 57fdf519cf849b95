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
std::string today_of(const Call& call) {
  std::string text;
  append_json_time(text, call.now);
  return text.substr(1, 10);
}

void read_one(Call& call, NewOrders& orders) {
  auto in = body_of(call, parse_order(call.request.body, today_of(call)));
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
  response.body.reserve(900);
  append_receipt(response.body, submission.settlement, asker.viewer);
  return response;
}

/// After Prefer: wait. `settlement` is as it was at the end of the wait.
void answer_waited(PendingRequest& asker, const Settlement& settlement, const Aftermath& after,
                   bool replayed) {
  auto response = json_response(final_status(settlement.status) ? 200 : 202);
  response.headers.emplace_back("Location", location(settlement.id));
  response.headers.emplace_back("Preference-Applied", "wait=" + std::to_string(asker.orders->wait->count()));
  if (replayed) mark_replayed(response);
  response.body.reserve(1400);
  append_settlement(response.body, settlement, asker.viewer, after);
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

void append_element(std::string& out, const Submission& s, std::size_t index, const PendingRequest& asker) {
  if (s.kind == Submission::Kind::refused) {
    const auto problem = problem_in_batch(s, index);
    fmt::format_to(std::back_inserter(out), "\"status\":{}", http_status(problem.code));
    append_refusal_members(out, problem, asker.lang);
    if (!problem.existing_id.empty()) append_json_member(out, "existing", problem.existing_id);
    return;
  }
  out += "\"status\":202";
  if (s.kind == Submission::Kind::replayed) out += ",\"replayed\":true";
  append_json_name(out, "settlement");
  append_receipt(out, s.settlement, asker.viewer);
}

/// The refusals of malformed orders and the results of the others, in the batch's order.
void answer_batch(PendingRequest& asker, const std::vector<Submission>& results) {
  const auto& elements = asker.orders->elements;
  auto response = json_response(200);
  std::string& out = response.body;
  out.reserve(200 + elements.size() * 900);
  out += "{\"results\":[";
  std::size_t next = 0, accepted = 0, replayed = 0, refused = 0;
  for (std::size_t i = 0; i < elements.size(); ++i) {
    fmt::format_to(std::back_inserter(out), "{}{{\"index\":{},", i == 0 ? "" : ",", i);
    if (!elements[i].empty()) {
      const auto problem = problem_of(elements[i], MoneyState::untouched);
      fmt::format_to(std::back_inserter(out), "\"status\":{}", http_status(problem.code));
      append_refusal_members(out, problem, asker.lang);
      ++refused;
    } else {
      const Submission& s = results.at(next++);
      append_element(out, s, i, asker);
      ++(s.kind == Submission::Kind::accepted   ? accepted
         : s.kind == Submission::Kind::replayed ? replayed
                                                : refused);
    }
    out += '}';
  }
  fmt::format_to(std::back_inserter(out), R"(],"accepted":{},"replayed":{},"refused":{}}})", accepted,
                 replayed, refused);
  asker.answer(std::move(response));
}

Task retry(Call& call) {
  for (auto& error : check_no_body(call.request.body)) call.errors.push_back(std::move(error));
  const auto id = id_in_path<SettlementId>(call);
  if (!id) return {};
  return [id = *id, caller = call.acting(), trace_id = call.request.trace_id](FrontContext context,
                                                                              const PendingPtr& asker) {
    retry_settlement(context, asker, caller, id, trace_id, [asker](const Submission& one) {
      one.kind == Submission::Kind::refused ? asker->refuse(problem_of(one))
                                            : asker->answer(receipt(one, *asker));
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
"Order": {"type": "object", "additionalProperties": false, "required": [], "properties": {
    "past_date": {"enum": ["refuse", "today"], "default": "refuse", "description": "What happens to a settlement_date that is over. Not part of what makes two requests the same."}},
  "examples": [{"obligation_id": "OB-1", "from_bank": "ABIDCIAB", "to_bank": "DAKRSNDA", "amount": "150000", "currency": "XOF"}]},
"BatchOrder": {"type": "object", "additionalProperties": false, "required": [], "properties": {
    "idempotency_key": {"type": "string", "minLength": 1, "maxLength": 255, "description": "The header's key, a slash and the index when left out."},
    "former_key": {"type": "string", "minLength": 1, "maxLength": 255, "description": "A key under which this order may have been sent before. If it was, that order is the answer."},
    "past_date": {"enum": ["refuse", "today"], "default": "refuse"}}},
"Orders": {"type": "array", "minItems": 1, "maxItems": 1000, "items": {"$ref": "#/components/schemas/BatchOrder"}},
"Batch": {"oneOf": [{"$ref": "#/components/schemas/Orders"},
  {"type": "object", "additionalProperties": false, "required": ["orders"], "properties": {"orders": {"$ref": "#/components/schemas/Orders"}}}]},
"Receipt": {"type": "object", "description": "What the first commit recorded; a replay is equal byte for byte.",
  "required": ["id", "status", "reference", "created_at", "checkpoints", "failure", "links"],
  "properties": {"id": {"type": "string"}, "status": {"enum": ["EXECUTING", "FAILED", "PENDING", "VALIDATING", "COMPLETED"], "description": "COMPLETED at once: both banks have their accounts here."},
    "reference": {"type": "string"}, "created_at": {"$ref": "#/components/schemas/Time"},
    "checkpoints": {"type": "array", "items": {"$ref": "#/components/schemas/Checkpoint"}},
    "failure": {"$ref": "#/components/schemas/Failure"}, "value_date": {"type": ["string", "null"], "format": "date", "description": "The business day that it counts for."},
    "next_cut_off": {"$ref": "#/components/schemas/Time"}, "waiting": {"$ref": "#/components/schemas/Waiting"},
    "links": {"$ref": "#/components/schemas/Links"}}},
"BatchAnswer": {"type": "object", "required": ["results", "accepted", "replayed", "refused"], "properties": {
  "results": {"type": "array", "items": {"type": "object", "required": ["index", "status"], "properties": {
    "index": {"type": "integer"}, "status": {"type": "integer"}, "replayed": {"type": "boolean"},
    "settlement": {"$ref": "#/components/schemas/Receipt"}, "code": {"type": "string"}, "detail": {"type": "string"},
    "errors": {"type": "array", "items": {"$ref": "#/components/schemas/FieldError"}}, "existing": {"type": "string"}}}},
  "accepted": {"type": "integer"}, "replayed": {"type": "integer"}, "refused": {"type": "integer"}}}
})json",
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
           .refusals = with_amount(
               with_key({Errc::same_bank, Errc::currency_mismatch, Errc::unknown_bank, Errc::account_closed,
                         Errc::no_rail, Errc::amount_below_min, Errc::amount_above_max, Errc::date_past,
                         Errc::window_closed, Errc::bank_suspended, Errc::obligation_exists})),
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
                        Errc::unknown_bank, Errc::account_closed, Errc::no_rail, Errc::window_closed,
                        Errc::bank_suspended},
           .read = retry},
      }};
}
}  // namespace settled
