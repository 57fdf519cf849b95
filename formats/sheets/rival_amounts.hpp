// Finds a column that is not read and may be the real amount, because it follows from the one that is read:
// "Reste à payer" is "Salaire" less "Avance". The figures show that, whatever the titles are.
#pragma once
#include "formats/sheets/find_table.hpp"

namespace settled {

class RivalAmounts {
 public:
  /// Watches nothing if a person has chosen the column of the amount, or the table has none.
  RivalAmounts(const Heading& heading, const TableForm& form);

  /// REQUIRES: the row is a payment.
  void take(const SheetRow& row);
  /// Returns the question about the likeliest rival. Call it after the last row.
  std::optional<Refusal> question(const FoundTable& table, const TableForm& form) const;

 private:
  /// The figures of a row, by column. They are only compared, so they need not be exact.
  using Figures = std::vector<double>;
  struct Column {
    std::size_t place = 0, equal_rows = 0, rows_of_words = 0;
    std::vector<Figures> differing = {};  // the first rows in which it is not the amount
  };
  /// The other columns from which a rival is computed. Nothing: it does not follow from the amount.
  using Terms = std::optional<std::vector<std::size_t>>;

  Figures figures_of(const SheetRow& row) const;
  std::vector<std::size_t> others_beside(const Column& column) const;
  Terms as_sum(const Column& column) const;
  Terms as_product(const Column& column) const;
  bool is_near_the_amount(const Column& column, const Heading& heading) const;
  bool comes_before_the_amount(const Column& column, const std::vector<std::size_t>& terms,
                               const Heading& heading) const;

  std::size_t amount_ = 0, width_ = 0;
  std::vector<Column> unread_;
};

}  // namespace settled
