#include "actors/treasurer.hpp"

#include "actors/blocking_asker.hpp"
#include "domain/books/own_account.hpp"
#include "text/catalogue/house/books.hpp"

#include <caf/send.hpp>
#include <caf/typed_event_based_actor.hpp>

namespace settled {
namespace {
class TreasuryRound : BlockingAsker {
 public:
  TreasuryRound(caf::actor_system& system, const TreasurerSettings& settings)
      : BlockingAsker(system), settings_(settings) {}

  HistoryDone run() {
    const auto under_way = ask<UnderWay>(settings_.ledger, FollowOwnTransfers{});
    for (const OwnTransfer& transfer : under_way.transfers) follow(transfer);
    for (const FalseArrival& one : under_way.spent)
      trouble_ = and_also(trouble_, say_books("arrival_is_spent", one.transfer.text(), one.account.text()));
    if (records_->names(own_account_type.name).empty() && !last_closing(*records_))
      return {trouble_.empty(), and_also(trouble_, say_books("job_proofs", 0))};

    const auto facts = ask<LiquidityFound>(settings_.reader, ReadLiquidity{now_});
    outlooks_ = foresee_all(facts, ask<SessionsFound>(settings_.intake, sessions_for(facts)), now_);
    for (const LiquidityOutlook& outlook : outlooks_) {
      const OwnAccount own = own_account_at(*records_, outlook.account.id, now_);
      if (own.safeguarding) ask_for_balance(outlook.account);
      if (own.refill_from && outlook.refill > 0 && !awaiting_.contains(outlook.account.id))
        propose_refill(outlook, own.refill_from);
    }
    const auto proofs = ask<HistoryDone>(settings_.bookkeeper, KeepProofs{});
    return {proofs.ok && trouble_.empty(), and_also(trouble_, proofs.result)};
  }

 private:
  void follow(const OwnTransfer& transfer) {
    const Settlement& s = transfer.settlement;
    // Its lines may have come before the word of the bank that pays.
    if (transfer.awaits_arrival() && now_ - s.finalized_at < one_hour)
      for (const AccountId account : {transfer.from(), transfer.to()})
        caf::anon_send(settings_.reconciler, Reconcile{.account = account});
    const bool is_outdated = transfer.terms.needed_by != 0 && s.waiting == Waiting::compliance &&
                             (now_ - s.created_at > one_day || last_arrival(transfer.to()) > s.created_at);
    if (is_outdated)
      ask<ActionAnswered>(settings_.intake,
                          CancelSettlement{std::string(runtime_client), s.id, "its forecast is out of date"});
    else
      awaiting_.insert(transfer.to());
  }

  Micros last_arrival(AccountId account) {
    Micros last = 0;
    for (const OwnTransfer& one :
         ask<OwnTransferPage>(settings_.bookkeeper, ListOwnTransfers{.account = account}).items)
      if (one.to() == account) last = std::max(last, one.arrived_at);
    return last;
  }

  void ask_for_balance(const Account& account) {
    const auto is_there = [&](const LiquidityOutlook& one) {
      return one.account.bank == account.bank && one.account.currency == account.currency;
    };
    const auto source = settings_.balance_source(account.bank);
    // Its answer does not say which of several accounts it is about.
    if (!source || std::ranges::count_if(outlooks_, is_there) > 1) return;
    if (auto said = source->balance(account.bank, account.currency))
      ask<HistoryDone>(settings_.bookkeeper, KeepBalance{account.id, said->minor, std::move(said->answer)});
    else if (said.refusal().code != Errc::currency_mismatch)  // then only a statement can show this account
      trouble_ = and_also(trouble_, said.refusal().detail);
  }

  /// People or a bank have said no to one within the last hours.
  bool was_turned_down(AccountId account) {
    const auto page = ask<OwnTransferPage>(settings_.bookkeeper, ListOwnTransfers{.account = account});
    const Micros since = std::max(now_ - 4 * one_hour, last_arrival(account));
    return std::ranges::any_of(page.items, [&](const OwnTransfer& one) {
      return one.to() == account && one.terms.needed_by != 0 && one.committed() == 0 &&
             one.settlement->created_at > since;
    });
  }

  void propose_refill(const LiquidityOutlook& outlook, AccountId from) {
    const Account& to = outlook.account;
    if (was_turned_down(to.id)) return;
    const auto source =
        std::ranges::find(outlooks_, from, [](const LiquidityOutlook& one) { return one.account.id; });
    const auto free = source == outlooks_.end() ? 0 : available(source->account) - source->queued;
    SettlementOrder order = own_transfer_order(
        from, to.id, {free > 0 ? std::min(free, outlook.refill) : outlook.refill, to.currency});
    order.own = {OwnType::refill, outlook.refill_by};
    order.allow_repeat = true;
    const NewSettlement refill{.idempotency_key = "refill " + to.id.text() + ' ' + rfc3339(now_),
                               .order = std::move(order),
                               .trace_id = {}};
    const auto result =
        ask<Submissions>(settings_.intake, SubmitSettlements{std::string(runtime_client), {refill}})
            .results.at(0);
    if (result.kind == Submission::Kind::refused)
      trouble_ = and_also(trouble_, say_books("no_refill", to.id.text(), result.refusal.detail));
  }

  const TreasurerSettings& settings_;

  const std::shared_ptr<const Records> records_ = settings_.records();
  const Micros now_ = settings_.clock();
  std::vector<LiquidityOutlook> outlooks_;
  std::set<AccountId> awaiting_;  // a transfer to them is under way
  Text trouble_;
};
}  // namespace

TreasurerActor::behavior_type treasurer(TreasurerActor::pointer self, const TreasurerSettings& settings) {
  return {[self, settings](const LookAfterTreasury&) -> caf::result<HistoryDone> {
    try {
      return TreasuryRound(self->system(), settings).run();
    } catch (const std::exception& e) {
      return caf::make_error(caf::sec::runtime_error, e.what());
    }
  }};
}
}  // namespace settled
