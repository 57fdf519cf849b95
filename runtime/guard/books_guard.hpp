// Decides whether payments may be sent. It knows whether this process still owns the ledger, whether the
// ledger is correct, and whether it is older than what this node has seen. Reasons are sentences for
// operators. Several threads use it.
#pragma once
#include "domain/clock.hpp"
#include "ledger/commit/ledger_store.hpp"
#include "messages/operating.hpp"
#include "messages/records.hpp"
#include "runtime/guard/books_seen.hpp"

#include <atomic>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace settled {

class BooksGuard {
 public:
  struct Told {
    /// Sends have stopped, or go on again.
    std::function<void(bool stopped)> on_sends_stopped = [](bool) {};
    /// These actors must not use the ledger any more: they must end.
    std::function<void()> on_lost = [] {};
  };
  BooksGuard(BooksSeen& seen, Told told) : seen_(seen), told_(std::move(told)) {}

  /// Call at the start. A quarantine that it finds holds as long as this guard lives.
  void look_for_older_books(const std::string& database_url);
  /// Since then, a node has begun or lifted a quarantine. The actors must start again.
  bool quarantine_has_changed() const {
    return quarantine_.get() != seen_.why_quarantined() || era_ != seen_.last_event().era;
  }
  /// Call when the writer has taken over the ledger. Throws Fenced if the ledger is older than what this node
  /// has seen. The settlements in this process would not ask their banks before they send. After the next
  /// start they do, in quarantine.
  void took_over(const LedgerSnapshot& books);
  /// Call after each of our commits, with its last event.
  void saw(const SeenEvent& event) { seen_.saw({event.number, event.hash, era_}); }
  /// Call with the payments of each commit, before one is answered or sent.
  void keep(std::vector<SeenPayment> payments) {
    seen_.payments()->saw(std::move(payments), era_, lost_after_);
  }
  /// Call with the records of the ledger: after each takeover, and after each change.
  void saw(const Records& records);
  /// The holds that a restore calls for, once for each quarantine.
  std::vector<ChangeRecord> holds_after_restore(const Records& records,
                                                const std::string& database_url) const;
  /// What people must do again. Empty after the quarantine.
  std::vector<std::string> lost_in_restore() const;
  /// 0: no backup was ever restored.
  Micros restored_at() const { return era_; }
  /// REQUIRES: `look_for_older_books` has run.
  const RecordsSeen& records_seen() const { return *records_seen_; }
  /// Stops all sends and all restarts of actors, and calls `on_lost`.
  void lose(const std::string& why);
  bool lost() const { return !lost_.get().empty(); }
  bool quarantined() const { return !why_quarantined().empty(); }
  std::string why_quarantined() const;
  bool awaits_sign_off() const { return !hold_.get().empty(); }
  bool recovering() const { return awaits_sign_off() || quarantined(); }

  /// Another program may have changed the ledger before this start. So nothing is sent before the first
  /// check.
  void wait_for_first_check() {
    first_check_.set("sends wait for the first check of the books after this start");
  }
  /// Takes the result of a check. While the ledger is wrong, nothing is sent.
  void checked(const InvariantReport& report);
  /// The ledger could not be checked for so long that sends must stop.
  void unchecked(const std::string& why);

  /// Why sends are stopped. Empty: payments are sent, or will be after the first check.
  std::string sends_stopped() const;
  /// Why no payment may go to a bank now, which includes the waits for the first check and for a sign-off.
  std::string sends_held() const;
  std::string waits_for_first_check() const { return first_check_.get(); }

 private:
  BooksSeen& seen_;
  Told told_;
  std::int64_t era_ = 0;
  Micros lost_after_ = 0;
  std::shared_ptr<RecordsSeen> records_seen_;
  SharedText wrong_;        // how the ledger is wrong; empty: it is correct
  SharedText unchecked_;    // why it cannot be checked; empty: it can
  SharedText first_check_;  // why nothing is sent before the first check; empty: the check is over
  SharedText quarantine_;   // the reason; empty: there is no quarantine
  SharedText hold_;         // why a recovery holds all sends; empty: none does
  SharedText lost_;         // why the ledger is not ours any more; empty: it is
};

}  // namespace settled
