#include "tests/sim/sim_compliance.hpp"

#include "domain/settlements/kinds.hpp"
#include "tests/ledger/blocking.hpp"

#include <caf/send.hpp>

namespace settled::tests {
SimCompliance::SimCompliance(VirtualActors& world, SimProcess& process, MemoryBooks& books, AccountId shop,
                             PhoneNumber payee)
    : world_(world),
      process_(process),
      books_(books),
      shop_(shop),
      payee_(payee),
      month_max_(world.chance().between(200, 1'200)) {
  process.kill();
  books.records.push_back({.kind = "wallet_limits",
                           .name = "XOF-0",
                           .version = 1,
                           .value = R"({"month_max":")" + std::to_string(month_max_) + "\"}",
                           .valid_from = 1});
  process.start();
  const auto some_time = [&](auto request) {
    world.after(std::chrono::milliseconds(world.chance().between(0, 8'000)), [&process, request] {
      if (process.runs()) caf::anon_send(process.ledger(), request);
    });
  };
  some_time(
      ChangeRecord{.caller = "officer",
                   .kind = "freeze",
                   .name = "shop",
                   .value = value_of(Freeze{.account = shop, .both_ways = world.chance().per_mille(500)})});
  some_time(listing("own", {{"1", payee.text()}}));
  decide_what_waits();
}

void SimCompliance::decide_what_waits() {
  world_.after(std::chrono::seconds(30), [this] { decide_what_waits(); });
  if (!process_.runs()) return;
  for (const auto& [id, action] : books_.actions) {
    if (action.state != ActionState::pending) continue;
    ApproveAction yes{.caller = "second"};
    yes.settlement = action.settlement;
    yes.digest = action.digest;
    caf::anon_send(process_.intake(), yes);
    return;
  }
  for (const auto& [id, row] : books_.settlements) {
    const Settlement& s = row.settlement;
    // Money that goes back cannot be cancelled, so two people release it.
    if (s.waiting == Waiting::compliance && reverses(s.order))
      caf::anon_send(process_.ledger(), ProposeAction{.caller = "officer",
                                                      .kind = ActionKind::decide,
                                                      .settlement = id,
                                                      .verdict = "release",
                                                      .reason = "it goes back"});
    else if (s.waiting == Waiting::compliance || s.waiting == Waiting::window)
      caf::anon_send(process_.intake(), CancelSettlement{"officer", id, "not to be paid"});
  }
}

std::string SimCompliance::wrong_in(const LedgerBatch& batch) const {
  if (batch.number != books_.batch + 1) return {};
  const auto has = [&](const RecordType& type) {
    return std::ranges::count(books_.records, type.name, &Record::kind) > 0;
  };
  std::vector<SettlementPtr> rows;
  for (const OpenedRow& row : batch.opened) rows.push_back(row.settlement);
  for (const ChangedRow& row : batch.changed) rows.push_back(row.settlement);
  for (const Settlement& s : rows) {
    const auto before = books_.settlements.find(s.id);
    const bool is_new =
        before == books_.settlements.end() || holds_nothing(before->second.settlement->status);
    if (reverses(s.order) || !(s.status == Status::EXECUTING || (is_new && s.status == Status::COMPLETED)))
      continue;
    if (has(freeze_type) && s.debit_account == shop_) return s.id.text() + " leaves a frozen account";
    if (has(screening_list_type) && s.order.payee.phone == payee_)
      return s.id.text() + " goes to a listed party";
  }
  return {};
}

std::string SimCompliance::wrong_at_the_end() const {
  std::int64_t sent = 0;
  for (const auto& [id, row] : books_.settlements)
    if (const Settlement& s = row.settlement;
        s.status == Status::COMPLETED && s.debit_account == shop_ && !gives_back(s.order))
      sent += s.order.amount.minor;
  if (sent > month_max_) return "the shop has passed its ceiling";
  return sent == books_.turnovers.at(shop_).sent_in_month ? "" : "the shop's payments are not counted once";
}

}  // namespace settled::tests
