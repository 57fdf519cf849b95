// What the comparison of a statement with our books asks of the ledger. differences.hpp finds it.
#pragma once
#include "domain/ids.hpp"
#include "domain/reconciliation/match_terms.hpp"
#include "domain/reconciliation/stated_fees.hpp"

#include <array>
#include <cstdint>
#include <string>
#include <vector>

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
inline constexpr const char* unexplained = "unexplained";
/// If such a break names a payment, its booking is a fact of that payment.
inline constexpr std::array<const char*, 3> of_facts{returned, paid_twice, not_at_bank};
}  // namespace difference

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

/// A line shows that the operator has given a sale back to its customer.
struct ReversedSale {
  SettlementId sale;
  std::int64_t line = 0, amount = 0;
};

/// A line shows that an own transfer has reached its account.
struct OwnArrival {
  SettlementId transfer;
  std::int64_t line = 0;
  bool has_our_reference = false;
};

struct StatementBreak {
  const char* kind = nullptr;
  ItemName item;
  std::int64_t posting = 0;  // on our account at the bank; it makes the books agree
  AccountId book_to = {};    // takes the other side; none: suspense
  SettlementId payment = {};
  std::string reference = {}, detail = {};
  bool lost = false;         // the bank has a payment of ours that the books do not have
  bool compensates = false;  // its booking is the compensation of its payment
  bool is_cost = false;      // it goes to the house's costs, also if that account is not open yet
};

struct Consequences {
  std::vector<PaidAtBank> paid;
  /// Each is among the breaks as well, in case no rule lets it be funded.
  std::vector<IncomingMoney> incoming;
  std::vector<OwnArrival> arrivals;     // the same
  std::vector<ReversedSale> reversals;  // the same, with one for each sale
  std::vector<UnbookedFees> fees;       // the same
  std::vector<StatementBreak> breaks;
  std::vector<SettlementId> to_settle;  // the ledger books what follows from their facts
};

}  // namespace settled
