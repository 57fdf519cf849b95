#include "tools/sandbox/customer.hpp"

#include <algorithm>

namespace settled::sandbox {

Customer customer_of(std::string_view phone) {
  const auto digit = [](char c) { return c >= '0' && c <= '9'; };
  if (phone.size() < 5) return {};
  const auto end = phone.substr(phone.size() - 5);
  if (!end.starts_with("99") || !std::all_of(end.begin(), end.end(), digit)) return {};
  const auto deed = static_cast<std::size_t>(end[2] - '0');
  if (deed >= customer_deeds) return {};
  return {static_cast<CustomerDoes>(deed), std::chrono::seconds((end[3] - '0') * 10 + end[4] - '0')};
}

Treatment treatment_of(const Customer& customer, const FailureCodes& codes) {
  Treatment out;
  out.code = codes.at(static_cast<std::size_t>(customer.does));
  if (!out.code.empty()) out.reason = "the customer's number asks for it";
  out.time = customer.after;
  const auto at_once = out.code.empty() ? Standing::COMPLETED : Standing::REJECTED;
  out.standing = customer.after.count() > 0 ? Standing::PENDING : at_once;
  return out;
}

std::string operator_of(std::string_view brand, std::string_view phone) {
  if (phone.starts_with('+')) phone.remove_prefix(1);
  const std::string_view country = phone.starts_with("225") ? "CI" : phone.starts_with("46") ? "SE" : "GH";
  return std::string(brand) + '-' + std::string(country);
}
}  // namespace settled::sandbox
