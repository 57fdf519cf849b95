// Finds what happened in a period. There is no index on times: ids and event numbers rise with them.
#pragma once
#include "text/time.hpp"

#include <pqxx/transaction_base>

#include <cstdint>
#include <string>

namespace settled {

/// As SQL: timestamptz '2026-12-17T06:20:00.000000Z'.
std::string moment(Micros at);
/// The smallest id that was made at this time, in quotes.
std::string id_at(Micros at);

/// A condition that selects the events of the period, from its first moment and before its second one.
std::string events_between(pqxx::transaction_base& tx, Micros from, Micros to);

}  // namespace settled
