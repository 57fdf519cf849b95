// Keys: what proves a client to this API. A key is shown once, when it is made. Participants and clients are
// records (http/resources/setup/records.cpp).
#include "http/resources/setup/keys.hpp"

#include "http/front/gate.hpp"
#include "http/json/body.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "security/access_key.hpp"
#include "security/digest.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/house/people.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"

#include <tuple>
#include <utility>

namespace settled {
namespace {

/// The change that stores or revokes a key.
ChangeRecord change_of(const Call& call, const std::string& id, std::string value, std::string reason) {
  return {.caller = call.acting(),
          .kind = std::string(key_type.name),
          .name = id,
          .value = std::move(value),
          .reason = std::move(reason)};
}

AccessKey new_key(const NewKey& made, const std::string& client, const Caller& maker) {
  return {.id = made.id,
          .client = client,
          .digest = sha256(made.text),
          .created_by = {},
          .made_alone_by = made_alone_by(maker, client),
          .made_with = maker.key,
          .test = made.text.starts_with(test_key_start)};
}

/// The only answer that has the key itself, or its first half.
void show_new(PendingRequest& asker, const RecordsFound& found, const NewKey& made, Micros now) {
  const auto key = access_key_from(found.records, made.id).value();
  answer_with(asker, key.proposed ? 202 : 201, key_shape, key, 0, now, made.text);
}

/// `make` stores a new key. If this request has made one before, that is shown instead, without its secret.
Task with_new_key(Call& call, Task (*make)(Call&, const NewKey&)) {
  const auto mark = call.mark();
  const auto made = make_access_key(call.gate.environment != "production", mark);
  Task first_time = make(call, made);
  if (!mark) return first_time;
  return [first_time, id = made.id, caller = call.caller(), now = call.now](FrontContext context,
                                                                            const PendingPtr& asker) {
    const ReadRecords question{std::string(key_type.name), id};
    context.ask<RecordsFound>(&FrontActors::ledger, question, asker,
                              [=](PendingRequest& t, const RecordsFound& found) {
                                const auto key = access_key_from(found.records, id);
                                if (!key || key->created_by != caller) return first_time(context, asker);
                                auto response = json_response(key->proposed ? 202 : 201);
                                mark_replayed(response);
                                response.body = shaped(key_shape, *key, 0, now, "");
                                t.answer(std::move(response));
                              });
  };
}

ReadRecords all_keys() { return {std::string(key_type.name), ""}; }

std::vector<AccessKey> keys_of(const std::string& client, std::vector<AccessKey> keys) {
  std::erase_if(keys, [&](const AccessKey& key) { return key.client != client; });
  return keys;
}

/// A client of a participant sees its own, or those of its whole team.
std::vector<AccessKey> keys_seen_by(const Caller& caller, const Records& records, bool whole_team) {
  auto keys = access_keys(records);
  if (caller.participant.empty()) return keys;
  if (!whole_team) return keys_of(caller.client, std::move(keys));
  std::erase_if(keys, [&](const AccessKey& key) {
    return participant_of_client(records, key.client) != caller.participant;
  });
  return keys;
}

/// A participant's admin may have signed in through the identity provider.
std::optional<Refusal> cannot_decide_about_keys(const Caller& caller, const std::vector<AccessKey>& seen,
                                                bool is_admin) {
  if (caller.participant.empty() || (is_admin && std::ranges::count(seen, caller.key, &AccessKey::id) == 0))
    return std::nullopt;
  return cannot_change_own_keys(caller, keys_of(caller.client, seen));
}

Task list_keys(Call& call) {
  const auto query = query_of(call, {"client"});
  if (!query) return {};
  const std::string client = (*query)["client"];
  return [=, caller = call.acting(), now = call.now](FrontContext context, const PendingPtr& asker) {
    context.ask<RecordsFound>(
        &FrontActors::ledger, all_keys(), asker,
        [=, keys = context.state.keys](PendingRequest& t, const RecordsFound& found) {
          const auto all = keys_seen_by(caller, found.records, true);
          answer_list(
              t, client.empty() ? all : keys_of(client, all),
              [&](Shape out, const AccessKey& key) { key_shape(out, key, keys->last_used(key.id), now); },
              &AccessKey::id);
        });
  };
}

struct NewKeyIn {
  std::string client;
  int days = 0;
  bool two_people = false;
};

NewKeyIn new_key_body(Body& in) {
  in.named("NewKey");
  return {in.line("client", true, 1, 64, {.like = "abidjan-erp"}).value_or(""),
          in.whole("expires_in_days", false, 1, 3650, {"Left out: the key does not expire."}).value_or(0),
          in.flag("two_people", {.as = "KeyOfTwoPeople"})};
}

Task make_key(Call& call, const NewKey& made) {
  const auto in = read_body<new_key_body>(call);
  if (!in) return {};
  auto key = new_key(made, in->client, call.acting());
  if (in->days > 0) key.expires_at = call.now + in->days * one_day;
  auto change = change_of(call, made.id, "", "");
  change.two_people = in->two_people;
  change.based_on = 0;  // so it never replaces a key of this id
  const auto store = [made, change, now = call.now](const AccessKey& fresh) {
    auto stored = change;
    stored.value = value_of(fresh);
    return ask<RecordsFound>(&FrontActors::ledger, stored,
                             [made, now](PendingRequest& asker, const RecordsFound& found) {
                               if (!refused_by_records(asker, found)) show_new(asker, found, made, now);
                             });
  };
  if (call.acting().participant.empty()) return store(key);
  return [=, caller = call.acting()](FrontContext context, const PendingPtr& asker) {
    context.ask<RecordsFound>(&FrontActors::ledger, all_keys(), asker,
                              [=](PendingRequest& t, const RecordsFound& found) {
                                const auto own = keys_seen_by(caller, found.records, false);
                                if (auto refusal = cannot_decide_about_keys(caller, own, true))
                                  return t.decline(std::move(*refusal));
                                auto limited = key;
                                // Only the house prolongs an access.
                                if (const auto maker = std::ranges::find(own, caller.key, &AccessKey::id);
                                    maker != own.end() && maker->made_until != 0)
                                  limited.end_by(maker->made_until);
                                store(limited)(context, asker);
                              });
  };
}

/// True if another request has revoked the old key, or has rotated it first.
bool overtaken(const Records& records, const std::string& new_id) {
  const auto own = access_key_from(records, new_id).value();
  return std::ranges::any_of(access_keys(records), [&](const AccessKey& other) {
    if (other.id == own.replaces) return other.revoked_at != 0;
    return other.replaces == own.replaces &&
           std::tie(other.created_at, other.id) < std::tie(own.created_at, own.id);
  });
}

/// If this rotation of `old` was overtaken, its key is revoked before anybody has seen it.
void unless_overtaken(const FrontContext& context, const PendingPtr& asker, ChangeRecord stored,
                      const std::string& old, const std::function<void()>& then) {
  stored.value.clear();
  stored.based_on.reset();
  stored.reason = "never given out";
  context.ask<RecordsFound>(
      &FrontActors::ledger, ReadRecords{stored.kind, ""}, asker,
      [=](PendingRequest&, const RecordsFound& all) {
        if (!overtaken(all.records, stored.name)) return then();
        context.ask<RecordsFound>(
            &FrontActors::ledger, stored, asker, [old](PendingRequest& t, const RecordsFound&) {
              t.decline({Errc::already_resolved, "path:name", say_access("key_is_over", old),
                         say_access("your_newest_key")});
            });
      });
}

/// Stores the new key of a rotation, and then the end of the old one.
Task store_rotation(const ChangeRecord& stored, const ChangeRecord& ended, const NewKey& made, Micros now) {
  return [=](FrontContext context, const PendingPtr& asker) {
    context.ask<RecordsFound>(
        &FrontActors::ledger, stored, asker, [=](PendingRequest& t, const RecordsFound& kept) {
          if (refused_by_records(t, kept)) return;
          // The approval ends the old key.
          if (kept.records.proposed(stored.kind, made.id)) return show_new(t, kept, made, now);
          const auto end_old = [=] {
            context.ask<RecordsFound>(&FrontActors::ledger, ended, asker,
                                      [=, records = kept](PendingRequest& last, const RecordsFound& found) {
                                        if (!refused_by_records(last, found))
                                          show_new(last, records, made, now);
                                      });
          };
          if (stored.caller.participant.empty()) return end_old();
          unless_overtaken(context, asker, stored, ended.name, end_old);
        });
  };
}

struct KeyRotationIn {
  int overlap_hours = 0;
  bool two_people = false;
};

KeyRotationIn key_rotation_body(Body& in) {
  in.named("KeyRotation");
  return {
      in.whole("overlap_hours", false, 0, 24 * 90, {"How long the old key stays valid. Left out: 24 hours."})
          .value_or(24),
      in.flag("two_people", {.as = "KeyOfTwoPeople"})};
}

/// Makes a new key for the client, then lets the old one end after a while.
Task rotate_key(Call& call, const NewKey& made) {
  const auto id = name_in_path(call);
  const auto in = read_body<key_rotation_body>(call);
  if (!in || !call.errors.empty()) return {};
  auto store = change_of(call, made.id, "", "replaces " + id);
  store.two_people = in->two_people;
  store.based_on = 0;
  const auto end = change_of(call, id, "", "replaced by " + made.id);
  return with_key(
      call.client(), id,
      [=, overlap = in->overlap_hours * one_hour, now = call.now](AccessKey old,
                                                                  const std::vector<AccessKey>& seen) {
        const bool own = !store.caller.participant.empty();
        auto refusal = own ? cannot_rotate_own(old, seen, now) : std::nullopt;
        if (old.passkey)
          refusal = {Errc::illegal_transition, "path:name", say_people("passkey_is_not_rotated", old.id),
                     say_people("a_new_invitation")};
        if (refusal)
          return Task([why = *refusal](FrontContext, const PendingPtr& asker) { asker->decline(why); });
        auto fresh = new_key(made, old.client, store.caller);
        fresh.replaces = old.id;
        fresh.overlap = overlap;
        auto stored = store;
        // A key for 90 days is followed by one for 90 days, but only the house prolongs an
        // access.
        if (old.made_until != 0)
          fresh.expires_at = own ? old.made_until : now + (old.made_until - old.created_at);
        stored.value = value_of(fresh);
        old.end_by(now + overlap);
        auto ended = end;
        ended.value = value_of(old);
        return store_rotation(stored, ended, made, now);
      });
}

constexpr Route::OtherAnswer waits_for_second_half{202, "The key waits for approval", "Key"};
}  // namespace

void key_shape(Shape out, const AccessKey& key, Micros last_used, Micros now, const std::string& itself) {
  const bool expired = key.expires_at != 0 && key.expires_at <= now;
  out.named("Key");
  out.only_if(!itself.empty() && key.proposed)
      .text("first_half", itself,
            {"In its place, if the key needs dual approval: POST /api/v1/records/key/{id}/approve "
             "gives that person the second half."});
  out.only_if(!itself.empty() && !key.proposed)
      .text("key", itself, {"The key itself. Only the answer to its creation has it."});
  out.text("id", key.id);
  out.text("client", key.client);
  out.text("begins_with", std::string(key.test ? test_key_start : key_start) + key.id,
           {.like = "sk_live_a1b2c3d4"});
  out.flag("passkey", key.passkey.has_value(), {"It is a person's passkey, so no text begins that way."});
  out.flag("test", key.test, {"It was made outside production, and begins with sk_test_."});
  out.text("state",
           key.revoked_at != 0 ? "revoked"
           : key.proposed      ? "proposed"
           : expired           ? "expired"
                               : "valid",
           {.one_of = "valid|expired|revoked|proposed"});
  approval_row(out, key.proposed && key.revoked_at == 0, approval_of_record(key_type.name, key.id));
  out.only_if(!key.replaces.empty())
      .text("replaces", key.replaces, {"The id of the key whose rotation has made this one."});
  out.text("created_by", key.created_by);
  out.time("created_at", key.created_at);
  out.time("expires_at", key.expires_at);
  out.time("revoked_at", key.revoked_at);
  out.time("last_used_at", last_used, {"To the minute. Null: not since the last start."});
}

Task with_key(const Client& client, const std::string& id, const WithKey& next, bool also_revoked) {
  return [=, caller = client.acting, whole_team = client.scopes.has(Scope::clients_write)](
             FrontContext context, const PendingPtr& asker) {
    context.ask<RecordsFound>(
        &FrontActors::ledger, all_keys(), asker, [=](PendingRequest& t, const RecordsFound& found) {
          const auto seen = keys_seen_by(caller, found.records, whole_team);
          const auto key = std::ranges::find(seen, id, &AccessKey::id);
          const auto refuse = [&](Refusal why) {
            t.refuse(problem_of(std::move(why), MoneyState::untouched));
          };
          if (key == seen.end())
            return refuse({Errc::not_found, "path:name", say_request("no_key", excerpt(id)),
                           say_request("id_of_a_key")});
          if (key->proposed)
            return refuse({Errc::illegal_transition, "path:name", say_control("key_waits", id)});
          if (key->revoked_at != 0 && !also_revoked)
            return refuse({Errc::already_resolved, "path:name", say_request("key_was_revoked", id)});
          if (auto refusal = cannot_decide_about_keys(caller, seen, whole_team))
            return t.decline(std::move(*refusal));
          next(*key, keys_of(key->client, seen))(context, asker);
        });
  };
}

Resource key_resource() {
  return {.shapes = {described<new_key_body>, described<key_rotation_body>, described<key_shape>},
          .lists = {{"Keys", "Key"}},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/keys",
               .summary = "The keys of all clients, or a participant's own, without the keys themselves",
               .needs = or_own(Scope::clients_write),
               .answer = "Keys",
               .parameters = {"client"},
               .read = list_keys,
               .whole_list = true},
              {.method = "POST",
               .pattern = "/api/v1/keys",
               .summary = "Make a key for a client; it is shown once",
               .needs = also_of_team(Scope::clients_write),
               .control = Control::two_people,
               .body = "NewKey",
               .status = 201,
               .answer = "Key",
               .other_answers = {waits_for_second_half},
               .read = [](Call& call) { return with_new_key(call, make_key); },
               .reads_mark = true},
              {.method = "POST",
               .pattern = "/api/v1/keys/{name}/rotate",
               .summary = "Make a new key for the same client; the old one stays valid for a while",
               .needs = or_own(Scope::clients_write),
               .control = Control::two_people,
               .body = "KeyRotation",
               .status = 201,
               .answer = "Key",
               .refusals = {Errc::not_found, Errc::already_resolved, Errc::illegal_transition},
               .other_answers = {waits_for_second_half},
               .read = [](Call& call) { return with_new_key(call, rotate_key); },
               .reads_mark = true},
          }};
}
}  // namespace settled
