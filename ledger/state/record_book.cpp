#include "ledger/state/record_book.hpp"

#include "domain/access/access.hpp"
#include "domain/access/access_key.hpp"
#include "domain/access/identity.hpp"
#include "domain/access/invitation.hpp"
#include "domain/access/masking.hpp"
#include "domain/access/team.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/nettings/netting_decision.hpp"
#include "domain/reconciliation/reconciliation_records.hpp"
#include "domain/records/decisions.hpp"
#include "domain/wallets/fees.hpp"
#include "security/access_key.hpp"
#include "security/digest.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/office.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
RecordsFound refused(std::vector<Refusal> why) { return {.records = {}, .refusals = std::move(why)}; }
RecordsFound refused(Refusal why) { return refused(std::vector{std::move(why)}); }

/// All versions of one record, or of all records of a kind.
RecordsFound found(const Records& all, const std::string& kind, const std::string& name) {
  RecordsFound answer;
  const auto take = [&](std::string_view of_kind, std::string_view one) {
    for (const Record& version : all.history(of_kind, one)) answer.records.add(version);
  };
  if (kind.empty())
    for (const Record* open : all.proposals()) take(open->kind, open->name);
  if (!name.empty()) take(kind, name);
  if (name.empty())
    for (const auto each : all.names(kind)) take(kind, each);
  // A quote needs the general price and the tax, too.
  if (kind == fee_schedule_type.name && !name.empty()) {
    if (const auto general = name.substr(0, name.find('@')); general != name) take(kind, general);
    take(fee_tax_type.name, name.substr(0, 3));
  }
  // A removed client has taken its keys with it. And a key is as much as its client.
  if (kind == key_type.name || kind == identity_type.name || kind.empty())
    for (const RecordType* holders : {&client_type, &participant_type})
      for (const auto holder : all.names(holders->name))
        if (answer.records.history(holders->name, holder).empty()) take(holders->name, holder);
  return answer;
}

std::vector<Refusal> problems_of(const RecordType& type, const Record& change, const Records& records,
                                 Micros now) {
  std::vector<Refusal> problems;
  if (change.removed()) {
    if (!records.in_force(change.kind, change.name, now))
      problems.push_back({Errc::not_found, input::record_name,
                          say_decision("no_such_record", change.kind, change.name),
                          say_decision("name_of_record", change.kind)});
    return problems;
  }
  if (type.at_once && change.valid_from > now)
    problems.push_back({Errc::invalid_value, input::valid_from, say_decision("record_at_once", change.kind),
                        say_decision("leave_it_out")});
  const auto value = json_value_from(change.value);
  if (!value || value->kind != JsonValue::Kind::object) {
    problems.push_back(
        {Errc::wrong_type, input::value, say_decision("record_is_object"), say_request("json_object_form")});
    return problems;
  }
  const auto before = problems.size();
  type.check({change.name, *value, records, now, problems});
  for (auto one = problems.begin() + static_cast<std::ptrdiff_t>(before); one != problems.end(); ++one)
    if (!one->field.starts_with("path:")) one->field.insert(0, input::value);
  return problems;
}
}  // namespace

Refusal not_a_person(const Caller& caller) {
  return {Errc::forbidden, input::key, say_decision("not_a_person", caller.client),
          say_decision("key_of_a_person")};
}

const RecordType* RecordBook::type(std::string_view name) const {
  const auto at =
      std::find_if(types_.begin(), types_.end(), [&](const auto& one) { return one.name == name; });
  return at == types_.end() ? nullptr : &*at;
}

RecordsFound RecordBook::read(const ReadRecords& question) const {
  return found(records_, question.kind, question.name);
}

void RecordBook::add(Record record, std::string_view event, LedgerCore& core, LedgerBatch& batch) {
  const Record* before = records_.in_force(record.kind, record.name, record.at);
  core.event(batch, record.at, event, Uuid{},
             JsonObject{}
                 .text("kind", record.kind)
                 .text("name", record.name)
                 .number("version", record.version)
                 .text("by", record.approved_by.empty() ? record.changed_by : record.approved_by)
                 .text("reason", record.reason)
                 .raw("before", masked_value(record.kind, before ? before->value : ""))
                 .raw("value", masked_value(record.kind, record.value))
                 .done());
  batch.records.push_back(record);
  const bool may_hold = has_recovery_hold_ || record.kind == merchant_hold_type.name ||
                        record.kind == netting_hold_type.name ||
                        record.name.starts_with(restore_freeze_prefix);
  records_.add(std::move(record));
  if (may_hold) has_recovery_hold_ = settled::has_recovery_hold(records_);
}

bool RecordBook::widens(const RecordType& type, const Record& asked, const Caller& caller) const {
  if (type.is_a_limit) return type.widens(asked, records_);
  // A participant's admin gives away nothing but the participant's own rights, unless these need two people.
  const bool is_guarded =
      caller.participant.empty() ? two_people_ : has_second_person(records_, caller.participant, asked.at);
  return is_guarded && type.widens && (!asked.removed() || type.removal_can_widen) &&
         type.widens(asked, records_);
}

RecordsFound RecordBook::change(const ChangeRecord& request, Micros now, LedgerCore& core,
                                LedgerBatch& batch) {
  const RecordType* type = this->type(request.kind);
  if (!type)
    return refused(
        {Errc::not_found, input::record_kind, say_decision("no_kind_of_record", excerpt(request.kind))});
  if (auto refusal = revoked_meanwhile(records_, request.caller)) return refused(std::move(*refusal));
  const Record asked{.kind = request.kind,
                     .name = request.name,
                     .value = request.value,
                     .changed_by = request.caller.client,
                     .at = now};
  if (!request.caller.participant.empty())
    if (auto refusal = not_for_own_team(request.caller, asked, records_)) return refused(std::move(*refusal));
  if (const auto versions = records_.history(request.kind, request.name);
      request.based_on && *request.based_on < std::ssize(versions)) {
    const Record& newest = versions.back();
    const bool sent_twice = newest.changed_by == request.caller.client && newest.value == request.value &&
                            newest.state != RecordState::rejected &&
                            std::max(newest.valid_from, now) == std::max(request.valid_from, now);
    if (sent_twice) return found(records_, request.kind, request.name);
    return refused({Errc::changed_meanwhile, input::based_on,
                    say_office("record_changed_meanwhile", newest.changed_by, newest.version),
                    say_office("record_read_again")});
  }
  const bool widens = request.two_people || this->widens(*type, asked, request.caller);
  if (!type->two_people && !widens)
    return change_alone(request, request.value.empty() ? type->removed_event : type->changed_event, now, core,
                        batch);
  if (!request.caller.person && !(widens && request.caller.enrols))
    return refused(not_a_person(request.caller));
  return propose(request, now, core, batch);
}

RecordsFound RecordBook::propose(const ChangeRecord& request, Micros now, LedgerCore& core,
                                 LedgerBatch& batch) {
  if (auto refusal = revoked_meanwhile(records_, request.caller)) return refused(std::move(*refusal));
  return new_version(request, RecordState::proposed, "record.proposed", now, core, batch);
}

void RecordBook::propose_part(const Record& part, const Record& whole, Micros now, LedgerCore& core,
                              LedgerBatch& batch) {
  propose({.caller = Caller::a_person(whole.changed_by),
           .kind = part.kind,
           .name = part.name,
           .value = part.value,
           .reason = "with " + whole.kind + ' ' + whole.name},
          now, core, batch);
}

DecideRecord RecordBook::approval_by(const Caller& approver, const Record& proposal) const {
  return {.caller = approver,
          .kind = proposal.kind,
          .name = proposal.name,
          .digest = sha256(shown_text(proposal, records_))};
}

void RecordBook::withdraw(std::string_view kind, const std::string& name, const std::string& reason,
                          Micros now, LedgerCore& core, LedgerBatch& batch) {
  if (records_.proposed(kind, name))
    decide({.caller = Caller::a_person(std::string(runtime_client)),
            .kind = std::string(kind),
            .name = name,
            .approve = false,
            .reason = reason},
           now, core, batch);
}

RecordsFound RecordBook::change_alone(const ChangeRecord& request, std::string_view event, Micros now,
                                      LedgerCore& core, LedgerBatch& batch) {
  return new_version(request, RecordState::in_force, event, now, core, batch);
}

RecordsFound RecordBook::new_version(const ChangeRecord& request, RecordState state, std::string_view event,
                                     Micros now, LedgerCore& core, LedgerBatch& batch) {
  const auto versions = records_.history(request.kind, request.name);
  Record change{.kind = request.kind,
                .name = request.name,
                .version = static_cast<std::int64_t>(versions.size()) + 1,
                .state = state,
                .value = request.value,
                .valid_from = std::max(request.valid_from, now),
                .changed_by = request.caller.client,
                .approved_by = {},
                .reason = request.reason,
                .at = now};
  if (auto problems = problems_of(*type(request.kind), change, records_, now); !problems.empty())
    return refused(std::move(problems));
  // The same value again is no change. A decision that the ledger carries out may be needed again.
  const bool is_decision =
      request.kind == account_terms_type.name || request.kind == customer_terms_type.name ||
      request.kind == break_closing_type.name || request.kind == hand_match_type.name ||
      request.kind == netting_decision_type.name || request.kind == recovery_decision_type.name;
  if (const Record* same = records_.in_force(request.kind, request.name, now);
      same && same == &versions.back() && !is_decision && same->value == change.value &&
      request.valid_from <= now)
    return found(records_, request.kind, request.name);

  // From here on it cannot fail.
  add(std::move(change), event, core, batch);
  return found(records_, request.kind, request.name);
}

std::optional<Refusal> RecordBook::cannot_decide(const DecideRecord& request) const {
  const Record* proposal = records_.proposed(request.kind, request.name);
  const std::string& team = request.caller.participant;
  if (!proposal || (!team.empty() && team_of(*proposal, records_) != team))
    return Refusal{Errc::already_resolved, input::record_name,
                   say_decision("no_proposal", request.kind, request.name)};
  if (auto refusal = revoked_meanwhile(records_, request.caller)) return refusal;
  if (!request.caller.person) return not_a_person(request.caller);
  if (auto refusal = cannot_be_second(request.caller, proposal->changed_by, proposal->at);
      refusal && request.approve)
    return refusal;
  if ((request.approve || request.digest != Digest{}) &&
      request.digest != sha256(shown_text(*proposal, records_)))
    return Refusal{Errc::digest_mismatch, input::digest, say_decision("another_record_digest"),
                   verbatim("GET /api/v1/records/" + request.kind + '/' + request.name)};
  return std::nullopt;
}

RecordsFound RecordBook::decide(const DecideRecord& request, Micros now, LedgerCore& core,
                                LedgerBatch& batch) {
  if (auto refusal = cannot_decide(request)) return refused(std::move(*refusal));
  Record decided = *records_.proposed(request.kind, request.name);
  ++decided.version;
  decided.state = request.approve ? RecordState::in_force : RecordState::rejected;
  decided.valid_from = std::max(decided.valid_from, now);
  decided.approved_by = request.caller.client;
  decided.at = now;
  if (!request.approve) decided.reason = request.reason;
  const bool makes_key = request.approve && request.kind == key_type.name;
  if (makes_key) {
    auto key = access_key_from(records_, request.name).value();
    key.digest = digest_of_halves(key.digest, request.second_half);
    key.made_alone_by.clear();
    decided.value = value_of(key);
  }
  // Other records may have changed since the proposal.
  if (request.approve)
    if (auto problems = problems_of(*type(request.kind), decided, records_, now); !problems.empty())
      return refused(std::move(problems));

  // From here on it cannot fail.
  add(std::move(decided), request.approve ? "record.approved" : "record.rejected", core, batch);
  if (makes_key) end_replaced_key(request, now, core, batch);
  return found(records_, request.kind, request.name);
}

MadeWithKey RecordBook::revoke_stolen(const RevokeStolenKey& request, Micros now, LedgerCore& core,
                                      LedgerBatch& batch) {
  auto made = made_with_key(records_, request.key, request.since);
  if (request.only_list) return made;

  // From here on it cannot fail.
  const auto reason = "the key " + request.key + " was stolen";
  const auto remove = [&](const RecordType& type, const std::string& name) {
    change_alone({.caller = request.caller,
                  .kind = std::string(type.name),
                  .name = name,
                  .value = {},
                  .reason = reason},
                 type.removed_event, now, core, batch);
  };
  for (const Record& proposal : made.proposals)
    withdraw(proposal.kind, proposal.name, reason, now, core, batch);
  for (const auto& stolen : made.keys) remove(key_type, stolen.key.id);
  for (const std::string& name : made.identities) remove(identity_type, name);
  for (const std::string& name : made.invitations) remove(invitation_type, name);
  return made;
}

void RecordBook::end_replaced_key(const DecideRecord& request, Micros now, LedgerCore& core,
                                  LedgerBatch& batch) {
  const auto fresh = access_key_from(records_, request.name).value();
  auto old = access_key_from(records_, fresh.replaces);
  if (!old || old->revoked_at != 0) return;
  old->end_by(now + fresh.overlap);
  change_alone({.caller = request.caller,
                .kind = request.kind,
                .name = old->id,
                .value = value_of(*old),
                .reason = "replaced by " + fresh.id},
               key_type.changed_event, now, core, batch);
}
}  // namespace settled
