#include "ledger/checks/restore_check.hpp"

#include "domain/bank.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/merchants/merchant_settlement.hpp"
#include "domain/merchants/restored_merchants.hpp"
#include "domain/payouts/payout.hpp"
#include "domain/reconciliation/open_items.hpp"
#include "domain/reconciliation/repeats.hpp"
#include "domain/settlements/holds.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/bank_reference.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/tries.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr int later_tries_max = 6;  // next banks and replays

/// 0: none has ended.
Micros end_of_last_merchant_hold(const Records& records) {
  Micros last = 0;
  for (const auto name : records.names(merchant_hold_type.name))
    for (const Record& version : records.history(merchant_hold_type.name, name))
      if (version.removed() && version.state == RecordState::in_force) last = std::max(last, version.at);
  return last;
}

/// The lost payment that has come again, and whose reference this entry has.
SettlementId named_by(const JournalEntry& entry, LedgerStore& store) {
  if (!identifies_a_payment(entry.reference)) return {};
  for (const auto& line : entry.lines)
    if (const SettlementId paid = store.found_payment(entry.reference, {line.account, line.amount}))
      return paid;
  return {};
}

/// A lost payment of one of this entry's customers that people have since said is booked.
SettlementId said_to_be_in(const JournalEntry& entry, Micros posted_at, const Records& records,
                           LedgerStore& store) {
  for (const Record* answer : records.in_force(lost_payment_type.name, at_any_time)) {
    const BookedParts said = booked_parts_from(*answer);
    if (answer->at < posted_at || !(said.amount || said.fee)) continue;
    if (const auto paid = store.find(SettlementId::from(answer->name).value_or(SettlementId{}));
        paid &&
        std::ranges::count(entry.lines, account_of_customer(**paid), &JournalEntry::Line::account) > 0)
      return (*paid)->id;
  }
  return {};
}
}  // namespace

bool RestoreCheck::awaits_statements(const Settlement& s) const {
  if (known.without_statement.empty()) return false;
  if (!from_treasury(s.order))
    return pays_obligation(s.order) && known.without_statement.contains(s.credit_account) &&
           settings_.terms_of(s.connector)->takes_files && !settings_.quarantined();
  const auto rails = settings_.rails();
  return std::ranges::any_of(known.without_statement, [&](AccountId id) {
    const AccountRow& ours = core_.accounts().at(id);
    return ours.kind == AccountKind::treasury && ours.status == AccountStatus::open &&
           ours.currency == s.order.amount.currency && std::ranges::any_of(*rails, [&](const RailRule& rail) {
             return rail.terms.takes_files && one_bank(rail.terms.payouts.bank, ours.bank_text());
           });
  });
}

bool RestoreCheck::is_lost(const std::string& reference) const {
  return known.lost_references.contains(reference.substr(0, short_reference_size));
}

bool RestoreCheck::may_have_left(const Settlement& slice, const std::string& connector) const {
  if (known.lost_references.empty()) return false;
  const auto a_later_try_is_lost = [&](std::string reference) {
    Settlement next{.reference = std::move(reference)};
    for (int n = 0; n < later_tries_max; ++n) {
      next.reference = bank_reference_of(slice.caller, successor_key(next));
      if (is_lost(next.reference)) return true;
    }
    return false;
  };
  if (is_lost(slice.reference) && (connector.empty() || !settings_.terms_of(connector)->takes_files))
    return true;
  if (a_later_try_is_lost(slice.reference)) return true;
  for (std::size_t n = 2; n <= slices_max && !slice.order.job; ++n)
    if (const auto other = bank_reference_of(slice.caller, slice_key(n, slice.reference));
        is_lost(other) || a_later_try_is_lost(other))
      return true;
  return false;
}

bool RestoreCheck::is_of_a_customer(const Settlement& s) const {
  return !comes_unasked(s.order) && of_a_customer(core_.accounts().at(account_of_customer(s)).kind);
}

bool RestoreCheck::is_recovering() const {
  const Micros since = std::max(known.restored_at, end_of_last_merchant_hold(records_));
  return settings_.clock() < since + recovery_days * one_day || !merchant_hold(records_).empty();
}

bool RestoreCheck::asks_first(const Settlement& s) const {
  return booked && settings_.by_effect() && is_of_a_customer(s) &&
         (is_recovering() || booked->may_contain(s)) && settings_.finds_by_reference(s.connector);
}

bool RestoreCheck::was_paid_before(const Settlement& s) const {
  return s.attempts == 0 || s.last_sent_at < known.restored_at || is_lost(s.reference);
}

bool RestoreCheck::may_be_booked(const Settlement& s) const {
  if (!booked || !settings_.by_effect() || !is_of_a_customer(s) || !was_paid_before(s)) return false;
  const HandBooking* named = booked->named_after(s);
  return booked->may_contain(s) || (named && booked->may_be_a_sum(*named, s)) || lacks_fee(s, {});
}

// Takings that were paid out whole have left nothing to pay it with.
bool RestoreCheck::lacks_fee(const Settlement& s, BookedParts said) const {
  const HandBooking* named = booked ? booked->named_after(s) : nullptr;
  const bool has_amount = said.amount || (named && named->touches(s.credit_account));
  return s.payee_pays_fee && has_amount && !said.fee &&
         available(core_.accounts().at(s.credit_account)) < s.fee;
}

bool RestoreCheck::may_complete(const Settlement& s) const {
  const auto said = booked_parts(records_, s.id);
  return said && !lacks_fee(s, *said);
}

std::optional<Refusal> RestoreCheck::booked_by_its_order(const std::string& reference, const Posting& made,
                                                         LedgerStore& store) const {
  if (!booked || !settings_.by_effect() || !identifies_a_payment(reference)) return std::nullopt;
  const SettlementId paid = store.found_payment(reference, made);
  if (!paid) return std::nullopt;
  return Refusal{Errc::already_resolved, "", say_merchant("lost_order_has_come", paid.text())};
}

std::optional<Refusal> RestoreCheck::may_book_a_transfer(const JournalEntry& entry) const {
  if (entry.no_transfer || entry.reverses || entry.item || entry.payment || !booked ||
      !settings_.by_effect() || std::ranges::none_of(entry.lines, of_a_customer, &JournalEntry::Line::kind) ||
      !is_recovering())
    return std::nullopt;
  return Refusal{Errc::missing_field, "/no_transfer", say_merchant("entry_may_be_a_transfer"),
                 say_merchant("send_again_or_no_transfer")};
}

std::optional<Refusal> RestoreCheck::cannot_reverse(EntryId id, LedgerStore& store) const {
  const Record* posted = id && booked && settings_.by_effect()
                             ? records_.in_force(journal_entry_type.name, id.text(), at_any_time)
                             : nullptr;
  if (!posted) return std::nullopt;
  const JournalEntry entry = journal_entry_from(*posted);
  SettlementId paid = named_by(entry, store);
  if (!paid) paid = said_to_be_in(entry, posted->at, records_, store);
  if (!paid) return std::nullopt;
  return Refusal{Errc::already_resolved, "", say_merchant("entry_was_taken_back", paid.text())};
}

Text RestoreCheck::may_repeat_a_debit(const Settlement& s, const Settlement& original) const {
  using Trace = HandBookings::Trace;
  if (!booked || !settings_.by_effect()) return {};
  const auto why = [&s](std::int64_t size) {
    return say_merchant("may_repeat_lost_debit", format_for_people(size, s.order.amount.currency));
  };
  // A refund that was booked by hand does not count on its sale.
  if (s.order.flow == Flow::repayment && was_paid_before(original) && !booked->with_reference_of(s))
    if (const auto& debits = booked->traces(s.credit_account, Trace::paid_out); !debits.empty())
      return why(debits.begin()->second);
  if (from_treasury(s.order) && !settles_a_merchant(s) && !is_lost(s.reference))
    for (const auto& [journal, size] : booked->traces(s.debit_account, Trace::debit))
      if (size == whole_amount(s.order) ||
          (is_recovering() && !booked->traces(s.credit_account, Trace::credit).empty()))
        return why(size);
  return {};
}

std::optional<Refusal> RestoreCheck::paid_before(const Settlement& s) const {
  if (!is_lost(s.reference) && !(booked && booked->with_reference_of(s))) return std::nullopt;
  return Refusal{Errc::already_resolved, "", say_merchant("paid_before_restore")};
}

std::optional<Refusal> RestoreCheck::cannot_cancel(const Settlement& s, LedgerStore& store) {
  if (!known.was_restored || !holds_nothing(s.status)) return std::nullopt;
  store.bring_up_to_date(known);
  if (!is_lost(s.reference)) return std::nullopt;
  return Refusal{Errc::illegal_transition, "", and_also(verbatim(s.id.text()), say_try("a_bank_shows_it"))};
}

std::optional<Refusal> RestoreCheck::cannot_end_merchant_hold(const std::string& name,
                                                              LedgerStore& store) const {
  const Record& hold = records_.history(merchant_hold_type.name, name).front();
  if (!is_known_to_use_plans(records_) || (!known.was_restored && hold.changed_by != runtime_client))
    return std::nullopt;
  Text why =
      settings_.quarantined() ? say_merchant("hold_outlasts_quarantine") : store.unaccounted_for(hold.at);
  if (why.empty()) return std::nullopt;
  return Refusal{Errc::illegal_transition, "", std::move(why)};
}

std::optional<Refusal> needs_hold_after_restore(const LedgerBookSettings& settings) {
  if (!settings.two_people || settings.by_effect()) return std::nullopt;
  return Refusal{Errc::illegal_transition, "", say_merchant("needs_hold_after_restore")};
}

}  // namespace settled
