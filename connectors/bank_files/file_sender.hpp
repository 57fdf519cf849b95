// Carries the files of one connector: writes them, delivers them, and reads what the bank sends.
//
//   accepted in the ledger ─► written ─► staged ─► in doubt ─► published ─► delivered
//                              commit               commit                   commit
//
// A payment is in one file for life, unless that file has provably never left. A file in doubt is published
// again only on a promise of its bank, and with the same bytes. Silence proves nothing.
#pragma once
#include "connectors/bank_files/file_connector.hpp"
#include "connectors/bank_files/poll_schedule.hpp"
#include "domain/bank_files/bank_file_store.hpp"
#include "domain/bank_files/bank_report.hpp"
#include "domain/nettings/instruction_report.hpp"

#include <map>
#include <mutex>

namespace settled {

/// What a file sender needs of its process. Each function may block and throw.
struct FileSenderLinks {
  Clock clock, steady;
  Ids ids;
  /// Meanwhile no file is written or delivered. The bank's files are still read.
  std::function<bool()> sends_stopped = [] { return false; };
  std::function<bool()> recovering = [] { return false; };
  /// It leads to a test system, whose files are no evidence.
  std::function<bool()> testing = [] { return false; };
  std::function<bool(const std::string& calendar, Micros at)> is_closed = [](const std::string&, Micros) {
    return false;
  };

  /// Their settlements ask now.
  std::function<void(const std::vector<FiledPayment>&)> wake = {};
  /// Returns when the ledger has them, with a reason for each that it has left out.
  std::function<std::vector<Text>(const std::vector<ToldFacts>&)> tell_facts = {};
  /// What the statements of this account show may mean something else now.
  std::function<void(AccountId)> compare_again = [](AccountId) {};
  /// The other connectors of files that lead to this bank. They may have the same inbox.
  std::function<std::vector<std::shared_ptr<const FileChannel>>(const FileChannel&)> siblings =
      [](const FileChannel&) { return std::vector<std::shared_ptr<const FileChannel>>(); };
  /// Of all file senders. Siblings take a file under it, because each may change the payments of the others.
  std::shared_ptr<std::mutex> shared_inbox = std::make_shared<std::mutex>();
  /// Returns the id of the import.
  std::function<Result<Uuid>(const FileChannel&, const std::string& name, const std::string& bytes,
                             bool is_evidence)>
      import_statement = {};
  /// Records the event of a file, and a break for each fault.
  std::function<void(const FileChannel&, const BankFile&, const std::vector<Text>& faults)> announce = {};
  /// Returns when the ledger has the word, with the run as it is then.
  std::function<Result<NettingRun>(const InstructionWord&)> tell_run = {};
};

/// For one thread.
class FileSender {
 public:
  FileSender(std::unique_ptr<BankFileStore> store, FileSenderLinks links)
      : store_(std::move(store)), links_(std::move(links)) {}

  /// Does what is due. Call it often, with the connector's newest channel. What fails is tried in a later
  /// round.
  void round(const std::shared_ptr<const FileChannel>& channel);

 private:
  /// After this time, a long list of files gives way to the other work.
  static constexpr Micros turn = one_second;

  FileQueue& queue() const { return *channel_->queue; }
  FileTransport& transport() const { return *channel_->transport; }
  const FileRules& rules() const { return channel_->rules; }
  void tell(const std::vector<FiledPayment>& payments);
  /// Keeps them out of all files, and tells their settlements.
  void bar(const std::vector<FiledPayment>& payments);
  void answer(const FileQueue::Requests& requests);
  bool poll_is_due();
  /// Runs one kind of work, and notes in `trouble` what keeps files from getting through.
  void attempt(std::string_view operation, std::optional<RailAnswer>& trouble,
               const std::function<void()>& work);

  // file_sender_out.cpp
  void write_due_files();
  /// Returns those that may go into a file now, and takes those out of the queue that never may.
  std::vector<SettlementPtr> sort_out(const std::vector<SettlementPtr>& payments);
  void give_up_unsigned(std::span<const SettlementPtr> payments, const std::string& why);
  void write_file(std::span<const SettlementPtr> payments);
  void write_follow_ups();
  BankFileStore::NewFile new_file(const FileHead& head, BankFileId id, WrittenFile written) const;
  void deliver_all();
  void deliver(BankFile& file);
  void publish(BankFile& file, const std::string& bytes, bool is_new_copy);
  /// One of its payments has ended, or was stopped. If it has never left, the others go into a new file.
  void take_apart(BankFile& file);
  void give_up_old(const std::vector<BankFile>& files, const TransportFailure& failure);
  void give_up_follow_up(BankFile& file, const TransportFailure& failure);
  void note_doubts(const std::vector<BankFile>& files);
  void move(BankFile& file, BankFile after);

  // file_sender_nettings.cpp
  void write_instructions();
  /// One of its payments, or its instruction, has ended or was stopped.
  bool must_not_leave(const BankFile& file);
  /// Adds the files of these words to the findings. Returns the words that are about instructions to this
  /// bank.
  std::vector<InstructionWord> placed(std::vector<InstructionWord> words, ReportFindings& found);

  // file_sender_in.cpp
  void collect();
  struct Seen;
  void take(Seen& seen);
  /// Records one file with all that follows from it. `size` is that of a file that could not be fetched.
  BankFile record(UnpackedFile part, std::uint64_t size);
  /// Fills in what the file is, and records what follows from it. True if its bytes are kept by that.
  bool read(BankFile& file, const UnpackedFile& part, std::vector<Text>& faults);
  bool read_receipt(BankFile& file, const UnpackedFile& part, Receipt receipt);
  /// Null, unless the report is about what a connector has sent whose bank signs.
  const FileChannel* signing_sibling_in(const ReportFindings& found);
  bool read_report(BankFile& file, const std::string& bytes, const FileChannel::Content& content,
                   std::vector<Text>& faults);

  const std::unique_ptr<BankFileStore> store_;
  const FileSenderLinks links_;
  std::shared_ptr<const FileChannel> channel_;
  std::vector<std::shared_ptr<const FileChannel>> siblings_;
  Pace writing_, delivery_, polling_;
  Micros follow_ups_at_ = 0, tidied_at_ = 0;
  std::optional<RailAnswer> cannot_write_, cannot_deliver_, cannot_poll_;
  std::set<BankFileId> doubts_;
  std::set<AccountId> to_compare_;  // once, after all reports of a round

  struct Seen {
    RemoteFile file;
    Micros ready_at = 0;  // unless it grows until then
    bool taken = false;   // it was recorded, and could not be moved
  };
  std::map<std::string, Seen> inbox_;
};
}  // namespace settled
