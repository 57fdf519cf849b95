// The actors of the process, with their restarts.
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

#include <array>

namespace settled {
namespace {
void append_actor(std::string& out, const ActorView& actor) {
  constexpr std::array<std::string_view, 3> states{"running", "restarting", "parked"};
  const RestartPolicy& policy = actor.policy;
  out += '{';
  append_json_member(out, "name", actor.name);
  append_json_member(out, "kind", to_string(actor.kind));
  append_json_nullable(out, "parent", actor.parent);
  append_json_member(out, "state", states.at(static_cast<std::size_t>(actor.state)));
  append_json_number(out, "restarts", actor.restarts);
  append_json_number(out, "given_up", actor.given_up);
  append_json_nullable(out, "last_error", actor.last_error);
  append_json_time(out, "last_error_at", actor.last_error_at);
  append_json_name(out, "policy");
  out += JsonObject{}
             .number("restarts_max", policy.restarts_max)
             .number("window_s", policy.window.count())
             .number("backoff_first_ms", policy.backoff.initial.count())
             .number("backoff_max_ms", policy.backoff.max.count())
             .text("then", to_string(policy.then))
             .done();
  out += '}';
}

Task list_actors(Call& call) {
  query_of(call);
  return ask<ActorsFound>(&FrontActors::supervisor, ReadActors{},
                          [](PendingRequest& asker, const ActorsFound& found) {
                            answer_list(asker, "actors", found.actors, append_actor);
                          });
}

template <class Wish>
Task change_actor(Call& call) {
  auto name = name_in_path(call);
  for (auto& error : check_no_body(call.request.body)) call.errors.push_back(std::move(error));
  return ask<ActorsFound>(&FrontActors::supervisor, Wish{std::move(name), call.caller()},
                          [](PendingRequest& asker, const ActorsFound& found) {
                            if (refused(asker, found.refusal)) return;
                            answer_json(asker, 202,
                                        [&](std::string& out) { append_actor(out, found.actors.at(0)); });
                          });
}
}  // namespace

Resource actor_resource() {
  return {.schemas = R"json({
"Actor": {"type": "object", "required": ["name", "kind", "parent", "state", "restarts", "given_up", "last_error", "last_error_at", "policy"], "properties": {
  "name": {"type": "string", "examples": ["connector:sandbox"]}, "kind": {"type": "string"},
  "parent": {"type": ["string", "null"], "description": "The actor that supervises it. Such a row stands for all actors of its kind."},
  "state": {"enum": ["running", "restarting", "parked"]},
  "restarts": {"type": "integer", "description": "Since the process has started."}, "given_up": {"type": "integer"},
  "last_error": {"type": ["string", "null"]}, "last_error_at": {"$ref": "#/components/schemas/Time"},
  "policy": {"type": "object", "required": ["restarts_max", "window_s", "backoff_first_ms", "backoff_max_ms", "then"], "properties": {
    "restarts_max": {"type": "integer"}, "window_s": {"type": "integer"}, "backoff_first_ms": {"type": "integer"},
    "backoff_max_ms": {"type": "integer"}, "then": {"enum": ["exit", "park"]}}}}},
"Actors": {"type": "object", "required": ["actors"], "properties": {"actors": {"type": "array", "items": {"$ref": "#/components/schemas/Actor"}}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/actors",
               .summary = "The actors with their restarts and last errors",
               .needs = Scope::operations_read,
               .answer = "Actors",
               .read = list_actors},
              {.method = "POST",
               .pattern = "/api/v1/actors/{name}/restart",
               .summary = "Start an actor that is parked",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = Route::no_body,
               .status = 202,
               .answer = "Actor",
               .refusals = {Errc::not_found, Errc::illegal_transition},
               .read = change_actor<RestartActor>},
              {.method = "POST",
               .pattern = "/api/v1/actors/{name}/kill",
               .summary = "Make an actor fail; in development only",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = Route::no_body,
               .status = 202,
               .answer = "Actor",
               .refusals = {Errc::not_found},
               .read = change_actor<KillActor>},
          }};
}

}  // namespace settled
