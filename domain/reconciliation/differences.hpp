// What follows from the items that matching has left: a doubt that a line ends, a funding, or a break with
// its proposed booking. A pure function; the ledger checks each result again.
#pragma once
#include "domain/books/own_transfer.hpp"
#include "domain/reconciliation/consequences.hpp"
#include "domain/reconciliation/matching.hpp"
#include "domain/reconciliation/stated_fees.hpp"
#include "domain/settlements/facts.hpp"
#include "domain/settlements/settlement.hpp"

#include <array>
#include <map>

namespace settled {

/// The settlement whose reference a line has.
struct PaymentOfLine {
  SettlementId id = {};  // none: there is no such settlement
  Status status = Status::PENDING;
  std::int64_t posting = 0;  // what it posts on this account; 0: it is of another account
  DayNumber ended = 0;
  AccountId payer = {};  // gets the money if it is compensated; none: it cannot be compensated
  /// A break has said before that the bank paid it after its end here.
  enum class LateBreak : std::uint8_t { never, open, closed } late_break = LateBreak::never;
  AccountId seller = {};        // of a sale: the wallet that it credits
  std::int64_t refundable = 0;  // what refunds and reversals have left of it
};

/// The participant's account that a credit names.
struct Beneficiary {
  AccountId account = {};  // none: it names no open account in this currency
  enum class Funded : std::uint8_t {
    no,
    perhaps,       // a person has recorded a funding of this amount in these days
    by_hand,       // a person has recorded one with this reference
    by_statement,  // another line with this reference has funded it
    taken_back     // the same, but that funding does not stand
  } funded = Funded::no;
  std::int64_t rival = 0;         // a line of another file that may be the same money
  bool has_equal_credit = false;  // it has got this amount within the last month
  // In production: the amounts that have funded it within that month, and whether no balance has one of them,
  // or one is proposed.
  std::vector<std::int64_t> fundings = {};
  bool has_unproved_funding = false;
};

/// A line or an entry that is not matched, or several that share a reference and do not add up.
struct LeftItem {
  ItemName name;
  std::int64_t amount = 0;  // what the bank has more than our books
  DayNumber day = 0;
  std::string reference = {};  // short enough for a funding
  PaymentOfLine payment = {};
  ItemStanding standing = ItemStanding::alone;
  // Of a line.
  Uuid file = {};
  bool evidence = false, ours = false, reversal = false, charge = false, of_hub_notice = false;
  /// People have decided about it before, or a reversal that names no payment may be of it. So it moves no
  /// money.
  bool disputed = false;
  std::int64_t line_amount = 0;  // its own, also if it differs from an entry's
  std::int64_t charges = 0;      // that the bank states
  std::string payer = {};        // the counterparty's name
  Beneficiary beneficiary = {};  // also of an entry that has funded an account
  bool is_part = false;          // the line is the sum of several payments, and this is one of them

  std::int64_t may_repeat = 0;        // an earlier line that it can be, or not
  bool has_failed_elsewhere = false;  // in another file of evidence
  bool beside_balance = false;        // in a statement whose balance would show a copy
  AccountId undoes_funding_of = {};   // of a debit, in production
  bool is_like_a_credit = false;    // of a charge, in production: a customer has lately paid in about so much
  bool is_like_our_refund = false;  // a refund of its sale has this amount, and no line yet
  SettlementId own_transfer = {};   // to this account, whose reference it has

  bool lacks_line = false, taken_back = false;  // of an entry, as in OpenItem
  bool was_opening = false;  // an entry that has booked an opening difference, which no longer fits
  bool by_hand = false;      // a journal entry of people; `beneficiary` has its whole other side, or is none
};

/// An ended payment of which something is left over. Its facts say what that means.
struct LeftPayment {
  SettlementPtr settlement;
  std::vector<PaymentFact> facts;
  bool has_late_break = false;    // a break late_success is open
  bool awaits_statement = false;  // so is that one, or the break of a report; a statement may end it
  std::string charged_for = {};   // another try of its obligation, which is paid
};

/// Money that has left our account for no known payment. It may take a credit back.
struct UnknownDebit {
  std::int64_t amount = 0;
  bool is_reversal = false;
};

struct Leftovers {
  static constexpr std::size_t items_max = 50'000;  // of each side: the oldest

  std::vector<LeftItem> items;  // no suggestions, and no entries that still have time
  /// Those that can come back, and that the items name. Also those whose facts the ledger must look at.
  std::map<SettlementId, LeftPayment> payments = {};
  std::vector<SettlementId> returned_in_flight =
      {};  // a line shows their return, and their doubt has not ended
  DayNumber first_day = 0;
  DayNumber last_due = 0;              // what was booked or reported until this day should be on a statement
  AccountId clearing = {}, cost = {};  // of the currency
  std::vector<OwnTransfer> awaited = {};  // under way to this account
  bool doubts_go_to_suspense = false;     // a credit whose account may have it already
  // What people have put into suspense within the last month.
  std::vector<UnknownDebit> debits_in_suspense = {};
  bool has_gap_in_suspense = false;
  std::vector<UnbookedFees> fees = {};
};

/// Returns true if the line is a fee beyond doubt, so that it can be booked with the other fees of its
/// statement.
bool is_only_a_fee(const LeftItem& line);

std::int64_t sum_of(const OpenItems& side, ItemGroups::Places places);
/// With their names, amounts and days alone. `of_others` has the lines of money that only passes through
/// our account, for a hub or a netting, in rising order.
Leftovers leftovers_of(const MatchInput& in, const Matching& matching,
                       const std::vector<std::int64_t>& of_others);
/// The payment has ended unpaid, so its return follows a debit. An advice of it waits for the statement with
/// both.
bool returns_an_unseen_debit(const LeftItem& line);

/// The lines that may be the arrival of this transfer: those with its reference, or else the only one with
/// its amount.
std::vector<const LeftItem*> lines_of_arrival(const OwnTransfer& transfer, const Leftovers& left);
std::vector<OwnArrival> arrivals_in(const Leftovers& left);

/// True if booking a StatementBreak to this account reverses all entries of its payment, with the fee. That
/// is right for a payment that no bank has made. It is no way to return a payout, or a payment with a fee.
bool ends_by_compensation(std::string_view kind, std::int64_t posting, AccountId book_to,
                          const Settlement& s);

Consequences consequences_of(const Leftovers& left, Currency currency);

}  // namespace settled
