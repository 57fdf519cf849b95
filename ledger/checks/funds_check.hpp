// Whether accounts can pay an order and take its money: their funds, the shares of participants, the tiers of
// wallets.
#pragma once
#include "ledger/compliance/customer_book.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/open_orders.hpp"
#include "ledger/state/record_book.hpp"
#include "ledger/state/shares.hpp"
#include "ledger/state/transit.hpp"
#include "messages/compliance.hpp"

namespace settled {

class FundsCheck {
 public:
  FundsCheck(const LedgerBookSettings& settings, const LedgerCore& core, const RecordBook& records,
             const OpenOrders& open, const Transit& transit, const CustomerBook& customers)
      : settings_(settings),
        core_(core),
        records_(records),
        open_(open),
        transit_(transit),
        customers_(customers) {}

  const CustomerBook& customers() const { return customers_; }

  /// What the account has for this order: without what is in transit for others, and within the share of the
  /// order's participant.
  std::int64_t spendable(const AccountRow& account, const Settlement& s) const;
  /// Returns true if a refund to another owner needs the reserve of a merchant's plan. The institution must
  /// allow that, because a merchant could refund its friends.
  bool takes_a_reserve(const Settlement& s) const;
  /// What a treasury account has for a new payout, after the payouts that wait and are due.
  std::int64_t left_for_payout(const AccountRow& treasury, const Settlement& payout) const;
  /// The first account that cannot pay its part of the order; null: all can.
  const AccountRow* short_account(const Settlement& s) const;
  /// Whose funds the order has to wait for; null: none. If the order may wait, it also waits for an account
  /// that `awaited` lists for an order of the same or a higher priority.
  const AccountRow* account_to_wait_for(const Settlement& s, const AwaitedAccounts& awaited) const;
  Text why_to_wait_for(const AccountRow& account, const Settlement& s) const;
  /// REQUIRES: the order lowers this account.
  Refusal insufficient(const AccountRow& account, const Settlement& s) const;
  /// The same for an order that needs `asked` of it in all.
  Refusal insufficient(const AccountRow& account, const Settlement& s, std::int64_t asked) const;
  /// Why these entries cannot be posted now: an account lacks funds, or would have too much.
  std::optional<Refusal> cannot_post(const Postings& postings) const;
  /// Counts a payment at an operator, or a slice, for its participant's share. `sign`: 1 it uses our funds,
  /// -1 it adds to them.
  void count_share(const Settlement& s, int sign);

  // Ceilings, over all wallets of a customer (ledger/compliance/ceilings.cpp).
  CeilingsUsed ceilings_used(const AccountRow& wallet) const;
  /// Returns the limit for each part of a payout. Only a merchant's settlement is cut to its wallet's
  /// `transfer_max`; any other payout must fit into that as a whole.
  std::int64_t largest_part(const Settlement& payout) const;
  /// Is the amount more than the sender's tier may send? `besides` is sent before it.
  std::optional<Refusal> beyond_senders_tier(const Settlement& s, std::int64_t besides = 0) const;
  /// For an order that has waited, while its ceiling may have been lowered.
  std::optional<Refusal> beyond_ceilings_now(const Settlement& s) const;
  /// Is it more than the receiver's tier may hold? `field` names the receiver in a refusal.
  std::optional<Refusal> beyond_receivers_tier(const Settlement& s, const char* field) const;
  /// Why the receiver of an order on us cannot take it. The answer depends on another's balance, so this is
  /// the last check of an order: its sender has the money, and nothing holds it.
  std::optional<Refusal> cannot_receive(const Settlement& s);

 private:
  std::int64_t reserve_of(const AccountRow& account) const;
  bool refunds_another(const Settlement& s) const;
  std::int64_t asked_of(const AccountRow& account, const Settlement& s) const;
  const WalletLimits& limits_of(const AccountRow& wallet) const;
  std::optional<Refusal> beyond_day_or_month(const Settlement& s, std::int64_t more) const;

  const LedgerBookSettings& settings_;
  const LedgerCore& core_;
  const RecordBook& records_;
  const OpenOrders& open_;
  const Transit& transit_;
  const CustomerBook& customers_;
  /// By currency, tier and version of the record.
  mutable std::map<std::tuple<Currency, std::int16_t, std::int64_t>, WalletLimits> limits_;
  OperatorShares shares_;
  FullWallets full_wallets_;
};

}  // namespace settled
