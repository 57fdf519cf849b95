#include "api/front/search_queue.hpp"

#include <utility>

namespace settled {

void SearchQueue::add(RequesterPtr requester, std::move_only_function<void()> begin) {
  waiting_.push_back({std::move(requester), std::move(begin), Clock::now()});
  next();
}

void SearchQueue::ended() {
  under_way_ = false;
  next();
}

void SearchQueue::next() {
  if (under_way_ || waiting_.empty()) return;
  under_way_ = true;
  const auto search = turns_.next_in(
      waiting_, [](const Search& one) -> const std::string& { return one.requester->viewer.owner; });
  auto begin = std::move(search->begin);
  waiting_.erase(search);
  begin();
}

void SearchQueue::turn_away(Clock::duration most) {
  const auto limit = Clock::now() - most;
  for (; !waiting_.empty() && waiting_.front().since < limit; waiting_.pop_front())
    waiting_.front().requester->fail(NoAnswer::busy);
}

}  // namespace settled
