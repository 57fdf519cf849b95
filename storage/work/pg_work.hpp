// WORK READER: reads the items of the work queue that the database and the records have.
//
// Spawned by   runtime/, detached, because it blocks on the database.
// Remembers    its connection.
// On failure   answers the question with an error and goes on.
#pragma once
#include "messages/transport/local.hpp"
#include "messages/work.hpp"
#include "storage/database_url.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <functional>
#include <memory>

namespace settled {

struct WorkSources {
  std::function<std::shared_ptr<const Records>()> records;
  /// Up to this sum, the uploader of a payroll may approve it.
  std::function<std::int64_t(Currency)> alone_max;
  /// A break cannot be closed while its line stands only in a statement that nobody has accepted.
  bool needs_accepted_lines = false;
};

WorkReaderActor::behavior_type pg_work_reader(const DatabaseUrl& url, const WorkSources& sources);

}  // namespace settled
