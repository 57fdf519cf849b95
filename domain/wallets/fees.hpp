// Fee schedules: what a transfer or a payment costs, and who pays it.
#pragma once
#include "domain/money.hpp"
#include "domain/records/record.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace settled {

/// The fee for amounts up to `up_to`: flat + the share of the amount, and then at least `min` and at most
/// `max`. All but `per_million` are minor units.
struct FeeBand {
  std::optional<std::int64_t> up_to;  // none: every larger amount
  std::int64_t flat = 0;
  std::int64_t per_million = 0;  // 1.25 % is 12'500
  std::int64_t min = 0;
  std::optional<std::int64_t> max;
};

/// Of transfers or payments in this currency.
struct FeeSchedule {
  Currency currency;
  bool payee_pays = false;
  std::vector<FeeBand> bands;  // ascending by `up_to`; only the last one may have none
  std::int64_t tax_per_million = 0;
  bool tax_included = false;  // in the bands; otherwise it comes on top
  bool rounds_up = false;     // otherwise a share is rounded to the nearest minor unit, a half up
};

class JsonFields;  // domain/records/json_fields.hpp
/// Reads the members up_to, flat, percent, min and max, and notes everything that is wrong with them.
FeeBand fee_band_from(JsonFields& fields, Currency currency);

enum class Charged : std::uint8_t { transfer, collection, payout, between_operators, incoming };
/// The schedules are records (domain/wallets/fee_schedule.cpp). The one for transfers has the name of its
/// currency, "XOF"; the ones for payments from and to wallets at operators are "XOF-collect", "XOF-payout"
/// and "XOF-transfer". "XOF-receive" is for what another institution sends. A merchant's own, such as
/// "XOF-collect@shop", comes before these.
extern const RecordType fee_schedule_type;
/// The tax on all fees of a currency, under its name.
extern const RecordType fee_tax_type;
std::string fee_schedule_name(Currency currency, Charged what, const std::string& owner = {});
/// What a transfer costs.
struct Fee {
  std::int64_t minor = 0;
  bool payee_pays = false;
  std::int64_t tax = 0;  // a part of `minor`
};
/// The schedule that holds at this time. Nothing: there is no fee.
std::optional<FeeSchedule> fee_schedule(const Records& records, Currency currency, Micros now, Charged what,
                                        const std::string& owner = {});
const Record* fee_schedule_record(const Records& records, Currency currency, Micros now, Charged what,
                                  const std::string& owner);
/// The `owner` whose price counts; empty: the general one. A merchant's own price for transfers counts only
/// where it bears it, so what it pays for receiving never falls on its payees. `receiver` owns the wallet
/// that a transfer credits.
std::string whose_price(const Records& records, Currency currency, Micros now, Charged what,
                        const std::string& sender, const std::string& receiver = {});
/// By the schedule that holds at this time. Refuses amounts that no account can hold, and those that would
/// leave the payee nothing.
Result<Fee> fee_for(const Records& records, const Money& amount, Micros now, Charged what = Charged::transfer,
                    const std::string& owner = {});

/// "1.25" is 12'500 millionths. Nothing: it is no percentage from 0 to 100 with at most four decimals.
std::optional<std::int64_t> per_million_from(std::string_view percent);

/// Returns 0 if the amount is above all bands.
Fee fee_and_tax_of(const FeeSchedule& schedule, std::int64_t amount);
inline std::int64_t fee_of(const FeeSchedule& schedule, std::int64_t amount) {
  return fee_and_tax_of(schedule, amount).minor;
}

/// The part of the fee that goes back with a refund. `before` and `now` are what was refunded before, and
/// with this refund. The parts of several refunds add up to the same share of the fee as the refunds of the
/// amount, and after the last refund to the whole fee.
std::int64_t refunded_fee(std::int64_t fee, std::int64_t amount, std::int64_t before, std::int64_t now);

}  // namespace settled
