#include "http/resources/operating/bank_history.hpp"

#include "http/call.hpp"
#include "http/desk.hpp"
#include "http/resources/resources.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {

void BankHistory::note(Micros now, const std::vector<ConnectorView>& connectors) {
  const auto number = now / every;
  if (number <= last_) return;
  // Of moments without an answer nothing is known.
  const auto passed = last_ == 0 ? 1 : std::min(number - last_, moments_max);
  last_ = number;
  length_ = std::min(length_ + passed, moments_max);
  for (const ConnectorView& each : connectors) connectors_[each.name];
  const auto length = static_cast<std::size_t>(length_);
  for (auto& [name, moments] : connectors_) {
    moments.insert(moments.end(), static_cast<std::size_t>(passed), Moment{});
    if (moments.size() < length) moments.insert(moments.begin(), length - moments.size(), Moment{});
    while (moments.size() > length) moments.pop_front();
  }
  for (const ConnectorView& each : connectors) {
    Moment& moment = connectors_[each.name].back();
    if (const auto& times = each.rail.answer_times) {
      moment.p50_ms = times->p50_ms;
      moment.p95_ms = times->p95_ms;
    }
    moment.failed_calls = each.rail.failed_calls;
    moment.in_doubt = each.money.in_doubt.count();
    moment.money_in_doubt = each.money.in_doubt.amounts;
    moment.waiting = each.money.waiting.count();
  }
}

void BankHistory::append_money_in_doubt(std::string& out, const std::deque<Moment>& moments) {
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

void BankHistory::append(std::string& out) const {
  out += '{';
  append_json_time(out, "from", length_ == 0 ? 0 : (last_ - length_ + 1) * every);
  append_json_number(out, "every_seconds", every / 1'000'000);
  append_json_name(out, "connectors");
  out += '[';
  for (const auto& [name, moments] : connectors_) {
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

namespace {
Task show_bank_history(Call& call) {
  query_of(call);
  return [](Desk desk, const TicketPtr& ticket) {
    answer_json(*ticket, 200, [&](std::string& out) { desk.self->state.bank_history.append(out); });
  };
}
}  // namespace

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
