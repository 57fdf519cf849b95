#include "http/front/throttle.hpp"

#include "http/front/gate.hpp"
#include "http/routes.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/utf8.hpp"

namespace settled {
namespace {
std::optional<Response> if_too_many(const Request& request, const RateVerdict& verdict) {
  if (verdict.count.allowed) return std::nullopt;
  auto response =
      problem_response(verdict.problem(route_of(request).doubt()), {lang_from(request), request.trace_id});
  response.headers.emplace_back("RateLimit-Policy", verdict.policy_field());
  response.headers.emplace_back("RateLimit", verdict.limit_field());
  return response;
}

/// Otherwise a limit that is too low could not be taken back.
bool is_about_limits(const Request& request) {
  return request.path.starts_with("/api/v1/records/rate_limit/") && request.client->participant == house &&
         request.client->scopes.has(rate_limit_type.changed_with);
}
}  // namespace

std::optional<Response> Throttle::count(Request& request) {
  if (route_of(request).calls_provider)
    return if_too_many(request, rates_.of_sign_in(address_of(request), request.received_at));
  if (!request.client || is_about_limits(request)) return std::nullopt;
  const PaymentGrant* grant = request.token && request.token->grant ? &*request.token->grant : nullptr;
  const auto verdict = grant ? rates_.of_payment_token(grant->id, request.received_at)
                             : rates_.of_client(request.caller, request.received_at);
  if (verdict.count.allowed && verdict.count.rate != RateLimits::unless_set) {
    request.answer_headers.push_back({"RateLimit-Policy", verdict.policy_field()});
    request.answer_headers.push_back({"RateLimit", verdict.limit_field()});
  }
  return if_too_many(request, verdict);
}

// Each proxy adds the address that it has seen at the end. What stands before the first stranger may be made
// up.
std::string Throttle::address_of(const Request& request) const {
  std::string address = request.peer, chain;
  for (const auto& [name, value] : request.headers)
    if (same_ignoring_case(name, "x-forwarded-for")) chain.append(",").append(value);
  constexpr std::size_t address_max = 64;
  while (!chain.empty() && is_proxy_ && is_proxy_(address)) {
    const auto comma = chain.rfind(',');
    address = without_outer_blanks(std::string_view(chain).substr(comma + 1, address_max));
    chain.resize(comma);
  }
  return address;
}

std::optional<Response> Throttle::count_failure(const Request& request) {
  // A console whose session has ended has tried no key, and must learn that it is signed out.
  const bool signs_in = !route_of(request).needs_key() && route_of(request).changes();
  return presented_key(request) || signs_in ? count_failed_sign_in(request) : std::nullopt;
}

std::optional<Response> Throttle::count_failed_sign_in(const Request& request) {
  return if_too_many(request, rates_.of_failure(address_of(request), request.received_at));
}
}  // namespace settled
