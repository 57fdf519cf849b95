// Reads pain.002, pacs.002, pacs.004 and camt.029 of any version, alone or in an envelope.
#pragma once
#include "domain/bank_files/bank_report.hpp"
#include "domain/bulk/file_bytes.hpp"

#include <optional>

namespace settled {

/// Nothing: the XML is none of these. Errors: those of XmlStream, and file_refused for several messages in
/// one file.
Result<std::optional<BankReport>> read_bank_report(const FileBytes& content);
}  // namespace settled
