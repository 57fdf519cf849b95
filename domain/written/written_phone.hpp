// Phone numbers as people write them, and as spreadsheets damage them. Files and JSON share this reader. It
// gives the number that was meant, or a refusal.
#pragma once
#include "domain/phone.hpp"
#include "domain/written/number_plan.hpp"

#include <optional>
#include <string_view>

namespace settled {

/// The country of a number without a country code. The same digits are a number in several countries.
struct PhoneHome {
  std::string_view country = {};   // its code
  std::string_view currency = {};  // counts if there is no `country`, and only one country has it
};

/// Reads "+221 77 123 45 67", "00221771234567" and "221771234567.0". At home it also reads "024 123 4567",
/// and a number that has lost its first 0. A number with its country code needs only the right length here,
/// because a wallet of this ledger may have it: see `cannot_exist`. Errors: invalid_value.
Result<PhoneNumber> phone_from(std::string_view text, const NumberPlans& plans = known_number_plans(),
                               const PhoneHome& home = {});

/// Refuses a number with first digits that its country does not have. Ask before money goes to an operator,
/// and before a wallet is opened.
std::optional<Refusal> cannot_exist(PhoneNumber phone, const NumberPlans& plans);

/// For a search or a list of numbers: also takes "+" and digits of a country that only a record has added.
/// None: the text is no number.
PhoneNumber any_phone_from(std::string_view text);

}  // namespace settled
