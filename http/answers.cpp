#include "http/answers.hpp"

#include "messages/operating.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/general.hpp"

namespace settled {
namespace {
// After these we cannot promise that the commit did not happen.
bool doubtful(Errc code) { return code == Errc::database_unavailable || code == Errc::internal; }

/// How sure we are when the answer to a change does not come.
MoneyState doubt_of(const Route& route) {
  return !route.changes() ? MoneyState::none : route.moves_money ? MoneyState::doubt : MoneyState::unsure;
}
}  // namespace

Response json_response(int status) {
  Response response;
  response.status = status;
  return response;
}

void mark_replayed(Response& response) { response.headers.emplace_back("Idempotent-Replayed", "true"); }

MoneyState money_after(const Refusal& refusal) {
  return doubtful(refusal.code) ? MoneyState::doubt : MoneyState::untouched;
}

Problem refusal_of(const Route& route, Refusal refusal) {
  // The ledger and the intake call what stands in the path an id; the path may have another name for it.
  if (const auto slot = slot_name(route.pattern); refusal.field == "path:id" && !slot.empty())
    refusal.field = "path:" + std::string(slot);
  const auto otherwise = route.changes() ? MoneyState::untouched : MoneyState::none;
  const auto money = doubtful(refusal.code) ? doubt_of(route) : otherwise;
  return problem_of(std::move(refusal), money);
}

bool refused(Ticket& ticket, const Refusal& refusal) {
  if (refusal.code == Errc::ok) return false;
  ticket.refuse(refusal_of(ticket.route, refusal));
  return true;
}

Problem nothing_here(Text detail) {
  Problem problem;
  problem.code = Errc::not_found;
  problem.errors.push_back({Errc::not_found, "path:id", std::move(detail)});
  return problem;
}

Problem problem_of(const Route& route, NoAnswer why) {
  if (why == NoAnswer::not_recorded || why == NoAnswer::fault)
    return problem_of(
        {Errc::internal, "", why == NoAnswer::fault ? say("answer_fault") : say_control("not_recorded")},
        doubt_of(route));
  const bool busy = why == NoAnswer::busy;
  auto problem = busy ? problem_of({Errc::overloaded, "", say("busy")}, MoneyState::none)
                      : problem_of({Errc::database_unavailable, "",
                                    why == NoAnswer::silent ? say("database_silent") : say("part_away")},
                                   doubt_of(route));
  problem.retry_after = busy ? 1 : 2;
  return problem;
}

void answer_bytes(Ticket& ticket, const std::string& name, std::string bytes) {
  Response response;
  response.content_type = "application/octet-stream";
  response.headers.emplace_back("Content-Disposition", "attachment; filename=\"" + name + '"');
  response.body = std::move(bytes);
  ticket.answer(std::move(response));
}

bool failed_at_once(Ticket& ticket, const Settlement& s, const std::string& id) {
  if (s.opened_as != Status::FAILED) return false;
  const Refusal why{errc_from(s.failure_code).value_or(Errc::internal), "/amount",
                    verbatim(detail_in(ticket.lang, s, s.failure_detail))};
  Problem problem = problem_of(why, MoneyState::none);
  problem.existing_id = id;
  ticket.refuse(problem);
  return true;
}
}  // namespace settled
