// What the owner of a wallet does when a payment comes, or what stands in the way. Tests choose it by the
// phone number: the last five digits are 99, then a digit of `CustomerDoes`, then the seconds until it
// happens.
//   +233 24 12 99 1 00   has no money
//   +233 24 12 99 0 07   approves after 7 seconds
// All other numbers pay at once.
#pragma once
#include "tools/sandbox/bank.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

namespace settled::sandbox {

enum class CustomerDoes : std::uint8_t {
  pays,         // 0
  lacks_money,  // 1
  enters_wrong_pin,
  exceeds_limit,
  has_no_wallet,
  lets_it_expire,  // 5
  refuses,
  meets_closed_operator,
  gets_it_twice,  // the request is delivered twice: the operator says that it has it already
};
inline constexpr std::size_t customer_deeds = 9;

struct Customer {
  CustomerDoes does = CustomerDoes::pays;
  std::chrono::milliseconds after{0};
};
/// `phone` in any form.
Customer customer_of(std::string_view phone);
/// A number that ends with 777 is that of Ali Kone. The others have no name, so that any payroll can be
/// tried.
inline std::string_view name_of_holder(std::string_view phone) {
  return phone.ends_with("777") ? "Ali Kone" : "";
}

/// How an operator calls each of these: its codes, in the order of CustomerDoes. Empty: no failure.
using FailureCodes = std::array<std::string_view, customer_deeds>;
/// What happens to the payment.
Treatment treatment_of(const Customer& customer, const FailureCodes& codes);

/// "MTN-GH": the operator's code with the country of the number.
std::string operator_of(std::string_view brand, std::string_view phone);

}  // namespace settled::sandbox
