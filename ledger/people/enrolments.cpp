#include "ledger/people/enrolments.hpp"

#include "domain/merchants/new_merchant.hpp"
#include "ledger/recovery/recovery.hpp"
#include "security/digest.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/house/people.hpp"

namespace settled {
namespace {
RecordsFound not_enrolled(Refusal why) { return {.records = {}, .refusals = {std::move(why)}}; }

/// The client comes first, because the key needs it.
std::vector<Record> records_of(const Invitation& invitation) {
  std::vector<Record> records;
  if (!invitation.new_client.empty())
    records.push_back(
        {.kind = std::string(client_type.name), .name = invitation.client, .value = invitation.new_client});
  records.push_back(
      {.kind = std::string(key_type.name), .name = invitation.id, .value = value_of(key_of(invitation))});
  return records;
}

ChangeRecord in_the_name_of(const std::string& person, const Record& part) {
  return {.caller = Caller::a_person(person), .kind = part.kind, .name = part.name, .value = part.value};
}
}  // namespace

RecordsFound Enrolments::accept_invitation(const AcceptInvitation& request, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  Invitation invitation = invitation_from(records_.records(), request.id).value();
  if (auto refusal = cannot_accept(invitation, now)) return not_enrolled(std::move(*refusal));
  invitation.passkey = request.passkey;
  invitation.code = request.code;
  const auto change = in_the_name_of(
      invitation.invited_by,
      {.kind = std::string(invitation_type.name), .name = invitation.id, .value = value_of(invitation)});
  if (needs_approver(invitation, records_.records(), now)) return records_.propose(change, now, core_, batch);
  auto accepted = records_.change_alone(change, invitation_type.changed_event, now, core_, batch);
  if (!accepted.refusals.empty()) return accepted;

  // From here on it cannot fail.
  for (const Record& part : records_of(invitation)) {
    const auto written = records_.change_alone(in_the_name_of(invitation.invited_by, part),
                                               invitation_type.changed_event, now, core_, batch);
    ensure(written.refusals.empty(), "an invitation has checked its records");
  }
  return accepted;
}

std::optional<Refusal> Enrolments::check_code(const Digest& code, const Invitation& invitation,
                                              LedgerBatch& batch) {
  const auto wrong = [](Text why) {
    return Refusal{Errc::wrong_code, "/code", std::move(why), say_people("code_from_the_person")};
  };
  if (same_digest(code, invitation.code)) return std::nullopt;
  if (code == Digest{}) return wrong(say_people("code_missing"));
  const int left = Invitation::wrong_codes_max - ++wrong_codes_[invitation.id];
  if (left > 0) return wrong(say_people("code_wrong", left));
  const auto why = say_people("code_wrong_too_often", Invitation::wrong_codes_max);
  records_.withdraw(invitation_type.name, invitation.id, why.in(Lang::en), settings_.clock(), core_, batch);
  return Refusal{Errc::wrong_code, "/code", why, say_people("a_new_invitation")};
}

RecordsFound Enrolments::approve_passkey(const DecideRecord& request, const Record& proposal,
                                         LedgerBatch& batch) {
  if (auto refusal = records_.cannot_decide(request)) return not_enrolled(std::move(*refusal));
  const Invitation invitation = invitation_from(records_.records(), request.name).value();
  if (auto refusal = check_code(request.code, invitation, batch)) return not_enrolled(std::move(*refusal));
  auto approved = records_.decide(request, settings_.clock(), core_, batch);
  if (!approved.refusals.empty()) return approved;

  // From here on it cannot fail.
  for (const Record& part : records_of(invitation)) write_approved(part, proposal, request.caller, batch);
  return approved;
}

std::optional<Refusal> Enrolments::cannot_open(const Account& wallet) const {
  if (const AccountRow* other = core_.accounts().wallet(wallet.phone, wallet.currency))
    return Refusal{
        Errc::account_exists, "/value/msisdn",
        say_account("wallet_exists", wallet.phone.text(), wallet.currency.code(), other->id.text())};
  return std::nullopt;
}

RecordsFound Enrolments::propose_merchant(const ChangeRecord& request, LedgerBatch& batch) {
  if (records_.records().proposed(request.kind, request.name))
    return not_enrolled({Errc::sent_twice, "", say_people("merchant_sent_twice", request.name),
                         say_people("merchant_withdraw_first")});
  const auto merchant = new_merchant_in(request.name, json_value_from(request.value).value());
  // The type's own check says it better if the whole merchant exists.
  if (records_.records().history(participant_type.name, merchant.id).empty())
    if (auto refusal = cannot_open(merchant.wallet())) return not_enrolled(std::move(*refusal));
  return records_.change(request, settings_.clock(), core_, batch);
}

RecordsFound Enrolments::approve_merchant(const DecideRecord& request, const Record& proposal,
                                          LedgerBatch& batch) {
  const auto merchant = new_merchant_in(proposal.name, json_value_from(proposal.value).value());
  if (auto refusal = cannot_open(merchant.wallet())) return not_enrolled(std::move(*refusal));
  auto approved = records_.decide(request, settings_.clock(), core_, batch);
  if (!approved.refusals.empty()) return approved;

  // From here on it cannot fail.
  write_approved(merchant.participant(), proposal, request.caller, batch);
  const auto opened = accounts_.open_account({settings_.ids()}, {request.caller, merchant.wallet()}, batch);
  ensure(opened.refusal.code == Errc::ok, "a new merchant has checked its wallet");
  for (const Record& part : merchant.terms(opened.account.id))
    write_approved(part, proposal, request.caller, batch);
  const Record invitation{.kind = std::string(invitation_type.name),
                          .name = merchant.invitation.id,
                          .value = value_of(merchant.invitation)};
  const auto invited = records_.change_alone(in_the_name_of(proposal.changed_by, invitation),
                                             invitation_type.changed_event, settings_.clock(), core_, batch);
  ensure(invited.refusals.empty(), "a new merchant has checked its invitation");
  return approved;
}

void Enrolments::write_approved(const Record& part, const Record& proposal, const Caller& approver,
                                LedgerBatch& batch) {
  records_.propose_part(part, proposal, settings_.clock(), core_, batch);
  const Record* open = records_.records().proposed(part.kind, part.name);
  ensure(open != nullptr, "an approved request has checked its records");
  const auto decided =
      rules_.decide_record(records_.approval_by(Caller::a_person(approver.client), *open), batch);
  ensure(decided.refusals.empty(), "an approved request has checked its records");
}

}  // namespace settled
