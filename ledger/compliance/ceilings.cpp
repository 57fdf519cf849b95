// Ceilings. A payment counts from its order on, and then on the day on which it is made. So the payments that
// are made on one day never pass the ceiling of a day, however long each has waited.
#include "domain/input.hpp"
#include "domain/merchants/merchant_settlement.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/checks/funds_check.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/house/compliance.hpp"

namespace settled {
namespace {
__extension__ std::int64_t within_range(__int128 sum) {
  return static_cast<std::int64_t>(std::clamp<__int128>(sum, -largest_balance, largest_balance));
}

bool passes_ceiling(std::int64_t ceiling, std::int64_t used, std::int64_t more) {
  return ceiling < largest_balance && more > ceiling - used;
}
}  // namespace

const WalletLimits& FundsCheck::limits_of(const AccountRow& wallet) const {
  const Micros now = settings_.clock();
  const Record* record = wallet_limits_record(records_.records(), wallet.currency, wallet.tier(), now);
  const auto [known, is_new] =
      limits_.try_emplace({wallet.currency, wallet.tier(), record ? record->version : 0});
  if (is_new) known->second = wallet_limits(records_.records(), wallet.currency, wallet.tier(), now);
  return known->second;
}

CeilingsUsed FundsCheck::ceilings_used(const AccountRow& wallet) const {
  const Date today = utc_day_of(settings_.clock());
  __extension__ __int128 balance = 0, day = 0, month = 0, received = 0;
  for (const AccountId id : customers_.together_with(wallet)) {
    const AccountRow& one = core_.accounts().at(id);
    if (one.currency != wallet.currency) continue;
    const WalletTurnover past = core_.accounts().turnover(id).on(today);
    const auto incoming = open_.incoming_to(id);
    const auto outgoing = open_.outgoing_from(id);
    balance += one.balance + incoming;
    day += past.sent_in_day + outgoing;
    month += past.sent_in_month + outgoing;
    received += past.received_in_month + incoming;
  }
  return {wallet.currency,
          within_range(balance),
          {today, within_range(day), within_range(month), within_range(received)},
          limits_of(wallet)};
}

std::optional<Refusal> FundsCheck::beyond_day_or_month(const Settlement& s, std::int64_t more) const {
  const AccountRow& sender = core_.accounts().at(s.debit_account);
  if (sender.kind != AccountKind::wallet) return std::nullopt;
  const auto [currency, balance, used, most] = ceilings_used(sender);
  const bool of_month = passes_ceiling(most.month_max, used.sent_in_month, more);
  if (!of_month && !passes_ceiling(most.day_max, used.sent_in_day, more)) return std::nullopt;
  const auto ceiling = format_for_people(of_month ? most.month_max : most.day_max, currency);
  return Refusal{Errc::amount_above_max, input::amount,
                 of_month ? say_compliance("beyond_month", sender.tier(), ceiling)
                          : say_compliance("beyond_day", sender.tier(), ceiling),
                 say_account("smaller_amount_or_tier")};
}

std::int64_t FundsCheck::largest_part(const Settlement& payout) const {
  return settles_a_merchant(payout) ? limits_of(core_.accounts().at(payout.debit_account)).transfer_max
                                    : largest_balance;
}

std::optional<Refusal> FundsCheck::beyond_senders_tier(const Settlement& s, std::int64_t besides) const {
  const AccountRow& sender = core_.accounts().at(s.debit_account);
  if (sender.kind != AccountKind::wallet) return std::nullopt;
  if (!settles_a_merchant(s))
    if (auto refusal = sends_too_much(limits_of(sender), sender.tier(), s.order.amount)) return refusal;
  return beyond_day_or_month(s, must_add(s.order.amount.minor, besides));
}

std::optional<Refusal> FundsCheck::beyond_ceilings_now(const Settlement& s) const {
  return is_spending(s.order) ? beyond_day_or_month(s, 0) : std::nullopt;
}

std::optional<Refusal> FundsCheck::beyond_receivers_tier(const Settlement& s, const char* field) const {
  const AccountRow& receiver = core_.accounts().at(s.credit_account);
  if (receiver.kind != AccountKind::wallet) return std::nullopt;
  const auto [currency, balance, used, most] = ceilings_used(receiver);
  const auto more =
      customers_.have_one_customer(s.debit_account, s.credit_account) ? 0 : s.order.amount.minor;
  if (auto full = holds_too_much(most, receiver.tier(), balance, more))
    return about_field(field, std::move(*full));
  if (!passes_ceiling(most.month_in_max, used.received_in_month, s.order.amount.minor)) return std::nullopt;
  return Refusal{Errc::amount_above_max, field, say_compliance("beyond_month_in", receiver.tier()),
                 say_account("smaller_amount_or_tier")};
}

}  // namespace settled
