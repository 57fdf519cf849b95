// A restored backup shows takings that lost settlements have paid out. So no plan pays until two people have
// said that each wallet is right again.
#pragma once

#include "domain/records/record.hpp"

namespace settled {

/// Its name is the time of the restore, in microseconds. So it never counts for a later one.
extern const RecordType merchants_restored_type;

/// `restored_at` is 0 if no backup was ever restored.
bool may_settle_merchants(const Records& records, Micros restored_at);

}  // namespace settled
