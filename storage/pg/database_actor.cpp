#include "storage/pg/database_actor.hpp"

#include "messages/reading.hpp"
#include "messages/transport/errors.hpp"
#include "storage/history/pg_partitions.hpp"
#include "telemetry/log.hpp"

namespace settled {

caf::error error_of_work(ActorSession& session, const PgPolicy& policy, const ActorSession::Work& work) try {
  session.transact(work, policy);
  return caf::none;
} catch (const InArchive&) {
  return caf::make_error(in_archive);
} catch (const std::exception& failure) {
  if (is_faulty_query(failure)) {
    log_error("query_failed", {{"why", failure.what()}});
    return caf::make_error(query_is_faulty, std::string("database: ") + failure.what());
  }
  const bool reads_too_much = policy.is_list && is_past_its_time_limit(failure);
  return caf::make_error(reads_too_much ? search_too_long : caf::sec::runtime_error,
                         std::string("database: ") + failure.what());
}

}  // namespace settled
