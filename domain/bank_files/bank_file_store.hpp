// Where the files of one connector are kept: PostgreSQL (storage/bank_files/), or memory in the simulation.
#pragma once
#include "domain/bank_files/bank_file.hpp"

#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace settled {

/// Each function blocks, and is one transaction. If it throws, its change may have happened or not.
class BankFileStore {
 public:
  virtual ~BankFileStore() = default;

  /// A bank answers for all that we have sent it: over these connectors, and over those that are gone.
  virtual void speak_for(const std::string& /*bank*/, const std::vector<std::string>& /*connectors*/) {}

  /// Those that it has, by their references or at least 16 characters of them. Their settlements are as the
  /// ledger has recorded them now.
  virtual std::vector<FiledPayment> payments(const std::vector<std::string>& references) = 0;
  virtual std::vector<FiledPayment> payments_of(BankFileId file) = 0;
  /// Looks at those of the last 400 days.
  virtual std::vector<FiledPayment> payments_with_uetr(const std::set<std::string>&) { return {}; }
  virtual std::vector<FiledPayment> payments_recalled_by(BankFileId) { return {}; }
  virtual bool is_archived(const std::string& /*reference*/) { return false; }
  /// A payment that comes with one of these references later is `on_a_statement`.
  virtual void note_unknown(const std::vector<std::string>& /*references*/) {}
  virtual BankFile file(BankFileId id) = 0;
  virtual std::optional<BankFile> file_with_message(const std::string& message_id) = 0;
  virtual std::string bytes_of(const BankFile& file) = 0;

  enum class Fit : std::uint8_t {
    ready,  // the ledger has it as accepted, so nothing but a verdict or two people can end it
    not_yet,
    never,           // it has ended, or the store has it
    on_a_statement,  // it was paid before, and a restored backup has lost that
    stopped,         // Settlement::stopped
  };
  struct Fitness {
    Fit fit = Fit::ready;
    Stop stopped = Stop::no;
  };
  virtual std::vector<Fitness> fit_for_a_file(std::span<const SettlementPtr> payments) = 0;

  struct NewFile {
    BankFile file;
    std::string bytes;
    std::span<const SettlementPtr> payments = {};
    BankFileId about = {};  // of a question or a recall
    std::optional<Recall> recall = {};
  };
  /// Throws if it has one of the payments already.
  virtual void add(const NewFile& written) = 0;
  /// Keeps payments out of all files. Leaves out those that it has.
  virtual void bar(const std::vector<FiledPayment>& payments) = 0;

  /// The oldest first: those that are written, and those in doubt with an open payment or without any.
  virtual std::vector<BankFile> undelivered() = 0;
  /// Or one that was stopped.
  virtual bool has_ended_payment(BankFileId file) = 0;
  /// Throws unless the file is still as `before`, and this process owns the ledger.
  virtual void change(const BankFile& before, const BankFile& after,
                      const std::vector<FiledPayment>& payments) = 0;
  /// Withdraws a file that has never left. Its payments may go into another one.
  virtual void dissolve(const BankFile& file) = 0;

  /// Files with an open payment that left, and were last asked about, before this time.
  virtual std::vector<BankFile> unanswered(Micros before) = 0;
  /// Those that were not written yet, of payments that may have left.
  virtual std::vector<Recall> recalls() = 0;
  /// The ids of instructions of nettings that may leave, and have no file or a withdrawn one.
  virtual std::vector<std::string> due_instructions() { return {}; }

  /// Records a bank's file with what follows from it: the files in `about` have arrived. The same content
  /// keeps its first id, which is returned. Empty `bytes` change none that are kept.
  virtual BankFileId receive(const BankFile& file, const std::string& bytes,
                             const std::vector<BankFileId>& about,
                             const std::vector<FiledPayment>& changed) = 0;
};
}  // namespace settled
