// The instructions of nettings. They leave like files of payments, and the ledger says each time whether they
// still may.
#include "connectors/bank_files/file_sender.hpp"
#include "domain/bank.hpp"
#include "text/catalogue/banks/bank_files.hpp"
#include "text/encoding/utf8.hpp"

namespace settled {
namespace {
bool may_leave(const Result<NettingRun>& run, const std::string& instruction) {
  return run && run->instruction(instruction)->state == InstructionState::sent;
}
}  // namespace

void FileSender::write_instructions() {
  for (const std::string& id : store_->due_instructions()) {
    const auto run = links_.tell_run({id});
    if (!may_leave(run, id)) continue;
    const FileHead head{id, links_.clock()};
    auto written =
        one_bank(run->bank.bic, channel_->bank) ? channel_->format->instruction(head, *run) : std::nullopt;
    if (!written || store_->file_with_message(id)) {
      std::ignore = links_.tell_run(
          {id, InstructionWord::Says::refused, "it could not be delivered, and has never left"});
      continue;
    }
    auto fresh = new_file(head, {links_.ids()}, std::move(*written));
    fresh.file.payments = std::ssize(run->instruction(id)->legs);
    store_->add(fresh);
    delivery_.hurry();
  }
}

bool FileSender::must_not_leave(const BankFile& file) {
  if (run_reference_in(file.message_id).empty()) return store_->has_ended_payment(file.id);
  const auto run = links_.tell_run({file.message_id});
  return !may_leave(run, file.message_id) || !one_bank(run->bank.bic, channel_->bank);
}

std::vector<InstructionWord> FileSender::placed(std::vector<InstructionWord> words, ReportFindings& found) {
  std::vector<InstructionWord> ours;
  for (InstructionWord& word : words) {
    const auto file = store_->file_with_message(word.instruction);
    if (!file) {
      found.faults.push_back(say_bank_file("unknown_message", excerpt(word.instruction)));
      continue;
    }
    found.has_placed = true;
    if (word.says == InstructionWord::Says::nothing) continue;
    // The bank may refuse the second copy, and have executed the first.
    if (file->uploads > 1 && word.says == InstructionWord::Says::refused)
      word.says = InstructionWord::Says::unclear;
    found.about.push_back(file->id);
    ours.push_back(std::move(word));
  }
  return ours;
}

}  // namespace settled
