// Reads a file of bank statements in any of its formats, with little memory. docs/reference/statements.md has
// the rules for users.
#pragma once
#include "domain/bulk/file_bytes.hpp"
#include "domain/statements/sheet_reading.hpp"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>

namespace settled {

struct StatementLimits {
  std::size_t file_bytes_max = std::size_t{2} << 30U;  // 2,000,000 entries of a camt.053 have about 1.5 GB
  std::size_t entries_max = 2'000'000;                 // of a file, with their parts
  std::size_t parts_max = 250'000;                     // of one entry: the largest file that we pay
  std::size_t zip_bytes_max = 512U << 20U, zipped_bytes_max = 64U << 20U;  // unpacked: all files; one
};

/// What a sheet leaves open. Other formats need none of it.
struct StatementChoices {
  SheetMapping sheet = {};
  std::string account = {}, currency = {};
  bool knows_account = false;   // so a sheet needs to name none
  bool knows_currency = false;  // from the account that a statement turns out to have
  /// The mappings that were saved for its bank. `sheet` is laid over the first one that fits its titles.
  std::vector<SheetMapping> saved = {};
  bool must_use_saved = false;  // If none fits, the first one is used all the same.
};

/// Gets the entries of a statement in the order of the file, and then the statement. It gets that also if the
/// file is refused in the middle of it.
struct StatementSink {
  std::function<void(BankEntry&&)> entry;
  std::function<void(BankStatement&&)> statement;
};

struct StatementFile {
  /// Why the file cannot be used. The sink may have got a part of it.
  std::optional<Refusal> refusal = {};
  SheetReading reading = {};
};

/// Recognises the format by the content, also of the files in a ZIP file. Throws if the disk fails, and what
/// the sink throws.
StatementFile read_statements(const FileBytes& content, const StatementChoices& choices,
                              const StatementSink& sink, const StatementLimits& limits = {});

}  // namespace settled
