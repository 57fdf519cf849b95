// Tells what a file is by its content. Its name says nothing.
#pragma once
#include "domain/bulk/file_bytes.hpp"
#include "domain/refusal.hpp"

#include <cstdint>

namespace settled {

enum class FileKind : std::uint8_t { text, workbook, xml };

/// Refuses what no reader takes, by name: .xls, a workbook with a password, a web page, PDF, GZIP.
Result<FileKind> kind_of_file(const FileBytes& content);

/// Why a whole file cannot be used, and what to do.
inline Refusal file_refusal(Text why, Text remedy) {
  return {Errc::file_refused, "file", std::move(why), std::move(remedy)};
}

/// A file of payments may have so many. The check of a payroll remembers about 100 bytes of each.
inline constexpr std::size_t file_rows_max = 250'000;

}  // namespace settled
