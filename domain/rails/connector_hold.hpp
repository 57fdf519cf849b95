// A connector that people hold: no payment is sent over it, and none of its orders expires. Payments that are
// at the bank already are not called back, and the bank is still asked about payments in doubt. The hold is a
// record, so it survives a restart.
#pragma once
#include "domain/records/record.hpp"

#include <string>
#include <string_view>

namespace settled {

struct ConnectorHold {
  std::string by, reason;
  Micros at = 0;           // 0: it is not held
  Micros released_at = 0;  // the end of the last hold, if it is not held now; 0: there was none

  bool held() const { return at != 0; }
};

ConnectorHold connector_hold(const Records& records, std::string_view connector);

extern const RecordType connector_hold_type;

}  // namespace settled
