#include "tests/sim/sim_nettings.hpp"

#include "security/digest.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <array>

namespace settled::tests {
SimNettings::SimNettings(VirtualActors& world, SimProcess& process, const MemoryBooks& books)
    : world_(world), process_(process), books_(books) {
  constexpr std::array banks{"NETASNDA", "NETBSNDA", "NETCSNDA"};
  auto& chance = world.chance();
  const Currency francs = *currency_from("XOF");
  for (const char* bic : banks) {
    const OpenAccount vostro{"ops", {.kind = AccountKind::vostro, .bank = bic, .currency = francs}};
    vostros_[bic] = world.ask<AccountChanged>(process.ledger(), vostro).account.id;
  }
  for (int n = 0; n < 6; ++n) {
    const auto payer = chance.below(3), payee = (payer + 1 + chance.below(2)) % 3;
    owed_.push_back(
        {"net" + std::to_string(n), banks.at(payer), banks.at(payee), {chance.between(1, 500), francs}});
  }
  RailRule central{.connector = "central", .banks = {"BCAOSNDA"}};
  central.terms.payouts.bank = "BCAOSNDA";
  central.terms.takes_nettings = true;
  process.add_rail(central, [&process] { return process.settings().bank; });
  process.kill();
  process.start();
  turn();
}

void SimNettings::turn() {
  if (is_late() && at_rest()) return;
  world_.after(std::chrono::milliseconds(world_.chance().one_of(1, 500, 2'000)), [this] { turn(); });
  if (!process_.runs()) return;
  ++turns_;
  for (const auto& [bank, vostro] : vostros_)
    if (world_.chance().per_mille(100)) pay_in(vostro, is_late() ? 3'000 : 100);
  if (turns_ % 3 == 1) open_run();
  for (const auto& [id, run] : books_.netting_runs) {
    for (const NettingInstruction& one : run.instructions) play_bank(one);
    if (world_.chance().per_mille(200))
      caf::anon_send(process_.ledger(), FollowNettingRun{.id = id, .caller = "alice", .tries_again = true});
    approve(run);
    if (turns_ % 2 == 0) propose(run);
  }
}

void SimNettings::pay_in(AccountId vostro, std::int64_t amount) {
  caf::anon_send(process_.ledger(), FundAccount{.caller = "ops",
                                                .idempotency_key = vostro.text() + std::to_string(turns_),
                                                .account = vostro,
                                                .amount = {amount, owed_.front().amount.currency}});
}

std::vector<Obligation> SimNettings::not_taken() const {
  auto rest = owed_;
  std::erase_if(rest, [this](const Obligation& one) {
    return books_.netted_obligations.contains({one.id, one.from, one.to});
  });
  return rest;
}

/// Two clients ask for the same obligations at once. If all are taken, they ask for these.
void SimNettings::open_run() {
  auto& chance = world_.chance();
  const auto rest = not_taken();
  for (const char* client : {"alice", "bob"}) {
    OpenNettingRun request{.caller = client,
                           .netting = {.caller = client,
                                       .idempotency_key = "run " + std::to_string(turns_),
                                       .obligations = rest.empty() ? owed_ : rest},
                           .fair_order = chance.per_mille(500)};
    if (chance.per_mille(500))
      request.bank = {.message = chance.one_of(NettingMessage::pacs029, NettingMessage::pacs009),
                      .connector = "central"};
    else
      request.partial = chance.per_mille(500);
    caf::anon_send(process_.ledger(), request);
  }
}

void SimNettings::propose(const NettingRun& run) {
  using enum NettingOption;
  NettingChoice choice{is_late() ? all : world_.chance().one_of(all, partial, without, release)};
  if (choice.option == without) choice.without = {owed_.at(world_.chance().below(owed_.size())).from};
  for (const NettingInstruction& one : run.instructions)
    if (one.is_open() && executed_.contains(one.id) && world_.chance().per_mille(500))
      choice = {.option = executed_.at(one.id) ? executed : not_executed,
                .instruction = one.id,
                .bank_reference = "by phone"};
  caf::anon_send(process_.ledger(),
                 ProposeNettingChoice{Caller::a_person("awa"), run.id, choice, "the cut-off is near"});
}

void SimNettings::approve(const NettingRun& run) {
  Records decisions;
  for (const Record& one : books_.records) decisions.add(one);
  const Record* last = decisions.proposed(netting_decision_type.name, run.id.text());
  if (!last) return;
  for (const char* person : {"kofi", "fatou"})
    caf::anon_send(process_.ledger(), DecideRecord{Caller::a_person(person), last->kind, last->name, true,
                                                   sha256(shown_text(*last, decisions)), ""});
}

/// It repeats its reports, also old ones.
void SimNettings::play_bank(const NettingInstruction& instruction) {
  if (instruction.state == InstructionState::sent && !executed_.contains(instruction.id)) {
    const bool executes = is_late() || world_.chance().per_mille(600);
    executed_.emplace(instruction.id, executes);
    for (const auto& [bank, net] : instruction.legs) moved_by_bank_[bank] += executes ? net : 0;
  }
  if (!executed_.contains(instruction.id) || !world_.chance().per_mille(300)) return;
  FollowNettingRun report;
  report.word.instruction = instruction.id;
  report.word.says =
      executed_.at(instruction.id) ? InstructionWord::Says::executed : InstructionWord::Says::refused;
  caf::anon_send(process_.ledger(), report);
}

bool SimNettings::at_rest() const {
  return not_taken().empty() && std::ranges::all_of(books_.netting_runs, [](const auto& one) {
           return one.second.state() == RunState::ended;
         });
}

std::string SimNettings::wrong_at_the_end() const {
  if (!at_rest()) return "a netting has not ended";
  NetAmounts surplus = moved_by_bank_;
  for (const Obligation& one : owed_) {
    surplus[one.from] += one.amount.minor;
    surplus[one.to] -= one.amount.minor;
  }
  for (const auto& [bank, vostro] : vostros_) {
    surplus[bank] += books_.accounts.at(vostro).balance;
    for (const auto& [key, funding] : books_.fundings)
      if (funding.account == vostro) surplus[bank] -= funding.amount.minor;
    if (surplus[bank] != 0)
      return "the nettings have left " + bank + " with a difference of " + std::to_string(surplus[bank]);
  }
  return {};
}

}  // namespace settled::tests
