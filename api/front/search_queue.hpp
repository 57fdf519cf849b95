// Searches wait here for their turn. The reader that makes them has one session; a search that its client no
// longer waits for is not made at all.
#pragma once
#include "api/front/requester.hpp"

#include <chrono>
#include <deque>
#include <functional>

namespace settled {

class SearchQueue {
 public:
  using Clock = std::chrono::steady_clock;

  /// `begin` asks the reader. When the answer is there, `ended` must be called.
  void add(RequesterPtr requester, std::move_only_function<void()> begin);
  void ended();
  /// Answers those that have waited longer than `most` for their turn: overloaded.
  void turn_away(Clock::duration most);

 private:
  struct Search {
    RequesterPtr requester;
    std::move_only_function<void()> begin;
    Clock::time_point since;
  };
  void next();

  std::deque<Search> waiting_;
  ShareTurns turns_;
  bool under_way_ = false;
};

}  // namespace settled
