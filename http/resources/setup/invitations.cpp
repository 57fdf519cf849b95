// Invitations, as their admins make, list and cancel them. passkeys.cpp has what the invited person does.
#include "http/resources/setup/invitations.hpp"

#include "http/front/gate.hpp"
#include "http/json/json_words.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "security/access_key.hpp"
#include "security/digest.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/people.hpp"

namespace settled {
namespace {
NewInvitation invitation_by_caller(const Call& call, std::string client, std::string participant) {
  const Caller& inviter = call.acting();
  auto token = make_invitation_token(call.mark());
  Invitation invitation{.id = token.substr(0, key_id_letters),
                        .client = std::move(client),
                        .participant = std::move(participant),
                        .digest = sha256(token),
                        .made_with = inviter.key,
                        .test = call.gate.environment != "production"};
  invitation.made_alone_by = made_alone_by(inviter, invitation.client);
  return {std::move(invitation), std::move(token)};
}

void invitation_shape(Shape out, const Invitation& invitation, const std::string& token) {
  const bool waits = invitation.state == InvitationState::waiting;
  out.named("Invitation");
  out.text("id", invitation.id, {"Its passkey will have the same id among the keys."});
  link_rows(out.only_if(!token.empty()), token);
  out.text("client", invitation.client);
  out.text_or_null("name", text_of(json_value_from(invitation.new_client).value_or(JsonValue{}), "name"),
                   {"The name of a new person. Null if the person exists."});
  out.text("participant", invitation.participant, {.like = "house"});
  out.text("state", waits ? "waiting" : "open",
           {.says = "`waiting`: the passkey is registered, and an approver must enter its code.",
            .one_of = "open|waiting"});
  approval_row(out, waits, approval_of_record(invitation_type.name, invitation.id));
  out.text("created_by", invitation.invited_by);
  out.time("created_at", invitation.invited_at);
  out.time("expires_at", waits ? 0 : invitation.expires_at());
}

struct InvitationIn {
  InvitedPerson person;
  std::string role, participant, client;
};

InvitationIn invitation_body(Body& in) {
  in.named("NewInvitation");
  const bool is_new = !in.is_described() && !in.given("client");
  InvitationIn asked{
      invited_person_rows(in, is_new),
      in.line("role", is_new, 1, 32, {.says = "Of a new person.", .like = "operator"}).value_or(""),
      in.line("participant", false, 1, 64, {"For whom the person works. Left out: for the same as you."})
          .value_or(""),
      in.line("client", false, 1, 64,
              {"A person who exists, and gets a further passkey. Then leave out name, role, email and "
               "language."})
          .value_or("")};
  for (const char* field : {"name", "role", "email", "language"})
    if (!asked.client.empty() && in.given(field))
      in.refuse(field, Errc::invalid_value, say("not_allowed", in.peek(field)), say_people("person_or_name"));
  return asked;
}

Task invite(Call& call) {
  auto in = read_body<invitation_body>(call);
  // As long as there are no two admins, a key of the configuration may invite them.
  if (!call.acting().person && !call.acting().enrols)
    call.errors.push_back({Errc::forbidden, "header:X-API-Key", say_decision("not_a_person", call.caller()),
                           say_decision("key_of_a_person")});
  if (!in || !call.errors.empty()) return {};
  if (in->participant.empty()) in->participant = call.client().participant;
  const auto made = in->client.empty() ? invitation_for(call, in->person, in->participant, in->role)
                                       : invitation_by_caller(call, in->client, in->participant);
  const ChangeRecord change{.caller = call.acting(),
                            .kind = std::string(invitation_type.name),
                            .name = made.invitation.id,
                            .value = value_of(made.invitation),
                            .based_on = 0};
  return ask<RecordsFound>(
      &FrontActors::ledger, change, [made](PendingRequest& asker, const RecordsFound& found) {
        const std::string& id = made.invitation.id;
        // A request with the same Idempotency-Key has the same id, and another token.
        if (std::ranges::contains(found.refusals, Errc::changed_meanwhile, &Refusal::code))
          return asker.decline({Errc::sent_twice, "", say_people("invitation_sent_twice", id),
                                say_people("link_is_shown_once")});
        if (refused_by_records(asker, found)) return;
        answer_with(asker, 201, invitation_shape, invitation_from(found.records, id).value(), made.token);
      });
}

std::vector<Invitation> invitations_seen_by(const Caller& caller, const FrontContext& context, Micros now) {
  auto all = context.state.keys->passkeys().pending_invitations(now);
  std::erase_if(all, [&](const Invitation& one) {
    return !caller.participant.empty() && one.participant != caller.participant;
  });
  return all;
}

Task list_invitations(Call& call) {
  query_of(call);
  return [caller = call.acting(), now = call.now](FrontContext context, const PendingPtr& asker) {
    answer_list(
        *asker, invitations_seen_by(caller, context, now),
        [](Shape out, const Invitation& one) { invitation_shape(out, one, ""); }, &Invitation::id);
  };
}

Task cancel_invitation(Call& call) {
  const ChangeRecord removal{.caller = call.acting(),
                             .kind = std::string(invitation_type.name),
                             .name = name_in_path(call),
                             .reason = "cancelled"};
  return [removal, now = call.now](FrontContext context, const PendingPtr& asker) {
    const auto pending = invitations_seen_by(removal.caller, context, now);
    const auto found = std::ranges::find(pending, removal.name, &Invitation::id);
    if (found == pending.end())
      return asker->decline({Errc::not_found, "path:name",
                             say_people("no_open_invitation", excerpt(removal.name)),
                             verbatim("GET /api/v1/invitations")});
    ChangeRecord as_seen = removal;
    // If its person or its approver was faster, the admin must not believe that it is cancelled.
    as_seen.based_on = found->passkey ? 2 : 1;
    context.ask<RecordsFound>(&FrontActors::ledger, as_seen, asker,
                              [](PendingRequest& same, const RecordsFound& removed) {
                                if (!refused_by_records(same, removed)) same.answer(json_response(204));
                              });
  };
}
}  // namespace

InvitedPerson invited_person_rows(Body& in, bool required) {
  InvitedPerson person{in.line("name", required, 1, 140,
                               {.says = "Of a new person, whose id is made of it.", .like = "Awa Diallo"})
                           .value_or(""),
                       in.line("email", false, 1, 254,
                               {"Where this person is told that work waits. The link is not sent there."})
                           .value_or(""),
                       in.word("language", false, "en, fr", {"The language of those e-mails."}), ""};
  if (!person.name.empty()) person.id = in.checked("name", id_for_name(person.name)).value_or("");
  return person;
}

NewInvitation invitation_for(const Call& call, const InvitedPerson& person, const std::string& participant,
                             const std::string& role) {
  auto made = invitation_by_caller(call, participant == house ? person.id : person.id + '@' + participant,
                                   participant);
  made.invitation.new_client = JsonObject{}
                                   .text("participant", participant)
                                   .text("name", person.name)
                                   .text("role", role)
                                   .flag("person", true)
                                   .text_if_given("email", person.email)
                                   .text_if_given("language", person.language)
                                   .done();
  return made;
}

void link_rows(Shape out, const std::string& token) {
  // A browser does not send what stands behind the #, so no log of a proxy has the token.
  out.text("link", "/console/invitation#" + token,
           {"The path that the person opens, behind the address of the console. It is shown only once."});
}

Resource invitation_resource() {
  return {.shapes = {described<invitation_body>, described<invitation_shape>},
          .lists = {{"Invitations", "Invitation"}},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/invitations",
               .summary = "Invite a person to register a passkey; the link is shown once",
               .needs = also_of_team(Scope::clients_write),
               .control = Control::two_people,
               .body = "NewInvitation",
               .status = 201,
               .answer = "Invitation",
               .refusals = {Errc::sent_twice},
               .read = invite,
               .reads_mark = true},
              {.method = "GET",
               .pattern = "/api/v1/invitations",
               .summary = "The invitations that wait for their person or for an approver",
               .needs = also_of_team(Scope::clients_write),
               .answer = "Invitations",
               .read = list_invitations,
               .whole_list = true},
              {.method = "DELETE",
               .pattern = "/api/v1/invitations/{name}",
               .summary = "Cancel an invitation, so that its link and its waiting passkey give no access",
               .needs = also_of_team(Scope::clients_write),
               .control = Control::free,
               .status = 204,
               .refusals = {Errc::not_found, Errc::changed_meanwhile},
               .read = cancel_invitation},
          }};
}
}  // namespace settled
