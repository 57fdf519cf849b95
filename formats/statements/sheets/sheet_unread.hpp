// A column that no field has may still say that a row has failed, goes the other way, is in another currency,
// or has its amount there. Its cells show that, whatever its title is.
#pragma once
#include "formats/sheets/sheet.hpp"

#include <optional>
#include <set>
#include <string>

namespace settled {

class UnreadColumn {
 public:
  /// A cell of a dated row. REQUIRES: it is not empty.
  void take_words(std::string_view cell, std::size_t row);
  /// The same cell, if it is an amount other than zero.
  void take_amount(std::string_view cell, std::size_t row, bool row_has_money);
  /// False once it has had an amount beside that of a row.
  bool may_have_the_money() const { return !beside_money_; }

  // Each gives the cell that makes it a question, or null.
  /// `is_text`: it is read as a text, in which a payer can write any word.
  const CellExample* like_a_status(bool is_text) const;
  /// A word that does not say "booked", if another one or the title speaks of a status.
  const CellExample* like_an_unknown_status(std::string_view title, bool is_text) const;
  const CellExample* like_a_direction() const;
  const CellExample* like_a_currency() const;
  const CellExample* like_an_amount() const;
  const CellExample* like_a_fee(std::string_view title) const;

 private:
  std::set<std::string, std::less<>> seen_;
  CellExample first_, unknown_, not_booked_, in_place_of_money_;
  bool only_statuses_ = true, only_directions_ = true, only_currencies_ = true;
  bool has_booked_ = false, names_a_side_ = false, beside_money_ = false;
};

}  // namespace settled
