#include "ledger/operations/merchant_hold.hpp"

#include "domain/compliance/compliance_records.hpp"
#include "domain/merchants/restored_merchants.hpp"
#include "ledger/checks/account_checks.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/time.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <unordered_map>
#include <vector>

namespace settled {
namespace {
constexpr int contested_shown_max = 20;

/// What waiting transfers would take from each account, or bring to it.
class WaitingSums {
 public:
  void add(AccountId account, std::int64_t amount) {
    std::int64_t& sum = sums_[account];
    sum = std::min(largest_balance, sum + std::min(largest_balance, amount));
  }
  std::int64_t of(AccountId account) const {
    const auto found = sums_.find(account);
    return found == sums_.end() ? 0 : found->second;
  }
  /// Ceilings count over all wallets of a customer.
  std::int64_t of_customer(const AccountRow& account, const LedgerCore& core,
                           const CustomerBook& customers) const {
    WaitingSums all;
    for (const AccountId id : customers.together_with(account))
      if (core.accounts().at(id).currency == account.currency) all.add(account.id, of(id));
    return all.of(account.id);
  }

 private:
  std::unordered_map<AccountId, std::int64_t> sums_;
};

std::int64_t taken_by(const Settlement& s) {
  return must_add(s.order.amount.minor, s.payee_pays_fee ? 0 : s.fee);
}

MerchantHoldEnded hold_stands(Text why) { return {{{}, {{Errc::illegal_transition, "", std::move(why)}}}}; }
}  // namespace

std::vector<SettlementPtr> MerchantHold::waiting_transfers() const {
  const Micros now = settings_.clock();
  const auto today = rfc3339(now).substr(0, 10);
  auto all = open_.oldest_first();
  std::erase_if(all, [&](const Settlement& s) {
    return !holds_nothing(s.status) || !queue_.may_be_a_lost_transfer(s) ||
           (s.order.settlement_date > today && s.release_at > now);
  });
  return all;
}

Text MerchantHold::contested(const std::vector<SettlementPtr>& transfers, const WindowGates& gates) {
  WaitingSums outgoing, incoming;
  for (const Settlement& s : transfers) {
    outgoing.add(s.debit_account, taken_by(s));
    incoming.add(s.credit_account, s.order.amount.minor);
  }
  // At worst it comes after all that take from its payer or bring to its payee, and before all others.
  const auto fails_at_worst = [&](const Settlement& s) -> std::optional<Refusal> {
    const AccountRow &payer = core_.accounts().at(s.debit_account),
                     &payee = core_.accounts().at(s.credit_account);
    if (outgoing.of(payer.id) > funds_.spendable(payer, s))
      return funds_.insufficient(payer, s, outgoing.of(payer.id));
    const auto of_customer = outgoing.of_customer(payer, core_, funds_.customers());
    if (auto refusal = screener_.frozen({payer.id, of_customer})) return refusal;
    Settlement all = s;
    all.order.amount.minor = of_customer - (taken_by(s) - s.order.amount.minor);
    if (auto refusal = funds_.beyond_ceilings_now(all)) return refusal;
    all.order.amount.minor = incoming.of_customer(payee, core_, funds_.customers());
    if (auto refusal = funds_.beyond_receivers_tier(all, "")) return refusal;
    return too_much_for(payee, all.order.amount);
  };
  std::set<std::string> ids;
  std::set<AccountId> payers, payees;
  Text first_cause;
  for (const Settlement& s : transfers) {
    const auto refusal = fails_at_worst(s);
    const auto why = refusal ? std::optional(refusal->detail) : queue_.outlasts_the_hold(s, gates);
    if (!why) continue;
    if (ids.empty()) first_cause = say_merchant("what_stops_it", s.id.text(), *why);
    ids.insert(s.id.text());
    if (!refusal) continue;
    payers.insert(s.debit_account);
    payees.insert(s.credit_account);
  }
  if (ids.empty()) return {};
  // These bring the funds or make the room, so they may have to go first.
  for (const Settlement& s : transfers)
    if (payers.contains(s.credit_account) || payees.contains(s.debit_account)) ids.insert(s.id.text());
  const auto shown = std::ranges::next(ids.begin(), contested_shown_max, ids.end());
  return say_merchant("hold_awaits_transfers", ids.size(),
                      fmt::format("{}", fmt::join(ids.begin(), shown, ", ")), std::move(first_cause));
}

MerchantHoldEnded MerchantHold::end(const EndMerchantHold& request, LedgerStore& store, LedgerBatch& batch) {
  const DecideRecord& approval = request.approval;
  if (auto refusal = records_.cannot_decide(approval)) return {{{}, {std::move(*refusal)}}};
  const Records& records = records_.records();
  const Record& hold = records.history(approval.kind, approval.name).front();
  std::vector<SettlementPtr> transfers;
  if (records.proposed(approval.kind, approval.name)->removed() &&
      (restore_.known.was_restored || hold.changed_by == runtime_client)) {
    if (settings_.quarantined()) return hold_stands(say_merchant("hold_outlasts_quarantine"));
    if (auto why = store.unaccounted_for(hold.at); !why.empty()) return hold_stands(std::move(why));
    const auto is_this_one = [&](const Record* one) { return one->name == hold.name; };
    if (std::ranges::all_of(records.in_force(merchant_hold_type.name, at_any_time), is_this_one))
      transfers = waiting_transfers();
    if (auto why = contested(transfers, request.gates); !why.empty()) return hold_stands(std::move(why));
  }
  MerchantHoldEnded ended{records_.decide(approval, settings_.clock(), core_, batch)};
  if (!ended.hold.refusals.empty()) return ended;

  // From here on it cannot fail.
  for (const Settlement& s : transfers)
    ended.paid.push_back(queue_.pay_at_holds_end(s, request.gates, batch));
  return ended;
}

}  // namespace settled
