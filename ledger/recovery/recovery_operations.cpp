#include "ledger/recovery/recovery_operations.hpp"

#include "domain/compliance/compliance_records.hpp"
#include "domain/records/decisions.hpp"
#include "domain/settlements/kinds.hpp"
#include "security/digest.hpp"
#include "text/catalogue/house/recovery.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <algorithm>

namespace settled {
namespace {
Refusal not_yet(Text why) { return {Errc::illegal_transition, "", std::move(why)}; }

/// The order that a kept transfer or refund had, as far as the data folder knows it.
SettlementOrder order_of_kept(const LostPayment& lost, PhoneNumber payer, PhoneNumber payee) {
  const SeenPayment& kept = lost.seen;
  SettlementOrder order;
  order.amount = kept.amount;
  order.flow = Flow::transfer;
  order.payee.phone = payee;
  if (!kept.job) {
    order.payer.phone = payer;
    order.obligation_id = kept.name;
    return order;
  }
  order.payer.account = kept.debit;
  if (lost.has_its_job) order.job = kept.job;
  JsonObject metadata;
  metadata.number("bulk_row", kept.row);
  if (!kept.name.empty()) metadata.text("reference", kept.name);
  order.metadata = metadata.done();
  return order;
}
}  // namespace

std::optional<Refusal> RecoveryOperations::cannot_sign_off(const Record& request) const {
  if (book_.settings().quarantined()) return not_yet(say_recovery("lift_before_sign_off"));
  const auto newer =
      std::ranges::find_if(list_.all, [&](const LostItem& one) { return one.since > request.at; });
  if (newer == list_.all.end()) return std::nullopt;
  return Refusal{Errc::digest_mismatch, "", say_recovery("item_is_newer", newer->id)};
}

RecoveryDecided RecoveryOperations::decide(const DecideRecord& approval) {
  using Kind = LostItem::Kind;
  if (auto refusal = book_.records().cannot_decide(approval)) return {{{}, {std::move(*refusal)}}};
  decided_ = *book_.records().records().proposed(approval.kind, approval.name);
  if (!is_of_recovery(decided_)) return {book_.decide_record(approval, batch_.rows)};
  list_ = store_.lost_items();
  const bool signs_off = decided_.removed();
  const auto decision = signs_off ? RecoveryDecision{} : recovery_decision_from(decided_);
  if (const LostItem* control = list_.first_control(decision.waive);
      control && (signs_off || !decision.replay.empty() || !decision.book.empty()))
    return {{{}, {not_yet(say_recovery("next_control", control->id))}}};
  if (auto refusal = signs_off ? cannot_sign_off(decided_) : std::nullopt)
    return {{{}, {std::move(*refusal)}}};

  std::vector<const LostItem*> transfers;
  std::vector<Booking> bookings;
  for (const LostItem& item : list_.all) {
    // A client has asked for a waiting transfer itself. It is paid before new orders can take its money.
    if (signs_off ? item.kept.state == LostState::waiting : decision.replay.contains(item.id))
      transfers.push_back(&item);
    const auto named = decision.book.find(item.id);
    if (item.kind != Kind::line || (!signs_off && named == decision.book.end())) continue;
    const AccountId to = signs_off ? AccountId{} : named->second;
    // Only the credit of a stranger can be the copy of another line.
    const bool may_count_twice = to && item.amount.minor > 0;
    bookings.push_back(
        {&item, to, may_count_twice ? facts_of_(BreakId::from(item.id).value()) : BreakFacts{}});
  }
  answer_.record = book_.decide_record(approval, batch_.rows);
  if (!answer_.record.refusals.empty()) return std::move(answer_);

  // From here on it cannot fail.
  carry_out(std::move(transfers), std::move(bookings));
  for (const LostItem& item : list_.all)
    if (item.kind == Kind::order &&
        (signs_off ? item.kept.seen.kind == SeenAs::unsent : decision.cancel.contains(item.id)))
      cancel(SettlementId::from(item.id).value());
  if (signs_off)
    sign_off();
  else
    note_skipped(decided_);
  return std::move(answer_);
}

void RecoveryOperations::carry_out(std::vector<const LostItem*> transfers, std::vector<Booking> bookings) {
  const auto is_done = [this](const LostItem& item, const std::optional<Refusal>& refusal) {
    if (refusal) {
      skipped_[item.id] = refusal->detail;
      return false;
    }
    skipped_.erase(item.id);
    done_.insert(item.id);
    return true;
  };
  const auto book_lines = [&](bool credits) {
    return std::erase_if(bookings, [&](const Booking& one) {
      return (one.line->amount.minor > 0) == credits && is_done(*one.line, book(one));
    });
  };
  const auto replay_transfers = [&] {
    return std::erase_if(transfers, [&](const LostItem* one) { return is_done(*one, replay(*one)); });
  };
  // Money comes in first and leaves last, so each account has at least what it had at the time.
  for (bool has_moved = true; has_moved;) {
    has_moved = book_lines(true) > 0;
    has_moved = replay_transfers() > 0 || has_moved;
    has_moved = has_moved || book_lines(false) > 0;
  }
}

std::optional<Refusal> RecoveryOperations::replay(const LostItem& transfer) {
  const LostPayment& lost = transfer.kept;
  const SeenPayment& kept = lost.seen;
  if (!transfer.can_be_replayed) return not_yet(say_recovery("cannot_be_replayed"));
  if (lost.state == LostState::waiting) {
    auto paid = book_.queue.pay_now(lost.again, batch_.rows);
    if (!paid) return std::move(paid.refusal());
    replayed_[kept.id] = answer_.ended.emplace_back(std::move(*paid));
    return std::nullopt;
  }
  OpenSettlements::Item item{.id = {book_.settings().ids()}, .connector = std::string(house_connector)};
  item.order.idempotency_key = kept.key;
  item.order.order = order_of_kept(lost, book_.accounts.account(kept.debit).value().phone,
                                   book_.accounts.account(kept.credit).value().phone);
  SettlementPtr original;
  if (const auto refunded = SettlementId::from(kept.name)) {
    const auto replayed = replayed_.find(*refunded);
    const auto found = replayed != replayed_.end() ? replayed->second : store_.find(lost.refunds);
    if (!found) return not_yet(say_recovery("refund_lacks_transfer", refunded->text()));
    original = as_changed(*found);
    item.order.order = {.amount = kept.amount};
    item.order.order.flow = Flow::refund;
  }
  item.order.order.settlement_date = item.admission.value_date =
      rfc3339(book_.settings().clock()).substr(0, 10);
  auto made = book_.orders.make_again(kept.client, item, original, batch_.rows);
  if (!made) return std::move(made.refusal());
  replayed_[kept.id] = std::move(*made);
  return std::nullopt;
}

std::optional<Refusal> RecoveryOperations::book(const Booking& booking) {
  if (!booking.line->can_be_booked) return not_yet(say_recovery("line_is_no_evidence"));
  auto refusal =
      book_.break_operations.book(BreakId::from(booking.line->id).value(), booking.to, decided_.changed_by,
                                  decided_.reason, booking.facts, batch_.rows);
  if (!refusal)
    for (const std::string& reference : booking.line->references) book_.recovery.use_up(reference);
  return refusal;
}

// One that holds money ends only when its rail has said that it is unpaid.
void RecoveryOperations::cancel(SettlementId id) {
  const SettlementPtr* open = book_.open_orders().find(id);
  if (!open) return;
  if (const SettlementPtr order = *open; holds_nothing(order->status))
    answer_.ended.push_back(book_.steps.fail_waiting(order, refusal_of(Stop::restored), batch_.rows));
  else
    book_.steps.stop(order, Stop::restored, batch_.rows);
}

void RecoveryOperations::sign_off() {
  using Kind = LostItem::Kind;
  std::map<AccountId, Money> owed;
  for (const LostItem& item : list_.all) {
    const bool is_owed = item.kind == Kind::line ? item.amount.minor < 0
                                                 : item.kind == Kind::sent || (item.kind == Kind::transfer &&
                                                                               !done_.contains(item.id));
    if (!is_owed || !item.account) continue;
    Money& sum = owed[item.account];
    sum = {std::min(largest_balance, sum.minor + std::abs(item.amount.minor)), item.amount.currency};
  }
  const std::string by(runtime_client);
  for (const auto& [account, sum] : owed)
    book_.change_record(
        {.caller = by,
         .kind = std::string(freeze_type.name),
         .name = "frz_" +
                 hex_of(sha256(account.text() + decided_.name + std::to_string(decided_.at))).substr(0, 32),
         .value = value_of(Freeze{.account = account, .sum = sum}),
         .reason = say_recovery("frozen_at_sign_off").in(Lang::en)},
        batch_.rows);
  std::vector<ChangeRecord> removals;
  for (const Record* hold : recovery_holds(book_.records().records()))
    removals.push_back(
        {.caller = by, .kind = hold->kind, .name = hold->name, .reason = "the recovery is signed off"});
  for (const ChangeRecord& removal : removals) book_.change_record_alone(removal, batch_.rows);
}

void RecoveryOperations::note_skipped(const Record& decision) {
  if (skipped_.empty()) return;
  JsonObject reasons;
  for (const auto& [id, why] : skipped_) reasons.text(id, why.in(Lang::en));
  book_.change_record_alone({.caller = std::string(runtime_client),
                             .kind = decision.kind,
                             .name = decision.name + "-skipped",
                             .value = JsonObject{}.raw("skipped", reasons.done()).done()},
                            batch_.rows);
}

}  // namespace settled
