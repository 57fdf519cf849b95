#include "storage/rows/pg_period.hpp"

#include "domain/ids.hpp"

#include <pqxx/pqxx>

#include <algorithm>

namespace settled {
std::string id_at(Micros at) {
  return '\'' + to_string(make_uuid_v7(std::max<Micros>(at, 0) / 1000, 0, 0)) + '\'';
}

std::string moment(Micros at) { return "timestamptz '" + rfc3339(at) + "'"; }

namespace {
/// Numbers and times of events rise together. One that is missing is archived, and so it is older.
std::string first_event_from(pqxx::transaction_base& tx, Micros at) {
  return tx
      .exec1(R"(
    with recursive halves(low, high) as (
      select 1::bigint, coalesce(max(seq), 0) + 1 from events where stream = 0
      union all
      select case when late then low else middle + 1 end, case when late then middle else high end
      from halves, lateral (select (low + high) / 2 as middle) m,
           lateral (select exists (select from events where stream = 0 and seq = middle and at >= )" +
             moment(at) + R"( offset 0) as late offset 0) l
      where low < high)
    select max(low) from halves)")[0]
      .c_str();
}
}  // namespace

std::string events_between(pqxx::transaction_base& tx, Micros from, Micros to) {
  return "stream = 0 and seq >= " + first_event_from(tx, from) + " and seq < " + first_event_from(tx, to);
}

}  // namespace settled
