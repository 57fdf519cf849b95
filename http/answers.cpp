#include "http/answers.hpp"

#include "messages/operating.hpp"
#include "messages/records.hpp"

namespace settled {

Response json_response(int status) {
  Response response;
  response.status = status;
  return response;
}

void answer_json(PendingRequest& asker, int status, std::string json) {
  auto response = json_response(status);
  response.body = std::move(json);
  asker.answer(std::move(response));
}

void mark_replayed(Response& response) { response.headers.emplace_back("Idempotent-Replayed", "true"); }

Problem refusal_of(const Route& route, Refusal refusal) {
  // The ledger and the intake call what stands in the path an id; the path may have another name for it.
  if (const auto slot = slot_name(route.pattern); refusal.field == "path:id" && !slot.empty())
    refusal.field = "path:" + std::string(slot);
  return declined(std::move(refusal), route.doubt());
}

bool refused(PendingRequest& asker, const Refusal& refusal) {
  if (refusal.code == Errc::ok) return false;
  asker.refuse(refusal_of(asker.route, refusal));
  return true;
}

bool refused_by_records(PendingRequest& asker, const RecordsFound& found) {
  if (found.refusals.empty()) return false;
  auto errors = found.refusals;
  for (Refusal& error : errors)
    if (error.field.starts_with("/value")) error.field.erase(0, std::string_view("/value").size());
  asker.refuse(problem_of(std::move(errors), MoneyState::untouched));
  return true;
}

Problem nothing_here(Text detail) {
  Problem problem;
  problem.code = Errc::not_found;
  problem.errors.push_back({Errc::not_found, "path:id", std::move(detail)});
  return problem;
}

void answer_bytes(PendingRequest& asker, const std::string& name, std::string bytes) {
  Response response;
  response.content_type = "application/octet-stream";
  response.headers.emplace_back("Content-Disposition", "attachment; filename=\"" + name + '"');
  response.body = std::move(bytes);
  asker.answer(std::move(response));
}

bool failed_at_once(PendingRequest& asker, const Settlement& s, const std::string& id) {
  if (s.opened_as != Status::FAILED) return false;
  const Refusal why{errc_from(s.failure_code).value_or(Errc::internal), "/amount",
                    verbatim(detail_in(asker.lang, s, s.failure_detail))};
  Problem problem = problem_of(why, MoneyState::none);
  problem.existing_id = id;
  asker.refuse(problem);
  return true;
}

bool refused_or_failed(PendingRequest& asker, const Submission& submission) {
  const auto seen = as_seen(asker.viewer, submission.settlement);
  if (submission.kind != Submission::Kind::refused) return failed_at_once(asker, seen, seen->id.text());
  asker.refuse(problem_of(submission));
  return true;
}

}  // namespace settled
