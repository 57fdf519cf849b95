// The main function of every test program. Each program holds the tests of one folder, each file is one
// suite.
#define BOOST_TEST_MODULE settled
#define BOOST_TEST_NO_MAIN
#include <boost/test/unit_test.hpp>

#include <iostream>

namespace {
namespace test = boost::unit_test;

/// Boost is silent about a skipped case. tests/report.py reads what this prints.
class Skips final : public test::test_observer {
 public:
  bool nothing_else() const { return skipped_ && !ran_; }

 private:
  void test_unit_start(const test::test_unit& unit) override { ran_ = ran_ || unit.p_type == test::TUT_CASE; }

  void test_unit_skipped(const test::test_unit& unit, test::const_string reason) override {
    if (!unit.is_enabled()) return;  // it was not asked for
    skipped_ = true;
    std::cout << "\nskipped " << unit.p_name.get() << ": " << reason << std::endl;
  }

  bool ran_ = false, skipped_ = false;
};
}  // namespace

int main(int argc, char** argv) {
  constexpr int exit_skipped = 77;
  static Skips skips;
  const auto init = [] {
    test::framework::register_observer(skips);
    return init_unit_test();
  };
  const int code = test::unit_test_main(init, argc, argv);
  return skips.nothing_else() ? exit_skipped : code;
}
