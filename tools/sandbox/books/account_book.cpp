#include "tools/sandbox/books/account_book.hpp"

namespace settled::sandbox {

AccountBook::AccountBook(std::string number, Money opening)
    : next_{.account = std::move(number), .currency = opening.currency, .day = {}, .opening = opening.minor} {
}

std::string AccountBook::new_reference() { return "BOOK" + std::to_string(100'000 + ++references_); }

BookedLine AccountBook::book(BookedLine line) {
  line.bank_reference = new_reference();
  has_news_ = true;
  return next_.lines.emplace_back(std::move(line));
}

std::string AccountBook::advice_of(BookedLine line, Date day) {
  if (line.bank_reference.empty()) line.bank_reference = new_reference();
  has_news_ = true;
  return written_as(StatementFormat::camt054, {.account = next_.account,
                                               .currency = next_.currency,
                                               .day = day,
                                               .lines = {std::move(line)},
                                               .number = ++advices_});
}

std::string AccountBook::next_statement(Date day) {
  next_.day = day;
  ++next_.number;
  auto bytes = written_as(StatementFormat::camt053, next_);
  next_.opening = next_.closing();
  next_.lines.clear();
  has_news_ = false;
  return bytes;
}

}  // namespace settled::sandbox
