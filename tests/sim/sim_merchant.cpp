#include "tests/sim/sim_merchant.hpp"

#include "domain/access/access.hpp"
#include "domain/merchants/merchant_settlement.hpp"
#include "security/digest.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <set>

namespace settled::tests {
SimMerchant::SimMerchant(VirtualActors& world, SimProcess& process, const MemoryBooks& books)
    : world_(world), process_(process), books_(books) {
  agree_on_plan();
  turn();
}

void SimMerchant::agree_on_plan() {
  const auto record = [this](const auto& request) {
    return world_.ask<RecordsFound>(process_.ledger(), request).records;
  };
  const Caller awa = Caller::a_person("awa");
  record(ChangeRecord{.caller = awa,
                      .kind = "participant",
                      .name = "bakery",
                      .value = R"({"kind":"merchant","name":"Bakery"})"});
  OpenAccount open{
      "ops",
      {.kind = AccountKind::wallet, .phone = PhoneNumber(221772000001), .currency = *currency_from("XOF")}};
  open.account.owner = "bakery";
  const AccountId wallet = world_.ask<AccountChanged>(process_.ledger(), open).account.id;
  const ChangeRecord plan{.caller = awa,
                          .kind = "merchant_plan",
                          .name = wallet.text(),
                          .value = R"({"merchant":"bakery","currency":"XOF","bank_account":)"
                                   R"({"name":"Bakery","account_number":"00445566","bank":"BAKESNDA"}})"};
  const Records asked = record(plan);
  const Digest shown = sha256(shown_text(books_.records.back(), asked));
  const Records agreed =
      record(DecideRecord{Caller::a_person("kofi"), plan.kind, plan.name, true, shown, ""});
  plan_ = merchant_plan(agreed, wallet, world_.wall()()).value();
}

void SimMerchant::turn() {
  auto& chance = world_.chance();
  if (--turns_left_ == 0) return;
  // The last pause lets the last settlement reach the books.
  world_.after(std::chrono::milliseconds(turns_left_ == 1 ? 60'000 : chance.one_of(1, 1'000, 10'000)),
               [this] { turn(); });
  if (!process_.runs()) return;
  caf::anon_send(process_.ledger(), FundAccount{.caller = "ops",
                                                .idempotency_key = "takings " + std::to_string(turns_left_),
                                                .account = plan_.wallet,
                                                .amount = {chance.between(1, 60), plan_.currency}});
  const auto next = std::make_shared<const MerchantSettlement>(draft());
  if (next->amount.minor <= 0) return;
  const NewSettlement payout{.idempotency_key = "settlement " + std::to_string(next->number),
                             .order = payout_for(*next, plan_),
                             .covers = next};
  for (int n = 0; n < 2; ++n)
    caf::anon_send(process_.intake(), SubmitSettlements{std::string(runtime_client), {payout}});
}

MerchantSettlement SimMerchant::draft() const {
  const Account& wallet = books_.accounts.at(plan_.wallet);
  const auto& earlier = books_.merchant_settlements;
  MerchantSettlement next{.wallet = wallet.id,
                          .number = std::ssize(earlier) + 1,
                          .merchant = plan_.merchant,
                          .after_version = earlier.empty() ? 0 : earlier.back().last_version,
                          .last_version = wallet.version,
                          .amount = {wallet.balance - wallet.held, wallet.currency},
                          .plan_version = plan_.version};
  std::set<SettlementId> back;
  for (const auto& [id, row] : books_.settlements) {
    const Settlement& s = row.settlement;
    if (s.debit_account != wallet.id) continue;
    if (s.status == Status::PENDING || s.status == Status::VALIDATING)
      next.amount.minor -= s.order.amount.minor;
    if (!books_.pays(id)) back.insert(id);
    back.erase(s.order.parent);
  }
  for (const MerchantSettlement& one : earlier)
    for (const SettlementId id : one.carries) back.erase(id);
  next.carries.assign(back.begin(), back.end());
  return next;
}

std::string SimMerchant::wrong_with_statements() const {
  std::map<Uuid, std::int64_t> ordered, stated;  // by payout
  for (const auto& [id, row] : books_.settlements)
    if (const Settlement& s = row.settlement; s.debit_account == plan_.wallet && !s.order.parent)
      ordered[s.order.payout.id.uuid] += s.order.amount.minor;
  for (std::int64_t version = 0; const MerchantSettlement& one : books_.merchant_settlements) {
    if (one.after_version != std::exchange(version, one.last_version))
      return "an entry of the merchant is not in exactly one settlement";
    stated[one.payout.uuid] += one.amount.minor;
  }
  return ordered == stated ? "" : "the merchant's payouts are not those of its statements";
}

std::string SimMerchant::wrong_at_the_end() const {
  std::int64_t rest = -books_.accounts.at(plan_.wallet).balance;
  for (const auto& [key, funding] : books_.fundings)
    if (funding.account == plan_.wallet) rest += funding.amount.minor;
  for (const auto& [id, row] : books_.settlements)
    if (row.settlement->debit_account == plan_.wallet) rest += row.settlement->returned;
  for (const auto& [reference, paid] : process_.settings().bank->records())
    if (paid.creditor == plan_.payee.bank) rest -= paid.executions * paid.amount.minor;
  return rest == 0 ? wrong_with_statements()
                   : "the merchant's takings are not in its wallet or at its bank once";
}

}  // namespace settled::tests
