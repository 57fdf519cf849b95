#include "tests/sim/sim_treasury.hpp"

#include "domain/records/words.hpp"
#include "security/digest.hpp"

#include <caf/send.hpp>

namespace settled::tests {
namespace {
constexpr std::int64_t capital_paid_in = 77;

}  // namespace

SimTreasury::SimTreasury(VirtualActors& world, SimProcess& process, SimClients& clients,
                         const MemoryBooks& books)
    : process_(process), books_(books) {
  auto& chance = world.chance();
  OpenAccount reserve{Caller::a_person("awa"),
                      {.kind = AccountKind::treasury, .bank = "RESESNDA", .currency = *currency_from("XOF")}};
  reserve.account.external_id = "00998877";
  const auto opened = world.ask<AccountChanged>(process.ledger(), reserve);
  world.ask<RecordsFound>(process.ledger(), DecideRecord{Caller::a_person("kofi"), "account_terms",
                                                         opened.proposal, true, sha256(opened.shown), ""});
  target_ = opened.account;
  for (const auto& [id, account] : books.accounts) {
    if (account.kind != AccountKind::treasury || id == target_.id) continue;
    auto order = own_transfer_order(id, target_.id, {chance.between(10, 100), target_.currency});
    if (chance.per_mille(300)) {
      order.flow = Flow::own_outside;
      order.obligation_id = "OWN-" + account.bank;
    }
    const auto wish = clients.wish("alice", {.idempotency_key = "own " + account.bank, .order = order});
    world.after(std::chrono::milliseconds(chance.between(0, 5'000)),
                [&clients, wish] { clients.send({wish}); });
  }
  for (int n = 0; n < 20; ++n)
    world.after(std::chrono::milliseconds(chance.between(0, 20'000)), [this] { repeat_all(); });
}

void SimTreasury::repeat_all() {
  if (!process_.runs()) return;
  const auto twice = [this](const auto& request) {
    for (int n = 0; n < 2; ++n) caf::anon_send(process_.ledger(), request);
  };
  for (const auto& [id, transfer] : books_.own_transfers)
    twice(ConfirmArrival{Caller::a_person("awa"), id, "seen"});
  const JournalEntry entry{
      target_.currency,
      {{target_.id, AccountKind::treasury, capital_paid_in}, {{}, AccountKind::equity, -capital_paid_in}}};
  twice(ProposeEntry{Caller::a_person("awa"), "capital", entry, "capital"});
  for (const Record& one : books_.records)
    if (one.kind == journal_entry_type.name && one.state == RecordState::proposed)
      twice(
          DecideRecord{Caller::a_person("kofi"), one.kind, one.name, true, sha256(shown_text(one, {})), ""});
}

std::string SimTreasury::wrong_at_the_end() const {
  const bool is_approved = std::ranges::any_of(books_.records, [](const Record& one) {
    return one.kind == journal_entry_type.name && one.state == RecordState::in_force;
  });
  std::int64_t arrived = 0, gone = 0;
  for (const auto& [id, transfer] : books_.own_transfers) {
    const Settlement& s = books_.settlements.at(id).settlement;
    if (transfer.arrived_at != 0 && s.status != Status::COMPLETED)
      return id.text() + " has arrived, and never left";
    arrived += transfer.arrived_at != 0 ? s.order.amount.minor : 0;
    gone += amount_gone(s);
  }
  for (const auto& [id, account] : books_.accounts)
    if (account.kind == AccountKind::own_transit && account.balance != gone - arrived)
      return "own_transit is not what has left and not arrived";
  return books_.accounts.at(target_.id).balance == arrived + (is_approved ? capital_paid_in : 0)
             ? ""
             : "an arrival or an entry is not booked once";
}
}  // namespace settled::tests
