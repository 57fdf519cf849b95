// Finds the client of a key, and checks that it may ask for what it asks.
#pragma once
#include "domain/access/scope.hpp"
#include "domain/digest.hpp"
#include "domain/refusal.hpp"
#include "text/time.hpp"

#include <memory>
#include <optional>

namespace settled {

class KeyRing;
struct Client;

/// Has no default value: a route without its scope does not compile.
struct Needs {
  constexpr Needs(Scope needed) : scope(needed) {}
  Scope scope;
  bool of_house = false;
  bool or_own = false;
  bool for_team = false;
  bool by_item = false;
};
/// For clients of the house only, although others can have the scope.
constexpr Needs house_only(Scope scope) {
  Needs needs(scope);
  needs.of_house = true;
  return needs;
}

/// A client of a participant needs no scope for it. The route gives it only what is its own.
constexpr Needs or_own(Scope scope) {
  Needs needs(scope);
  needs.or_own = true;
  return needs;
}

/// A participant's person can have this scope, too. The route gives that person only what is the
/// participant's.
constexpr Needs also_of_team(Scope scope) {
  Needs needs(scope);
  needs.for_team = true;
  return needs;
}

/// Any client may call the route, which checks the scope of each item. `scope` is the usual one.
constexpr Needs by_item(Scope scope) {
  Needs needs = or_own(scope);
  needs.by_item = true;
  return needs;
}

/// Errors: unauthorized. `key` is its SHA-256; nothing: the request has none.
Result<std::shared_ptr<const Client>> client_of(const KeyRing& keys, const std::optional<Digest>& key,
                                                Micros now);
Refusal without_scope(const Client& client, Scope scope);
/// `by_person`: the client is one of two people who decide.
std::optional<Refusal> not_admitted(const Client& client, Needs needs, bool by_person);

}  // namespace settled
