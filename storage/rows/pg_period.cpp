#include "storage/rows/pg_period.hpp"

#include "domain/ids.hpp"
#include "storage/pg/pg_columns.hpp"

#include <pqxx/pqxx>

#include <algorithm>

namespace settled {
std::string id_at(Micros at) {
  return '\'' + to_string(make_uuid_v7(std::max<Micros>(at, 0) / 1000, 0, 0)) + '\'';
}

std::string moment(Micros at) { return "timestamptz '" + rfc3339(at) + "'"; }

std::int64_t first_at(pqxx::transaction_base& tx, const std::string& at_number, std::int64_t last,
                      Micros at) {
  std::int64_t low = 1, high = last + 1;
  while (low < high) {
    const auto middle = low + (high - low) / 2;
    const auto row = tx.exec_params(at_number, middle);
    if (!row.empty() && micros_from(row[0][0].c_str()) < at)
      low = middle + 1;
    else
      high = middle;
  }
  return low;
}

std::string events_between(pqxx::transaction_base& tx, Micros from, Micros to) {
  const auto last =
      tx.exec1("select coalesce(max(seq), 0) from events where stream = 0")[0].as<std::int64_t>();
  const std::string at_seq = "select at from events where stream = 0 and seq = $1";
  return "stream = 0 and seq >= " + std::to_string(first_at(tx, at_seq, last, from)) + " and seq < " +
         std::to_string(first_at(tx, at_seq, last, to));
}

}  // namespace settled
