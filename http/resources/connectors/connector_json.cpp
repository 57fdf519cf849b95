#include "http/resources/connectors/connector_json.hpp"

#include "http/answers.hpp"
#include "http/json/sums.hpp"

namespace settled {
namespace {
/// Null, or an object with what `append` writes.
template <class Append>
void append_object_or_null(std::string& out, std::string_view name, bool there, Append append) {
  append_json_name(out, name);
  if (!there) {
    out += "null";
    return;
  }
  out += '{';
  append();
  out += '}';
}

void append_bank_names(std::string& out, std::string_view name, const std::vector<std::string>& banks) {
  append_json_name(out, name);
  out += json_strings(banks);
}

void append_setup(std::string& out, const ConnectorSetup& setup, Lang lang) {
  append_json_member(out, "source", to_string(setup.source));
  append_json_number(out, "version", setup.version);
  append_json_member(out, "status", to_string(setup.status));
  append_json_number(out, "priority", setup.priority);
  append_json_nullable(out, "trouble", setup.trouble.in(lang));
  append_json_name(out, "settings");
  out += setup.settings;
  append_json_name(out, "secrets");
  out += json_array(setup.secrets, [](const SecretInUse& secret) {
    std::string one = "{";
    append_json_member(one, "setting", secret.setting);
    append_json_member(one, "reference", secret.reference);
    append_json_time(one, "rotated_at", secret.made_at);
    append_json_time(one, "expires_at", secret.ends_at);
    return one + '}';
  });
}
}  // namespace

void append_breakers(std::string& out, const RailStatus& rail) {
  append_json_name(out, "breakers");
  out += JsonObject{}
             .text("send", to_string(rail.breaker))
             .text("inquiry", to_string(rail.inquiries_paused ? BreakerState::OPEN : BreakerState::CLOSED))
             .done();
}

std::string exchange_json(const BankExchange& exchange) {
  std::string out = "{";
  append_json_number(out, "id", exchange.id);
  append_json_time(out, "at", exchange.at);
  append_json_member(out, "connector", exchange.connector);
  append_json_member(out, "operation", exchange.operation);
  append_json_nullable(out, "settlement", exchange.settlement ? exchange.settlement.text() : "");
  append_json_nullable(out, "trace_id", exchange.trace_id);
  append_json_number(out, "duration_ms", (exchange.took + 999) / 1'000);
  append_json_member(out, "outcome", exchange.outcome);
  append_json_nullable(out, "code", exchange.code);
  append_json_number(out, "http_status", exchange.http_status);
  append_json_member(out, "request_line", exchange.request_line);
  append_json_member(out, "request", exchange.request);
  append_json_member(out, "response", exchange.response);
  return out + '}';
}

void append_connector(std::string& out, const ConnectorView& c, Lang lang) {
  out += '{';
  append_json_member(out, "name", c.name);
  append_json_member(out, "type", c.type);
  append_bank_names(out, "banks", c.banks);
  append_json_member(out, "state", to_string(c.state));
  append_bank_names(out, "unpaid_banks", c.rail.unpaid_banks);
  append_json_time(out, "since", c.since);
  append_json_member(out, "text", c.text.in(lang));
  append_json_member(out, "breaker", to_string(c.rail.breaker));
  append_json_time(out, "last_answer_at", c.rail.last_answer_at);
  append_object_or_null(out, "last_error", c.rail.failed_at != 0, [&] {
    append_json_time(out, "at", c.rail.failed_at);
    append_json_member(out, "text", c.rail.failure);
  });
  append_json_time(out, "next_check_at", c.rail.next_check_at);
  append_json_number(out, "in_progress", c.rail.in_progress);
  append_json_number(out, "room", c.room);
  append_object_or_null(out, "answer_ms", c.rail.answer_times.has_value(), [&] {
    append_json_number(out, "p50", c.rail.answer_times->p50_ms);
    append_json_number(out, "p95", c.rail.answer_times->p95_ms);
  });
  append_json_number(out, "failed_calls", c.rail.failed_calls);
  append_json_name(out, "in_doubt");
  append_sums(out, c.money.in_doubt);
  append_json_time(out, "oldest_at", c.money.oldest_at);
  out += '}';
  append_json_name(out, "waiting");
  append_sums(out, c.money.waiting);
  append_json_time(out, "first_fails_at", c.first_fails_at);
  out += '}';
  append_object_or_null(out, "hold", c.hold.held(), [&] {
    append_json_member(out, "by", c.hold.by);
    append_json_member(out, "reason", c.hold.reason);
    append_json_time(out, "at", c.hold.at);
  });
  append_json_nullable(out, "incident", c.incident ? c.incident.text() : "");
  append_json_member(out, "id", c.name);
  append_breakers(out, c.rail);
  append_setup(out, c.setup, lang);
  out += '}';
}

void answer_document(PendingRequest& asker, const ConnectorDocument& found) {
  if (!refused(asker, found.refusal)) answer_json(asker, 200, [&](std::string& out) { out = found.json; });
}
}  // namespace settled
