#include "tools/drill/world/cover_audit.hpp"

#include "text/time.hpp"
#include "tools/drill/plan.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace settled::drill::world {
namespace {
constexpr std::int64_t late_deposit = 7'770'001;
constexpr const char* late_reference = "DEPOT-7770001";

std::string day_now() { return rfc3339(wall_time()).substr(0, 10); }

void have_statements_read(std::list<Scene>& scenes, House& house) {
  for (Scene& scene : scenes)
    for (Scene::Branch& branch : scene.branches) branch.bank->close_books({});
  for (Scene& scene : scenes)
    for (Scene::Branch& branch : scene.branches)
      if (!eventually([&] { return branch.mailbox.all_read(); }))
        throw Broken("settled does not read the last statements");
  house.insist("/reconciliations", json::object());
}

void compare_cover(std::list<Scene>& scenes, House& house, bool deposit_is_missing) {
  auto cover = house.get("/cover?date=" + day_now()).at("data").at(0);
  if (cover.at("state") == "missing") {  // midnight has passed
    have_statements_read(scenes, house);
    cover = house.get("/cover?date=" + day_now()).at("data").at(0);
  }
  std::int64_t owed = 0, held = 0;
  for (const Scene& scene : scenes) {
    owed += scene.owed;
    held += scene.between_banks;
    for (const Scene::Branch& branch : scene.branches)
      for (const sandbox::AccountBook& book : branch.bank->accounts()) held += book.balance();
  }
  const bool is_listed = cover.at("unbacked_fundings").dump().find(late_reference) != std::string::npos;
  cover.erase("unbacked_fundings");
  if (francs_in(cover, "owed") != owed || francs_in(cover, "held") != held ||
      francs_in(cover, "surplus") != held - owed)
    throw Broken(fmt::format("by the banks' logs {} is owed and {} is held; the cover is {}", owed, held,
                             cover.dump()));
  if (is_listed != deposit_is_missing)
    throw Broken(is_listed ? "a funding that a statement shows stays listed"
                           : "a funding without money is not listed");
}
}  // namespace

std::string audit_cover(std::list<Scene>& scenes, House& house) {
  have_statements_read(scenes, house);
  compare_cover(scenes, house, false);

  Scene& scene = scenes.front();
  Scene::Branch& branch = scene.branches.front();
  for (const std::string& account : {scene.customer, branch.accounts.front()})
    house.insist(
        "/accounts/" + account + "/fund",
        {{"amount", std::to_string(late_deposit)}, {"currency", "XOF"}, {"reference", late_reference}});
  scene.owed += late_deposit;
  compare_cover(scenes, house, true);

  auto chance = chance_of(scene.seed, 0, 0);
  branch.bank->book_after(0, 0, {.amount = late_deposit, .reference = late_reference});
  branch.bank->turn(chance);
  have_statements_read(scenes, house);
  compare_cover(scenes, house, false);
  return house.download("/cover/proof?date=" + day_now());
}
}  // namespace settled::drill::world
