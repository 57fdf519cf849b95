// The people of the house. They take the proposals of settled, and ask for each second try, recall and
// compensation: settled must refuse what is unsafe. But they state only what the banks' books show at that
// moment.
#pragma once
#include "tools/drill/world/scene.hpp"

namespace settled::drill::world {

class Staff {
 public:
  /// REQUIRES: both live longer.
  Staff(Scene& scene, House& house);

  /// The work of one turn. Returns false if nothing is left on the desk.
  bool work();

 private:
  /// What the staff remembers of an obligation.
  struct Folder {
    std::vector<std::string> jobs;  // of a payroll
    int second_tries = 0;
    std::map<std::string, int> turns_waited;  // by settlement
    std::set<std::string> recalled;           // settlements
  };

  /// True in one of `n` turns, and always when the world is calm.
  bool gets_to_it(int n);
  bool decide(Obligation& obligation, const Attempt& attempt, const std::string& what,
              const std::string& verdict);

  // staff_orders.cpp
  void order(Obligation& obligation);
  Reply send_order(const Obligation& obligation);
  Reply approve_payroll(const Obligation& obligation, const Reply& draft);
  void try_again(Obligation& obligation);
  void hold_connectors(int turns);
  void release_connectors();

  // staff.cpp
  void end_doubt(Obligation& obligation, const Attempt& attempt);
  void review(Obligation& obligation, const Attempt& attempt);
  /// Returns true if it has changed something.
  bool follow_the_books(Obligation& obligation, const Attempt& attempt);
  void recall(Obligation& obligation, const Attempt& attempt);

  // staff_breaks.cpp. Both return true if they have left or changed something.
  bool work_on_breaks();
  bool accept_matches();
  void close(const json& open, Obligation* obligation);
  void charge_payer(const json& debt, Obligation& obligation);

  Scene& scene_;
  House& house_;
  std::mt19937_64 chance_;
  std::map<std::string, Folder> folders_;  // by obligation
  std::optional<int> held_until_;          // a turn
};

}  // namespace settled::drill::world
