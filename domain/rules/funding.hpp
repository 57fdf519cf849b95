// Money that came in from outside: which account it belongs to, and how a second person approves a large
// amount.
#pragma once
#include "domain/ids.hpp"
#include "domain/money.hpp"
#include "domain/records/record.hpp"
#include "domain/rules/limits.hpp"

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

struct Funding {
  AccountId account;
  Money amount;
  std::string reference;   // of the payment, as the bank's statement has it
  std::string value_date;  // YYYY-MM-DD, or empty
  friend bool operator==(const Funding&, const Funding&) = default;
};

/// A funding above the limit of one person. The ledger posts it in the commit that approves the record.
extern const RecordType funding_type;
/// The record's value.
std::string value_of(const Funding& funding);
/// REQUIRES: the record is of the kind `funding`, and is not removed.
Funding funding_from(const Record& record);

/// Reads "XOF=5000000" into the limits. Returns what is wrong.
std::optional<Refusal> read_funding_limit(std::string_view setting, FundingLimits& limits);

/// True if two references differ only in case and in blanks around them.
bool same_reference(std::string_view a, std::string_view b);

inline constexpr std::size_t funding_reference_max = 35;  // as in ISO 20022

}  // namespace settled
