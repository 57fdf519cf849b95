#include "runtime/guard/books_guard.hpp"

#include "domain/compliance/compliance_records.hpp"
#include "domain/merchants/merchant_plan.hpp"
#include "domain/merchants/restored_merchants.hpp"
#include "domain/nettings/restored_nettings.hpp"
#include "storage/books/pg_netting_runs.hpp"
#include "storage/installation.hpp"
#include "telemetry/log.hpp"
#include "text/catalogue/house/compliance.hpp"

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
  const Record* freeze = freeze_of_all(records);
  frozen_.set(freeze ? freeze->reason : "");
  const auto hold = netting_hold(records);
  nettings_.set(hold ? hold->detail.in(Lang::en) : "");
  records_seen_->saw(records);
}

std::vector<ChangeRecord> BooksGuard::freezes_after_restore(const Records& records) const {
  // A new data folder does not know what was lost.
  const auto may_lack = [&](const RecordType& type) {
    return records_seen_->has_lost(type.name) || (quarantined() && !records.names(type.name).empty());
  };
  std::vector<ChangeRecord> missing;
  if (!may_lack(freeze_type) && !may_lack(screening_list_type)) return missing;
  for (const bool inside : {false, true}) {
    const auto name = restore_freeze_prefix + std::to_string(era_) + (inside ? "_inside" : "");
    const Text why =
        inside ? say_compliance("inside_is_frozen", name) : say_compliance("all_are_frozen", name);
    if (records.history(freeze_type.name, name).empty())
      missing.push_back({.caller = std::string(runtime_client),
                         .kind = std::string(freeze_type.name),
                         .name = name,
                         .value = value_of(Freeze{.both_ways = inside}),
                         .reason = why.in(Lang::en)});
  }
  return missing;
}

std::vector<ChangeRecord> BooksGuard::holds_after_restore(const Records& records,
                                                          const std::string& database_url,
                                                          bool always) const {
  std::vector<ChangeRecord> missing;
  // The start that has begun the quarantine may have failed before it came here.
  if (!quarantined() && !seen_.has_lifted()) return missing;
  const auto name = "restore-" + std::to_string(era_);
  const auto hold = [&](const RecordType& type, bool has_trace) {
    if ((always || has_trace || records_seen_->has_lost(type.name)) &&
        records.history(type.name, name).empty())
      missing.push_back({.caller = std::string(runtime_client),
                         .kind = std::string(type.name),
                         .name = name,
                         .value = "{}",
                         .reason = "a backup was restored"});
  };
  hold(netting_hold_type, records_seen_->may_have_lost_an_instruction() || has_run_at_a_bank(database_url));
  hold(merchant_hold_type,
       records_seen_->has_lost(merchant_plan_type.name) || !records.names(merchant_plan_type.name).empty());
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
  for (const auto& why :
       {lost_.get(), why_quarantined(), wrong_.get(), unchecked_.get(), nettings_.get(), frozen_.get()})
    if (!why.empty()) return why;
  return {};
}

std::string BooksGuard::sends_held() const {
  auto why = sends_stopped();
  return why.empty() ? first_check_.get() : why;
}
}  // namespace settled
