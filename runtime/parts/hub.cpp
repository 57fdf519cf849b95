// The hub of a payment scheme: its client, the actors of its settlements, and what they report.
#include "actors/hub/hub_recorder.hpp"
#include "actors/hub/hub_supervisor.hpp"
#include "config/load.hpp"
#include "connectors/mojaloop_hub/mojaloop_hub.hpp"
#include "runtime/system_impl.hpp"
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

HubSupervisorActor System::Impl::start_hub() {
  if (config.hub.base_url.empty()) return {};
  const auto hub_books = caf::actor_cast<HubBooksWithEvents>(
      supervised(ActorKind::hub_books,
                 [settings = PgHubSettings{database_url, config.hub.policy}](caf::event_based_actor* self) {
                   return caf::actor_cast<caf::actor>(self->spawn<caf::detached>(pg_hub, settings));
                 }));
  const HubRecorderSettings recording{
      .books = hub_books,
      .ledger = ledger,
      .on_event = [this, statements = reconciler_actor](std::string_view kind, std::int64_t settlement,
                                                        const std::string& payload) {
        metrics.hub_event(kind);
        // Its line may be there already.
        if (kind == "hub.notice_accepted" && config.hub.policy.quorum == HubQuorum::notice_and_evidence)
          caf::anon_send(statements, Reconcile{});
        const bool needs_people =
            kind == "hub.reminder" || kind == "hub.late" || kind == "hub.notice_refused";
        if (needs_people)
          log_warning("hub", {{"event", kind}, {"settlement", settlement}, {"what", payload}});
        else
          log_info("hub", {{"event", kind}, {"settlement", settlement}, {"what", payload}});
      }};
  const auto recorder = caf::actor_cast<HubRecorderActor>(supervised(
      ActorKind::bulk_recorder,
      [recording](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(hub_recorder, recording));
      },
      "hub_recorder"));
  const auto client = std::make_shared<MojaloopHub>(
      MojaloopHubSettings{.base_url = config.hub.base_url,
                          .ledger_url = config.hub.ledger_url,
                          .token = config.hub.token,
                          .on_call = [this](const CallRecord& call) { tell_call(call); }},
      client_with(http_client, "", config.hub.ca_file));
  const HubSupervisorSettings settings{
      .context = std::make_shared<HubContext>(HubContext{
          .hub = client,
          .books = hub_books,
          .recorder = recorder,
          .policy = config.hub.policy,
          .clock = clock,
          .ids = ids,
          .chance = system_chance(),
          .receipt = [key = process.secret_key](
                         const HubNotice& notice) { return hmac_sha256_hex(key, declared(notice)); }}),
      .restarts = config.supervision.of(ActorKind::hub_settlement),
      .on_failure =
          [this](std::int64_t settlement, const std::string& why, bool given_up) {
            log_error(given_up ? "hub_settlement_parked" : "hub_settlement_restarts",
                      {{"settlement", settlement}, {"why", why}});
            actor_failed(ActorKind::hub_settlement, "hub_settlement", std::to_string(settlement) + ": " + why,
                         given_up);
          },
      .on_reachable = [this](bool answers) { metrics.hub_reachable(answers); }};
  auto desk = caf::actor_cast<HubSupervisorActor>(
      supervised(ActorKind::hub_supervisor, [settings](caf::event_based_actor* self) {
        return caf::actor_cast<caf::actor>(self->spawn(hub_supervisor, settings));
      }));
  supervised_by(ActorKind::hub_supervisor, ActorKind::hub_settlement);
  return desk;
}
}  // namespace settled
