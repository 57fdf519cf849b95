// The mappings that we ship, for the exports of the region's operators. They follow public examples.
#pragma once
#include "domain/statements/sheet_mapping.hpp"

namespace settled {

struct KnownExport {
  std::string_view name;
  /// A column that it names, and that the sheet does not have, is passed over.
  SheetMapping mapping;
};

/// Null if no export has these titles.
const KnownExport* export_with_titles(const std::vector<std::string>& titles);

}  // namespace settled
