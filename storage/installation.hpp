// Identifies the ledger in a database, and says how far it goes.
#pragma once
#include "domain/digest.hpp"
#include "text/time.hpp"

#include <cstdint>
#include <string>

namespace settled {
struct Installation {
  std::string id;               // of the ledger; a restored copy has the same id
  std::int64_t last_event = 0;  // of the writer's event stream
  Digest last_hash{};
  Micros last_event_at = 0;
  bool restored = false;  // `note_restore` was called, and no settled has started on it since
};
/// All functions throw what libpqxx throws.
Installation read_installation(const std::string& database_url);
/// True if the ledger has this event with this hash.
bool has_event(const std::string& database_url, std::int64_t number, const Digest& hash);
/// Lets `verify` know of a quarantine. An empty `why`: there is none. REQUIRES: this process owns the ledger.
void note_quarantine(const std::string& database_url, const std::string& why);
/// Marks a restored copy, so that even a settled with a new data folder knows what it is.
void note_restore(const std::string& database_url);
}  // namespace settled
