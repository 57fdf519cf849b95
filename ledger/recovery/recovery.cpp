#include "ledger/recovery/recovery.hpp"

#include "domain/bank.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/payouts/payout.hpp"
#include "domain/rails/connector_hold.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/bank_reference.hpp"
#include "ledger/kinds/kinds.hpp"
#include "security/digest.hpp"
#include "telemetry/mutant.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/house/recovery.hpp"
#include "text/catalogue/tries.hpp"
#include "text/encoding/hex.hpp"

#include <algorithm>

namespace settled {
namespace {
FoundReasons until_sign_off() {
  return {found_reason(ReasonKind::recovery, "", say_recovery("waits_for_sign_off"))};
}
FoundReasons maybe_paid(Text why) {
  return {found_reason(ReasonKind::maybe_paid_before_restore, "", std::move(why))};
}

bool is_of_a_customer(const LedgerCore& core, AccountId id) {
  const AccountRow* account = core.accounts().find(id);
  return account && of_a_customer(account->kind);
}

Refusal is_paid_already() { return {Errc::already_resolved, "", say_merchant("paid_before_restore")}; }

/// An order that was accepted once can be refused so, if credits or settings were lost, or time has passed.
bool may_come_of_a_restore(Errc code) {
  using enum Errc;
  constexpr std::array codes{insufficient_funds, operator_funds, amount_above_max, amount_below_min,
                             risk_refused,       window_closed,  date_past,        unknown_account,
                             unknown_bank,       bank_suspended, no_operator,      no_rail};
  return std::ranges::count(codes, code) > 0;
}

/// Returns our account whose statement has a debit for this order that the books lack, if there is one.
AccountId account_showing(const AfterRestore& known, const Settlement& s) {
  for (const auto& form : {as_on_statements(s.reference), as_uuid_on_statements(s.reference)})
    if (const auto line = known.open_lines.find(form); line != known.open_lines.end()) return line->second;
  return {};
}

/// Returns true if one of `references` is that of a later try or leg of this order, or of another slice.
bool has_relative_among(const References& references, const Settlement& s) {
  constexpr int later_tries_max = 6;
  const auto has_later_try = [&](std::string reference) {
    Settlement next{.reference = std::move(reference)};
    for (int n = 0; n < later_tries_max; ++n) {
      next.reference = bank_reference_of(s.caller, successor_key(next));
      if (names_payment(references, next.reference)) return true;
    }
    return false;
  };
  if (references.empty()) return false;
  for (std::size_t n = 2; n <= slices_max && from_treasury(s.order) && !s.order.job; ++n)
    if (const auto other = bank_reference_of(s.caller, slice_key(n, s.reference));
        names_payment(references, other) || has_later_try(other))
      return true;
  return has_later_try(s.reference);
}
}  // namespace

void Recovery::use_up(std::string_view reference) {
  constexpr std::size_t uuid_digits = 32;
  if (!known.was_restored) return;
  if (auto bare = as_on_statements(reference); bare.starts_with("ST") || bare.size() == uuid_digits)
    known.used_up.insert(std::move(bare));
}

bool Recovery::is_used_up(const Settlement& s, bool is_new) const {
  return !mutant("reference_not_used_up") &&
         (names_payment(known.used_up, s.reference) || (is_new && has_relative_among(known.used_up, s)));
}

std::optional<Refusal> Recovery::paid_before(const Settlement& s) const {
  const bool is_shown =
      names_payment(known.lost_references, s.reference) || names_payment(known.used_up, s.reference);
  return is_shown ? std::optional(is_paid_already()) : std::nullopt;
}

// A payout may have left by any treasury account, and an order between banks by its own nostro.
bool Recovery::awaits_statements(const Settlement& s) const {
  if (known.without_statement.empty()) return false;
  if (!from_treasury(s.order))
    return pays_obligation(s.order) && known.without_statement.contains(s.credit_account) &&
           settings_.terms_of(s.connector)->takes_files;
  const auto rails = settings_.rails();
  return std::ranges::any_of(known.without_statement, [&](AccountId id) {
    const AccountRow& ours = core_.accounts().at(id);
    return ours.kind == AccountKind::treasury && ours.status == AccountStatus::open &&
           ours.currency == s.order.amount.currency && std::ranges::any_of(*rails, [&](const RailRule& rail) {
             return rail.terms.takes_files && one_bank(rail.terms.payouts.bank, ours.bank_text());
           });
  });
}

// A file sender keeps a reference that a statement shows out of its files, so that needs no people.
bool Recovery::may_have_left(const Settlement& s, const std::string& connector) const {
  if (names_payment(known.lost_references, s.reference))
    return connector.empty() || !settings_.terms_of(connector)->takes_files ||
           has_relative_among(known.lost_references, s);
  return names_payment(known.kept_references, s.reference) || has_relative_among(known.lost_references, s);
}

bool Recovery::is_approved(const Settlement& s, ReasonKind kind) const {
  return find_reason(open_.approved_of(s.id), kind) != nullptr;
}

bool Recovery::is_inside(const Settlement& s) const {
  return is_of_a_customer(core_, s.debit_account) && is_of_a_customer(core_, s.credit_account);
}

bool Recovery::cannot_be_asked(const Settlement& s) const {
  return !is_inside(s) && (is_slice(s.order) || settings_.terms_of(s.connector)->takes_files);
}

bool Recovery::is_only_matched(const Settlement& s) const {
  return settings_.has_recovery_hold() && cannot_be_asked(s) && account_showing(known, s) == s.credit_account;
}

FoundReasons Recovery::reasons_of(const Settlement& s, const Draft* draft) const {
  const bool is_new = draft != nullptr;
  if (!known.was_restored && !settings_.recovering() && !is_second_leg(s)) return {};
  if (is_used_up(s, is_new)) return {{{ReasonKind::paid_before_restore}, is_paid_already()}};

  if (settings_.recovering()) {
    if (!is_new && is_only_matched(s)) return {};
    // If the data folder knows what has left, any other order is new. Its hold would take a lost one's money.
    const bool is_known_as_new = is_of_a_customer(core_, s.debit_account) && !known.kept_references.empty() &&
                                 !account_showing(known, s) &&
                                 !names_payment(known.kept_references, s.reference);
    return is_inside(s) || cannot_be_asked(s) || is_known_as_new ? until_sign_off() : FoundReasons{};
  }
  if (is_approved(s, ReasonKind::maybe_paid_before_restore)) return {};
  // A second leg waits only after a restore. Its bank has not been asked, and only a recovery asks first.
  if (is_second_leg(s)) return maybe_paid(say_compliance("leg_after_restore"));
  if (s.stopped != Stop::no) return {};
  if (awaits_statements(s) && !is_approved(s, ReasonKind::awaits_statement))
    return {found_reason(ReasonKind::awaits_statement, "", say_try("awaits_statements"))};
  if (!from_treasury(s.order)) return {};
  const bool is_one_part = is_new ? draft->slices.size() <= 1 : whole_amount(s.order) == s.order.amount.minor;
  const std::string& connector =
      is_new && !draft->slices.empty() ? draft->slices.front().connector : s.connector;
  if (may_have_left(s, is_one_part ? connector : "")) return maybe_paid(say_try("a_bank_shows_it"));
  // With a hold it would be sent when the connector is released, whatever statements have shown by then.
  if (connector_hold(records_, s.connector).by != runtime_client) return {};
  return {found_reason(ReasonKind::recovery, s.connector, say_recovery("connector_is_paused", s.connector))};
}

Refusal Recovery::refusal_of_new_order(const Settlement& s, Refusal refusal) const {
  if (paid_before(s) || is_used_up(s, true)) return is_paid_already();
  const bool is_doubtful = names_payment(known.kept_references, s.reference) ||
                           (settings_.has_recovery_hold() && may_come_of_a_restore(refusal.code));
  if (!is_doubtful || s.order.job) return refusal;
  return {Errc::account_unavailable, "", say_recovery("refused_but_may_be_paid", refusal.detail),
          say_compliance("same_key_later")};
}

bool Recovery::may_be_paid(const Settlement& s) const {
  return settings_.recovering() || (paid_before(s) && !is_approved(s, ReasonKind::maybe_paid_before_restore));
}

bool Recovery::has_waited_enough(const Settlement& s) const {
  return waits_only_for(s, ReasonKind::awaits_statement) && !awaits_statements(s);
}

std::optional<Refusal> Recovery::cannot_net(const BookNetting& request) const {
  if (!settings_.has_recovery_hold()) return std::nullopt;
  std::int64_t gross = 0;
  for (const Obligation& one : request.obligations)
    if (const auto sum = checked_add(gross, one.amount.minor)) gross = *sum;
  const auto identity =
      hex_of(request.request_digest) + request.caller.client + ' ' + request.idempotency_key;
  const auto name = "netting-" + std::to_string(gross) + '-' + hex_of(sha256(identity)).substr(0, 16);
  if (records_.in_force(lost_request_type.name, name, at_any_time)) return std::nullopt;
  return Refusal{Errc::account_unavailable, "", say_compliance("only_if_lost", name),
                 say_compliance("same_key_later")};
}

}  // namespace settled
