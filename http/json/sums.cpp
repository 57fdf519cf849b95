#include "http/json/sums.hpp"

#include "text/json/json_text.hpp"

namespace settled {

void group_sums_shape(Shape out, const GroupSums& sums) {
  std::int64_t count = sums.without_amount;
  for (const GroupSum& sum : sums.rows) count += sum.count;
  out.number("count", count);
  out.list("amounts", sums.rows, [&](const GroupSum& sum) {
    out.currency(sum.currency);
    out.text("amount", sum.amount);
    out.number("count", sum.count);
  });
  out.flag("more", sums.more);
}

}  // namespace settled
