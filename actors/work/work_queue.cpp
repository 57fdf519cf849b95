#include "actors/work/work_queue.hpp"

#include "actors/blocking_asker.hpp"
#include "domain/work/items.hpp"
#include "text/catalogue/house/work.hpp"

#include <set>

namespace settled {
namespace {
constexpr std::chrono::seconds database_patience{3}, source_patience{2};

WorkItem item_of_match(const PartyHit& one) {
  return {.kind = WorkKind::match,
          .id = one.id,
          .topic = one.hit.list,
          .title = say_work("work_match", one.name.text, one.name.party, one.hit.listed_name),
          .detail = say_work("work_match_detail", one.hit.list, one.hit.score, one.hit.reason),
          .subject = one.wallet ? one.wallet.text() : "",
          .page = "screening"};
}

WorkFound matches_of_wallets(const ListLoaderActor& lists, BlockingAsker& asker) {
  WorkFound found;
  std::set<std::string> ids;  // A party can have a wallet in each currency.
  for (const PartyHit& one : asker.ask<HitsFound>(lists, ReadWalletHits{}, source_patience).hits)
    // A freeze is the decision that a match is true.
    if (!one.clearing_waits && !one.frozen && ids.insert(one.id).second)
      found.items.push_back(item_of_match(one));
  return found;
}

WorkFound alerts_of(const ConcernsActor& concerns, BlockingAsker& asker) {
  // It waits 3 s for the database itself, and has an alert for that.
  constexpr std::chrono::seconds patience{4};
  WorkFound found;
  for (const Concern& one : asker.ask<ConcernList>(concerns, ReadConcerns{}, patience).all)
    if (auto item = item_of_alert(one)) found.items.push_back(std::move(*item));
  return found;
}

WorkFound gather_work(const ReadWork& question, const WorkQueueSources& sources, BlockingAsker& asker) {
  WorkFound all;
  const auto add = [&](const auto& source) {
    try {
      WorkFound some = source();
      all.is_whole = all.is_whole && some.is_whole;
      if (all.items.empty()) all.items.swap(some.items);
      std::ranges::move(some.items, std::back_inserter(all.items));
    } catch (const std::runtime_error&) {
      all.is_whole = false;
    }
  };
  add([&] { return asker.ask<WorkFound>(sources.reader, question, database_patience); });
  if (!question.participant.empty()) {
    add([&] { return own_approvals_of(question.participant, sources.ledger, asker); });
    return all;
  }
  add([&] { return matches_of_wallets(sources.lists, asker); });
  add([&] { return alerts_of(sources.concerns, asker); });
  return all;
}
}  // namespace

WorkFound own_approvals_of(const std::string& participant, const LedgerActor& ledger, BlockingAsker& asker) {
  constexpr int read_max = 2'000;
  auto waiting =
      asker.ask<OwnApprovals>(ledger, ReadOwnApprovals{participant, {}, read_max}, source_patience);
  WorkFound found{.is_whole = !waiting.next};
  for (auto& [settlement, action, words] : waiting.all) {
    const SettlementOrder& order = settlement->order;
    const Party& payee = order.payee;
    WorkItem& item = found.items.emplace_back(item_of_action(action, {}, false));
    item.id = settlement->id.text();
    item.topic = "payment";
    item.title = say_work("work_own_payment", !payee.name.empty() ? payee.name
                                              : payee.phone       ? payee.phone.text()
                                                                  : payee.bank);
    item.detail = verbatim(order.purpose);
    item.sums = sum_of({order.payout.id ? order.payout.amount : order.amount.minor, order.amount.currency});
    item.page = "team";
    item.seen_with = Scope::open;
    item.request.reason.clear();
    item.request.batch.reset();
    item.request.words = std::move(words);
  }
  return found;
}

WorkQueueActor::behavior_type work_queue(WorkQueueActor::pointer self, const WorkQueueSources& sources) {
  return {[=](const ReadWork& question) {
    BlockingAsker asker(self->system());
    return gather_work(question, sources, asker);
  }};
}

}  // namespace settled
