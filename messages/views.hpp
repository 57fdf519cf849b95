// Entries, events and sums, as storage/read/pg_reader returns them.
#pragma once
#include "domain/money.hpp"
#include "text/time.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace settled {

struct EntryView {
  std::int64_t version = 0;
  std::string journal;      // "set_…" or "jrn_…"
  std::int64_t amount = 0;  // minor units; debit positive, credit negative
  std::int64_t balance_after = 0;
  Micros at = 0;
  std::string counterparty = {}, reference = {};
};

struct EventView {
  int stream = 0;
  std::int64_t seq = 0;
  Micros at = 0;
  std::string kind;     // "settlement.executing", "account.opened", …
  std::string subject;  // TypeID
  std::string payload;  // a JSON object
  /// If it was asked for: the banks that may see the event, with a blank after each. Payer and payee of a
  /// settlement, the bank of an account, and "@name" for the owner of a wallet; empty: the house alone.
  std::string banks = {};
  std::string sentence = {};  // only in a timeline (api/story.hpp)
  std::string about = {};     // only in the audit log: its account, or who pays whom
};

/// How many payments, and how much money.
struct GroupSum {
  std::string of;         // what was counted, such as a status; empty: there is one sum per currency
  std::string connector;  // empty, unless the payments of each connector were counted
  Currency currency;
  std::int64_t count = 0;
  std::string amount;  // decimal text, because a sum can be larger than an int64
};
struct GroupSums {
  std::vector<GroupSum> rows;
  bool more = false;                // there are more than were counted
  std::int64_t without_amount = 0;  // so many are in no row
};

}  // namespace settled
