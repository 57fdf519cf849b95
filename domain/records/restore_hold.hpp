#pragma once

#include "domain/records/record.hpp"

namespace settled {

/// A record that keeps money where it is. A restore sets it, or one person. Two people remove it.
constexpr RecordType restore_hold_type(std::string_view name, std::string_view purpose) noexcept {
  return {.name = name,
          .purpose = purpose,
          .check = [](const RecordCheck&) {},
          .changed_with = Scope::operations_write,
          .widens = [](const Record& change, const Records&) { return change.removed(); },
          .is_a_limit = true,
          .at_once = true};
}

}  // namespace settled
