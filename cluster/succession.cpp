#include "cluster/succession.hpp"

namespace settled {

void Succession::saw(const LeaseSight& sight, Duration passed) {
  // If the database has kept us waiting, it has kept the owner waiting, too.
  passed = std::min(passed, Duration(400));
  const bool same = sight.term == last_.term && sight.renewals == last_.renewals;
  unchanged_ = same ? unchanged_ + passed : Duration();
  without_renewer_ = same && !sight.renewer_is_there ? without_renewer_ + passed : Duration();
  saw_renewer_ = sight.renewer_is_there || (saw_renewer_ && sight.term == last_.term);
  last_ = sight;
}

bool Succession::is_due(bool has_trouble) const {
  const Duration handicap = has_trouble ? lease_ / 2 : Duration();
  if (!last_.address.empty())
    return unchanged_ >= lease_ + handicap || (saw_renewer_ && without_renewer_ >= reconnect_max + handicap);
  if (!last_.successor.empty()) return last_.successor == address_ || unchanged_ >= lease_ + handicap;
  // A process outside the cluster is not deposed.
  return !last_.writer_is_there && unchanged_ >= handicap;
}

const NodeView* successor_among(const std::vector<NodeView>& nodes, const std::string& name) {
  // The older schema first: after a migration, only nodes of the new version could take over.
  const auto rank = [](const NodeView& node) { return std::pair(!node.trouble.empty(), node.schema); };
  const NodeView* best = nullptr;
  for (const NodeView& node : nodes)
    if (node.can_take_over() && (name.empty() || node.name == name) && (!best || rank(node) < rank(*best)))
      best = &node;
  return best;
}
}  // namespace settled
