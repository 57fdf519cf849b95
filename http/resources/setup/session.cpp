// Who uses the API, and the session of a browser: its cookie stands for an API key
// (api/access/session_table.hpp).
#include "http/resources/setup/session.hpp"

#include "api/access/rates.hpp"
#include "http/answers.hpp"
#include "http/front/gate.hpp"
#include "http/json/body.hpp"
#include "http/resources/resources.hpp"
#include "security/access_key.hpp"
#include "text/catalogue/requests.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
Response refuse(const Request& request, const Problem& problem) {
  return problem_response(problem, {lang_from(request), request.trace_id});
}

Response not_signed_in(const Request& request, Text why) {
  return refuse(request, problem_of({Errc::unauthorized, "", std::move(why), say_request("sign_in_with_key")},
                                    MoneyState::none));
}

void signed_in_shape(Shape out, const Client& client, Micros ends_at, const GateRules& gate,
                     const std::string& passkey) {
  out.named("SignedIn");
  out.text("client", client.id, {.like = "awa"});
  out.flag("person", client.person);
  out.text("participant", client.participant, {.like = "house"});
  std::vector<std::string_view> scopes;
  for (std::size_t i = 1; i < scope_count; ++i)
    if (const auto scope = static_cast<Scope>(i); client.scopes.has(scope))
      scopes.push_back(to_string(scope));
  out.texts("scopes", scopes);
  out.flag("production", !gate.development, {"The rules of production hold, as they do in staging too."});
  out.text("environment", gate.environment, {.one_of = "development|staging|production"});
  out.time("ends_at", ends_at, {"Of a browser's session, or of a token. Null if the request has a key."});
  out.text_or_null(
      "passkey", passkey,
      {"The credential's id, if the session is that of a passkey. Then each approval needs its signature."});
}

Response shown(const Client& client, Micros ends_at, const FrontStatus& status) {
  auto response = json_response(200);
  const auto key = status.keys.passkeys().find(client.acting.key);
  response.body =
      shaped(signed_in_shape, client, ends_at, status.gate, key ? key->passkey.value().credential : "");
  return response;
}

/// Opens a session for the key, or says why the key is not valid.
Response signed_in(const Request& request, const Digest& key, const FrontStatus& status) {
  auto found = status.keys.find(key, status.now);
  // A cookie is no key: its sessions would count for no client.
  if (!found.client || found.session_ends_at != 0)
    return not_signed_in(request, found.client ? say_request("api_key_unknown") : std::move(found.why_not));
  if (const auto rate = status.rates.of_client(found.client->id, request.received_at); !rate.count.allowed)
    return refuse(request, rate.problem(MoneyState::none));
  auto response = shown(*found.client, status.now + SessionTable::lasts_max, status);
  open_session(response, request, key, status.keys, status.now);
  return response;
}

/// The address that the browser shows is this machine's own. A page of another site that made its name lead
/// here would show that name.
bool asked_as_local(const Request& request) {
  constexpr std::array<std::string_view, 3> local{"127.0.0.1", "localhost", "[::1]"};
  return std::find(local.begin(), local.end(), host_of(request).name) != local.end();
}

Response holder_of_token(Request request, const FrontStatus& status) {
  if (auto why = identify(request, status.gate, status.keys, status.now))
    return refuse(request, problem_of(std::move(*why), MoneyState::none));
  return shown(*request.client, request.token ? request.token->credential.ends_at : 0, status);
}

std::optional<Response> who(const Request& request, const FrontStatus& status) {
  const auto proof = key_of(request);
  auto found =
      proof ? status.keys.find(*proof, status.now) : KeyRing::Found{nullptr, say_request("not_signed_in")};
  if (found.client) return shown(*found.client, found.session_ends_at, status);
  if (looks_like_token(presented_key(request).value_or(""))) return holder_of_token(request, status);
  if (status.gate.development && request.from_loopback && asked_as_local(request))
    return signed_in(request, status.gate.keys.front().digest, status);
  return not_signed_in(request, std::move(found.why_not));
}

std::string session_key_body(Body& in) {
  in.named("SessionKey");
  return in.line("key", true, 1, 200, {"An API key."}).value_or("");
}

std::optional<Response> sign_in(const Request& request, const FrontStatus& status) {
  std::string body = request.body;
  const auto key = parse<session_key_body>(body);
  if (!key) return refuse(request, problem_of(key.errors, MoneyState::none));
  return signed_in(request, digest_of_key(key.value.value()), status);
}

std::optional<Response> sign_out(const Request& request, const FrontStatus& status) {
  if (const auto proof = key_of(request)) status.keys.sessions().close(*proof);
  auto response = json_response(204);
  set_cookie(response, request, session_cookie(request), "", 0);
  return response;
}
}  // namespace

void set_cookie(Response& response, const Request& request, const std::string& name, const std::string& text,
                Micros lasts) {
  // The browser names the scheme here, also if a proxy has the TLS.
  const auto* origin = request.header("origin");
  const bool https = origin && origin->starts_with("https://");
  response.headers.emplace_back("Set-Cookie",
                                name + '=' + text + "; Path=/; HttpOnly; SameSite=Strict; Max-Age=" +
                                    std::to_string(lasts / 1'000'000) + (https ? "; Secure" : ""));
}

void open_session(Response& response, const Request& request, const Digest& key, const KeyRing& keys,
                  Micros now) {
  set_cookie(response, request, session_cookie(request), keys.open_session(key, now),
             SessionTable::lasts_max);
}

Resource session_resource() {
  return {.shapes = {described<session_key_body>, described<signed_in_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/api/v1/session",
               .summary = "Who sends this request, and what they may do",
               .needs = Scope::open,
               .answer = "SignedIn",
               .refusals = {Errc::unauthorized, Errc::too_many_requests},
               .answer_at_once = who},
              {.method = "POST",
               .pattern = "/api/v1/session",
               .summary = "Sign a browser in with an API key; the answer sets a cookie",
               .needs = Scope::open,
               .control = Control::free,
               .body = "SessionKey",
               .answer = "SignedIn",
               .refusals = {Errc::unauthorized, Errc::too_many_requests},
               .answer_at_once = sign_in},
              {.method = "DELETE",
               .pattern = "/api/v1/session",
               .summary = "Sign the browser out",
               .needs = Scope::open,
               .control = Control::free,
               .status = 204,
               .answer_at_once = sign_out},
          }};
}
}  // namespace settled
