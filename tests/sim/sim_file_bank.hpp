// A bank of files behind the real connector, file sender and format. It pays whatever reaches it, unless it
// has promised to refuse duplicates. Each step on the line and in the store may fail, before or after its
// effect.
#pragma once
#include "connectors/bank_files/file_sender.hpp"
#include "tests/sim/memory_file_store.hpp"
#include "tests/sim/sim_process.hpp"

namespace settled::tests {

class SimFileBank final : public FileTransport {
 public:
  /// The process has its rail from its next start. Its executions are among the records of the process's
  /// bank.
  SimFileBank(VirtualActors& world, Verdict& verdict, SimProcess& process, std::string bic);

  /// All its answers are read.
  bool at_rest() const { return inbox_.empty() && on_the_way_ == 0; }
  /// Empty: the books have each return once.
  std::string wrong_at_the_end() const;
  int trouble = 0;  // failures per thousand steps

  void stage(const std::string& name, const std::string& bytes) override;
  void publish(const std::string& name, const std::string& bytes) override;
  Trace trace_of(const std::string& name, std::uint64_t size) override;
  std::vector<RemoteFile> list() override;
  std::string fetch(const RemoteFile& file) override;
  void put_away(const std::string& name, Shelf shelf, const std::string& mark) override;

 private:
  std::shared_ptr<Connector> connect();
  FileSenderLinks links();
  void round();
  void may_fail(bool in_store = false);
  void pay(const std::string& bytes);
  void answer(const std::string& bytes);
  /// Two people hear from the bank that a file has never arrived, or that its refusal was about the first
  /// copy.
  void end_doubts();
  /// Of payouts to an account for which the bank has refused one for compliance.
  void end_reviews();
  void two_people(ActionKind kind, SettlementId id, const char* verdict);

  VirtualActors& world_;
  Verdict& verdict_;
  SimProcess& process_;
  const MemoryBooks& books_;
  const std::string bic_;
  FileRules rules_;
  MemoryFiles kept_;
  std::shared_ptr<const FileChannel> channel_;
  std::unique_ptr<FileSender> file_sender_;
  std::set<std::string> staged_, received_;   // names, message ids
  std::set<std::string> returned_, refused_;  // references
  std::map<std::string, std::string> inbox_;
  int on_the_way_ = 0, answers_ = 0;
};
}  // namespace settled::tests
