// What the API says about itself: its OpenAPI document, and a page for each type of problem.
#include "http/front/gate.hpp"
#include "http/openapi/merchant_document.hpp"
#include "http/openapi/openapi.hpp"
#include "http/problem.hpp"
#include "http/resources/resources.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
std::optional<Response> document(const Request&, const FrontStatus&) {
  Response response;
  response.body = openapi_document();
  return response;
}

/// Returns the address that the client has asked for. A name with other characters is not repeated.
std::string own_address(const Request& request, const GateRules& gate) {
  const auto *host = request.header("host"), *scheme = request.header("x-forwarded-proto");
  const auto is_plain = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
           std::string_view(".-:[]").find(c) != std::string_view::npos;
  };
  return (gate.has_tls || (scheme && *scheme == "https") ? "https://" : "http://") +
         (host && !host->empty() && std::ranges::all_of(*host, is_plain) ? *host : "localhost");
}

std::optional<Response> document_for_merchants(const Request& request, const FrontStatus& status) {
  return Response{.body = merchant_document(own_address(request, status.gate))};
}

/// A browser goes to the console, a program gets links.
std::optional<Response> root(const Request& request, const FrontStatus&) {
  Response response;
  response.body = R"({"console":"/console","api":"/api/docs","openapi":"/openapi.json","health":"/health"})";
  if (const auto* accept = request.header("accept");
      accept && accept->find("text/html") != std::string::npos) {
    response.status = 302;
    response.headers.emplace_back("Location", "/console");
  }
  return response;
}

void problem_type_shape(Shape out, Errc code) {
  out.named("ProblemType");
  out.text("type", type_uri(code));
  out.text("code", to_string(code));
  out.number("status", http_status(code));
  out.text("title", title(code, Lang::en));
  out.text("title_fr", title(code, Lang::fr));
  out.flag("retryable", transient(code));
}

std::optional<Response> problem_page(const Request& request, const FrontStatus&) {
  std::string name(request.path.substr(request.path.rfind('/') + 1));
  std::replace(name.begin(), name.end(), '-', '_');
  const auto code = errc_from(name);
  if (!code || *code == Errc::ok) {
    Problem problem;
    problem.code = Errc::not_found;
    problem.errors.push_back({problem.code, "path:id", say_account("no_such_problem")});
    return problem_response(problem, {lang_from(request), request.trace_id});
  }
  Response response;
  response.body = shaped(problem_type_shape, *code);
  return response;
}
}  // namespace

Resource document_resource() {
  return {.shapes = {described<problem_type_shape>},
          .routes = {
              {.method = "GET",
               .pattern = "/",
               .summary = "Where things are",
               .needs = Scope::open,
               .answer = "Places",
               .other_answers = {{302, "To the console, for a browser", ""}},
               .answer_at_once = root},
              {.method = "GET",
               .pattern = "/openapi.json",
               .summary = "This document",
               .needs = Scope::open,
               .answer = "application/json",
               .answer_at_once = document},
              {.method = "GET",
               .pattern = "/openapi-merchants.json",
               .summary = "The short document for a merchant's developer",
               .needs = Scope::open,
               .answer = "application/json",
               .answer_at_once = document_for_merchants},
              {.method = "GET",
               .pattern = "/problems/{id}",
               .summary = "What a problem's type means",
               .needs = Scope::open,
               .answer = "ProblemType",
               .refusals = {Errc::not_found},
               .answer_at_once = problem_page},
          }};
}
}  // namespace settled
