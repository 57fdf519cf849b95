// The last hours of each connection to a bank, for pictures.
#include "http/resources/operating/bank_history.hpp"

#include "http/call.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {

namespace {
using Moment = BankHistory::Moment;

std::string money_in_doubt_at(const Moment& moment) {
  JsonObject amounts;
  for (const Sum& sum : moment.money_in_doubt)
    amounts.text(sum.currency.code(), format_amount(sum.minor, sum.currency));
  return moment.in_doubt < 0 ? "null" : amounts.done();
}

void series_row(Shape out, Shape::Name name, const std::deque<Moment>& moments, std::int64_t Moment::*value,
                const char* says = nullptr) {
  const auto at = [value](const Moment& one) { return one.*value < 0 ? "null" : std::to_string(one.*value); };
  out.json(name, json_array(moments, at),
           {.says = says, .more = R"({"type":"array","items":{"type":["integer","null"]}})"});
}

Task show_bank_history(Call& call) {
  query_of(call);
  return [](FrontContext context, const PendingPtr& asker) {
    answer_with(*asker, 200, history_shape, context.state.bank_history);
  };
}
}  // namespace

void history_shape(Shape out, const BankHistory& history) {
  out.named("ConnectorHistory");
  out.time("from", history.from(), {"The time of the first value. Null: there is none yet."});
  out.number("every_seconds", BankHistory::every / 1'000'000);
  out.list("connectors", history.connectors(), [&](const auto& each) {
    const auto& [name, moments] = each;
    out.text("name", name);

    series_row(out, "p50_ms", moments, &Moment::p50_ms);
    series_row(out, "p95_ms", moments, &Moment::p95_ms);
    series_row(out, "failed_calls", moments, &Moment::failed_calls);
    series_row(out, "in_doubt", moments, &Moment::in_doubt);
    out.json(
        "money_in_doubt", json_array(moments, money_in_doubt_at),
        {.more =
             R"({"type":"array","items":{"type":["object","null"],"description":"The amount under each currency's code.","additionalProperties":{"$ref":"#/components/schemas/AmountText"}}})"});
    series_row(out, "waiting", moments, &Moment::waiting);
  });
}

Resource bank_history_resource() {
  return {
      .shapes = {described<history_shape>},
      .routes = {{.method = "GET",
                  .pattern = "/api/v1/connector-history",
                  .summary = "How each connector answered in the last twelve hours, and what was in doubt",
                  .needs = Scope::operations_read,
                  .answer = "ConnectorHistory",
                  .read = show_bank_history}}};
}
}  // namespace settled
