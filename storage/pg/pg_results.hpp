// What readers do with the results of their queries.
#pragma once
#include "domain/ids.hpp"

#include <pqxx/pqxx>

#include <utility>
#include <vector>

namespace settled {

/// Zero for null.
inline Uuid uuid_in(const pqxx::field& field) { return uuid_from(field.c_str()).value_or(Uuid{}); }

/// A query asks for one item more than its page has. Returns the last item of the page if another page
/// follows.
template <class Item>
const Item* cut_to(std::vector<Item>& items, int limit) {
  if (std::cmp_less_equal(items.size(), limit)) return nullptr;
  items.pop_back();
  return &items.back();
}
}  // namespace settled
