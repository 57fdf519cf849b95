// The client that all cases use: one thread with epoll, kept connections, and prepared requests. It shares
// the cores with the program under test, so it does as little as possible: no allocation and no JSON per
// request.
#pragma once
#include "tools/bench/orders.hpp"

#include <functional>
#include <memory>
#include <string>

namespace settled::bench {

struct Load {
  int port = 0;
  bool tls = false;
  int connections = 64;
  double seconds = 1;
  /// Open loop: this many requests per second at equal intervals, whether earlier ones are answered or not.
  /// Latency counts from the time when a request was due. 0: closed loop, where each connection sends again
  /// when it has its answer.
  double rate = 0;
  /// Open loop: new connections are opened when all are busy, up to this number.
  int connections_max = 0;
  /// Closed loop: after 503 and 429, the request is sent again after this time.
  double retry_after_s = 0.005;
  /// Closed loop: ends when this many orders were acknowledged, however long it takes. 0: ends by time.
  std::uint64_t stop_after = 0;
  std::string host = "127.0.0.1";
};

struct Traffic {
  std::string label;
  Latencies accepted, refused;
  std::uint64_t acknowledged = 0;           // orders with 200, 201 or 202, or `accepted` in a batch
  std::uint64_t replayed = 0;               // in batches
  std::uint64_t answers = 0;                // accepted requests within the time
  std::uint64_t refusals = 0;               // 429 and 503, also within a batch
  std::uint64_t failed = 0;                 // all other answers
  std::uint64_t lost = 0;                   // connections that broke during a request
  std::uint64_t unsent = 0;                 // open loop: due, but no connection was free until the end
  std::int64_t begun_us = 0, ended_us = 0;  // Unix time; it still waits for answers after the end
  double cpu_s = 0;                         // of the thread
  std::string first_failure;
  double seconds() const { return static_cast<double>(ended_us - begun_us) / 1e6; }
};

/// Runs the load on the calling thread. `orders` continue where the last load ended. The load ends early when
/// `stop` returns true. Throws std::runtime_error if no server listens on the port.
Traffic drive(const Load& load, Orders& orders, RequestText& text,
              const std::function<bool(const Traffic&)>& stop = {});

std::int64_t now_us();

}  // namespace settled::bench
