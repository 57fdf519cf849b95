// Screening. An order may name a party by a number, a BIC or an account. The ledger resolves each to the same
// party, so that the way of naming it makes no difference.
#pragma once
#include "domain/access/access.hpp"
#include "domain/rules/rules.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/ledger_core.hpp"

namespace settled {

class Screener {
 public:
  Screener(const LedgerBookSettings& settings, const LedgerCore& core, const Rules& rules,
           const std::vector<Participant>& participants)
      : settings_(settings), core_(core), rules_(rules), participants_(participants) {}

  /// Why compliance must review it: the order's texts or its parties are on the blocked list. Empty: it need
  /// not. Hits that stand in a text of `approved` are left out.
  Text held_because(const Settlement& s, std::string_view approved = {}) const;
  /// Refuses it with bank_suspended if the bank of a party is suspended.
  std::optional<Refusal> suspended_party(const Settlement& s) const;
  /// An order that is only tried, with the accounts that it names.
  Settlement with_known_accounts(const SettlementOrder& order) const;

 private:
  /// One side of a payment.
  struct PaymentSide {
    PhoneNumber phone = {};
    std::string bank = {};   // its own, or the one that runs its wallet
    std::string name = {};   // of its account
    std::string owner = {};  // the participant whose wallet it is
    const char* field = "";  // of the order, for a refusal
  };
  /// Payer and payee with number, bank and name, as far as the ledger knows them.
  std::vector<PaymentSide> parties_of(const Settlement& s) const;
  /// The names, numbers and BICs under which the list could have it.
  std::vector<std::string> names_of(PaymentSide party, Currency currency) const;

  const LedgerBookSettings& settings_;
  const LedgerCore& core_;
  const Rules& rules_;
  const std::vector<Participant>& participants_;
};

}  // namespace settled
