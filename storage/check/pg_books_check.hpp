// The running service's check of the books, in steps. It reads the present, each period that is not proved,
// and a part of one old period. A small ledger is read whole. Each step has a connection and a
// snapshot of its own.
#pragma once
#include "messages/operating.hpp"
#include "storage/check/pg_sealing.hpp"

#include <chrono>
#include <deque>
#include <optional>

namespace settled {

class BooksCheck {
 public:
  using Seconds = std::chrono::duration<double>;

  /// Forgets a check that is under way. If it is `awaited`, it makes no pause and leaves out the old period.
  /// Otherwise it reports after a minute, and leaves further periods to the next check.
  void begin(bool awaited);

  struct Step {
    SealingSettings sealing;
    /// A step over the whole ledger ends with the rule that passes this time.
    Seconds stretch{};
    /// A rule that takes longer than this with the lowest priority is run again with normal priority. 0: each
    /// has normal priority.
    std::chrono::milliseconds stands_back_max{};
    /// A ledger with fewer events is read whole, whatever is sealed.
    std::int64_t whole_below = 0;
  };
  /// Returns the pause before the next step, or nothing if the report is complete. Throws what libpqxx
  /// throws.
  std::optional<Seconds> go_on(const Step& step);
  const InvariantReport& report() const { return report_; }

 private:
  struct Part {
    enum Kind : std::uint8_t { whole, present, unproved, old } kind = whole;
    int period = 0;
    std::size_t next_rule = 0;
    bool wrong = false;
  };

  void plan(const Step& step);
  int choose_old_period(pqxx::transaction_base& tx);
  void add_unproved_periods(const Step& step);
  void check_rules(const Step& step, Part& part);
  void judge(pqxx::transaction_base& tx, const PgConnection& db, const Step& step, Part& part);
  Seconds piece_of_rest();
  void check_part(const Step& step);

  InvariantReport report_;
  std::deque<Part> parts_;
  /// What is left of a pause. It is made in pieces, so that periods are closed meanwhile.
  Seconds rest_{};
  bool awaited_ = false, in_a_hurry_ = false, draws_next_ = false;
  std::chrono::steady_clock::time_point report_is_due_;
  /// The new period at which the last check has ended.
  Part interrupted_;
  /// An old period gets one step of a check, so these two outlast it.
  Part old_;
  std::chrono::steady_clock::time_point old_is_due_;
};
}  // namespace settled
