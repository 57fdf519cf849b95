// Reads a file of payments to wallets, such as salaries: a sheet (formats/sheets/table.hpp), or pain.001.
#pragma once
#include "domain/bulk/bulk_check.hpp"
#include "domain/bulk/file_bytes.hpp"
#include "domain/bulk/file_choices.hpp"
#include "formats/orders/payroll_accounts.hpp"
#include "formats/sheets/titles.hpp"

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

class Pain001Stream;
class RivalAmounts;
class TableReader;

/// The columns of a payroll, and what people call them.
TableForm payroll_form();

class PayrollFile {
 public:
  /// `today` is YYYY-MM-DD. This and `next` throw if the content cannot be read.
  PayrollFile(const FileBytes& content, std::string_view today, const FileChoices& choices = {});
  ~PayrollFile();
  PayrollFile(const PayrollFile&) = delete;
  PayrollFile& operator=(const PayrollFile&) = delete;

  /// Returns the next row, or nothing at the end. A row that cannot be read has its error.
  std::optional<BulkCells> next();
  /// Why the whole file cannot be used. Look again after the last row: a total may differ, or the file may be
  /// cut. Then no row may be paid.
  const std::optional<Refusal>& refusal() const { return refusal_; }
  /// Complete after the last row.
  FileLayout layout() const;

 private:
  std::optional<BulkCells> next_corrected();
  std::optional<BulkCells> next_row();
  std::optional<BulkCells> next_transfer();

  std::string provider_around(const SheetRow& row);
  void open_table(const FileBytes& content, const FileChoices& choices);

  std::string today_;
  bool may_be_wallets_ = false;            // the title of the accounts names no bank
  AccountHolders holders_;                 // of the whole file
  std::map<std::int64_t, RowEdit> edits_;  // of the rows that are still to come
  std::string provider_above_;
  std::vector<std::pair<std::size_t, std::string>> provider_columns_;  // whose titles name one: "N° Wave"
  std::unique_ptr<TableReader> table_;
  std::unique_ptr<RivalAmounts> rivals_;
  std::unique_ptr<Pain001Stream> transfers_;
  std::optional<Refusal> refusal_;
};

}  // namespace settled
