#include "security/digest.hpp"

#include <boost/test/unit_test.hpp>
#include <openssl/rand.h>

#include <cstdlib>
#include <sys/wait.h>
#include <unistd.h>

BOOST_AUTO_TEST_SUITE(process_end_test)

BOOST_AUTO_TEST_CASE(a_thread_can_still_use_openssl_while_the_process_ends) {
  static constexpr auto draws = [] {
    unsigned char byte = 0;
    return RAND_bytes(&byte, 1) == 1;
  };
  const pid_t child = ::fork();
  if (child == 0) {
    // This runs after whatever is registered later.
    std::atexit([] { ::_exit(draws() ? 0 : 1); });
    (void)settled::sha256("first use");
    draws();
    std::exit(2);
  }
  int status = -1;
  ::waitpid(child, &status, 0);
  BOOST_TEST(status == 0);
}

BOOST_AUTO_TEST_SUITE_END()
