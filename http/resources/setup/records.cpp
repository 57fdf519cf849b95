// Records: settings that people change while the program runs (domain/records/record.hpp).
#include "http/resources/setup/records.hpp"

#include "domain/access/access_key.hpp"
#include "domain/access/mandate.hpp"
#include "domain/access/team.hpp"
#include "domain/rails/connector_record.hpp"
#include "domain/reconciliation/reconciliation_records.hpp"
#include "domain/records/decisions.hpp"
#include "domain/rules/rule_records.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_values.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/reconciliation/compare_again.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "security/access_key.hpp"
#include "security/digest.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/office.hpp"
#include "text/catalogue/requests.hpp"
#include "text/catalogue/windows.hpp"
#include "text/encoding/utf8.hpp"

namespace settled {
namespace {
void append_record(std::string& out, const Record& record) {
  out += '{';
  append_json_member(out, "kind", record.kind);
  append_json_member(out, "name", record.name);
  append_json_number(out, "version", record.version);
  append_json_member(out, "state", to_string(record.state));
  append_json_name(out, "value");
  out += record.removed() ? "null" : record.value;
  append_json_time(out, "valid_from", record.valid_from);
  append_json_member(out, "changed_by", record.changed_by);
  append_json_nullable(out, "approved_by", record.approved_by);
  append_json_nullable(out, "reason", record.reason);
  append_json_time(out, "at", record.at);
  out += '}';
}

/// {"current":…, "proposal":…, "history":[…]}, the newest version first.
void append_story(std::string& out, const Records& records, std::string_view kind, std::string_view name,
                  Micros now, const InWords* words = nullptr, Lang lang = Lang::en) {
  const auto versions = records.history(kind, name);
  const Record* current = records.in_force(kind, name, now);
  out += '{';
  append_json_name(out, "current");
  if (current)
    append_record(out, *current);
  else
    out += "null";
  append_json_name(out, "proposal");
  if (const Record* proposal = records.proposed(kind, name)) {
    const auto shown = shown_text(*proposal, records);
    out += '{';
    append_json_member(out, "shown", shown);
    append_json_member(out, "digest", hex_of(sha256(shown)));
    if (words) append_words(out, *words, lang);
    out += '}';
  } else {
    out += "null";
  }
  append_json_name(out, "history");
  out += '[';
  for (auto version = versions.rbegin(); version != versions.rend(); ++version) {
    if (out.back() != '[') out += ',';
    append_record(out, *version);
  }
  out += "]}";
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
  answer_list(asker, "records", records,
              [](std::string& out, const Record* record) { append_record(out, *record); });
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
            answer_json(last, 200, [&](std::string& out) {
              append_story(out, *records, kind, name, now, words, last.lang);
            });
          };
          if (!proposal) return show(t, nullptr);
          if (is_about_the_books(*proposal))
            return context.ask_besides<InWords>(&FrontActors::statements, DescribeProposal{*proposal}, asker,
                                                show);
          const InWords words = setting_in_words(*proposal, *records);
          show(t, &words);
        });
  };
}

template <class Actor, class Question>
Task ask_change(Micros now, Actor FrontActors::*actor, Question question,
                FrontContext::LimitOf most = &FrontLimits::answer_max) {
  const auto kind = question.kind, name = question.name;
  return ask<RecordsFound>(
      actor, std::move(question),
      [kind, name, now](PendingRequest& asker, const RecordsFound& found) {
        if (!found.refusals.empty()) return asker.refuse(problem_of(found.refusals, MoneyState::untouched));
        answer_changed_record(asker, found.records, kind, name, now);
      },
      most);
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

Task put_record(Call& call) {
  const RecordType* type = type_to_change(call);
  const auto name = new_name_in_path(call, 1);
  const auto read = [&call](JsonFields& fields, const JsonTree& tree, auto&) {
    ChangeRecord change;
    if (const auto value = fields.find("value", true)) append_json(change.value, tree, *value);
    change.reason = fields.line("reason", false, 1, 500).value_or("");
    change.based_on = read_whole(fields, "based_on", false, 0, 1'000'000);
    if (const auto day = read_date(fields, "valid_from", false)) {
      using namespace std::chrono;
      change.valid_from = duration_cast<microseconds>(sys_days(*day).time_since_epoch()).count();
      if (change.valid_from <= call.now)
        fields.refuse("valid_from", {Errc::invalid_value, "", say_decision("day_begun", to_string(*day)),
                                     say_decision("later_day")});
    }
    return change;
  };
  auto change = body_of(call, parse_object<ChangeRecord>(
                                  call.request.body, {"value", "valid_from", "reason", "based_on"}, read));
  if (!call.errors.empty()) return {};
  change->caller = call.acting();
  change->kind = type->name;
  change->name = name;
  return ask_change(call.now, &FrontActors::ledger, std::move(*change));
}

Task drop_record(Call& call) {
  const RecordType* type = type_to_change(call);
  auto name = name_in_path(call, 1);
  if (!call.errors.empty()) return {};
  return ask_change(call.now, &FrontActors::ledger,
                    ChangeRecord{.caller = call.acting(),
                                 .kind = std::string(type->name),
                                 .name = std::move(name),
                                 .value = {},
                                 .reason = {}});
}

/// The second person gets the second half of the key. Only its digest leaves this function.
Task approve_key(const Call& call, DecideRecord decision) {
  const auto half = make_second_half();
  decision.second_half = sha256(half);
  return ask<RecordsFound>(
      &FrontActors::ledger, decision, [=, now = call.now](PendingRequest& asker, const RecordsFound& found) {
        if (!found.refusals.empty()) return asker.refuse(problem_of(found.refusals, MoneyState::untouched));
        auto response = json_response(200);
        response.headers.emplace_back("Cache-Control", "no-store");
        append_story(response.body, found.records, decision.kind, decision.name,
                     std::max(now, found.records.history(decision.kind, decision.name).back().at));
        response.body.pop_back();
        append_json_member(response.body, "second_half", half);
        response.body += '}';
        asker.answer(std::move(response));
      });
}

/// An approved notice goes on to the hub. If it does not get there, the same notice can be sent again, and
/// then needs no approval.
Task approve_notice(const Call& call, const DecideRecord& decision) {
  return [=, now = call.now](FrontContext context, const PendingPtr& asker) {
    context.ask<RecordsFound>(
        &FrontActors::ledger, decision, asker, [=](PendingRequest& t, const RecordsFound& found) {
          if (!found.refusals.empty()) return t.refuse(problem_of(found.refusals, MoneyState::untouched));
          context.ask<HubNoticeAnswered>(
              &FrontActors::hub,
              SubmitHubNotice{notice_from(found.records.history(decision.kind, decision.name).back())}, asker,
              [=](PendingRequest& last, const HubNoticeAnswered& answered) {
                if (!refused(last, answered.refusal))
                  answer_changed_record(last, found.records, decision.kind, decision.name, now);
              });
        });
  };
}

/// An accepted file can end doubts, and the booking of a break is matched with its line.
Task approve_and_compare(const Call& call, const DecideRecord& decision) {
  return [=, now = call.now](FrontContext context, const PendingPtr& asker) {
    context.ask<RecordsFound>(&FrontActors::ledger, decision, asker,
                              [=](PendingRequest& t, const RecordsFound& found) {
                                if (!found.refusals.empty())
                                  return t.refuse(problem_of(found.refusals, MoneyState::untouched));
                                compare_again(context);
                                answer_changed_record(t, found.records, decision.kind, decision.name, now);
                              });
  };
}

/// The answer waits for the connector manager, so that the next order finds the connector. The approval holds
/// without it.
Task approve_connector(const Call& call, const DecideRecord& decision) {
  return [=, now = call.now](FrontContext context, const PendingPtr& asker) {
    context.ask<RecordsFound>(
        &FrontActors::ledger, decision, asker, [=](PendingRequest& t, const RecordsFound& found) {
          if (!found.refusals.empty()) return t.refuse(problem_of(found.refusals, MoneyState::untouched));
          const auto answer = [=] {
            answer_changed_record(*asker, found.records, decision.kind, decision.name, now);
          };
          const FrontState& front = context.self->state;
          context.self->request(front.actors.connector_manager, front.limits.answer_max, FollowRecords{})
              .then([answer](const ManagerAnswer&) { answer(); }, [answer](const caf::error&) { answer(); });
        });
  };
}

Task ask_decision(Micros now, DecideRecord decision) {
  // The intake judges each order by the rules, so it must learn of their changes.
  if (is_rule(decision.kind)) return ask_change(now, &FrontActors::intake, std::move(decision));
  return ask_change(now, &FrontActors::ledger, std::move(decision));
}

std::optional<DecideRecord> decision_of(Call& call, bool approve) {
  const RecordType* type = type_in_path(call, true);
  DecideRecord decision{
      .caller = call.acting(), .name = name_in_path(call, 1), .approve = approve, .reason = {}};
  if (approve)
    decision.digest = body_of(call, parse_approval(call.request.body)).value_or(Digest{});
  else
    decision.reason = body_of(call, parse_reason(call.request.body)).value_or("");
  if (!call.errors.empty()) return {};
  decision.kind = type->name;
  return decision;
}

Task approve_record(Call& call) {
  auto decision = decision_of(call, true);
  if (!decision) return {};
  const auto& kind = decision->kind;
  if (kind == key_type.name) return approve_key(call, *std::move(decision));
  if (kind == connector_record_type.name) return approve_connector(call, *decision);
  if (kind == notice_type.name) return approve_notice(call, *decision);
  if (kind == hand_match_type.name)
    return ask_change(call.now, &FrontActors::reconciler, *std::move(decision), &FrontLimits::statement_max);
  if (kind == statement_acceptance_type.name || kind == statement_retraction_type.name ||
      kind == break_closing_type.name)
    return approve_and_compare(call, *decision);
  return ask_decision(call.now, *std::move(decision));
}

Task reject(Call& call) {
  auto decision = decision_of(call, false);
  return decision ? ask_decision(call.now, *std::move(decision)) : Task();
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
      ask_decision(now, std::move(decision))(context, asker);
    };
    context.ask<RecordsFound>(&FrontActors::ledger, ReadRecords{request.kind, request.name}, asker,
                              end_if_own);
  };
}

const std::vector<Errc> decision_refusals{
    Errc::not_found,        Errc::already_resolved,   Errc::same_person,
    Errc::digest_mismatch,  Errc::illegal_transition, Errc::insufficient_funds,
    Errc::reference_exists, Errc::hub_mismatch,       Errc::connector_in_use};
}  // namespace

void answer_changed_record(PendingRequest& asker, const Records& records, std::string_view kind,
                           std::string_view name, Micros now) {
  // The change may be a moment younger than the request.
  const auto at = std::max(now, records.history(kind, name).back().at);
  answer_json(asker, records.proposed(kind, name) ? 202 : 200,
              [&](std::string& out) { append_story(out, records, kind, name, at); });
}

Task change_record(const ChangeRecord& change, Micros now) {
  return ask_change(now, &FrontActors::ledger, change);
}

Resource record_resource() {
  return {.schemas = R"json({
"RecordChange": {"type": "object", "additionalProperties": false, "required": ["value"], "properties": {
  "value": {"type": "object", "description": "Its fields depend on the kind."},
  "valid_from": {"type": "string", "format": "date", "description": "The first day, from 00:00 UTC. Left out: at once."},
  "based_on": {"type": "integer", "description": "The newest version that you have read, or 0 for a new record. If there is a newer one, the change is refused."},
  "reason": {"$ref": "#/components/schemas/ReasonText"}},
  "examples": [{"value": {"kind": "bank", "name": "Banque d'Abidjan", "bic": "ABIDCIAB"}, "reason": "joins on 1 December"}]},
"Record": {"type": "object", "required": ["kind", "name", "version", "state", "value", "valid_from", "changed_by", "at"], "properties": {
  "kind": {"type": "string"}, "name": {"type": "string"}, "version": {"type": "integer"},
  "state": {"enum": ["in_force", "proposed", "rejected"]},
  "value": {"type": ["object", "null"], "description": "Null: from this version on the record is removed."},
  "valid_from": {"$ref": "#/components/schemas/Time"}, "changed_by": {"type": "string"}, "approved_by": {"type": ["string", "null"]},
  "reason": {"type": ["string", "null"]}, "at": {"$ref": "#/components/schemas/Time"}}},
"Records": {"type": "object", "required": ["records"], "properties": {"records": {"type": "array", "items": {"$ref": "#/components/schemas/Record"}}}},
"Words": {"type": "array", "items": {"type": "string"}, "description": "What the second person reads: sentences with amounts, accounts, names and the bank's text, in the language of the request. Only the answer to a GET has them."},
"RecordStory": {"type": "object", "required": ["current", "proposal", "history"], "properties": {
  "current": {"anyOf": [{"$ref": "#/components/schemas/Record"}, {"type": "null"}], "description": "The version that holds now."},
  "proposal": {"type": ["object", "null"], "description": "The newest version, if it waits for a second person.", "required": ["shown", "digest"], "properties": {
    "shown": {"type": "string", "description": "One fact per line: what the digest stands for."}, "digest": {"type": "string"},
    "words": {"$ref": "#/components/schemas/Words"}, "amount": {"type": "string", "description": "With the words, if the approval books money."}, "currency": {"type": "string"}}},
  "second_half": {"type": "string", "description": "Only in the answer to the approval of a key. Its holder writes it behind the first half."},
  "history": {"type": "array", "items": {"$ref": "#/components/schemas/Record"}, "description": "All versions, the newest first."}}}
})json",
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/proposals",
               .summary = "The changes of records that wait for a second person",
               .needs = or_own(Scope::settings_read),
               .answer = "Records",
               .read = list_proposals},
              {.method = "GET",
               .pattern = "/api/v1/records/{kind}",
               .summary = "The records of a kind that hold now",
               .needs = or_own(Scope::settings_read),
               .answer = "Records",
               .refusals = {Errc::not_found},
               .read = list_records},
              {.method = "GET",
               .pattern = "/api/v1/records/{kind}/{name}",
               .summary = "A record with its history",
               .needs = or_own(Scope::settings_read),
               .answer = "RecordStory",
               .refusals = {Errc::not_found},
               .read = show_record},
              {.method = "PUT",
               .pattern = "/api/v1/records/{kind}/{name}",
               .summary = "Set a record, at once or from a day on",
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
               .summary = "Approve a change of a record, as the second person",
               .needs = also_of_team(Scope::approve),
               .control = Control::two_people,
               .body = "Approval",
               .answer = "RecordStory",
               .refusals = decision_refusals,
               .read = approve_record,
               .by_person = true},
              {.method = "POST",
               .pattern = "/api/v1/records/{kind}/{name}/reject",
               .summary = "Reject a change of a record",
               .needs = also_of_team(Scope::approve),
               .control = Control::free,
               .body = "Reason",
               .answer = "RecordStory",
               .refusals = decision_refusals,
               .read = reject,
               .by_person = true},
              {.method = "POST",
               .pattern = "/api/v1/records/{kind}/{name}/withdraw",
               .summary = "Withdraw a change of a record that you have proposed",
               .needs = or_own(Scope::settings_read),
               .control = Control::free,
               .body = "Reason",
               .answer = "RecordStory",
               .refusals = decision_refusals,
               .read = withdraw_proposal,
               .by_person = true},
          }};
}
}  // namespace settled
