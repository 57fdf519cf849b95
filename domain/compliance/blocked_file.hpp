// The file of `compliance.blocked_list`, ready for screening.
#pragma once
#include "domain/compliance/screening_list.hpp"
#include "domain/rules/screening.hpp"

namespace settled {

/// Its whole words hold by rules of their own, and near matches as for any list.
struct BlockedFile {
  explicit BlockedFile(BlockedList read);
  BlockedList list;
  ScreeningList near;
};

}  // namespace settled
