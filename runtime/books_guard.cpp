#include "runtime/books_guard.hpp"

#include "storage/installation.hpp"
#include "telemetry/log.hpp"

namespace settled {

void BooksGuard::look_for_older_books(const std::string& database_url, const std::filesystem::path& data_dir,
                                      std::optional<std::int64_t> lift_quarantine) {
  lift_quarantine_ = lift_quarantine;
  const auto books = read_installation(database_url);
  high_water_ = std::make_unique<HighWater>(data_dir, books.id);
  const auto seen = high_water_->seen();
  const auto stands = high_water_->quarantine();
  std::string ignored;  // why the setting has no effect
  // This folder has not seen the end of the lost ledger, which may have gone further than the copy.
  const bool unseen = books.restored && books.last_event > seen.number;
  if (unseen || books.last_event < seen.number ||
      (seen.hash != Digest{} && !has_event(database_url, seen.number, seen.hash))) {
    high_water_->begin_quarantine(quarantine_of(books.last_event, books.last_event_at, unseen));
    high_water_->go_back_to({books.last_event, books.last_hash});
    ignored = "the quarantine has only begun with this start";
  } else if (!stands) {
    ignored = "there is no quarantine";
  } else if (stands->number != lift_quarantine) {
    if (stands->number_was_set) high_water_->begin_quarantine({.number = stands->number, .why = stands->why});
    ignored = "the quarantine has the number " + std::to_string(stands->number);
  } else if (stands->number_was_set) {
    ignored = "it was set before this quarantine began: start once without it, and then with it";
  } else {
    high_water_->lift_quarantine();
    log_info("quarantine_lifted", {{"number", std::to_string(stands->number)}});
  }
  if (lift_quarantine && !ignored.empty())
    log_warning("lift_quarantine_ignored", {{"number", std::to_string(*lift_quarantine)}, {"why", ignored}});
  if (const auto now = high_water_->quarantine()) {
    quarantine_.set(now->why);
    log_error("quarantine", {{"why", now->why}});
  }
  records_seen_ = std::make_unique<RecordsSeen>(data_dir, books.id, quarantined());
}

Quarantine BooksGuard::quarantine_of(std::int64_t last_event, Micros last_event_at, bool unseen) const {
  const auto number = std::to_string(last_event), seen = std::to_string(high_water_->seen().number);
  const bool ends_earlier = last_event < high_water_->seen().number;
  auto found = ends_earlier ? "the database ends with event " + number + ", this node has seen event " + seen
                            : "event " + seen + " of the database is not the one that this node has seen";
  if (unseen) found = "this data folder does not know how far the ledger had come";
  std::string period = "after the backup";
  if (ends_earlier && last_event_at != 0) {
    period = "after " + rfc3339(last_event_at);
    if (const auto until = high_water_->last_run_until(); until > last_event_at)
      period += " and until " + rfc3339(until);
  }
  return {
      .number = last_event,
      .why =
          "quarantine " + number + ": " + found +
          ". It looks like a restored backup. Lost is all that was recorded " + period +
          ": orders, fundings, accounts, decisions, settings, and new or revoked keys. Banks are asked "
          "about everything in flight; nothing is sent. Import the banks' statements: each payment that the "
          "books have lost becomes a break unknown_to_us (docs/runbook.md). Then start with "
          "--lift-quarantine " +
          number + ".",
      .number_was_set = lift_quarantine_ == last_event};
}

void BooksGuard::took_over(const LedgerSnapshot& books) {
  const SeenEvent end{books.last_seq, books.last_hash};
  const auto seen = high_water_->seen();
  const bool same = end.number == seen.number && (end.hash == seen.hash || seen.hash == Digest{});
  if (end.number > seen.number || same) return high_water_->saw(end);
  const auto quarantine = quarantine_of(end.number);
  lose(quarantine.why);
  high_water_->begin_quarantine(quarantine);
  throw Fenced(quarantine.why);
}

void BooksGuard::lose(const std::string& why) {
  lost_.set("the books are not ours any more: " + why);
  log_error("ledger_fenced", {{"why", why}});
  told_.on_lost();
}

void BooksGuard::checked(const InvariantReport& report) {
  std::string why;
  for (const auto& one : report.invariants)
    if (one.violations > 0 && why.empty())
      why = "sends are stopped: the books are not right (" + one.name + ": " + one.example + ")";
  told_.on_sends_stopped(!why.empty());
  const auto unchecked = unchecked_.get();
  unchecked_.set("");
  if (why != wrong_.get() || (why.empty() && !unchecked.empty())) {
    if (why.empty())
      log_info("sends_allowed", {{"why", "the books are right again"}});
    else
      log_error("sends_stopped", {{"why", why}});
  }
  wrong_.set(why);
  first_check_.set("");
}

void BooksGuard::unchecked(const std::string& why) {
  told_.on_sends_stopped(true);
  if (unchecked_.get().empty()) log_error("sends_stopped", {{"why", why}});
  unchecked_.set(why);
}

std::string BooksGuard::sends_stopped() const {
  for (const Words* reason : {&lost_, &quarantine_, &wrong_, &unchecked_})
    if (auto why = reason->get(); !why.empty()) return why;
  return {};
}

std::string BooksGuard::sends_held() const {
  auto why = sends_stopped();
  return why.empty() ? first_check_.get() : why;
}
}  // namespace settled
