// The hub of a payment scheme, as the actors see it. connectors/mojaloop_hub speaks with a real one.
#pragma once
#include "domain/hub/hub_settlement.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace settled {

struct HubReading {
  enum class Kind : std::uint8_t { silent, not_found, found } kind = Kind::silent;
  HubSettlement settlement = {};
  std::string trouble = {};  // of `silent`: why, for the log and for people
};
/// What the hub said to a step. Only a new reading shows what it has done.
struct HubStepAnswer {
  std::string text;     // "HTTP 200", for the record
  std::string trouble;  // why an account stays as it is; empty: no account does, as far as we know
};
struct HubList {
  std::vector<std::int64_t> ids;
  std::string trouble;  // the hub did not answer, and why
};

class Hub {
 public:
  virtual ~Hub() = default;
  // Each `done` is called once, from any thread.
  virtual void read(std::int64_t settlement, std::function<void(HubReading)> done) = 0;
  /// REQUIRES: the intent to take this step is recorded.
  virtual void take(const HubStep& step, std::function<void(HubStepAnswer)> done) = 0;
  /// The settlements that nobody has begun to close.
  virtual void list_new(std::function<void(HubList)> done) = 0;
};

}  // namespace settled
