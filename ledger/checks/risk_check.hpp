// Applies the rules against fraud to new orders, and to orders that are only tried.
#pragma once
#include "ledger/checks/funds_check.hpp"
#include "ledger/checks/screener.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/record_book.hpp"
#include "ledger/state/risk_book.hpp"
#include "messages/payments.hpp"

namespace settled {

class RiskCheck {
 public:
  RiskCheck(const LedgerBookSettings& settings, const LedgerCore& core, const RecordBook& records,
            RiskBook& risk, const Screener& screener, const FundsCheck& funds)
      : settings_(settings),
        core_(core),
        records_(records),
        risk_(risk),
        screener_(screener),
        funds_(funds) {}

  /// What the rules against fraud say of a new order.
  struct Assessed {
    RiskPayment payment;
    std::string event = {};                   // empty: no rule has fired
    std::optional<Refusal> refusal = {};      // the order fails
    std::optional<Admission> admission = {};  // the order is held, and this replaces its admission
  };
  /// Nothing: no rule applies to this order. Notes in the settlement until when people can decide.
  std::optional<Assessed> assess_risk(Settlement& s, const Admission& admission);
  struct Held {
    Text why;
    Micros until = 0;  // it fails if nobody decides
  };
  /// Waiting orders of different participants are not added up. So at level 2 each is added to the others'
  /// payments at its turn. Says why two people must review it, unless they have read that in `approved`.
  std::optional<Held> held_at_its_turn(const Settlement& s, std::string_view approved);
  /// An order that has waited counts for everybody from now on. At level 2 it is dated now, as a whole.
  void count_at_its_turn(const Settlement& s);
  /// The payer and the payee of this order, if a rule asks whether it would be the first payment between
  /// them.
  std::optional<RiskPair> perhaps_new_pair(const SettlementOrder& order);
  /// Those between whom the store has found no payment.
  void set_new_pairs(std::vector<RiskPair> pairs) { risk_.set_new_pairs(std::move(pairs)); }
  /// `new_pairs`: those of the orders between whom the store has found no payment.
  OrdersTried try_orders(const TryOrders& request, std::vector<RiskPair> new_pairs);

 private:
  bool is_added_up_at_its_turn(const Settlement& s);
  /// The whole order, as of now and for everybody.
  RiskPayment payment_at_its_turn(const Settlement& s) const;
  /// What freezes, suspensions and ceilings say of a row, after rows with this sum.
  std::optional<Refusal> barred_row(const Settlement& s, std::int64_t before) const;
  /// The phone number of a wallet. Empty: the account is none.
  PhoneNumber phone_of(AccountId account) const;
  std::int64_t tier_of_payer(const RiskPayment& payment) const;

  const LedgerBookSettings& settings_;
  const LedgerCore& core_;
  const RecordBook& records_;
  RiskBook& risk_;
  const Screener& screener_;
  const FundsCheck& funds_;
};

}  // namespace settled
