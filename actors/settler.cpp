#include "actors/settler.hpp"

#include "actors/blocking_asker.hpp"
#include "domain/access/access.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/house/nettings.hpp"

#include <caf/typed_event_based_actor.hpp>

namespace settled {
namespace {
/// Two people have approved the plan or the window.
Caller standing_order() {
  Caller caller{std::string(runtime_client)};
  caller.seconded = true;
  return caller;
}

class MerchantRound : BlockingAsker {
 public:
  MerchantRound(caf::actor_system& system, const SettlerSettings& settings)
      : BlockingAsker(system), settings_(settings) {}

  /// Without a name: all whose time has come.
  MerchantsSettled settle(const std::string& name) {
    constexpr std::size_t portion = 200;
    const Micros now = settings_.clock();
    const auto records = settings_.records();
    DraftSettlements due{{}, name.empty()};
    bool has_plan = false;
    for (const auto wallet : records->names(merchant_plan_type.name)) {
      const auto plan = merchant_plan(*records, AccountId::from(wallet).value(), now);
      if (!plan || (name.empty() ? !plan->is_due(now) : plan->merchant != name) ||
          !records->in_force(participant_type.name, plan->merchant, now))
        continue;
      has_plan = true;
      if (now < plan->pays_from)
        hold_back(*plan, {Errc::account_unavailable, "",
                          say_merchant("new_account_waits", rfc3339(plan->pays_from))});
      else
        due.plans.push_back(*plan);
      if (due.plans.size() == portion) pay(std::exchange(due, {{}, name.empty()}));
    }
    if (!due.plans.empty()) pay(due);
    if (!has_plan && !name.empty())
      done_.refusals.push_back({Errc::not_found, "",
                                records->in_force(participant_type.name, name, now)
                                    ? say_merchant("merchant_has_no_plan")
                                    : say_merchant("no_such_merchant")});
    return done_;
  }

  /// A freeze and a new bank account are meant to hold a merchant back. All else fails the job, which is a
  /// concern.
  HistoryDone run() {
    const auto [payouts, refusals] = settle("");
    const auto fault = std::ranges::find_if(
        refusals, [](const Refusal& one) { return one.code != Errc::account_unavailable; });
    const Text counts = say_merchant("job_merchants", payouts.size(), refusals.size());
    return {fault == refusals.end(), fault == refusals.end() ? counts : and_also(fault->detail, counts)};
  }

 private:
  /// Its reference at the bank follows from it, and must not be that of a settlement which a restore has
  /// lost.
  std::string key_of(const MerchantSettlement& one) const {
    return "settlement " + std::to_string(one.number) + " of " + one.wallet.text() +
           (settings_.restored_at == 0 ? "" : " after " + std::to_string(settings_.restored_at));
  }

  void hold_back(const MerchantPlan& plan, Refusal why) {
    done_.refusals.push_back(
        {why.code, "",
         say_merchant("not_settled_because", plan.merchant, plan.wallet.text(), std::move(why.detail))});
  }

  void pay(const DraftSettlements& due) {
    const auto drafts = ask<SettlementDrafts>(settings_.reader, due, 2 * draft_time_max).all;
    const auto plan_of = [&](const MerchantSettlement& one) {
      return *std::ranges::find(due.plans, one.wallet, &MerchantPlan::wallet);
    };
    SubmitSettlements request{standing_order(), {}};
    for (const MerchantSettlement& one : drafts)
      request.orders.push_back({.idempotency_key = key_of(one),
                                .order = payout_for(one, plan_of(one)),
                                .trace_id = {},
                                .covers = std::make_shared<const MerchantSettlement>(one)});
    const auto results = ask<Submissions>(settings_.intake, std::move(request)).results;
    for (std::size_t i = 0; i < drafts.size(); ++i) {
      if (results.at(i).kind == Submission::Kind::refused) hold_back(plan_of(drafts[i]), results[i].refusal);
      if (results[i].kind != Submission::Kind::accepted) continue;
      const PayoutId payout = done_.payouts.emplace_back(results[i].settlement->order.payout.id);
      for (const SettlementId dead : drafts[i].carries)
        ask<ActionAnswered>(settings_.intake, CancelSettlement{standing_order(), dead,
                                                               "its money is in " + payout.text(), true});
    }
  }

  const SettlerSettings& settings_;
  MerchantsSettled done_;
};

class NettingRound : BlockingAsker {
 public:
  NettingRound(caf::actor_system& system, const SettlerSettings& settings)
      : BlockingAsker(system), settings_(settings) {}

  HistoryDone run() {
    RunPage page;
    std::size_t open = 0, netted = 0;
    do {
      page = ask<RunPage>(settings_.reader, ListNettingRuns{true, page.next});
      for (const RunSummary& one : page.items)
        open +=
            ask<RunFound>(settings_.ledger, FollowNettingRun{one.id}).run.state() == RunState::ended ? 0 : 1;
    } while (page.next);
    for (const auto found = ask<RulesFound>(settings_.ledger, ReadRules{});
         const WindowDefinition& window : found.rules.windows)
      if (window.resolves_gridlock && !settings_.sends_stopped()) netted += resolve(window);
    return {trouble_.empty(), and_also(trouble_, say_netting("job_nettings", open, netted))};
  }

 private:
  /// The ledger writer reads and books in portions, so that other orders get their turn in between. An order
  /// from before a restore may have left since its backup, and only its bank can tell.
  std::size_t resolve(const WindowDefinition& definition) {
    constexpr std::size_t page = 2'000, portion_size = 100;
    NettingWindow window{.currency = definition.currency.value(), .since = settings_.restored_at};
    for (const Method method : {Method::SWIFT, Method::SEPA, Method::LOCAL_ACH, Method::MOCK})
      if (const auto now = ask<WindowFound>(settings_.intake, ReadWindow{window.currency, method}).answer;
          now.state == WindowState::open && now.window == definition.name)
        window.for_funds.push_back(method);
    if (window.for_funds.empty()) return 0;
    std::vector<Obligation> waiting;
    Funds funds;
    NettingWindowFound found;
    do {
      found = ask<NettingWindowFound>(settings_.ledger, ReadNettingWindow{window, page, found.next});
      std::ranges::move(found.obligations, std::back_inserter(waiting));
      funds.merge(funds_of(found.means, window.currency));
    } while (found.next->id);
    put_in_turn(waiting);
    ensure(sum_of_obligations(waiting) <= largest_balance, "the orders that wait fit into an account");
    std::size_t netted = 0;
    for (const auto& portion : portions_to_settle(std::move(waiting), std::move(funds), portion_size)) {
      BookNetting request{.caller = standing_order(),
                          .idempotency_key = "gridlock " + portion.front().id,
                          .by_window = true,
                          .window = window};
      for (const Obligation& one : portion) request.window.only.push_back(SettlementId::from(one.id).value());
      const Refusal refusal = ask<NettingBooked>(settings_.intake, std::move(request)).refusal;
      if (refusal.code == Errc::ok) {
        netted += portion.size();
        continue;
      }
      // Orders or funds have changed since they were read.
      if (refusal.code == Errc::nothing_to_net || refusal.code == Errc::netting_infeasible)
        return netted + (--readings_left_ > 0 ? resolve(definition) : 0);
      trouble_ = refusal.detail;
      break;
    }
    return netted;
  }

  const SettlerSettings& settings_;
  int readings_left_ = 10;
  Text trouble_;
};

auto or_its_failure(const auto& work) -> caf::result<decltype(work())> {
  try {
    return work();
  } catch (const std::exception& e) {
    return caf::make_error(caf::sec::runtime_error, e.what());
  }
}
}  // namespace

SettlerActor::behavior_type settler(SettlerActor::pointer self, const SettlerSettings& settings) {
  return {
      [=](const SettleMerchants&) {
        return or_its_failure([&] { return MerchantRound(self->system(), settings).run(); });
      },
      [=](const LookAfterNettings&) {
        return or_its_failure([&] { return NettingRound(self->system(), settings).run(); });
      },
      [=](const SettleMerchantNow& request) {
        return or_its_failure([&] { return MerchantRound(self->system(), settings).settle(request.name); });
      }};
}

}  // namespace settled
