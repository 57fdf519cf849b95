// Sends the payments of a load test, and finds out afterwards what became of them.
#pragma once
#include "apps/settlectl/client/context.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace settled::ctl {

struct LoadKind {
  std::string name;
  unsigned weight = 1;  // its share in the mix
  std::string path;
  std::function<std::string(const std::string& key)> body;
};

struct LoadPlan {
  std::vector<LoadKind> kinds;
  std::size_t clients = 0;  // each has one connection, and one request at a time
  /// Requests per second. The time of an answer then counts from when its request was due, so a server that
  /// falls behind cannot hide it. 0: each client sends again as soon as it has its answer.
  double rate = 0;
  std::chrono::duration<double> duration{0};
};

/// Of one kind.
struct LoadTally {
  std::size_t sent = 0;
  std::vector<std::string> acknowledged;  // ids
  std::vector<double> answer_ms;          // of these
  struct Error {
    std::size_t count = 0;
    std::string example;
  };
  std::map<std::string, Error> errors;  // by problem code, or "no_answer"

  void add(const LoadTally& other);
};

struct LoadOutcome {
  std::vector<LoadTally> kinds;  // in the order of the plan
  double seconds = 0;
  std::size_t unsent = 0;  // were due, and no client was free until the end
};
/// Shows its progress. The first Ctrl-C ends it early.
LoadOutcome send_load(const Context& context, const LoadPlan& plan);

struct Bookings {
  std::size_t completed = 0, failed = 0, open = 0;
  std::vector<std::string> missing;  // acknowledged, and not in the ledger
};
/// Asks for each id, and waits for open ones until none has ended for the context's time limit.
Bookings follow_bookings(const Context& context, std::vector<std::string> ids, std::size_t clients);

}  // namespace settled::ctl
