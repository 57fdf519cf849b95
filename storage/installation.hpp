// Identifies the ledger in a database, and says how far it goes.
#pragma once
#include "domain/digest.hpp"
#include "domain/ids.hpp"
#include "text/time.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace settled {
class PgConnection;

/// While there is a quarantine, nothing is sent.
struct Quarantine {
  std::int64_t number = 0;  // its name: the last event of the older database; in a cluster, its time
  std::string why;
  /// The setting that lifts a quarantine already had this number when the quarantine began. It is left over
  /// from an earlier incident, so it has no effect until a process has started once without it.
  bool number_was_set = false;
};

struct Installation {
  std::string id;               // of the ledger; a restored copy has the same id
  std::int64_t last_event = 0;  // of the writer's event stream
  Digest last_hash{};
  Micros last_event_at = 0;
  bool restored = false;  // `note_restore` or a person has marked it, and no settled has started on it since
  std::optional<Quarantine> quarantine = {};
  /// Grows with each quarantine. Events of an earlier era may be lost, and that is known.
  std::int64_t era = 0;
  Micros lost_after = 0;  // the time of the last event when this era began
  Uuid newest_id = {};    // of a settlement
  /// PostgreSQL's system identifier and timeline. A promotion, a recovery and a move each change it, and each
  /// can lose commits. Empty: the server does not tell us.
  std::string timeline = {};
  /// The timeline on which the ledger was last known to be complete. Empty: none was noted yet.
  std::string noted_timeline = {};

  bool is_on_new_timeline() const {
    return !timeline.empty() && !noted_timeline.empty() && timeline != noted_timeline;
  }
};
/// All functions throw what libpqxx throws.
Installation read_installation(const std::string& database_url);
/// Returns the id of the database's ledger, or an empty text if it has none or is gone. It works with every
/// schema.
std::string ledger_id_in(const std::string& database_url);
/// As in Installation.
std::string timeline_of(PgConnection& db);
/// Records that the ledger is complete on this timeline, or that its loss is known. It does not wait for a
/// standby, and does nothing in an older schema.
void note_timeline(PgConnection& db, const std::string& timeline);
/// True if the ledger has this event with this hash.
bool has_event(const std::string& database_url, std::int64_t number, const Digest& hash);
/// Writes its quarantine and its era. Returns false if another node has changed them since `before` was read.
bool note_quarantine(const std::string& database_url, const Installation& before, const Installation& after);
/// Does nothing if the ledger has last run in the same one. Call it before the first event, because a ledger
/// without events also records that it was made there.
void note_environment(const std::string& database_url, std::string_view name, Micros now);
/// Marks a database that has gone back in time. The next settled on it begins a quarantine, whatever its data
/// folder has seen.
void note_restore(const std::string& database_url);
/// Marks a restored copy, for good, as one for which nothing is sent.
void note_rehearsal(const std::string& database_url);
/// 0: no node has noted one.
Micros last_believed_time(const std::string& database_url);
/// So that a backup which cannot read the configuration is not written plain.
void note_whether_backups_are_encrypted(const std::string& database_url, bool encrypted);
bool backups_are_encrypted(const std::string& database_url);
/// A backup has all that was committed at this time.
void note_backup(const std::string& database_url, Micros at);

}  // namespace settled
