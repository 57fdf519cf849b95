// How much a wallet may hold and send, by the tier of its owner.
#pragma once
#include "domain/account.hpp"
#include "domain/records/record.hpp"

namespace settled {

/// In minor units. Regulators set such limits by how well the owner is known.
struct WalletLimits {
  std::int64_t transfer_max = largest_balance;
  std::int64_t balance_max = largest_balance;
};

/// The limits are records with names such as "XOF-1": the currency and the tier.
extern const RecordType wallet_limits_type;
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
