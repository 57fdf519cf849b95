// The statement of one account for one day, and how banks and operators write it.
#pragma once
#include "domain/calendars/calendar.hpp"
#include "domain/money.hpp"
#include "domain/statements/bank_statement.hpp"

#include <string>
#include <vector>

namespace settled::sandbox {

struct BookedLine {
  enum class Kind : std::uint8_t {
    transfer,
    charge,
    returned,  // the payee's bank has sent a payment back
    reversal,  // the bank takes its own booking back
  };
  std::int64_t amount = 0;  // in minor units; negative: out of the account
  std::string reference = {}, bank_reference = {};
  std::string name = {}, account = {}, bank = {};  // of the other party
  std::string text = {};
  Kind kind = Kind::transfer;
  std::string reason = "AC04";  // of a return
  std::string batch = {};       // the id of the file whose sum it is; only camt has it
  std::int64_t fee = 0;         // that `amount` includes; only MT940 states it
};

struct DayStatement {
  std::string account;
  Currency currency;
  Date day;
  std::int64_t opening = 0;
  std::vector<BookedLine> lines = {};
  std::int64_t closing_error = 0;  // by so much its closing balance is wrong
  int number = 0;                  // 0: that of its day

  std::int64_t closing() const;
};

std::string written_as(StatementFormat format, const DayStatement& statement);

}  // namespace settled::sandbox
