// Settlement windows, holiday calendars and profiles of banks are records (domain/records/record.hpp). The
// value of each is the JSON that its route takes and shows.
#pragma once
#include "domain/records/record.hpp"
#include "domain/rules/rules.hpp"

#include <string>
#include <vector>

namespace settled {

extern const RecordType window_type, calendar_type, bank_type;
bool is_rule(std::string_view kind_of_record);

/// The rules that hold. Proposals do not count.
Rules rules_from(const Records& records);
/// The windows and calendars of a new installation.
std::vector<Record> default_rule_records(Micros now);

// These check the form only, and add what is wrong to `problems`. A "name" in a window or calendar must be
// `name`.
WindowDefinition read_window(const JsonValue& object, std::string name, std::vector<Refusal>& problems);
Calendar read_calendar(const JsonValue& object, std::string name, std::vector<Refusal>& problems);
BankProfile read_bank_profile(const JsonValue& object, std::string bic, std::vector<Refusal>& problems);
/// Only its name and its status.
BankProfile read_bank(const JsonValue& object, std::string bic, std::vector<Refusal>& problems);

/// Its times are those of a wall clock, "08:00", with the day counted from the business day.
std::string value_of(const WindowDefinition& window);
std::string value_of(const Calendar& calendar);
std::string value_of(const BankProfile& bank);

/// The value of a record that was checked when it was made. `read` is one of the functions above.
template <class Read>
auto read_recorded(const Record& record, Read read) {
  const auto object = json_value_from(record.value);
  ensure(object.has_value(), "the value of a record is JSON");
  std::vector<Refusal> ignored;
  return read(*object, record.name, ignored);
}

}  // namespace settled
