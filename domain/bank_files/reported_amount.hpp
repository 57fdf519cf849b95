// An amount as a report of a bank writes it.
#pragma once
#include "domain/money.hpp"

#include <optional>
#include <string>

namespace settled {

struct ReportedAmount {
  std::string value = {}, currency = {};
};

/// Nothing: it is no exact amount of a currency.
std::optional<Money> money_of(const ReportedAmount& amount);

}  // namespace settled
