#include "tools/drill/world/audit.hpp"

#include "tools/drill/world/rules.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace settled::drill::world {
namespace {
Booked booked_for(Obligation& obligation, Scene& scene, House& house) {
  Booked booked;
  for (const Attempt& one : scene.tries_of(obligation)) {
    if (one.completed()) booked.charged.insert(one.reference);
    if (one.open()) obligation.findings.push_back(fmt::format("{} stays {}", one.reference, one.status));
  }
  if (scene.tries_of(obligation).empty()) obligation.findings.emplace_back("the ledger has no try of it");

  const auto path = "/accounts/" + obligation.payer;
  const auto payer = house.get(path);
  booked.charge = opening_balance - francs_in(payer, "balance");
  if (const auto held = francs_in(payer, "held"); held != 0)
    obligation.findings.push_back(fmt::format("{} of the payer stays held", held));
  for (const json& entry : house.list(path + "/entries?"))
    booked.charge_max = std::max(booked.charge_max, opening_balance - francs_in(entry, "balance_after"));
  return booked;
}

/// The sums of the open breaks.
struct OpenSums {
  std::map<const Obligation*, std::int64_t> by_obligation;
  std::map<std::string, std::int64_t> by_account;  // ours at the bank
};

OpenSums open_sums(Scene& scene, House& house) {
  OpenSums sums;
  for (const json& open : scene.open_breaks(house)) {
    const auto kind = text_in(open, "kind");
    const auto amount = francs_in(open, "amount");
    const auto words = fmt::format("a break {} of {} stays open: {}", kind, amount, text_in(open, "detail"));
    Obligation* obligation = scene.subject_of(open);
    if (!obligation) {
      scene.findings.push_back(words);
      continue;
    }
    if (kind != "paid_twice" && kind != "late_success") {
      obligation->findings.push_back(words);
      continue;
    }
    scene.note(*obligation, words);
    sums.by_obligation[obligation] += amount;
    for (const Attempt& one : scene.tries_of(*obligation))
      if (one.id == text_in(open, "settlement")) sums.by_account[one.account] += amount;
  }
  return sums;
}
}  // namespace

std::int64_t audit(Scene& scene, House& house) {
  scene.look(house);
  auto open = open_sums(scene, house);
  std::int64_t written_off = 0;
  for (Obligation& obligation : scene.obligations) {
    auto booked = booked_for(obligation, scene, house);
    booked.in_open_breaks = open.by_obligation[&obligation];
    const auto loss = judge_end(obligation, booked);
    written_off += loss - booked.in_open_breaks;
    scene.owed += loss;
    for (const Transfer* transfer : obligation.transfers) scene.owed -= transfer->out();
  }

  for (const Scene::Branch& branch : scene.branches)
    for (std::size_t n = 0; n < branch.accounts.size(); ++n) {
      const auto& id = branch.accounts[n];
      const sandbox::AccountBook& book = branch.bank->accounts().at(n);
      if (const auto more = francs_in(house.get("/accounts/" + id), "balance") - book.balance();
          more != open.by_account[id])
        scene.findings.push_back(
            fmt::format("{} has {} more in the ledger than at the bank; open breaks have {}", book.number(),
                        more, open.by_account[id]));
    }
  return written_off;
}

}  // namespace settled::drill::world
