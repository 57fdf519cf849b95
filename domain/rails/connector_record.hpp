// A connector as a record: {"type": "rest_bank", "settings": {…}}. The connector manager checks the settings
// before they are proposed, because that needs their secrets (runtime/rails/connector_manager.hpp).
#pragma once
#include "domain/records/record.hpp"

#include <set>

namespace settled {

extern const RecordType connector_record_type;

struct ConnectorRecord {
  std::string name;
  std::int64_t version = 0;
  std::string value;  // of a removed one: its last
  bool removed = false;
};

/// What a connector has from a release with other defaults. The database's upgrade has written it.
struct ConnectorPast {
  /// The references of payments that were in flight, and that the bank may have without their payee.
  std::set<std::string> sent_without_payee = {};
  /// The version of its record whose approver was shown 30 s as the default for 'not found'. 0: none.
  std::int64_t version_with_default = 0;
};

/// Returns the value of an approved record in today's settings.
std::string value_as_approved(const ConnectorRecord& record, const ConnectorPast& past);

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
