// The list of concerns: actors/concerns makes it, and storage/read/pg_concerns reads its part of it.
#pragma once
#include "domain/concerns.hpp"
#include "messages/actors.hpp"
#include "messages/transport/interface.hpp"

#include <chrono>

namespace settled {

inline HealthReport silent_health() {
  return {.items = {{"service", false, "the actors did not answer in time"}}};
}

struct ReadConcerns {
  bool asks_database = true;  // otherwise its last answer stands
};
struct ConcernList {
  std::vector<Concern> all = {};  // the gravest first
  Micros database_read_at = 0;    // 0: never
  HealthReport health = {};
};
using ConcernsActor = caf::typed_actor<caf::replies_to<ReadConcerns>::with<ConcernList>>;

struct ReadStoredConcerns {
  std::chrono::steady_clock::time_point awaited_until;  // later, it is not worth the work
};
struct StoredConcerns {
  std::vector<Concern> all;
};
using ConcernReaderActor = caf::typed_actor<caf::replies_to<ReadStoredConcerns>::with<StoredConcerns>>;

}  // namespace settled
