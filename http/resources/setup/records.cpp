// Records: settings that people change while the program runs (domain/records/record.hpp).
#include "http/resources/setup/records.hpp"

#include "api/approvals.hpp"
#include "domain/access/team.hpp"
#include "domain/rails/connector_record.hpp"
#include "domain/work/approval_id.hpp"
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "security/digest.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/office.hpp"
#include "text/catalogue/requests.hpp"
#include "text/catalogue/windows.hpp"
#include "text/encoding/utf8.hpp"

namespace settled {
namespace {
void record_shape(Shape out, const Record& record) {
  out.named("Record");
  out.text("kind", record.kind);
  out.text("name", record.name);
  out.number("version", record.version);
  out.text("state", to_string(record.state), {.one_of = "in_force|proposed|rejected"});
  out.json(
      "value", record.removed() ? "null" : record.value,
      {.says = "Null: from this version on the record is removed.", .more = R"({"type":["object","null"]})"});
  out.time("valid_from", record.valid_from);
  out.text("changed_by", record.changed_by);
  out.text_or_null("approved_by", record.approved_by);
  out.text_or_null("reason", record.reason);
  out.time("at", record.at);
}

/// {"current":…, "proposal":…, "history":[…]}, the newest version first.
struct RecordStory {
  std::string_view kind, name;
  Micros now = 0;
  const InWords* words = nullptr;
  std::string second_half = {};  // of a key
};

void story_shape(Shape out, const Records& records, const RecordStory& story, Lang lang) {
  const auto versions = records.history(story.kind, story.name);
  const Record *current = records.in_force(story.kind, story.name, story.now),
               *proposal = records.proposed(story.kind, story.name);
  const auto shown = proposal ? shown_text(*proposal, records) : "";
  out.named("RecordStory");
  out.object_or_null("current", current != nullptr, with(record_shape, current ? *current : Record{}),
                     {"The version that holds now."});
  out.object_or_null("proposal", proposal != nullptr,
                     [&] {
                       out.text("shown", shown, {"One fact per line: what the digest stands for."});
                       out.text("digest", hex_of(sha256(shown)));
                       words_rows(out.only_if(story.words != nullptr), story.words ? *story.words : InWords{},
                                  lang);
                     },
                     {"The newest version, if it waits for approval."});
  approval_row(out, proposal != nullptr, approval_of_record(story.kind, story.name));
  out.list("history", std::vector(versions.rbegin(), versions.rend()), record_shape,
           {"All versions, the newest first."});
  out.only_if(!story.second_half.empty())
      .text("second_half", story.second_half,
            {"Only in the answer to the approval of a key. Its holder writes it behind the first half."});
}

/// The type that the path names, if the client may see it.
const RecordType* type_in_path(Call& call, bool for_a_decision = false) {
  const auto name = call.slot();
  const RecordType* type = record_type(name);
  if (const std::string& team = call.acting().participant; !team.empty() && !is_kind_of_teams(name)) {
    call.errors.push_back({Errc::forbidden, "path:kind", say_control("not_of_your_team", team),
                           say_control("names_in_team", team)});
    return nullptr;
  }
  if (type && (!type->own_routes || for_a_decision)) return type;
  std::string known;
  for (const RecordType& one : record_types())
    if (!one.own_routes) known.append(known.empty() ? "" : ", ").append(one.name);
  call.errors.push_back({Errc::not_found, "path:kind", say_decision("no_kind_of_record", excerpt(name)),
                         verbatim(std::move(known))});
  return nullptr;
}

void answer_with_records(PendingRequest& asker, const std::vector<const Record*>& records) {
  answer_list(
      asker, records, [](Shape out, const Record* record) { record_shape(out, *record); },
      [](const Record* record) { return record->kind + '/' + record->name; });
}

/// A client of a participant sees those of its team.
Records records_seen_by(const Caller& caller, const Records& records) {
  if (caller.participant.empty()) return records;
  Records own;
  for (const RecordType& type : record_types())
    for (const auto name : records.names(type.name))
      if (const auto versions = records.history(type.name, name);
          team_of(versions.back(), records) == caller.participant)
        for (const Record& version : versions) own.add(version);
  return own;
}

Task list_proposals(Call& call) {
  query_of(call);
  return ask<RecordsFound>(&FrontActors::ledger, ReadRecords{},
                           [caller = call.acting()](PendingRequest& asker, const RecordsFound& found) {
                             answer_with_records(asker, records_seen_by(caller, found.records).proposals());
                           });
}

Task list_records(Call& call) {
  query_of(call);
  const RecordType* type = type_in_path(call);
  if (!type) return {};
  return ask<RecordsFound>(&FrontActors::ledger, ReadRecords{std::string(type->name), ""},
                           [kind = type->name, caller = call.acting(), now = call.now](
                               PendingRequest& asker, const RecordsFound& found) {
                             answer_with_records(asker,
                                                 records_seen_by(caller, found.records).in_force(kind, now));
                           });
}

Task show_record(Call& call) {
  query_of(call);
  const RecordType* type = type_in_path(call, true);
  const auto name = name_in_path(call, 1);
  if (!call.errors.empty()) return {};
  const ReadRecords question{std::string(type->name), name};
  return [=, kind = type->name, caller = call.acting(), now = call.now](FrontContext context,
                                                                        const PendingPtr& asker) {
    context.ask<RecordsFound>(
        &FrontActors::ledger, question, asker, [=](PendingRequest& t, const RecordsFound& found) {
          const auto records = std::make_shared<const Records>(records_seen_by(caller, found.records));
          const Record* proposal = records->proposed(kind, name);
          if (records->history(kind, name).empty() || (type->own_routes && !proposal))
            return t.refuse(
                problem_of({Errc::not_found, "path:name", say_decision("no_such_record", kind, name),
                            say_decision("name_of_record", kind)},
                           MoneyState::none));
          const auto show = [=](PendingRequest& last, const InWords* words) {
            answer_with(last, 200, story_shape, *records, RecordStory{kind, name, now, words}, last.lang);
          };
          if (!proposal) return show(t, nullptr);
          if (is_of_compliance(kind))
            return context.ask_besides<InWords>(&FrontActors::ledger, DescribeForCompliance{*proposal}, asker,
                                                show);
          if (is_about_the_books(*proposal))
            return context.ask_besides<InWords>(&FrontActors::statements, DescribeProposal{*proposal}, asker,
                                                show);
          // Only the approval desk knows the defaults of a connector's settings.
          if (kind == connector_record_type.name)
            return context.ask<WorkFound>(
                &FrontActors::approvals, ReadApprovals{"", {approval_of_record(kind, name)}, true}, asker,
                [show](PendingRequest& last, const WorkFound& desk) {
                  const InWords words{desk.items.empty() ? std::vector<Text>()
                                                         : desk.items.front().request.words};
                  show(last, &words);
                });
          const InWords words = setting_in_words(*proposal, *records);
          show(t, &words);
        });
  };
}

/// The type that the path names, if the client may change its records.
const RecordType* type_to_change(Call& call) {
  const RecordType* type = type_in_path(call);
  if (type && !call.client().scopes.has(type->changed_with))
    call.errors.emplace_back(without_scope(call.client(), type->changed_with)).field = "header:X-API-Key";
  if (type && !type->changed_at.empty())
    call.errors.push_back({Errc::invalid_value, "path:kind", say_window("record_has_route", type->name),
                           verbatim(std::string(type->changed_at))});
  return type;
}

ChangeRecord record_change_body(Body& in, Micros now) {
  in.named(
      "RecordChange",
      {.more = R"({"examples": [{"value": {"kind": "bank", "name": "Banque d'Abidjan", "bic": "ABIDCIAB"},
                                                       "reason": "joins on 1 December"}]})"});
  ChangeRecord change;
  if (const auto* value = in.json("value", true, {"Its fields depend on the kind."}))
    change.value = json_text(*value);
  if (const auto day = in.date("valid_from", false, {"The first day, from 00:00 UTC. Left out: at once."})) {
    using namespace std::chrono;
    change.valid_from = duration_cast<microseconds>(sys_days(*day).time_since_epoch()).count();
    if (change.valid_from <= now)
      in.refuse("valid_from", Errc::invalid_value, say_decision("day_begun", to_string(*day)),
                say_decision("later_day"));
  }
  change.reason = in.reason(false);
  change.based_on = in.whole("based_on", false, 0, 1'000'000,
                             {"The newest version that you have read, or 0 for a new record. If there is a "
                              "newer one, the change is refused."});
  return change;
}

Task put_record(Call& call) {
  const RecordType* type = type_to_change(call);
  const auto name = new_name_in_path(call, 1);
  auto change = read_body<record_change_body>(call, call.now);
  if (!change || !call.errors.empty()) return {};
  change->caller = call.acting();
  change->kind = type->name;
  change->name = name;
  return change_record(*change, call.now);
}

Task drop_record(Call& call) {
  const RecordType* type = type_to_change(call);
  auto name = name_in_path(call, 1);
  if (!call.errors.empty()) return {};
  return change_record({.caller = call.acting(), .kind = std::string(type->name), .name = std::move(name)},
                       call.now);
}

Task ask_decision(Micros now, const DecideRecord& decision) {
  return [=](FrontContext context, const PendingPtr& asker) {
    decide_record(context, asker, decision, [=](const RecordDecided& decided) {
      const auto& [records, refusals] = decided.found;
      if (!refusals.empty()) return asker->refuse(problem_of(refusals, MoneyState::untouched));
      if (decided.second_half.empty())
        return answer_changed_record(*asker, records, decision.kind, decision.name, now);
      const Micros at = std::max(now, records.history(decision.kind, decision.name).back().at);
      answer_with(*asker, 200, story_shape, records,
                  RecordStory{decision.kind, decision.name, at, nullptr, decided.second_half}, asker->lang);
    });
  };
}

std::optional<DecideRecord> decision_of(Call& call, bool approve) {
  const RecordType* type = type_in_path(call, true);
  DecideRecord decision{
      .caller = call.acting(), .name = name_in_path(call, 1), .approve = approve, .reason = {}};
  if (approve)
    decision.digest = read_body<approval_body>(call).value_or(Digest{});
  else
    decision.reason = read_body<reason_body>(call).value_or("");
  if (!call.errors.empty()) return {};
  decision.kind = type->name;
  return decision;
}

template <bool approves>
Task decide_proposal(Call& call) {
  const auto decision = decision_of(call, approves);
  return decision ? ask_decision(call.now, *decision) : Task();
}

/// The digest keeps it from ending a proposal that a colleague has made meanwhile.
Task withdraw_proposal(Call& call) {
  const auto asked = decision_of(call, false);
  if (!asked) return {};
  return [request = *asked, now = call.now](FrontContext context, const PendingPtr& asker) {
    const auto end_if_own = [=](PendingRequest& t, const RecordsFound& found) {
      const Records seen = records_seen_by(request.caller, found.records);
      const Record* proposal = seen.proposed(request.kind, request.name);
      if (!proposal)
        return t.decline(
            {Errc::already_resolved, "path:name", say_decision("no_proposal", request.kind, request.name)});
      if (proposal->changed_by != request.caller.client)
        return t.decline(
            {Errc::forbidden, "path:name", say_office("not_your_proposal", proposal->changed_by)});
      DecideRecord decision = request;
      decision.digest = sha256(shown_text(*proposal, found.records));
      ask_decision(now, decision)(context, asker);
    };
    context.ask<RecordsFound>(&FrontActors::ledger, ReadRecords{request.kind, request.name}, asker,
                              end_if_own);
  };
}
}  // namespace

void answer_changed_record(PendingRequest& asker, const Records& records, std::string_view kind,
                           std::string_view name, Micros now) {
  // The change may be a moment younger than the request.
  const auto at = std::max(now, records.history(kind, name).back().at);
  answer_with(asker, records.proposed(kind, name) ? 202 : 200, story_shape, records,
              RecordStory{kind, name, at}, asker.lang);
}

Task change_record(const ChangeRecord& change, Micros now) {
  return ask<RecordsFound>(
      &FrontActors::ledger, change,
      [kind = change.kind, name = change.name, now](PendingRequest& asker, const RecordsFound& found) {
        if (!found.refusals.empty()) return asker.refuse(problem_of(found.refusals, MoneyState::untouched));
        answer_changed_record(asker, found.records, kind, name, now);
      });
}

Resource record_resource() {
  const std::vector<Errc> decision_refusals{
      Errc::not_found,          Errc::already_resolved,   Errc::same_person,         Errc::digest_mismatch,
      Errc::illegal_transition, Errc::insufficient_funds, Errc::reference_exists,    Errc::hub_mismatch,
      Errc::connector_in_use,   Errc::period_closed,      Errc::account_unavailable, Errc::blocked_party,
      Errc::netting_infeasible, Errc::bank_suspended,     Errc::wrong_code,          Errc::account_exists};
  return {.shapes = {described<record_change_body>, described<record_shape>, described<story_shape>},
          .lists = {{"Records", "Record"}},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/proposals",
               .summary = "The changes of records that wait for approval",
               .needs = or_own(Scope::settings_read),
               .answer = "Records",
               .read = list_proposals,
               .whole_list = true,
               .replaced_by = "GET /api/v1/approval-requests"},
              {.method = "GET",
               .pattern = "/api/v1/records/{kind}",
               .summary = "The records of a kind that hold now",
               .needs = or_own(Scope::settings_read),
               .answer = "Records",
               .refusals = {Errc::not_found},
               .read = list_records,
               .whole_list = true},
              {.method = "GET",
               .pattern = "/api/v1/records/{kind}/{name}",
               .summary = "A record with its history",
               .needs = or_own(Scope::settings_read),
               .answer = "RecordStory",
               .refusals = {Errc::not_found},
               .read = show_record},
              {.method = "PUT",
               .pattern = "/api/v1/records/{kind}/{name}",
               .summary = "Set a record of any kind; each kind needs a further scope",
               .needs = or_own(Scope::settings_read),
               .control = Control::two_people,
               .body = "RecordChange",
               .answer = "RecordStory",
               .refusals = {Errc::not_found, Errc::forbidden, Errc::changed_meanwhile},
               .other_answers = {waits_for_second_person()},
               .read = put_record},
              {.method = "DELETE",
               .pattern = "/api/v1/records/{kind}/{name}",
               .summary = "Remove a record; its history stays",
               .needs = or_own(Scope::settings_read),
               .control = Control::two_people,
               .answer = "RecordStory",
               .refusals = {Errc::not_found, Errc::forbidden},
               .other_answers = {waits_for_second_person()},
               .read = drop_record},
              {.method = "POST",
               .pattern = "/api/v1/records/{kind}/{name}/approve",
               .summary = "Approve a change of a record, as the approver",
               .needs = also_of_team(Scope::approve),
               .control = Control::two_people,
               .body = "Approval",
               .answer = "RecordStory",
               .refusals = decision_refusals,
               .read = decide_proposal<true>,
               .by_person = true,
               .replaced_by = "POST /api/v1/approval-requests/{id}/approve"},
              {.method = "POST",
               .pattern = "/api/v1/records/{kind}/{name}/reject",
               .summary = "Reject a change of a record",
               .needs = also_of_team(Scope::approve),
               .control = Control::free,
               .body = "Reason",
               .answer = "RecordStory",
               .refusals = decision_refusals,
               .read = decide_proposal<false>,
               .by_person = true,
               .replaced_by = "POST /api/v1/approval-requests/{id}/reject"},
              {.method = "POST",
               .pattern = "/api/v1/records/{kind}/{name}/withdraw",
               .summary = "Withdraw a change of a record that you have proposed",
               .needs = or_own(Scope::settings_read),
               .control = Control::free,
               .body = "Reason",
               .answer = "RecordStory",
               .refusals = decision_refusals,
               .read = withdraw_proposal,
               .by_person = true,
               .replaced_by = "POST /api/v1/approval-requests/{id}/reject"},
          }};
}
}  // namespace settled
