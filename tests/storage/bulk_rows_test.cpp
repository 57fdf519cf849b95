// The rows of a payroll, as its check stores them.
#include "storage/bulk/pg_bulk_check.hpp"
#include "storage/bulk/pg_bulk_rows.hpp"
#include "storage/pg/pg_connect.hpp"
#include "tests/storage/house_impl.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(bulk_rows_test)

BOOST_FIXTURE_TEST_CASE(a_portion_that_comes_twice_is_stored_once, tests::House) {
  const auto session = pg_connect(url);
  pqxx::work tx(*session);
  BulkJob job;
  job.id = {uuid_from("01900000-0000-7000-8000-000000000001").value()};
  job.account = {job.id.uuid};
  job.currency = *currency_from("XOF");
  job.uploaded_at = wall_time();
  write_bulk_job(tx, job);
  const auto keep = [&](std::int64_t first) {
    std::vector<BulkRow> rows(2);
    rows[0].number = first;
    rows[1].number = first + 1;
    return keep_bulk_rows(tx, {job.id, rows, job.checks}).value;
  };
  for (const std::int64_t first : {2, 2, 4, 4}) BOOST_TEST(keep(first) == 2);
  const auto stored = tx.exec1("select string_agg(n::text, ' ' order by n) from bulk_rows");
  BOOST_TEST(stored[0].as<std::string>() == "2 3 4 5");
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
