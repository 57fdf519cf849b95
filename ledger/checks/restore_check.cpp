#include "ledger/checks/restore_check.hpp"

#include "domain/bank.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/merchants/merchant_settlement.hpp"
#include "domain/merchants/restored_merchants.hpp"
#include "domain/payouts/payout.hpp"
#include "domain/reconciliation/open_items.hpp"
#include "domain/reconciliation/repeats.hpp"
#include "domain/records/decisions.hpp"
#include "domain/rules/funding.hpp"
#include "domain/settlements/holds.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/bank_reference.hpp"
#include "ledger/seen_payments.hpp"
#include "text/catalogue/house/lost_payments.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/tries.hpp"

#include <algorithm>

namespace settled {
namespace {
using Trace = HandBookings::Trace;

constexpr int later_tries_max = 6;  // next banks and replays
/// After the hold's end. For a later file its approver's word counts: ChangeBulk::checked_unpaid.
constexpr Micros late_upload_max = 7 * one_day;
/// Before the restore: the age of a backup, and of a draft in it.
constexpr Micros earlier_upload_max = 90 * one_day;

// Any other stop says itself that the money may have been paid, or must not be.
bool looks_unpaid(const Settlement& s) {
  return holds_nothing(s.status) && (s.stopped == Stop::no || s.stopped == Stop::recalled);
}

Text may_be_in_debit_of(std::int64_t size, const Settlement& s) {
  return say_merchant("may_repeat_lost_debit", format_for_people(size, s.order.amount.currency));
}

/// 0: none has ended.
Micros end_of_last_merchant_hold(const Records& records) {
  Micros last = 0;
  for (const auto name : records.names(merchant_hold_type.name))
    for (const Record& version : records.history(merchant_hold_type.name, name))
      if (version.removed() && version.state == RecordState::in_force) last = std::max(last, version.at);
  return last;
}

/// No booking before it is that of a lost payment. `latest` is the time of the last restore.
Micros first_restore(const Records& records, Micros latest) {
  for (const auto name : records.names(merchant_hold_type.name))
    latest = std::min(latest, records.history(merchant_hold_type.name, name).front().at);
  return latest;
}

/// The lost payment that has come again, and whose reference a booking by hand has.
SettlementId named_by(const std::string& reference, const std::vector<Posting>& made, LedgerStore& store) {
  if (!identifies_a_payment(reference)) return {};
  for (const Posting& one : made)
    if (const SettlementId paid = store.found_payment(reference, one)) return paid;
  return {};
}

std::vector<Posting> postings_of(const JournalEntry& entry) {
  std::vector<Posting> all;
  all.reserve(entry.lines.size());
  for (const auto& line : entry.lines) all.push_back({line.account, line.amount});
  return all;
}

/// A lost payment on one of this entry's accounts that people have since said is booked.
SettlementId said_to_be_in(const JournalEntry& entry, Micros posted_at, const Records& records,
                           LedgerStore& store) {
  for (const Record* answer : records.in_force(lost_payment_type.name, at_any_time)) {
    const BookedParts said = booked_parts_from(*answer);
    if (answer->at < posted_at || !(said.amount || said.fee)) continue;
    const auto paid = store.find(SettlementId::from(answer->name).value_or(SettlementId{}));
    const auto is_its_account = [&paid](const JournalEntry::Line& line) {
      return line.account == (*paid)->debit_account || line.account == (*paid)->credit_account;
    };
    if (paid && std::ranges::any_of(entry.lines, is_its_account)) return (*paid)->id;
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

Text RestoreCheck::and_its_statements(const Settlement& s, Text why) const {
  if (why.empty()) return why;
  if (awaits_statements(s)) why = and_also(std::move(why), say_try("awaits_statements"));
  if (is_row_that_a_rail_may_have_paid(s))
    why = and_also(std::move(why), say_merchant("row_may_have_other_reference"));
  return why;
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

std::optional<Refusal> RestoreCheck::booked_by_its_order(const std::string& reference,
                                                         const std::vector<Posting>& made, Micros proposed_at,
                                                         LedgerStore& store) const {
  if (!booked || !settings_.by_effect()) return std::nullopt;
  if (const SettlementId paid = named_by(reference, made, store))
    return Refusal{Errc::already_resolved, "", say_merchant("lost_order_has_come", paid.text())};
  if (proposed_at == 0 || !is_recovering()) return std::nullopt;
  for (const Posting& one : made)
    if (const SettlementId paid = store.found_since(one.account, proposed_at))
      return Refusal{Errc::digest_mismatch, "", say_merchant("found_since_proposal", paid.text())};
  return std::nullopt;
}

std::optional<Refusal> RestoreCheck::cannot_approve(const JournalEntry& entry, Micros proposed_at,
                                                    LedgerStore& store) const {
  if (auto refusal = cannot_reverse(entry.reverses, store)) return refusal;
  return booked_by_its_order(entry.reference, postings_of(entry), proposed_at, store);
}

std::optional<Refusal> RestoreCheck::cannot_undo(BreakId id, LedgerStore& store) const {
  return booked ? cannot_reverse(store.entry_of_break(id), store) : std::nullopt;
}

std::optional<Refusal> RestoreCheck::cannot_approve(const Record& answer, const OpenOrders& open) const {
  if (answer.removed()) return std::nullopt;
  const auto* s = open.find(SettlementId::from(answer.name).value_or(SettlementId{}));
  if (!s || !awaits_booked_parts(*s))
    return Refusal{Errc::illegal_transition, "", say_merchant("awaits_no_booked_parts", answer.name)};
  for (const RecordType* type : {&journal_entry_type, &break_closing_type, &funding_type})
    for (const Record* booking : records_.in_force(type->name, at_any_time))
      if (booking->at > answer.at)
        return Refusal{Errc::digest_mismatch, "", say_merchant("booked_since_answer", booking->name)};
  return std::nullopt;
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
  if (const SettlementId paid = named_by(entry.reference, postings_of(entry), store))
    return Refusal{Errc::already_resolved, "", say_merchant("entry_was_taken_back", paid.text())};
  if (posted->at < first_restore(records_, known.restored_at)) return std::nullopt;
  const SettlementId paid = said_to_be_in(entry, posted->at, records_, store);
  if (!paid) return std::nullopt;
  return Refusal{Errc::already_resolved, "", say_merchant("entry_was_taken_back", paid.text()),
                 say_merchant("remove_the_answer", paid.text())};
}

Text RestoreCheck::repeats_a_lost_row(const Settlement& s, const std::string& connector,
                                      std::string_view approved) const {
  if (known.lost_rows.empty() || !s.order.job || gives_back(s.order)) return {};
  const SeenPayment row = as_seen(SeenAs::row, s);
  const auto rail_knows = [&](const SeenPayment& lost) {
    return lost.job == row.job && lost.client == row.client && lost.connector == connector &&
           (settings_.finds_by_reference(connector) || settings_.terms_of(connector)->takes_files);
  };
  for (auto [at, end] = known.lost_rows.equal_range(row.mark); at != end; ++at) {
    const SeenPayment& lost = at->second.seen;
    const bool is_the_same = lost.debit == row.debit || !core_.accounts().find(lost.debit) ||
                             (!lost.name.empty() && lost.name == row.name);
    if (!is_the_same || time_of_id(row.job.uuid) > at->second.lost_in || rail_knows(lost)) continue;
    Text why = say_lost("lost_row_has_paid", lost.row, lost.job.text(), lost.client);
    return was_shown(why, approved) ? Text() : why;
  }
  return {};
}

Text RestoreCheck::may_repeat_a_debit(const Settlement& s, const Settlement& original) const {
  if (!booked || !settings_.by_effect()) return {};
  // A refund that was booked by hand does not count on its sale.
  if (s.order.flow == Flow::repayment && was_paid_before(original) && !booked->with_reference_of(s))
    if (const auto& debits = booked->traces(s.credit_account, Trace::paid_out); !debits.empty())
      return may_be_in_debit_of(debits.begin()->second, s);
  if (auto why = may_repeat_a_row(s); !why.empty()) return why;
  if (from_treasury(s.order)) return may_be_in_a_debit(s);
  if (!pays_out(s) || settings_.finds_by_reference(s.connector)) return {};
  // A file sender keeps a reference that a statement shows out of its files.
  if (is_lost(s.reference) && !settings_.terms_of(s.connector)->takes_files)
    return say_try("a_bank_shows_it");
  return may_be_in_a_debit(s);
}

// A payee who has got a wallet since an earlier upload was paid at an operator.
bool RestoreCheck::is_row_that_a_rail_may_have_paid(const Settlement& s) const {
  if (!s.order.job) return false;
  return pays_out(s) || (stays_inside(s.order) && known.was_restored &&
                         time_of_id(s.credit_account.uuid) > known.restored_at - earlier_upload_max);
}

Text RestoreCheck::may_repeat_a_row(const Settlement& s) const {
  if (!is_row_that_a_rail_may_have_paid(s) || paid_before(s)) return {};
  const bool is_early =
      booked->has_debited(s.debit_account) &&
      (!merchant_hold(records_).empty() ||
       time_of_id(s.order.job.uuid) <= end_of_last_merchant_hold(records_) + late_upload_max);
  return is_early ? and_also(say_merchant("row_may_have_other_reference"), may_be_in_a_debit(s))
                  : debit_shown_since_upload(s);
}

// Under the hold a debit without a payer needs no review: the hold outlasts it.
Text RestoreCheck::debit_shown_since_upload(const Settlement& s) const {
  for (const ShownDebit& debit : known.debits) {
    if (debit.shown_at < time_of_id(s.order.job.uuid)) break;
    if (debit.payer ? debit.payer == s.debit_account
                    : merchant_hold(records_).empty() && debit.shown_at > end_of_last_merchant_hold(records_))
      return say_merchant("debit_shown_since_upload", debit.id.text());
  }
  return {};
}

bool RestoreCheck::pays_out(const Settlement& s) const {
  const AccountRow *from = core_.accounts().find(s.debit_account),
                   *to = core_.accounts().find(s.credit_account);
  return from && of_a_customer(from->kind) && (to ? has_statements(to->kind) : !stays_inside(s.order));
}

Text RestoreCheck::may_be_in_a_debit(const Settlement& s, std::string_view approved) const {
  if (!booked || !settings_.by_effect()) return {};
  const auto& debits = booked->traces(s.debit_account, Trace::debit);
  if (debits.empty() || !pays_out(s) || !looks_unpaid(s) || settles_a_merchant(s) || is_lost(s.reference))
    return {};
  const bool may_be_a_part = is_recovering() && !booked->traces(s.credit_account, Trace::credit).empty();
  for (const auto& [journal, size] : debits)
    if (size == whole_amount(s.order) || may_be_a_part) {
      const Text why = may_be_in_debit_of(size, s);
      return was_shown(why, approved) ? Text() : why;
    }
  return {};
}

bool RestoreCheck::is_booked_and_never_filed(const Settlement& s) const {
  const HandBooking* named = booked && pays_out(s) ? booked->with_reference_of(s) : nullptr;
  return named && named->closed && named->touches(s.debit_account) &&
         settings_.terms_of(s.connector)->takes_files;
}

bool RestoreCheck::may_have_been_paid(const Settlement& s, std::string_view approved) const {
  return known.was_restored && pays_out(s) &&
         (paid_before(s) || may_be_lost(s) || !may_be_in_a_debit(s, approved).empty());
}

bool RestoreCheck::lacks_statements() const {
  return !known.without_statement.empty() && settings_.by_effect() && !merchant_hold(records_).empty();
}

bool RestoreCheck::may_be_lost(const Settlement& s) const {
  if (!lacks_statements() || !looks_unpaid(s)) return false;
  if (s.caller == runtime_client || needs_no_rail(s.order) || is_own_transfer(s.order) ||
      out_of_transit(s.order))
    return false;
  const bool has_its_way = !is_slice(s.order) && s.debit_account && s.credit_account;
  return std::ranges::any_of(known.without_statement, [&](AccountId id) {
    if (has_its_way) return id == s.debit_account || id == s.credit_account;
    const AccountRow& ours = core_.accounts().at(id);
    return ours.kind == (is_slice(s.order) ? AccountKind::treasury : AccountKind::nostro) &&
           ours.status == AccountStatus::open && ours.currency == s.order.amount.currency;
  });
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

// An older order may have ended in the lost time, and a refund may have been booked by hand meanwhile.
bool RestoreCheck::needs_no_people_after_hold(const Settlement& s) const {
  return known.was_restored && s.created_at > known.restored_at && !gives_back(s.order);
}

Text RestoreCheck::until_hold_ends(const Settlement& s, Text why) const {
  return needs_no_people_after_hold(s) ? say_merchant("until_hold_ends", std::move(why)) : std::move(why);
}

bool RestoreCheck::leaves_with_the_hold(const Settlement& s) const {
  return awaits_only_the_hold(s) && needs_no_people_after_hold(s);
}

bool RestoreCheck::has_waited_enough(const Settlement& s) const {
  if (is_held_only_for(s, "awaits_statements")) return !awaits_statements(s);
  if (is_held_only_for(s, "debit_shown_since_upload")) return booked && may_repeat_a_row(s).empty();
  return leaves_with_the_hold(s) && booked && merchant_hold(records_).empty();
}

std::optional<Refusal> needs_hold_after_restore(const LedgerBookSettings& settings) {
  if (!settings.two_people || settings.by_effect()) return std::nullopt;
  return Refusal{Errc::illegal_transition, "", say_merchant("needs_hold_after_restore")};
}

}  // namespace settled
