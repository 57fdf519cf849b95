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
  /// The operator takes its fee for a payment, if that has ended paid at MTN in Côte d'Ivoire.
  void charge_fee(const std::string& payment);
  /// Closes the first day, so that a visitor can close the months.
  void close(Micros first_day);

 private:
  struct AtBank {
    std::string id, number, currency;
  };
  AtBank open(const PracticeAccount& account, const std::string& number);
  std::string next_reference(const char* prefix);
  void book_at_bank(const AtBank& account, std::int64_t amount, const std::string& reference,
                    const char* kind = "transfer");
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
