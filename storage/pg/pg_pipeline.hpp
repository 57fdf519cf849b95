// Sends statements together, without waiting for the answer of each one. A commit of eight statements then
// needs two round trips instead of nine. On a machine where waking the other process takes 0.1 ms, that is
// most of a single order's time.
#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

struct pg_conn;

namespace settled {

/// libpq's pipeline mode, on a session of libpqxx. REQUIRES: no libpqxx object uses the session in the
/// meantime.
class PgPipeline {
 public:
  struct Value {
    std::optional<std::string_view> bytes;  // nothing: null
    bool binary = true;                     // false: text
  };
  explicit PgPipeline(pg_conn* db);
  /// Ends the pipeline mode.
  ~PgPipeline();
  PgPipeline(const PgPipeline&) = delete;
  PgPipeline& operator=(const PgPipeline&) = delete;

  void exec(const char* sql);
  void prepare(const char* statement, const char* sql);
  void exec_prepared(const char* statement, std::span<const Value> values);
  /// Sends what has not left yet, and waits for all answers. Returns how many rows each statement changed, in
  /// order. Throws pqxx::sql_error for the first statement that failed, or pqxx::broken_connection.
  std::vector<std::int64_t> finish();

 private:
  void sent(int ok, const char* what);
  [[noreturn]] void broken() const;

  pg_conn* db_;
  std::vector<std::string> under_way_;
};

}  // namespace settled
