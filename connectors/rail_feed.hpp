// A rail that lists what has happened to our account without an order of ours, and that takes recalls.
#pragma once

#include "domain/settlements/incoming.hpp"

#include <functional>

namespace settled {

/// Each function blocks, and throws std::runtime_error with a sentence for operators.
class RailFeed {
 public:
  virtual ~RailFeed() = default;
  /// Names the account, whichever connector leads to it.
  virtual std::string account() const = 0;
  virtual Micros read_every() const = 0;

  struct Received {
    SettlementOrder order;
    Text objection = {};       // as in Arrival
    std::string request = {};  // the rail's id of our request to pay, if it answers one
  };
  /// Gets the rail's id. False: it was dealt with before.
  using IsNews = std::function<bool(const std::string& id)>;
  struct Reading {
    std::vector<Received> payments = {};
    std::string gap = {};  // why it may have skipped others; empty: it has not
  };
  /// What has become final since then.
  virtual Reading received_since(Micros since, const IsNews& is_news) = 0;

  struct Returned {
    std::string reference, id_at_rail;
    SettlementId settlement;  // as it was when the payment left; may be none
  };
  /// Payments of ours that have come back as a whole.
  virtual std::vector<Returned> returned() = 0;
  /// The ids of received payments that have gone back to their payers.
  virtual std::vector<std::string> given_back() = 0;

  struct RecallState {
    bool is_asked = false, is_answered = false;
    std::string refusal = {};  // its code
    bool has_come_back = false;
  };
  virtual RecallState recall_of(const Settlement& payment) = 0;
  /// Each call is a new request to the payee.
  virtual RecallState recall(const Settlement& payment, const std::string& code) = 0;
};

}  // namespace settled
