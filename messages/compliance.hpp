// Messages about lists, hits and customers. A freeze is a ChangeRecord.
#pragma once

#include "domain/bulk/file_bytes.hpp"
#include "domain/bulk/file_choices.hpp"
#include "domain/compliance/compliance_records.hpp"
#include "domain/compliance/customer.hpp"
#include "domain/compliance/screening_lists.hpp"
#include "domain/request_mark.hpp"
#include "domain/rules/wallet_limits.hpp"
#include "domain/settlements/settlement.hpp"
#include "messages/records.hpp"
#include "messages/transport/interface.hpp"

namespace settled {

// To ledger/commit/ledger_writer.

/// Answered with RecordsFound: the list's history. Refusals: changed_meanwhile, forbidden.
struct ChangeList {
  struct Version {
    ListVersion about;
    std::shared_ptr<const std::string> content;
    ListPtr list;
  };
  Caller caller;
  std::string name;
  ListPtr based_on;  // the version in force; null: there is none
  std::optional<Version> at_once = {}, proposed = {};
};

/// The next wallets to screen: all, and then those that are opened or renamed. Answered with WalletNames.
struct ReadWalletNames {
  std::int64_t epoch = -1;               // of the ledger writer. With another one it begins again
  std::size_t account = 0, renamed = 0;  // how many have been read
  std::size_t most = 5'000;
};
struct WalletNames {
  ScreeningLists lists;
  std::vector<std::pair<AccountId, std::vector<ScreenedName>>> wallets = {};  // a closed one has no names
  ReadWalletNames next = {};
  bool has_more = false;
  std::int64_t revision = 0;  // changes whenever a known hit may have ended
};

/// The hits of an open payment, of wallets, or of a name. Answered with HitsFound.
struct ReadHits {
  SettlementId payment = {};
  std::vector<AccountId> wallets = {};
  ScreenedName name = {};
  bool of_refused = false;  // also those for which a payment was refused without a review
};
struct PartyHit {
  std::string id;  // the same for this party, name and version of the entry
  ScreenedName name;
  ListHit hit;
  bool cleared = false;  // as a namesake
  AccountId wallet = {};
  bool frozen = false;          // nothing can leave that wallet
  bool clearing_waits = false;  // for approval

  bool holds() const { return hit.holds() && !cleared; }
};
struct HitsFound {
  std::vector<PartyHit> hits = {};
  std::string payer = {}, payee = {}, purpose = {};  // of a payment
  Refusal refusal = {};
};

/// Proposes that one of these hits is a namesake. Answered with RecordsFound.
struct ClearNamesake {
  Caller caller;
  ReadHits among;
  std::string hit, reason;
};

/// Asks which payments in review only these matches stop, each by itself. Answered with StoppedPayments.
/// A match counts only while its false positive waits for approval.
struct ReadStoppedPayments {
  std::vector<std::string> matches;
};
struct StoppedPayments {
  struct One {
    SettlementId id;
    Money amount;
    std::string payer, payee;
  };
  std::map<std::string, std::vector<One>> by_match = {};  // the oldest first
};

/// A rail has offered this payment, and was refused because of a list. Answered with Count.
struct NoteRefusedParty {
  SettlementOrder order;
};

/// Makes a customer, or changes what is given. Answered with CustomersFound.
struct ChangeCustomer {
  Caller caller;
  CustomerId id = {};  // none: a new one
  std::string reference = {}, name = {};
  std::optional<std::optional<Date>> born = {};
  CustomerTerms terms = {};
  RequestMark mark = {};  // of the request for a new one
};
/// One by its id, reference or wallet, or else a page of all. Answered with CustomersFound.
struct ReadCustomers {
  CustomerId id = {}, after = {};
  std::string reference = {};
  AccountId wallet = {};
  int limit = 50;
};
/// What counts against the ceilings in one currency, with the payments under way.
struct CeilingsUsed {
  Currency currency;
  std::int64_t balance = 0;
  WalletTurnover turnover = {};
  WalletLimits limits = {};
};
struct CustomerView {
  Customer customer;
  std::vector<CeilingsUsed> used = {};
  bool frozen = false, has_proposal = false;
};
struct CustomersFound {
  std::vector<CustomerView> customers = {};
  CustomerId next = {};
  Refusal refusal = {};
  bool replayed = false;  // an earlier request with this mark has made it
};

/// Answered with InWords. REQUIRES: is_of_compliance.
struct DescribeForCompliance {
  Record proposal;
};

// To actors/list_loader.

/// Answered with ListLoaded.
struct LoadList {
  Caller caller;
  std::string name;
  std::vector<FileBytes> files;
  FileChoices choices = {};
};
struct ListLoaded {
  RecordsFound found;
  std::vector<Text> warnings = {};
};
/// Answered with HitsFound, when all wallets have been screened against the lists in force.
struct ReadWalletHits {};
struct ScreenWallets {};

using ListLoaderActor =
    caf::typed_actor<caf::replies_to<LoadList>::with<ListLoaded>,
                     caf::replies_to<ReadWalletHits>::with<HitsFound>, caf::reacts_to<ScreenWallets>>;

}  // namespace settled
