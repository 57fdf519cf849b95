// A national account number may be unique only with the clearing number of its branch, such as a sort code.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <string_view>

namespace settled {

struct ClearingSystem {
  std::string_view country;
  std::size_t shortest = 0, longest = 0;  // of its numbers
  std::string_view iso;                   // the ClrSysId of ISO 20022
  std::string_view mt = {};               // the code after // in field 57 of an MT103; empty: it has none
  bool mt_without_bic = false;            // only option C of that field takes the number
};

/// By the country of the account and the length of the clearing number. Null: we know none.
const ClearingSystem* clearing_system_of(const SettlementOrder& order);

/// True if the order has a clearing number and no IBAN. An IBAN names its account alone.
bool needs_clearing_number(const SettlementOrder& order);

}  // namespace settled
