#include "runtime/guard/books_guard.hpp"

#include "domain/recovery/recovery_records.hpp"
#include "storage/books/pg_netting_runs.hpp"
#include "storage/installation.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/house/recovery.hpp"

namespace settled {

void BooksGuard::look_for_older_books(const std::string& database_url) {
  const auto books = seen_.look_at(database_url);
  era_ = books.era;
  lost_after_ = books.lost_after;
  if (books.quarantine) quarantine_.set(books.quarantine->why);
  records_seen_ = seen_.records();
}

std::string BooksGuard::why_quarantined() const {
  auto why = quarantine_.get();
  return why.empty() ? seen_.why_quarantined() : why;
}

void BooksGuard::took_over(const LedgerSnapshot& books) {
  const auto older = seen_.took_over({books.last_seq, books.last_hash, era_});
  if (older.empty()) return;
  lose(older);
  throw Fenced(older);
}

void BooksGuard::saw(const Records& records) {
  hold_.set(has_recovery_hold(records) ? say_recovery("waits_for_sign_off").in(Lang::en) : "");
  records_seen_->saw(records);
}

std::vector<ChangeRecord> BooksGuard::holds_after_restore(const Records& records,
                                                          const std::string& database_url) const {
  std::vector<ChangeRecord> missing;
  // The start that has begun the quarantine may have failed before it came here.
  if (!quarantined() && !seen_.has_lifted()) return missing;
  const auto name = "restore-" + std::to_string(era_);
  const auto hold = [&](const RecordType& type, std::string_view value) {
    if (records.history(type.name, name).empty())
      missing.push_back({.caller = std::string(runtime_client),
                         .kind = std::string(type.name),
                         .name = name,
                         .value = std::string(value),
                         .reason = "a backup was restored"});
  };
  const bool has_settlement_bank = records_seen_->has_lost(netting_hold_type.name) ||
                                   records_seen_->may_have_lost_an_instruction() ||
                                   has_run_at_a_bank(database_url);
  hold(netting_hold_type, has_settlement_bank ? "{}" : idle_netting_hold);
  hold(merchant_hold_type, "{}");
  return missing;
}

std::vector<std::string> BooksGuard::lost_in_restore() const {
  return quarantined() ? records_seen_->lost() : std::vector<std::string>();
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
  for (const auto& why : {lost_.get(), why_quarantined(), wrong_.get(), unchecked_.get()})
    if (!why.empty()) return why;
  return {};
}

std::string BooksGuard::sends_held() const {
  auto why = sends_stopped();
  if (why.empty()) why = hold_.get();
  return why.empty() ? first_check_.get() : why;
}
}  // namespace settled
