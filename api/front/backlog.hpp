// How many orders wait until the intake takes them, and since when the oldest does. The port's threads ask
// before they read a further one, and turn it away by its head.
#pragma once
#include "domain/shares.hpp"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <utility>

namespace settled {

class Backlog : public std::enable_shared_from_this<Backlog> {
 public:
  using Clock = std::chrono::steady_clock;

  /// Of the orders of one call, from when they were read until they are handed to the intake or dropped.
  class Place {
   public:
    Place(std::shared_ptr<Backlog> backlog, std::size_t orders, Shares::Place of_share)
        : backlog_(std::move(backlog)), orders_(orders), of_share_(std::move(of_share)) {
      backlog_->orders_.fetch_add(orders_, std::memory_order_relaxed);
    }
    ~Place() { backlog_->orders_.fetch_sub(orders_, std::memory_order_relaxed); }
    Place(const Place&) = delete;
    Place& operator=(const Place&) = delete;

   private:
    std::shared_ptr<Backlog> backlog_;
    const std::size_t orders_;
    const Shares::Place of_share_;
  };
  std::shared_ptr<Place> take_place(std::size_t orders, Shares::Place of_share) {
    return std::make_shared<Place>(shared_from_this(), orders, std::move(of_share));
  }

  /// Since when the oldest gathered order waits.
  void waits_since(std::optional<Clock::time_point> since) {
    since_ = since ? since->time_since_epoch().count() : Clock::rep{0};
  }
  bool waits_longer_than(Clock::duration most) const {
    const auto since = since_.load(std::memory_order_relaxed);
    return since != 0 && Clock::now().time_since_epoch().count() - since > most.count();
  }
  bool has_more_than(std::size_t orders) const { return orders_.load(std::memory_order_relaxed) > orders; }

 private:
  std::atomic<Clock::rep> since_{0};
  std::atomic<std::size_t> orders_{0};
};

}  // namespace settled
