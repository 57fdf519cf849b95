// Screening. An order may name a party by a number, a BIC or an account. The ledger resolves each to the same
// party, so that the way of naming it makes no difference.
#pragma once

#include "domain/access/access.hpp"
#include "domain/nettings/reopened_runs.hpp"
#include "domain/rules/rules.hpp"
#include "ledger/compliance/customer_book.hpp"
#include "ledger/state/ledger_core.hpp"
#include "messages/compliance.hpp"

#include <boost/unordered/unordered_flat_set.hpp>

namespace settled {

class Screener {
 public:
  Screener(const ScreeningLists& lists, const LedgerCore& core, const Records& records, const Rules& rules,
           const std::vector<Participant>& participants, const CustomerBook& customers,
           const ReopenedRuns& reopened)
      : lists_(lists),
        core_(core),
        records_(records),
        rules_(rules),
        participants_(participants),
        customers_(customers),
        reopened_(reopened) {}

  Screener with_lists(const ScreeningLists& other) const {
    return {other, core_, records_, rules_, participants_, customers_, reopened_};
  }
  bool has_lists() const { return !lists_.empty(); }
  /// Returns a reason for each match of the order's parties and texts that is not `covered`, but at most
  /// eight. Any further ones put it in review again after its approval.
  FoundReasons matches(const Settlement& s, std::span<const Reason> covered = {}) const;
  /// True if a list has the name under which a rail has found the order's outer party. A name that the order
  /// has had already, in any order of its words, was screened with the order.
  bool lists_holder(const Settlement& s, const std::string& holder) const;
  /// Returns the reason if one of its accounts is frozen, or the bank of a party is suspended.
  std::optional<FoundReason> frozen_or_suspended(const Settlement& s) const;
  /// Returns a refusal if either of these two finds a reason. It is for bookings that cannot wait.
  std::optional<Refusal> refusal_of_parties(const Settlement& s, const char* field = "",
                                            std::span<const Reason> covered = {}) const;
  /// Returns a refusal if a netting at a settlement bank may have settled the order's obligation.
  std::optional<Refusal> may_be_netted(const SettlementOrder& order) const;
  std::optional<Refusal> frozen(const Posting& posting) const { return customers_.frozen(posting); }
  /// No obligation is settled while a settlement bank may have settled it.
  std::optional<Refusal> before_the_lost_nettings() const;
  /// Nor one that a reopened run claims.
  std::optional<Refusal> claimed(const Obligation& owed) const;
  /// An order that is only tried, with the accounts that it names.
  Settlement with_known_accounts(const SettlementOrder& order) const;

  /// All under which a list could have a wallet, if it belongs to this customer or to none.
  std::vector<ScreenedName> names_of(const AccountRow& wallet, const Customer* customer) const;
  std::vector<ScreenedName> names_of(const Settlement& s) const;
  /// The highest score first.
  std::vector<PartyHit> hits_of(const std::vector<ScreenedName>& names) const;
  /// With the payment's sides.
  HitsFound hits_of(const Settlement& s) const;

 private:
  /// One side of a payment.
  struct PaymentSide {
    bool pays = false;
    PhoneNumber phone = {};
    std::string number = {};  // of an account elsewhere
    std::string bank = {};    // its own, or the one that runs its wallet
    std::string name = {};
    std::string owner = {};  // the participant whose wallet it is
    const Customer* customer = nullptr;
    const char* field = "";  // of the order, for a refusal

    std::string party() const;
  };
  PaymentSide side_of(const AccountRow& account) const;
  /// As far as the ledger knows them. The first one that pays is the payer, and the first other one the
  /// payee.
  std::vector<PaymentSide> parties_of(const Settlement& s) const;
  void add_names(const PaymentSide& side, std::vector<ScreenedName>& names) const;
  std::vector<ListHit> look_up(const ScreenedName& name) const;

  const ScreeningLists& lists_;
  const LedgerCore& core_;
  const Records& records_;
  const Rules& rules_;
  const std::vector<Participant>& participants_;
  const CustomerBook& customers_;
  const ReopenedRuns& reopened_;
  /// Texts that match nothing in these lists. The same parties pay again and again.
  mutable ScreeningLists known_lists_;
  mutable std::array<boost::unordered_flat_set<std::string>, 3> clean_;  // by TextKind
};

}  // namespace settled
