// Call-backs of wallet operators: "look, something has happened to this payment". They are not signed, so
// nothing in their bodies is believed. All that follows is that the operator is asked now, and not at the
// next regular time. A lost call-back costs a few seconds, and a false one costs a question.
//
// No API key is needed. The path has our reference, which cannot be guessed (ledger/bank_reference.hpp).
#include "http/call.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "security/hmac.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/json/json_value.hpp"

#include <string>

namespace settled {
namespace {
void thanks_shape(Shape out, std::string_view finding) {
  out.named("CallbackReceived");
  out.flag("received", true, {"The operator is asked for the payment's state."});
  out.text("finding", finding, {.one_of = "expected|before_the_answer|already_final|other_amount"});
}

void thank(PendingRequest& asker, std::string_view finding) {
  answer_with(asker, 200, thanks_shape, finding);
}

/// Nothing that the operator says can change these two.
bool settled_for_good(const Settlement& s) {
  return s.status == Status::COMPLETED || s.status == Status::FAILED;
}

/// Empty if the body names none.
std::string amount_in(std::string_view body) {
  const auto json = json_value_from(body);
  const JsonValue* amount = json ? json->member("amount") : nullptr;
  return amount ? amount->text : "";
}

std::string_view finding_of(const Settlement& s, const std::string& claimed) {
  const auto minor = parse_amount(claimed, s.order.amount.currency);
  if (!claimed.empty() && (!minor || *minor != s.order.amount.minor)) return "other_amount";
  if (settled_for_good(s)) return "already_final";
  return s.status == Status::EXECUTING ? "before_the_answer" : "expected";
}

Task receive(Call& call) {
  const auto id = id_in_path<SettlementId>(call);
  if (!id) return {};
  return [id = *id, proof = std::string(call.slot(1)), claimed = amount_in(call.request.body)](
             FrontContext context, const PendingPtr& asker) {
    // Anybody can call this. So only a few at a time may ask the reader, which others need, too.
    const auto& under_way = context.state.callbacks;
    if (*under_way >= context.state.limits.callbacks_max)
      return asker->refuse(problem_of({Errc::overloaded, "", say_account("busy")}, MoneyState::none));
    ++*under_way;
    const std::shared_ptr<void> place(nullptr, [under_way](void*) { --*under_way; });
    context.ask<SettlementFound>(
        &FrontActors::reader, ReadSettlement{id}, asker,
        [=](PendingRequest& t, const SettlementFound& found) {
          const Settlement& s = found.settlement;
          if (!found.found || !equal_in_constant_time(proof, s.reference))
            return t.refuse(nothing_here(say_account("no_such_settlement")));
          const auto finding = finding_of(s, claimed);
          if (settled_for_good(s)) return thank(t, finding);
          context.ask<Count>(
              &FrontActors::intake, WatchEnded{{s}}, asker,
              [place, finding](PendingRequest& answered, const Count&) { thank(answered, finding); });
        });
  };
}

Route route(std::string_view method) {
  return {.method = method,
          .pattern = "/api/v1/callbacks/{id}/{proof}",
          .summary = "For wallet operators: something has happened to a payment",
          .needs = Scope::open,
          .control = Control::free,
          .answer = "CallbackReceived",
          .refusals = {Errc::not_found},
          .read = receive};
}
}  // namespace

Resource callback_resource() {
  return {.shapes = {described<thanks_shape>}, .routes = {route("POST"), route("PUT")}};
}
}  // namespace settled
