// Settlements of a payment scheme's hub: participants say that they have settled, and people see who is
// missing. The first two routes have the hub's style of names, in camel case (docs/guides/hub.md).
#include "domain/access/mandate.hpp"
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/list_filter.hpp"
#include "http/resources/money/event_objects.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/records.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/banks/hub.hpp"
#include "text/catalogue/general.hpp"

#include <algorithm>
#include <charconv>
#include <cstdlib>

namespace settled {
namespace {
// Reading.

/// The hub's number of a settlement. Something else is the number of none.
std::optional<std::int64_t> hub_number_in_path(Call& call) {
  const auto text = call.slot();
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error == std::errc{} && end == text.data() + text.size() && number > 0) return number;
  call.errors.push_back({Errc::not_found, "path:" + std::string(slot_name(call.route.pattern)),
                         say_hub("not_a_hub_number", excerpt(text)), say_hub("hub_number_form")});
  return std::nullopt;
}

/// Asks the hub supervisor, if there is a hub.
template <class Answer, class Question, class Show>
Task ask_hub(Question question, Show show) {
  return [=](FrontContext context, const PendingPtr& asker) {
    if (!context.state.actors.hub)
      return asker->refuse(
          problem_of({Errc::not_found, "", say_hub("no_hub"), say_hub("a_hub_url")}, MoneyState::none));
    context.ask<Answer>(&FrontActors::hub, question, asker, show);
  };
}

HubNotice notice_body(Body& in) {
  in.named("HubNotice");
  HubNotice notice;
  notice.participant =
      in.line("participantId", true, 1, 64, {.says = "The participant's name at the hub.", .like = "mtn-ci"})
          .value_or("");
  notice.amount = in.money();
  notice.reference = in.line("reference", true, 1, hub_reference_max,
                             {.says = "Of the bank transfer. The same one again is the same notice.",
                              .like = "RTGS-2024-001"})
                         .value_or("");
  notice.direction = in.choice("type", false, hub_direction_from, "paid, received",
                               {"Which way the money went. Left out: as the hub has it."})
                         .value_or(notice.direction);
  // What counts is when the notice reaches us.
  const auto time =
      in.text("settledAt", false, {.says = "Is checked, and not recorded.", .format = "date-time"});
  if (time && !time_from(*time)) in.refuse_word("settledAt", *time, verbatim("2026-12-17T10:00:00Z"));
  return notice;
}

// Writing.

std::string amount_text(const Money& money) { return format_amount(std::abs(money.minor), money.currency); }

/// The notice with its names in camel case, without the closing brace.
void notice_rows(Shape out, const HubNotice& notice) {
  out.text("participantId", notice.participant);
  out.text("amount", amount_text(notice.amount), {.as = "AmountText"});
  out.currency(notice.amount.currency);
  out.text("reference", notice.reference);
  out.only_if(notice.direction != HubDirection::not_said)
      .text("type", to_string(notice.direction), {.one_of = "paid|received"});
  out.time("notifiedAt", notice.at);
}

void notice_answer_shape(Shape out, const HubNotice& notice, const std::string& receipt) {
  out.named("HubNoticeAnswer");
  notice_rows(out, notice);
  out.number("settlementId", notice.settlement);
  out.text("status", to_string(notice.verdict),
           {.says = "unverified: the hub did not answer. The notice is kept, and checked when it does.",
            .one_of = "accepted|unverified|refused"});
  out.text_or_null("receipt", receipt, {"Signed by this service. The same notice always has the same one."});
}

void answer_notice(PendingRequest& asker, const HubNoticeAnswered& answered) {
  if (refused(asker, answered.refusal)) return;
  const HubNotice& notice = answered.notice;
  const bool accepted = notice.verdict == HubVerdict::accepted;
  auto response = json_response(accepted ? 201 : 202);
  const auto status = "/external-settlement/" + std::to_string(notice.settlement) + "/status";
  response.headers.emplace_back("Location", status);
  if (answered.replayed) mark_replayed(response);
  response.body = shaped(notice_answer_shape, notice, answered.receipt);
  asker.answer(std::move(response));
}

Task notify(Call& call) {
  const auto id = hub_number_in_path(call);
  if (!id) return {};
  auto notice = read_body<notice_body>(call);
  if (!notice) return {};
  if (auto refusal = speaks_for_another(call.client(), notice->participant)) {
    call.errors.push_back(std::move(*refusal));
    return {};
  }
  notice->settlement = *id;
  notice->caller = call.caller();
  auto submit = ask_hub<HubNoticeAnswered>(SubmitHubNotice{*notice}, answer_notice);
  if (!call.client().dfsp.empty()) return submit;
  // The house speaks in a participant's name: the ledger says whether one client may do that alone.
  return [submit, asked = RecordNotice{call.acting(), std::move(*notice)}, now = call.now](
             FrontContext context, const PendingPtr& asker) {
    if (!context.state.actors.hub) return submit(context, asker);
    context.ask<RecordsFound>(&FrontActors::ledger, asked, asker,
                              [=](PendingRequest& t, const RecordsFound& found) {
                                if (!found.refusals.empty())
                                  return t.refuse(problem_of(found.refusals, MoneyState::untouched));
                                const auto name = record_name_of(asked.notice);
                                if (!found.records.proposed(notice_type.name, name))
                                  return submit(context, asker);
                                answer_changed_record(t, found.records, notice_type.name, name, now);
                              });
  };
}

/// A list of an answer: `append(out, item)` writes each item that `wanted` lets pass.
template <class Item>
std::vector<Item> only(std::vector<Item> items, const auto& wanted) {
  std::erase_if(items, std::not_fn(wanted));
  return items;
}

std::string_view state_of(const HubCase& one) { return one.read_at == 0 ? "" : to_string(one.hub.state); }

/// `own`: a participant sees who is missing, but amounts and references only of itself. Empty: all is shown.
void notices_shape(Shape out, const HubCase& one, const HubPolicy& policy, const std::string& own,
                   Lang lang) {
  const auto progress = progress_of(one.hub, one.notices, policy);
  out.named("ExternalSettlementStatus");
  const auto mine = [&](const std::string& participant) { return own.empty() || participant == own; };
  const auto judged = [&](HubVerdict verdict) {
    return [=](const HubNotice& notice) { return notice.verdict == verdict && mine(notice.participant); };
  };
  out.number("settlementId", one.id);
  out.text_or_null(
      "state", state_of(one),
      {.says = "At the hub. Null: it has not answered yet.", .like = "PENDING_SETTLEMENT|SETTLED"});
  outcome_row(out, outcome_of(one.hub.state));
  out.flag("quorum", one.quorum_at != 0 || progress.quorum, {"Enough participants have notified."});
  out.time("cutOff", cut_off_of(one, policy));
  out.list("notified", only(one.notices, judged(HubVerdict::accepted)), [&](const HubNotice& notice) {
    notice_rows(out, notice);
    out.flag("evidence", notice.evidence);
  });
  out.list("missing", only(progress.dues, [](const HubDue& due) { return due.missing; }),
           [&](const HubDue& due) {
             out.text("participantId", due.participant);
             const Shape own_due = out.only_if(mine(due.participant));
             own_due.text("amount", amount_text(due.net));
             own_due.currency(due.net.currency);
             own_due.text("type", to_string(due.net.minor > 0 ? HubDirection::paid : HubDirection::received));
           });
  out.list("unverified", only(one.notices, judged(HubVerdict::unverified)),
           [&](const HubNotice& notice) { notice_rows(out, notice); });
  out.list("mismatched", only(one.notices, judged(HubVerdict::refused)), [&](const HubNotice& notice) {
    notice_rows(out, notice);
    out.text("reason", notice.why.in(lang));
  });
}

Task status(Call& call) {
  query_of(call);
  const auto id = hub_number_in_path(call);
  if (!id) return {};
  return ask_hub<HubCasesFound>(
      ReadHubCase{*id}, [own = call.client().dfsp](PendingRequest& asker, const HubCasesFound& found) {
        if (refused(asker, found.refusal)) return;
        const HubCase& one = found.cases.at(0);
        const auto takes_part = [&](const HubAccount& account) { return account.name == own; };
        if (!own.empty() && one.read_at != 0 &&
            std::none_of(one.hub.accounts.begin(), one.hub.accounts.end(), takes_part))
          return asker.refuse(nothing_here(say_hub("not_in_hub_settlement", own, one.id)));
        answer_with(asker, 200, notices_shape, one, found.policy, own, asker.lang);
      });
}

// For the house.

Text rule_of(const HubPolicy& policy) {
  switch (policy.quorum) {
    case HubQuorum::all:
      return say_hub("quorum_all");
    case HubQuorum::net_debtors:
      return say_hub("quorum_net_debtors");
    case HubQuorum::amount:
      return say_hub("quorum_amount", policy.percent);
    case HubQuorum::notice_and_evidence:
      return say_hub("quorum_notice_and_evidence");
  }
  return {};
}

void participant_shape(Shape out, const HubDue& due) {
  out.text("name", due.participant);
  out.text("amount", amount_text(due.net), {.as = "AmountText"});
  out.currency(due.net.currency);
  out.text("pays",
           due.net.minor > 0   ? "out"
           : due.net.minor < 0 ? "in"
                               : "nothing",
           {.one_of = "out|in|nothing"});
  out.text("state",
           due.notified_at != 0 ? "notified"
           : due.missing        ? "missing"
                                : "not_needed",
           {.one_of = "notified|missing|not_needed"});
  out.text_or_null("reference", due.reference);
  out.time("notified_at", due.notified_at);
}

void case_shape(Shape out, const HubCase& one, const HubPolicy& policy, Lang lang) {
  const auto progress = progress_of(one.hub, one.notices, policy);
  out.named("HubSettlement");
  out.number("id", one.id, {.more = R"({"examples":[32]})"});
  out.text_or_null("state", state_of(one));
  outcome_row(out, outcome_of(one.hub.state));
  out.time("created_at", one.hub.created_at);
  out.time("cut_off", cut_off_of(one, policy), {"For notices. A later one still counts."});
  out.text("rule", rule_of(policy).in(lang), {"Whose notices close it."});
  out.flag("quorum", one.quorum_at != 0 || progress.quorum);
  out.time("quorum_at", one.quorum_at);
  out.text_or_null("trouble", one.trouble, {"Why it does not go on, as the hub says."});
  out.time("read_at", one.read_at);
  out.list("participants", progress.dues, participant_shape);
  out.list("open_notices",
           only(one.notices, [](const HubNotice& n) { return n.verdict != HubVerdict::accepted; }),
           [&](const HubNotice& notice) {
             out.text("participant", notice.participant);
             out.text("amount", amount_text(notice.amount), {.as = "AmountText"});
             out.currency(notice.amount.currency);
             out.text("reference", notice.reference);
             out.text("state", to_string(notice.verdict), {.one_of = "unverified|refused"});
             out.text_or_null("reason", notice.why.in(lang));
             out.time("at", notice.at);
           },
           {"Notices that do not count: unverified or refused."});
  out.list("steps", one.steps,
           [&](const HubStepTaken& step) {
             out.text("to", to_string(step.to));
             out.time("at", step.intended_at);
             out.time("answered_at", step.answered_at);
             out.text_or_null("answer", step.answer);
           },
           {"Calls that changed something at the hub."});
}

Task list_hub_cases(Call& call) {
  const auto query = query_of(call, with_filter({"state", "limit", "cursor"}));
  if (!query) return {};
  const auto& state = (*query)["state"];
  if (!state.empty() && state != "open" && state != "all")
    call.errors.push_back(not_allowed("state", state, verbatim("open, all")));
  const auto filter = filter_of(call, *query, "hub_settlement");
  const ListHubCases question{.only_open = state.empty() ? !filter.outcome : state == "open",
                              .before = number_cursor_of(call, *query),
                              .limit = limit_of(call, *query),
                              .filter = filter};
  return ask_hub<HubCasesFound>(question, [](PendingRequest& asker, const HubCasesFound& found) {
    answer_page(asker, found.cases, found.next, with(case_shape, found.policy, asker.lang));
  });
}

Task show_hub_case(Call& call) {
  query_of(call);
  const auto id = hub_number_in_path(call);
  if (!id) return {};
  return ask_hub<HubCasesFound>(ReadHubCase{*id}, [](PendingRequest& asker, const HubCasesFound& found) {
    if (refused(asker, found.refusal)) return;
    answer_with(asker, 200, case_shape, found.cases.at(0), found.policy, asker.lang);
  });
}
}  // namespace

void hub_status_shape(Shape out, const HubCaseView& view, const std::string& own, Lang lang) {
  notices_shape(out, view.one, view.policy, own, lang);
}

Resource external_settlement_resource() {
  return {.shapes = {described<notice_body>, described<notice_answer_shape>, described<notices_shape>,
                     described<case_shape>},
          .routes = {
              {.method = "POST",
               .pattern = "/external-settlement/{settlementId}",
               .summary = "A participant of the hub says that it has settled",
               .needs = Scope::settlements_write,
               .control = Control::own_money,
               .body = "HubNotice",
               .status = 201,
               .answer = "HubNoticeAnswer",
               .refusals = with_amount({Errc::not_found, Errc::hub_mismatch, Errc::idempotency_mismatch}),
               .other_answers = {{202, "Kept, because the hub did not answer. Or it waits for approval",
                                  "HubNoticeAnswer|RecordStory"}},
               .read = notify},
              {.method = "GET",
               .pattern = "/external-settlement/{settlement_id}/status",
               .summary = "Who has settled, and who is missing",
               .needs = Scope::settlements_read,
               .answer = "ExternalSettlementStatus",
               .refusals = {Errc::not_found},
               .read = status},
              {.method = "GET",
               .pattern = "/api/v1/hub-settlements",
               .summary = "Settlements of the hub, newest first",
               .needs = Scope::operations_read,
               .answer = "[HubSettlement]",
               .parameters = with_filter({"hub_state"}),
               .refusals = {Errc::not_found, Errc::search_too_long},
               .read = list_hub_cases},
              {.method = "GET",
               .pattern = "/api/v1/hub-settlements/{id}",
               .summary = "One settlement of the hub, with its steps",
               .needs = Scope::operations_read,
               .answer = "HubSettlement",
               .refusals = {Errc::not_found},
               .read = show_hub_case},
          }};
}
}  // namespace settled
