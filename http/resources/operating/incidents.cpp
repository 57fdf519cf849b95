// Incidents: outages of banks, with an owner and notes for the next shift.
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/decisions.hpp"

namespace settled {
namespace {
void incident_shape(Shape out, const IncidentView& view, Lang lang) {
  const Incident& i = view.incident;
  out.named("Incident");
  out.text("id", i.id.text(), {.like = "inc_01m7z0wybfez7rnh5fkc1w62v9"});
  out.text("connector", i.connector);
  out.text("state", i.closed_at == 0 ? "open" : "closed", {.one_of = "open|closed"});
  out.text("cause", i.cause.in(lang),
           {"What was last wrong with the bank, in the reader's language. Empty: not recorded."});
  out.time("opened_at", i.opened_at);
  out.time("closed_at", i.closed_at);
  out.text_or_null("owner", i.owner);
  out.object("in_doubt", with(sums_shape, view.in_doubt));
  out.object("waiting", with(sums_shape, view.waiting));
  out.object("failed", with(sums_shape, i.failed), {"Orders that expired while it was open."});
  out.number("most_in_doubt", i.most_in_doubt, {"The most payments that were in doubt at once."});
  out.list("notes", i.notes, [&](const IncidentNote& note) {
    out.time("at", note.at);
    out.text("by", note.by);
    out.text("text", note.text);
  });
}

Task list_incidents(Call& call) {
  const auto query = query_of(call, {"state", "connector", "limit", "cursor"});
  if (!query) return {};
  ListIncidents question{.state = (*query)["state"], .connector = (*query)["connector"]};
  if (question.state.empty()) question.state = "open";
  if (question.state != "open" && question.state != "closed" && question.state != "all")
    call.errors.push_back(not_allowed("state", question.state, verbatim("open, closed, all")));
  if (question.state == "all") question.state.clear();
  question.limit = limit_of(call, *query);
  question.before = cursor_of(call, *query);
  return ask<IncidentPage>(&FrontActors::reader, std::move(question),
                           [](PendingRequest& asker, const IncidentPage& page) {
                             answer_page(asker, page.items, page.next, with(incident_shape, asker.lang));
                           });
}

void show_one(PendingRequest& asker, const IncidentPage& page, IncidentId id) {
  if (page.items.empty()) return asker.refuse(nothing_here(say_decision("no_incident", id.text())));
  answer_with(asker, 200, incident_shape, page.items.front(), asker.lang);
}

Task show_incident(Call& call) {
  query_of(call);
  const auto id = id_in_path<IncidentId>(call);
  if (!id) return {};
  return ask<IncidentPage>(
      &FrontActors::reader, ListIncidents{.state = {}, .connector = {}, .id = *id},
      [id = *id](PendingRequest& asker, const IncidentPage& page) { show_one(asker, page, id); });
}

/// Changes the incident, and shows it with its sums.
Task change(ChangeIncident request) {
  return [request = std::move(request)](FrontContext context, const PendingPtr& asker) {
    context.ask<IncidentFound>(
        &FrontActors::ledger, request, asker,
        [=, id = request.id](PendingRequest& t, const IncidentFound& changed) {
          if (refused(t, changed.refusal)) return;
          context.ask<IncidentPage>(
              &FrontActors::reader, ListIncidents{.state = {}, .connector = {}, .id = id}, asker,
              [id](PendingRequest& last, const IncidentPage& page) { show_one(last, page, id); });
        });
  };
}

std::string owner_body(Body& in) {
  in.named("IncidentOwner");
  return in.line("owner", true, in.peek("owner").empty() ? 0 : 1, 64, {"Empty: nobody."}).value_or("");
}

Task set_owner(Call& call) {
  const auto id = id_in_path<IncidentId>(call);
  const auto owner = read_body<owner_body>(call);
  if (!id || !owner) return {};
  return change({.caller = call.acting(), .id = *id, .owner = *owner, .note = {}});
}

Task note_incident(Call& call) {
  const auto id = id_in_path<IncidentId>(call);
  const auto note = read_body<note_body>(call);
  if (!id || !note) return {};
  return change({.caller = call.acting(), .id = *id, .owner = {}, .note = *note});
}
}  // namespace

Resource incident_resource() {
  return {.shapes = {described<owner_body>, described<incident_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/incidents",
               .summary = "Outages of banks, newest first",
               .needs = Scope::operations_read,
               .answer = "[Incident]",
               .parameters = {"incident_state", "connector"},
               .refusals = {Errc::search_too_long},
               .read = list_incidents,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/incidents/{id}",
               .summary = "One outage of a bank",
               .needs = Scope::operations_read,
               .answer = "Incident",
               .refusals = {Errc::not_found},
               .read = show_incident},
              {.method = "POST",
               .pattern = "/api/v1/incidents/{id}/owner",
               .summary = "Say who looks after an open incident",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = "IncidentOwner",
               .answer = "Incident",
               .refusals = {Errc::not_found, Errc::already_resolved},
               .read = set_owner},
              {.method = "POST",
               .pattern = "/api/v1/incidents/{id}/notes",
               .summary = "Add a note to an open incident",
               .needs = Scope::operations_write,
               .control = Control::free,
               .body = "Note",
               .answer = "Incident",
               .refusals = {Errc::not_found, Errc::already_resolved},
               .read = note_incident},
          }};
}
}  // namespace settled
