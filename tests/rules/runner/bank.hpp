// A bank that takes files, and does what the table says. It writes ISO 20022, which the product's readers
// read.
#pragma once
#include "connectors/transports/file_transport.hpp"
#include "domain/money.hpp"
#include "storage/check/verify.hpp"

namespace settled::tables {

/// Every amount of a table is in this currency.
Money xof(std::int64_t minor);

class Bank final : public FileTransport {
 public:
  enum class Habit : std::uint8_t { pays, pays_silently, loses_files };
  struct File {
    std::string message_id;
    std::vector<BankEffect> payments;
  };
  /// A status of ISO 20022, and perhaps its reason. Without a code, the bank says nothing.
  struct Status {
    std::string code = {}, reason = {}, words = {};
  };
  struct Report {
    Status of_group = {}, of_batch = {};
    std::vector<Status> of_payments = {};  // in the order of the file
  };
  /// A line of a statement or an advice. What is empty or 0 is left out.
  struct Booking {
    std::int64_t amount = 0;  // below zero for a debit
    std::string id = {}, reference = {}, return_reason = {}, text = {};
    std::int64_t charges = 0, instructed = 0;
    std::string batch_element = {}, message_id = {};  // of the sum of a file
    std::vector<BankEffect> parts = {};
  };

  Bank(const std::string& bic, std::int64_t opening)
      : account_number("SBX-" + bic + "-XOF"), balance(opening) {}

  /// Throws if it has no file with this payment.
  const File& file_with(const std::string& reference) const;
  void send_report(const File& about, const Report& report);
  void send_return(const std::string& reference, std::int64_t amount, const std::string& id,
                   const std::string& reason);
  void book(Booking line);
  /// Each returns a file with the lines that were booked since the last one. Only a statement moves the
  /// balance.
  std::string statement(const std::string& day);
  std::string advice(const std::string& day);
  void send(std::string bytes);
  void send_last_file_again() { send(last_sent_); }
  bool has_unread_files() const { return !inbox_.empty(); }

  const std::string account_number;
  std::int64_t balance;  // at the end of its last statement
  Habit habit = Habit::pays;
  std::string refuses_next;  // the reason's code; empty: it does not
  std::vector<File> files;   // of payments, also those that it has lost
  std::vector<BankEffect> executed;
  bool has_lost_a_file =
      false;  // Then the table may say that the bank has paid it, and `executed` is incomplete.
  int recalls = 0;
  Shelf last_shelf = Shelf::archive;

  void stage(const std::string&, const std::string&) override {}
  void publish(const std::string& name, const std::string& bytes) override;
  Trace trace_of(const std::string&, std::uint64_t) override { return Trace::none; }
  std::vector<RemoteFile> list() override;
  std::string fetch(const RemoteFile& file) override { return inbox_.at(file.name); }
  void put_away(const std::string& name, Shelf shelf, const std::string& mark) override;

 private:
  std::string next_id() { return "B" + std::to_string(++ids_); }

  std::vector<Booking> lines_;
  std::map<std::string, std::string> inbox_;
  std::string last_sent_;
  int ids_ = 1'000;  // so that the names of its files sort by their age
};

}  // namespace settled::tables
