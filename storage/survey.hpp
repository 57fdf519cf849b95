// What a database is like, before anything is done with it. For the start, init, doctor, backup and restore.
#pragma once
#include "storage/copies.hpp"
#include "text/time.hpp"

#include <string>
#include <vector>

namespace settled {

struct DatabaseSurvey {
  int server_major = 0;
  int schema = 0;           // the number of its last migration; 0: it has none
  bool has_tables = false;  // of any program
  bool in_use = false;      // it has an account or a client of ours
  /// Settings that are off, and without which a power failure can lose an acknowledged order.
  std::vector<std::string> unsafe = {};
  Copies copies = Copies::one;
  bool runs_alone = false;  // `settled-standby` has let this primary go on with one copy
  bool has_run_in_production = false;
  std::string made_in = {};  // the environment of its first start; empty: it has not recorded that
  bool is_rehearsal = false;
  Micros clock_lead = 0;  // of this machine against the server, at least
};

/// Changes nothing. Throws UnsuitableDatabase if the server is too old or the encoding is not UTF-8,
/// WrongDatabaseUrl, and what libpqxx throws.
DatabaseSurvey survey_database(const std::string& database_url, bool also_replica = false);

}  // namespace settled
