// What follows from the items that matching has left: a doubt that a line ends, a funding, or a break with
// its proposed booking. A pure function; the ledger checks each result again.
#pragma once
#include "domain/reconciliation/matching.hpp"
#include "domain/settlements/settlement.hpp"

namespace settled {

/// The kinds of breaks that a statement opens, as the database and the API name them.
namespace difference {
inline constexpr const char* unknown_to_us = "unknown_to_us";
inline constexpr const char* not_at_bank = "not_at_bank";
inline constexpr const char* amount_differs = "amount_differs";
inline constexpr const char* paid_twice = "paid_twice";
inline constexpr const char* returned = "returned";
inline constexpr const char* bank_charge = "bank_charge";
inline constexpr const char* opening_differs = "opening_differs";
}  // namespace difference

/// The settlement whose reference a line has.
struct PaymentOfLine {
  SettlementId id = {};  // none: there is no such settlement
  Status status = Status::PENDING;
  std::int64_t posting = 0;  // what it posts on this account; 0: it is of another account
  DayNumber ended = 0;
  AccountId payer = {};  // gets the money if it is compensated; none: it cannot be compensated
  /// A break has said before that the bank paid it after its end here.
  enum class LateBreak : std::uint8_t { never, open, closed } late_break = LateBreak::never;
};

/// The participant's account that a credit names.
struct Beneficiary {
  AccountId account = {};  // none: it names no open account in this currency
  enum class Funded : std::uint8_t {
    no,
    perhaps,      // a person has recorded a funding of this amount in these days
    by_hand,      // a person has recorded one with this reference
    by_statement  // another line with this reference has funded it
  } funded = Funded::no;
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
  std::int64_t charges = 0;  // that the bank states
  std::string payer = {};    // the counterparty's name
  Beneficiary beneficiary = {};
};

struct Leftovers {
  static constexpr std::size_t items_max = 50'000;  // of each side: the oldest

  std::vector<LeftItem> items;  // no suggestions, and no entries that still have time
  DayNumber first_day = 0;
  AccountId clearing = {};  // of the currency
};

/// A booked line that shows a payment as made.
struct PaidAtBank {
  SettlementId settlement;
  std::int64_t posting = 0, line = 0;
  Uuid file;
};

/// A credit for a participant's account.
struct IncomingMoney {
  std::int64_t line = 0, amount = 0;
  AccountId beneficiary;
  std::string reference, payer;
  DayNumber day = 0;
};

struct StatementBreak {
  const char* kind = nullptr;
  ItemName item;
  std::int64_t posting = 0;  // on our account at the bank; it makes the books agree
  AccountId book_to = {};    // takes the other side; none: suspense
  SettlementId payment = {};
  std::string reference = {}, detail = {};
  bool lost = false;  // the bank has a payment of ours that the books do not have
};

struct Consequences {
  std::vector<PaidAtBank> paid;
  /// Each is among the breaks as well, in case no rule lets it be funded.
  std::vector<IncomingMoney> incoming;
  std::vector<StatementBreak> breaks;
};
Consequences consequences_of(const Leftovers& left, Currency currency);

}  // namespace settled
