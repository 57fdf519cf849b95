#include "storage/webhooks/pg_webhook_store.hpp"

#include "domain/access/departure.hpp"
#include "security/hmac.hpp"
#include "security/webhook_signature.hpp"
#include "storage/pg/database_actor.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/webhooks/pg_client_events.hpp"
#include "storage/webhooks/pg_webhook_rows.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/catalogue/webhooks.hpp"
#include "text/json/json_text.hpp"

#include <caf/actor_system.hpp>
#include <caf/send.hpp>
#include <caf/typed_event_based_actor.hpp>
#include <fmt/format.h>

namespace settled {
namespace {
class WebhookStore {
 public:
  explicit WebhookStore(WebhookStoreSettings settings) : settings_(std::move(settings)) {}

  /// Returns what the last question has ended, and forgets it.
  std::vector<WebhookEnd> take_ends() { return std::exchange(ends_, {}); }

  std::vector<Webhook> as_they_are(const pqxx::result& rows) const {
    const auto records = settings_.records();
    auto all = webhooks_from(rows);
    for (Webhook& one : all) one = with_pause(std::move(one), *records);
    return all;
  }

  WebhookPage shaped_by(pqxx::work& tx, const ListWebhooks& q) const {
    auto all = as_they_are(tx.exec_params(
        "select * from webhooks where state <> 'removed' and ($1 = '' or participant = $1) order by id desc",
        q.which.only_owner));
    std::erase_if(all, [&, records = settings_.records()](const Webhook& one) {
      return !was_shaped_by(one, q.shaped_by, *records);
    });
    return {{std::move(all)}};
  }

  WebhookPage done(pqxx::work& tx, const ListWebhooks& q) const {
    if (!q.shaped_by.empty()) return shaped_by(tx, q);
    constexpr const char* query = R"(
      select * from webhooks where state <> 'removed' and ($1::uuid is null or id = $1) and ($2 = '' or participant = $2)
        and ($3::uuid is null or id < $3) order by id desc limit $4)";
    WebhookPage page{as_they_are(
        tx.exec_params(query, or_null(q.which.id.uuid), q.which.only_owner, or_null(q.before), q.limit + 1))};
    if (const auto* last = cut_to(page.items, q.limit)) page.next = last->id.uuid;
    if (q.which.id && page.items.empty())
      page.refusal = {Errc::not_found, input::subject, say_webhook("no_such_webhook")};
    return page;
  }

  Result<Webhook> find(pqxx::work& tx, const OwnWebhook& which) const {
    auto found = done(tx, ListWebhooks{which});
    if (found.refusal.code != Errc::ok) return std::move(found.refusal);
    return std::move(found.items.at(0));
  }

  /// For a request that makes deliveries due. The new version makes the sender look at once.
  std::optional<Refusal> cannot_wake(pqxx::work& tx, const OwnWebhook& which) const {
    auto found = find(tx, which);
    if (!found) return std::move(found.refusal());
    if (auto refusal = cannot_deliver_to(*found)) return refusal;
    if (settings_.is_rehearsal)
      return Refusal{Errc::illegal_transition, "", say_concern("concern_rehearsal")};
    tx.exec_params0("update webhooks set version = version + 1 where id = $1", to_string(which.id.uuid));
    return std::nullopt;
  }

  Result<Webhook> make(pqxx::work& tx, const ChangeWebhook& q) const {
    const auto has =
        tx.exec_params1("select count(*) from webhooks where participant = $1 and state <> 'removed'",
                        q.participant)[0]
            .as<int>();
    if (auto refusal = no_further_webhook(q.participant, has)) return std::move(*refusal);
    constexpr const char* insert = R"(
      insert into webhooks(id, participant, url, types, description, state, salt, after_seq, created_by, created_with)
      values ($1, $2, '', '*', '', 'enabled', $3, $4, $5, $6) returning *)";
    return webhooks_from(tx.exec_params(insert, to_string(q.mark.put_on(settings_.ids())), q.participant,
                                        random_hex(16), read_end_of_log(tx), q.client, q.key))
        .at(0);
  }

  WebhookPage done(pqxx::work& tx, const ChangeWebhook& q) {
    const auto records = settings_.records();
    // The request may have been on its way while its client was removed.
    if (lost_right_at(*records, q.client, {Scope::open}, from_now_on) != 0)
      return {.refusal = key_is_revoked()};
    if (q.mark)
      for (const Webhook& made : as_they_are(tx.exec_params(
               "select * from webhooks where participant = $1 and state <> 'removed'", q.participant)))
        if (q.mark.is_on(made.id.uuid)) return {{{made}}, "", {}, true};
    if (auto wrong = q.url ? settings_.check_url(*q.url) : std::nullopt)
      return {.refusal = std::move(*wrong)};
    const auto before = q.which.id ? find(tx, q.which) : make(tx, q);
    if (!before) return {.refusal = before.refusal()};
    const auto id = to_string(before->id.uuid);
    if (q.overlap_hours)
      tx.exec_params0(
          "update webhooks set former_salt = salt, former_ends_at = now() + $2::int * interval '1 hour', "
          "salt = $3 where id = $1",
          id, *q.overlap_hours, random_hex(16));
    const auto url = q.url.value_or(before->url);
    const WebhookState state = q.state.value_or(before->state);
    constexpr const char* update = R"(
      with hurried as (update webhook_deliveries set due_us = 1 where $6 and webhook = $1 and state = 'pending' and due_us > 1)
      update webhooks set url = $2, types = $3, description = $4, state = $5, version = version + 1,
                          failing_since = case when not $6 then failing_since end,
                          changed_with = changed_with || jsonb_build_object($7::text, (extract(epoch from now()) * 1e6)::bigint,
                                                                           $8::text, $9::bigint)
      where id = $1 returning *)";
    const auto types = q.types.value_or(before->types);
    const auto stored_state = state == WebhookState::paused ? WebhookState::enabled : state;
    const Micros resumed_after =
        q.state == WebhookState::enabled ? last_departure(*before, *records).at : before->resumed_after;
    WebhookPage page{as_they_are(tx.exec_params(
        update, id, url, fmt::format("{}", fmt::join(types, ",")),
        q.description.value_or(before->description), std::string(to_string(stored_state)),
        begins_anew(*before, url, state), q.key, std::string(resumed_after_member), resumed_after))};
    if (q.which.id &&
        (url != before->url || q.state.value_or(WebhookState::enabled) != WebhookState::enabled))
      note_end(page.items.at(0));
    if (!q.which.id || q.overlap_hours)
      page.secret = webhook_secret(settings_.own_key, page.items.at(0).salt);
    return page;
  }

  WebhookPage done(pqxx::work& tx, const EndWebhooksOfKeys& q) {
    // A webhook from before keys were noted names only its client.
    constexpr const char* shaped = R"(
      with stolen as (select * from jsonb_to_recordset($1::jsonb) as k(key text, client text, since bigint)),
      found as (
        select id, bool_or(made) as made from webhooks, stolen,
          lateral (select created_at >= to_timestamp(since / 1e6) and (created_with = key or created_with = '' and created_by = client) as made) m
        where state <> 'removed' and (made or (changed_with->>key)::bigint >= since) group by id),
      ended as (
        update webhooks w set state = case when made then 'removed' else 'disabled' end, version = version + 1
        from found where w.id = found.id and not $2 returning w.*)
      select * from ended union all select w.* from webhooks w join found using (id) where $2 order by id)";
    const auto keys = json_array(q.keys, [](const MadeWithKey::StolenKey& one) {
      return JsonObject{}
          .text("key", one.key.id)
          .text("client", one.key.client)
          .number("since", std::max(one.since, one.key.created_at))
          .done();
    });
    WebhookPage page{as_they_are(tx.exec_params(shaped, keys, q.only_list))};
    if (!q.only_list)
      for (const Webhook& one : page.items) note_end(one);
    return page;
  }

  DeliveryPage done(pqxx::work& tx, const ListDeliveries& q) const {
    if (auto found = find(tx, q.which); !found) return {.refusal = std::move(found.refusal())};
    constexpr const char* query = R"(
      select * from webhook_deliveries where webhook = $1 and ($2 = '' or state = $2) and ($3::bigint = 0 or number < $3)
      order by number desc limit $4)";
    DeliveryPage page{
        deliveries_from(tx.exec_params(query, to_string(q.which.id.uuid), q.state, q.before, q.limit + 1))};
    if (const auto* last = cut_to(page.items, q.limit)) page.next = last->number;
    return page;
  }

  DeliveryPage done(pqxx::work& tx, const QueueTestEvent& q) const {
    if (auto wrong = cannot_wake(tx, q.which)) return {.refusal = std::move(*wrong)};
    constexpr const char* insert = R"(
      insert into webhook_deliveries(webhook, event, event_at, type, subject, due_us) values ($1, $2, now(), $3, $4, -1) returning *)";
    return {deliveries_from(tx.exec_params(insert, to_string(q.which.id.uuid), to_string(settings_.ids()),
                                           std::string(test_event_type), q.which.id.text()))};
  }

  DeliveryPage done(pqxx::work& tx, const ResendDeliveries& q) const {
    if (auto wrong = cannot_wake(tx, q.which)) return {.refusal = std::move(*wrong)};
    constexpr const char* update = R"(
      update webhook_deliveries set state = 'pending', due_us = -1
      where webhook = $1 and case $2::bigint when 0 then state = 'failed' else number = $2 end)";
    const auto queued = static_cast<std::int64_t>(
        tx.exec_params(update, to_string(q.which.id.uuid), q.number).affected_rows());
    if (q.number != 0 && queued == 0)
      return {.refusal = {Errc::not_found, "/delivery", say_webhook("no_such_delivery", q.number)}};
    return {.queued = queued};
  }

  ClientEventPage done(pqxx::work& tx, const ReadClientEvents& q) const {
    constexpr std::int64_t read_max = 5'000;
    const auto end = read_end_of_log(tx), after = q.after.value_or(end);
    if (after > end)
      return {.refusal = {Errc::invalid_value, "?cursor", say_webhook("cursor_beyond_log"),
                          say_webhook("begin_without_cursor")}};
    ClientEventPage page{.next = std::min(end, after + read_max)};
    for (LoggedEvent& one : read_client_events(tx, after, page.next)) {
      if (q.choice.takes(one)) page.events.push_back(std::move(one.event));
      if (std::cmp_less(page.events.size(), q.limit)) continue;
      page.next = one.seq;
      break;
    }
    page.objects = read_event_objects(tx, page.events, settings_.hub_policy);
    page.more = page.next < end;
    return page;
  }

 private:
  void note_end(const Webhook& changed) {
    ends_.push_back({changed.id, changed.version, changed.state == WebhookState::removed});
  }

  const WebhookStoreSettings settings_;
  std::vector<WebhookEnd> ends_;
};

PgPolicy webhook_policy(const ListWebhooks& q) { return q.which.id ? pg_policy::read : pg_policy::list; }
PgPolicy webhook_policy(const ListDeliveries&) { return pg_policy::list; }
PgPolicy webhook_policy(const ReadClientEvents&) {
  return {.durable = true, .statement_max = pg_policy::read.statement_max};
}
PgPolicy webhook_policy(const auto&) {
  return {.durable = true, .may_repeat = false, .statement_max = pg_policy::read.statement_max};
}

WebhookStoreActor::behavior_type webhook_store(const WebhookStoreSettings& settings) {
  const auto answer = [store = std::make_shared<WebhookStore>(settings), sender = settings.sender,
                       on_ended = settings.on_ended](ActorSession& session, const auto& q) {
    const PgPolicy policy = webhook_policy(q);
    auto answered = answer_in(session, policy, [&](pqxx::work& tx) { return store->done(tx, q); });
    if (const auto ends = store->take_ends(); answered && !ends.empty()) on_ended(ends);
    if (!policy.may_repeat) caf::anon_send(sender, WebhooksChanged{});
    return answered;
  };
  return database_actor<WebhookStoreActor>(ActorSession::by_keys(settings.database), answer);
}
}  // namespace

std::vector<Webhook> end_webhooks_again(const DatabaseUrl& database, const std::vector<WebhookEnd>& ends) {
  if (ends.empty()) return {};
  constexpr const char* update = R"(
      update webhooks w set state = case when e.removed then 'removed' else 'disabled' end, version = greatest(e.version, w.version + 1)
      from jsonb_to_recordset($1::jsonb) as e(id uuid, version bigint, removed boolean)
      where w.id = e.id and w.state <> 'removed' and (e.removed or w.version < e.version) returning w.*)";
  return webhooks_from(ActorSession(database).run(update, json_array(ends, [](const WebhookEnd& one) {
                                                    return JsonObject{}
                                                        .text("id", to_string(one.id.uuid))
                                                        .number("version", one.version)
                                                        .flag("removed", one.removed)
                                                        .done();
                                                  })));
}

WebhookStoreActor spawn_webhook_store(caf::actor_system& system, const WebhookStoreSettings& settings) {
  return system.spawn<caf::detached>(webhook_store, settings);
}
}  // namespace settled
