#include "ledger/checks/restore_check.hpp"

#include "domain/bank.hpp"
#include "domain/merchants/restored_merchants.hpp"
#include "domain/payouts/payout.hpp"
#include "domain/settlements/holds.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/bank_reference.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/tries.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr int later_tries_max = 6;  // next banks and replays
}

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
  return known.lost_references.contains(reference.substr(0, 16));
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

std::optional<Refusal> RestoreCheck::paid_before(const Settlement& s) const {
  if (!is_lost(s.reference)) return std::nullopt;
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
