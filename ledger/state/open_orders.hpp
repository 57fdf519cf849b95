// The settlements that are not final, and among them the orders that wait without a hold.
#pragma once
#include "domain/settlements/settlement.hpp"
#include "ledger/state/awaited_accounts.hpp"
#include "ledger/state/slice_load.hpp"
#include "ledger/state/waiting_orders.hpp"

#include <span>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace settled {

class OpenOrders {
 public:
  explicit OpenOrders(WaitingLimits limits) : waiting_(limits) {}

  const std::unordered_map<SettlementId, SettlementPtr>& all() const { return open_; }
  std::vector<SettlementPtr> oldest_first() const;
  /// Null: it has ended, or never was.
  const SettlementPtr* find(SettlementId id) const;
  SettlementPtr* find(SettlementId id);
  /// REQUIRES: it is open.
  const SettlementPtr& at(SettlementId id) const { return open_.at(id); }
  /// The open settlement that follows this one or gives it back. Empty: there is none.
  SettlementPtr opened_after(SettlementId id) const;
  /// What open collections will bring to a wallet. It counts for the largest balance of its tier.
  __extension__ __int128 incoming_to(AccountId wallet) const;
  /// What its open payments will take, also those that wait.
  __extension__ __int128 outgoing_from(AccountId wallet) const;

  /// Adds it, or replaces its row.
  void keep(const SettlementPtr& s);
  /// It has ended. REQUIRES: it did not wait.
  void drop(SettlementId id);
  /// An order that waited has ended, or has left.
  void forget_waiting(const Settlement& s);

  /// A payment has the id of its first attempt. If that has ended and the next one is in review, this returns
  /// the id of that one, and otherwise `id`.
  SettlementId attempt_in_review(SettlementId id) const;
  const SliceLoad& slices() const { return slices_; }
  /// An order under review, and the slices that were cut together with it and are under review, too. It comes
  /// first.
  std::vector<SettlementPtr> reviewed_with(const SettlementPtr& s) const;
  const WaitingOrders& waiting() const { return waiting_; }
  /// The accounts for whose funds PENDING orders wait.
  AwaitedAccounts& awaited() { return awaited_; }
  /// The slices to this account that banks have refused for compliance, since two people last released one.
  std::span<const SettlementId> refused_to(const PartyId& beneficiary) const;
  void note_refused(const PartyId& beneficiary, SettlementId slice) {
    refused_[beneficiary.text()].push_back(slice);
  }
  void forget_refused(const PartyId& beneficiary) { refused_.erase(beneficiary.text()); }

  void note_approved(SettlementId id, const Reasons& covers);
  /// Returns the reasons that the order's approvals cover.
  std::span<const Reason> approved_of(SettlementId id) const;

 private:
  std::unordered_map<SettlementId, SettlementPtr> open_;
  __extension__ std::unordered_map<AccountId, __int128> incoming_, outgoing_;
  WaitingOrders waiting_;
  SliceLoad slices_;
  AwaitedAccounts awaited_;
  std::unordered_map<SettlementId, Reasons> approved_;
  std::unordered_map<std::string, std::vector<SettlementId>> refused_;
};

}  // namespace settled
