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

void append_money_in_doubt(std::string& out, const std::deque<Moment>& moments) {
  append_json_name(out, "money_in_doubt");
  out += '[';
  for (const Moment& moment : moments) {
    if (out.back() != '[') out += ',';
    JsonObject amounts;
    for (const Sum& sum : moment.money_in_doubt)
      amounts.text(sum.currency.code(), format_amount(sum.minor, sum.currency));
    out += moment.in_doubt < 0 ? "null" : amounts.done();
  }
  out += ']';
}

Task show_bank_history(Call& call) {
  query_of(call);
  return [](FrontContext context, const PendingPtr& asker) {
    answer_json(*asker, 200,
                [&](std::string& out) { append_history(out, context.self->state.bank_history); });
  };
}
}  // namespace

void append_history(std::string& out, const BankHistory& history) {
  out += '{';
  append_json_time(out, "from", history.from());
  append_json_number(out, "every_seconds", BankHistory::every / 1'000'000);
  append_json_name(out, "connectors");
  out += '[';
  for (const auto& [name, moments] : history.connectors()) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_member(out, "name", name);
    const auto append_all = [&, &all = moments](std::string_view what, std::int64_t Moment::*value) {
      append_json_name(out, what);
      out += '[';
      for (const Moment& moment : all) {
        if (out.back() != '[') out += ',';
        out += moment.*value < 0 ? "null" : std::to_string(moment.*value);
      }
      out += ']';
    };
    append_all("p50_ms", &Moment::p50_ms);
    append_all("p95_ms", &Moment::p95_ms);
    append_all("failed_calls", &Moment::failed_calls);
    append_all("in_doubt", &Moment::in_doubt);
    append_money_in_doubt(out, moments);
    append_all("waiting", &Moment::waiting);
    out += '}';
  }
  out += "]}";
}

Resource bank_history_resource() {
  return {
      .schemas = R"json({
"ConnectorHistory": {"type": "object", "required": ["from", "every_seconds", "connectors"], "properties": {
  "from": {"$ref": "#/components/schemas/Time", "description": "The time of the first value. Null: there is none yet."},
  "every_seconds": {"type": "integer"},
  "connectors": {"type": "array", "items": {"type": "object", "required": ["name", "p50_ms", "p95_ms", "failed_calls", "in_doubt", "money_in_doubt", "waiting"], "properties": {
    "name": {"type": "string"},
    "p50_ms": {"type": "array", "items": {"type": ["integer", "null"]}}, "p95_ms": {"type": "array", "items": {"type": ["integer", "null"]}},
    "failed_calls": {"type": "array", "items": {"type": ["integer", "null"]}},
    "money_in_doubt": {"type": "array", "items": {"type": ["object", "null"], "description": "The amount under each currency's code.", "additionalProperties": {"$ref": "#/components/schemas/AmountText"}}},
    "in_doubt": {"type": "array", "items": {"type": ["integer", "null"]}}, "waiting": {"type": "array", "items": {"type": ["integer", "null"]}}}}}}}
})json",
      .routes = {{.method = "GET",
                  .pattern = "/api/v1/connector-history",
                  .summary = "How each connector answered in the last twelve hours, and what was in doubt",
                  .needs = Scope::operations_read,
                  .answer = "ConnectorHistory",
                  .read = show_bank_history}}};
}
}  // namespace settled
