#include "ledger/checks/merchant_check.hpp"

#include "domain/bank.hpp"
#include "domain/payouts/bank_reasons.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/payer_charge.hpp"
#include "text/catalogue/house/merchants.hpp"

#include <algorithm>

namespace settled {
FoundReasons doubt_about_carried(const Try& carried, const SettlementOrder& next) {
  const Settlement& s = carried.settlement;
  const auto id = s.id.text();
  if (kept_for_free(carried) > 0 || s.failure_code == to_string(Errc::resolved_not_executed))
    return may_repeat(id, say_merchant("earlier_payout_may_be_paid", id));
  if (s.stopped == Stop::dismissed) return may_repeat(id, say_merchant("earlier_was_dismissed", id));
  // Funds and limits are checked at an order's turn, which comes after its release.
  const bool was_released = s.failure_code == to_string(Errc::insufficient_funds) ||
                            s.failure_code == to_string(Errc::amount_above_max);
  if (s.status == Status::FAILED && s.opened_as == Status::VALIDATING && !was_released)
    return may_repeat(id, say_merchant("earlier_not_released", id));
  if (auto doubt = doubt_about(carried); !doubt.empty()) return doubt;
  // The codes AC… are about the account, and a return keeps the fee.
  if (s.returned != 0 && s.order.payee.id == next.payee.id &&
      (s.fee > 0 || s.return_reason.starts_with("AC")))
    return may_repeat(id, say_merchant("account_has_returned", id, reason_in_words(s.return_reason)));
  return {};
}

std::optional<Refusal> check_merchants_wallet(const ChangeRecord& change, const LedgerCore& core) {
  if (change.kind != merchant_plan_type.name || change.value.empty()) return std::nullopt;
  const auto value = json_value_from(change.value).value_or(JsonValue{});
  const AccountRow* wallet = core.accounts().find(AccountId::from(change.name).value_or(AccountId{}));
  const auto owner = core.accounts().owner(wallet);
  if (!wallet || owner.empty() || wallet->id.text() != change.name)
    return Refusal{Errc::unknown_account, input::record_name,
                   say_merchant("no_merchants_wallet", change.name)};
  if (text_of(value, "merchant") == owner && text_of(value, "currency") == wallet->currency.code())
    return std::nullopt;
  return Refusal{Errc::invalid_value, input::value,
                 say_merchant("wallet_is_of", owner, wallet->currency.code())};
}

bool is_further_account(const ChangeRecord& change, const Records& records, Micros now) {
  if (change.kind != merchant_plan_type.name || change.value.empty() ||
      records.in_force(change.kind, change.name, now))
    return false;
  const auto value = json_value_from(change.value).value();
  const JsonValue* account = value.member("bank_account");
  if (!account || value.member("new_account")) return false;
  const auto is_its_plan = [merchant = text_of(value, "merchant")](const Record& one) {
    return one.state == RecordState::in_force && !one.removed() &&
           text_of(json_value_from(one.value).value(), "merchant") == merchant;
  };
  bool has_had_a_plan = false;
  for (const auto wallet : records.names(change.kind)) {
    if (wallet == change.name || std::ranges::none_of(records.history(change.kind, wallet), is_its_plan))
      continue;
    const auto other = merchant_plan(records, AccountId::from(wallet).value(), now);
    if (other && other->pays_from <= now && other->payee.id.id == text_of(*account, "account_number") &&
        one_bank(other->payee.bank, text_of(*account, "bank")))
      return false;
    has_had_a_plan = true;
  }
  return has_had_a_plan;
}

}  // namespace settled
