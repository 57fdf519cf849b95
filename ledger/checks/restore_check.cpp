#include "ledger/checks/restore_check.hpp"

#include "domain/bank.hpp"
#include "domain/merchants/merchant_settlement.hpp"
#include "domain/merchants/restored_merchants.hpp"
#include "domain/payouts/payout.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/bank_reference.hpp"
#include "text/catalogue/house/merchants.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr int later_tries_max = 6;  // next banks and replays
}

bool RestoreCheck::awaits_statements(const Settlement& s) const {
  if (settles_a_merchant(s) && !lets_plans_pay()) return true;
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

bool RestoreCheck::may_have_left(const Settlement& slice, const std::string& connector) const {
  if (known.lost_references.empty()) return false;
  const auto is_lost = [&](const std::string& reference) {
    return known.lost_references.contains(reference.substr(0, 16));
  };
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
bool RestoreCheck::lets_plans_pay() const { return may_settle_merchants(records_, known.at); }

bool RestoreCheck::may_be_paid_out(AccountId wallet) const {
  return known.at != 0 && !records_.history(merchant_plan_type.name, wallet.text()).empty() &&
         !lets_plans_pay();
}

std::optional<Refusal> RestoreCheck::cannot_let_plans_pay(const std::string& name) const {
  const auto refuse = [](Text why) { return Refusal{Errc::illegal_transition, "", std::move(why)}; };
  if (const auto last = std::to_string(known.at); name != last || settings_.quarantined())
    return refuse(say_merchant("not_the_last_restore", last));
  for (const AccountRow& ours : core_.accounts().rows()) {
    if (ours.kind != AccountKind::treasury || ours.status != AccountStatus::open) continue;
    if (known.without_statement.contains(ours.id))
      return refuse(say_merchant("plan_awaits_statement", ours.id.text(), ours.bank()));
    if (const auto debits = breaks_.unbooked_debits(ours.id); !debits.empty())
      return refuse(say_merchant("debit_may_be_settlement", format_for_people(debits.front(), ours.currency),
                                 ours.id.text()));
  }
  return std::nullopt;
}

}  // namespace settled
