// The steps that lead to a seal, on one session. The sealer and the check of the books both take them.
#pragma once
#include "storage/check/pg_seals.hpp"
#include "storage/database_url.hpp"
#include "storage/history/pg_seal_guard.hpp"
#include "storage/pg/spare_sessions.hpp"

#include <memory>
#include <mutex>

namespace settled {

struct SealingSettings {
  DatabaseUrl database_url;
  SealKey key;
  /// A period is closed when it has this many events, or has lasted so long.
  std::int64_t period_events = 10'000;
  std::chrono::seconds period_max{3'600};
  std::shared_ptr<SealGuard> seals = {};  // null: each period is signed
  /// Held for each step, so that no period is opened again between its proof and its seal. Both actors block
  /// on the database anyway.
  std::shared_ptr<std::mutex> turn = std::make_shared<std::mutex>();
};

BorrowedSession connect_for_check(const DatabaseUrl& url);

/// Its functions throw what libpqxx throws. Do not use it after that.
class Sealing {
 public:
  explicit Sealing(SealingSettings settings)
      : settings_(std::move(settings)), db_(connect_for_check(settings_.database_url)) {}

  void close_period_if_due();
  /// Proves it in one pass, and seals it if it may. False: the rules in SQL must judge it.
  /// `again`: also if it is proved already.
  bool prove(int period, bool again = false);
  /// Asks those rules about a new period of the usual size, and seals it if it is right.
  bool is_wrong_in_sql(int period);
  /// Records what those rules have found, and seals what is right.
  void note_verdict(int period, bool right);

  PgConnection& session() { return *db_; }

 private:
  void note_right(int period, const std::optional<ProvedPeriod>& proved);

  const SealingSettings settings_;
  const BorrowedSession db_;
  LastClosing last_closing_;
};

}  // namespace settled
