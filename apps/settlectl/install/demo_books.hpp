// The treasurer and the accountant of the generated days. What they do at a bank, they tell the sandbox,
// whose statements come the next morning.
#pragma once
#include "apps/settlectl/install/demo_clerk.hpp"
#include "text/time.hpp"

namespace settled::ctl {

class DemoBooks {
 public:
  /// Opens the house's bank accounts and its float at MTN. REQUIRES: both live longer.
  DemoBooks(const Context& context, DemoClerk& clerk);

  /// The employer pays in, and the float is refilled.
  void top_up(const std::string& employer);
  void import_statements(Micros day);
  /// Sweeps the fees, and books the bank's charges.
  void end_week();
  /// The month of `first_day` if it has ended, and otherwise yesterday.
  void close(Micros first_day, Micros now);

 private:
  struct AtBank {
    std::string id, number, currency;
  };
  AtBank open(const PracticeAccount& account, const std::string& number);
  std::string next_reference(const char* prefix);
  void book_at_bank(const AtBank& account, std::int64_t amount, const std::string& reference);
  /// Money that comes in from the account `other` of the house, or goes to it.
  void enter(const AtBank& account, const char* other, std::int64_t amount, const char* reason);
  void transfer(const char* type, const AtBank& to, std::int64_t amount);

  const Context& context_;
  DemoClerk& clerk_;
  const std::string sandbox_;
  const AtBank francs_, cedis_, operating_, float_;  // all but the third hold customers' money
  int serial_ = 100'000;
};
}  // namespace settled::ctl
