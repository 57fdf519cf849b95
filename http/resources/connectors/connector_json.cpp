#include "http/resources/connectors/connector_json.hpp"

#include "http/answers.hpp"
#include "http/json/sums.hpp"

namespace settled {
namespace {

void setup_rows(Shape out, const ConnectorSetup& setup, Lang lang) {
  out.text("source", to_string(setup.source), {.one_of = "file|record|sandbox"});
  out.number("version", setup.version, {"Of the record that it runs with; 0: it has none."});
  out.text("status", to_string(setup.status), {.one_of = "active|draining|testing"});
  out.number("priority", setup.priority);
  out.texts("carries", setup.carries,
            {"Of settlements (between banks), payouts and wallets. None: it only reads."});
  out.text_or_null("trouble", setup.trouble.in(lang), {"Why its newest settings or secrets are not in use."});
  out.json("settings", setup.settings, {"As PUT takes them."});
  out.list("secrets", setup.secrets, [&](const SecretInUse& secret) {
    out.text("setting", secret.setting);
    out.text("reference", secret.reference);
    out.time("rotated_at", secret.made_at);
    out.time("expires_at", secret.ends_at);
  });
}
}  // namespace

void breakers_rows(Shape out, const RailStatus& rail) {
  out.object("breakers", [&] {
    out.named("Breakers");
    out.text("send", to_string(rail.breaker), {.one_of = "CLOSED|OPEN|HALF_OPEN"});
    out.text("inquiry", to_string(rail.inquiries_paused ? BreakerState::OPEN : BreakerState::CLOSED),
             {.one_of = "CLOSED|OPEN"});
  });
}

void exchange_shape(Shape out, const BankExchange& exchange) {
  out.named("Exchange");
  out.number("id", exchange.id);
  out.time("at", exchange.at);
  out.text("connector", exchange.connector);
  out.text("operation", exchange.operation, {.like = "send|inquiry|quote|health|statement"});
  out.id_or_null("settlement", exchange.settlement);
  out.text_or_null("trace_id", exchange.trace_id);
  out.number("duration_ms", (exchange.took + 999) / 1'000);
  out.text("outcome", exchange.outcome, {.one_of = "accepted|completed|rejected|not_sent|not_found|unknown"});
  out.text_or_null("code", exchange.code);
  out.number("http_status", exchange.http_status, {"0: there was no answer."});
  out.text("request_line", exchange.request_line);
  out.text("request", exchange.request, {"Redacted, and cut after 2 KiB."});
  out.text("response", exchange.response);
}

void connector_shape(Shape out, const ConnectorView& c, Lang lang) {
  out.named("Connector");
  out.text("name", c.name, {.like = "DAKAR"});
  out.text("type", c.type);
  out.texts("banks", c.banks,
            {.says = "Who is paid over it: BICs of banks, or codes of operators. Empty: all others.",
             .like = "DAKRSNDA|MTN-GH"});
  out.text("state", to_string(c.state),
           {.says = "not_paying: the bank answers inquiries, but takes no payment. locked_out: it refuses "
                    "our account, or the TLS handshake fails.",
            .one_of = "working|silent|recovering|held|not_paying|locked_out"});
  out.texts("unpaid_banks", c.rail.unpaid_banks,
            {"With not_paying: the banks or operators for which it takes no payment."});
  out.time("since", c.since, {"Null: since the start."});
  out.text("text", c.text.in(lang), {"What people should know, in their language. Empty if it works."});
  out.text("breaker", to_string(c.rail.breaker), {.one_of = "CLOSED|OPEN|HALF_OPEN"});
  out.time("last_answer_at", c.rail.last_answer_at);
  out.object_or_null("last_error", c.rail.failed_at != 0, [&] {
    out.time("at", c.rail.failed_at);
    out.text("text", c.rail.failure.in(Lang::en));
    out.text("words", c.rail.failure.in(lang), {"The same in the language of the request."});
  });
  out.time("next_check_at", c.rail.next_check_at);
  out.number("in_progress", c.rail.in_progress, {"Payments at the bank now."});
  out.number("room", c.room, {"How many may be there at once."});
  out.object_or_null(
      "answer_ms", c.rail.answer_times.has_value(),
      [&] {
        const auto times = c.rail.answer_times.value_or(RailStatus::AnswerTimes{});
        out.number("p50", times.p50_ms);
        out.number("p95", times.p95_ms);
      },
      {"Of the last minutes: half of the payments, and 95 of 100, were answered within this time."});
  out.number("failed_calls", c.rail.failed_calls,
             {"Payments and inquiries of the last minute that got no answer or an error."});
  out.object("in_doubt", [&] {
    out.extends(with(sums_shape, c.money.in_doubt));
    out.time("oldest_at", c.money.oldest_at);
  });
  out.object("waiting",
             [&] {
               out.extends(with(sums_shape, c.money.waiting));
               out.time("first_fails_at", c.first_fails_at,
                        {"When the first of them expires if its bank does not take it."});
             },
             {"The money is held, and nothing is on its way."});
  out.object_or_null("hold", c.hold.held(), [&] {
    out.text("by", c.hold.by);
    out.text("reason", c.hold.reason);
    out.time("at", c.hold.at);
  });
  out.id_or_null("incident", c.incident, {"The open one, inc_…."});
  out.text("id", c.name, {"Its name."});
  breakers_rows(out, c.rail);
  setup_rows(out, c.setup, lang);
}

void answer_document(PendingRequest& asker, const ConnectorDocument& found) {
  if (!refused(asker, found.refusal)) answer_json(asker, 200, found.json);
}
}  // namespace settled
