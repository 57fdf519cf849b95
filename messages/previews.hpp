// Questions about what would happen, which change nothing.
#pragma once
#include "domain/calendars/window.hpp"
#include "messages/settling.hpp"

#include <map>
#include <string>
#include <vector>

namespace settled {

/// Asks actors/intake/intake for the sessions of the coming week.
struct ReadSessions {  // answer: SessionsFound
  std::vector<Currency> currencies;
};
struct SessionsFound {
  std::map<Currency, std::vector<WindowAnswer>> sessions;
};

/// Asks ledger/commit/ledger_writer how a payment over operators or a payout would go now. Nothing is
/// recorded.
struct PreviewOrder {  // answer: OrderPreview
  SettlementOrder order;
};
struct OrderPreview {
  struct Step {
    std::string connector, bank;
    std::int64_t amount = 0;
  };
  Refusal refusal;

  std::vector<Step> route = {};
  std::string payee = {};  // of one that comes unasked: the name of its wallet
};

}  // namespace settled
