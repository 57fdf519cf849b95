// The states and kinds of payments in words, for pages and the command line.
#pragma once
#include "text/text.hpp"

#include <string_view>

namespace settled {

/// Of a stage or a status: "CONFIRMED" is "paid". A word that we do not know stays as it is.
Text state_in_words(std::string_view state);
/// "payout" is "money paid out".
Text kind_in_words(std::string_view kind);
/// What counts when the way of a payment is chosen: "speed".
Text term_in_words(std::string_view term);
/// Why an operator could not take a payment: "no_account" is "we have no account there".
Text exclusion_in_words(std::string_view reason);

}  // namespace settled
