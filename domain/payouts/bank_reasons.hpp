// The reason codes of ISO 20022: what each says, and what may follow from it.
#pragma once
#include "text/text.hpp"

#include <cstdint>
#include <string_view>

namespace settled {

enum class ReasonClass : std::uint8_t {
  for_people,  // it is about the beneficiary, or is not known. A bank may hide its suspicion behind such a
               // code
  this_bank,   // another bank may pay
  compliance,
  duplicate,     // no refusal: the first one has arrived
  not_received,  // no refusal: it may still arrive
};

ReasonClass class_of_reason(std::string_view code);

/// In place of a bank's reason: two people have given the money back at the house's cost.
inline constexpr const char* advanced_by_house = "HOUSE";
/// The same for a sale that its operator has taken back.
inline constexpr const char* reversed_by_operator = "REVERSED";

/// Returns true if the bank says that the beneficiary's account is closed or does not exist.
inline bool is_dead_account(std::string_view code) {
  return code == "AC01" || code == "AC03" || code == "AC04" || code == "AC07";
}

/// "the account is closed (AC04)". A code that we do not know stays as it is.
Text reason_in_words(std::string_view code);
}  // namespace settled
