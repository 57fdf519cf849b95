// The terms in which the ledger, the reports and the breaks speak of matching: days, items and reasons.
#pragma once
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// Days since 1970.
using DayNumber = std::int32_t;
/// "2026-11-20".
std::string day_text(DayNumber day);

/// Stored with each match: never rename one.
enum class MatchReason : std::uint8_t {
  reference,
  amount_and_party,
  amount,
  file_total,
  party_total,
  day_total,
  some_total,  // only of a suggestion
  reversed,    // lines that cancel one another
  given_back,  // entries that cancel one another
  booked,      // with the booking that ended a break, or with a funding by rule
  opening,     // entries that the first statement's opening balance includes
  hub,         // the payments of one settlement of the hub, which are not in our books
  by_hand,
  unexplained,  // an entry that was posted for what the statements leave unexplained
  fees,         // a line that is only a fee, or the entry that books the fees of a statement
  netting,      // the legs of one netting that have gone through our account
};
std::string_view to_string(MatchReason reason);
std::optional<MatchReason> match_reason_from(std::string_view text);

/// A line or an entry of one account, the difference with which its first statement opens, a sum by which
/// its statements do not follow one another, or fees of one statement.
struct ItemName {
  enum class Of : std::uint8_t { line, entry, opening, gap, fees };
  Of of = Of::line;
  std::int64_t id = 0;

  /// "line 17".
  std::string text() const;
  std::string_view kind() const;
  /// Returns nothing for an empty kind.
  static std::optional<ItemName> from(std::string_view kind, std::int64_t id);
  friend auto operator<=>(const ItemName&, const ItemName&) = default;
};

}  // namespace settled
