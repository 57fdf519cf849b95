// Who asks the ledger for a change. Each event names the client and the key of the request that caused it.
#pragma once
#include "domain/refusal.hpp"
#include "text/time.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace settled {

/// The client of what the runtime does by itself.
inline constexpr std::string_view runtime_client = "settled";

struct Caller {
  Caller() = default;
  /// A client without a key: the runtime acts for it, as with the rows of an approved file.
  Caller(std::string id) : client(std::move(id)) {}
  Caller(const char* id) : client(id) {}
  static Caller a_person(std::string id) {
    Caller caller(std::move(id));
    caller.person = true;
    return caller;
  }

  std::string client;       // idempotency keys and bank references belong to it
  std::string key;          // the id of its key; "configured" for a key of the configuration
  std::string participant;  // empty: the house
  bool person = false;      // a system cannot be one of the two people who decide
  /// Two people have approved what it asks for, so no daily sum applies.
  bool seconded = false;

  // In production only.

  /// A key of the configuration, while no two people can do this: it may ask for new people and their keys.
  bool enrols = false;
  /// A system of the house, with a key that no one person has made. It pays from customers' wallets without a
  /// daily sum.
  bool is_house_system = false;
  /// The client that made this key alone, and so has seen it. Empty: no other client has.
  std::string key_made_by;
  /// Other clients for which the same human can speak, because one of the two has seen a key of the other.
  struct SameHands {
    std::string client;
    Micros until = 0;  // when that key ended
    friend bool operator==(const SameHands&, const SameHands&) = default;
  };
  std::vector<SameHands> same_hands;

  /// Whose daily sums it uses up. A client does not get more by making other clients.
  const std::string& counts_for() const { return key_made_by.empty() || person ? client : key_made_by; }
  friend bool operator==(const Caller&, const Caller&) = default;
};

/// The rule of two people: why `second` cannot approve what `first` has asked for at that time.
/// Refusals: same_person.
std::optional<Refusal> cannot_be_second(const Caller& second, const std::string& first, Micros asked_at);

}  // namespace settled
