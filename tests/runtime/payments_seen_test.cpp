#include "runtime/guard/payments_seen.hpp"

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
    PaymentsSeen(name, books).each_since(since, [&all](const SeenPayment& one) { all += one.key + ','; });
    return all;
  }
};

std::vector<SeenPayment> paid_at(Micros at, std::string key) { return {{.at = at, .key = std::move(key)}}; }
}  // namespace

BOOST_FIXTURE_TEST_CASE(the_next_process_reads_the_payments_of_its_own_ledger_since_a_time, SeenFolder) {
  PaymentsSeen(name, "ours").saw(paid_at(1, "old"), 0);
  PaymentsSeen(name, "ours").saw(paid_at(2, "with\ta\nbreak"), 0);
  PaymentsSeen(name, "theirs").saw(paid_at(3, "foreign"), 0);
  BOOST_TEST(keys_since(2) == "with a break,");
}

BOOST_FIXTURE_TEST_CASE(half_a_line_hides_no_other_one, SeenFolder) {
  PaymentsSeen(name, "ours").saw(paid_at(1, "before"), 0);
  std::ofstream(only_file(), std::ios::app) << "transfer\t\t2\t0\t";
  PaymentsSeen(name, "ours").saw(paid_at(3, "after"), 0);
  BOOST_TEST(keys_since(0) == "before,after,");
}

BOOST_FIXTURE_TEST_CASE(the_oldest_payments_make_room, SeenFolder) {
  PaymentsSeen seen(name, "ours", {.bytes = 2'500});
  for (const char letter : {'a', 'b', 'c', 'd'}) seen.saw(paid_at(1, std::string(1'000, letter)), 0);
  BOOST_TEST(keys_since(0).find('a') == std::string::npos);
  BOOST_TEST(keys_since(0).size() == 3'003);
}

BOOST_FIXTURE_TEST_CASE(a_file_goes_when_its_last_payment_is_too_old, SeenFolder) {
  PaymentsSeen(name, "ours").saw(paid_at(1, "old"), 0);
  fs::last_write_time(only_file(), fs::file_time_type::clock::now() - std::chrono::days(36));
  PaymentsSeen(name, "ours").saw(paid_at(2, "new"), 0);
  BOOST_TEST(keys_since(0) == "new,");
}

BOOST_FIXTURE_TEST_CASE(payments_are_kept_again_once_the_folder_can_be_written, SeenFolder) {
  const auto in_the_way = fs::path(name) / "payments_seen";
  std::ofstream(in_the_way) << '\n';
  PaymentsSeen seen(name, "ours");
  seen.saw(paid_at(1, "dropped"), 0);
  fs::remove(in_the_way);
  seen.saw(paid_at(2, "kept"), 0);
  BOOST_TEST(keys_since(0) == "kept,");
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
