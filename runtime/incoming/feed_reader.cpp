#include "actors/blocking_asker.hpp"
#include "connectors/rail_feed.hpp"
#include "domain/settlements/kinds.hpp"
#include "runtime/incoming/incoming.hpp"
#include "security/hmac.hpp"
#include "storage/connectors/pg_feed_store.hpp"
#include "text/catalogue/house/incoming.hpp"
#include "text/json/json_text.hpp"

#include <caf/event_based_actor.hpp>

namespace settled {
struct FeedRound {};

namespace {
/// A list may show a payment late, and the rail's clock is not ours. So each reading overlaps the one before,
/// and once an hour it goes back for days.
constexpr Micros feed_overlap = 120 * one_second, long_overlap = 3 * one_day;

constexpr Micros seen_active_within = 10 * one_second;

/// Reads the feed of one connector.
class FeedReader {
 public:
  FeedReader(caf::actor_system& system, const IncomingSettings& settings)
      : system_(system), settings_(settings), store_(settings.database) {}

  /// Returns what keeps it from booking all; empty: nothing.
  std::string read_if_due(const Rail& rail, RailFeed& feed) {
    const Micros now = settings_.clock();
    if (std::abs(now - read_at_) < feed.read_every()) return trouble_;
    read_at_ = now;
    trouble_.clear();
    for (const auto work : {&FeedReader::book_received, &FeedReader::follow_recalls,
                            &FeedReader::book_returned, &FeedReader::book_given_back})
      try {
        (this->*work)(rail, feed);
      } catch (const std::exception& e) {
        trouble_ = e.what();
      }
    return trouble_;
  }

 private:
  void book_received(const Rail& rail, RailFeed& feed) {
    const bool goes_far_back = std::abs(read_at_ - went_back_at_) > one_hour;
    const auto cursor = store_.cursor_of(feed.account(), read_at_ - seen_active_within);
    const Micros since = std::max(cursor.begins_at, std::min(cursor.read_until, read_at_) -
                                                        (goes_far_back ? long_overlap : feed_overlap));
    std::vector<NewSettlement> orders;
    auto reading =
        feed.received_since(since, [this](const std::string& id) { return !booked_.contains(id); });
    trouble_ = reading.gap;
    for (RailFeed::Received& one : reading.payments) {
      one.order.payer.bank = rail.rule.banks.at(0);
      if (const auto& id = one.order.obligation_id;
          one.order.amount.minor <= 0 || id.empty() || id.size() > 64)
        trouble_ = "the payment \"" + id + "\" has no id or no amount that we can read";
      else if (is_to_be_booked(one))
        orders.push_back(incoming_order(std::move(one.order), {rail.name(), true, std::move(one.objection)}));
    }
    constexpr std::size_t portion = 200;
    for (std::size_t at = 0; at < orders.size(); at += portion)
      submit(std::span(orders).subspan(at, std::min(portion, orders.size() - at)));
    if (!trouble_.empty()) return;
    store_.read_until(feed.account(), read_at_);
    if (!goes_far_back) return;
    went_back_at_ = read_at_;
    std::erase_if(booked_, [&](const auto& one) { return one.second < since; });
    unknown_returns_.clear();
  }

  /// Not if a request of ours books it, or people have done so. May add an objection.
  bool is_to_be_booked(RailFeed::Received& one) {
    const std::string& id = one.order.obligation_id;
    const auto known = store_.collection_with(one.request.empty() ? id : one.request);
    const auto by_hand = store_.booked_by_hand(id, one.order.amount);
    const bool was_asked = known->id && !comes_unasked(known->order);
    if (by_hand == PgFeedStore::ByHand::whole ||
        (was_asked && store_.take_as_answer(known->bank_reference, id))) {
      // A request cannot be withdrawn, so its payer may have paid after we gave it up.
      if (was_asked && known->status == Status::ROLLED_BACK)
        caf::anon_send(settings_.intake, WatchEnded{{known}});
      booked_.emplace(id, read_at_);
      return false;
    }
    if (!known->id && !one.request.empty()) {
      trouble_ = id +
                 " pays a request that a restore has lost. Have that collection sent again with its key, or "
                 "else fund its wallet with this reference";
      return false;
    }
    if (was_asked) one.objection = say_incoming("request_paid_twice", known->id.text());
    if (by_hand == PgFeedStore::ByHand::otherwise) one.objection = say_incoming("funded_otherwise");
    return true;
  }

  void submit(std::span<const NewSettlement> orders) {
    const auto answer = BlockingAsker(system_).ask<Submissions>(
        settings_.intake, SubmitSettlements{std::string(runtime_client), {orders.begin(), orders.end()}});
    for (std::size_t i = 0; i < orders.size(); ++i) {
      const Refusal& refusal = answer.results.at(i).refusal;
      const std::string& id = orders[i].order.obligation_id;
      if (refusal.code == Errc::ok || refusal.code == Errc::archived)
        booked_.emplace(id, read_at_);
      else
        trouble_ = id + ": " + refusal.detail.in(Lang::en);
    }
  }

  Refusal tell(ToldFacts told) const {
    return BlockingAsker(system_)
        .ask<ActionAnswered>(settings_.intake, TellFacts{{std::move(told)}})
        .parts.at(0)
        .refusal;
  }

  void book_returned(const Rail&, RailFeed& feed) {
    for (const auto& [reference, id_at_rail, likely] : feed.returned()) {
      if (booked_.contains(reference) || unknown_returns_.contains(reference)) continue;
      const auto s = store_.payment_with(reference, likely);
      if (!s->id) unknown_returns_.insert(reference);
      if (s->id && final_status(s->status)) book_return(s, id_at_rail);
    }
  }

  void book_return(const Settlement& s, const std::string& id_at_rail) {
    if (const auto refusal = tell({s.id, {{.amount = s.order.amount.minor, .bank_id = id_at_rail}}});
        refusal.code != Errc::ok)
      tell({s.id, {}, say_incoming("return_not_booked", s.reference, refusal.detail)});
    booked_.emplace(s.reference, read_at_);
  }

  /// At the participant's portal, or before a restore. A return may be repeated, so its refund pays nothing
  /// twice.
  void book_given_back(const Rail&, RailFeed& feed) {
    for (const std::string& id : feed.given_back()) {
      const auto key = "given back " + id;
      if (id.empty() || booked_.contains(key)) continue;
      const auto s = store_.collection_with(id);
      if (!s->id || s->status != Status::COMPLETED) continue;
      if (!store_.goes_back(s)) {
        tell({s->id, {}, say_incoming("given_back_elsewhere", s->id.text())});
        if (refund(s, key).code == Errc::account_unavailable) continue;
      }
      booked_.emplace(key, read_at_);
    }
  }

  Refusal refund(const Settlement& received, const std::string& key) const {
    NewSettlement all{.idempotency_key = key, .trace_id = random_hex(16)};
    all.order.flow = Flow::repayment;
    all.order.parent = received.id;
    all.order.amount = received.order.amount;
    all.order.metadata = JsonObject{}.text(returns_member, received.bank_reference).done();
    return BlockingAsker(system_)
        .ask<Submissions>(settings_.intake, SubmitSettlements{std::string(runtime_client), {all}})
        .results.at(0)
        .refusal;
  }

  void follow_recalls(const Rail& rail, RailFeed& feed) {
    for (const auto& [action, payment, code, is_sent] : store_.open_recalls(rail.name())) {
      // The answer to our request may have been lost.
      auto state = feed.recall_of(payment);
      if (!is_sent && (!state.is_asked || !state.refusal.empty())) state = feed.recall(payment, code);
      if (!state.refusal.empty())
        tell({payment->id, {}, say_incoming("recall_is_refused", payment->reference, state.refusal)});
      // The list of returns may no longer have the payment.
      if (state.has_come_back) book_return(payment, payment->bank_reference);
      if (!is_sent || state.is_answered) store_.note_recall(action, state.is_answered);
    }
  }

  caf::actor_system& system_;
  const IncomingSettings settings_;
  PgFeedStore store_;
  Micros read_at_ = 0, went_back_at_ = 0;
  std::string trouble_;
  std::map<std::string, Micros> booked_;
  std::set<std::string> unknown_returns_;  // a restore has lost their payments
};

caf::behavior feed_reader(caf::event_based_actor* self, const IncomingSettings& settings) {
  self->send(self, FeedRound{});
  return {
      [self, settings, readers = std::make_shared<std::map<std::string, FeedReader>>()](const FeedRound&) {
        std::vector<Concern> concerns;
        for (const RailPtr& rail : settings.rails->running()) {
          // A test system has no money of ours.
          if (!rail->connector || rail->removed || rail->config.status == ConnectorStatus::testing) continue;
          for (auto& [provider, why] : rail->connector->closed_providers())
            concerns.push_back({ConcernKind::connector, rail->name() + ' ' + provider, std::move(why)});
          if (!rail->connector->feed()) continue;
          FeedReader& reader = readers->try_emplace(rail->name(), self->system(), settings).first->second;
          if (const auto why = reader.read_if_due(*rail, *rail->connector->feed()); !why.empty())
            concerns.push_back({ConcernKind::connector, rail->name() + " feed",
                                say_incoming("feed_fails", rail->name(), why)});
        }
        settings.on_concerns(std::move(concerns));
        self->delayed_send(self, std::chrono::milliseconds(500), FeedRound{});
      }};
}
}  // namespace

caf::actor spawn_feed_reader(caf::actor_system& system, const IncomingSettings& settings) {
  return system.spawn<caf::detached>(feed_reader, settings);
}

}  // namespace settled
