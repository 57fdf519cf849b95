#include "domain/reconciliation/reconciliation.hpp"

#include "text/catalogue/banks/reconciliation.hpp"
#include "text/words.hpp"

namespace settled {
namespace {
constexpr std::array<std::string_view, 4> file_standings{"unconfirmed", "faulty", "evidence", "withdrawn"};
constexpr std::array<std::string_view, 3> match_states{"matched", "suggested", "undone"};

Text reason_in_words(const MatchView& match) {
  switch (match.reason) {
    case MatchReason::reference:
      return say_reconciliation("why_reference");
    case MatchReason::amount_and_party:
      return say_reconciliation("why_amount_and_party");
    case MatchReason::amount:
      return match.state == MatchState::suggested ? say_reconciliation("why_amount_perhaps")
                                                  : say_reconciliation("why_amount");
    case MatchReason::file_total:
      return say_reconciliation("why_file_total");
    case MatchReason::party_total:
      return say_reconciliation("why_party_total");
    case MatchReason::day_total:
      return say_reconciliation("why_day_total");
    case MatchReason::some_total:
      return say_reconciliation("why_some_total");
    case MatchReason::reversed:
      return say_reconciliation("why_reversed");
    case MatchReason::given_back:
      return say_reconciliation("why_given_back");
    case MatchReason::booked:
    case MatchReason::unexplained:
      return say_reconciliation("why_booked");
    case MatchReason::opening:
      return say_reconciliation("why_opening");
    case MatchReason::hub:
      return say_reconciliation("why_hub");
    case MatchReason::fees:
      return match.line_count > 0 ? say_reconciliation("why_fee") : say_reconciliation("why_fees_booked");
    case MatchReason::netting:
      return say_reconciliation("why_netting");
    case MatchReason::by_hand:
      break;
  }
  return say_reconciliation("why_by_hand");
}
}  // namespace

std::string_view to_string(FileStanding standing) {
  return file_standings.at(static_cast<std::size_t>(standing));
}
std::optional<FileStanding> file_standing_from(std::string_view text) {
  return named<FileStanding>(file_standings, text);
}
std::string_view to_string(MatchState state) { return match_states.at(static_cast<std::size_t>(state)); }
std::optional<MatchState> match_state_from(std::string_view text) {
  return named<MatchState>(match_states, text);
}

Text why_matched(const MatchView& match) {
  auto why = reason_in_words(match);
  if (match.fee > 0 && match.entry_count > 0)
    why = and_also(why, say_reconciliation("why_less_fee", format_for_people(match.fee, match.currency)));
  if (match.value_days == 0) return why;
  return match.value_days > 0 ? say_reconciliation("value_date_later", std::move(why), match.value_days)
                              : say_reconciliation("value_date_earlier", std::move(why), -match.value_days);
}

std::optional<std::int64_t> Proof::unexplained() const {
  if (!bank_balance) return std::nullopt;
  return must_add(must_add(*bank_balance, -book_balance),
                  must_add(must_add(open_entries, -open_lines), -opening_difference));
}
}  // namespace settled
