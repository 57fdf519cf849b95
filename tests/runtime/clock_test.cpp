// What a machine that slept knows of its sleep. Here the kernel's clocks are ours: those that go on while a
// machine is suspended are moved, the others are not.
#include "runtime/clock.hpp"

#include "runtime/guard/last_proof.hpp"

#include <boost/test/unit_test.hpp>

#include <atomic>
#include <ctime>
#include <sys/syscall.h>
#include <unistd.h>

namespace {
std::atomic<int> suspended_s = 0;
}
extern "C" int clock_gettime(clockid_t clock, timespec* now) noexcept {
  const auto result = static_cast<int>(::syscall(SYS_clock_gettime, clock, now));
  if (clock == CLOCK_BOOTTIME || clock == CLOCK_REALTIME) now->tv_sec += suspended_s;
  return result;
}

namespace settled {
BOOST_AUTO_TEST_SUITE(clock_test)
namespace {
constexpr std::int64_t second = 1'000'000;

/// A virtual machine: its host can stop it without a trace on the steady clock.
struct Machine {
  std::int64_t wall = 1'800'000'000 * second, steady = 500 * second;
  LastProof proof{[this] { return wall; }, [this] { return steady; }};
  void pass(std::int64_t time) {
    wall += time;
    steady += time;
  }
};
}  // namespace

BOOST_AUTO_TEST_CASE(the_steady_clock_counts_the_time_in_which_the_machine_is_suspended) {
  const auto steady = steady_clock();
  LastProof proof(system_clock(), steady);
  const auto before = steady();
  proof.renew(before);
  suspended_s = 120;
  BOOST_TEST(steady() >= before + 120 * second);
  BOOST_TEST(proof.at() == before);  // two minutes old by now
}

BOOST_AUTO_TEST_CASE(new_ids_grow_and_name_their_ledger) {
  for (const int ledger : {0, 1, 255}) {
    const auto ids = system_ids(static_cast<std::uint8_t>(ledger));
    Uuid last;
    for (int i = 0; i < 10'000; ++i) {
      const Uuid id = ids();
      BOOST_REQUIRE(last < id);
      BOOST_REQUIRE_EQUAL(int{ledger_of(id)}, ledger);
      last = id;
    }
    BOOST_TEST((uuid_from_base32(base32(last)) == last));
  }
}

BOOST_FIXTURE_TEST_CASE(a_virtual_machine_that_its_host_paused_has_no_proof_until_the_next_one, Machine) {
  BOOST_TEST(!proof.stands());
  BOOST_TEST(!proof.ever());
  proof.renew(steady);
  pass(60 * second);
  BOOST_TEST(proof.at() == steady - 60 * second);
  wall += 2 * second;  // paused, and the wall clock was set right
  BOOST_TEST(!proof.stands());
  BOOST_TEST(proof.ever());
  proof.renew(steady - 1);  // of a commit that had begun before the pause
  BOOST_TEST(!proof.stands());
  pass(1);
  proof.renew(steady);
  BOOST_TEST(proof.at() == steady);
}

BOOST_FIXTURE_TEST_CASE(a_pause_shows_also_behind_a_wall_clock_that_was_set_back, Machine) {
  proof.renew(steady);
  wall -= 3'600 * second;
  BOOST_TEST(proof.stands());
  wall += 2 * second;
  BOOST_TEST(!proof.stands());
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
