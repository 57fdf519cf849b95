#include "connectors/failed_call.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

namespace settled {
namespace {
using Kind = HttpResponse::Kind;

struct OwnFault {
  std::string_view code, remedy;
};
constexpr std::string_view check_keys =
    "Check the keys of this connector, and that our IP address is allowed";
/// The codes that begin with "token" are those of operators/token_client.
constexpr auto own_faults = std::to_array<OwnFault>({
    {"http_401", check_keys},
    {"http_403", check_keys},
    {"token_http_400", check_keys},  // OAuth's answer to a wrong client
    {"token_http_401", check_keys},
    {"token_http_403", check_keys},
    {"token_request", check_keys},
    {"tls", "Check the url of this connector. If the bank has a private CA, name it in ca_file"},
    {"client_certificate", "The bank refuses our certificate, or wants one. Check client_certificate"},
    {"address_refused", "The host has a link-local or metadata address. Check the url of this connector"},
    {"not_signed", "Payments wait until the key signs again"},
    {"proxy_refused", "Check the proxy of this connector, and what the proxy allows"},
});

std::string code_of(const HttpResponse& response) {
  return response.kind == Kind::answered ? "http_" + std::to_string(response.status) : response.code;
}

/// Empty: the failure is not about us.
std::string_view remedy_for(const HttpResponse& response) {
  const auto code = code_of(response);
  const auto at = std::find_if(own_faults.begin(), own_faults.end(),
                               [&](const OwnFault& one) { return one.code == code; });
  return at == own_faults.end() ? std::string_view() : at->remedy;
}

RailAnswer failure(Outcome outcome, const HttpResponse& response, std::string detail, Reached reached) {
  RailAnswer answer{
      .outcome = outcome, .code = code_of(response), .detail = std::move(detail), .reached = reached};
  const auto remedy = remedy_for(response);
  answer.about_us = !remedy.empty();
  if (answer.about_us) answer.detail.append(". ").append(remedy);
  return answer;
}
}  // namespace

bool is_about_us(const HttpResponse& response) { return !remedy_for(response).empty(); }

bool is_turned_away(const HttpResponse& response) {
  return response.kind == Kind::answered && (is_about_us(response) || response.status == 429);
}

RailAnswer turned_away(const HttpResponse& response) {
  auto detail = "turned away before the payment was looked at: HTTP " + std::to_string(response.status);
  if (response.retry_after) detail += ", retry after " + std::to_string(response.retry_after->count()) + " s";
  return failure(Outcome::not_sent, response, std::move(detail), Reached::bank);
}

RailAnswer unanswered(const HttpResponse& response) {
  if (response.kind != Kind::not_sent)
    return failure(Outcome::unknown, response, response.detail, Reached::perhaps);
  const bool own_queue =
      response.code == "queue_full" || response.code == "queue_timeout" || response.code == "shutting_down";
  return failure(Outcome::not_sent, response, response.detail,
                 own_queue ? Reached::held_back : Reached::nowhere);
}

RailAnswer as_inquiry(RailAnswer answer) {
  if (answer.outcome != Outcome::not_sent) return answer;
  answer.outcome = Outcome::unknown;
  answer.reached = Reached::perhaps;
  return answer;
}
}  // namespace settled
