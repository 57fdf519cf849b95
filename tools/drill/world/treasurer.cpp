#include "tools/drill/world/treasurer.hpp"

#include "tools/drill/plan.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace settled::drill::world {
namespace {
constexpr int for_treasurer = 103;

std::int64_t francs_of(const Transfer& transfer) { return transfer.order.amount.minor; }
}  // namespace

Treasurer::Treasurer(Scene& scene, House& house)
    : scene_(scene), house_(house), chance_(chance_of(scene.seed, 0, for_treasurer)) {}

void Treasurer::transfer(bool outside) {
  // The connectors pay only to the first bank.
  Scene::Branch &from = scene_.branches.at(outside ? 0 : 1), &to = scene_.branches.at(outside ? 1 : 0);
  const std::int64_t amount = own_transfer_min + 100'003L * scene_.turn;
  json order{{"from", from.accounts.front()},
             {"to", to.accounts.front()},
             {"amount", std::to_string(amount)},
             {"currency", "XOF"},
             {"outside", outside}};
  if (outside) order["reference"] = fmt::format("VIR-{:06}-{}", scene_.seed, scene_.turn);
  const auto made = house_.insist("/own-transfers", order);
  Moved& moved =
      moved_[amount] = {text_in(made, "id"), text_in(made, outside ? "reference" : "our_reference")};
  if (accepted(house_.post("/own-transfers", order)))
    scene_.findings.push_back(moved.id + " was accepted a second time");
  if (!outside) return;
  from.bank->book_after(0, 0, {.amount = -amount, .reference = moved.reference});
  pass_on(moved, amount, to.bank.value());
}

void Treasurer::pass_on(Moved& moved, std::int64_t amount, sandbox::WaywardBank& to) {
  const bool hangs = one_in(chance_, 5);
  const int charges = one_in(chance_, 3) ? 1'750 : 0;
  moved.ends_as = hangs ? "in_transit" : "completed";
  if (hangs)
    scene_.between_banks += amount;
  else
    to.book_after(between(chance_, 0, 3), 0, {.amount = amount - charges, .reference = moved.reference});
}

void Treasurer::enter(const std::string& credited, std::int64_t amount, const std::string& reference) {
  const auto sum = std::to_string(amount);
  const auto entry = house_.insist(
      "/journal-entries",
      {{"reason", "for the drill"},
       {"currency", "XOF"},
       {"reference", reference},
       {"lines", {{{"account", "cost"}, {"debit", sum}}, {{"account", credited}, {"credit", sum}}}}});
  // A kill may take the answer. The audit sees whether it was booked once.
  for (int n = 0; n < 2; ++n)
    house_.post_as_approver("/records/journal_entry/" + text_in(entry, "id") + "/approve",
                            {{"digest", entry.at("proposal").at("digest")}});
}

void Treasurer::work() {
  auto& [first, second] = scene_.branches;
  if (scene_.turn < 8 && scene_.turn % 2 == 1) transfer(one_in(chance_, 3));
  if (!scene_.calm && one_in(chance_, 4)) {
    const auto reference = fmt::format("PIECE-{:06}-{}", scene_.seed, scene_.turn);
    const int amount = 311 + scene_.turn;
    const bool is_gift = one_in(chance_, 2);
    enter(is_gift ? scene_.customer : first.accounts.front(), amount, reference);
    if (is_gift)
      scene_.owed += amount;
    else
      first.bank->book_after(between(chance_, 0, 2), 0, {.amount = -amount, .reference = reference});
  }
  for (const Transfer& one : second.bank->log()) {
    const auto moved = moved_.find(francs_of(one));
    if (moved == moved_.end() || !moved->second.ends_as.empty()) continue;
    if (one.fate.end == sandbox::Fate::End::refused)
      moved->second.ends_as = "failed";
    else if (!one.fate.returns.empty())
      moved->second.ends_as = "returned";
    else if (one.debited > 0)
      pass_on(moved->second, one.debited, first.bank.value());
  }
}

void Treasurer::audit() {
  const auto& [first, second] = scene_.branches;
  for (const auto& [amount, moved] : moved_) {
    if (std::ranges::count(first.bank->log(), amount, francs_of) > 0 ||
        std::ranges::count(second.bank->log(), amount, francs_of) > 1)
      scene_.findings.push_back(moved.id + " was sent twice, or from the wrong bank");
    // One that has reached no bank must have failed.
    const auto expected = moved.ends_as.empty() ? "failed" : moved.ends_as;
    if (const auto now = house_.get("/own-transfers/" + moved.id); now.at("state") != expected)
      scene_.findings.push_back(fmt::format("by the banks' books this is {}: {}", expected, now.dump()));
  }
}
}  // namespace settled::drill::world
