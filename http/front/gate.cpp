#include "http/front/gate.hpp"

#include "api/idempotency.hpp"
#include "http/query.hpp"
#include "port/trace.hpp"
#include "security/access_key.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <type_traits>

namespace settled {
static_assert(!std::is_default_constructible_v<Needs>, "each route must say which scope it needs");

namespace {
Problem refusal(Errc code, std::string field, Text detail, Text allowed = {}) {
  Problem problem;
  problem.code = code;
  problem.errors.push_back({code, std::move(field), std::move(detail), std::move(allowed)});
  return problem;
}

/// The cookie of the browser's session.
std::optional<std::string_view> presented_session(const Request& request) {
  return cookie_of(request, session_cookie(request));
}

// "application/json", also with parameters such as charset=utf-8.
bool is_json(std::string_view type) {
  const auto end = type.find(';');
  auto media = type.substr(0, end);
  while (!media.empty() && media.back() == ' ') media.remove_suffix(1);
  if (!same_ignoring_case(media, "application/json")) return false;
  if (end == std::string_view::npos) return true;
  std::string rest(type.substr(end + 1));
  std::erase_if(rest, [](char c) { return c == ' ' || c == '"'; });
  return same_ignoring_case(rest, "charset=utf-8");
}

std::optional<Problem> check_body_headers(const Request& request, bool needs_json) {
  const auto* coding = request.header("content-encoding");
  if (coding && !same_ignoring_case(*coding, "identity"))
    return refusal(Errc::unsupported_media_type, "header:Content-Encoding",
                   say_request("compressed_body", excerpt(*coding)), say_request("no_encoding"));
  if (!needs_json) return std::nullopt;
  const auto* type = request.header("content-type");
  if (type && is_json(*type)) return std::nullopt;
  return refusal(Errc::unsupported_media_type, "header:Content-Type",
                 type ? say_request("not_json_type", excerpt(*type)) : say_request("type_missing"),
                 verbatim("application/json"));
}
}  // namespace

Host host_of(const Request& request) {
  const auto* header = request.header("host");
  const std::string_view host = header ? std::string_view(*header) : std::string_view();
  const auto colon = host.rfind(':');
  if (colon == std::string_view::npos || host.ends_with(']')) return {host, {}};
  return {host.substr(0, colon), host.substr(colon + 1)};
}

std::string session_cookie(const Request& request) {
  return "settled_session" + std::string(host_of(request).port);
}

std::optional<std::string_view> cookie_of(const Request& request, const std::string& name) {
  const auto* cookies = request.header("cookie");
  if (!cookies) return std::nullopt;
  const auto start = name + '=';
  for (std::string_view rest = *cookies; !rest.empty();) {
    auto cookie = rest.substr(0, rest.find(';'));
    rest.remove_prefix(std::min(cookie.size() + 1, rest.size()));
    while (cookie.starts_with(' ')) cookie.remove_prefix(1);
    if (cookie.starts_with(start)) return cookie.substr(start.size());
  }
  return std::nullopt;
}

std::optional<std::string_view> presented_key(const Request& request) {
  if (const auto* key = request.header("x-api-key")) return *key;
  const auto* header = request.header("authorization");
  constexpr std::string_view scheme = "bearer ";
  if (header && same_ignoring_case(std::string_view(*header).substr(0, scheme.size()), scheme))
    return std::string_view(*header).substr(scheme.size());
  return std::nullopt;
}

std::optional<Digest> key_of(const Request& request) {
  auto presented = presented_key(request);
  if (!presented) presented = presented_session(request);
  return presented ? std::optional(digest_of_key(*presented)) : std::nullopt;
}

std::optional<Refusal> identify(Request& request, const GateRules& rules, const KeyRing& keys, Micros now) {
  // A key comes first, because that of the configuration may have any form.
  if (auto client = client_of(keys, key_of(request), now)) {
    request.client = std::move(*client);
  } else {
    const auto text = presented_key(request).value_or("");
    if (!looks_like_token(text)) return std::move(client.refusal());
    auto token = check_token(text, rules.tokens, keys, now);
    if (!token) return std::move(token.refusal());
    if (token->grant && !route_of(request).for_payment_token) return only_for_checkout();
    request.client = token->client;
    request.token = std::make_shared<const CheckedToken>(std::move(*token));
  }
  request.caller = request.client->id;
  return std::nullopt;
}

Credential credential_of(const Request& request) {
  return request.token ? request.token->credential : Credential{key_of(request).value_or(Digest{})};
}

namespace {
/// A browser sends its cookie whatever page asks it to. SameSite=Strict prevents that for pages of other
/// sites, but not for those of another port or a neighbouring host name. They cannot change the Origin.
std::optional<Problem> refuse_foreign_page(const Request& request, const Route& route) {
  if (!route.changes() || presented_key(request) || !presented_session(request)) return std::nullopt;
  const auto *origin = request.header("origin"), *host = request.header("host");
  const auto scheme_end = origin ? origin->find("://") : std::string::npos;
  if (host && scheme_end != std::string::npos &&
      same_ignoring_case(std::string_view(*origin).substr(scheme_end + 3), *host))
    return std::nullopt;
  return refusal(Errc::forbidden, "header:Origin",
                 say_request("foreign_origin", origin ? excerpt(*origin) : std::string("-")),
                 say_request("own_origin", host ? excerpt(*host) : std::string("-")));
}

/// Finds the client of the request's key, and refuses it if the route is not for it.
std::optional<Problem> refuse_client(Request& request, const Route& route, const GateRules& rules,
                                     const KeyRing& keys, Micros now) {
  auto why = identify(request, rules, keys, now);
  if (!why) why = not_admitted(*request.client, route.needs, route.by_person);
  if (!why) return std::nullopt;
  const bool bearer_token =
      !request.header("x-api-key") && looks_like_token(presented_key(request).value_or(""));
  return refusal(why->code, bearer_token ? "header:Authorization" : "header:X-API-Key",
                 std::move(why->detail), std::move(why->allowed));
}

std::optional<Problem> stopped(Request& request, const GateRules& rules, const KeyRing& keys, Micros now) {
  const auto* traceparent = request.header("traceparent");
  if (traceparent) request.trace_id = trace_id_from(*traceparent).value_or("");
  if (request.trace_id.empty()) request.trace_id = make_trace_id();

  const auto match = match_route(request.method, request.path);
  if (!match.route && match.allow.empty())
    return refusal(Errc::not_found, "path:" + request.path.substr(0, 80), say_request("nothing_here"),
                   say_request("known_paths"));
  if (!match.route) {
    auto problem = refusal(Errc::method_not_allowed, "method:" + request.method,
                           say_request("no_such_method", request.method), verbatim(match.allow));
    problem.allow = match.allow;
    return problem;
  }
  const Route& r = *match.route;
  request.route = static_cast<int>(&r - routes().data());
  const bool open = r.open_on_loopback && rules.metrics_open_on_loopback && request.from_loopback;
  if (auto problem = refuse_foreign_page(request, r)) return problem;
  if (r.needs_key() && !open)
    if (auto problem = refuse_client(request, r, rules, keys, now)) return problem;
  // Whoever writes "?dry_run=true" behind a POST must not have it done in earnest.
  if (!r.reads_query())
    if (auto query = Query::parse(request.query, {}); !query)
      return problem_of(std::move(query.refusal()), MoneyState::none);
  const auto* length = request.header("content-length");
  const bool empty = length ? *length == "0" : !request.header("transfer-encoding");
  const bool needs_json = r.takes_body() && !r.file_body && !(empty && r.may_omit_body());
  if (auto problem = check_body_headers(request, needs_json)) return problem;
  if (r.moves_money && !r.key_in_body)
    if (auto key = idempotency_key_of(request); !key)
      return problem_of(std::move(key.refusal()), MoneyState::none);
  return std::nullopt;
}
}  // namespace

std::optional<Problem> pass_gate(Request& request, const GateRules& rules, const KeyRing& keys, Micros now) {
  auto problem = stopped(request, rules, keys, now);
  // Whoever wanted to change something wants to know what became of it, whatever stopped it.
  if (problem && request.method != "GET" && request.method != "HEAD") problem->money = MoneyState::untouched;
  return problem;
}
}  // namespace settled
