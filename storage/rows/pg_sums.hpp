// Sums of money over many rows. After a certain number of rows the server stops counting, so that a sum over
// millions does not take long.
#pragma once
#include "messages/views.hpp"

#include <pqxx/result>

#include <cstdint>
#include <string>

namespace settled {

inline constexpr std::int64_t counted_max = 100'000;
/// For sums that have to be complete: then only the time limit ends them.
inline constexpr std::int64_t count_all = 1'000'000'000'000;

/// A select that counts the rows of `source`, and adds up their columns `amount` by `currency`. `of` and
/// `connector` are expressions for those members of a GroupSum.
std::string sum_up(const std::string& of, const std::string& connector, const std::string& source,
                   std::int64_t most = counted_max);
/// Minor units, which may be more than an int64 holds, as decimal text: "150025" in EUR is "1500.25".
std::string decimal(std::string minor, Currency currency);
/// REQUIRES: `rows` are those of `sum_up`.
GroupSums sums_of(const pqxx::result& rows);

}  // namespace settled
