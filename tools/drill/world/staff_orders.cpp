// First and second tries, which need one key.
#include "tools/drill/plan.hpp"
#include "tools/drill/world/staff.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace settled::drill::world {
using Door = Obligation::Door;

Reply Staff::approve_payroll(const Obligation& obligation, const Reply& draft) {
  if (!accepted(draft)) return draft;
  const auto path = "/bulk/" + draft.text("id");
  while (house_.get(path).at("state") == "CHECKING")
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  auto approved = house_.post_as_approver(path + "/approve", {{"digest", house_.get(path).at("digest")}});
  // A kill may have taken the answer to the first approval.
  if (house_.get(path).at("approved_by").is_null()) return approved;
  folders_[obligation.name].jobs.push_back(draft.text("id"));
  return draft;
}

Reply Staff::send_order(const Obligation& obligation) {
  const auto amount = std::to_string(obligation.amount);
  const auto& bank = scene_.payees_bank();
  // A refusal for compliance holds all payments to its account, so each obligation has its own.
  const auto account = fmt::format("{:06}{:07}", scene_.seed % 1'000'000, obligation.amount);
  switch (obligation.door) {
    case Door::payout:
      return house_.post(
          "/payouts", {{"account", obligation.payer},
                       {"amount", amount},
                       {"currency", "XOF"},
                       {"reference", obligation.name},
                       {"beneficiary", {{"name", "Awa Diop"}, {"account_number", account}, {"bank", bank}}}});
    case Door::order:
      return house_.post("/settlements", {{"obligation_id", obligation.name},
                                          {"from_bank", obligation.payer_bank},
                                          {"to_bank", bank},
                                          {"amount", amount},
                                          {"currency", "XOF"}});
    case Door::payroll:
      break;
  }
  return approve_payroll(
      obligation, house_.upload("/bulk?account=" + obligation.payer,
                                fmt::format("Name,Bank account,BIC,Amount,Reference\nAwa Diop,{},{},{},{}\n",
                                            account, bank, amount, obligation.name)));
}

void Staff::order(Obligation& obligation) {
  constexpr std::array doors{"a payout", "an order between banks", "a row of a payroll"};
  const auto reply = send_order(obligation);
  if (!accepted(reply)) throw Broken(obligation.name + " is " + answer_in_words(reply));
  scene_.note(obligation, fmt::format("{} orders {} as {}", obligation.payer, obligation.amount,
                                      doors.at(static_cast<std::size_t>(obligation.door))));
}

void Staff::try_again(Obligation& obligation) {
  constexpr int second_tries_max = 3;
  Folder& folder = folders_[obligation.name];
  std::vector<Attempt> ended;
  std::ranges::copy_if(scene_.tries_of(obligation), std::back_inserter(ended), [&](const Attempt& one) {
    return one.unpaid() || one.given_back || obligation.given_up.contains(one.reference);
  });
  if (ended.empty() || folder.second_tries == second_tries_max) return;
  // Mostly the newest, but an old list may still show an earlier one.
  const auto one_of = [this](const auto& all) {
    return one_in(chance_, 4) ? all[chance_() % all.size()] : all.back();
  };
  const Attempt earlier = one_of(ended);
  const auto ask = [&](const char* what, const Reply& reply) {
    folder.second_tries += accepted(reply) ? 1 : 0;
    scene_.note(obligation,
                fmt::format("{}: a clerk asks for {}; {}", earlier.reference, what, answer_in_words(reply)));
  };
  if (obligation.door == Door::payout)
    ask("a replay", house_.post("/dead-letters/" + earlier.id + "/replay"));
  else if (obligation.door == Door::payroll)
    ask("a re-run", approve_payroll(obligation, house_.post("/bulk/" + one_of(folder.jobs) + "/rerun")));
  else if (earlier.given_back || one_in(chance_, 4))
    ask("the same order under a new key", send_order(obligation));
  else
    ask("a retry", house_.post("/settlements/" + earlier.id + "/retry"));
}

void Staff::hold_connectors(int turns) {
  held_until_ = scene_.turn + turns;
  for (const Scene::Branch& branch : scene_.branches)
    house_.post("/connectors/" + branch.bic + "/hold", {{"reason", "the bank is silent"}});
  for (Obligation& obligation : scene_.obligations) scene_.note(obligation, "a clerk holds both connectors");
}

void Staff::release_connectors() {
  held_until_.reset();
  for (const Scene::Branch& branch : scene_.branches)
    house_.post("/connectors/" + branch.bic + "/release", {{"reason", "the payments must go on"}});
  for (Obligation& obligation : scene_.obligations)
    scene_.note(obligation, "a clerk releases both connectors");
}

}  // namespace settled::drill::world
