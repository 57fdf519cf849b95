#include "http/problem.hpp"

#include "port/trace.hpp"
#include "text/json/json_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

namespace settled {

Lang lang_from(const Request& request) {
  const auto* header = request.header("accept-language");
  return header ? lang_from(*header) : Lang::en;
}

std::string type_uri(Errc code) {
  auto text = "/problems/" + std::string(to_string(code));
  std::replace(text.begin(), text.end(), '_', '-');
  return text;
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
  response.status = http_status(problem);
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
  if (const int seconds = retry_after(problem); seconds > 0)
    response.headers.emplace_back("Retry-After", std::to_string(seconds));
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
