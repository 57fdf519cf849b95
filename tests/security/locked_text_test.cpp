#include "security/secret.hpp"

#include <boost/test/unit_test.hpp>

#include <fstream>

using namespace settled;

BOOST_AUTO_TEST_SUITE(locked_text_test)

namespace {
int locked_kb() {
  std::ifstream status("/proc/self/status");
  int size = -1;
  for (std::string word; status >> word;)
    if (word == "VmLck:") status >> size;
  return size;
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_cached_secret_lies_in_locked_memory_until_its_end) {
  const int before = locked_kb();
  {
    SecretCell cell;
    cell.set({"first"});
    cell.set({"second"});
    BOOST_TEST(cell.get().value == "second");
    BOOST_TEST(locked_kb() > before);
  }
  BOOST_TEST(locked_kb() == before);
}

BOOST_AUTO_TEST_SUITE_END()
