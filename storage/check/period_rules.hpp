// The rules of pg_verify.cpp, for rows that come one after the other. Comments name the rule that a
// condition stands for. Each function throws InDoubt at the first row that does not fit.
#pragma once
#include "domain/account.hpp"
#include "domain/settlements/settlement.hpp"

#include <optional>
#include <stdexcept>
#include <string_view>
#include <vector>

namespace settled::period {

struct InDoubt : std::logic_error {
  InDoubt() : std::logic_error("a rule of the books may be broken") {}
};
inline void expect(bool holds) {
  if (!holds) throw InDoubt();
}

/// An account, and how far its entries are read.
struct AccountSpan {
  std::int64_t version = 0, balance = 0, last_version = 0, last_balance = 0;
  bool exists = false;
  AccountKind kind = AccountKind::wallet;
  Currency currency = {};

  void add_entry(std::int64_t number, std::int64_t amount, std::int64_t balance_after);
  void expect_whole() const;
};

struct Entry {
  Uuid account;
  std::int64_t amount = 0;
  Currency currency;
};

/// What the events of a settlement say, in whatever order they are added.
class Story {
 public:
  void add(std::int64_t seq, std::string_view kind);
  void expect_to_end_as(Status status) const;
  /// The number of its first event `completed`; 0: there is none.
  std::int64_t completed() const { return completed_; }

 private:
  std::int64_t first_ = 0, last_ = 0, completed_ = 0;
  std::optional<Status> begins_as_, ends_as_;
};

struct Hold {
  std::string_view state;
  Money amount;
  Uuid debit, credit;
};

struct Payment {
  // Its row.
  bool exists = false, payee_pays_fee = false, is_collection = false, is_netted = false,
       has_final_time = false, was_sent = false;
  Status status = Status::PENDING;
  Money amount = {};
  std::int64_t fee = 0, tax = 0, refunded = 0;
  Uuid debit, credit;
  std::optional<Uuid> fee_account, tax_account, compensated_by;
  std::string record;  // for the seal

  // What other rows say of it.
  Story story;
  bool ends_here = false, has_hold = false;
  std::int64_t refunds = 0, entries = 0, sum_of_entries = 0;

  void add(const Entry& entry);
  void add(const Hold& hold);
  /// `is_booked_here`: no other period has its entries.
  void expect_whole(bool is_booked_here, const AccountSpan& payer, const AccountSpan& payee) const;
  std::int64_t posting_on(const Uuid& account) const;
  std::int64_t postings() const;
};

/// Entries that are of no settlement.
struct Journal {
  std::vector<Entry> entries;
  bool exists = false;

  void expect_funding(const Uuid& account, std::int64_t amount) const;
  void expect_entry_by_hand(const Uuid& account, std::int64_t debits) const;
  void expect_compensation(const Uuid& id, const Payment& of, std::int64_t amount) const;
  void expect_whole() const;
};

}  // namespace settled::period
