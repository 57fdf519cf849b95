// The sandbox's bank as a bank of files. It takes what appears in the folder `outbox`, and answers into
// `inbox`. So any SFTP server can stand before it. All its state is in its folders and in the bank's log.
#pragma once
#include "tools/sandbox/bank_access.hpp"
#include "tools/sandbox/fault_script.hpp"
#include "tools/sandbox/files/bank_answers.hpp"
#include "tools/sandbox/statements/statement_book.hpp"

#include <filesystem>
#include <thread>

namespace settled::sandbox {

class FileBank {
 public:
  /// Without `checks_duplicates` it pays whatever it gets, and answers no question. REQUIRES: `bank`,
  /// `statements` and `faults` live longer.
  FileBank(std::filesystem::path folder, bool checks_duplicates, BankAccess access, Bank& bank,
           StatementBook& statements, FaultBook& faults);

  /// Serves the folders below /files, as docs/reference/bank-files.md says, and POST
  /// /sandbox/files/statements (file_routes.cpp).
  void add_routes(HttpServer& server);

 private:
  void run(const std::stop_token& stop);
  /// `again`: the bank has ended in the middle of it.
  void work_on(const std::filesystem::path& taken, bool again);
  void pay(const ClientFile& file, const Fault& fault, bool forgets);
  void answer_question(const ClientFile& file);
  void answer_recall(const ClientFile& file, const Fault& fault);
  void give_back(const Payment& payment, const std::string& code, std::chrono::milliseconds after);
  std::optional<Refusal> send_statement(const std::string& account, Date day, StatementFormat format);
  Answer upload(const Request& request);

  /// Puts a file into the inbox when the log has all that it tells, and this time is over.
  void send(const std::string& bytes, std::chrono::milliseconds after = {});
  /// The time in microseconds; no two are equal.
  std::string next_id();
  void write_whole(const std::filesystem::path& file, const std::string& bytes);
  /// By name, and without the hidden ones.
  std::set<std::filesystem::path> files_in(const char* name) const;
  static std::string bytes_of(const std::filesystem::path& file);

  const std::filesystem::path folder_;
  const bool checks_duplicates_;
  const BankAccess access_;
  Bank& bank_;
  StatementBook& statements_;
  FaultBook& faults_;
  std::mutex id_mutex_;
  Micros last_id_ = 0;
  std::set<std::string> accounts_;  // that have paid since the start
  std::jthread clerk_;
};
}  // namespace settled::sandbox
