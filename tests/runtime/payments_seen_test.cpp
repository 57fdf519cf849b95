#include "runtime/recovery/payments_seen.hpp"

#include <boost/test/unit_test.hpp>

#include <cstdlib>
#include <fstream>

namespace settled {
BOOST_AUTO_TEST_SUITE(payments_seen_test)
namespace {
namespace fs = std::filesystem;

struct SeenFolder {
  std::string name = fs::temp_directory_path() / "settled-payments-XXXXXX";
  SeenFolder() { BOOST_REQUIRE(::mkdtemp(name.data())); }
  ~SeenFolder() {
    std::error_code ignored;
    fs::remove_all(name, ignored);
  }
  SeenFolder(const SeenFolder&) = delete;
  SeenFolder& operator=(const SeenFolder&) = delete;

  fs::path only_file() const { return fs::directory_iterator(fs::path(name) / "payments_seen")->path(); }
  std::string keys_since(Micros since, const std::string& books = "ours") const {
    std::string all;
    PaymentsSeen(name, books).for_each([&](const SeenPayment& one) {
      if (one.at >= since) all += (one.kind == SeenAs::gap ? "GAP" : one.key) + ',';
    });
    return all;
  }
};

std::vector<SeenPayment> paid_at(Micros at, std::string key) { return {{.at = at, .key = std::move(key)}}; }
}  // namespace

BOOST_FIXTURE_TEST_CASE(the_next_process_reads_the_payments_of_its_own_ledger, SeenFolder) {
  PaymentsSeen(name, "ours").saw(paid_at(1, "old"), 0, 0);
  PaymentsSeen(name, "ours").saw(paid_at(2, "with\ta\nbreak"), 0, 0);
  PaymentsSeen(name, "theirs").saw(paid_at(3, "foreign"), 0, 0);
  BOOST_TEST(keys_since(0) == "old,with a break,");
}

BOOST_FIXTURE_TEST_CASE(half_a_line_is_a_gap_and_hides_no_other_one, SeenFolder) {
  PaymentsSeen(name, "ours").saw(paid_at(1, "before"), 0, 0);
  std::ofstream(only_file(), std::ios::app) << "transfer\t\t2\t0\t";
  PaymentsSeen(name, "ours").saw(paid_at(3, "after"), 0, 0);
  BOOST_TEST(keys_since(0) == "before,GAP,after,");
}

BOOST_FIXTURE_TEST_CASE(a_changed_byte_is_a_gap_until_the_next_payment, SeenFolder) {
  PaymentsSeen(name, "ours").saw({{.at = 1, .key = "changed"}, {.at = 2, .key = "next"}}, 0, 0);
  std::fstream(only_file()).seekp(10) << '9';
  BOOST_TEST(keys_since(2) == "GAP,next,");
  BOOST_TEST(keys_since(3).empty());
}

BOOST_FIXTURE_TEST_CASE(a_folder_that_was_copied_into_it_is_read_too, SeenFolder) {
  PaymentsSeen(fs::path(name) / "payments_seen", "ours").saw(paid_at(1, "copied"), 0, 0);
  BOOST_TEST(keys_since(0) == "copied,");
}

BOOST_FIXTURE_TEST_CASE(the_oldest_payments_make_room_and_leave_a_gap, SeenFolder) {
  PaymentsSeen seen(name, "ours", {.bytes = 2'500});
  for (const char letter : {'a', 'b', 'c', 'd'}) seen.saw(paid_at(1, std::string(1'000, letter)), 0, 0);
  BOOST_TEST(keys_since(0).find('a') == std::string::npos);
  BOOST_TEST(keys_since(0).find(std::string(1'000, 'd') + ",GAP,") != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(a_file_goes_when_its_last_payment_is_too_old, SeenFolder) {
  PaymentsSeen(name, "ours").saw(paid_at(1, "old"), 0, 0);
  fs::last_write_time(only_file(), fs::file_time_type::clock::now() - std::chrono::days(36));
  PaymentsSeen(name, "ours").saw(paid_at(2, "new"), 0, 0);
  BOOST_TEST(keys_since(0) == "new,GAP,");
}

BOOST_FIXTURE_TEST_CASE(payments_are_kept_again_once_the_folder_can_be_written, SeenFolder) {
  const auto in_the_way = fs::path(name) / "payments_seen";
  std::ofstream(in_the_way) << '\n';
  PaymentsSeen seen(name, "ours");
  seen.saw(paid_at(1, "dropped"), 0, 0);
  fs::remove(in_the_way);
  seen.saw(paid_at(2, "kept"), 0, 0);
  BOOST_TEST(keys_since(0) == "kept,GAP,");
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
