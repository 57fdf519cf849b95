// A connector as a record: {"type": "rest_bank", "settings": {…}}. The connector manager checks the settings
// before they are proposed, because that needs their secrets (runtime/rails/connector_manager.hpp).
#pragma once
#include "domain/records/record.hpp"

namespace settled {

extern const RecordType connector_record_type;

struct ConnectorRecord {
  std::string name;
  std::int64_t version = 0;
  std::string value;  // of a removed one: its last
  bool removed = false;
};

/// True for the value of a removal, and of a change to a test system.
bool leaves_its_bank(const std::string& value);

/// A setting that names a secret outside the allowed places.
struct ForeignSecret {
  std::string setting, reference;
};
std::vector<ForeignSecret> secrets_outside(const std::vector<std::string>& prefixes,
                                           const std::string& value);

/// All that were ever approved. The newest version counts, even if the clock was set back.
std::vector<ConnectorRecord> connector_records(const Records& records);
}  // namespace settled
