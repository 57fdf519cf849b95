// Lists that the database keeps for operators, such as holds, breaks and payments in doubt.
#pragma once
#include "http/routes.hpp"
#include "messages/operating.hpp"
#include "text/catalogue/requests.hpp"

#include <string_view>
#include <vector>

namespace settled {

/// A list, and how it can be narrowed down beyond `limit` and `cursor`.
struct WorkList {
  RecordKind kind;
  std::vector<std::string_view> states = {};  // the default first; without any there is no `state`
  bool by_settlement = true;
  bool by_account = false;
  bool by_connector = false;  // and by bank
  int limit_max = 200;
  Text narrower = say_request("also_settlement");  // what helps if the list reads too much
};
Task list_records(Call& call, const WorkList& list);
/// How many items of the list match, and their amounts.
Task sum_records(Call& call, const WorkList& list);

}  // namespace settled
