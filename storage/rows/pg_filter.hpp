// The filters that all lists of payments have.
#pragma once
#include "messages/reading.hpp"

#include <chrono>

namespace settled {

/// The rule of outcome_of(Settlement), as a condition on settlement_transactions.
std::string has_outcome(PaymentOutcome outcome);
/// A condition that the index of obligations can answer. `value` is SQL.
std::string has_obligation(const std::string& value);
/// The rules of `sees` and `owns` (api/access/viewer.hpp) for settlements of all kinds. Both values are SQL.
std::string seen_by_participant(const std::string& bank, const std::string& owner);
/// A condition on a column with a time.
std::string in_period(const std::string& column, const TimeRange& period);
/// The same on a column of ids, for their index. It lets more through than the period has.
std::string ids_around(const std::string& column, const TimeRange& period);

/// A page of things whose outcome is worked out from several rows. `read(before, most)` returns candidates,
/// newest first. After a second the page ends short, and its cursor goes on. Returns that cursor; none at the
/// end.
template <class Item, class Cursor>
Cursor fill_page(std::vector<Item>& page, Cursor before, int limit, auto read, auto cursor_of, auto wanted) {
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(1);
  for (int most = limit + 1;; most = 200) {
    auto candidates = read(before, most);
    for (Item& one : candidates) {
      const bool fits = wanted(one);
      if (fits && std::ssize(page) == limit) return before;
      before = cursor_of(one);
      if (fits) page.push_back(std::move(one));
    }
    if (std::ssize(candidates) < most) return {};
    if (std::chrono::steady_clock::now() >= until) return before;
  }
}
}  // namespace settled
