#include "domain/nettings/gridlock.hpp"

#include "domain/nettings/hub_netting.hpp"
#include "domain/nettings/netting_decision.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <random>
#include <set>

namespace settled {
BOOST_AUTO_TEST_SUITE(gridlock_test)
namespace {
const Currency xof = *currency_from("XOF");

struct Drawn {
  Drawn(unsigned seed, unsigned most) {
    std::mt19937 chance(seed);
    const auto banks = 2 + chance() % 4;
    const auto name = [&](auto n) { return std::to_string(n % banks); };
    for (unsigned n = 0; n < banks; ++n) funds[name(n)] = static_cast<std::int64_t>(chance() % 60);
    for (auto n = 1 + chance() % most; n > 0; --n) {
      const auto from = chance();
      owed.push_back({std::to_string(n),
                      name(from),
                      name(from + 1 + chance() % (banks - 1)),
                      {static_cast<std::int64_t>(1 + chance() % 100), xof}});
    }
  }
  /// Of the obligations whose bits are set. -1: a bank passes its floor, or the order is not kept.
  std::int64_t sum_of(unsigned bits, bool fair_order) const {
    Funds left = funds;
    std::set<std::string> passed_over;
    std::int64_t sum = 0;
    for (unsigned place = 0; const Obligation& one : owed) {
      if ((bits >> place++ & 1U) == 0) {
        passed_over.insert(one.from);
        continue;
      }
      if (fair_order && passed_over.contains(one.from)) return -1;
      left[one.from] -= one.amount.minor;
      left[one.to] += one.amount.minor;
      sum += one.amount.minor;
    }
    return std::ranges::all_of(left, [](const auto& one) { return one.second >= 0; }) ? sum : -1;
  }
  unsigned by_brute_force(bool fair_order) const {
    std::pair<std::int64_t, unsigned> best;
    for (unsigned bits = 1; bits < 1U << owed.size(); ++bits)
      best = std::max(best, {sum_of(bits, fair_order), bits});
    return best.second;
  }
  unsigned resolved(bool fair_order) const {
    unsigned bits = 0;
    for (unsigned place = 0; const auto& cause : resolve_gridlock(owed, funds, fair_order))
      bits |= (cause.empty() ? 1U : 0U) << place++;
    return bits;
  }

  std::vector<Obligation> owed;
  Funds funds;
};

NettingRun instructed(NettingMessage message) {
  NettingRun run{.reference = std::string(run_reference_size, 'R'), .bank = {message}};
  BOOST_REQUIRE(!run.take({{"1", "A", "C", {70, xof}}, {"2", "B", "C", {30, xof}}}));
  run.instruct(run.obligations);
  return run;
}
}  // namespace

BOOST_AUTO_TEST_CASE(small_nettings_settle_what_brute_force_finds) {
  double shares = 0, cases = 0;
  for (unsigned seed = 1; seed <= 500; ++seed) {
    const Drawn drawn(seed, 10);
    BOOST_TEST_REQUIRE(drawn.resolved(true) == drawn.by_brute_force(true), "seed " << seed);
    const auto sum = drawn.sum_of(drawn.resolved(false), false),
               best = drawn.sum_of(drawn.by_brute_force(false), false);
    BOOST_TEST_REQUIRE(sum >= drawn.sum_of(drawn.resolved(true), true), "seed " << seed);
    if (best == 0) continue;
    shares += static_cast<double>(sum) / static_cast<double>(best);
    ++cases;
  }
  BOOST_TEST_MESSAGE("share of the best: " << shares / cases << " in " << cases << " cases");
  BOOST_TEST(shares / cases >= 0.95);
}

BOOST_AUTO_TEST_CASE(portions_settle_the_same_obligations_and_none_passes_a_floor) {
  for (unsigned seed = 1; seed <= 100; ++seed) {
    Drawn drawn(seed, 300);
    auto missing = std::ranges::count(resolve_gridlock(drawn.owed, drawn.funds, true), "");
    for (const auto& portion : portions_to_settle(drawn.owed, drawn.funds, 10)) {
      missing -= std::ssize(portion);
      for (const auto& [bank, net] : net_amounts(portion)) BOOST_REQUIRE((drawn.funds[bank] += net) >= 0);
    }
    BOOST_TEST(missing == 0, "seed " << seed);
  }
}

BOOST_AUTO_TEST_CASE(an_urgent_obligation_goes_before_an_older_one) {
  NettingRun run;
  BOOST_REQUIRE(!run.take({{"old", "A", "B", {10, xof}}, {"urgent", "A", "B", {10, xof}, Priority::HIGH}}));
  const auto part = outlook_of(run, {NettingOption::partial}, {{"A", 10}}).settles;
  BOOST_TEST((part.size() == 1 && part.front().id == "urgent"));
}

BOOST_AUTO_TEST_CASE(after_a_refused_leg_nobody_is_paid_and_nobody_pays_twice) {
  NettingRun run = instructed(NettingMessage::pacs009);
  run.hear(run.instruction_id(1), true, "", false);
  run.hear(run.instruction_id(2), false, "AM04", false);
  BOOST_TEST(to_string(run.instructions.back().state) == "dropped");
  BOOST_TEST((run.legs_for(run.obligations) == NetAmounts{{"B", -30}, {"C", 100}}));
  BOOST_TEST((run.legs_for(without(run.obligations, {"B"})) == NetAmounts{{"C", 70}}));
  BOOST_TEST((run.legs_for({}) == NetAmounts{{"A", 70}}));
}

BOOST_AUTO_TEST_CASE(a_bank_that_contradicts_its_refusal_stops_the_second_instruction) {
  NettingRun run = instructed(NettingMessage::pacs029);
  run.hear(run.instruction_id(1), false, "AM04", false);
  run.instruct(run.obligations);
  run.hear(run.instruction_id(1), true, "ACSC", false);
  BOOST_TEST(to_string(run.state()) == "in_doubt");
  BOOST_TEST(to_string(run.instructions.back().state) == "stopped");
  run.hear(run.instruction_id(2), true, "ACSC", false);
  run.hear(run.instruction_id(1), true, "letter", true);
  BOOST_TEST(to_string(run.state()) == "open");
  BOOST_TEST((run.legs_for(run.obligations) == NetAmounts{{"A", 70}, {"B", 30}, {"C", -100}}));
}

BOOST_AUTO_TEST_CASE(a_default_at_the_hub_is_shared_among_its_creditors) {
  HubProgress hub;
  hub.dues = {
      {"a", {60, xof}, "paid", 1}, {"b", {40, xof}, ""}, {"c", {-75, xof}, ""}, {"d", {-25, xof}, ""}};
  const auto [run, funds] = netting_of(hub, xof).value();
  BOOST_TEST((net_amounts(outlook_of(run, {NettingOption::without}, funds).settles) ==
              NetAmounts{{"a", -60}, {"c", 45}, {"d", 15}}));
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
