// The ways to write amounts and dates, between which a file may leave the choice open.
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

namespace settled {

/// Which sign stands before the decimals. It decides only what the amount itself leaves open: "1,500".
enum class DecimalSign : std::uint8_t { unknown, point, comma };
/// "point", "comma"; empty for `unknown`.
std::string_view to_string(DecimalSign sign);
std::optional<DecimalSign> decimal_sign_from(std::string_view text);

enum class DateOrder : std::uint8_t { unknown, day_first, month_first };
/// Reads "day_first" or "month_first".
std::optional<DateOrder> date_order_from(std::string_view text);

}  // namespace settled
