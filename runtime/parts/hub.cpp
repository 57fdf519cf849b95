// The hub of a payment scheme: its client, the actors of its settlements, and what they report.
#include "actors/hub/hub_recorder.hpp"
#include "actors/hub/hub_supervisor.hpp"
#include "config/load.hpp"
#include "connectors/mojaloop_hub/mojaloop_hub.hpp"
#include "runtime/parts/connectors.hpp"
#include "security/hmac.hpp"
#include "storage/hub/pg_hub.hpp"
#include "telemetry/log.hpp"

#include <caf/send.hpp>

namespace settled {
namespace {
/// What a participant has declared, in a form that never changes.
std::string declared(const HubNotice& notice) {
  std::string text = "notice/1";
  for (const auto& part :
       {std::to_string(notice.settlement), notice.participant, std::to_string(notice.amount.minor),
        std::string(notice.amount.currency.code()), notice.reference})
    text += '\n' + part;
  return text;
}
}  // namespace

void start_hub(PartContext& context) {
  if (context.config.hub.base_url.empty()) return;
  const auto hub_books = context.supervision.start<caf::detached>(
      ActorKind::hub_books, pg_hub, PgHubSettings{context.database_url, context.config.hub.policy});
  const HubRecorderSettings recording{
      .books = hub_books,
      .ledger = context.actors.ledger,
      .on_event = [&context, statements = context.actors.reconciler.handle()](
                      std::string_view kind, std::int64_t settlement, const std::string& payload) {
        context.metrics.hub_event(kind);
        // Its line may be there already.
        if (kind == "hub.notice_accepted" &&
            context.config.hub.policy.quorum == HubQuorum::notice_and_evidence)
          caf::anon_send(statements, Reconcile{});
        const bool needs_people =
            kind == "hub.reminder" || kind == "hub.late" || kind == "hub.notice_refused";
        if (needs_people)
          log_warning("hub", {{"event", kind}, {"settlement", settlement}, {"what", payload}});
        else
          log_info("hub", {{"event", kind}, {"settlement", settlement}, {"what", payload}});
      }};
  const auto recorder =
      context.supervision.start({ActorKind::bulk_recorder, "hub_recorder"}, hub_recorder, recording);
  const auto client = std::make_shared<MojaloopHub>(
      MojaloopHubSettings{.base_url = context.config.hub.base_url,
                          .ledger_url = context.config.hub.ledger_url,
                          .token = context.config.hub.token,
                          .on_call = [&context](const CallRecord& call) { tell_call(context, call); }},
      client_with(context.connectors.http_client, "", context.config.hub.ca_file));
  const HubSupervisorSettings settings{
      .context = std::make_shared<HubContext>(HubContext{
          .hub = client,
          .books = hub_books,
          .recorder = recorder,
          .policy = context.config.hub.policy,
          .clock = context.clock,
          .ids = context.ids,
          .chance = system_chance(),
          .receipt = [key = context.process.secret_key](
                         const HubNotice& notice) { return hmac_sha256_hex(key, declared(notice)); }}),
      .restarts = context.config.supervision.of(ActorKind::hub_settlement),
      .on_failure =
          [&context](std::int64_t settlement, const std::string& why, bool given_up) {
            log_error(given_up ? "hub_settlement_parked" : "hub_settlement_restarts",
                      {{"settlement", settlement}, {"why", why}});
            context.supervision.failed(ActorKind::hub_settlement, std::to_string(settlement) + ": " + why,
                                       given_up);
          },
      .on_reachable = [&context](bool answers) { context.metrics.hub_reachable(answers); }};
  context.actors.hub = context.supervision.start(ActorKind::hub_supervisor, hub_supervisor, settings);
  context.supervision.add_children(ActorKind::hub_supervisor, ActorKind::hub_settlement);
}
}  // namespace settled
