// How far the books went, and what a start makes of books that are older than that.
#include "runtime/guard/books_guard.hpp"
#include "storage/installation.hpp"
#include "storage/pg/pg_connect.hpp"
#include "tests/database_fixture.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>
#include <future>
#include <stdlib.h>

namespace settled {
BOOST_AUTO_TEST_SUITE(high_water_test)
namespace {
struct Folder {
  std::string name = "/tmp/settled-high-water-XXXXXX";
  Folder() { BOOST_REQUIRE(::mkdtemp(name.data())); }
  ~Folder() {
    std::error_code ignored;
    std::filesystem::remove_all(name, ignored);
  }
};

SeenEvent event(std::int64_t number, std::uint8_t hash = 7) { return {number, {hash}}; }

/// A database that goes as far as the test says, and a node that starts on it.
struct Node : Folder, tests::DatabaseFixture {
  Node() { execute("insert into ledger_writers(writer, owner, epoch) values (0, 'test', 1)"); }

  void books_end_with(int number, const std::string& history = "ours") {
    const auto hash = "sha256(('" + history + "' || seq::text)::bytea)", upto = std::to_string(number);
    execute("truncate events");
    execute(
        "insert into events(stream, seq, at, kind, subject, payload, hash, epoch) select 0, seq, now(), "
        "'test', "
        "gen_random_uuid(), '{}', " +
        hash + ", 1 from generate_series(1, " + upto + ") seq");
    execute("update ledger_writers set last_seq = " + upto +
            ", last_hash = (select hash from events where seq = " + upto + ")");
  }
  /// Why it is in quarantine; empty: it is not.
  std::string start(std::optional<std::int64_t> lift = {}) { return start_in(*this, lift); }
  std::string start_in(const Folder& folder, std::optional<std::int64_t> lift = {}) {
    BooksSeen seen(folder.name, lift, in_cluster);
    BooksGuard guard(seen, {});
    guard.look_for_older_books(url);
    const auto books = read_installation(url);
    guard.saw({books.last_event, books.last_hash});
    return guard.sends_stopped();
  }
  /// As a promotion, a recovery or a move leaves it.
  void change_timeline() { execute("update installation set timeline = 'of another server'"); }
  void vouch() const {
    const auto db = pg_connect(url);
    note_timeline(*db, timeline_of(*db));
  }
  bool in_cluster = false;
};
bool says(const std::string& text, const std::string& words) { return text.find(words) != std::string::npos; }
}  // namespace

BOOST_FIXTURE_TEST_SUITE(high_water, Folder)

BOOST_AUTO_TEST_CASE(the_mark_outlives_the_process_and_never_goes_back_by_itself) {
  {
    HighWater mark(name, "books");
    BOOST_CHECK(mark.seen() == event(0, 0));
    mark.saw(event(10));
    mark.saw(event(7));  // of older books
    BOOST_CHECK(mark.seen() == event(10));
  }
  HighWater mark(name, "books");
  BOOST_CHECK(mark.seen() == event(10));
}

BOOST_AUTO_TEST_CASE(who_begins_a_quarantine_goes_back_to_its_books_and_on_from_there) {
  {
    HighWater mark(name, "books");
    mark.saw(event(10));
    mark.begin_quarantine({.number = 7, .why = "older", .number_was_set = true});
    mark.go_back_to(event(7));
    mark.saw(event(8));
  }
  HighWater mark(name, "books");
  BOOST_CHECK(mark.seen() == event(8));
  BOOST_REQUIRE(mark.quarantine());
  BOOST_TEST(mark.quarantine()->number == 7);
  BOOST_TEST(mark.quarantine()->why == "older");
  BOOST_TEST(mark.quarantine()->number_was_set);
  mark.lift_quarantine();
  BOOST_TEST(!mark.quarantine());
}

BOOST_AUTO_TEST_CASE(a_quarantine_whose_file_cannot_be_read_stands) {
  std::ofstream(name + "/quarantine") << "quarantine: of an earlier version";
  BOOST_REQUIRE(HighWater(name, "books").quarantine());
  BOOST_TEST(says(HighWater(name, "books").quarantine()->why, "--lift-quarantine 0"));
}

BOOST_AUTO_TEST_CASE(other_books_begin_anew) {
  { HighWater(name, "books").saw(event(10)); }
  BOOST_CHECK(HighWater(name, "others").seen() == event(0, 0));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(older_books, Node)

BOOST_AUTO_TEST_CASE(a_quarantine_is_lifted_by_its_number_and_never_by_the_start_that_begins_it) {
  books_end_with(20);
  BOOST_TEST(start() == "");
  books_end_with(12);
  const auto why = start(12);
  BOOST_TEST(says(why, "the database ends with event 12, this node has seen event 20"), why);
  BOOST_TEST(says(why, "start with --lift-quarantine 12."), why);
  books_end_with(15);  // they go on
  BOOST_TEST(start() == why);
  BOOST_TEST(start(15) == why);
  BOOST_TEST(start(12) == "");
  BOOST_TEST(start(12) == "");
  // The setting was left on, and the next incident is another one.
  books_end_with(14);
  BOOST_TEST(says(start(12), "--lift-quarantine 14"));
  BOOST_TEST(start(12) != "");
}

BOOST_AUTO_TEST_CASE(
    a_setting_that_was_left_on_does_not_lift_the_quarantine_of_the_same_backup_restored_again) {
  books_end_with(20);
  start();
  books_end_with(12);
  start();
  BOOST_TEST(start(12) == "");
  books_end_with(30);
  start(12);
  books_end_with(12);
  BOOST_TEST(start(12) != "");
  BOOST_TEST(start(12) != "");  // started again by a supervisor of processes
  BOOST_TEST(start() != "");    // a person has taken it away
  BOOST_TEST(start(12) == "");
}

BOOST_AUTO_TEST_CASE(a_quarantine_holds_for_a_new_disk_and_its_end_for_a_node_that_was_away) {
  const Folder away, fresh;
  books_end_with(20);
  start();
  start_in(away);
  books_end_with(12);
  const auto why = start();
  BOOST_TEST(why != "");
  BOOST_TEST(start_in(fresh) == why);
  BOOST_TEST(start_in(fresh, 12) == "");
  BOOST_TEST(start() == "");
  BOOST_TEST(start_in(away) == "");
}

BOOST_AUTO_TEST_CASE(the_copy_of_a_rehearsal_is_an_older_copy_although_its_own_quarantine_was_lifted) {
  books_end_with(20);
  start();
  books_end_with(12);
  execute("update installation set era = extract(epoch from now() - interval '1 day') * 1000000");
  BOOST_TEST(says(start(), "this node has seen event 20"));
}

BOOST_AUTO_TEST_CASE(in_a_cluster_a_marked_copy_is_in_quarantine_and_no_number_of_an_event_lifts_it) {
  in_cluster = true;
  books_end_with(12);
  start();
  execute("update installation set quarantine = 'restored'");
  BOOST_TEST(start() != "");
  BOOST_TEST(start_in(Folder(), 12) != "");
  BOOST_TEST(start(query("select quarantine_number from installation")) == "");
}

BOOST_AUTO_TEST_CASE(the_same_backup_restored_again_does_not_end_its_quarantine) {
  books_end_with(20);
  start();
  books_end_with(12);
  start();
  execute("update installation set quarantine = '', quarantine_number = null, era = 0");
  BOOST_TEST(says(start(), "--lift-quarantine 12"));
}

BOOST_AUTO_TEST_CASE(the_quarantine_in_the_folder_of_a_release_goes_into_the_database) {
  books_end_with(12);
  std::ofstream(name + "/quarantine") << "12 unset quarantine 12: of a release";
  BOOST_TEST(start() == "quarantine 12: of a release");
  BOOST_TEST(start_in(Folder()) == "quarantine 12: of a release");
  BOOST_TEST(start(12) == "");
  BOOST_TEST(start() == "");
}

BOOST_AUTO_TEST_CASE(books_that_went_back_and_were_continued_elsewhere_are_older_books) {
  books_end_with(20);
  start();
  books_end_with(30, "another");
  const auto why = start();
  BOOST_TEST(says(why, "event 20 of the database is not the one that this node has seen"), why);
  BOOST_TEST(start(30) == "");
  books_end_with(31, "another");
  BOOST_TEST(start() == "");
}

BOOST_AUTO_TEST_CASE(a_new_data_folder_begins_one_quarantine_on_a_new_timeline) {
  books_end_with(20);
  start();
  BOOST_TEST(start_in(Folder()) == "");
  change_timeline();
  const auto why = start_in(Folder());
  BOOST_TEST(says(why, "no node can tell whether it has every commit"), why);
  BOOST_TEST(start_in(Folder(), 20) == "");
  BOOST_TEST(start_in(Folder()) == "");
}

BOOST_AUTO_TEST_CASE(a_data_folder_vouches_for_a_new_timeline_only_if_it_has_seen_the_last_event) {
  books_end_with(20);
  start();
  change_timeline();
  BOOST_TEST(start() == "");
  BOOST_TEST(start_in(Folder()) == "");
  books_end_with(30);
  change_timeline();
  BOOST_TEST(says(start(), "no node can tell whether it has every commit"));
}

BOOST_AUTO_TEST_CASE(a_running_node_vouches_for_a_new_timeline) {
  books_end_with(20);
  BooksSeen running(name, {}, true);
  running.look_at(url);
  books_end_with(30);
  change_timeline();
  BOOST_TEST(!running.look_at(url).quarantine);
  BOOST_TEST(start_in(Folder()) == "");
}

BOOST_AUTO_TEST_CASE(a_new_node_gives_the_others_time_to_vouch_for_a_new_timeline) {
  in_cluster = true;
  books_end_with(20);
  change_timeline();
  auto new_node = std::async(std::launch::async, [this] { return start(); });
  BOOST_CHECK(new_node.wait_for(std::chrono::milliseconds(500)) == std::future_status::timeout);
  vouch();
  BOOST_TEST(new_node.get() == "");
}

BOOST_AUTO_TEST_CASE(no_statement_about_a_timeline_overrules_a_data_folder_that_has_seen_more) {
  books_end_with(20);
  start();
  books_end_with(12);
  change_timeline();
  vouch();
  BOOST_TEST(says(start(), "this node has seen event 20"));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
