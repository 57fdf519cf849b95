#include "api/access/rates.hpp"

#include "domain/access/access.hpp"
#include "text/catalogue/access.hpp"
#include "text/encoding/utf8.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
template <class Why>
RateVerdict verdict_of(std::string_view policy, const RateCount& count, Why why) {
  if (count.allowed) return {policy, count};
  return {policy, count, {Errc::too_many_requests, "", why(), say_access("wait_seconds", count.next_in_s)}};
}
}  // namespace

std::string RateVerdict::policy_field() const {
  return fmt::format("\"{}\";q={};w={}", policy, count.rate.requests, count.rate.seconds);
}

std::string RateVerdict::limit_field() const {
  return fmt::format("\"{}\";r={};t={}", policy, count.left, count.next_in_s);
}

Problem RateVerdict::problem(MoneyState doubt) const {
  auto too_many = declined(refusal, doubt);
  too_many.retry_after = count.next_in_s;
  return too_many;
}

RateVerdict Rates::of_client(const std::string& client, Instant now) {
  const auto limits = limits_.get();
  const std::string counted(limits->own.contains(client) ? std::string_view(client) : counted_as(client));
  const RequestRate rate = limits->of(counted);
  return verdict_of("client", clients_.count(counted, rate, now),
                    [&] { return say_access("rate_of_client", counted, rate.requests, rate.seconds); });
}

RateVerdict Rates::of_payment_token(const std::string& token, Instant now) {
  static constexpr RequestRate rate{120, 60};
  return verdict_of("payment-token", payment_tokens_.count(token, rate, now),
                    [] { return say_access("rate_of_token", rate.requests, rate.seconds); });
}

RateVerdict Rates::of_failure(const std::string& address, Instant now) {
  auto verdict = verdict_of("failed-sign-ins", failures_.count(address, limits_.get()->failed_sign_ins, now),
                            [&] { return say_access("rate_of_failures", excerpt(address)); });
  verdict.refusal.allowed = say_access("a_valid_key");
  return verdict;
}

RateVerdict Rates::of_sign_in(const std::string& address, Instant now) {
  return verdict_of("sign-ins", sign_ins_.count(address, limits_.get()->failed_sign_ins, now),
                    [&] { return say_access("rate_of_sign_ins", excerpt(address)); });
}
}  // namespace settled
