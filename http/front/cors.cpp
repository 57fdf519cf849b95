#include "http/front/cors.hpp"

#include "http/problem.hpp"
#include "port/trace.hpp"
#include "text/catalogue/access.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {

std::optional<Response> check_origin(Request& request, const std::vector<std::string>& allowed) {
  const auto* origin = request.header("origin");
  if (!origin) return std::nullopt;
  const bool preflight = request.method == "OPTIONS" && request.header("access-control-request-method");
  if (std::ranges::none_of(
          allowed, [&](const std::string& one) { return one == "*" || same_ignoring_case(one, *origin); })) {
    // A key needs a preflight, and the gate checks the origin of a cookie. So the request itself may pass.
    if (!preflight) return std::nullopt;
    const Refusal why{Errc::forbidden, "header:Origin", say_access("origin_not_listed", excerpt(*origin)),
                      say_access("a_listed_origin")};
    return problem_response(problem_of(why, MoneyState::none), {lang_from(request), make_trace_id()});
  }
  request.answer_headers.insert(
      request.answer_headers.end(),
      {{"Access-Control-Allow-Origin", *origin}, {"Access-Control-Expose-Headers", "*"}, {"Vary", "Origin"}});
  if (!preflight) return std::nullopt;
  const auto* wanted = request.header("access-control-request-headers");
  return Response{.status = 204,
                  .headers = {{"Access-Control-Allow-Methods", "GET, HEAD, POST, PUT, PATCH, DELETE"},
                              {"Access-Control-Allow-Headers", wanted ? *wanted : ""},
                              {"Access-Control-Max-Age", "600"}}};
}
}  // namespace settled
