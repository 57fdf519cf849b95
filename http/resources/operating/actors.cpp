// The actors of the process, with their restarts.
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

#include <array>

namespace settled {
namespace {
void actor_shape(Shape out, const ActorView& actor) {
  out.named("Actor");
  constexpr std::array<std::string_view, 3> states{"running", "restarting", "parked"};
  const RestartPolicy& policy = actor.policy;
  out.text("name", actor.name, {.like = "connector:sandbox"});
  out.text("kind", to_string(actor.kind));
  out.text_or_null("parent", actor.parent,
                   {"The actor that supervises it. Such a row stands for all actors of its kind."});
  out.text("state", states.at(static_cast<std::size_t>(actor.state)),
           {.one_of = "running|restarting|parked"});
  out.number("restarts", actor.restarts, {"Since the process has started."});
  out.number("given_up", actor.given_up);
  out.text_or_null("last_error", actor.last_error);
  out.time("last_error_at", actor.last_error_at);
  out.object("policy", [&] {
    out.number("restarts_max", policy.restarts_max);
    out.number("window_s", policy.window.count());
    out.number("backoff_first_ms", policy.backoff.initial.count());
    out.number("backoff_max_ms", policy.backoff.max.count());
    out.text("then", to_string(policy.then), {.one_of = "exit|park"});
  });
}

Task list_actors(Call& call) {
  query_of(call);
  return ask<ActorsFound>(
      &FrontActors::supervisor, ReadActors{},
      [](PendingRequest& asker, const ActorsFound& found) { answer_list(asker, found.actors, actor_shape); });
}

template <class Change>
Task change_actor(Call& call) {
  auto name = name_in_path(call);
  expect_no_body(call);
  return ask<ActorsFound>(&FrontActors::supervisor, Change{std::move(name), call.caller()},
                          [](PendingRequest& asker, const ActorsFound& found) {
                            if (refused(asker, found.refusal)) return;
                            answer_with(asker, 202, actor_shape, found.actors.at(0));
                          });
}
}  // namespace

Resource actor_resource() {
  return {.shapes = {described<actor_shape>},
          .lists = {{"Actors", "Actor"}},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/actors",
               .summary = "The actors with their restarts and last errors",
               .needs = Scope::operations_read,
               .answer = "Actors",
               .read = list_actors,
               .whole_list = true},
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
