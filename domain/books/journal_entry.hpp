// A journal entry that two people make by hand. It waits as a record, and the commit that approves it posts
// it.
#pragma once
#include "domain/account.hpp"
#include "domain/calendars/calendar.hpp"
#include "domain/records/record.hpp"

namespace settled {

struct EntryTag {
  static constexpr std::string_view prefix = "ent";
};
/// It is made of the client and its idempotency key, or of the entry that it reverses. So each exists once.
using EntryId = Id<EntryTag>;

struct JournalEntry {
  static constexpr std::size_t lines_max = 100;
  struct Line {
    AccountId account = {};  // none: the house's own account of that kind
    AccountKind kind = AccountKind::cost;
    std::int64_t amount = 0;  // a debit is positive
  };

  Currency currency = {};
  std::vector<Line> lines = {};
  std::optional<Date> date = {};        // the day in whose figures it counts; nothing: that of its approval
  std::optional<Date> value_date = {};  // the day that it is about, which may be closed
  std::string reference = {};           // by which a statement's line finds it
  BreakId item = {};                    // that it takes out of suspense
  SettlementId payment = {};            // of which it gives money back
  bool unrelated = false;               // it only looks like the refund of a payment
  EntryId reverses = {};

  /// REQUIRES: it is balanced.
  std::int64_t debits() const;
};

/// Errors: unbalanced, amount_overflow.
std::optional<Refusal> check_balanced(const JournalEntry& entry);

extern const RecordType journal_entry_type;
std::string value_of(const JournalEntry& entry);
JournalEntry journal_entry_from(const Record& record);

}  // namespace settled
