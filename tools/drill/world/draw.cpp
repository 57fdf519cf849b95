#include "tools/drill/world/draw.hpp"

#include "tools/drill/plan.hpp"

#include <algorithm>
#include <array>

namespace settled::drill::world {
namespace {
using sandbox::ComingBack;
using sandbox::Fate;
using Chance = std::mt19937_64;

enum Purpose : std::uint8_t { for_habits = 1, for_obligations, for_first_try };

template <class T>
T one_of(Chance& chance, std::initializer_list<T> all) {
  return *(all.begin() + between(chance, 0, static_cast<int>(all.size()) - 1));
}

std::optional<int> maybe_after(Chance& chance, int most) {
  return one_in(chance, 2) ? std::optional(between(chance, 0, most)) : std::nullopt;
}

ComingBack draw_return(Chance& chance, std::int64_t amount, const char* code) {
  return {.amount = amount,
          .code = code,
          .line = one_in(chance, 2) ? ComingBack::Line::coded : ComingBack::Line::bare,
          .booked_after = between(chance, 0, 4),
          .reported_after = one_in(chance, 3) ? std::nullopt : std::optional(between(chance, 0, 8)),
          .advised_after = maybe_after(chance, 2)};
}

/// The whole, the whole in parts, or some of it.
std::vector<ComingBack> draw_returns(Chance& chance, std::int64_t amount) {
  const std::int64_t part = amount * between(chance, 11, 45) / 100;
  std::vector<ComingBack> returns;
  for (const std::int64_t one : one_of<std::vector<std::int64_t>>(
           chance, {{amount}, {amount}, {part, amount - part}, {part, part}, {amount - 1'500}}))
    returns.push_back(draw_return(chance, one, "AC04"));
  return returns;
}

void debit_twice(Chance& chance, Fate& fate, const Obligation& owed) {
  fate.twice = true;
  if (one_in(chance, 3)) fate.returns.push_back(draw_return(chance, owed.amount, "AM05"));
  if (one_in(chance, 3))
    std::ranges::copy(draw_returns(chance, owed.amount), std::back_inserter(fate.returns));
}

void give_back(Chance& chance, Fate& fate, const Obligation& owed) {
  fate.returns = draw_returns(chance, owed.amount);
}

void give_back_unnamed(Chance& chance, Fate& fate, const Obligation& owed) {
  auto back = draw_return(chance, owed.amount - one_of(chance, {0, 1'500}), "AC04");
  back.line = ComingBack::Line::unnamed;
  back.text = one_in(chance, 3) ? "Retour de fonds" : "Paiement de " + owed.payer;
  back.reported_after = between(chance, 1, 8);
  fate.reported_after = 0;
  fate.returns = {back};
}

void pay_late(Chance& chance, Fate& fate, const Obligation& owed) {
  fate.ends_after = between(chance, 3, 7);
  if (one_in(chance, 4)) fate.returns = draw_returns(chance, owed.amount);
  fate.twice = one_in(chance, 8);
}

void refuse(Chance& chance, Fate& fate, const Obligation&) {
  fate.end = Fate::End::refused;
  fate.code = one_of(chance, {"AC04", "TM01", "TM01", "RR04"});
  fate.ends_after = one_of(chance, {0, 0, 1, 2, 4, 5});
}

void lose(Chance& chance, Fate& fate, const Obligation&) {
  fate.end = Fate::End::lost;
  if (one_in(chance, 2)) fate.phantom = Fate::Phantom::debit;
}

void advise_falsely(Chance& chance, Fate& fate, const Obligation& owed) {
  fate.phantom = one_of(chance, {Fate::Phantom::returned, Fate::Phantom::funding});
  fate.phantom_text = "Approvisionnement " + owed.payer;
}
}  // namespace

Habits draw_habits(std::uint64_t seed) {
  auto chance = chance_of(seed, 0, for_habits);
  return {.books_sums = one_in(chance, 4),
          .funds_by_rule = one_in(chance, 2),
          .gather_ms = one_of(chance, {300, 300, 2'000}),
          .statement_one_in = between(chance, 2, 5),
          .patience = between(chance, 1, 2)};
}

std::vector<Obligation> draw_obligations(std::uint64_t seed) {
  using enum Obligation::Door;
  constexpr int count = 8;
  auto chance = chance_of(seed, 0, for_obligations);
  std::vector<Obligation> all;
  for (int n = 1; n <= count; ++n) {
    const int ordered_in = between(chance, 0, 1);
    all.push_back({.name = "OB-" + std::to_string(seed) + '-' + std::to_string(n),
                   .door = one_of(chance, {payout, payout, order, payroll}),
                   .amount = n * 100'000 + between(chance, 0, 89'999),
                   .ordered_in = ordered_in,
                   .fraud_in = one_in(chance, 5) ? ordered_in + between(chance, 1, 4) : 0,
                   .writes_off = one_in(chance, 2)});
  }
  return all;
}

Fate draw_fate(std::uint64_t seed, const Obligation& obligation) {
  const auto earlier = static_cast<int>(obligation.transfers.size());
  auto chance = chance_of(seed, static_cast<int>(obligation.amount), for_first_try + earlier);
  Fate fate{.receipt = one_in(chance, 4),
            .reported_after = one_of<std::optional<int>>(chance, {0, 0, 0, 0, 2, std::nullopt}),
            .advised_after = one_in(chance, 4) ? std::optional(between(chance, 0, 2)) : std::nullopt,
            .recalled_early = one_of(chance, {"", "DS02", "TM01"})};
  if (!one_in(chance, 4))
    fate.recalled = draw_return(chance, obligation.amount / one_of(chance, {1, 1, 1, 3}), "FOCR");
  if (earlier > 0 && one_in(chance, 2)) return fate;
  one_of(chance, {debit_twice, debit_twice, give_back, give_back, give_back_unnamed, pay_late, pay_late,
                  pay_late, refuse, refuse, lose, advise_falsely})(chance, fate, obligation);
  return fate;
}

sandbox::Fate draw_own_fate(std::uint64_t seed, std::int64_t amount) {
  auto chance = chance_of(seed, static_cast<int>(amount), 0);
  sandbox::Fate fate{
      .code = "AM04", .ends_after = between(chance, 0, 2), .reported_after = between(chance, 0, 4)};
  if (one_in(chance, 6))
    fate.end = sandbox::Fate::End::refused;
  else if (one_in(chance, 5))
    fate.returns.push_back({.amount = amount, .booked_after = between(chance, 1, 3)});
  return fate;
}
}  // namespace settled::drill::world
