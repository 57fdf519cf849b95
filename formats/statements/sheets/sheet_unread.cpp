#include "formats/statements/sheets/sheet_unread.hpp"

#include "domain/written/written_amount.hpp"
#include "formats/sheets/titles.hpp"
#include "formats/statements/sheets/sheet_form.hpp"
#include "formats/statements/sheets/sheet_words.hpp"
#include "text/encoding/unicode.hpp"

#include <algorithm>

namespace settled {
namespace {
const CellExample* example_if(bool condition, const CellExample& example) {
  return condition && example.row != 0 ? &example : nullptr;
}
}  // namespace

void UnreadColumn::take_words(std::string_view cell, std::size_t row) {
  constexpr std::size_t looked_at_max = 200;  // a column of statuses has few different ones
  if (seen_.size() == looked_at_max || seen_.contains(cell)) return;
  seen_.emplace(cell.substr(0, looked_at_max));
  const auto key = word_key(cell);
  const bool is_booked = status_named(key) == EntryStatus::booked, has_failed = says_not_booked(cell);
  first_.keep_first(cell, row);
  if (!is_booked) unknown_.keep_first(cell, row);
  if (has_failed) not_booked_.keep_first(cell, row);
  has_booked_ = has_booked_ || is_booked;
  only_statuses_ = only_statuses_ && (is_booked || has_failed ||
                                      std::ranges::any_of(folded_words(cell), [](const std::string& word) {
                                        return status_named(word).has_value();
                                      }));
  only_directions_ = only_directions_ && cell != "-" && direction_named(key);
  names_a_side_ = names_a_side_ || key == "debit" || key == "credit";
  only_currencies_ = only_currencies_ && is_currency_word(cell);
}

void UnreadColumn::take_amount(std::string_view cell, std::size_t row, bool row_has_money) {
  beside_money_ = beside_money_ || row_has_money;
  in_place_of_money_.keep_first(cell, row);
}

const CellExample* UnreadColumn::like_a_status(bool is_text) const {
  return example_if(!is_text || only_statuses_, not_booked_);
}

const CellExample* UnreadColumn::like_an_unknown_status(std::string_view title, bool is_text) const {
  return example_if(says_status(title) || (!is_text && has_booked_), unknown_);
}

const CellExample* UnreadColumn::like_a_direction() const {
  return example_if(only_directions_ || names_a_side_, first_);
}

const CellExample* UnreadColumn::like_a_currency() const { return example_if(only_currencies_, first_); }

const CellExample* UnreadColumn::like_an_amount() const {
  return example_if(!beside_money_, in_place_of_money_);
}

const CellExample* UnreadColumn::like_a_fee(std::string_view title) const {
  const auto words = folded_words(title);
  return example_if(any_listed(fee_titles, words) && !any_listed("id no number numero rate taux type", words),
                    in_place_of_money_);
}

}  // namespace settled
