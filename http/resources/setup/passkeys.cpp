// What a person does with a passkey: register it with an invitation, sign in, and sign an approval.
#include "http/resources/setup/passkeys.hpp"

#include "domain/records/json_fields.hpp"
#include "http/call.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/session.hpp"
#include "http/tasks.hpp"
#include "security/access_key.hpp"
#include "security/digest.hpp"
#include "security/webauthn.hpp"
#include "text/catalogue/house/people.hpp"

namespace settled {
namespace {
constexpr std::size_t device_answer_max = 6'000;

void challenge_shape(Shape out, const std::string& challenge) {
  out.named("PasskeyChallenge");
  out.text("challenge", challenge,
           {"The passkey signs this text, a colon and, for an approval, its digest. It is accepted once, "
            "within five minutes."});
}

std::optional<Response> give_challenge(const Request&, const FrontStatus& status) {
  auto response = json_response(200);
  response.body = shaped(challenge_shape, status.keys.passkeys().challenge(status.now));
  return response;
}

std::string token_row(Body& in) {
  return in.line("token", true, 1, 200, {"What stands behind the # of the invitation's link."}).value_or("");
}

std::string invitation_token_body(Body& in) {
  in.named("InvitationToken");
  return token_row(in);
}

void invitee_shape(Shape out, const Invitation& invitation) {
  const auto name = text_of(json_value_from(invitation.new_client).value_or(JsonValue{}), "name");
  out.named("Invitee");
  out.text("id", invitation.id, {"The user handle of the new passkey."});
  out.text("client", invitation.client);
  out.text("name", name.empty() ? invitation.client : name);
}

Task open_invitation(Call& call) {
  const auto token = read_body<invitation_token_body>(call);
  return [token = token.value_or(""), now = call.now](FrontContext context, const PendingPtr& asker) {
    const auto invitation = context.state.keys->passkeys().invitation_of(token, now);
    if (!invitation) return asker->decline(invitation.refusal());
    answer_with(*asker, 200, invitee_shape, *invitation);
  };
}

struct PasskeyRegistration {
  std::string token;
  Passkey passkey;
  std::string answer;
};

PasskeyRegistration registration_body(Body& in) {
  in.named("PasskeyRegistration");
  return {
      token_row(in),
      {in.line("credential", true, 1, 1'400, {"The credential's id, in base64url."}).value_or(""),
       in.line("public_key", true, 1, 1'400, {"The result of getPublicKey(), in base64url."}).value_or(""),
       ""},
      in.line("answer", true, 1, device_answer_max,
              {"The authenticator's data and the client's data, in base64url and with a point between "
               "them. The challenge is the token."})
          .value_or("")};
}

void registered_shape(Shape out, const std::string& code) {
  out.named("PasskeyRegistered");
  out.text_or_null("code", code,
                   {.says = "The person reads it out to an approver. Null: the passkey can be used at once.",
                    .like = "7KQ2 M9XD"});
}

/// Browsers offer passkeys only over HTTPS, or on their own machine.
std::string own_origin(const Request& request) {
  const auto* host = request.header("host");
  const auto* origin = request.header("origin");
  const bool is_plain = host_of(request).name == "localhost" && origin && origin->starts_with("http://");
  return (is_plain ? "http://" : "https://") + (host ? *host : "");
}

Task register_passkey(Call& call) {
  auto in = read_body<registration_body>(call);
  if (!in) return {};
  in->passkey.origin = own_origin(call.request);
  return [asked = *in, now = call.now](FrontContext context, const PendingPtr& asker) {
    const auto invitation = context.state.keys->passkeys().invitation_of(asked.token, now);
    if (!invitation) return asker->decline(invitation.refusal());
    const auto challenge = challenge_of_registration(asked.passkey, asked.answer);
    if (!challenge) return asker->decline(challenge.refusal());
    if (*challenge != asked.token)
      return asker->decline(refused_passkey(say_people("passkey_other_challenge")));
    const auto code = make_spoken_code();
    context.ask<RecordsFound>(
        &FrontActors::ledger, AcceptInvitation{invitation->id, asked.passkey, digest_of_spoken_code(code)},
        asker, [code, id = invitation->id](PendingRequest& same, const RecordsFound& found) {
          if (refused_by_records(same, found)) return;
          const bool waits = found.records.proposed(invitation_type.name, id);
          answer_with(same, 200, registered_shape, waits ? code : "");
        });
  };
}

struct PasskeyAssertion {
  std::string id, assertion;
};

PasskeyAssertion assertion_body(Body& in) {
  in.named("PasskeyAssertion");
  return {in.line("id", true, 1, 64, {"The passkey's user handle."}).value_or(""),
          in.line("assertion", true, 1, device_answer_max,
                  {"The authenticator's data, the client's data and the signature, in base64url and with "
                   "points between them."})
              .value_or("")};
}

Task sign_in_with_passkey(Call& call) {
  const auto in = read_body<assertion_body>(call);
  if (!in) return {};
  return
      [asked = *in, request = call.request, now = call.now](FrontContext context, const PendingPtr& asker) {
        const KeyRing& keys = *context.state.keys;
        const auto passkey = keys.passkeys().check(asked.id, asked.assertion, "", now);
        if (!passkey) return asker->decline(passkey.refusal());
        if (auto holder = keys.find(passkey->digest, now); !holder.client)
          return asker->decline({Errc::passkey_refused, "", std::move(holder.why_not)});
        auto response = json_response(204);
        open_session(response, request, passkey->digest, keys, now);
        asker->answer(std::move(response));
      };
}
}  // namespace

std::optional<Refusal> lacks_touch(const Request& request, const PasskeyRing& passkeys, Micros now) {
  if (!route_of(request).approves() || !passkeys.find(request.client->acting.key)) return std::nullopt;
  const auto* assertion = request.header("passkey-assertion");
  const auto digest = text_of(json_value_from(request.body).value_or(JsonValue{}), "digest");
  // Without a digest, the signature of a sign-in would fit.
  if (!assertion || digest.empty()) return refused_passkey(say_people("passkey_touch_missing"));
  const auto passkey = passkeys.check(request.client->acting.key, *assertion, digest, now);
  return passkey ? std::nullopt : std::optional(passkey.refusal());
}

Resource passkey_resource() {
  return {.shapes = {described<challenge_shape>, described<invitation_token_body>, described<invitee_shape>,
                     described<registration_body>, described<registered_shape>, described<assertion_body>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/session/invitation",
               .summary = "Check the link of an invitation, and learn whom it invites",
               .needs = Scope::open,
               .control = Control::free,
               .body = "InvitationToken",
               .answer = "Invitee",
               .refusals = {Errc::invitation_invalid, Errc::too_many_requests},
               .read = open_invitation},
              {.method = "POST",
               .pattern = "/api/v1/session/registration",
               .summary = "Register a passkey with the link of an invitation",
               .needs = Scope::open,
               .control = Control::two_people,
               .body = "PasskeyRegistration",
               .answer = "PasskeyRegistered",
               .refusals = {Errc::invitation_invalid, Errc::passkey_refused, Errc::too_many_requests},
               .read = register_passkey},
              {.method = "POST",
               .pattern = "/api/v1/session/challenge",
               .summary = "Get a challenge for a passkey to sign",
               .needs = Scope::open,
               .control = Control::free,
               .body = Route::no_body,
               .answer = "PasskeyChallenge",
               .answer_at_once = give_challenge},
              {.method = "POST",
               .pattern = "/api/v1/session/passkey",
               .summary = "Sign a browser in with a passkey; the answer sets a cookie",
               .needs = Scope::open,
               .control = Control::free,
               .body = "PasskeyAssertion",
               .status = 204,
               .refusals = {Errc::passkey_refused, Errc::too_many_requests},
               .read = sign_in_with_passkey},
          }};
}
}  // namespace settled
