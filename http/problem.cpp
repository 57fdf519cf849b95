#include "http/problem.hpp"

#include "port/trace.hpp"
#include "text/catalogue/general.hpp"
#include "text/json/json_text.hpp"
#include "text/sentence.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>

namespace settled {
namespace {
std::string_view field_name(std::string_view pointer) {
  return pointer.starts_with('/') ? pointer.substr(1) : pointer;
}

Text money_text(MoneyState money) {
  switch (money) {
    case MoneyState::none:
      return {};
    case MoneyState::untouched:
      return say("nothing_recorded");
    case MoneyState::doubt:
      return say("order_in_doubt");
    case MoneyState::unsure:
      return say("change_in_doubt");
  }
  return {};
}

std::string detail_of(const Problem& problem, Lang lang) {
  std::string text;
  if (problem.errors.size() == 1) {
    const Refusal& error = problem.errors.front();
    const auto field = field_name(error.field);
    if (error.code ==
        Errc::file_refused)  // a clerk reads it, and its field is only a parameter that would help
      text = sentences(error.detail, {}, lang);
    else
      text = field.empty() ? error.detail.in(lang) : say("at_field", field, error.detail).in(lang);
  } else {
    text = say("errors_count", problem.errors.size()).in(lang);
  }
  if (!text.empty() && text.back() != '.' && text.back() != '?') text += '.';
  if (const auto money = money_text(problem.money); !money.empty()) text.append(" ").append(money.in(lang));
  return text;
}

// "fr;q=0.8" in thousandths: 800.
int weight_of(std::string_view item) {
  const auto q = item.find("q=");
  if (q == std::string_view::npos) return 1000;
  int weight = 0, place = 1000;
  for (const char c : item.substr(q + 2)) {
    if (c == '.') continue;
    if (c < '0' || c > '9' || place == 0) break;
    weight += place * (c - '0');
    place /= 10;
  }
  return weight;
}
}  // namespace

Lang lang_from(const Request& request) {
  const auto* header = request.header("accept-language");
  if (!header) return Lang::en;
  std::array<int, lang_count> liked{};  // by Lang
  for (std::string_view rest = *header; !rest.empty();) {
    const auto comma = std::min(rest.find(','), rest.size());
    auto item = rest.substr(0, comma);
    rest.remove_prefix(std::min(comma + 1, rest.size()));
    while (!item.empty() && item.front() == ' ') item.remove_prefix(1);
    const auto tag = item.substr(0, 2);
    const bool whole = item.size() <= 2 || item[2] == '-' || item[2] == ';' || item[2] == ' ';
    if (!whole) continue;
    for (std::size_t i = 0; i < lang_count; ++i)
      if (same_ignoring_case(tag, to_string(static_cast<Lang>(i))))
        liked[i] = std::max(liked[i], weight_of(item));
  }
  return static_cast<Lang>(std::max_element(liked.begin(), liked.end()) - liked.begin());
}

std::string type_uri(Errc code) {
  auto text = "/problems/" + std::string(to_string(code));
  std::replace(text.begin(), text.end(), '_', '-');
  return text;
}

Problem problem_of(Refusal refusal, MoneyState money) {
  Problem problem;
  problem.code = refusal.code;
  problem.money = money;
  problem.errors.push_back(std::move(refusal));
  return problem;
}

Problem problem_of(std::vector<Refusal> errors, MoneyState money) {
  Problem problem;
  problem.code = errors.empty() ? Errc::internal : errors.front().code;
  problem.errors = std::move(errors);
  problem.money = money;
  return problem;
}

void append_refusal_members(std::string& out, const Problem& problem, Lang lang) {
  append_json_member(out, "code", to_string(problem.code));
  append_json_member(out, "detail", detail_of(problem, lang));
  append_json_name(out, "errors");
  out += '[';
  for (const Refusal& error : problem.errors) {
    if (out.back() != '[') out += ',';
    out += '{';
    append_json_member(out, "pointer", error.field);
    append_json_member(out, "code", to_string(error.code));
    append_json_member(out, "reason", error.detail.in(lang));
    append_json_member(out, "allowed", error.allowed.in(lang));
    out += '}';
  }
  out += ']';
}

Response problem_response(const Problem& problem, const ProblemContext& context) {
  Response response;
  response.status = problem.status != 0 ? problem.status : http_status(problem.code);
  response.content_type = "application/problem+json";
  std::string& body = response.body;
  body.reserve(512);
  body = '{';
  append_json_member(body, "type", type_uri(problem.code));
  append_json_member(body, "title", title(problem.code, context.lang));
  fmt::format_to(std::back_inserter(body), ",\"status\":{}", response.status);
  append_refusal_members(body, problem, context.lang);
  if (!problem.existing_id.empty()) append_json_member(body, "existing", problem.existing_id);
  append_json_member(body, "trace_id", context.trace_id);
  body += transient(problem.code) ? ",\"retryable\":true" : ",\"retryable\":false";
  append_json_member(body, "lang", to_string(context.lang));
  body += '}';
  response.headers.emplace_back("Content-Language", to_string(context.lang));
  const int retry_after = problem.retry_after > 0                            ? problem.retry_after
                          : response.status == 503 || response.status == 429 ? 2
                          : problem.code == Errc::idempotency_in_progress    ? 1
                                                                             : 0;
  if (retry_after > 0) response.headers.emplace_back("Retry-After", std::to_string(retry_after));
  if (!problem.allow.empty()) response.headers.emplace_back("Allow", problem.allow);
  if (response.status == 401) response.headers.emplace_back("WWW-Authenticate", "ApiKey");
  return response;
}

Response port_refusal(int status, Text detail, const Request* request) {
  Problem problem;
  problem.code = status == 413 || status == 431 ? Errc::body_too_large
                 : status == 503                ? Errc::overloaded
                 : status == 500                ? Errc::internal
                 : status == 403                ? Errc::forbidden
                                                : Errc::malformed_body;
  problem.status = status;
  const bool asks = request && (request->method == "GET" || request->method == "HEAD");
  problem.money = asks ? MoneyState::none : status == 500 ? MoneyState::unsure : MoneyState::untouched;
  if (status == 503) problem.retry_after = 1;
  problem.errors.push_back({problem.code, "", std::move(detail)});
  const bool traced = request && !request->trace_id.empty();
  return problem_response(
      problem, {request ? lang_from(*request) : Lang::en, traced ? request->trace_id : make_trace_id()});
}
}  // namespace settled
