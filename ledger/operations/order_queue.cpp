#include "ledger/operations/order_queue.hpp"

#include "domain/payouts/payout.hpp"
#include "domain/settlements/allowed.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/checks/account_checks.hpp"
#include "ledger/settlement_events.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/recovery.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/catalogue/risk.hpp"
#include "text/catalogue/tries.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <unordered_map>

namespace settled {
namespace {
const ReleaseWaiting::Gate* gate_of(const WindowGates& gates, const SettlementOrder& order) {
  if (!has_window(order)) return nullptr;
  const auto at = std::ranges::find_if(gates, [&](const auto& gate) {
    return gate.currency == order.amount.currency && gate.method == order.method;
  });
  return at == gates.end() ? nullptr : &*at;
}

void take_times_of(const ReleaseWaiting::Gate* gate, Settlement& s) {
  if (!gate) return;
  s.next_cut_off = gate->next_cut_off;
  s.value_date = gate->value_date;
  if (!gate->open) s.release_at = gate->opens_at;
}

/// How many payments each bank can take now.
class Rooms {
 public:
  explicit Rooms(const ReleaseWaiting& request) {
    for (const auto& room : request.rooms) left_.emplace(room.connector, room.payments);
  }
  /// A connector without a limit always has room.
  bool full(const std::string& connector) const {
    const auto at = left_.find(connector);
    return at != left_.end() && at->second <= 0;
  }
  void take(const std::string& connector) {
    if (const auto at = left_.find(connector); at != left_.end()) at->second -= 1;
  }

 private:
  std::unordered_map<std::string, std::int64_t> left_;
};
}  // namespace

Released OrderQueue::release_waiting(const ReleaseWaiting& request, LedgerBatch& batch) {
  Released out;
  const Micros now = settings_.clock();
  const bool recovering = settings_.recovering();
  const Recovery& recovery = checks_.recovery;
  if (recovery.known.was_restored) end_reviews_after_restore(batch);
  AwaitedAccounts awaited;  // by orders that have had their turn in this call
  std::erase_if(netted_until_,
                [now](const auto& one) { return one.second < now || one.second > now + one_second; });
  Rooms rooms(request);
  const auto is_full = [&](const Settlement& s) {
    return rooms.full(s.connector) ||
           (from_treasury(s.order) && open_.slices().is_full(s, settings_.terms_of(s.connector)->payouts));
  };
  for (const SettlementId id : open_.waiting().in_turn()) {
    const SettlementPtr& waits = open_.at(id);
    // Most orders end here. So the row is copied only afterwards.
    if (waits->release_at > now) continue;
    const auto* gate = gate_of(request.gates, waits->order);
    if (waits->waiting == Waiting::bank && (!gate || gate->open) && is_full(waits) && !recovering) {
      out.bank_is_full = true;
      continue;
    }
    // A paused connector lets none of its orders expire.
    if (waits->waiting == Waiting::liquidity && waits->next_cut_off != 0 && now >= waits->next_cut_off &&
        !connector_hold(records_.records(), waits->connector).held() && !recovery.may_be_paid(waits)) {
      out.ended.push_back(steps_.fail_waiting(
          waits,
          {Errc::insufficient_funds, "", say_order("not_funded_in_time", clock_time(waits->next_cut_off))},
          batch));
      continue;
    }
    // It stays behind an earlier order of its payer. The other checks come when it has its turn.
    if (waits->waiting == Waiting::liquidity && waits->queue_if_short && waits->stopped == Stop::no &&
        among_banks(waits->order) && gate && gate->open &&
        (netted_until_.contains(gate->currency) ||
         awaited.contains(waits->debit_account, waits->order.priority))) {
      awaited.add(id, waits->order.priority, waits->debit_account);
      continue;
    }
    Settlement s = waits;
    take_times_of(gate, s);
    auto checked = check_turn(s, gate, is_full(s), awaited);
    if (checked.effect == CheckEffect::no) {
      rooms.take(s.connector);
      const bool is_only_matched = recovering && recovery.is_only_matched(s);
      auto row = release(std::move(s), now, batch);
      if (is_only_matched) row = steps_.stop(row, Stop::restored, batch);
      (final_status(row->status) ? out.ended : out.started).push_back(row);
    } else if (checked.effect != CheckEffect::stop) {
      out.bank_is_full = out.bank_is_full || checked.found.front().reason.kind == ReasonKind::bank_busy;
      if (checked.lacks_funds) awaited.add(s.id, s.order.priority, checked.lacks_funds->id);
      wait_on(std::move(s), checked, batch);
    } else if (!recovering) {
      out.ended.push_back(steps_.fail_waiting(s, checked.refusal(), batch));
    }
  }
  open_.awaited() = std::move(awaited);
  if (!recovering) end_undecided(out, batch);
  out.still_waiting = static_cast<std::int64_t>(open_.waiting().size());
  return out;
}

OrderCheck OrderQueue::check_turn(const Settlement& s, const ReleaseWaiting::Gate* gate, bool bank_is_full,
                                  const AwaitedAccounts& awaited) const {
  FoundReasons known;
  if (gate && !gate->open) known.push_back(closed_window(s.order, gate->reason));
  if (bank_is_full && !on_us(core_, s))
    known.push_back(
        found_reason(ReasonKind::bank_busy, s.connector, say_order("waits_for_room", s.connector)));
  auto checked = apply_checks(
      checks_, {.moment = CheckMoment::turn, .s = s, .known = std::move(known), .awaited = &awaited});
  // An order that a statement shows as paid must not fail as unpaid, because its client would order it again.
  if (checked.effect == CheckEffect::stop &&
      checked.found.front().reason.kind != ReasonKind::paid_before_restore && !settings_.recovering() &&
      checks_.recovery.may_be_paid(s)) {
    checked.effect = CheckEffect::review;
    checked.lacks_funds = nullptr;
    checked.found = {found_reason(ReasonKind::maybe_paid_before_restore, "",
                                  and_also(checked.refusal().detail, say_try("a_bank_shows_it")))};
  }
  return checked;
}

Result<SettlementPtr> OrderQueue::pay_now(SettlementId id, LedgerBatch& batch) {
  const SettlementPtr* found = open_.find(id);
  if (!found || (*found)->status != Status::PENDING || (*found)->stopped != Stop::no || !on_us(core_, *found))
    return Refusal{Errc::illegal_transition, "", say_recovery("waits_for_its_review", id.text())};
  if (auto refusal = closed_while_waiting(core_, *found)) return std::move(*refusal);
  if (auto refusal = steps_.cannot_pay_inside(*found)) return std::move(*refusal);

  // From here on it cannot fail.
  auto paid = release(*found, settings_.clock(), batch);
  steps_.end_doubt(paid, batch);
  return paid;
}

SettlementPtr OrderQueue::release(Settlement s, Micros now, LedgerBatch& batch) {
  const Waiting waited_for = s.waiting;
  steps_.lock_and_send(s, now, batch);
  if (!needs_approval(s.order)) checks_.risk.count_at_its_turn(s);
  core_.event(batch, now, event_kind(s.status), s.id.uuid, released_payload(s, waited_for));
  SettlementPtr row(std::move(s));
  open_.forget_waiting(row);
  if (!final_status(row->status)) open_.keep(row);
  batch.change_again(row, Status::PENDING);
  return row;
}

void OrderQueue::wait_on(Settlement s, const OrderCheck& checked, LedgerBatch& batch) {
  // A sentence may change with every entry, such as the sum that an account lacks. That is not worth a row.
  if (checked.effect == CheckEffect::wait && s.release_at == open_.at(s.id)->release_at &&
      std::ranges::equal(s.reasons, checked.found, {}, {}, &FoundReason::reason))
    return;
  keep_back(s, checked);
  if (checked.effect == CheckEffect::review)
    core_.event(batch, settings_.clock(), event_kind(s.status), s.id.uuid, review_payload(s));
  else
    core_.event(batch, settings_.clock(), "settlement.waiting", s.id.uuid, waiting_payload(s));
  const SettlementPtr row(std::move(s));
  batch.change_again(row, Status::PENDING);
  open_.keep(row);
}

Released OrderQueue::plan_waiting(const ReleaseWaiting& request, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const auto& under_review = open_.waiting().under_review();
  std::vector<SettlementId> waiting(under_review.begin(), under_review.end());
  for (const SettlementId id : open_.waiting().in_turn()) waiting.push_back(id);
  // There may be one for each settlement date. To walk through all of them for each order would take too
  // long.
  using Kind = std::tuple<Currency, Method, std::string_view>;
  std::map<Kind, const ReleaseWaiting::Gate*> gates;
  for (const auto& one : request.gates)
    gates.emplace(Kind{one.currency, one.method, one.settlement_date}, &one);
  for (const SettlementId id : waiting) {
    Settlement s = open_.at(id);
    if (!has_window(s.order)) continue;
    if (s.release_at <= now) continue;  // release_waiting tries it each time, with the windows of that moment
    const auto at = gates.find(Kind{s.order.amount.currency, s.order.method, s.order.settlement_date});
    if (at == gates.end()) continue;
    const auto* gate = at->second;
    const auto release_at = gate->open ? now : gate->opens_at;
    const bool has_own_end = review_outlasts_window(s.order) && s.waiting == Waiting::compliance;
    const auto cut_off = has_own_end ? s.next_cut_off : gate->next_cut_off;
    if (release_at == s.release_at && cut_off == s.next_cut_off && gate->value_date == s.value_date) continue;
    s.release_at = release_at;
    s.next_cut_off = cut_off;
    s.value_date = gate->value_date;
    if (s.waiting == Waiting::window)
      set_reasons(s, {closed_window(s.order, gate->open ? say_order("windows_changed")
                                                        : say_order("windows_changed_why", gate->reason))});
    core_.event(batch, now, "settlement.waiting", s.id.uuid, waiting_payload(s));
    const auto status = s.status;
    const SettlementPtr row(std::move(s));
    batch.change_again(row, status);
    open_.keep(row);
  }
  return {.started = {}, .ended = {}, .still_waiting = static_cast<std::int64_t>(waiting.size())};
}

void OrderQueue::end_reviews_after_restore(LedgerBatch& batch) {
  std::vector<Settlement> free;
  for (const SettlementId id : open_.waiting().under_review())
    if (const Settlement& s = open_.at(id); checks_.recovery.has_waited_enough(s)) free.push_back(s);
  std::ranges::sort(free, {}, &Settlement::id);
  for (Settlement& s : free) end_review(std::move(s), batch);
}

void OrderQueue::end_review(Settlement s, LedgerBatch& batch) {
  s.status = next(s.status, Event::postpone).value();
  set_reasons(s, {found_reason(ReasonKind::next_turn, "", say_try("statements_have_come"))});
  core_.event(batch, settings_.clock(), event_kind(s.status), s.id.uuid, waiting_payload(s));
  const SettlementPtr row(std::move(s));
  batch.change_again(row, Status::VALIDATING);
  open_.keep(row);
}

ActionAnswered OrderQueue::dismiss(const CancelSettlement& request, const SettlementPtr& dead,
                                   LedgerBatch& batch) {
  if (dead->stopped == Stop::dismissed) return {.settlement = dead};
  if (auto refusal = cannot_dismiss(dead)) return {.settlement = dead, .refusal = std::move(*refusal)};

  // From here on it cannot fail.
  core_.event(batch, settings_.clock(), "settlement.dismissed", dead->id.uuid,
              JsonObject{}.text("reason", request.reason).done());
  return {.settlement = steps_.stop(dead, Stop::dismissed, batch)};
}

void OrderQueue::end_undecided(Released& released, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  std::vector<SettlementPtr> late;
  for (const SettlementId id : open_.waiting().under_review())
    if (const SettlementPtr& s = open_.at(id); expiry_of(s) != 0 && expiry_of(s) <= now) late.push_back(s);
  std::sort(late.begin(), late.end(), [](const auto& a, const auto& b) { return a->id < b->id; });
  for (const SettlementPtr& s : late)
    released.ended.push_back(steps_.fail_waiting(
        s, {Errc::expired, "", say_risk("risk_undecided", rfc3339(s->next_cut_off))}, batch));
}

ActionAnswered OrderQueue::cancel(const CancelSettlement& request, LedgerBatch& batch) {
  const SettlementPtr* found = open_.find(request.id);
  if (!found)
    return {.refusal = {Errc::already_resolved, input::subject,
                        say_decision("settlement_ended", request.id.text())}};
  const SettlementPtr s = *found;
  auto blind = steps_.ends_blindly();
  // Only a statement or its rail can say that it is unpaid. Meanwhile a stopped file's row must not leave.
  if (request.with_its_file && blind && !cannot_cancel(s)) steps_.stop(s, Stop::recalled, batch);
  if (blind) return {.settlement = s, .refusal = std::move(*blind)};
  if (auto refusal = cannot_cancel(s)) return {.settlement = s, .refusal = std::move(*refusal)};

  // From here on it cannot fail.
  const auto why = say_order("cancelled_by", request.caller.client, request.reason);
  if (holds_nothing(s->status))
    return {.settlement = steps_.fail_waiting(s, {Errc::cancelled, "", why}, batch)};
  auto ended = steps_.advance({.id = s->id,
                               .path = {Event::cancel},
                               .failure_code = std::string(to_string(Errc::cancelled)),
                               .failure_detail = why},
                              batch);
  return {.settlement = std::move(ended.value().settlement)};
}
}  // namespace settled
