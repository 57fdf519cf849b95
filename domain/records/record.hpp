// Records: settings that people change while the program runs, such as clients and fee schedules.
//
// Each change is a new version; nothing is overwritten. A version holds from a date on. If money depends on a
// kind of record, a change is a proposal until a second person has approved it.
//
// A new kind of record is a RecordType: a file such as domain/rules/wallet_limits.cpp, its fields in
// record_fields.hpp, and its line in domain/record_types.cpp. The API, the history, the approval and the
// storage follow from it.
#pragma once
#include "domain/access/scope.hpp"
#include "domain/digest.hpp"
#include "domain/records/field.hpp"
#include "domain/refusal.hpp"
#include "text/json/json_value.hpp"
#include "text/time.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace settled {

enum class RecordState : std::uint8_t {
  in_force,  // holds from `valid_from` on, until another version holds
  proposed,  // waits for a second person
  rejected,  // the second person said no
};
std::string_view to_string(RecordState state);
std::optional<RecordState> record_state_from(std::string_view text);

/// One version of a record.
struct Record {
  std::string kind, name;
  std::int64_t version = 0;  // 1, 2, 3 and so on
  RecordState state = RecordState::in_force;
  std::string value;  // a JSON object; empty: from this version on the record is removed
  Micros valid_from = 0;
  std::string changed_by, approved_by;  // clients; approved_by also names the person who rejected
  std::string reason;
  Micros at = 0;

  bool removed() const { return value.empty(); }
};

/// All versions of all records.
class Records {
 public:
  /// REQUIRES: the versions of a record are added in their order.
  void add(Record record);
  /// All versions, the oldest first; empty: there never was such a record.
  std::span<const Record> history(std::string_view kind, std::string_view name) const;
  /// The version that holds at this time; null: there is none, or the record is removed. Of several versions
  /// the one with the latest date holds. So a change that is planned for a later date stays planned.
  const Record* in_force(std::string_view kind, std::string_view name, Micros now) const;
  /// The newest version, if it waits for a second person.
  const Record* proposed(std::string_view kind, std::string_view name) const;
  /// All such versions, in the order of kinds and names.
  std::vector<const Record*> proposals() const;
  /// What holds at this time, in the order of the names.
  std::vector<const Record*> in_force(std::string_view kind, Micros now) const;
  /// The names that have a version, also those of removed records.
  std::vector<std::string_view> names(std::string_view kind) const;

 private:
  using Name = std::pair<std::string_view, std::string_view>;  // kind and name
  /// Each payment looks several records up, so a look-up copies no text.
  struct ByName {
    using is_transparent = void;
    bool operator()(Name a, Name b) const { return a < b; }
  };
  std::map<std::pair<std::string, std::string>, std::vector<Record>, ByName> all_;
};

/// A change that a type has to check. The checks add what is wrong to `problems`. The field of a problem is a
/// JSON pointer into the value, such as "/bic".
struct RecordCheck {
  const std::string& name;
  const JsonValue& value;  // an object
  const Records& records;  // as they are before the change
  Micros now = 0;
  std::vector<Refusal>& problems;
};

struct RecordType {
  std::string_view name;     // "participant": the kind in /api/v1/records/{kind}
  std::string_view purpose;  // one line, for people
  /// Finds everything that is wrong with a new value.
  void (*check)(const RecordCheck& check) = nullptr;
  /// The fields of its value. Empty if only the program writes it.
  std::span<const Field> fields = {};
  /// The scope that a client needs to change it.
  Scope changed_with = Scope::settings_write;
  /// Money depends on it: a change holds only after a second person has approved it.
  bool two_people = false;
  /// In production, a change for which this is true needs a second person.
  bool (*widens)(const Record& change, const Records& before) = nullptr;
  /// `widens` is also asked about a removal.
  bool removal_can_widen = false;
  /// `widens` is also asked about a removal, and also in development.
  bool is_a_limit = false;
  /// A change holds at once. A later date is refused.
  bool at_once = false;
  /// It has routes of its own. The general ones only show a proposal, and decide it.
  bool own_routes = false;
  /// Only this route changes it. The general routes show and approve it.
  std::string_view changed_at = {};
  /// The events of a change that holds without a second person.
  std::string_view changed_event = "record.changed", removed_event = "record.removed";
};
std::span<const RecordType> record_types();
/// Null: there is no such type.
const RecordType* record_type(std::string_view name);

/// What the second person reads and approves by its digest: one fact per line.
/// REQUIRES: `proposal` waits for a second person.
std::string shown_text(const Record& proposal, const Records& records);

}  // namespace settled
