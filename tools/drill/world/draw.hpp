// What a seed draws: its obligations, the habits of its banks and its staff, and the fate of each try.
#pragma once
#include "tools/drill/world/obligation.hpp"

namespace settled::drill::world {

struct Habits {
  bool books_sums = false;
  bool funds_by_rule = false;  // a credit that names an account funds it without people
  int gather_ms = 0;
  int statement_one_in = 0;  // of the turns
  int patience = 0;          // the turns for which the staff waits for a verdict
};

Habits draw_habits(std::uint64_t seed);
std::vector<Obligation> draw_obligations(std::uint64_t seed);
/// Of the next try that reaches a bank.
sandbox::Fate draw_fate(std::uint64_t seed, const Obligation& obligation);

/// Of an own transfer. It is paid, refused, or sent back whole.
sandbox::Fate draw_own_fate(std::uint64_t seed, std::int64_t amount);
}  // namespace settled::drill::world
