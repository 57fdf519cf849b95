#include "domain/hub/hub_events.hpp"

#include <algorithm>

namespace settled {
namespace {
HubEvent event_of_verdict(const HubNotice& notice) {
  JsonObject payload;
  payload.number("hub_settlement", notice.settlement)
      .text("participant", notice.participant)
      .text("amount", format_amount(notice.amount.minor, notice.amount.currency))
      .text("currency", notice.amount.currency.code())
      .text("reference", notice.reference)
      .text("by", notice.caller);
  if (!notice.why.empty()) payload.text("detail", notice.why.in(Lang::en));
  return {"hub.notice_" + std::string(to_string(notice.verdict)), std::move(payload), notice};
}

JsonObject who_is_missing(const HubCase& one, const HubPolicy& policy) {
  std::string names;
  const auto add = [&](const std::string& name) { names.append(names.empty() ? "" : ", ").append(name); };
  const auto progress = progress_of(one.hub, one.notices, policy);
  for (const HubDue& due : progress.dues)
    if (due.missing) add(due.participant);
  for (const HubAccount& account : progress.need_a_person) add(account.name);
  return JsonObject{}.text("missing", names).text("cut_off", rfc3339(cut_off_of(one, policy)));
}
}  // namespace

HubEvent event_of_notice(const HubNotice& notice, const std::vector<HubNotice>& earlier) {
  auto event = event_of_verdict(notice);
  event.conflict = notice.verdict == HubVerdict::refused && standing_notice(earlier, notice) != nullptr;
  return event;
}

HubEvent event_of_taken_reference(HubNotice notice, const HubNotice& standing) {
  notice.verdict = HubVerdict::refused;
  notice.why = reference_taken(standing).detail;
  return event_of_verdict(notice);
}

std::vector<HubEvent> events_between(const HubCase& before, const HubCase& after, const HubPolicy& policy) {
  std::vector<HubEvent> events;
  for (const HubNotice& notice : after.notices)
    if (const auto was = std::ranges::find(before.notices, notice.id, &HubNotice::id);
        was != before.notices.end() && was->verdict != notice.verdict)
      events.push_back(event_of_verdict(notice));

  const auto add = [&](std::string kind, JsonObject payload = {}) {
    events.push_back({std::move(kind), payload.number("hub_settlement", after.id)});
  };
  if (before.reminded_at == 0 && after.reminded_at != 0) add("hub.reminder", who_is_missing(after, policy));
  if (before.late_at == 0 && after.late_at != 0) add("hub.late", who_is_missing(after, policy));
  if (before.quorum_at == 0 && after.quorum_at != 0) add("hub.quorum");
  if (before.read_at != 0 && !is_final(before.hub.state) && is_final(after.hub.state))
    add(after.hub.state == HubState::SETTLED ? "hub.settled" : "hub.aborted");
  return events;
}

}  // namespace settled
