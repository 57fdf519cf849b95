// People sign in through the identity provider: OpenID Connect's code flow with PKCE.
//
// We keep nothing of a sign-in that has begun. The verifier is in a cookie, and state and nonce are made of
// it. The provider sends the browser back to the console, which posts the code. No token ever reaches the
// page.
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/resources/resources.hpp"
#include "http/resources/setup/session.hpp"
#include "http/tasks.hpp"
#include "security/hmac.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/controls.hpp"
#include "text/encoding/base64.hpp"
#include "text/encoding/hex.hpp"
#include "text/whole_number.hpp"

namespace settled {
namespace {
constexpr Micros sign_in_lasts = 600 * one_second;

struct SignInSecret {
  std::string verifier;  // RANDOM.SECONDS.SIGNATURE

  static SignInSecret signed_at(const std::string& random, Micros begun_at, const TokenRules& rules) {
    const auto start = random + '.' + std::to_string(begun_at / one_second);
    return {start + '.' + hmac_sha256_hex(rules.own_secret, "sign-in\n" + start)};
  }
  /// 0: we have not made it.
  Micros begun_at(const TokenRules& rules) const {
    const auto first = verifier.find('.'), last = verifier.rfind('.');
    if (first == last) return 0;
    const Micros at =
        whole_number_in<std::uint32_t>(verifier.substr(first + 1, last - first - 1)).value_or(0) * one_second;
    return equal_in_constant_time(verifier, signed_at(verifier.substr(0, first), at, rules).verifier) ? at
                                                                                                      : 0;
  }

  static std::string cookie(const Request& request) {
    return "settled_sign_in" + std::string(host_of(request).port);
  }
  std::string state() const { return hmac_sha256_hex(verifier, "state"); }
  std::string nonce() const { return hmac_sha256_hex(verifier, "nonce"); }
  std::string challenge() const {
    const Digest digest = sha256(verifier);
    return base64url_text(std::string(digest.begin(), digest.end()));
  }
};

Result<std::shared_ptr<const ProviderFacts>> facts_for_sign_in(const TokenRules& rules) {
  if (!rules.provider || rules.names.client_id.empty())
    return Refusal{Errc::not_found, "", say_access("no_provider")};
  if (auto facts = rules.provider->facts()) return facts;
  return Refusal{Errc::peer_unavailable, "", say_access("provider_away")};
}

void provider_shape(Shape out, const ProviderNames& names) {
  out.named("IdentityProvider");
  out.text_or_null("issuer", names.client_id.empty() ? "" : names.issuer,
                   {"Null: people sign in with keys only."});
}

void sign_in_shape(Shape out, const std::string& url) {
  out.named("SignInBegun");
  out.text("url", url, {"Send the browser there."});
}

std::optional<Response> show_provider(const Request&, const FrontStatus& status) {
  auto response = json_response(200);
  response.body = shaped(provider_shape, status.gate.tokens.names);
  return response;
}

std::optional<Response> begin_sign_in(const Request& request, const FrontStatus& status) {
  const TokenRules& rules = status.gate.tokens;
  const auto facts = facts_for_sign_in(rules);
  if (!facts)
    return problem_response(problem_of(facts.refusal(), MoneyState::none),
                            {lang_from(request), request.trace_id});
  rules.provider->look_again();  // while the person types

  const auto secret = SignInSecret::signed_at(random_hex(20), status.now, rules);
  std::string url = (*facts)->authorization_endpoint;
  url += url.find('?') == url.npos ? '?' : '&';
  // Without the prompt, the next person at this desk would be signed in as the last one.
  url += "response_type=code&scope=openid&prompt=login&code_challenge_method=S256&code_challenge=" +
         secret.challenge() + "&state=" + secret.state() + "&nonce=" + secret.nonce() +
         "&client_id=" + percent_encoded(rules.names.client_id) +
         "&redirect_uri=" + percent_encoded(rules.names.redirect_uri);
  if (rules.strict_for_people) url += "&max_age=0";  // asks for the claim auth_time
  auto response = json_response(200);
  response.body = shaped(sign_in_shape, url);
  set_cookie(response, request, SignInSecret::cookie(request), secret.verifier, sign_in_lasts);
  return response;
}

/// A browser that has come back from the provider.
struct ReturnedBrowser {
  Request request;
  SignInSecret secret;
  ProviderNames names;
  std::shared_ptr<const ProviderFacts> facts;
  Micros at = 0;
  std::optional<Micros> begun_at;  // nothing: any login will do

  /// The address passes through the browser, so the provider may never have seen our wish for a new login.
  bool takes_login(const CheckedToken& person, const KeyRing& keys) const {
    return !begun_at || (at - *begun_at <= sign_in_lasts && person.logged_in_at >= *begun_at - clock_leeway &&
                         keys.sessions().use_login(person.credential.key, person.logged_in_at));
  }

  void answer(PendingRequest& asker, const Result<std::string>& id_token, const KeyRing& keys) const {
    const auto person = id_token ? check_id_token(*id_token, secret.nonce(), names, facts->keys, keys, at)
                                 : id_token.refusal();
    if (!person) return asker.refuse(problem_of(person.refusal(), MoneyState::none));
    if (!takes_login(*person, keys))
      return asker.refuse(problem_of({Errc::unauthorized, "", say_control("login_not_fresh"),
                                      say_access("sign_in_again", names.redirect_uri)},
                                     MoneyState::none));
    auto response = json_response(204);
    open_session(response, request, person->credential.key, keys, at);
    set_cookie(response, request, SignInSecret::cookie(request), "", 0);
    asker.answer(std::move(response));
  }
};

struct SignInCode {
  std::string code, state;
};

SignInCode sign_in_code_body(Body& in) {
  in.named("SignInCode");
  return {in.line("code", true, 1, 4'096).value_or(""), in.line("state", true, 1, 200).value_or("")};
}

Task end_sign_in(Call& call) {
  const auto in = read_body<sign_in_code_body>(call);
  if (!in) return {};
  const TokenRules& rules = call.gate.tokens;
  const SignInSecret secret{
      std::string(cookie_of(call.request, SignInSecret::cookie(call.request)).value_or(""))};
  const auto facts = facts_for_sign_in(rules);
  if (!facts)
    call.errors.push_back(facts.refusal());
  else if (secret.verifier.empty() || !equal_in_constant_time(in->state, secret.state()))
    call.errors.push_back({Errc::unauthorized, "", say_access("sign_in_not_begun"),
                           say_access("sign_in_again", rules.names.redirect_uri)});
  if (!call.errors.empty()) return {};

  const ReturnedBrowser browser{
      call.request, secret,   rules.names,
      *facts,       call.now, rules.strict_for_people ? std::optional(secret.begun_at(rules)) : std::nullopt};
  // The request keeps its task, and the provider keeps the request. So the task must not keep the provider.
  return [browser, code = in->code, weak = std::weak_ptr(rules.provider)](FrontContext context,
                                                                          const PendingPtr& asker) {
    const auto provider = weak.lock();
    if (!provider) return asker->fail(NoAnswer::away);
    provider->redeem(*browser.facts, code, browser.secret.verifier,
                     [browser, asker, keys = context.state.keys](const Result<std::string>& id_token) {
                       guarded(asker, [&] { browser.answer(*asker, id_token, *keys); });
                     });
  };
}
}  // namespace

Resource provider_resource() {
  return {
      .shapes = {described<sign_in_code_body>, described<provider_shape>, described<sign_in_shape>},
      .routes = {
          {.method = "GET",
           .pattern = "/api/v1/session/provider",
           .summary = "The identity provider through which people can sign in",
           .needs = Scope::open,
           .answer = "IdentityProvider",
           .answer_at_once = show_provider},
          {.method = "POST",
           .pattern = "/api/v1/session/provider",
           .summary = "Begin to sign a browser in through the identity provider",
           .needs = Scope::open,
           .control = Control::free,
           .body = Route::no_body,
           .answer = "SignInBegun",
           .refusals = {Errc::not_found, Errc::peer_unavailable},
           .answer_at_once = begin_sign_in},
          {.method = "POST",
           .pattern = "/api/v1/session/code",
           .summary = "Sign a browser in with what the provider has sent back; the answer sets a cookie",
           .needs = Scope::open,
           .control = Control::free,
           .body = "SignInCode",
           .status = 204,
           .refusals = {Errc::unauthorized, Errc::too_many_requests, Errc::not_found, Errc::peer_unavailable},
           .read = end_sign_in,
           .calls_provider = true},
      }};
}
}  // namespace settled
