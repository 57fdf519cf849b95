// A customer of the house, over whose wallets ceilings and freezes count. Documents stay in the house's own
// file.
#pragma once

#include "domain/calendars/calendar.hpp"
#include "domain/ids.hpp"

#include <vector>

namespace settled {

inline constexpr std::size_t customer_wallets_max = 100, former_names_max = 20;

struct Customer {
  CustomerId id;
  std::string reference = {};  // in the house's own file
  std::string name = {};
  std::optional<Date> born = {};
  std::int16_t tier = 0;  // each of its wallets has it
  std::vector<AccountId> wallets = {};
  Micros changed_at = 0;                       // also when a wallet was closed
  std::vector<std::string> former_names = {};  // they are screened too

  bool is_anonymous() const { return reference.empty(); }
  bool operator==(const Customer&) const = default;
};

/// The changes of a customer that can widen a ceiling, end a freeze, or cannot be undone.
struct CustomerTerms {
  std::optional<int> tier = {};
  std::vector<AccountId> add_wallets = {}, remove_wallets = {};
  bool anonymous = false;

  bool empty() const { return !tier && add_wallets.empty() && remove_wallets.empty() && !anonymous; }
};

}  // namespace settled
