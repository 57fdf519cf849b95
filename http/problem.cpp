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

namespace {
void field_error_shape(Shape out, const Refusal& error, Lang lang) {
  out.named("FieldError");
  out.text("pointer", error.field,
           {"JSON pointer into the body; ?name for a parameter, header:Name for a header."});
  out.text("code", to_string(error.code));
  out.text("reason", error.detail.in(lang));
  out.text("allowed", error.allowed.in(lang));
}
}  // namespace

void refusal_rows(Shape out, const Problem& problem, Lang lang) {
  out.text("code", to_string(problem.code));
  out.text("detail", detail_of(problem, lang));
  out.list("errors", problem.errors, with(field_error_shape, lang));
  out.only_if(!problem.existing_id.empty()).text("existing", problem.existing_id);
}

void problem_shape(Shape out, const Problem& problem, const ProblemContext& context) {
  out.named("Problem", "RFC 9457");
  out.text("type", type_uri(problem.code));
  out.text("title", title(problem.code, context.lang));
  out.number("status", http_status(problem));
  refusal_rows(out, problem, context.lang);
  out.text("trace_id", context.trace_id);
  out.flag("retryable", transient(problem.code));
  out.text("lang", to_string(context.lang), {.one_of = "en|fr"});
}

Response problem_response(const Problem& problem, const ProblemContext& context) {
  Response response;
  response.status = http_status(problem);
  response.content_type = "application/problem+json";
  response.body = shaped(problem_shape, problem, context);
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
