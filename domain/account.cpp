#include "domain/account.hpp"

#include "text/catalogue/accounts.hpp"
#include "text/catalogue/orders.hpp"

#include <array>

namespace settled {
namespace {
constexpr std::array<std::string_view, 14> kinds{"nostro",   "vostro",   "wallet",  "treasury", "fee",
                                                 "suspense", "clearing", "transit", "debt",     "own_transit",
                                                 "cost",     "income",   "tax",     "equity"};
}

std::string_view to_string(AccountKind kind) { return kinds.at(static_cast<std::size_t>(kind)); }

std::optional<AccountKind> account_kind_from(std::string_view text) {
  for (std::size_t i = 0; i < kinds.size(); ++i)
    if (kinds[i] == text) return static_cast<AccountKind>(i);
  return std::nullopt;
}

std::string_view to_string(AccountStatus status) { return status == AccountStatus::open ? "open" : "closed"; }

std::optional<AccountStatus> account_status_from(std::string_view text) {
  if (text == "open") return AccountStatus::open;
  if (text == "closed") return AccountStatus::closed;
  return std::nullopt;
}

std::int64_t available(std::int64_t balance, std::int64_t held, std::int64_t floor) {
  if (floor == no_floor) return std::numeric_limits<std::int64_t>::max();
  std::int64_t free = 0;
  // The difference does not fit into an int64. No order asks for more than the largest int64.
  if (__builtin_sub_overflow(balance - held, floor, &free)) return std::numeric_limits<std::int64_t>::max();
  return free;
}

std::optional<Refusal> floor_above_zero(std::int64_t floor, Currency currency) {
  if (floor <= 0) return std::nullopt;
  return Refusal{Errc::invalid_value, "/floor",
                 say_account("floor_above_zero", format_for_people(floor, currency)),
                 say_account("floor_form")};
}

Refusal insufficient_funds(const Account& account, std::int64_t asked) {
  const auto show = [&](std::int64_t minor) { return format_for_people(minor, account.currency); };
  auto holder = account.bank.empty() ? account.name : account.bank;
  if (holder.empty() && account.phone) holder = account.phone.masked();
  return {Errc::insufficient_funds, "/amount",
          say_order("insufficient_funds", std::string(to_string(account.kind)) + ' ' + holder, show(asked),
                    show(available(account)), show(account.balance), show(account.held))};
}
}  // namespace settled
