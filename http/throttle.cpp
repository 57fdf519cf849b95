#include "http/throttle.hpp"

#include "http/gate.hpp"
#include "http/routes.hpp"
#include "text/catalogue/access.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/utf8.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// Strangers have payment tokens. They must not use up the requests of the merchant.
constexpr RequestRate rate_of_payment_token{120, 60};

/// As in the IETF's draft "RateLimit header fields for HTTP".
std::array<Request::Header, 2> rate_headers(std::string_view policy, const RateCount& count) {
  return {
      {{"RateLimit-Policy", fmt::format("\"{}\";q={};w={}", policy, count.rate.requests, count.rate.seconds)},
       {"RateLimit", fmt::format("\"{}\";r={};t={}", policy, count.left, count.next_in_s)}}};
}

Response too_many_requests(const Request& request, std::string_view policy, const RateCount& count, Text why,
                           Text remedy) {
  auto problem = problem_of(Refusal{Errc::too_many_requests, "", std::move(why), std::move(remedy)},
                            route_of(request).changes() ? MoneyState::untouched : MoneyState::none);
  problem.retry_after = count.next_in_s;
  auto response = problem_response(problem, {lang_from(request), request.trace_id});
  for (auto& [name, value] : rate_headers(policy, count))
    response.headers.emplace_back(std::move(name), std::move(value));
  return response;
}

/// Otherwise a limit that is too low could not be taken back.
bool is_about_limits(const Request& request) {
  return request.path.starts_with("/api/v1/records/rate_limit/") &&
         request.client->scopes.has(rate_limit_type.changed_with);
}
}  // namespace

std::optional<Response> Throttle::count(Request& request) {
  if (route_of(request).calls_provider) return count_sign_in(request);
  if (!request.client || is_about_limits(request)) return std::nullopt;
  const PaymentGrant* grant = request.token && request.token->grant ? &*request.token->grant : nullptr;
  const RequestRate rate = grant ? rate_of_payment_token : limits_.get().of(request.caller);
  const auto counted = grant ? payment_tokens_.count(grant->id, rate, request.received_at)
                             : clients_.count(request.caller, rate, request.received_at);
  const char* policy = grant ? "payment-token" : "client";
  if (!counted.allowed)
    return too_many_requests(request, policy, counted,
                             grant
                                 ? say_access("rate_of_token", rate.requests, rate.seconds)
                                 : say_access("rate_of_client", request.caller, rate.requests, rate.seconds),
                             say_access("wait_seconds", counted.next_in_s));
  if (rate != RateLimits::unless_set)
    for (auto& header : rate_headers(policy, counted)) request.answer_headers.push_back(std::move(header));
  return std::nullopt;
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
  if (!presented_key(request) && !signs_in) return std::nullopt;
  const auto address = address_of(request);
  const auto counted = failures_.count(address, limits_.get().failed_sign_ins, request.received_at);
  if (counted.allowed) return std::nullopt;
  return too_many_requests(request, "failed-sign-ins", counted,
                           say_access("rate_of_failures", excerpt(address)), say_access("a_valid_key"));
}

// Only the provider knows whether it fails, so each one counts.
std::optional<Response> Throttle::count_sign_in(const Request& request) {
  const auto address = address_of(request);
  const auto counted = sign_ins_.count(address, limits_.get().failed_sign_ins, request.received_at);
  if (counted.allowed) return std::nullopt;
  return too_many_requests(request, "sign-ins", counted, say_access("rate_of_sign_ins", excerpt(address)),
                           say_access("wait_seconds", counted.next_in_s));
}
}  // namespace settled
