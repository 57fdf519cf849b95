// One page of a list.
#pragma once
#include "domain/ids.hpp"

#include <vector>

namespace settled {

template <class Item, class Cursor = Uuid>
struct Page {
  std::vector<Item> items = {};
  Cursor next = {};  // zero on the last page
};

}  // namespace settled
