// Orders that wait without a hold: for their settlement window, for funds, for room at their bank, or for a
// decision of two people.
#include "domain/settlements/kinds.hpp"
#include "ledger/ledger_book.hpp"
#include "ledger/settlement_events.hpp"
#include "text/catalogue/general.hpp"
#include "text/time.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>

namespace settled {
namespace {
const ReleaseWaiting::Gate* gate_of(const ReleaseWaiting& request, const SettlementOrder& order) {
  if (!has_window(order)) return nullptr;
  const auto at = std::find_if(request.gates.begin(), request.gates.end(), [&](const auto& gate) {
    return gate.currency == order.amount.currency && gate.method == order.method;
  });
  return at == request.gates.end() ? nullptr : &*at;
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

std::int64_t LedgerBook::spendable(const AccountRow& account, const Settlement& s) const {
  const SettlementOrder& order = s.order;
  // Money that goes back is what the others leave untouched.
  if (account.kind != AccountKind::nostro || order.kind == OrderKind::reversal) return available(account);
  const auto free = available(account) - transit_.kept_from(account.id, s.id);
  if (order.kind != OrderKind::payout || order.owner.empty() || order.job) return free;
  return shares_.left(order.owner, account.id, free, settings_.operator_share_percent,
                      core_.owned_by_others(order.owner, account.currency), settings_.clock());
}

void LedgerBook::count_share(const Settlement& s, int sign) {
  if (s.order.owner.empty() || !at_operators(s.order)) return;
  shares_.use(s.order.owner, needs_approval(s.order) ? s.debit_account : s.credit_account,
              sign * s.order.amount.minor, settings_.clock());
}

const AccountRow* LedgerBook::short_account(const Settlement& s) const {
  for (const Posting& posting : core_.lowering(s))
    if (const AccountRow& a = accounts().at(posting.account); spendable(a, s) < size_of(posting)) return &a;
  return nullptr;
}

const AccountRow* LedgerBook::account_to_wait_for(const Settlement& s, const AwaitedAccounts& awaited) const {
  if (const AccountRow* lacking = short_account(s)) return lacking;
  if (!s.queue_if_short || awaited.empty()) return nullptr;
  for (const Posting& posting : core_.lowering(s))
    if (awaited.contains(posting.account, s.order.priority)) return &accounts().at(posting.account);
  return nullptr;
}

Text LedgerBook::why_to_wait_for(const AccountRow& account, const Settlement& s) const {
  return short_account(s) == &account ? insufficient(account, s).detail : say("waits_behind_others");
}

std::optional<Refusal> LedgerBook::barred(const Settlement& s) const {
  for (const AccountId id : {s.debit_account, s.credit_account})
    if (const AccountRow& a = accounts().at(id); a.status != AccountStatus::open)
      return Refusal{Errc::account_closed, id == s.debit_account ? "/from_bank" : "/to_bank",
                     say("closed_while_waiting", id.text(), a.holder_name())};
  return std::nullopt;
}

Released LedgerBook::release_waiting(const ReleaseWaiting& request, LedgerBatch& batch) {
  Released out;
  const Micros now = settings_.clock();
  const bool quarantined = settings_.quarantined();
  AwaitedAccounts awaited;  // by orders that have had their turn in this call
  Rooms rooms(request);
  for (const SettlementId id : waiting_.in_turn()) {
    const SettlementPtr& waits = open_.at(id);
    // Most orders end here. So the row is copied only afterwards.
    if (waits->release_at > now) continue;
    const auto* gate = gate_of(request, waits->order);
    if (waits->waiting == Waiting::bank && (!gate || gate->open) && rooms.full(waits->connector)) {
      out.bank_is_full = true;
      continue;
    }
    if (quarantined && on_us(waits)) continue;
    if (!quarantined && waits->waiting == Waiting::liquidity && waits->next_cut_off != 0 &&
        now >= waits->next_cut_off && !held(waits->connector)) {
      out.ended.push_back(fail_waiting(
          waits, {Errc::insufficient_funds, "", say("not_funded_in_time", clock_time(waits->next_cut_off))},
          batch));
      continue;
    }
    Settlement s = waits;
    if (gate) {
      s.next_cut_off = gate->next_cut_off;
      s.value_date = gate->value_date;
      if (!gate->open) s.release_at = gate->opens_at;
    }
    Turn turn = turn_of(s, gate, rooms.full(s.connector), awaited);
    switch (turn.next) {
      case Turn::Next::go: {
        rooms.take(s.connector);
        const auto row = release(std::move(s), now, batch);
        (final_status(row->status) ? out.ended : out.started).push_back(row);
        break;
      }
      case Turn::Next::wait:
        out.bank_is_full = out.bank_is_full || turn.waiting == Waiting::bank;
        if (turn.lacks) awaited.add(s.id, s.order.priority, turn.lacks->id);
        wait_on(std::move(s), turn, now, batch);
        break;
      case Turn::Next::review:
        hold_for_review(std::move(s), turn.why, batch);
        break;
      case Turn::Next::fail:
        // In quarantine the ledger may be older than what the banks have seen. Then only a bank's answer ends
        // an order.
        if (!quarantined) out.ended.push_back(fail_waiting(s, turn.refusal, batch));
        break;
    }
  }
  awaited_ = std::move(awaited);
  if (!quarantined) end_undecided(out, batch);
  out.still_waiting = static_cast<std::int64_t>(waiting_.size());
  return out;
}

LedgerBook::Turn LedgerBook::turn_of(const Settlement& s, const ReleaseWaiting::Gate* gate, bool bank_is_full,
                                     const AwaitedAccounts& awaited) {
  using Next = Turn::Next;
  if (gate && !gate->open) return {.next = Next::wait, .waiting = Waiting::window, .why = gate->reason};
  if (auto refusal = barred(s)) return {.next = Next::fail, .refusal = std::move(*refusal)};
  // Only money that goes back waits without a connector. The next reversal looks for one again.
  if (s.connector.empty()) return {.next = Next::fail, .refusal = no_connector(s.order)};
  // A suspension may end, so the order does not. It holds nothing, and no other order waits behind it.
  if (auto refusal = suspended_party(s))
    return {.next = Next::wait, .waiting = Waiting::window, .why = std::move(refusal->detail)};
  if (const AccountRow* account = account_to_wait_for(s, awaited)) {
    if (!s.queue_if_short) return {.next = Next::fail, .refusal = insufficient(*account, s)};
    return {.next = Next::wait,
            .waiting = Waiting::liquidity,
            .why = why_to_wait_for(*account, s),
            .lacks = account};
  }
  // The list of blocked parties may have changed while the order waited.
  if (!passed_.contains(s.id))
    if (auto why = held_because(s); !why.empty()) return {.next = Next::review, .why = std::move(why)};
  if (auto refusal = on_us(s) ? cannot_receive(s) : std::nullopt)
    return {.next = Next::fail, .refusal = std::move(*refusal)};
  if (bank_is_full && !on_us(s))
    return {.next = Next::wait, .waiting = Waiting::bank, .why = say("waits_for_room", s.connector)};
  return {.next = Next::go};
}

SettlementPtr LedgerBook::release(Settlement s, Micros now, LedgerBatch& batch) {
  const Waiting waited_for = s.waiting;
  lock_and_send(s, now, batch);
  if (!needs_approval(s.order)) risk_.agreed(s);
  core_.event(batch, now, event_kind(s.status), s.id.uuid, released_payload(s, waited_for));
  SettlementPtr row(std::move(s));
  forget_waiting(row);
  if (!final_status(row->status)) keep_open(row);
  batch.change_again(row, Status::PENDING);
  return row;
}

void LedgerBook::wait_on(Settlement s, const Turn& turn, Micros now, LedgerBatch& batch) {
  // How much an account lacks changes with every entry. That alone is not worth a row.
  const bool same_reason = s.waiting == turn.waiting &&
                           (turn.waiting == Waiting::liquidity || turn.why.in(Lang::en) == s.waiting_detail);
  if (same_reason && s.release_at == open_.at(s.id)->release_at) return;
  s.waiting = turn.waiting;
  set_waiting_detail(s, turn.why);
  core_.event(batch, now, "settlement.waiting", s.id.uuid, waiting_payload(s));
  const SettlementPtr row(std::move(s));
  batch.change_again(row, Status::PENDING);
  keep_open(row);
}

void LedgerBook::hold_for_review(Settlement s, const Text& why, LedgerBatch& batch) {
  s.status = *next(s.status, Event::validate);
  s.waiting = Waiting::compliance;
  set_waiting_detail(s, why);
  core_.event(batch, settings_.clock(), event_kind(s.status), s.id.uuid, review_payload(s));
  const SettlementPtr row(std::move(s));
  batch.change_again(row, Status::PENDING);
  keep_open(row);
}

Released LedgerBook::plan_waiting(const ReleaseWaiting& request, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const auto& under_review = waiting_.under_review();
  std::vector<SettlementId> waiting(under_review.begin(), under_review.end());
  for (const SettlementId id : waiting_.in_turn()) waiting.push_back(id);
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
    if (release_at == s.release_at && gate->next_cut_off == s.next_cut_off &&
        gate->value_date == s.value_date)
      continue;
    s.release_at = release_at;
    s.next_cut_off = gate->next_cut_off;
    s.value_date = gate->value_date;
    if (s.waiting == Waiting::window)
      set_waiting_detail(s, gate->open ? say("windows_changed") : say("windows_changed_why", gate->reason));
    core_.event(batch, now, "settlement.waiting", s.id.uuid, waiting_payload(s));
    const auto status = s.status;
    const SettlementPtr row(std::move(s));
    batch.change_again(row, status);
    keep_open(row);
  }
  return {.started = {}, .ended = {}, .still_waiting = static_cast<std::int64_t>(waiting.size())};
}

void LedgerBook::forget_waiting(const Settlement& s) {
  waiting_.remove(s);
  awaited_.remove(s.id);
  passed_.erase(s.id);
  drop_open(s.id);
}

SettlementPtr LedgerBook::fail_waiting(const Settlement& waiting, const Refusal& refusal,
                                       LedgerBatch& batch) {
  auto row = end_waiting(waiting, refusal, batch);
  open_successor(row, batch);
  return row;
}

SettlementPtr LedgerBook::end_waiting(const Settlement& waiting, const Refusal& refusal, LedgerBatch& batch) {
  Settlement s = waiting;
  ensure(next(s.status, Event::refuse).has_value(), "only what holds nothing is refused");
  const Status from = s.status;  // `waiting` may be the row that forget_waiting removes
  record_failed(s, refusal);
  core_.event(batch, s.finalized_at, event_kind(s.status), s.id.uuid, failed_payload(s));
  SettlementPtr row(std::move(s));
  batch.change_again(row, from);
  forget_waiting(row);
  end_doubt(row, batch);
  return row;
}

std::optional<Refusal> LedgerBook::ends_blindly() const {
  if (!settings_.quarantined()) return std::nullopt;
  return Refusal{Errc::illegal_transition, "", say("no_cancel_in_quarantine"), say("after_quarantine")};
}

ActionAnswered LedgerBook::cancel(const CancelSettlement& request, LedgerBatch& batch) {
  const SettlementPtr* found = in_flight(request.id);
  if (!found)
    return {.refusal = {Errc::already_resolved, "path:id", say("settlement_ended", request.id.text())}};
  const SettlementPtr s = *found;
  if (auto refusal = ends_blindly()) return {.settlement = s, .refusal = std::move(*refusal)};
  if (s->order.kind == OrderKind::reversal)
    return {.settlement = s,
            .refusal = {Errc::illegal_transition, "path:id", say("reversal_stays", request.id.text()),
                        say("order_of_a_client")}};
  // In FUNDS_LOCKED each send has provably paid nothing.
  const bool never_left = s->accepted_at == 0 && next(s->status, Event::cancel);
  if (!holds_nothing(s->status) && !never_left)
    return {.settlement = s,
            .refusal = {Errc::illegal_transition, "path:id",
                        s->status == Status::FUNDS_LOCKED
                            ? say("cancel_locked", request.id.text())
                            : say("cancel_sent", request.id.text(), to_string(s->status)),
                        say("cancellable")}};

  // From here on it cannot fail.
  const auto why = say("cancelled_by", request.caller.client, request.reason);
  if (holds_nothing(s->status)) return {.settlement = fail_waiting(s, {Errc::cancelled, "", why}, batch)};
  auto ended = advance({.id = s->id,
                        .path = {Event::cancel},
                        .failure_code = std::string(to_string(Errc::cancelled)),
                        .failure_detail = why},
                       batch);
  return {.settlement = std::move(ended->settlement)};
}
}  // namespace settled
