// One account at a bank. Each booked line is on exactly one statement, and each statement opens where the one
// before it has closed.
#pragma once
#include "tools/sandbox/statements/day_statement.hpp"

namespace settled::sandbox {

class AccountBook {
 public:
  AccountBook(std::string number, Money opening);

  /// Returns the line with the bank's reference.
  BookedLine book(BookedLine line);
  /// A camt.054. The line need not be booked.
  std::string advice_of(BookedLine line, Date day);
  /// A camt.053 of the lines since the last one.
  std::string next_statement(Date day);

  /// True if something was booked or advised since the last statement.
  bool has_news() const { return has_news_; }
  std::int64_t balance() const { return next_.closing(); }
  const std::string& number() const { return next_.account; }

 private:
  std::string new_reference();

  DayStatement next_;
  int references_ = 0, advices_ = 0;
  bool has_news_ = false;
};

}  // namespace settled::sandbox
