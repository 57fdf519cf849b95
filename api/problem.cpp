#include "api/problem.hpp"

#include "api/idempotency.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/cluster.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/requests.hpp"
#include "text/sentence.hpp"

#include <algorithm>
#include <array>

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
      return say_request("nothing_recorded");
    case MoneyState::doubt:
      return say_request("order_in_doubt");
    case MoneyState::unsure:
      return say_request("change_in_doubt");
  }
  return {};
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

// After these we cannot promise that the commit did not happen.
bool doubtful(Errc code) {
  return code == Errc::database_unavailable || code == Errc::still_working || code == Errc::internal;
}

Refusal refusal_for(NoAnswer why) {
  switch (why) {
    case NoAnswer::away:
      return {Errc::database_unavailable, "", say_account("part_away")};
    case NoAnswer::silent:
      return {Errc::database_unavailable, "", say_account("database_silent")};
    case NoAnswer::unfinished:
      return {Errc::still_working, "", say_account("still_working")};
    case NoAnswer::not_recorded:
      return {Errc::internal, "", say_control("not_recorded")};
    case NoAnswer::busy:
      return {Errc::overloaded, "", say_account("busy")};
    case NoAnswer::fault:
      break;
  }
  return {Errc::internal, "", say_account("answer_fault")};
}

}  // namespace

Lang lang_from(std::string_view accept_language) {
  std::array<int, lang_count> liked{};  // by Lang
  for (std::string_view rest = accept_language; !rest.empty();) {
    const auto comma = std::min(rest.find(','), rest.size());
    auto item = rest.substr(0, comma);
    rest.remove_prefix(std::min(comma + 1, rest.size()));
    while (!item.empty() && item.front() == ' ') item.remove_prefix(1);
    const auto tag = item.substr(0, 2);
    const bool whole = item.size() <= 2 || item[2] == '-' || item[2] == ';' || item[2] == ' ';
    if (!whole) continue;
    for (std::size_t i = 0; i < lang_count; ++i)
      if (std::ranges::equal(tag, to_string(static_cast<Lang>(i)), {}, [](char c) { return c | 0x20; }))
        liked[i] = std::max(liked[i], weight_of(item));
  }
  return static_cast<Lang>(std::max_element(liked.begin(), liked.end()) - liked.begin());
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

MoneyState money_after(const Refusal& refusal) {
  return doubtful(refusal.code) ? MoneyState::doubt : MoneyState::untouched;
}

Problem problem_of(NoAnswer why, MoneyState doubt) {
  const bool busy = why == NoAnswer::busy;
  auto problem = problem_of(refusal_for(why), busy ? MoneyState::none : doubt);
  if (problem.code != Errc::internal) problem.retry_after = busy ? 1 : 2;
  return problem;
}

Problem without_owner(bool sent, MoneyState doubt) {
  auto problem = sent ? problem_of({Errc::owner_lost, "", say_cluster("cluster_owner_lost")}, doubt)
                      : declined({Errc::no_owner, "", say_cluster("cluster_no_owner")}, doubt);
  problem.retry_after = 1;
  return problem;
}

Problem problem_of(const Submission& submission) {
  auto problem = problem_of(submission.refusal, money_after(submission.refusal));
  if (submission.settlement->id) problem.existing_id = submission.settlement->id.text();
  return problem;
}

Problem problem_in_batch(const Submission& submission, std::size_t index) {
  auto problem = problem_of(submission);
  for (Refusal& error : problem.errors)
    if (error.field.empty() || error.field.starts_with('/')) error.field.insert(0, order_pointer(index));
  return problem;
}

Problem declined(Refusal refusal, MoneyState doubt) {
  const auto money = doubt == MoneyState::none || doubtful(refusal.code) ? doubt : MoneyState::untouched;
  return problem_of(std::move(refusal), money);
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
      text = field.empty() ? error.detail.in(lang) : say_request("at_field", field, error.detail).in(lang);
  } else {
    text = say_request("errors_count", problem.errors.size()).in(lang);
  }
  if (!text.empty() && text.back() != '.' && text.back() != '?') text += '.';
  if (const auto money = money_text(problem.money); !money.empty()) text.append(" ").append(money.in(lang));
  return text;
}

int http_status(const Problem& problem) {
  return problem.status != 0 ? problem.status : http_status(problem.code);
}

int retry_after(const Problem& problem) {
  if (problem.retry_after > 0) return problem.retry_after;
  if (const int status = http_status(problem); status == 503 || status == 429) return 2;
  return problem.code == Errc::idempotency_in_progress ? 1 : 0;
}
}  // namespace settled
