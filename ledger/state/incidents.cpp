#include "ledger/state/incidents.hpp"

#include "text/catalogue/decisions.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {

Incidents::Incidents(std::vector<Incident> open) {
  for (Incident& one : open) {
    const auto connector = one.connector;
    open_.emplace(connector, Open{.incident = std::move(one)});
  }
}

IncidentFound Incidents::report(const ReportConnector& report, const Ids& id, std::int64_t in_doubt,
                                Micros now, LedgerCore& core, LedgerBatch& batch) {
  using Outage = ReportConnector::Outage;
  if (!report.state.empty()) {
    JsonObject changed;
    changed.text("name", report.connector).text("state", report.state);
    if (report.since != 0) changed.text("since", rfc3339(report.since));
    core.event(batch, now, "connector.changed", Uuid{}, changed.done());
  }
  const auto tell = [&](std::string_view kind, const Incident& incident) {
    JsonObject told;
    told.text("incident", incident.id.text()).text("connector", incident.connector);
    if (!incident.cause.empty()) told.text("cause", incident.cause.in(Lang::en));
    core.event(batch, now, kind, Uuid{}, told.done());
    batch.incidents.insert_or_assign(incident.id, incident);
  };
  const auto known = open_.find(report.connector);
  if (known == open_.end()) {
    if (report.outage != Outage::begins) return {};
    Open& opened = open_[report.connector];
    opened.in_doubt = in_doubt;
    opened.incident = {.id = {id()},
                       .connector = report.connector,
                       .opened_at = now,
                       .owner = {},
                       .most_in_doubt = in_doubt,
                       .failed = {},
                       .notes = {},
                       .cause = report.cause};
    tell("incident.opened", opened.incident);
    return {.incident = opened.incident, .refusal = {}};
  }
  // A new cause comes with a new state, whose event is in the batch.
  if (!report.cause.empty() && !report.state.empty()) {
    known->second.incident.cause = report.cause;
    batch.incidents.insert_or_assign(known->second.incident.id, known->second.incident);
  }
  if (report.outage != Outage::ends) return {.incident = known->second.incident, .refusal = {}};
  known->second.incident.closed_at = now;
  tell("incident.closed", known->second.incident);
  open_.erase(known);
  return {};
}

IncidentFound Incidents::change(const ChangeIncident& request, Micros now, LedgerCore& core,
                                LedgerBatch& batch) {
  const auto found = std::find_if(open_.begin(), open_.end(),
                                  [&](const auto& one) { return one.second.incident.id == request.id; });
  if (found == open_.end())
    return {
        .incident = {},
        .refusal = {Errc::already_resolved, input::subject,
                    say_decision("no_open_incident", request.id.text()), say_decision("an_open_incident")}};

  // From here on it cannot fail.
  Incident& incident = found->second.incident;
  JsonObject noted;
  noted.text("incident", incident.id.text())
      .text("connector", incident.connector)
      .text("by", request.caller.client);
  if (request.owner) {
    incident.owner = *request.owner;
    noted.text("owner", incident.owner);
  }
  if (!request.note.empty()) {
    incident.notes.push_back({now, request.caller.client, request.note});
    noted.text("text", request.note);
  }
  core.event(batch, now, "incident.noted", Uuid{}, noted.done());
  batch.incidents.insert_or_assign(incident.id, incident);
  return {.incident = incident, .refusal = {}};
}

void Incidents::count_doubt(const Settlement& s) {
  const auto found = open_.find(s.connector);
  if (s.unknown_since == 0 || found == open_.end()) return;
  auto& [incident, in_doubt] = found->second;
  incident.most_in_doubt = std::max(incident.most_in_doubt, ++in_doubt);
}

void Incidents::count_known_step(const Settlement& before, const Settlement& after, LedgerBatch& batch) {
  const auto found = open_.find(after.connector);
  if (found == open_.end()) return;
  auto& [incident, in_doubt] = found->second;
  in_doubt += (after.unknown_since != 0 ? 1 : 0) - (before.unknown_since != 0 ? 1 : 0);
  const bool expired = after.failure_code == to_string(Errc::expired);
  if (expired) incident.failed.add({after.order.amount.currency, after.order.amount.minor, 1});
  if (!expired && in_doubt <= incident.most_in_doubt) return;
  incident.most_in_doubt = std::max(incident.most_in_doubt, in_doubt);
  batch.incidents.insert_or_assign(incident.id, incident);
}
}  // namespace settled
