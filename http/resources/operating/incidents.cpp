// Incidents: outages of banks, with an owner and notes for the next shift.
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_values.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/decisions.hpp"

namespace settled {
namespace {
void append_incident(std::string& out, const IncidentView& view, Lang lang) {
  const Incident& i = view.incident;
  const auto sums = [&](std::string_view name, const Sums& some) {
    append_json_name(out, name);
    append_sums(out, some);
    out += '}';
  };
  out += '{';
  append_json_member(out, "id", i.id.text());
  append_json_member(out, "connector", i.connector);
  append_json_member(out, "state", i.closed_at == 0 ? "open" : "closed");
  append_json_member(out, "cause", i.cause.in(lang));
  append_json_time(out, "opened_at", i.opened_at);
  append_json_time(out, "closed_at", i.closed_at);
  append_json_nullable(out, "owner", i.owner);
  sums("in_doubt", view.in_doubt);
  sums("waiting", view.waiting);
  sums("failed", i.failed);
  append_json_number(out, "most_in_doubt", i.most_in_doubt);
  append_json_name(out, "notes");
  out += '[';
  for (const IncidentNote& note : i.notes) {
    if (out.back() != '[') out += ',';
    out += '{';
    append_json_time(out, "at", note.at);
    append_json_member(out, "by", note.by);
    append_json_member(out, "text", note.text);
    out += '}';
  }
  out += "]}";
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
  return ask<IncidentPage>(
      &FrontActors::reader, std::move(question), [](PendingRequest& asker, const IncidentPage& page) {
        answer_page(
            asker, page.incidents, page.next ? base32(page.next) : "",
            [&](std::string& out, const IncidentView& view) { append_incident(out, view, asker.lang); });
      });
}

void show_one(PendingRequest& asker, const IncidentPage& page, IncidentId id) {
  if (page.incidents.empty()) return asker.refuse(nothing_here(say_decision("no_incident", id.text())));
  answer_json(asker, 200,
              [&](std::string& out) { append_incident(out, page.incidents.front(), asker.lang); });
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

Task set_owner(Call& call) {
  const auto read = [](JsonFields& fields, const JsonTree&, auto&) {
    const auto owner = fields.text("owner", true);
    return owner && !owner->empty() ? fields.line("owner", true, 1, 64).value_or("") : std::string();
  };
  const auto id = id_in_path<IncidentId>(call);
  const auto owner = body_of(call, parse_object<std::string>(call.request.body, {"owner"}, read));
  if (!id || !owner) return {};
  return change({.caller = call.acting(), .id = *id, .owner = *owner, .note = {}});
}

Task note_incident(Call& call) {
  const auto id = id_in_path<IncidentId>(call);
  const auto note = body_of(call, parse_note(call.request.body));
  if (!id || !note) return {};
  return change({.caller = call.acting(), .id = *id, .owner = {}, .note = *note});
}
}  // namespace

Resource incident_resource() {
  return {.schemas = R"json({
"Incident": {"type": "object", "required": ["id", "connector", "state", "opened_at", "in_doubt", "waiting", "failed", "most_in_doubt", "notes"], "properties": {
  "id": {"type": "string", "examples": ["inc_01m7z0wybfez7rnh5fkc1w62v9"]}, "connector": {"type": "string"}, "state": {"enum": ["open", "closed"]},
  "opened_at": {"$ref": "#/components/schemas/Time"}, "closed_at": {"$ref": "#/components/schemas/Time"},
  "cause": {"type": "string", "description": "What was last wrong with the bank, in the reader's language. Empty: not recorded."},
  "owner": {"type": ["string", "null"]},
  "in_doubt": {"$ref": "#/components/schemas/Sums"}, "waiting": {"$ref": "#/components/schemas/Sums"},
  "failed": {"$ref": "#/components/schemas/Sums", "description": "Orders that expired while it was open."},
  "most_in_doubt": {"type": "integer", "description": "The most payments that were in doubt at once."},
  "notes": {"type": "array", "items": {"type": "object", "required": ["at", "by", "text"], "properties": {
    "at": {"$ref": "#/components/schemas/Time"}, "by": {"type": "string"}, "text": {"type": "string"}}}}}},
"IncidentOwner": {"type": "object", "additionalProperties": false, "required": ["owner"], "properties": {
  "owner": {"type": "string", "maxLength": 64, "description": "Empty: nobody."}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/incidents",
               .summary = "Outages of banks, newest first",
               .needs = Scope::operations_read,
               .answer = "[Incident]",
               .parameters = {"incident_state", "connector"},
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
