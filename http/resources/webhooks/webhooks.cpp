// Webhooks, their deliveries, and the same events for a client that asks (docs/guides/events.md).
#include "api/webhooks.hpp"

#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/webhooks/webhook_json.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/requests.hpp"
#include "text/catalogue/webhooks.hpp"
#include "text/whole_number.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
Text known_event_types() {
  return say_webhook("event_types", fmt::format("{}", fmt::join(client_event_types(), ", ")));
}

/// False, with the error noted, if there is a refusal.
bool may(Call& call, std::optional<Refusal> refusal) {
  if (refusal) call.errors.push_back(std::move(*refusal));
  return !refusal;
}

OwnWebhook webhook_in_path(Call& call) {
  const auto id = id_in_path<WebhookId>(call);
  if (id && !*id) call.errors.push_back(not_found(say_webhook("no_such_webhook")));
  return {id.value_or(WebhookId{}), call.client().only_owner()};
}

std::optional<std::vector<std::string>> read_event_types(Body& in) {
  const auto* list = in.array("types", false, known_event_types(),
                              {.more = R"({"$ref":"#/components/schemas/EventTypes","items":null})"});
  if (!list) return std::nullopt;
  std::vector<std::string> types;
  for (const JsonValue& item : *list) {
    if (!is_event_pattern(item.text)) {
      in.refuse_word("types", item.text, known_event_types());
      return std::nullopt;
    }
    if (std::ranges::count(types, item.text) == 0) types.push_back(item.text);
  }
  if (types.empty()) in.refuse("types", Errc::invalid_value, say_decision("empty_list"), known_event_types());
  return types;
}

template <bool is_new>
ChangeWebhook webhook_body(Body& in) {
  in.named(is_new ? "NewWebhook" : "WebhookChange", {is_new ? nullptr : "What is left out stays."});
  ChangeWebhook change{.url = in.line("url", is_new, 1, 2'000, {.like = "https://shop.example/events"}),
                       .types = read_event_types(in)};
  change.description = in.line("description", false, 0, 140);
  if (const auto enabled =
          in.boolean("enabled", {"While it is off, its events wait. True also resumes a paused webhook."}))
    change.state = *enabled ? WebhookState::enabled : WebhookState::disabled;
  return change;
}

template <bool is_new>
ChangeWebhook read_webhook(Call& call, const OwnWebhook& which) {
  auto change = read_body<webhook_body<is_new>>(call).value_or(ChangeWebhook{});
  if (is_new) change.mark = call.mark();
  change.which = which;
  change.participant = call.client().participant;
  return change;
}

Task task_to_change(const Call& call, const char* event, const ChangeWebhook& change) {
  return [=, caller = call.acting()](FrontContext context, const PendingPtr& asker) {
    change_webhook(context, asker, caller, event, change, [asker](const WebhookPage& changed) {
      auto response = json_response(asker->route.status);
      if (changed.replayed) mark_replayed(response);
      if (!asker->route.answer.empty())
        response.body = shaped(webhook_shape, changed.items.at(0), changed.secret);
      asker->answer(std::move(response));
    });
  };
}

template <Task (*read)(Call&)>
Task by_manager(Call& call) {
  return may(call, cannot_change_webhooks(call.client())) ? read(call) : Task();
}

Task add_webhook(Call& call) { return task_to_change(call, "webhook.created", read_webhook<true>(call, {})); }
Task edit_webhook(Call& call) {
  return task_to_change(call, "webhook.changed", read_webhook<false>(call, webhook_in_path(call)));
}
Task remove_webhook(Call& call) {
  return task_to_change(call, "webhook.removed",
                        {.which = webhook_in_path(call), .state = WebhookState::removed});
}

int secret_rotation_body(Body& in) {
  in.named("SecretRotation");
  return in.whole("overlap_hours", false, 0, 7 * 24, {"So long the old secret signs, too. Left out: 24."})
      .value_or(24);
}

Task rotate_secret(Call& call) {
  return task_to_change(
      call, "webhook.rotated",
      {.which = webhook_in_path(call), .overlap_hours = read_body<secret_rotation_body>(call)});
}

/// Only who may change a webhook reads its whole address.
auto webhook_writer_for(const Client& client) {
  return [whole = !cannot_change_webhooks(client)](Shape out, Webhook one) {
    if (!whole) one.url = origin_of(one) + "/…";
    webhook_shape(out, one, "");
  };
}

Task list_webhooks(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  const ListWebhooks question{
      {{}, call.client().only_owner()}, cursor_of(call, *query), limit_of(call, *query)};
  return ask<WebhookPage>(
      &FrontActors::webhooks, question,
      [own_shape = webhook_writer_for(call.client())](PendingRequest& asker, const WebhookPage& page) {
        answer_page(asker, page.items, page.next, own_shape);
      });
}

Task show_webhook(Call& call) {
  query_of(call);
  return ask<WebhookPage>(
      &FrontActors::webhooks, ListWebhooks{webhook_in_path(call)},
      [own_shape = webhook_writer_for(call.client())](PendingRequest& asker, const WebhookPage& page) {
        if (!refused(asker, page.refusal)) answer_with(asker, 200, own_shape, page.items.at(0));
      });
}

Task list_deliveries(Call& call) {
  const auto query = query_of(call, {"state", "limit", "cursor"});
  if (!query) return {};
  const auto state = (*query)["state"] == "all" ? "" : (*query)["state"];
  if (!state.empty() && !named<DeliveryState>(delivery_states, state))
    call.errors.push_back(not_allowed("state", state, verbatim("all, pending, delivered, failed")));
  const ListDeliveries question{webhook_in_path(call), state, number_cursor_of(call, *query),
                                limit_of(call, *query)};
  return ask<DeliveryPage>(&FrontActors::webhooks, question,
                           [](PendingRequest& asker, const DeliveryPage& page) {
                             if (!refused(asker, page.refusal))
                               answer_page(asker, page.items, page.next, delivery_shape);
                           });
}

Task send_test_event(Call& call) {
  return ask<DeliveryPage>(&FrontActors::webhooks, QueueTestEvent{webhook_in_path(call)},
                           [](PendingRequest& asker, const DeliveryPage& page) {
                             if (!refused(asker, page.refusal))
                               answer_with(asker, 202, delivery_shape, page.items.at(0));
                           });
}

void resent_shape(Shape out, std::int64_t queued) {
  out.named("Resent");
  out.number("queued", queued);
}

std::int64_t resend_body(Body& in) {
  in.named("Resend");
  const auto digits =
      in.digits("delivery", false,
                {.says = "Its number. Left out: all that have failed.", .more = R"({"type":"integer"})"});
  const auto number = whole_number_in<std::int64_t>(digits.value_or("")).value_or(0);
  if (digits && number < 1) in.refuse_word("delivery", *digits, say_webhook("number_of_a_delivery"));
  return number;
}

Task resend_deliveries(Call& call) {
  const ResendDeliveries question{webhook_in_path(call), read_body<resend_body>(call).value_or(0)};
  return ask<DeliveryPage>(&FrontActors::webhooks, question,
                           [](PendingRequest& asker, const DeliveryPage& page) {
                             if (!refused(asker, page.refusal))
                               answer_json(asker, 202, shaped(resent_shape, page.queued));
                           });
}

void client_events_shape(Shape out, const ClientEventPage& page, const Client& reader) {
  std::vector<std::pair<ClientEvent, EventObject>> events;
  out.named("WebhookEvents");
  events.reserve(page.events.size());
  for (std::size_t i = 0; i < page.events.size(); ++i) events.emplace_back(page.events[i], page.objects[i]);
  out.list("data", events, [&](const auto& one) { client_event_shape(out, one.first, one.second, reader); });
  out.text("next_cursor", event_id(0, page.next));
  out.flag("more", page.more, {"Ask again at once, also if this page is empty."});
}

Task list_client_events(Call& call) {
  const auto query = query_of(call, {"types", "limit", "cursor"});
  if (!query || !may(call, cannot_read_objects(call.client()))) return {};
  const auto &types = (*query)["types"], &cursor = (*query)["cursor"];
  const ReadClientEvents question{
      {event_patterns_in(types.empty() ? "*" : types), event_parties_of(call.client())},
      event_seq_from(cursor),
      limit_of(call, *query)};
  if (!std::ranges::all_of(question.choice.types, is_event_pattern))
    call.errors.push_back(not_allowed("types", types, known_event_types()));
  if (!cursor.empty() && !question.after)
    call.errors.push_back(not_allowed("cursor", cursor, say_request("next_cursor")));
  Client reader = call.client();
  reader.scopes = {};  // so that each event is as in a webhook
  return ask_for_much<ClientEventPage>(&FrontActors::webhooks, question,
                                       [reader](PendingRequest& asker, const ClientEventPage& page) {
                                         if (refused(asker, page.refusal)) return;
                                         answer_with(asker, 200, client_events_shape, page, reader);
                                       });
}
}  // namespace

Resource webhook_resource() {
  return {.shapes = {described<webhook_body<true>>, described<webhook_body<false>>,
                     described<secret_rotation_body>, described<resend_body>, described<client_event_shape>,
                     described<webhook_shape>, described<delivery_shape>, described<resent_shape>,
                     described<client_events_shape>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/webhooks",
               .summary = "Have your events sent to an address; its secret is shown once",
               .needs = Scope::events_read,
               .control = Control::free,
               .body = "NewWebhook",
               .status = 201,
               .answer = "Webhook",
               .read = by_manager<add_webhook>,
               .reads_mark = true},
              {.method = "GET",
               .pattern = "/api/v1/webhooks",
               .summary = "Webhooks, newest first",
               .needs = Scope::events_read,
               .answer = "[Webhook]",
               .refusals = {Errc::search_too_long},
               .read = list_webhooks},
              {.method = "GET",
               .pattern = "/api/v1/webhooks/{id}",
               .summary = "One webhook",
               .needs = Scope::events_read,
               .answer = "Webhook",
               .refusals = {Errc::not_found},
               .read = show_webhook},
              {.method = "PATCH",
               .pattern = "/api/v1/webhooks/{id}",
               .summary = "Change a webhook, or switch it off or on",
               .needs = Scope::events_read,
               .control = Control::free,
               .body = "WebhookChange",
               .answer = "Webhook",
               .refusals = {Errc::not_found},
               .read = by_manager<edit_webhook>},
              {.method = "DELETE",
               .pattern = "/api/v1/webhooks/{id}",
               .summary = "Remove a webhook with its deliveries",
               .needs = Scope::events_read,
               .control = Control::free,
               .status = 204,
               .refusals = {Errc::not_found},
               .read = by_manager<remove_webhook>},
              {.method = "POST",
               .pattern = "/api/v1/webhooks/{id}/rotate",
               .summary = "Make a new secret; the old one signs for a while, too",
               .needs = Scope::events_read,
               .control = Control::free,
               .body = "SecretRotation",
               .answer = "Webhook",
               .refusals = {Errc::not_found},
               .read = by_manager<rotate_secret>},
              {.method = "POST",
               .pattern = "/api/v1/webhooks/{id}/test",
               .summary = "Send a test event",
               .needs = Scope::events_read,
               .control = Control::free,
               .body = Route::no_body,
               .status = 202,
               .answer = "Delivery",
               .refusals = {Errc::not_found, Errc::illegal_transition},
               .read = by_manager<send_test_event>},
              {.method = "GET",
               .pattern = "/api/v1/webhooks/{id}/deliveries",
               .summary = "The deliveries of a webhook, newest first",
               .needs = Scope::events_read,
               .answer = "[Delivery]",
               .parameters = {"delivery_state"},
               .refusals = {Errc::not_found, Errc::search_too_long},
               .read = list_deliveries},
              {.method = "POST",
               .pattern = "/api/v1/webhooks/{id}/resend",
               .summary = "Send one delivery again, or all that have failed",
               .needs = Scope::events_read,
               .control = Control::free,
               .body = "Resend",
               .status = 202,
               .answer = "Resent",
               .refusals = {Errc::not_found, Errc::illegal_transition},
               .read = by_manager<resend_deliveries>},
              {.method = "GET",
               .pattern = "/api/v1/webhook-events",
               .summary = "The events that a webhook would get, oldest first; without a cursor, from now on",
               .needs = Scope::events_read,
               .answer = "WebhookEvents",
               .parameters = {"event_types", "limit", "cursor"},
               .read = list_client_events},
          }};
}
}  // namespace settled
