// What the routes of the work queue and of the approvals share: items, lists of ids, and the results of a
// decision about many.
#pragma once
#include "http/call.hpp"
#include "http/tasks.hpp"

namespace settled {

using ClientPtr = std::shared_ptr<const Client>;

void work_item_shape(Shape out, const WorkItem& item, const Client& client, Lang lang);
void approval_request_shape(Shape out, const WorkItem& item, const Client& client, Lang lang);
void sums_row(Shape out, const Sums& sums);

/// What became of one item of many.
struct ItemResult {
  std::string id;
  Text title = {};
  Refusal refusal = {};       // why it was skipped
  std::string approval = {};  // for which it waits now
  std::vector<SettlementId> released = {};
};
void item_result_shape(Shape out, const ItemResult& result, Lang lang);
void item_results_shape(Shape out, const std::vector<ItemResult>& results, Lang lang);

/// Notes an error unless the list has 1 to 1,000 ids that all differ.
void check_ids(Body& in, std::string_view field, const std::vector<std::string>& ids);
/// The field `ids`.
std::vector<std::string> read_ids(Body& in, const char* says);

/// Removes the items that the client may not see, and returns the others by their ids.
std::map<std::string_view, const WorkItem*> visible_items(WorkFound& found, const Client& client);

/// A page of the queue, in its order. It reads `limit` and `cursor`.
struct WorkPage {
  WorkPage(Call& call, const Query& query);
  /// Returns the items of the page, and sets `next`.
  std::vector<const WorkItem*> of(const std::vector<const WorkItem*>& all, std::string& next) const;

  int limit;
  std::string after;
};

}  // namespace settled
