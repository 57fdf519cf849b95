// A bank of files that keeps true books, and does all else that banks do: it debits twice, books a file as
// one sum, sends money back in parts, tells things late and in any order, and advises what it never books.
//
// It acts only in `take_files`, `turn` and `send_statements`. So its books stand still while its owner looks
// at them. For one thread.
#pragma once
#include "tools/sandbox/books/account_book.hpp"
#include "tools/sandbox/books/fate.hpp"
#include "tools/sandbox/books/mailbox.hpp"
#include "tools/sandbox/files/client_file.hpp"

#include <deque>
#include <random>
#include <set>

namespace settled::sandbox {

/// One payment of a client's file, as the bank's log has it. Amounts are in minor units.
struct Transfer {
  Order order;
  std::string format, message_id;  // of its file
  std::chrono::steady_clock::time_point arrived;
  Fate fate = {};
  Standing standing = Standing::PENDING;
  std::int64_t debited = 0, returned = 0;
  std::int64_t to_return = 0;  // decided, and not booked yet
  std::int64_t announced = 0;  // the part of `to_return` that a report has told
  bool told_paid = false, told_refused = false;
  bool corrected_by_statement = false;  // only the next statement shows a second debit, or a false advice
  int unexplained_credits = 0;          // booked without our reference, and not reported yet

  /// What the account is short of because of it.
  std::int64_t out() const { return debited - returned; }
  /// True if all that the bank has sent so far gives a wrong picture.
  bool misleads() const { return corrected_by_statement || unexplained_credits > 0; }
};

struct WaywardTerms {
  /// The client's accounts. A payment that names none is paid from the last one.
  std::vector<AccountBook> accounts;
  bool refuses_duplicates = false;
  /// It ends all payments of a file at once, and books them as one sum.
  bool books_sums = false;
  std::function<Fate(const Transfer&)> fate_of;
  /// Gets a sentence for each thing that the bank does.
  std::function<void(const Transfer&, const std::string&)> note = [](const Transfer&, const std::string&) {};
};

class WaywardBank {
 public:
  /// REQUIRES: `mailbox` lives longer.
  WaywardBank(WaywardTerms terms, Mailbox& mailbox) : terms_(std::move(terms)), mailbox_(mailbox) {}
  WaywardBank(const WaywardBank&) = delete;
  WaywardBank& operator=(const WaywardBank&) = delete;

  /// Enters the client's new files. It books and sends nothing.
  void take_files();
  /// Does what is due, in an order that `chance` draws.
  void turn(std::mt19937_64& chance);
  /// Books a line that no file has caused, so many turns from now.
  void book_after(int turns, std::size_t account, BookedLine line);
  /// Of each account with news.
  void send_statements();
  /// Of each account, dated so many days ahead.
  void close_books(std::chrono::days ahead);

  /// True if it has nothing left to do or to tell.
  bool idle() const;
  const std::deque<Transfer>& log() const { return log_; }
  const std::vector<AccountBook>& accounts() const { return terms_.accounts; }

 private:
  void after(int turns, std::function<void()> work);
  std::string next_id() { return "WB" + std::to_string(++ids_); }
  AccountBook& account_of(const Transfer& transfer);
  void send_statement(AccountBook& account, Date day);

  void take_payments(const ClientFile& file, std::chrono::steady_clock::time_point arrived);
  void end_as_sum(const std::vector<Transfer*>& file);
  void end(Transfer& transfer);
  void debit(Transfer& transfer);
  /// What follows the first debit.
  void go_on(Transfer& transfer);
  void refuse(Transfer& transfer, const std::string& code);
  void report(Transfer& transfer);
  void advise_phantom(Transfer& transfer);
  void give_back(Transfer& transfer, const ComingBack& back);
  void answer_recall(const std::string& reference);

  WaywardTerms terms_;
  Mailbox& mailbox_;
  std::deque<Transfer> log_;
  std::set<std::string> messages_;
  std::multimap<int, std::function<void()>> agenda_;  // by turn
  int turn_ = 0, ids_ = 0;
};

}  // namespace settled::sandbox
