// Work that blocks on the database, and must go on while actor systems come and go.
#pragma once
#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

namespace settled {

/// Runs `step` with this pause until the thread is destroyed. REQUIRES: it does not throw.
inline std::jthread repeat(std::chrono::milliseconds pause, std::function<void()> step) {
  return std::jthread([pause, step = std::move(step)](const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock mine(mutex);
    std::condition_variable_any stopped;
    do step();
    while (!stopped.wait_for(mine, stop, pause, [&] { return stop.stop_requested(); }));
  });
}
}  // namespace settled
