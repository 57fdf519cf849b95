// Refusals as a client sees them: application/problem+json (RFC 9457) in English or French.
#pragma once
#include "api/problem.hpp"
#include "http/json/shape.hpp"
#include "port/exchange.hpp"
#include "text/text.hpp"

#include <string>
#include <string_view>

namespace settled {

/// The language that an Accept-Language header likes best; English when it names none of ours.
Lang lang_from(const Request& request);

/// "amount_decimals" as the problem's type: "/problems/amount-decimals".
std::string type_uri(Errc code);

struct ProblemContext {
  Lang lang = Lang::en;
  std::string trace_id;
};
void problem_shape(Shape out, const Problem& problem, const ProblemContext& context);

/// The whole answer, with Retry-After, Allow and Content-Language where they belong.
Response problem_response(const Problem& problem, const ProblemContext& context);
/// A refusal by the port itself. `request` is null while the port cannot know what was asked.
Response port_refusal(int status, Text detail, const Request* request);
/// The members "code","detail","errors":[…] without braces, for elements of a batch.
void refusal_rows(Shape out, const Problem& problem, Lang lang);

}  // namespace settled
