// Messages about the house's own books: own transfers, journal entries, cover, trial balance and closing.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/books/closing.hpp"
#include "domain/books/cover.hpp"
#include "domain/books/journal_entry.hpp"
#include "domain/recovery/lost_item.hpp"
#include "messages/history.hpp"
#include "messages/page.hpp"
#include "messages/transport/interface.hpp"

namespace settled {

// To the ledger writer.

/// Answered with EntryProposed. Of a reversal, only `reverses` and `date` of the entry are given.
struct ProposeEntry {
  Caller caller = {};
  std::string idempotency_key = {};
  JournalEntry entry = {};
  std::string reason = {};
  bool preview = false;  // nothing is recorded
};
struct EntryProposed {
  Refusal refusal = {};
  Records history = {};  // of its record
  bool replayed = false;
  // Of a preview.
  JournalEntry entry = {};
  std::vector<Account> accounts = {};  // of its lines, as they are now
};

/// A person has seen the money of an own transfer on its account. Answered with RecordsFound, which has a
/// proposal if two people must say so.
struct ConfirmArrival {
  Caller caller;
  SettlementId transfer;
  std::string reason;
};
/// Opens a break for each own transfer that is overdue, and takes false arrivals back. Answered with
/// UnderWay.
struct FollowOwnTransfers {};
struct UnderWay {
  std::vector<OwnTransfer> transfers;
  std::vector<FalseArrival> spent = {};  // they cannot be taken back yet
};

// To the bookkeeper.

struct ListOwnTransfers {
  SettlementId id = {};  // only this one
  AccountId account = {};
  Uuid before = {};
  int limit = 50;
};
struct OwnTransferPage : Page<OwnTransfer> {};

struct ReadCover {
  std::optional<Date> day = {};  // nothing: the last business day, or today if its statements are there
  std::string currency = {};
  std::optional<Days> period = {};  // in place of `day`
};
/// A cover, and what is so now.
struct CoverView {
  static constexpr std::size_t fundings_max = 100;
  Cover cover = {};
  bool day_has_ended = false;
  Total fees_not_swept = 0;
  std::vector<ClearingEntry> fundings = {};  // without money behind them, the newest first
  std::int64_t funding_count = 0;
  Total funding_sum = 0;
};
struct CoversFound {
  std::vector<CoverView> all;
};

/// Answered with CustomerBalances.
struct ReadCustomerBalances {
  Date day = {};
  Currency currency = {};
  AccountId after = {};
};
struct CustomerBalances {
  std::vector<Account> accounts = {};  // with the balances of that day; a page may be empty
  AccountId next = {};
};

/// The signed proof of a day. Unless `version` names an earlier one, it is made again if its figures have
/// changed.
struct ReadCoverProof {
  std::optional<Date> day = {};
  int version = 0;
};
struct CoverProof {
  Date day = {};
  std::string text = {};  // empty: there is no such version
};
/// Signs the last business days, and compares the last closing with the ledger.
struct KeepProofs {};
/// What an operator's API has just said.
struct KeepBalance {
  AccountId account;
  std::int64_t balance = 0;
  std::string answer;
};

struct ReadTrialBalance {
  Days days = {};
};
struct TrialBalanceFound {
  TrialBalance balance;
  DaySums sums;  // of its days
  Micros at = 0;
};

struct ReadMargins {
  Days days = {};
  bool by_merchant = false;  // otherwise by the bank or operator
};
struct Margins {
  struct Row {
    Currency currency = {};
    std::string of = {};  // It is empty for fees that belong to no bank, or to no merchant.
    Total earned = 0, paid = 0;
  };
  std::vector<Row> rows = {};
};

/// The entries of a time, page by page in their order. A page may be empty.
struct ReadJournal {
  Micros from = 0, to = 0;
  // Where the page begins: in these periods of the seals, after this journal.
  int first_period = 0, last_period = 0;
  Micros after = 0;
  Uuid after_journal = {};
};
struct JournalPage {
  std::vector<PostedJournal> journals = {};
  std::optional<ReadJournal> next = {};
};

struct ReadSuspense {};
struct SuspenseFound {
  struct Item {
    BreakId id = {};    // none: the part of the balance that no break explains
    Money amount = {};  // a credit; below zero: a loss
    std::string kind = {}, detail = {}, bank = {}, reference = {};
    SettlementId payment = {};
    Micros since = 0;
  };
  std::vector<Item> items;  // the oldest first
};

struct ReadLostPayments {};
struct LostFound {
  std::vector<LostPayment> all;
  LostItems list;
};

/// What a closing would fix now. REQUIRES: `period` is one.
struct ReadClosing {
  std::string period;
};

/// storage/books/pg_bookkeeper.
using BookkeeperActor = caf::typed_actor<
    caf::replies_to<ListOwnTransfers>::with<OwnTransferPage>, caf::replies_to<ReadCover>::with<CoversFound>,
    caf::replies_to<ReadCoverProof>::with<CoverProof>, caf::replies_to<KeepProofs>::with<HistoryDone>,
    caf::replies_to<KeepBalance>::with<HistoryDone>,
    caf::replies_to<ReadCustomerBalances>::with<CustomerBalances>,
    caf::replies_to<ReadMargins>::with<Margins>, caf::replies_to<ReadTrialBalance>::with<TrialBalanceFound>,
    caf::replies_to<ReadJournal>::with<JournalPage>, caf::replies_to<ReadSuspense>::with<SuspenseFound>,
    caf::replies_to<ReadLostPayments>::with<LostFound>, caf::replies_to<ReadClosing>::with<Closing>>;

/// actors/treasurer.
struct LookAfterTreasury {};
using TreasurerActor = caf::typed_actor<caf::replies_to<LookAfterTreasury>::with<HistoryDone>>;

}  // namespace settled
