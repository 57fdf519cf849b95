#include "storage/webhooks/pg_delivery_store.hpp"

#include "storage/pg/actor_session.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/webhooks/pg_client_events.hpp"
#include "storage/webhooks/pg_webhook_rows.hpp"

namespace settled {
namespace {
pqxx::binarystring as_parameter(PgArray& values) { return pqxx::binarystring(values.bytes()); }

class PgDeliveryStore final : public DeliveryStore {
 public:
  // A commit that a crash loses only makes its deliveries go once more. So none waits for the disk.
  PgDeliveryStore(DatabaseUrl database, const HubPolicy& policy)
      : db_(ActorSession::by_keys(
            std::move(database),
            "set synchronous_commit = off; set enable_bitmapscan = off; set enable_sort = off")),
        policy_(policy) {}

  std::vector<Webhook> enabled_webhooks() override {
    return webhooks_from(db_.run("select * from webhooks where state = 'enabled'"));
  }

  std::int64_t end_of_log() override { return read(read_end_of_log); }
  std::vector<LoggedEvent> events(std::int64_t after, std::int64_t until) override {
    return read(read_client_events, after, until);
  }
  std::vector<EventObject> objects_of(const std::vector<ClientEvent>& wanted) override {
    return read(read_event_objects, wanted, policy_);
  }

  void queue(const std::vector<Share>& shares, std::int64_t until) override {
    using Of = PgArray::Of;
    PgArray moved(Of::uuid), webhooks(Of::uuid), ids(Of::uuid), times(Of::timestamptz), types(Of::text),
        subjects(Of::text);
    for (const Share& share : shares) {
      moved.uuid(share.webhook.uuid);
      for (const ClientEvent* event : share.events) {
        webhooks.uuid(share.webhook.uuid);
        ids.uuid(event->id.uuid);
        times.timestamptz(event->at);
        types.text(event->type);
        subjects.text(event->subject);
      }
    }
    db_.run(R"(
      with moved as (update webhooks set after_seq = $1 where id = any($2::uuid[]))
      insert into webhook_deliveries(webhook, event, event_at, type, subject)
      select * from unnest($3::uuid[], $4::uuid[], $5::timestamptz[], $6::text[], $7::text[]))",
            until, as_parameter(moved), as_parameter(webhooks), as_parameter(ids), as_parameter(times),
            as_parameter(types), as_parameter(subjects));
  }

  std::vector<WebhookDelivery> pending(WebhookId webhook, const std::vector<std::int64_t>& except,
                                       std::size_t limit) override {
    PgArray numbers(PgArray::Of::int8);
    for (const std::int64_t number : except) numbers.int8(number);
    constexpr const char* query = R"(
      select * from webhook_deliveries where webhook = $1 and state = 'pending' and number <> all($2::bigint[])
      order by due_us, number limit $3)";
    return deliveries_from(db_.run(query, to_string(webhook.uuid), as_parameter(numbers), limit));
  }

  void record(WebhookId webhook, const std::vector<WebhookDelivery>& tried) override {
    using Of = PgArray::Of;
    PgArray numbers(Of::int8), states(Of::text), due(Of::int8), times(Of::timestamptz), statuses(Of::int8),
        errors(Of::text), took(Of::int8);
    for (const WebhookDelivery& one : tried) {
      numbers.int8(one.number);
      states.text(to_string(one.state));
      due.int8(one.due_at);
      times.timestamptz(one.last_at);
      statuses.int8(one.status);
      errors.text(one.error);
      took.int8(one.took_ms);
    }
    // By the place of each row: the planner believes that a new webhook has hardly any, and would read them
    // all.
    db_.run(R"(
      update webhook_deliveries d set (state, due_us, attempts, first_at, last_at, status, error, took_ms) =
        (t.state, t.due, d.attempts + 1, coalesce(d.first_at, t.at), t.at, t.status, t.error, t.took)
      from unnest($2::bigint[], $3::text[], $4::bigint[], $5::timestamptz[], $6::bigint[], $7::text[], $8::bigint[])
             t(number, state, due, at, status, error, took),
           lateral (select ctid from webhook_deliveries where webhook = $1 and number = t.number offset 0) found(place)
      where d.ctid = found.place)",
            to_string(webhook.uuid), as_parameter(numbers), as_parameter(states), as_parameter(due),
            as_parameter(times), as_parameter(statuses), as_parameter(errors), as_parameter(took));
  }

  void record_health(const Webhook& webhook) override {
    db_.run("update webhooks set state = $3, failing_since = " + time_param(4) +
                " where id = $1 and version = $2",
            to_string(webhook.id.uuid), webhook.version, std::string(to_string(webhook.state)),
            webhook.failing_since);
  }

  void hurry(WebhookId webhook, Micros since, Micros now) override {
    db_.run(
        "update webhook_deliveries set due_us = $2 where webhook = $1 and state = 'pending' and due_us > $2 "
        "and first_at >= " +
            time_param(3),
        to_string(webhook.uuid), now, since);
  }

  bool purge() override {
    constexpr std::size_t portion = 2'000;
    // The first row of a webhook says whether it has old ones.
    constexpr const char* old_ones = R"(
      delete from webhook_deliveries where ctid = any(array(
        select d.ctid from webhooks w,
          lateral (select from (select event_at from webhook_deliveries where webhook = w.id order by number limit 1) first
                   where w.state = 'removed' or first.event_at < now() - interval '30 days' offset 0) has_old,
          lateral (select ctid, state, last_at from webhook_deliveries where webhook = w.id order by number limit $1) d
        where w.state = 'removed' or d.state <> 'pending' and d.last_at < now() - interval '30 days' limit $1)))";
    if (db_.run(old_ones, portion).affected_rows() >= portion / 2) return true;
    db_.run(
        "delete from webhooks w where state = 'removed' and not exists (select from webhook_deliveries where "
        "webhook = w.id)");
    return false;
  }

 private:
  template <class Found, class... Parameters>
  Found read(Found (*reader)(pqxx::work&, Parameters...), const auto&... values) {
    Found found{};
    db_.transact([&](pqxx::work& tx) { found = reader(tx, values...); });
    return found;
  }

  ActorSession db_;
  const HubPolicy policy_;
};
}  // namespace

std::unique_ptr<DeliveryStore> pg_delivery_store(DatabaseUrl database, const HubPolicy& policy) {
  return std::make_unique<PgDeliveryStore>(std::move(database), policy);
}
}  // namespace settled
