// --against: measures this build and another one by turns, under the same load. The other one runs twice in
// each round. The difference between its two runs is noise.
#include "tools/bench/cases.hpp"

#include <algorithm>
#include <array>
#include <memory>

namespace settled::bench {
namespace {
/// If a settlement takes more CPU than this, compared with the other build, we have become slower.
constexpr double cpu_ratio_max = 1.05;

struct LoadShape {
  int connections = 256;
  int batch = 0;                             // orders per request; 0: a single order
  bool over_http = false;                    // each order goes to a bank that answers after 50 ms
  std::optional<PaymentKind> payments = {};  // in place of orders between banks
};

/// One side of the comparison: settled with a ledger and a bank of its own, and the orders for it.
struct Side {
  Side(Lab& lab, std::string side, const std::string& name, bool other_build, bool over_http)
      : label(std::move(side)),
        bank(over_http ? std::make_unique<Bank>(lab.options.program_folder,
                                                lab.options.folder / (name + "-bank-" + label),
                                                std::vector<std::string>{"--response-delay-ms", "50"})
                       : nullptr),
        stand(lab, name + '-' + label,
              bank ? bank->connector("bank", 1'000) + bank->wallet_connectors(1'000) +
                         "[settlement]\nmax_in_flight = 200000\n"
                   : "",
              other_build ? lab.book_of_other_build() : "",
              other_build ? lab.options.against : lab.options.program_folder),
        orders(stand.orders()) {}
  const std::string label;
  const std::unique_ptr<Bank> bank;  // declared before `stand`, so settled ends first
  Stand stand;
  Orders orders;
  std::string account;  // a shop or an employer, if the case has one
};

class Sides {
 public:
  Sides(Lab& lab, const std::string& name, bool over_http = false)
      : sides_{std::make_unique<Side>(lab, "new", name, false, over_http),
               std::make_unique<Side>(lab, "old", name, true, over_http),
               std::make_unique<Side>(lab, "old-again", name, true, over_http)} {}

  Side& old() { return *sides_[1]; }

  /// Measures each side once. Another side begins each time, because the first one finds the machine as the
  /// last round left it.
  template <class Measure>
  Round round(Measure measure) {
    Round figures;
    for (std::size_t i = 0; i < sides_.size(); ++i) {
      Side& side = *sides_[(first_ + i) % sides_.size()];
      figures[side.label] = measure(side);
    }
    ++first_;
    return figures;
  }

  /// Verifies the new build's ledger. The other build's schema may differ from the one that our checks know.
  /// There we only compare the number of COMPLETED orders with the number of acknowledged ones.
  std::string faults() {
    auto wrong = sides_[0]->stand.faults();
    for (std::size_t i = 1; i < sides_.size() && wrong.empty(); ++i)
      if (const auto miscounted = sides_[i]->stand.miscounted(); !miscounted.empty())
        wrong = "the other build: " + miscounted;
    return wrong;
  }

 private:
  std::array<std::unique_ptr<Side>, 3> sides_;
  std::size_t first_ = 0;
};

Result by_turns(const std::string& name, const std::string& unit, const std::vector<Round>& rounds) {
  auto result = compared(name, unit, rounds, "new", "old");
  result.noise = spread_of(ratios(column(rounds, "old-again"), column(rounds, "old")));
  result.less_is_better = true;
  return result;
}

std::vector<Result> cpu_per_settlement(Lab& lab, const std::string& name, const LoadShape& shape) {
  Sides sides(lab, name, shape.over_http);
  // Each run has as many orders as the old build takes in the time. So the work and the length of the history
  // are equal.
  std::uint64_t orders = 0;
  const auto run = [&](Side& side) {
    auto load = side.stand.load(shape.connections, orders == 0 ? lab.options.seconds : 600);
    load.stop_after = orders;
    if (!shape.payments) return side.stand.drive(load, side.orders, shape.batch);
    if (side.account.empty()) side.account = open_floats_and_shop(side.stand);
    return drive_payments(side.stand, load, side.orders, *shape.payments, side.account);
  };
  orders = std::max<std::uint64_t>(1, run(sides.old()).traffic.acknowledged);
  sides.round([&](Side& side) { return &side == &sides.old() ? 0 : run(side).cpu_us; });  // warm up, too
  lab.say("  " + std::to_string(orders) + " orders in each run");
  std::vector<Round> rates;
  const auto rounds = lab.rounds([&] {
    Round& rate = rates.emplace_back();
    return sides.round([&](Side& side) {
      const auto done = run(side);
      rate[side.label] = done.completed_per_s;
      return done.cpu_us;
    });
  });
  auto result = by_turns(name, "us of CPU", rounds);
  result.bar = cpu_ratio_max;
  result.broken = sides.faults();
  result.note = "CPU of settled and its PostgreSQL for a settlement, " + std::to_string(orders) +
                " of them in each run";
  auto rate = by_turns(name + ".rate", "settlements/s", rates);
  rate.broken = result.broken;
  rate.less_is_better = false;
  rate.note = "of the same runs; it has no bar, because it changes more with the machine than the CPU does";
  return {result.settle(), rate.settle()};
}

std::vector<Result> single(Lab& lab) { return cpu_per_settlement(lab, "http-single", {}); }
std::vector<Result> batch(Lab& lab) {
  return cpu_per_settlement(lab, "http-batch", {.connections = 4, .batch = 1'000});
}
std::vector<Result> over_http(Lab& lab) { return cpu_per_settlement(lab, "two-phase", {.over_http = true}); }

std::vector<Result> at_operators(Lab& lab) {
  auto results =
      cpu_per_settlement(lab, "payments", {.over_http = true, .payments = PaymentKind::collection});
  std::ranges::move(
      cpu_per_settlement(lab, "two-operators", {.over_http = true, .payments = PaymentKind::two_operators}),
      std::back_inserter(results));
  return results;
}

std::vector<Result> from_a_file(Lab& lab) {
  Sides sides(lab, "bulk");
  int number = 0;
  const auto rounds = lab.rounds([&] {
    ++number;
    return sides.round([&](Side& side) {
      if (side.account.empty()) side.account = open_payroll_accounts(side.stand);
      return pay_file(side.stand, lab.cluster(), side.account, file_of(number)).cpu_us;
    });
  });
  auto result = at_most(by_turns("bulk", "us of CPU", rounds), cpu_ratio_max,
                        "CPU for a payment of a file of 100,000 rows");
  result.broken = sides.faults();
  return {result.settle()};
}

std::vector<Result> p99_at_half_load(Lab& lab) {
  Sides sides(lab, "latency");
  double most = 0;
  sides.round([&](Side& side) {
    const auto run = side.stand.drive(side.stand.load(256, 2), side.orders);
    if (&side == &sides.old()) most = run.completed_per_s;
    return run.completed_per_s;
  });
  const double rate = std::max(most, 100.0) / 2;
  const auto rounds = lab.rounds([&] {
    return sides.round([&](Side& side) {
      auto load = side.stand.load(64, lab.options.seconds);
      load.rate = rate;
      load.connections_max = 1'000;
      return side.stand.drive(load, side.orders).traffic.accepted.ms(99);
    });
  });
  auto result = by_turns("latency", "ms", rounds);
  result.broken = sides.faults();
  result.note =
      "p99 at " + whole(rate) + "/s, half of what the old build settles, from due to the durable answer";
  return {result.settle()};
}
}  // namespace

const std::vector<Case>& cases_against() {
  static const std::vector<Case> cases{
      {"http-single", "CPU for a settlement, one order per POST", true, single},
      {"http-batch", "CPU for a settlement, 1,000 orders per POST", true, batch},
      {"two-phase", "CPU for a settlement at a bank over HTTP that answers after 50 ms", true, over_http},
      {"payments", "CPU for a collection, and for a payment over two operators", false, at_operators},
      {"bulk", "CPU for a payment of a file", false, from_a_file},
      {"latency", "p99 at half of the most", true, p99_at_half_load},
      {"sustained", "five minutes with the books sealed, against a burst of the other build", false,
       sustained},
  };
  return cases;
}

}  // namespace settled::bench
