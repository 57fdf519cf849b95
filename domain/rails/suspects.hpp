// A call may fail because of the connector's bank, because of the payee's bank behind it, or because of the
// one payment. Only the first is a reason to pause all payments. This class remembers which payments have
// failed, and so tells the three apart for the circuit breaker. Like the breaker, it has no clock.
//
// A payee's bank is *stalled* when `failure_threshold` different payments to it have failed, and none to it
// was answered in between. It then gets one trial per `timeout`, until it answers one.
#pragma once
#include "domain/rails/breaker.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/settlement.hpp"

#include <array>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace settled {

/// An operator has one account of ours for paying and one for collecting, and may refuse only one of them.
inline constexpr std::size_t directions = 2;
inline std::size_t direction_of(const SettlementOrder& order) { return collects(order) ? 1 : 0; }

class Suspects {
 public:
  using Time = Breaker::Time;
  explicit Suspects(const BreakerSettings& settings = {}) : settings_(settings) {}
  void change(const BreakerSettings& settings) { settings_ = settings; }

  Blame payment_failed(const Settlement& payment, Time now);
  /// The bank has refused our account or our certificate. That is no fault of the payee's bank.
  Blame access_refused(const Settlement& payment, Time now);
  /// True if the bank has taken a payment of the same direction since it refused our access for this one. So
  /// that refusal was about the payment after all.
  bool refused_alone(const Settlement& payment) const;
  /// Returns true if the last failure of this payment was part of an outage. That is so if its bank has
  /// answered no payment since this one first failed, and has either failed another one or said that it is
  /// `unavailable`.
  bool is_in_outage(const Settlement& payment, bool unavailable) const;
  void payment_answered(const Settlement& payment);
  Blame inquiry_failed(const Settlement& payment, Time now);
  void inquiry_answered(const Settlement& payment) { unanswered_.erase(payment.id); }
  /// The connector's bank does not answer at all. That explains why the banks behind it took no payment.
  void acquit_banks() { banks_.clear(); }
  /// Forgets what has not failed for a long time: its payments have ended in another way.
  void forget_old(Time now);

  /// Sends of this payment that have failed in a row.
  int failures_of(const Settlement& payment) const;
  bool stalled(const Settlement& payment) const { return stalled_bank(payment) != nullptr; }
  bool suspected(const Settlement& payment) const { return failures_of(payment) > 0 || stalled(payment); }
  /// False if the payment's bank is stalled, and its next trial is not due.
  bool may_send(const Settlement& payment, Time now) const;
  /// Sets the time of the next trial, if the payment's bank is stalled.
  void next_trial_at(const Settlement& payment, Time at);

  struct FailingBank {
    std::string name;
    Time since{};  // its first failure
    bool stalled = false;
  };
  /// The banks whose last payment has failed, by name.
  std::vector<FailingBank> failing_banks() const;

 private:
  struct Failures {
    int count = 0;
    std::optional<std::uint64_t> refused_after;  // `answered_` at the first refusal of our access
    Time last{};
    std::uint64_t answered_before = 0;  // the payments that its bank had answered at its first failure
  };
  struct Bank {
    int payments = 0;  // different ones that have failed
    Time since{}, last{}, next_trial{};
  };
  /// Returns true if it is the first one of this payment.
  static bool count(std::unordered_map<SettlementId, Failures>& failures, const Settlement& payment,
                    Time now);
  const Bank* stalled_bank(const Settlement& payment) const;

  BreakerSettings settings_;
  std::unordered_map<SettlementId, Failures> unpaid_, unanswered_;  // by sends, and by inquiries
  std::map<std::string, Bank> banks_;
  std::map<std::pair<std::string, std::size_t>, std::uint64_t> answered_by_;  // by failed bank and direction
  std::array<std::uint64_t, directions> answered_{};                          // payments, by direction
};

/// The bank or operator that the connector must reach for this order. Behind an aggregator, it is the
/// provider.
std::string far_bank(const SettlementOrder& order);

}  // namespace settled
