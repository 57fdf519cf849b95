// Reads a file of payments to wallets, such as salaries: CSV as spreadsheets write it in English and in
// French, or pain.001. The first row of a CSV file names the columns, in any order.
#pragma once
#include "domain/bulk_check.hpp"
#include "domain/file_bytes.hpp"

#include <memory>
#include <optional>
#include <string_view>

namespace settled {

class PayrollFile {
 public:
  /// `today` is YYYY-MM-DD. This and `next` throw if the content cannot be read.
  PayrollFile(const FileBytes& content, std::string_view today);
  ~PayrollFile();
  PayrollFile(const PayrollFile&) = delete;
  PayrollFile& operator=(const PayrollFile&) = delete;

  /// Returns the next row, or nothing at the end. A row that cannot be read has its error.
  std::optional<BulkCells> next();
  /// Why the whole file cannot be used. Look again after the last row: a quote that is never closed hides the
  /// rows behind it, so none of them may be paid.
  const std::optional<Refusal>& refusal() const;

 private:
  struct Source;
  struct Csv;
  struct Xml;
  std::unique_ptr<Source> source_;
};

}  // namespace settled
