// What two people decide about a payment.
#include "tools/drill/world/staff.hpp"

#include "tools/drill/plan.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace settled::drill::world {
namespace {
constexpr int for_staff = 100;

bool misleads(const Obligation& obligation) {
  return std::ranges::any_of(obligation.transfers, &Transfer::misleads);
}

std::int64_t out_of(const Obligation& obligation) {
  std::int64_t out = 0;
  for (const Transfer* transfer : obligation.transfers) out += transfer->out();
  return out;
}
}  // namespace

Staff::Staff(Scene& scene, House& house)
    : scene_(scene), house_(house), chance_(chance_of(scene.seed, 0, for_staff)) {}

bool Staff::gets_to_it(int n) { return one_in(chance_, n) || scene_.calm; }

bool Staff::decide(Obligation& obligation, const Attempt& attempt, const std::string& what,
                   const std::string& verdict) {
  const auto decision =
      house_.act(fmt::format("/{}/{}/{}", what == "resolve" ? "unknowns" : "settlements", attempt.id, what),
                 verdict.empty() ? json::object() : json{{"verdict", verdict}});
  scene_.note(obligation, fmt::format("{}: two people ask to {} {}; {}", attempt.reference, what, verdict,
                                      decision.words));
  return decision.done;
}

void Staff::end_doubt(Obligation& obligation, const Attempt& attempt) {
  constexpr int time_to_leave = 5;
  const Transfer* transfer = obligation.transfer_of(attempt.reference);
  if (!transfer && held_until_) return;
  const int waited = ++folders_[obligation.name].turns_waited[attempt.id + (transfer ? " at its bank" : "")];
  if (waited <= (transfer ? scene_.habits.patience : time_to_leave)) return;
  if (transfer && transfer->debited > 0) {
    if (gets_to_it(3)) decide(obligation, attempt, "resolve", "executed");
    return;
  }
  if (!decide(obligation, attempt, "resolve", "not_executed")) return;
  obligation.given_up.insert(attempt.reference);
  if (scene_.calm) return;
  // Then the second try still waits when the bank speaks of the first.
  if (!held_until_ && one_in(chance_, 2)) hold_connectors(between(chance_, 3, 5));
  try_again(obligation);
}

void Staff::review(Obligation& obligation, const Attempt& attempt) {
  const auto barred = [](const Transfer* one) {
    return one->standing == sandbox::Standing::REJECTED && one->fate.code == "RR04";
  };
  const bool is_owed =
      out_of(obligation) == 0 && !obligation.recalled && std::ranges::none_of(obligation.transfers, barred);
  decide(obligation, attempt, "decide", is_owed ? "release" : "reject");
}

bool Staff::follow_the_books(Obligation& obligation, const Attempt& attempt) {
  const Transfer* transfer = obligation.transfer_of(attempt.reference);
  if (!transfer) return false;
  if (attempt.unpaid() && transfer->out() > 0)
    return gets_to_it(3) && decide(obligation, attempt, "resolve", "executed");
  // A credit that names no payment may have reached the payer already, and only the staff can know that.
  if (attempt.completed() && transfer->out() == 0 && transfer->unexplained_credits == 0 && !scene_.calm)
    return one_in(chance_, 4) && decide(obligation, attempt, "compensate", "");
  return false;
}

void Staff::recall(Obligation& obligation, const Attempt& attempt) {
  auto& recalled = folders_[obligation.name].recalled;
  const Transfer* transfer = obligation.transfer_of(attempt.reference);
  const bool is_fraud = obligation.fraud_in != 0 && scene_.turn >= obligation.fraud_in && !attempt.unpaid();
  const bool is_double = transfer && transfer->out() > 0 && out_of(obligation) > obligation.amount;
  if (recalled.contains(attempt.id) || (!is_fraud && !(is_double && one_in(chance_, 4)))) return;
  if (!decide(obligation, attempt, "recall", is_fraud ? "FRAD" : "DUPL")) return;
  recalled.insert(attempt.id);
  obligation.recalled = true;
  scene_.stop(house_, obligation, "the recall of " + attempt.reference);
}

bool Staff::work() {
  if (held_until_ && (scene_.turn >= *held_until_ || scene_.calm)) release_connectors();
  scene_.look(house_);
  bool busy = false;
  for (Obligation& obligation : scene_.obligations) {
    if (obligation.ordered_in == scene_.turn) order(obligation);
    for (const Attempt& attempt : scene_.tries_of(obligation)) {
      if (!scene_.calm) recall(obligation, attempt);
      if (attempt.status == "CONFIRMING") end_doubt(obligation, attempt);
      if (attempt.status == "VALIDATING" && gets_to_it(2)) review(obligation, attempt);
      busy = follow_the_books(obligation, attempt) || attempt.open() || busy;
    }
    // While a bank has told only a part of its books, settled cannot know what is unsafe.
    if (!scene_.calm && !misleads(obligation) && one_in(chance_, 2)) try_again(obligation);
  }
  busy = accept_matches() || busy;
  return work_on_breaks() || busy;
}

}  // namespace settled::drill::world
