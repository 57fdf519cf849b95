// Netting: the net amounts of many obligations that settle together. Each net amount lists the obligations it
// is made of, so that every participant can check it.
#pragma once
#include "domain/money.hpp"
#include "domain/settlements/settlement.hpp"

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace settled {

/// A request may name so many obligations.
inline constexpr std::size_t netting_obligations_max = 10'000;

struct Obligation {
  std::string id;
  std::string from;  // the debtor: a BIC, or another name of a participant
  std::string to;    // the creditor
  Money amount;      // > 0
  Priority priority = Priority::NORMAL;
};

/// REQUIRES: the order pays an obligation.
Obligation owed_by(const SettlementOrder& order);
/// Its id, debtor and creditor. They are equal for all ways to write the same obligation.
std::array<std::string, 3> in_one_spelling(const Obligation& owed);

/// One side of a position: the ids of its obligations, and their sum in minor units.
struct GrossSide {
  std::vector<std::string> ids;  // sorted
  std::int64_t sum = 0;
  friend bool operator==(const GrossSide&, const GrossSide&) = default;
};

/// The net amount between two participants; `first` < `second`.
struct BilateralNet {
  Currency currency;
  std::string first, second;
  GrossSide first_owes, second_owes;
  std::int64_t net = 0;  // second_owes − first_owes: positive if `first` receives
  friend bool operator==(const BilateralNet&, const BilateralNet&) = default;
};

/// The net amount of one participant against all others together.
struct MultilateralNet {
  Currency currency;
  std::string participant;
  GrossSide in, out;
  std::int64_t net = 0;  // in − out: positive if the participant receives
  friend bool operator==(const MultilateralNet&, const MultilateralNet&) = default;
};

/// A payment that settles net positions, or a part of them.
struct NetPayment {
  std::string from, to;
  Money amount;
  friend bool operator==(const NetPayment&, const NetPayment&) = default;
};

struct CurrencyTotal {
  Currency currency;
  std::size_t obligations = 0;
  std::int64_t gross = 0;         // sum of all obligations
  std::int64_t bilateral = 0;     // what moves if each pair settles its net amount
  std::int64_t multilateral = 0;  // what moves if each participant settles its net amount
  friend bool operator==(const CurrencyTotal&, const CurrencyTotal&) = default;
};

/// Sorted by currency code, then by participant. The order of the input has no influence.
struct Netting {
  std::vector<BilateralNet> bilateral;
  std::vector<MultilateralNet> multilateral;
  /// These payments settle every multilateral position. There are fewer payments than participants. Each one
  /// goes from a net payer to a net payee, the largest first.
  std::vector<NetPayment> payments;
  std::vector<CurrencyTotal> totals;
  friend bool operator==(const Netting&, const Netting&) = default;
};

/// Errors: missing_field, same_bank, amount_not_positive, invalid_value (an id twice), amount_overflow.
/// `field` names the obligation ("/obligations/3/to"). Throws if the positions of a currency do not add up to
/// zero, because that is a bug in our code.
Result<Netting> net(const std::vector<Obligation>& obligations);
/// The obligations in which no participant of `excluded` is debtor or creditor.
std::vector<Obligation> without(const std::vector<Obligation>& obligations,
                                const std::vector<std::string>& excluded);

/// What each bank can pay beyond what it receives, by its `short_bic`. A bank that is not listed has no
/// limit.
using Funds = std::map<std::string, std::int64_t, std::less<>>;

/// What a participant can pay now, in minor units of `currency`.
struct Means {
  std::string participant;
  Currency currency;
  std::int64_t available = 0;
  std::optional<std::int64_t> net_debit_cap;  // how far its position may go below zero
  std::int64_t position = 0;                  // its position before this netting
};

/// One participant in one currency: what it would pay or receive, and what prevents that.
struct DryRunLine {
  Currency currency;
  std::string participant;
  std::int64_t pays = 0;  // `pays` or `receives` is 0
  std::int64_t receives = 0;
  bool means_known = false;
  std::int64_t available = 0;
  std::optional<std::int64_t> net_debit_cap;
  std::int64_t short_by = 0;     // missing liquidity; all of `pays` if its means are not known
  std::int64_t over_cap_by = 0;  // how far the position would go beyond its cap
  bool breaks() const { return short_by > 0 || over_cap_by > 0; }
  friend bool operator==(const DryRunLine&, const DryRunLine&) = default;
};

struct DryRun {
  Netting netting;
  std::vector<DryRunLine> lines;  // in the order of netting.multilateral
  bool feasible = true;           // every participant has enough liquidity and stays within its cap
};

struct DryRunComparison {
  DryRun with_all;
  DryRun without_excluded;
  std::vector<std::string> excluded_ids;  // obligations that stay open because of the exclusion, sorted
  /// Lines that break only because of the exclusion.
  std::vector<DryRunLine> newly_broken;
  /// Lines that no longer break because of the exclusion. Lines of the excluded participants are among them.
  std::vector<DryRunLine> healed;
};

/// Computes a netting and changes nothing. Errors: those of `net`; also invalid_value with field "/means/3"
/// if means are given twice or a cap is below zero.
Result<DryRun> dry_run(const std::vector<Obligation>& obligations, const std::vector<Means>& means);
Result<DryRunComparison> dry_run_without(const std::vector<Obligation>& obligations,
                                         const std::vector<Means>& means,
                                         const std::vector<std::string>& excluded);

}  // namespace settled
