// The closing of a day or a month. It fixes the figures of all days up to its last one.
//
// Payments are booked at the moment they happen, so only a journal entry could still change a day that has
// ended.
#pragma once
#include "domain/calendars/calendar.hpp"
#include "domain/money.hpp"
#include "domain/records/record.hpp"
#include "text/text.hpp"

namespace settled {

struct Closing {
  /// Things of one kind that are not finished.
  struct Open {
    std::string kind = {};
    std::int64_t count = 0;
    std::vector<std::string> days = {};  // of the safeguarding check: "2027-03-08 XOF"
  };
  struct Debits {
    Currency currency = {};
    std::string amount = {};
  };
  std::string period = {};
  std::string figures = {};  // a hash of each account's debits and credits up to its end
  std::vector<Debits> turnover = {};
  std::vector<Open> open = {};
};

/// The record has the name of its period.
extern const RecordType closing_type;
std::string value_of(const Closing& closing);
Closing closing_from(const Record& record);

/// The closing that reaches furthest. Null: there is none.
const Record* last_closing(const Records& records);
bool is_closed(const Records& records, Date day);
Text open_in_words(const Closing::Open& open);

}  // namespace settled
