// How much a wallet may hold and send, by the tier of its owner.
#pragma once
#include "domain/account.hpp"
#include "domain/calendars/calendar.hpp"
#include "domain/records/record.hpp"

namespace settled {

/// In minor units. Regulators set such limits by how well the owner is known.
struct WalletLimits {
  std::int64_t transfer_max = largest_balance;
  std::int64_t balance_max = largest_balance;
  std::int64_t day_max = largest_balance, month_max = largest_balance;  // sent
  std::int64_t month_in_max = largest_balance;                          // received
};

/// What a wallet has sent and received, up to the last day (UTC) on which it has done either.
struct WalletTurnover {
  Date day = {};
  std::int64_t sent_in_day = 0, sent_in_month = 0, received_in_month = 0;

  /// What still counts on that day. A clock that is set back begins no new day.
  WalletTurnover on(Date later) const;
  /// The sums stop at the largest balance.
  void add(std::int64_t sent, std::int64_t received);
};

/// The limits are records with names such as "XOF-1": the currency and the tier.
extern const RecordType wallet_limits_type;
const Record* wallet_limits_record(const Records& records, Currency currency, std::int16_t tier, Micros now);
/// What holds at this time. A tier without a record has no limits.
WalletLimits wallet_limits(const Records& records, Currency currency, std::int16_t tier, Micros now);

/// Refuses an amount that a wallet of this tier may not send at once.
std::optional<Refusal> sends_too_much(const WalletLimits& limits, std::int16_t tier, const Money& amount);
/// Refuses an amount that a wallet of this tier may not get. `expected`: its balance, and the money on its
/// way to it.
__extension__ std::optional<Refusal> holds_too_much(const WalletLimits& limits, std::int16_t tier,
                                                    __int128 expected, std::int64_t amount);
Refusal wallet_is_full(std::int16_t tier);

}  // namespace settled
