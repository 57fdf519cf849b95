// A netting run with its options, and its sheet.
#pragma once

#include "domain/nettings/netting_position.hpp"
#include "http/json/shape.hpp"
#include "http/sheet_answer.hpp"
#include "messages/nettings.hpp"

namespace settled {

/// What holds it up, and the options side by side. `asked` may name banks to leave out, and funds.
void netting_options_shape(Shape out, const RunFound& found, const NettingChoice& asked);
void netting_run_shape(Shape out, const RunFound& found, const NettingChoice& asked);
/// Those who owe come first.
Response netting_sheet(const std::string& reference, const NetAmounts& legs, Currency currency, Lang lang);
void netting_position_shape(Shape out, const NettingPosition& position);

}  // namespace settled
