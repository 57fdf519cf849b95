// Applies the rules against fraud to new orders, and to orders that are only tried.
#pragma once
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/record_book.hpp"
#include "ledger/state/risk_book.hpp"
#include "messages/payments.hpp"

namespace settled {

class RiskCheck {
 public:
  RiskCheck(const LedgerBookSettings& settings, const LedgerCore& core, const RecordBook& records,
            RiskBook& risk)
      : settings_(settings), core_(core), records_(records), risk_(risk) {}

  struct Assessed {
    RiskPayment payment;
    FoundReasons found = {};  // one `fraud_refusal`, or a `fraud_rule` for each rule that has fired
    std::string event = {};   // It is empty if no rule has fired.
  };
  /// Returns what the rules say of a new order, or nothing if no rule applies to it.
  std::optional<Assessed> assess_new(const Settlement& s);
  /// Prepares the book in which a payroll's rows are added up.
  void begin_rows(RiskBook& earlier_rows, std::vector<RiskPair> new_pairs);
  std::optional<Assessed> assess_row(const Settlement& s, RiskBook& earlier_rows);
  /// Returns the rules that an order breaks together with the payments that were sent while it waited.
  /// Waiting orders of different participants are not added up before their turn.
  FoundReasons assess_at_its_turn(const Settlement& s);
  /// An order that has waited counts for everybody from now on. It is dated now, as a whole.
  void count_at_its_turn(const Settlement& s);
  /// The payer and the payee of this order, if a rule asks whether it would be the first payment between
  /// them.
  std::optional<RiskPair> perhaps_new_pair(const SettlementOrder& order);
  /// Those between whom the store has found no payment.
  void set_new_pairs(std::vector<RiskPair> pairs) { risk_.set_new_pairs(std::move(pairs)); }

 private:
  bool is_added_up_at_its_turn(const Settlement& s);
  /// The whole order, as of now and for everybody.
  RiskPayment payment_at_its_turn(const Settlement& s) const;
  /// The phone number of a wallet. Empty: the account is none.
  PhoneNumber phone_of(AccountId account) const;
  std::int64_t tier_of_payer(const RiskPayment& payment) const;

  const LedgerBookSettings& settings_;
  const LedgerCore& core_;
  const RecordBook& records_;
  RiskBook& risk_;
  Micros rows_checked_at_ = 0;
};

}  // namespace settled
