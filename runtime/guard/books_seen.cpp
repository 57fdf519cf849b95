#include "runtime/guard/books_seen.hpp"

#include "storage/pg/pg_connect.hpp"
#include "storage/recovery/pg_lost_payments.hpp"
#include "telemetry/log.hpp"
#include "text/time.hpp"

#include <fstream>
#include <thread>

namespace settled {
namespace {
constexpr const char* last_lift_file = "last_lift";

std::string sign_of_other_end(std::int64_t last_event, const SeenEvent& seen) {
  const auto number = std::to_string(seen.number);
  return last_event < seen.number
             ? "the database ends with event " + std::to_string(last_event) + ", this node has seen event " +
                   number
             : "event " + number + " of the database is not the one that this node has seen";
}
}  // namespace

Installation BooksSeen::look_at(const std::string& database_url) {
  const std::lock_guard lock(looking_);
  for (;;)
    if (auto books = try_to_look(database_url)) return std::move(*books);
}

std::optional<Installation> BooksSeen::try_to_look(const std::string& database_url) {
  auto seen = last_event();  // first, because the owner goes on
  const auto found = read_installation(database_url);
  const bool first = installation_ != found.id;
  if (first) {
    high_water_.set(std::make_shared<HighWater>(data_dir_, found.id));
    payments_.set(std::make_shared<PaymentsSeen>(data_dir_, found.id));
    seen = last_event();
  }
  if (lacks_a_witness(found, seen) && waits_for_a_witness()) return std::nullopt;
  const auto mark = high_water_.get();
  // Another node has begun a quarantine for what we have seen. Not so if we have seen more since: then this
  // is a copy that went its own way, such as that of a rehearsal.
  constexpr Micros clocks_apart_max = micros(std::chrono::minutes(2));
  const bool loss_is_known = found.era > seen.era && mark->seen_at() < found.era + clocks_apart_max;
  const auto sign = sign_of_restore(database_url, found, loss_is_known ? SeenEvent{} : seen);
  auto begun = loss_is_known ? std::nullopt : mark->quarantine();
  if (!sign.empty()) begun = quarantine_of(sign, found.last_event, found.last_event_at);
  auto books = found;
  if (begun) {
    books.quarantine = begun;
    books.era = std::max({wall_time(), found.era + 1, seen.era + 1});
    books.lost_after = found.last_event_at;
  }
  const bool changed = first && apply_lift(books.quarantine, !sign.empty());
  if (changed && !books.quarantine) before_lift_();
  if ((begun || changed || found.restored) && !note_quarantine(database_url, found, books))
    return std::nullopt;
  if (found.timeline != found.noted_timeline) note_timeline(*pg_connect(database_url), found.timeline);
  if (first) remember_lift();
  if (changed && !books.quarantine) has_lifted_ = true;

  const auto why = books.quarantine ? books.quarantine->why : "";
  if (!why.empty() && why != quarantine_.get()) log_error("quarantine", {{"why", why}});
  const bool lifted = why.empty() && !quarantine_.get().empty();
  quarantine_.set(why);
  if (books.era != seen.era) {
    mark->lift_quarantine();
    mark->go_back_to(begun ? SeenEvent{books.last_event, books.last_hash, books.era}
                           : SeenEvent{.era = books.era});
  }
  // The start that has begun the quarantine may have failed before it has repeated and listed the lost
  // changes.
  if (first || lifted || books.era != seen.era)
    records_.set(std::make_shared<RecordsSeen>(data_dir_, books.id, !why.empty() || has_lifted_));
  installation_ = books.id;
  // During the quarantine, people may bring the files of another node.
  if (books.era != 0 && (!payments()->has_told(books.era) || (first && found.quarantine)))
    tell_lost_payments(database_url, books.era);
  return books;
}

void BooksSeen::tell_lost_payments(const std::string& database_url, std::int64_t era) const {
  const auto payments = payments_.get();
  const auto lost = note_lost_payments(database_url, std::bind_front(&PaymentsSeen::for_each, payments));
  if (lost > 0) log_warning("payments_lost_in_restore", {{"count", lost}});
  payments->told(era);
}

std::string BooksSeen::sign_of_restore(const std::string& database_url, const Installation& books,
                                       const SeenEvent& seen) const {
  if (books.last_event < seen.number ||
      (seen.hash != Digest{} && !has_event(database_url, seen.number, seen.hash)))
    return sign_of_other_end(books.last_event, seen);
  // The lost ledger may have gone further than the copy. In a cluster, it may have done so without this node.
  if (books.restored && (in_cluster_ || books.last_event > seen.number))
    return "this data folder does not know how far the ledger had come";
  if (books.era < seen.era || (books.restored && books.quarantine))
    return "the database is from before the end of the last quarantine";
  if (lacks_a_witness(books, seen))
    return "PostgreSQL was promoted, recovered or moved, and no node can tell whether it has every commit";
  // The data folder may be as old as the database.
  return books.restored ? "the database was restored, and may lack what came after its backup" : "";
}

bool BooksSeen::lacks_a_witness(const Installation& books, const SeenEvent& seen) const {
  // A marked or quarantined database is already taken for an older copy.
  if (!books.is_on_new_timeline() || books.restored || books.quarantine) return false;
  const bool was_running = installation_ == books.id;
  // If the database goes further than the data folder, the ledger went on without it, perhaps further still.
  const bool folder_knows_the_end = seen.number > 0 && seen.number >= books.last_event;
  return !was_running && !folder_knows_the_end;
}

bool BooksSeen::waits_for_a_witness() {
  using namespace std::chrono_literals;
  const auto now = std::chrono::steady_clock::now();
  if (!witness_due_) witness_due_ = now + 5s;
  if (!in_cluster_ || now >= *witness_due_) return false;
  std::this_thread::sleep_for(200ms);
  return true;
}

Quarantine BooksSeen::quarantine_of(const std::string& sign, std::int64_t last_event,
                                    Micros last_event_at) const {
  const auto mark = high_water_.get();
  // We do not know which number is left in the settings of another node, so a cluster never uses one twice.
  const auto name = in_cluster_ ? wall_time() / one_second : last_event;
  const auto number = std::to_string(name);
  std::string period = "after the backup";
  if (last_event < mark->seen().number && last_event_at != 0) {
    period = "after " + rfc3339(last_event_at);
    if (const auto until = mark->last_run_until(); until > last_event_at && installation_.empty())
      period += " and until " + rfc3339(until);
  }
  return {
      .number = name,
      .why = "quarantine " + number + ": " + sign +
             ". It looks like a restored backup. Lost is all that was recorded " + period +
             ": orders, fundings, accounts, decisions, settings, and new or revoked keys. Banks are asked "
             "about everything in flight; nothing is sent. Import the banks' statements, and follow the list "
             "of settlectl server lost (docs/operate/recovery.md). The quarantine ends at a start with "
             "--lift-quarantine " +
             number + ".",
      .number_was_set = lift_ == name};
}

bool BooksSeen::apply_lift(std::optional<Quarantine>& stands, bool just_begun) const {
  const auto ignored = [this](const std::string& why) {
    if (lift_) log_warning("lift_quarantine_ignored", {{"number", *lift_}, {"why", why}});
    return false;
  };
  if (just_begun) return ignored("the quarantine has only begun with this start");
  if (!stands) return ignored("there is no quarantine");
  if (stands->number != lift_) {
    ignored("the quarantine has the number " + std::to_string(stands->number));
    return std::exchange(stands->number_was_set, false);
  }
  if (stands->number_was_set || lift_of_last_start() == lift_)
    return ignored("it was set before this quarantine began: start once without it, and then with it");
  log_info("quarantine_lifted", {{"number", stands->number}});
  stands.reset();
  return true;
}

std::optional<std::int64_t> BooksSeen::lift_of_last_start() const {
  std::int64_t number = 0;
  return std::ifstream(data_dir_ / last_lift_file) >> number ? std::optional(number) : std::nullopt;
}

void BooksSeen::remember_lift() const {
  if (!lift_)
    std::filesystem::remove(data_dir_ / last_lift_file);
  else if (lift_ != lift_of_last_start())
    std::ofstream(data_dir_ / last_lift_file) << *lift_ << '\n';
}

SeenEvent BooksSeen::last_event() const {
  const auto mark = high_water_.get();
  return mark ? mark->seen() : SeenEvent{};
}

void BooksSeen::saw(const SeenEvent& event) {
  if (const auto mark = high_water_.get()) mark->saw(event);
}

std::string BooksSeen::took_over(const SeenEvent& end) {
  const std::lock_guard lock(looking_);
  const auto seen = last_event();
  if (end.era != seen.era) return "a quarantine has begun";
  if (end.number > seen.number ||
      (end.number == seen.number && (end.hash == seen.hash || seen.hash == Digest{}))) {
    saw(end);
    return {};
  }
  auto quarantine = quarantine_of(sign_of_other_end(end.number, seen), end.number);
  try {
    high_water_.get()->begin_quarantine(quarantine);
  } catch (const std::runtime_error&) {
    // The disk is full. The next look still finds the older end.
  }
  return std::move(quarantine.why);
}
}  // namespace settled
