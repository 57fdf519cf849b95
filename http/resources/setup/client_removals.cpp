// Removes a client, and shows the keys and webhooks that it has made (domain/access/departure.hpp). The
// ledger applies the same rules to DELETE /api/v1/records/client/{name}, which keeps no key.
#include "api/webhooks.hpp"
#include "domain/access/departure.hpp"
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/decisions.hpp"

namespace settled {
namespace {
struct ClientRemoval {
  ChangeRecord change = {};
  bool dry_run = false;
};

struct MadeByClient {
  std::vector<AccessKey> keys;
  std::vector<Webhook> webhooks;
};

ClientRemoval client_removal_body(Body& in) {
  in.named("ClientRemoval");
  ClientRemoval asked;
  if (const auto* ids = in.array("keep_keys", false, say_access("keys_of_dry_run"),
                                 {"The ids of keys that stay valid, although the client has seen them."}))
    for (const JsonValue& id : *ids) asked.change.keep_keys.push_back(id.text);
  asked.change.reason = in.reason(false);
  asked.dry_run = in.flag("dry_run", {"Only the list: nothing changes."});
  return asked;
}

void client_removed_shape(Shape out, const ClientRemoval& asked, const MadeByClient& made) {
  out.named("ClientRemoved");
  out.text("client", asked.change.name);
  out.flag("removed", !asked.dry_run, {"False: this is what the removal would do."});
  out.list(
      "keys", made.keys,
      [&](const AccessKey& key) {
        out.text("id", key.id);
        out.text("client", key.client);
        out.flag("passkey", key.passkey.has_value());
        out.flag("seen_whole", was_seen_whole(key), {"False: a second person has taken part in making it."});
        out.flag("revoked", was_seen_whole(key) && !std::ranges::contains(asked.change.keep_keys, key.id));
      },
      {"The valid keys that it has made for other clients. Its own keys always end."});
  out.list("webhooks", made.webhooks,
           [&](const Webhook& one) {
             out.text("id", one.id.text());
             out.text("origin", origin_of(one));
           },
           {"The webhooks that it has made or changed, and that are not switched off. They pause, and their "
            "events wait."});
}

void remove_and_show(const FrontContext& context, const PendingPtr& asker, const ClientRemoval& asked,
                     const MadeByClient& made) {
  if (asked.dry_run) return answer_with(*asker, 200, client_removed_shape, asked, made);
  context.ask<RecordsFound>(&FrontActors::ledger, asked.change, asker,
                            [=](PendingRequest& t, const RecordsFound& found) {
                              if (!found.refusals.empty())
                                return t.refuse(problem_of(found.refusals, MoneyState::untouched));
                              answer_with(t, 200, client_removed_shape, asked, made);
                            });
}

/// A participant's admin finds only the clients of its own team.
std::optional<Refusal> cannot_remove_client(const ChangeRecord& change, const Records& records, Micros now) {
  const std::string& team = change.caller.participant;
  if (!records.in_force(change.kind, change.name, from_now_on) ||
      (!team.empty() && participant_of_client(records, change.name) != team))
    return Refusal{Errc::not_found, "path:name", say_decision("no_such_record", change.kind, change.name),
                   say_decision("name_of_record", change.kind)};
  return cannot_keep_keys(records, change.caller, change.name, change.keep_keys, now);
}

Task remove_client(Call& call) {
  auto name = name_in_path(call);
  auto asked = read_body<client_removal_body>(call);
  if (!asked || !call.errors.empty()) return {};
  asked->change.caller = call.acting();
  asked->change.kind = client_type.name;
  asked->change.name = std::move(name);
  return [removal = *asked, now = call.now](FrontContext context, const PendingPtr& asker) {
    const ChangeRecord& change = removal.change;
    const ListWebhooks its_webhooks{.which = {{}, change.caller.participant}, .shaped_by = change.name};
    context.ask<RecordsFound>(&FrontActors::ledger, ReadRecords{std::string(key_type.name), ""}, asker,
                              [=](PendingRequest& t, const RecordsFound& found) {
                                if (auto refusal = cannot_remove_client(removal.change, found.records, now))
                                  return t.refuse(problem_of(std::move(*refusal), MoneyState::untouched));
                                context.ask<WebhookPage>(
                                    &FrontActors::webhooks, its_webhooks, asker,
                                    [=, keys = keys_made_by(found.records, removal.change.name, now)](
                                        PendingRequest&, const WebhookPage& page) {
                                      MadeByClient made{keys, page.items};
                                      std::erase_if(made.webhooks, [](const Webhook& one) {
                                        return one.state != WebhookState::enabled &&
                                               one.state != WebhookState::paused;
                                      });
                                      remove_and_show(context, asker, removal, made);
                                    });
                              });
  };
}
}  // namespace

Resource client_removal_resource() {
  return {.shapes = {described<client_removal_body>, described<client_removed_shape>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/clients/{name}/remove",
               .summary =
                   "Remove a client with its open requests, and list the keys and webhooks that it has made",
               .needs = also_of_team(Scope::clients_write),
               .control = Control::free,
               .body = "ClientRemoval",
               .answer = "ClientRemoved",
               .refusals = {Errc::not_found, Errc::same_person},
               .read = remove_client},
          }};
}
}  // namespace settled
