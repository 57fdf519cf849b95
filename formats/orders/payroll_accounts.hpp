// The bank accounts of a payroll: a RIB whose parts have a column each, and an account that several people
// have.
#pragma once
#include "domain/bulk/bulk_check.hpp"
#include "formats/sheets/sheet.hpp"

#include <unordered_map>

namespace settled {

/// Bank, branch, account and key.
inline constexpr std::size_t rib_parts = 4;
struct JoinedRib {
  std::string number;  // with the zeros that a spreadsheet drops. Its key may be wrong or missing
  std::size_t first_column = 0;
};
/// Nothing unless this column is one of four that have the parts of a RIB.
std::optional<JoinedRib> rib_around(const SheetRow& row, std::size_t column);

/// "msisdn" or "bank_account", if this cell of a column that is not read may be another number to pay than
/// `payee`. Otherwise empty.
std::string_view field_of_number(std::string_view title, std::string_view cell, std::string_view payee);

class AccountHolders {
 public:
  /// REQUIRES: each row once, in their order.
  void note(const BulkCells& row);
  /// A row that has the account of this one under another name; or 0.
  std::int64_t rival_of(const BulkCells& row) const;

 private:
  struct Holder {
    std::uint64_t name = 0;
    std::int64_t row = 0, other_row = 0;
  };
  std::unordered_map<std::uint64_t, Holder> by_account_;
};

}  // namespace settled
