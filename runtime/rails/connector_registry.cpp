#include "runtime/rails/connector_registry.hpp"

#include <algorithm>

namespace settled {
std::size_t Rails::place_of(const std::string& name) const {
  return static_cast<std::size_t>(
      std::find_if(all.begin(), all.end(), [&](const RailPtr& rail) { return rail->name() == name; }) -
      all.begin());
}

std::shared_ptr<const Rails> ConnectorRegistry::now() const {
  const std::lock_guard lock(mutex_);
  return rails_;
}

RailPtr ConnectorRegistry::at(std::size_t place) const {
  const std::lock_guard lock(mutex_);
  return place < rails_->all.size() && rails_->contexts[place] ? rails_->all[place] : nullptr;
}

std::vector<RailPtr> ConnectorRegistry::running() const {
  auto rails = now()->all;
  std::erase_if(rails, [](const RailPtr& rail) { return !rail->context; });
  std::stable_sort(rails.begin(), rails.end(), [](const RailPtr& a, const RailPtr& b) {
    return std::tie(a->rule.rank, a->rule.tie) < std::tie(b->rule.rank, b->rule.tie);
  });
  return rails;
}

void ConnectorRegistry::put(Rail rail, const Clock& moves) {
  const auto before = now();  // so that no connector ends under the lock
  const std::lock_guard lock(mutex_);
  if (moves) rail.moved_at = moves();
  auto next = std::make_shared<Rails>();
  next->all = rails_->all;
  const auto place = next->place_of(rail.name());
  if (place == next->all.size()) next->all.emplace_back();
  next->all[place] = std::make_shared<const Rail>(std::move(rail));
  for (const RailPtr& one : next->all) {
    next->rules.push_back(one->rule);
    next->contexts.push_back(one->context);
  }
  rails_ = std::move(next);
}

void ConnectorRegistry::clear() {
  std::shared_ptr<const Rails> none = std::make_shared<Rails>();
  const std::lock_guard lock(mutex_);
  rails_.swap(none);
}
}  // namespace settled
