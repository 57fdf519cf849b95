// What actors/statements/reconciler asks of the ledger after a comparison. Each request is about one account
// of ours at a bank, and changes nothing when it comes again.
#pragma once
#include "domain/reconciliation/consequences.hpp"
#include "domain/settlements/facts.hpp"

#include <vector>

namespace settled {

/// Lines of evidence show these payments as made. A doubt ends, and a payment that has ended unpaid gets a
/// break. Sent to actors/intake/intake, which passes it on to the ledger writer. Answered with
/// ActionAnswered: its parts are the doubts that have ended.
struct ProveByStatement {
  AccountId account;
  std::vector<PaidAtBank> payments;  // each settlement once
};

/// Funds the accounts that these credits name, as far as the account's rule, screening and the limits of
/// wallets allow. Answered with Count.
struct FundByStatement {
  AccountId account;
  std::vector<IncomingMoney> credits;
};

/// Answered with Count: how many were booked.
struct ReverseSales {
  std::vector<ReversedSale> reversals;  // each sale once
};

/// Answered with Count: how many were booked.
struct BookArrivals {
  std::vector<OwnArrival> arrivals;
};

/// Books agreed fees as a cost. Answered with Count: how many groups were booked.
struct BookFees {
  AccountId account;
  std::vector<UnbookedFees> fees;
};

/// Closes the breaks whose difference is gone, and then opens new ones. Answered with Count: how many were
/// opened.
struct ReportDifferences {
  AccountId account;
  std::vector<BreakId> gone = {};
  std::vector<StatementBreak> found = {};
  std::string by = {}, reason = {};  // if people have ended those that are gone
};

/// Records what banks have said about payments, and books what follows from all their facts. Sent by a
/// file sender, or by the reconciler without new facts, to actors/intake/intake, which passes it on to the
/// ledger writer. Answered with ActionAnswered: a part for each.
struct TellFacts {
  std::vector<ToldFacts> payments;  // each settlement once
};

}  // namespace settled
