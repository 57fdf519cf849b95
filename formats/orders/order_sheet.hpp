// Reads orders between banks from a sheet (formats/sheets/table.hpp), for `settlectl settlement send` and
// `settlectl settlement net`.
#pragma once
#include "formats/orders/order_row.hpp"
#include "formats/sheets/table.hpp"

#include <optional>

namespace settled {

/// The fields of an order as columns, and what people call them.
TableForm order_form();

class OrderSheet {
 public:
  /// This and `next` throw if the disk fails.
  explicit OrderSheet(const FileBytes& content, const FileChoices& choices = {});

  /// Returns the next order, or the errors in its row. Nothing at the end, or after a refusal.
  std::optional<OrderRow> next();
  /// Why no order of the file may be sent. Look again after the last row.
  const std::optional<Refusal>& refusal() const { return table_.refusal(); }
  const FileLayout& layout() const { return table_.layout(); }
  bool is_workbook() const { return table_.is_workbook(); }

 private:
  void check_columns(const FileChoices& choices);
  std::string day_in(const std::string& cell, std::size_t row);
  void decide_dates(const std::string& cell, std::size_t row);
  std::string former_key(const TableRow& cells, const SettlementOrder& order) const;

  TableReader table_;
  DateOrder dates_;
};

}  // namespace settled
