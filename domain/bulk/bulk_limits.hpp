// Up to which sum the person who has uploaded a file of payments may approve it alone.
#pragma once
#include "domain/money.hpp"
#include "domain/records/record.hpp"

#include <cstdint>
#include <optional>

namespace settled {

/// The limits are records with the name of their currency, such as "XOF".
extern const RecordType bulk_limits_type;
/// In minor units. Nothing: there is no record for this currency.
std::optional<std::int64_t> bulk_alone_max(const Records& records, Currency currency, Micros now);

}  // namespace settled
