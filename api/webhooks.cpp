#include "api/webhooks.hpp"

#include "api/access/admission.hpp"
#include "text/json/json_text.hpp"

namespace settled {

std::vector<std::string> event_parties_of(const Client& client) {
  auto parties = parties_of(Viewer(client, Lang::en));
  if (!parties.empty()) parties.push_back('#' + client.dfsp);
  return parties;
}

std::optional<Refusal> cannot_read_objects(const Client& client) {
  if (auto refusal = not_admitted(client, Scope::transfers_read, false)) return refusal;
  return not_admitted(client, Scope::settlements_read, false);
}

std::optional<Refusal> cannot_change_webhooks(const Client& client) {
  if (auto refusal = cannot_read_objects(client)) return refusal;
  if (client.participant == house) return not_admitted(client, Scope::clients_write, false);
  return client.scopes.has(Scope::settlements_write) ? std::nullopt
                                                     : not_admitted(client, Scope::transfers_write, false);
}

std::string origin_of(const Webhook& webhook) {
  return webhook.url.substr(0, webhook.url.find_first_of("/?", std::string_view("https://").size()));
}

void note_webhook(const FrontContext& context, const Caller& caller, const char* kind,
                  const Webhook& changed) {
  const auto payload = JsonObject{}
                           .text("webhook", changed.id.text())
                           .text("participant", changed.participant)
                           .text("origin", origin_of(changed))
                           .text("state", to_string(changed.state))
                           .done();
  context.state.actors.ledger.tell(NoteEvent{.kind = kind, .payload = payload, .caller = caller});
}

void change_webhook(const FrontContext& context, const RequesterPtr& requester, const Caller& caller,
                    const char* kind, ChangeWebhook change,
                    const std::function<void(const WebhookPage&)>& then) {
  change.client = caller.client;
  change.key = caller.key;
  context.ask<WebhookPage>(&FrontActors::webhooks, std::move(change), requester,
                           [=](Requester& asker, const WebhookPage& changed) {
                             if (changed.refusal.code != Errc::ok) return asker.decline(changed.refusal);
                             // The change is durable. Its client must get the secret, whatever becomes of the
                             // note.
                             if (!changed.replayed) note_webhook(context, caller, kind, changed.items.at(0));
                             then(changed);
                           });
}
}  // namespace settled
