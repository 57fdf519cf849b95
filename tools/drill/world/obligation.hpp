// The drill's own list: what a client owes, and what the drill has seen and done about it.
#pragma once
#include "tools/sandbox/books/wayward_bank.hpp"

#include <chrono>
#include <set>
#include <string>
#include <vector>

namespace settled::drill::world {
using sandbox::Transfer;

/// From this moment on, no try of the obligation may leave.
struct Stop {
  std::string why;
  std::chrono::steady_clock::time_point at;
  std::set<std::string> leaving;   // the files that settled was uploading then
  const Transfer* paid = nullptr;  // the stop ends when all of this one has come back
};

struct Obligation {
  enum class Door : std::uint8_t { payout, order, payroll };

  std::string name;
  Door door = Door::payout;
  std::int64_t amount = 0;  // in francs. No other obligation of its seed has it, so the banks' logs show it
  int ordered_in = 0;       // a turn
  int fraud_in = 0;         // the turn from which the staff suspects a fraud; 0: never
  bool writes_off = false;  // false: the break of a loss stays open

  std::string payer_bank = {}, payer = {};  // its own vostro
  std::vector<const Transfer*> transfers = {};
  std::vector<Stop> stops = {};
  std::set<std::string> given_up = {};  // references that the staff has resolved as not executed
  bool recalled = false;
  std::vector<std::int64_t> write_offs = {};
  std::set<std::string> written_off = {};  // references
  std::vector<std::string> story = {}, findings = {};

  /// Null if no bank has it.
  const Transfer* transfer_of(const std::string& reference) const {
    for (const Transfer* one : transfers)
      if (one->order.reference == reference) return one;
    return nullptr;
  }
};

}  // namespace settled::drill::world
