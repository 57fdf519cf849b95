#include "actors/settler.hpp"

#include "actors/blocking_asker.hpp"
#include "domain/access/access.hpp"
#include "domain/nettings/gridlock.hpp"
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

/// A freeze is meant to hold a merchant back.
bool is_a_fault(const Refusal& why) { return why.code != Errc::account_unavailable; }

Refusal new_account_waits(const MerchantPlan& plan) {
  return {Errc::account_unavailable, "", say_merchant("new_account_waits", rfc3339(plan.pays_from))};
}

class MerchantRound : BlockingAsker {
 public:
  MerchantRound(caf::actor_system& system, const SettlerSettings& settings)
      : BlockingAsker(system), settings_(settings) {}

  /// Without a name, it settles all whose time has come.
  MerchantsSettled settle(const std::string& name) {
    constexpr std::size_t portion = 200;
    const auto records = settings_.records();
    if (!name.empty() && !records->in_force(participant_type.name, name, now_))
      return {.payouts = {}, .refusals = {}, .merchant_is_unknown = true};
    const DraftSettlements none{.plans = {}, .by_a_person = !name.empty()};
    DraftSettlements some = none;
    bool has_plan = false;
    for (const auto wallet : records->names(merchant_plan_type.name)) {
      const auto plan = merchant_plan(*records, AccountId::from(wallet).value(), now_);
      if (!plan || (!name.empty() && plan->merchant != name) ||
          !records->in_force(participant_type.name, plan->merchant, now_))
        continue;
      has_plan = true;
      if (some.by_a_person && now_ < plan->pays_from) hold_back(*plan, new_account_waits(*plan));
      some.plans.push_back(*plan);
      if (some.plans.size() == portion) pay(std::exchange(some, none));
    }
    if (!some.plans.empty()) pay(some);
    if (!has_plan && !name.empty())
      done_.refusals.push_back({Errc::not_found, "", say_merchant("merchant_has_no_plan")});
    // A person sees the refusals at once, and the list keeps the causes that the job has found.
    if (name.empty() || (has_plan && dues_.empty()))
      ask<Count>(settings_.reader, KeepMerchantDues{name, std::move(dues_)});
    return done_;
  }

  HistoryDone run() {
    const auto [payouts, refusals, is_unknown] = settle("");
    const auto fault = std::ranges::find_if(refusals, is_a_fault);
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

  static Text not_settled(const MerchantPlan& plan, Text why) {
    return say_merchant("not_settled_because", plan.merchant, plan.wallet.text(), std::move(why));
  }

  void hold_back(const MerchantPlan& plan, const Refusal& why) {
    done_.refusals.push_back({why.code, "", not_settled(plan, why.detail)});
  }

  /// Notes a settlement that is not sent now. With a cause, it is overdue.
  void note_due(const MerchantPlan& plan, const NextSettlement& next, const Text& cause = {},
                bool needs_a_person = false) {
    MerchantDue& due =
        dues_.emplace_back(MerchantDue{plan.wallet, plan.merchant, next.draft.amount, next.pays_at});
    if (next.turn.due_at <= now_ || !cause.empty()) due.due_since = std::min(next.turn.due_at, now_);
    if (!cause.empty()) due.cause = not_settled(plan, cause);
    due.needs_a_person = needs_a_person;
  }

  void put_off(const MerchantPlan& plan, const NextSettlement& next, bool by_a_person) {
    const bool awaits_new_account = next.turn.due_at <= now_ && now_ < plan.pays_from;
    if (by_a_person && now_ >= plan.pays_from)
      hold_back(plan, {Errc::window_closed, "", say_merchant("window_opens_at", rfc3339(next.pays_at))});
    if (!next.turn.waits_for.empty())
      note_due(plan, next, next.turn.waits_for, true);
    else
      note_due(plan, next, awaits_new_account ? new_account_waits(plan).detail : next.turn.repeats);
  }

  void pay(const DraftSettlements& some) {
    const auto plan_of = [&](const NextSettlement& next) -> const MerchantPlan& {
      return *std::ranges::find(some.plans, next.draft.wallet, &MerchantPlan::wallet);
    };
    std::vector<NextSettlement> sent;
    SubmitSettlements request{standing_order(), {}};
    for (auto drafts = ask<SettlementDrafts>(settings_.reader, some, 2 * draft_time_max);
         NextSettlement & next : drafts.all) {
      if (!next.goes_now) {
        put_off(plan_of(next), next, some.by_a_person);
        continue;
      }
      request.orders.push_back({.idempotency_key = key_of(next.draft),
                                .order = payout_for(next.draft, plan_of(next)),
                                .trace_id = {},
                                .covers = std::make_shared<const MerchantSettlement>(next.draft)});
      sent.push_back(std::move(next));
    }
    if (sent.empty()) return;
    const auto results = ask<Submissions>(settings_.intake, std::move(request)).results;
    for (std::size_t i = 0; i < sent.size(); ++i) {
      const Submission& result = results.at(i);
      if (result.kind == Submission::Kind::refused) {
        hold_back(plan_of(sent[i]), result.refusal);
        note_due(plan_of(sent[i]), sent[i], result.refusal.detail, is_a_fault(result.refusal));
      }
      if (result.kind != Submission::Kind::accepted) continue;
      const PayoutId payout = done_.payouts.emplace_back(result.settlement->order.payout.id);
      for (const SettlementId dead : sent[i].draft.carries)
        ask<ActionAnswered>(settings_.intake, CancelSettlement{standing_order(), dead,
                                                               "its money is in " + payout.text(), true});
    }
  }

  const SettlerSettings& settings_;
  const Micros now_ = settings_.clock();
  MerchantsSettled done_;
  std::vector<MerchantDue> dues_;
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
