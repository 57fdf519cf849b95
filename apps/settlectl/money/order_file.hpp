// Reads a file of orders, a sheet or pain.001, into rows for `settlectl settlement send`.
#pragma once
#include "domain/beneficiaries/bank_directory.hpp"
#include "domain/bulk/file_choices.hpp"
#include "formats/orders/order_row.hpp"

#include <fstream>
#include <string>
#include <vector>

namespace settled::ctl {

/// One row of the input, and its result.
struct Row {
  std::size_t number = 0;
  std::string obligation_id;
  Money amount;
  std::string key;       // idempotency key; empty if the row could not be read as an order
  std::string body;      // the order as JSON, with its key
  std::string retry_of;  // in place of `body`: the order that ended unpaid
  std::string id;        // set_…, once the server has accepted it
  std::string status;    // COMPLETED …; REFUSED, DUPLICATE and UNKNOWN (no definite answer) are our own
  std::string bank_reference, code, detail;
  std::size_t duplicate_of = 0;  // 1 + the index of the first row with the same key
  bool settled() const;          // nothing more will happen to this row
  bool failed() const { return status == "FAILED" || status == "ROLLED_BACK" || status == "REFUSED"; }
};

struct OrderFile {
  std::string format;  // "CSV", "XLSX", "pain.001.001.09"
  std::vector<Row> rows;
  std::vector<std::string> warnings;
};

/// Throws Stop if nothing in the file can be read. Also throws if the totals in a pain.001 do not match its
/// transfers; with `ignore_totals`, this is only a warning.
OrderFile read_order_file(const std::string& path, const FileChoices& choices, bool ignore_totals,
                          const Directories& directories);

/// One row per input row: row, obligation_id, id, status, bank_reference, code, detail. It is written to a
/// second file, which is renamed at the end. So a program that reads the result never finds half of it.
class ResultFile {
 public:
  /// Opens the file before anything is sent, because no money may move if the result cannot be saved. Throws
  /// Stop if the path is the file of orders, is not a regular file, or cannot be written.
  ResultFile(std::string path, const std::string& input);
  ~ResultFile();
  ResultFile(const ResultFile&) = delete;
  ResultFile& operator=(const ResultFile&) = delete;
  /// Call it once. Throws Stop.
  void write(const std::vector<Row>& rows);
  const std::string& path() const { return path_; }

 private:
  const std::string path_, unfinished_;
  std::ofstream out_;
  bool kept_ = false;
};

}  // namespace settled::ctl
