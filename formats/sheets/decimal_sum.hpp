// Exact sums of decimal texts, for the total of a sheet and CtrlSum of ISO 20022. These add amounts even if
// their currencies differ.
#pragma once
#include <string>
#include <string_view>

namespace settled {

class DecimalSum {
 public:
  /// Adds a text such as "1400.00". Returns false and adds nothing if the text is not a decimal number with
  /// at most 18 digits before and 5 after the point.
  bool add(std::string_view text);
  /// The sum with as many decimals as needed: "1400", "12.34".
  std::string text() const;
  friend bool operator==(const DecimalSum&, const DecimalSum&) = default;

 private:
  // Units of 10^-5, in two halves, so that millions of amounts with 18 digits fit.
  static constexpr unsigned long long half = 1'000'000'000'000'000'000ULL;
  unsigned long long high_ = 0, low_ = 0;
};

}  // namespace settled
