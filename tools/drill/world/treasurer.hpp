// Moves the house's own money between the two banks of a seed, and makes journal entries. It also plays the
// clearing between these banks.
#pragma once
#include "tools/drill/world/scene.hpp"

namespace settled::drill::world {

class Treasurer {
 public:
  /// REQUIRES: both live longer.
  Treasurer(Scene& scene, House& house);

  /// The work of one turn.
  void work();
  /// Adds a finding for each transfer whose state is not what the banks have done.
  void audit();

 private:
  struct Moved {
    std::string id, reference;
    std::string ends_as = {};  // empty: its bank has not acted yet
  };
  void transfer(bool outside);
  void enter(const std::string& credited, std::int64_t amount, const std::string& reference);
  void pass_on(Moved& moved, std::int64_t amount, sandbox::WaywardBank& to);

  Scene& scene_;
  House& house_;
  std::mt19937_64 chance_;
  std::map<std::int64_t, Moved> moved_;  // by amount
};
}  // namespace settled::drill::world
