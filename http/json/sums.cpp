#include "http/json/sums.hpp"

#include "text/json/json_text.hpp"

namespace settled {

void append_sums(std::string& out, const GroupSums& sums) {
  std::int64_t count = sums.without_amount;
  for (const GroupSum& sum : sums.rows) count += sum.count;
  out += '{';
  append_json_number(out, "count", count);
  append_json_name(out, "amounts");
  out += '[';
  for (const GroupSum& sum : sums.rows) {
    out += out.back() == '[' ? "{" : ",{";
    append_json_member(out, "currency", sum.currency.code());
    append_json_member(out, "amount", sum.amount);
    append_json_number(out, "count", sum.count);
    out += '}';
  }
  out += ']';
  append_json_bool(out, "more", sums.more);
  out += '}';
}

}  // namespace settled
